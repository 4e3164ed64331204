"""`quorum_data.measure` and its report."""

import json
import os
import pickle
import subprocess

import pandas as pd
import pytest

from support.python_package import PROGRAM, TEST, TRAIN, column, duplicates, each_library, quorum_data
from support.settings import write_splits

pytestmark = pytest.mark.filterwarnings("error::UserWarning")


@pytest.fixture
def splits():
    return {"train": pd.DataFrame(TRAIN), "test": pd.DataFrame(TEST, index=[10, 11])}


@pytest.fixture
def files(splits, tmp_path):
    for name, frame in splits.items():
        frame.to_csv(tmp_path / f"{name}.csv", index=False)
    return {name: tmp_path / f"{name}.csv" for name in splits}


@pytest.fixture(scope="module")
def checks_of_the_command(tmp_path_factory):
    folder = write_splits(tmp_path_factory.mktemp("data"), train=pd.DataFrame(TRAIN), test=pd.DataFrame(TEST))
    command = [PROGRAM, "measure", folder, "--json", "-", "--fail-on", "none"]
    return json.loads(subprocess.check_output(command, env=os.environ | {"QUORUM_SURFACE": "python"}))["checks"]


@each_library
def test_frames_get_the_findings_of_the_command(make, checks_of_the_command):
    train = make(TRAIN)
    report = quorum_data.measure(train=train, test=make(TEST))

    assert report.to_dict()["checks"] == checks_of_the_command
    assert {type(check.rows) for check in report} == {type(train)}
    rows = report["leakage.exact_overlap"].rows
    assert column(rows, "split") == ["train", "test"]
    assert column(rows, "position") == [1, 0]
    assert column(rows, "text") == ["a dull plot"] * 2
    assert column(report["leakage.exact_overlap"].drop_surplus("test"), "text") == ["a fine score"]
    assert column(report["duplicates.exact"].surplus_in("test"), "text") == []


def test_rows_are_all_that_pandas_finds():
    frame = pd.DataFrame({"text": [f"review {number * number % 701}" for number in range(600)]})
    frame = frame.sample(frac=1, random_state=0)
    check = duplicates(frame)
    assert check.rows.index.equals(frame.index[frame.duplicated(keep=False)])
    assert check.rows.groupby("group")["text"].nunique().eq(1).all()
    pd.testing.assert_frame_equal(frame.drop(check.surplus.index), frame.drop_duplicates())


@pytest.mark.slow
def test_a_row_with_several_findings_is_listed_once():
    frame = pd.DataFrame({"to": ["nobody", "write to desk@uni.edu"], "cc": ["nobody", "ask office@uni.edu"]})
    rows = quorum_data.measure(frame, checks="privacy")["privacy.pii"].rows
    assert rows["column"].to_dict() == {1: "cc, to"}


@pytest.mark.slow
def test_rows_of_files_are_indexed_by_position(files, splits):
    assert duplicates(files["train"]).surplus.index.tolist() == [2]
    rows = duplicates(train=list(files.values())).surplus
    assert rows.loc[4, ["file", "row"]].tolist() == [str(files["test"]), 0]
    mixed = quorum_data.measure(train=files["train"], test=splits["test"])
    assert mixed["leakage.exact_overlap"].rows.index.tolist() == [1, 10]


def test_the_gate_decides_the_truth_value(splits):
    report = quorum_data.measure(splits, fail_on=["privacy", "content"])
    assert report and report.verdict == "fail"
    assert "the fail_on gate passes" in repr(report)
    quorum_data.testing.assert_passes(report)
    assert quorum_data.measure(splits, compare=report, fail_on="new")
    with pytest.raises(AssertionError, match="leakage.group: could not run: no group column"):
        quorum_data.testing.assert_passes(quorum_data.measure(splits, fail_on="leakage.group"))


@pytest.mark.slow
def test_thresholds_are_a_dict(splits):
    report = quorum_data.measure(splits, thresholds={"drift.columns": {"psi_warn": 1e-5}}, checks="drift")
    assert report.to_dict()["settings"]["thresholds"]["drift.columns.psi_warn"] == 1e-5
    with pytest.raises(quorum_data.CommandError, match="^thresholds: .*has no threshold 'psi'"):
        quorum_data.measure(splits, thresholds={"drift.columns": {"psi": 1}})


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["--help", "-1", "a, b", "a=b"])
def test_column_names_are_not_parsed_as_options(name):
    frame = pd.DataFrame(TRAIN).rename(columns={"label": name})
    roles = quorum_data.measure(frame, label=name, group=[name], checks="stats.labels").to_dict()["settings"]["columns"]
    assert roles["label"]["column"] == roles["groups"][0]["column"] == name


def test_a_path_may_start_with_a_dash(files, monkeypatch):
    monkeypatch.chdir(files["train"].parent)
    files["train"].rename("-train.csv")
    assert duplicates("-train.csv").verdict == "fail"


@pytest.mark.slow
def test_a_temporary_folder_in_memory_only_rules_out_a_memory_limit(splits):
    assert duplicates(splits, temporary="/dev/shm").values == duplicates(splits).values
    with pytest.raises(quorum_data.CommandError, match="is itself in memory"):
        quorum_data.measure(splits, temporary="/dev/shm", memory="1GB")


def test_temporary_files_leave_no_trace(splits, tmp_path):
    folder = tmp_path / "scratch [a&b] é"
    folder.mkdir()
    earlier = quorum_data.measure(splits)
    report = quorum_data.measure(splits, reference=splits["test"], compare=earlier, temporary=folder)
    with pytest.raises(quorum_data.CommandError, match="^train: there is no column 'stars'"):
        quorum_data.measure(splits, label="stars", temporary=folder)
    for text in (repr(report), report.to_html(), report.to_markdown(), str(report.to_dict())):
        assert "scratch" not in text
    assert not list(folder.iterdir())


@pytest.mark.slow
def test_a_report_can_be_pickled_and_saved(splits, tmp_path):
    report = pickle.loads(pickle.dumps(quorum_data.measure(splits)))
    assert report["duplicates.exact"].surplus["text"].to_dict() == {2: "a great film"}
    report.save(tmp_path / "report.html")
    assert "<title>Data report: fail" in (tmp_path / "report.html").read_text()
    with pytest.raises(KeyError, match="did you mean 'duplicates.exact'"):
        report["duplicate.exact"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ({}, TypeError, "there is no data"),
        ({"train": 5}, TypeError, "train must be a pandas or polars data frame, .* not int"),
        ({"data": "a.csv", "validation": "b.csv"}, TypeError, "pass it as train="),
        ({"data": "a.csv", "label": pd.Series([1])}, TypeError, "label must be the name of one column"),
        ({"data": "missing.csv"}, quorum_data.CommandError, "^missing.csv: "),
        ({"data": "a.csv", "threads": "many"}, quorum_data.CommandError, "^The value 'many' is invalid"),
        ({"test": pd.DataFrame({"a": []})}, quorum_data.CommandError, "^test: the table has no rows"),
        ({"data": pd.DataFrame({1: [1], "1": [2]})}, quorum_data.CommandError, "2 columns are named '1'"),
    ],
)
def test_bad_input_is_explained(arguments, error, message):
    with pytest.raises(error, match=message):
        quorum_data.measure(**arguments)
