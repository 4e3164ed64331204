"""Every check names the thing that it found, has its tier, and prints an id that works wherever an id is taken."""

import json
import re
import subprocess

import pytest

from support.measure import run
from support.program import REPOSITORY, quorum_binary
from support.subject_case import all_cases

CASES = all_cases()
PROBLEM_IDS = ["leakage.copies", "duplicates.rows", "drift.splits"]
STATISTICS = re.compile(r"\b(PSI|AUC|nPMI|Cramér|p [=<])")


@pytest.fixture(scope="module")
def check_ids():
    lines = subprocess.check_output([quorum_binary(), "measure", "--print-checks"], text=True).splitlines()
    return [line.split("\t")[0] for line in lines]


@pytest.mark.slow_variants
@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case.check}-{case.subject[:20]}")
def test_a_problem_names_its_subject_and_has_its_tier(case, tmp_path):
    (tmp_path / "data").mkdir()
    path = tmp_path / "report.json"
    printed = run(*case.make(tmp_path / "data"), *case.selection, "--json", path).stdout
    report = json.loads(path.read_text())
    problem = next(each for each in report["problems"] if case.check in each["checks"])
    # The account of what was read comes first, and has the names of columns and files too.
    starts = ["Please check"] if "Please check" in printed else ["\n\n", "Observations"]
    heading = max(printed.rfind(start, 0, printed.index(f"[{problem['id']}]")) for start in starts)
    assert case.subject in printed[heading:].split("\nChecks ")[0]
    assert not STATISTICS.search(" ".join([problem["statement"], *problem["details"]]))
    results = report["checks"] + report.get("comparison", {}).get("changes", [])
    findings = next(check["findings"] for check in results if check["id"] == case.check)
    assert all(finding["statement"] for finding in findings)
    assert case.tier in {"observation" if each["promoted"] else each["tier"] for each in findings}
    assert len({each["id"] for each in report["problems"]}) == len(report["problems"])


def test_every_check_that_can_raise_an_alarm_has_a_case(check_ids):
    assert set(check_ids) - {case.check for case in CASES} == {"splits.kind"}


def test_the_index_of_the_manual_has_every_id(check_ids):
    index = (REPOSITORY / "docs/reference/checks/index.md").read_text()
    assert [name for name in check_ids + PROBLEM_IDS if f"`{name}`" not in index] == []


@pytest.mark.slow
def test_every_id_is_accepted_wherever_an_id_is_taken(check_ids, tmp_path):
    ids, data = check_ids + PROBLEM_IDS, REPOSITORY / "examples/reviews.csv"
    settings = tmp_path / "quorum.yaml"
    settings.write_text("accept:\n" + "".join(f"  - {{check: {name}, size: 0, reason: Known.}}\n" for name in ids))
    run(data, "--checks", "stats.columns", "--write-baseline", tmp_path / "baseline.json")
    run(data, "--checks", ",".join(ids), "--fail-on", ",".join(ids), "--compare", tmp_path / "baseline.json",
        "--settings", settings, expect=(1,))
    # Without a rule, dropping its violations is an error.
    dropped = ",".join(name for name in ids if not name.startswith("rules."))
    command = [quorum_binary(), "clean", data, "--drop", dropped, "--max-loss", "1", "--out", tmp_path / "clean"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert "reading.files flags no rows" in done.stdout + done.stderr
