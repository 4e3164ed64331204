"""What a search leaves out is named wherever a report is summed up. A job searches as one machine does."""

import json

import pytest

from support.mapreduce import Job, mapreduce, measure_both_ways, write_parts
from support.measure import measure, run, run_clean
from support.page_scripts import call_script
from support.python_package import quorum_data
from support.search_cases import CASES, FEW, crowded_copies, joined, sentences, table, texts
from support.shapes import by_id

LOWERED = {"leakage.exact_overlap": {"max_comparisons": 10}}


@pytest.mark.slow
@pytest.mark.parametrize("check", [
    "integrity.outliers", "integrity.values", "leakage.oversampling", "leakage.parts",
    pytest.param("integrity.series", marks=pytest.mark.slow(release=True))])
def test_a_job_finds_a_fault_in_the_last_rows_as_one_machine_does(tmp_path, check):
    planted = CASES[check].plant(CASES[check].quick, tmp_path)
    checks, _ = measure_both_ways(tmp_path, planted.splits, "--checks", check, parts=2, buckets=2)
    assert checks[check]["verdict"] in ("warn", "fail") and not checks[check]["not_searched"]


@pytest.mark.slow
@pytest.mark.parametrize(("make", "rows", "omitted"), [
    (table, 150, None), (table, 300, "odd batches of rows"),
    (texts, 300, "paraphrases; texts unlike the rest; odd batches of rows")])
def test_the_headline_of_a_job_names_only_the_searches_that_apply(tmp_path, make, rows, omitted):
    options = write_parts(tmp_path, {"train": make(rows), "test": make(50, 1)}, parts=2)
    checks = ("duplicates.semantic,duplicates.audio,duplicates.pictures,duplicates.identifiers,leakage.semantic,"
              "leakage.interactions,leakage.test_labels,integrity.minority,integrity.blocks")
    job = Job(tmp_path / "job").start(*options, "--checks", checks).finish()
    headline = " ".join(mapreduce("report", "--plan", job.plan).stdout.split("\n\n")[0].split())
    assert headline.partition("Not searched in a distributed job: ")[2] == (f"{omitted}." if omitted else "")


@pytest.mark.slow
def test_thorough_lifts_a_limit_in_a_job(tmp_path):
    (tmp_path / "thresholds.yaml").write_text(json.dumps({"leakage.reference": {"max_bytes": 10}}))
    splits = {"train": joined(texts(100), texts(50, 1)[-FEW:]), "reference": texts(50, 1)}
    options = ["--checks", "leakage.reference", "--thresholds", tmp_path / "thresholds.yaml", "--thorough"]
    checks, _ = measure_both_ways(tmp_path, splits, *options, parts=1, buckets=1)
    assert checks["leakage.reference"]["values"]["splits"][0]["rows"] == FEW


@pytest.mark.slow
def test_python_and_the_pages_name_a_gap():
    splits = crowded_copies().splits
    report = quorum_data.measure(**splits, checks="leakage.exact_overlap", thresholds=LOWERED)
    assert [gap["cause"] for gap in report["leakage.exact_overlap"].not_searched] == ["size"]
    for shown in (repr(report).splitlines()[0], report._repr_html_()):
        assert "Not searched, to save time: some rounded copies. Add thorough=True" in shown
    complete = quorum_data.measure(**splits, checks="leakage.exact_overlap")
    assert "Not searched" not in repr(complete)
    names = "(checks, report) => checks.incompleteSearches(report).map(({ id }) => id)"
    assert call_script("report/checks.js", names, [report.to_dict(), complete.to_dict()]) == [
        ["leakage.exact_overlap"], []]


