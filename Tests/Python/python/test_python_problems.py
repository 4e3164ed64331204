"""Defects and observations in `quorum_data`, and the ids that a report prints."""

import subprocess

import pandas as pd
import pytest

from support.gate import sentence
from support.python_package import PROGRAM, TEST, TRAIN, column, each_library, quorum_data
from support.topics import tickets

pytestmark = pytest.mark.filterwarnings("error::UserWarning")
PROBLEM_IDS = ["leakage.copies", "duplicates.rows", "drift.splits"]


@pytest.fixture
def leaking():
    return {"train": pd.DataFrame(TRAIN), "test": pd.DataFrame(TEST)}


@pytest.fixture(scope="module")
def shifted():
    """Splits without a defect, in which `wait` is much higher in test."""
    rows = tickets(400)
    rows["wait"] = [row % 17 + 9 * (row >= 250) for row in range(400)]
    return {"train": rows[:250], "test": rows[250:]}


def test_every_id_is_taken_by_the_report_and_by_the_options(leaking):
    listed = subprocess.check_output([PROGRAM, "measure", "--print-checks"], text=True).splitlines()
    ids = [line.split("\t")[0] for line in listed] + PROBLEM_IDS
    report = quorum_data.measure(leaking, compare=quorum_data.measure(leaking), checks=ids, fail_on=ids)
    # A rule or a change has a result only if the settings or the baseline give it something to compare.
    always = [name for name in ids if not name.startswith(("rules.", "changes.", "reading."))]
    assert [report[name].id for name in always] == always
    assert report.problems and all(problem.id in report for problem in report.problems)


def test_the_id_of_a_change_is_an_index(leaking):
    report = quorum_data.measure(leaking["train"][["text"]], compare=quorum_data.measure(leaking["train"]))
    assert "changes.columns" in [problem.id for problem in report.problems]
    assert report["changes.columns"] is report.changes["changes.columns"]


@each_library
def test_a_problem_has_the_rows_of_all_its_checks(make):
    long = [" ".join(sentence(10 * row + part) for part in range(5)) for row in range(40)]
    test = [long[0], f"{long[1]} again", *long[30:]]
    report = quorum_data.measure(make({"text": long[:30]}), make({"text": test}), checks="leakage.copies")
    copies = report["leakage.copies"]
    assert (copies.verdict, copies.tier) == ("fail", "defect")
    assert column(copies.rows, "position") == [0, 1, 0, 1]
    assert column(copies.rows, "group") == [0, 1, 0, 1]
    assert "leakage.exact_overlap" in column(copies.rows, "check")[0]
    assert "leakage.near_overlap" in column(copies.rows, "check")[1]
    assert column(copies.drop_surplus("test"), "text") == long[30:]
    assert "leakage.copies" not in [check.id for check in report]


def test_a_problem_without_rows_has_an_empty_table(shifted):
    report = quorum_data.measure(shifted, checks="leakage.copies")
    assert report["leakage.copies"].verdict == "pass" and report["leakage.copies"].rows.empty


def test_the_id_of_a_problem_fails_an_assertion_and_drops_rows(leaking):
    with pytest.raises(AssertionError, match=r"leakage\.exact_overlap(?s:.*)a dull plot"):
        quorum_data.testing.assert_passes(quorum_data.measure(leaking, fail_on="leakage.copies"))
    train, test = quorum_data.clean(leaking, drop=["leakage.copies", "duplicates.rows"], max_loss=1)
    assert sorted([*train.text, *test.text]) == sorted({*TRAIN["text"], *TEST["text"]})


def test_an_observation_passes_the_default_gate(shifted):
    report = quorum_data.measure(shifted)
    assert report and report.verdict == "warn" and report.defects == []
    assert (report["drift.splits"].verdict, report["drift.splits"].tier) == ("fail", "observation")
    shift = next(problem for problem in report.observations if problem.id == "drift.splits")
    assert shift.tier == "observation" and shift in report.problems
    for shown in (repr(report), report._repr_html_()):
        assert "Defects: 0." in shown and "is higher in test" in shown
    assert "failed" not in repr(report)
    quorum_data.testing.assert_passes(report)


def test_naming_an_observation_promotes_it(shifted):
    for option in ("fail_on", "checks"):
        report = quorum_data.measure(shifted, **{option: "drift.splits"})
        assert not report and [problem.id for problem in report.defects] == ["drift.splits"]


def test_an_assertion_says_that_an_observation_stopped_it(shifted):
    with pytest.raises(AssertionError, match=r"drift\.columns: .*\(an observation\)"):
        quorum_data.testing.assert_passes(quorum_data.measure(shifted, fail_on="warn"))


def test_one_id_can_have_a_defect_and_an_observation(shifted):
    train, test = (rows.assign(fee=rows.index % 23 + 1.5) for rows in shifted.values())
    report = quorum_data.measure(train, test.assign(fee=test.fee * 1000))
    defect, observation = (
        next(problem for problem in problems if problem.id == "drift.splits")
        for problems in (report.defects, report.observations))
    assert "'fee'" in defect.statement and "'wait'" in observation.statement
    assert [problem.id for problem in report.problems].count("drift.splits") == 1
