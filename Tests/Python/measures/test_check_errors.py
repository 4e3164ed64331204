"""A check that throws costs no other check its result, and its report is never a pass."""

import json

import pytest

from support.data_checks import TEST, TRAIN, DataCheck, as_csv
from support.gate import Project, items
from support.measure import run, run_clean
from support.program import is_test_build
from support.python_package import quorum_data
from support.settings import orders, settings_file, write_splits
from support.site import running_site

pytestmark = pytest.mark.skipif(not is_test_build(), reason="only the test build can break a check")

BROKEN = "leakage.exact_overlap"
ENVIRONMENT = {"QUORUM_TEST_BROKEN_CHECK": BROKEN}
CHECKS = ("--checks", f"stats.columns,{BROKEN},leakage.group")


@pytest.fixture(autouse=True)
def broken_check(monkeypatch):
    monkeypatch.setenv("QUORUM_TEST_BROKEN_CHECK", BROKEN)


@pytest.fixture
def data(tmp_path):
    return write_splits(tmp_path / "data", train=orders(1, 80), test=orders(2, 40, 1000))


@pytest.fixture(scope="module")
def broken_site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("broken") / "data", environment=ENVIRONMENT) as site:
        yield site


@pytest.fixture(scope="module")
def project(broken_site):
    return Project(broken_site.lead, broken_site.data).add_items(items(leaks=False)).freeze()


@pytest.mark.parametrize("gate", ["fail", "none", "stats"])
def test_the_other_checks_report_but_no_gate_passes(data, tmp_path, gate):
    settings = settings_file(tmp_path, {"accept": [{"check": BROKEN, "size": 99, "reason": "Known"}]})
    files = ["--json", tmp_path / "report.json", "--html", tmp_path / "report.html"]
    done = run(data, *CHECKS, "--settings", settings, "--fail-on", gate, *files, expect=(2,))
    assert done.stdout.startswith("This report is incomplete.")
    assert f"error: {BROKEN}: the check stopped with an error" in done.stderr
    assert "This report is incomplete." in (tmp_path / "report.html").read_text()
    report = json.loads((tmp_path / "report.json").read_text())
    verdicts = {check["id"]: check["verdict"] for check in report["checks"]}
    assert (verdicts["stats.columns"], verdicts[BROKEN], report["verdict"]) == ("pass", "fail", "fail")
    assert (report["problems"][0]["id"], report["problems"][0]["accept"]) == (BROKEN, [])
    assert not report["gate"]["passed"]
    assert [(failure["id"], failure["could_run"]) for failure in report["gate"]["failures"]] == [(BROKEN, False)]


def test_no_baseline_is_written(data, tmp_path):
    baseline = tmp_path / "baseline.json"
    done = run(data, *CHECKS, "--write-baseline", baseline, "--compare", baseline, expect=(2,))
    assert "stopped with an error" in done.stderr and "Wrote" not in done.stdout and not baseline.exists()


def test_cleaning_does_not_take_it_for_a_check_without_findings(data, tmp_path):
    done = run_clean(data, "--drop", BROKEN, "--out", tmp_path / "clean", expect=(2,))
    assert "stopped with an error" in done.stderr and not (tmp_path / "clean").exists()


def test_python_gets_no_report_that_could_pass(data):
    with pytest.raises(quorum_data.CommandError, match="stopped with an error") as raised:
        quorum_data.measure(data, checks=BROKEN, fail_on="none")
    assert raised.value.code == "check_error"


def test_an_export_stops_even_with_a_reason(project, tmp_path):
    done = project.frozen.export("jsonl", tmp_path / "out", "--accept", "Known", "--json")
    assert (done.returncode, json.loads(done.stdout)["error"]["code"]) == (2, "check_error")
    assert not (tmp_path / "out").exists()
    assert project.export(reason="Known")["state"] == "failed"


@pytest.mark.slow
def test_the_pages_get_no_report(broken_site, project):
    project.call("POST", "versions/v1/report")
    job = next(each for each in project.call("GET", "jobs")["jobs"] if each["kind"] == "measure")
    assert project.ended(job)["state"] == "failed"
    check = DataCheck(broken_site.lead, {"train.csv": as_csv(TRAIN), "test.csv": as_csv(TEST)})
    assert check.run()["state"] == "failed"