def test_a_benchmark_that_is_too_large_is_searched_for_in_part_and_does_not_pass(tmp_path):
    planted = CASES["leakage.reference"].plant(1000, tmp_path)
    planted.reference = planted.reference.rename(columns={"text": "question"})
    (tmp_path / "thresholds.yaml").write_text(json.dumps({"leakage.reference": {"max_bytes": 10_000}}))
    arguments = [*planted.write(tmp_path), "--thresholds", tmp_path / "thresholds.yaml"]
    (check,) = measure(*arguments, "--checks", "leakage.reference")["checks"]
    (gap,) = check["not_searched"]
    assert (check["verdict"], gap["of_rows"], gap["rows"] + check["values"]["items"]) == ("fail", 200, 200)
    assert 50 < gap["rows"] < 150
    assert "--thorough" in run_clean(*arguments, "--out", tmp_path / "out", expect=(2,)).stderr


def test_items_that_consist_of_a_template_are_found(tmp_path):
    people, places = [f"person{n}" for n in range(15)], [f"place{n}" for n in range(15)]
    items = [f"{who} went out of the house and walked to {where}" for who in people for where in places]
    planted = CASES["leakage.reference"].plant(100, tmp_path)
    planted.reference = texts(len(items)).assign(text=items)
    planted.splits["train"] = joined(texts(100), planted.reference[:3])
    check = by_id(measure(*planted.write(tmp_path), "--checks", "leakage.reference"))["leakage.reference"]
    assert (check["verdict"], check["values"]["splits"][0]["rows"]) == ("fail", 3)


@pytest.mark.slow
def test_texts_from_one_template_are_only_a_minor_note_without_a_gap(tmp_path):
    templates = sentences(12, 9, words=40)
    splits = {
        name: texts(rows, seed, words=14).assign(text=lambda own: [
            f"{templates[row % 12]} {text}" for row, text in enumerate(own["text"])])
        for seed, (name, rows) in enumerate([("train", 4000), ("test", 100)])
    }
    report = measure(*write_parts(tmp_path, splits, parts=1))
    check = by_id(report)["leakage.near_overlap"]
    assert not check["values"]["method"]["all_pairs_verified"] and not check["not_searched"]
    assert [each["severity"] for each in report["problems"] if check["id"] in each["checks"]] == ["minor"]


def three_splits(folder, column, train, validation, test):
    splits = [("train", train), ("validation", validation), ("test", test)]
    frames = {name: texts(len(cells), seed).assign(**{column: cells}) for seed, (name, cells) in enumerate(splits)}
    return write_parts(folder, frames, parts=1)


@pytest.mark.parametrize(("test_days", "verdict", "is_gap"), [
    (["2026-06-01", "2026-06-02"], "pass", False), (["2026-02-01", "2026-06-02"], "fail", False),
    (["2020", "2021"], "pass", True), ([None, None], "pass", True)])
def test_a_split_without_comparable_times_is_named(tmp_path, test_days, verdict, is_gap):
    files = three_splits(tmp_path, "day", ["2026-03-01", "2026-03-02"], ["2026-05-01", "2026-05-02"], test_days)
    report = measure(*files, "--time", "day", "--checks", "leakage.time")
    assert by_id(report)["leakage.time"]["verdict"] == verdict
    assert ["training rows later than test" in sentence for sentence in report["not_searched"]] == [True] * is_gap


@pytest.mark.parametrize(("test_patients", "verdict", "is_gap"), [
    (["p5", None], "pass", False), (["p1", None], "fail", False), ([None, None], "pass", True)])
def test_a_split_without_groups_is_named(tmp_path, test_patients, verdict, is_gap):
    files = three_splits(tmp_path, "patient", ["p1", "p2"], ["p3", "p4"], test_patients)
    report = measure(*files, "--group", "patient", "--checks", "leakage.group")
    assert by_id(report)["leakage.group"]["verdict"] == verdict
    assert ["groups of test in other splits" in sentence for sentence in report["not_searched"]] == [True] * is_gap


@pytest.mark.parametrize(("rows", "is_named"), [(9, True), (10, False)])
def test_a_split_too_small_to_search_for_edited_copies_is_named(tmp_path, rows, is_named):
    files = write_parts(tmp_path, {"train": texts(200), "validation": texts(30, 1), "test": texts(rows, 2)}, parts=1)
    printed = run(*files, "--checks", "leakage.neighbours").stdout
    assert ("test was not searched for edited copies" in printed) == is_named
