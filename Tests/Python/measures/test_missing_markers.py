"""Every marker in the table of `MissingMarker` is a missing value for every path that asks."""

import json
import re
from pathlib import Path
from random import Random

import pandas
import pytest

from support.mapreduce import measure_both_ways
from support.measure import measure, run, values, write

ROOT = Path(__file__).parents[3]
TABLE = re.findall(r'^ +\.init\((".+?"), \.(certain|amongNumbers)(.*)\),$',
                   (ROOT / "Sources/Formats/TableIO/Cells/MissingMarker.swift").read_text(), re.MULTILINE)
MARKERS = [json.loads(literal) for literal, _, _ in TABLE if not literal.startswith('""')]
CERTAIN = {json.loads(literal) for literal, certainty, _ in TABLE if certainty == "certain"}
NEED_COLUMN = [json.loads(literal) for literal, _, traits in TABLE if "needsColumn" in traits]
CHECKS = ["--checks", "integrity.values,integrity.numbers,stats.columns"]


def ages(cells: list[str], rows: int = 200) -> pandas.DataFrame:
    """A column of ages with five codes for "unknown" for each cell, which takes the place of one age."""
    chance = Random(1)
    table = pandas.DataFrame({f"age_{number}": [str(chance.randint(18, 80)) for _ in range(rows)]
                              for number in range(len(cells))})
    table.iloc[10:15] = "-999"
    for name, cell in zip(table, cells, strict=True):
        table.loc[77, name] = cell
    return table


def outcomes(report: dict) -> dict:
    return {check["id"]: (check["verdict"], check["summary"], check["findings"]) for check in report["checks"]}


def test_the_manual_lists_the_table():
    manual = (ROOT / "docs/reference/checking/data-files.md").read_text()
    rows = re.findall(r"^\| (`.*`) \|", manual.split("**Missing values**")[1], re.MULTILINE)
    certain, plausible = ({cell.lower() for cell in re.findall("`(.+?)`", row)} for row in rows)
    assert (certain, plausible) == (CERTAIN & set(MARKERS), set(MARKERS) - CERTAIN)


@pytest.mark.slow
@pytest.mark.parametrize("spell", [str.lower, str.upper])
def test_one_marker_among_numbers_changes_no_finding(tmp_path, spell):
    expected = measure(write(ages([""] * len(MARKERS)), tmp_path / "data.csv"), *CHECKS)
    report = measure(write(ages([spell(marker) for marker in MARKERS]), tmp_path / "data.csv"), *CHECKS)
    assert outcomes(report) == outcomes(expected)
    assert values(report, "stats.columns") == values(expected, "stats.columns")
    verdict, _, findings = outcomes(report)["integrity.numbers"]
    assert (verdict, len(findings)) == ("warn", len(MARKERS))


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("marker", MARKERS)
def test_one_marker_changes_no_finding_of_a_default_report(tmp_path, marker):
    def report(cell):
        table = ages([cell], rows=400).assign(town=["Oslo", "Bern", "Riga", "Graz"] * 100)
        return outcomes(measure(write(table, tmp_path / "data.csv")))

    assert report(marker) == report("")


@pytest.mark.slow
def test_a_distributed_job_reads_the_markers_alike(tmp_path):
    checks, _ = measure_both_ways(tmp_path, {"train": ages(MARKERS, rows=90)}, "--checks", "integrity.values",
                                  parts=2, buckets=1, suffix=".csv")
    assert checks["integrity.values"]["verdict"] == "pass"


@pytest.mark.slow
def test_one_marker_among_dates_is_missing(tmp_path):
    table = ages(MARKERS)
    table[:] = [[f"2024-03-{row % 28 + 1:02}"] * len(MARKERS) if row != 77 else MARKERS for row in range(len(table))]
    report = measure(write(table, tmp_path / "data.csv"), *CHECKS)
    columns = values(report, "stats.columns")["splits"][0]["columns"]
    assert [(column["type"], column["missing"]) for column in columns] == [("date", 1)] * len(MARKERS)
    assert outcomes(report)["integrity.values"][2] == []


@pytest.mark.slow
def test_markers_in_the_first_row_are_no_header(tmp_path):
    ages(MARKERS).iloc[77:].assign(last="5").to_csv(tmp_path / "data.csv", header=False, index=False)
    assert measure(tmp_path / "data.csv", "--checks", "none")["inputs"][0]["rows"] == 200 - 77


@pytest.mark.slow
def test_only_certain_markers_are_missing_among_words(tmp_path):
    table = pandas.DataFrame({f"town_{number}": ["Oslo", "Bern", "Riga"] * 20 + [marker, None, "Graz"]
                              for number, marker in enumerate(MARKERS)}).assign(kind="a")
    found = values(measure(write(table, tmp_path / "data.csv"), *CHECKS), "integrity.values")["columns"]
    spelled = {column["column"] for column in found if column["null_spellings"]}
    assert spelled == {f"town_{number}" for number, marker in enumerate(MARKERS) if marker in CERTAIN}


@pytest.mark.slow
def test_rules_count_every_marker_among_numbers_as_missing(tmp_path):
    table = ages(MARKERS)
    (tmp_path / "rules.yaml").write_text("columns:\n" + "".join(f"  {name}: {{missing: 0}}\n" for name in table))
    report = measure(write(table, tmp_path / "data.csv"), "--settings", tmp_path / "rules.yaml", "--checks", "rules")
    assert {finding["column"] for finding in outcomes(report)["rules.missing"][2]} == set(table)


def test_markers_that_need_a_column_stay_values_for_rules_on_text(tmp_path):
    table = pandas.DataFrame({"town": ["Oslo"] * 30 + NEED_COLUMN, "size": range(30 + len(NEED_COLUMN))})
    (tmp_path / "rules.yaml").write_text("columns:\n  town: {missing: 0}\n")
    report = measure(write(table, tmp_path / "data.csv"), "--settings", tmp_path / "rules.yaml", "--checks", "rules")
    assert outcomes(report)["rules.missing"][0] == "pass"


@pytest.mark.slow
@pytest.mark.parametrize(("release", "verdict"), [("1.2.0", "warn"), ("1.3.0", "fail")])
def test_baseline_that_read_a_marked_column_as_text(tmp_path, release, verdict):
    data, path = write(ages(NEED_COLUMN), tmp_path / "data.csv"), tmp_path / "baseline.json"
    run(data, *CHECKS, "--write-baseline", path)
    baseline = json.loads(path.read_text()) | {"quorum_version": release}
    for column in baseline["snapshot"]["splits"][0]["columns"]:
        column["type"] = "text"
    path.write_text(json.dumps(baseline))
    changes = measure(data, *CHECKS, "--compare", path)["comparison"]["changes"]
    findings = outcomes({"checks": changes})["changes.columns"][2]
    assert [finding["verdict"] for finding in findings] == [verdict] * len(NEED_COLUMN)


@pytest.mark.slow
@pytest.mark.parametrize(("marker", "count", "is_numeric"), [("#NUM!", 8, True), ("--", 1, True), ("--", 30, False)])
def test_the_report_names_errors_and_dashes_among_numbers(tmp_path, marker, count, is_numeric):
    table = ages(["40", "50"])
    table["age_0"] = [marker] * count + list(table["age_0"][count:])
    path = write(table, tmp_path / "data.csv")
    assert f"'{marker}'" in run(path, *CHECKS).stdout
    found = values(measure(path, *CHECKS), "stats.columns")["splits"][0]["columns"][0]["type"]
    assert (found == "integer") == is_numeric
