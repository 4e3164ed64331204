"""Comparing with earlier data, loading reports, and choosing a division from Python."""

import datasets
import pandas
import polars
import pyarrow
import pytest

from support.daily import trips
from support.python_package import quorum_data
from support.settings import orders, write_splits

QUICK = {"checks": "stats.columns"}


def test_the_text_of_init_is_taken_as_settings(tmp_path, monkeypatch):
    settings = quorum_data.init(orders(1, 200))
    report = quorum_data.measure(orders(2, 200).assign(plan="gold"), settings=settings, checks="rules")
    assert list(report.failures) == ["rules.values"] and "quorum-" not in repr(report)
    # Its paths stay those of the folder that it was written for.
    monkeypatch.chdir(tmp_path)
    (tmp_path / "conf").mkdir()
    settings = quorum_data.init(write_splits(tmp_path / "data", train=orders(1, 200)).name, out="conf/quorum.yaml")
    assert quorum_data.measure(settings=settings, checks="rules").splits == {"train": 200}


@pytest.mark.slow
def test_compare_takes_frames():
    settings = quorum_data.init(trips(0), daily=True)
    assert quorum_data.measure(trips(1), settings=settings, compare=trips(0))
    report = quorum_data.measure(trips(1)[:100], compare=polars.from_pandas(trips(0)), **QUICK)
    assert report and list(report.changes) == ["changes.rows"] and "fail_on='fail,new' would" in repr(report)
    earlier = {"train": trips(0), "test": trips(1)}
    assert not quorum_data.measure(trips(2), trips(3)[:100], compare=earlier, fail_on="new", **QUICK)
    with pytest.raises(TypeError, match="the data has splits"):
        quorum_data.measure(trips(2), trips(3), compare=trips(0))


@pytest.mark.slow
def test_a_baseline_is_updated(tmp_path):
    path, first = tmp_path / "baseline.json", quorum_data.measure(trips(0), **QUICK)
    first.save_baseline(path)
    assert quorum_data.measure(trips(1), compare=path, update_baseline=True, **QUICK)
    assert not quorum_data.measure(trips(2)[:100], compare=path, update_baseline=True, **QUICK)
    accepted = quorum_data.measure(trips(2)[:100], compare=path, accept_changes="A strike.", **QUICK)
    assert accepted and "changes.rows: A strike." in repr(accepted)
    assert path.read_text().count('"number":') == 3
    with pytest.raises(TypeError, match="only a baseline in a file"):
        quorum_data.measure(trips(1), compare=first, update_baseline=True)


@pytest.mark.slow
def test_a_saved_report_is_loaded(tmp_path):
    train = orders(1, 200)
    report = quorum_data.measure(train, train[:20], checks="leakage")
    report.save(tmp_path / "report.json")
    loaded = quorum_data.Report.load(tmp_path / "report.json")
    assert (loaded.to_dict(), loaded.failures, loaded.problems) == (report.to_dict(), report.failures, report.problems)
    assert "leakage.copies" in repr(loaded) and "leakage.copies" in loaded._repr_html_()
    assert quorum_data.measure(train, train[:20], checks="leakage", compare=loaded, fail_on="new")
    with pytest.raises(TypeError, match="a loaded report has no complete list"):
        _ = loaded["leakage.copies"].rows
    with pytest.raises(ValueError, match="only as JSON"):
        loaded.save(tmp_path / "report.html")
    report.save_baseline(tmp_path / "baseline.json")
    with pytest.raises(ValueError, match="not a whole JSON report"):
        quorum_data.Report.load(tmp_path / "baseline.json")


@pytest.mark.slow
def test_ratios_and_a_seed_choose_the_division():
    table = orders(1, 500)
    cleaned = quorum_data.clean(table, ratios=(0.6, 0.1, 0.3))
    assert [len(split) for split in cleaned] == pytest.approx([300, 50, 150], abs=1)
    assert cleaned["test"]["churn"].mean() == pytest.approx(table["churn"].mean(), abs=0.01)
    first, again, other = (quorum_data.clean(table, ratios=(4, 1), seed=seed) for seed in (1, 1, 2))
    assert list(first.splits) == ["train", "test"] and first["test"].equals(again["test"])
    assert len(first["test"].index.intersection(other["test"].index)) < 50
    train, test = quorum_data.clean(table, time="start", ratios=(1, 1))
    assert train["start"].max() < test["start"].min() and len(test) == pytest.approx(250, abs=5)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "words"),
    [({"ratios": (1,)}, "sizes of train"), ({"ratios": (8, -1, 1)}, "sizes of train"), ({"ratios": (1, 0)}, "sizes"),
     ({"seed": 1, "divide": False}, "only a single split is divided")],
)
def test_a_division_that_cannot_be_made_is_refused(options, words):
    with pytest.raises(quorum_data.CommandError, match=words):
        quorum_data.clean(orders(1, 50), **options)


@pytest.mark.slow
@pytest.mark.parametrize(
    "convert",
    [lambda table: table, polars.from_pandas, pyarrow.Table.from_pandas, datasets.Dataset.from_pandas,
     lambda table: table.to_dict("records")],
    ids=["pandas", "polars", "arrow", "datasets", "records"],
)
def test_a_fold_column_stays_and_is_true_of_moved_rows(convert):
    table = orders(1, 200).assign(fold=lambda table: table.index % 4, user=lambda table: table.index.astype(str))
    table.loc[[0, 4, 8, 1], "user"] = "shared"
    cleaned = quorum_data.clean(convert(table), group="user", divide=False)
    assert "1 moved" in repr(cleaned)
    for name, rows in cleaned.splits.items():
        fold = rows.to_pandas() if hasattr(rows, "to_pandas") else pandas.DataFrame(rows)
        assert list(fold.columns) == list(table.columns) and set(fold["fold"]) == {int(name)}
