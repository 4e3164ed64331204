"""Settings, baselines and dropping flagged rows from Python."""

import datetime

import pytest

from support.python_package import quorum_data
from support.settings import orders, settings_file, write_splits


def test_a_dict_of_settings_checks_and_cleans_frames():
    train, test = orders(1, 200).rename(index=lambda row: f"r{row}"), orders(2, 50, 1000)
    train.loc["r7", "age"] = 200
    settings = {"columns": {"age": {"max": 120}, "plan": {"values": train["plan"].unique()}}, "checks": ["rules"]}
    report = quorum_data.measure(train, test, settings=settings)
    assert report["rules.range"].rows.index.tolist() == ["r7"]
    with pytest.raises(
        AssertionError, match=r"to accept: - \{check: rules.range, column: age, splits: \[train\], size: 1"
    ):
        quorum_data.testing.assert_passes(report)

    accept = {"check": "rules.range", "column": "age", "reason": "A tortoise.", "until": datetime.date(2999, 1, 1)}
    accepted = quorum_data.measure(train, test, settings=settings | {"accept": [accept]})
    quorum_data.testing.assert_passes(accepted)
    assert "accepted  rules.range 'age': A tortoise." in repr(accepted)

    cleaned = quorum_data.clean(train, test, settings=settings, drop="rules")
    assert cleaned["train"].index.tolist() == train.index.drop("r7").tolist()
    assert cleaned.changes["reason"].tolist() == ["flagged by rules.range ('age')"]
    with pytest.raises(quorum_data.CommandError, match="columns.age.maxx: unknown setting"):
        quorum_data.measure(train, settings={"columns": {"age": {"maxx": 1}}})


@pytest.mark.slow
def test_a_file_names_the_data_the_gate_and_the_baseline(tmp_path):
    data = write_splits(tmp_path / "data", train=orders(1, 200))
    path = tmp_path / "quorum.yaml"
    text = quorum_data.init(data, out=path)
    assert "data: data\n" in text and "data:" not in quorum_data.init(orders(1, 200)).replace("the data:", "")
    quorum_data.measure(settings=path, checks="rules").save_baseline(tmp_path / "baseline.json")
    settings_file(tmp_path, text + "compare: baseline.json\nfail_on: new\nchecks: rules\n")
    assert quorum_data.measure(settings=path)

    write_splits(data, train=orders(1, 200).assign(churn=lambda table: 1 - table["churn"], age=-1))
    report = quorum_data.measure(settings=path)
    assert list(report.failures) == ["rules.range", *report.changes] and "changes.distributions" in report.changes
    assert report["rules.range"].rows["position"].tolist() == list(range(200))
