"""Rows without any value change no finding, wherever they stand and whatever the format."""

import csv

import numpy
import pandas
import pytest

from support.mapreduce import measure_both_ways
from support.measure import measure, run, write

CHECKS = ["--checks", "leakage.exact_overlap,duplicates.exact,stats.columns"]
COPIED = range(55, 60)


def table(identifier="id"):
    """45 training and 15 test rows. The last five repeat training rows under other numbers."""
    generator = numpy.random.default_rng(1)
    rows = pandas.DataFrame({
        identifier: pandas.array(range(1, 61), dtype="Int64"),
        "town": [f"town {number}" for number in generator.integers(10**6, size=60)],
        "amount": pandas.array(generator.integers(10**4, size=60), dtype="Int64"),
        "label": generator.choice(["good", "bad"], size=60),
        "split": ["train"] * 45 + ["test"] * 15,
    })
    for name in ("town", "amount", "label"):
        rows.loc[COPIED, name] = rows[name][:5].to_numpy()
    return rows


def with_empty_rows(rows, *positions):
    return rows.reindex(sorted([*rows.index, *(position - 0.5 for position in positions)]))


def findings(report):
    return [(check["id"], check["verdict"], check["summary"]) for check in report["checks"]]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "suffix, identifier", [("csv", "id"), ("csv", "number"), ("jsonl", "id"), ("parquet", "number")])
def test_a_leak_is_found_as_without_them(tmp_path, suffix, identifier):
    expected = findings(measure(write(table(identifier), tmp_path / f"plain.{suffix}"), *CHECKS))
    assert any("5 of 15 test rows" in summary for _, _, summary in expected)
    for positions in [(60, 61), (0, 45), (20, *range(60, 200))]:
        padded = with_empty_rows(table(identifier), *positions).reset_index(drop=True)
        report = measure(write(padded, tmp_path / f"padded.{suffix}"), *CHECKS)
        assert (report["verdict"], findings(report)) == ("fail", expected), positions
        assert any(f"{len(positions)} empty rows were left out" in note for note in report["notes"]), positions


@pytest.mark.slow
def test_as_spreadsheets_write_them(tmp_path):
    expected = measure(write(table(), tmp_path / "plain.csv"), *CHECKS)
    for ending in ['"","","","",""\n' * 2, " , ,,,\n" * 2, "Total,,291000,,\n,,,,\n,,,,\n"]:
        (tmp_path / "saved.csv").write_text((tmp_path / "plain.csv").read_text() + ending)
        assert findings(measure(tmp_path / "saved.csv", *CHECKS)) == findings(expected), ending


def test_stray_rows_without_a_split_do_not_hide_the_leak(tmp_path):
    path = write(table(), tmp_path / "data.csv")
    path.write_text(path.read_text() + ",check this,1,,\n,and this,2,,\n")
    [overlap] = measure(path, "--checks", "leakage.exact_overlap")["checks"]
    assert overlap["verdict"] == "fail" and "5 of 15 test rows" in overlap["summary"]


def test_empty_rows_of_two_splits_are_no_leak(tmp_path):
    rows = table().drop(columns="split")
    train = write(with_empty_rows(rows[:45], 45, 46), tmp_path / "train.csv")
    test = write(with_empty_rows(rows[45:55], 55, 56), tmp_path / "test.csv")
    assert measure("--train", train, "--test", test, *CHECKS)["verdict"] == "pass"


def test_other_rows_keep_their_numbers(tmp_path):
    run(write(with_empty_rows(table(), 10, 50), tmp_path / "data.csv"), *CHECKS, "--rows", tmp_path / "rows")
    with open(tmp_path / "rows/leakage.exact_overlap.csv", newline="") as file:
        flagged = {int(line["row"]) for line in csv.DictReader(file) if line["split"] == "test"}
    assert flagged == {row + 2 for row in COPIED}


def test_a_table_without_splits_keeps_them_and_says_so(tmp_path):
    report = measure(write(with_empty_rows(table().drop(columns="split"), 60, 61), tmp_path / "data.csv"), *CHECKS)
    assert report["inputs"][0]["rows"] == 62 and any("2 empty rows were counted" in note for note in report["notes"])


def test_a_table_of_only_empty_rows_is_refused(tmp_path):
    (tmp_path / "data.csv").write_text("text,label\n,\n,\n")
    assert "there are no rows" in run(tmp_path / "data.csv", expect=(2,)).stderr


@pytest.mark.slow(release=True)
def test_in_parts_as_on_one_machine(tmp_path):
    rows = table().drop(columns="split")
    splits = {"train": with_empty_rows(rows[:45], 3, 30, 45), "test": with_empty_rows(rows[45:], 50, 60)}
    checks, _ = measure_both_ways(tmp_path, splits, "--checks", "leakage.exact_overlap", parts=2, buckets=2)
    assert "5 of 15 test rows" in checks["leakage.exact_overlap"]["summary"]
