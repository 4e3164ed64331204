"""The command `quorum measure`: reports, gates, errors."""

import hashlib
import json
import os
import re

import pytest

from support.measure import frame, measure, random_splits, run, write
from support.run_size import quick_or_whole


@pytest.fixture(params=quick_or_whole(["parquet"], ["csv", "jsonl", "parquet"]))
def splits(request, tmp_path):
    return random_splits(request.param, tmp_path)


@pytest.mark.slow
def test_same_input_same_report(splits, tmp_path):
    _, _, train_path, test_path = splits
    reports = []
    for threads in (1, 2):
        report = measure("--train", train_path, "--test", test_path, "--threads", threads)
        assert report.pop("seconds") > 0
        reports.append(json.dumps(report))
    assert len(set(reports)) == 1
    first = json.loads(reports[0])["inputs"][0]
    assert first["sha256"] == hashlib.sha256(train_path.read_bytes()).hexdigest()


def test_files_are_written_and_gates_hold(tmp_path):
    table = frame(3, 50)
    train, test = write(table, tmp_path / "train.csv"), write(table.head(5), tmp_path / "test.csv")
    out = [tmp_path / name for name in ("report.json", "report.html", "report.md")]
    flags = ["--train", train, "--test", test, "--json", out[0], "--html", out[1], "--markdown", out[2]]
    run(*flags, expect=(1,))
    assert json.loads(out[0].read_text())["verdict"] == "fail"
    assert out[1].read_text().startswith("<!doctype html>") and out[2].read_text().startswith("# Data report: fail")
    run(*flags, "--fail-on", "none", expect=(0,))
    run(*flags, "--fail-on", "stats:fail,labels", expect=(0,))
    run(*flags, "--fail-on", "leakage.exact_overlap:fail", expect=(1,))
    assert sorted(path.name for path in tmp_path.iterdir()) == [
        "report.html", "report.json", "report.md", "test.csv", "train.csv"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("content, flags, words", [
    ("a,b\n1,2\n3,4,5\n", [], ["bad.csv", "line 3"]),
    ("a,b\n1,2\n", ["--label", "c"], ["bad.csv", "no column 'c'", "a, b"]),
    ("", [], ["bad.csv", "empty"]),
    ("a,b\n", [], ["bad.csv", "no rows"]),
    ("a\n1\n", ["--checks", "leaks"], ["--checks", "leakage.group"]),
    ("a\n1\n", ["--checks", "exact_overlap"], ["--checks", "did you mean leakage.exact_overlap?"]),
    ("a\n1\n", ["--fail-on", "leakge:fail"], ["--fail-on", "did you mean leakage?"]),
    ("a\n1\n", ["--fail-on", "new"], ["--fail-on", "--compare"]),
    ("a\n1\n", ["--html", "-", "--json", "-"], ["--html and --json", "only one"]),
    ("a\n1\n", ["--fail-on", "bad"], ["--fail-on", "'bad'"]),
    ("a\n1\n", ["--html", "/nowhere/report.html"], ["/nowhere/report.html", "cannot be written"]),
    ("a\n1\n", ["--project", "p"], ["mutually exclusive"]),
    ("a\n1\n", ["--threads", "99999999"], ["--threads", "too many"]),
])
def test_bad_input_is_named(tmp_path, content, flags, words):
    path = tmp_path / "bad.csv"
    path.write_text(content)
    result = run(path, *flags, expect=(2,))
    assert result.stderr.startswith("error: ")
    for word in words:
        assert word in result.stderr
    assert os.listdir(tmp_path) == ["bad.csv"]


@pytest.mark.slow
@pytest.mark.parametrize("option, start", [
    ("--json", '{\n  "schema"'), ("--html", "<!doctype html>"), ("--markdown", "# Data report: ")])
def test_a_report_goes_to_the_output(tmp_path, option, start):
    result = run(write(frame(3, 50), tmp_path / "t.csv"), option, "-", "--fail-on", "none", expect=(0,))
    assert result.stdout.startswith(start) and "Wrote" not in result.stdout and result.stderr == ""
    assert os.listdir(tmp_path) == ["t.csv"]


@pytest.mark.slow
def test_quiet_leaves_files_and_the_exit_code(tmp_path):
    path = write(frame(3, 50), tmp_path / "t.csv")
    result = run("--train", path, "--test", path, "--quiet", "--json", tmp_path / "r.json", expect=(1,))
    assert result.stdout == result.stderr == "" and json.loads((tmp_path / "r.json").read_text())["verdict"] == "fail"
    result = run("--train", path, "--quiet", "--fail-on", "leakage.exact_overlap", expect=(1,))
    assert result.stdout == ""
    assert "leakage.exact_overlap, which could not run: there is only one split" in result.stderr
    run("--train", path, "--quiet", "--fail-on", "leakage", expect=(0,))


def test_a_gate_on_a_family_that_was_not_measured_is_an_error(tmp_path):
    path = write(frame(3, 50), tmp_path / "t.csv")
    gated = ["--train", path, "--test", path, "--quiet", "--fail-on", "leakage"]
    assert "names leakage, but none of its checks runs" in run(*gated, "--checks", "duplicates", expect=(2,)).stderr
    assert run(*gated, "--checks", "leakage.exact_overlap", expect=(1,)).stderr == ""


def test_only_what_is_new_fails(tmp_path):
    train, old = write(frame(3, 200), tmp_path / "train.csv"), tmp_path / "old.json"
    tests = {rows: write(frame(3, 200).tail(rows), tmp_path / f"{rows}.csv") for rows in (20, 40)}
    checks = ["--train", train, "--checks", "leakage.exact_overlap"]
    run(*checks, "--test", tests[20], "--json", old, expect=(1,))
    run(*checks, "--test", tests[20], "--compare", old, "--fail-on", "new", expect=(0,))
    result = run(*checks, "--test", tests[40], "--compare", old, "--fail-on", "new", expect=(1,))
    assert re.search(r"^failed: leakage.exact_overlap: .*\(rows: \d+ before, \d+ now\)$", result.stderr, re.MULTILINE)


@pytest.mark.parametrize("option", ["--json", "--html", "--markdown"])
def test_a_report_does_not_replace_its_data(tmp_path, option):
    path = tmp_path / "data.csv"
    path.write_text("a\n1\n")
    (tmp_path / "link.csv").symlink_to(path)
    for out in (path, tmp_path / "link.csv", f"{tmp_path}/./data.csv"):
        assert f"{option}: {out} already exists and is not a report" in run(path, option, out, expect=(2,)).stderr
    assert path.read_text() == "a\n1\n"
