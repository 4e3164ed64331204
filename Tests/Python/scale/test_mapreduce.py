"""The interface of `quorum mapreduce`: rounds, retries, merging in a tree, and its errors."""

import json
import random
import re
import shutil
import subprocess
from pathlib import Path

import pandas
import pytest

from support.mapreduce import Job, assert_same_report, frames, mapreduce, write_parts
from support.measure import measure
from support.program import REPOSITORY, quorum_binary

CHECKS = ["--checks", "leakage.group,duplicates.exact", "--group", "user"]


def reviews(seed, rows):
    generator = random.Random(seed)
    words = [f"w{number}" for number in range(5000)]
    return pandas.DataFrame({
        "text": [" ".join(generator.choices(words, k=12)) for _ in range(rows)],
        "user": [f"u{generator.randrange(200)}" for _ in range(rows)],
        "label": [generator.choice(["good", "bad"]) for _ in range(rows)],
    })


@pytest.fixture
def files(tmp_path):
    train = reviews(1, 300)
    return write_parts(tmp_path, {"train": pandas.concat([train, train[:7]]), "test": reviews(2, 80)}, parts=2)


@pytest.fixture
def job(tmp_path, files):
    return Job(tmp_path / "job").start(*files, *CHECKS, "--buckets", 2)


def error(*arguments):
    return json.loads(mapreduce(*arguments, "--json", expect=(2,)).stdout)["error"]


def advance_to(job, step):
    while job.header["step"] != step:
        mapreduce("merge", "--plan", job.plan, "--out", job.plan, *job.run_tasks())


@pytest.mark.parametrize("has_split_column", [pytest.param(False, marks=pytest.mark.slow(release=True)), True])
def test_a_report_without_rounds_equals_that_of_the_rounds(tmp_path, has_split_column):
    table = pandas.concat([reviews(1, 90), reviews(1, 30)], ignore_index=True)
    # A shuffled selection of the rows of two files.
    table = table.assign(__quorum_file=["b", "a"] * 60, __quorum_row=table.index * 3).sample(frac=1, random_state=0)
    splits = {"train": table[:80], "test": table[80:]}
    if has_split_column:
        splits = {"data": pandas.concat([rows.assign(split=name) for name, rows in splits.items()])}
    for name, rows in splits.items():
        rows.to_parquet(tmp_path / f"{name}.parquet", index=False)
    job = Job(tmp_path / "job", [tmp_path / f"{name}.parquet" for name in splits])
    job.start(*(f"--parts={name}=1" for name in splits), "--checks", "duplicates,leakage,labels.errors")
    direct = mapreduce("report", "--plan", job.plan, *(f"--input={path}" for path in job.inputs), "--json", "-",
                       expect=(1,))
    assert_same_report(json.loads(direct.stdout), job.finish().report())


@pytest.mark.slow
def test_a_report_without_rounds_needs_every_row(job, tmp_path):
    inputs = [f"--input={tmp_path}/{split}-000.parquet" for split in ("train", "test")]
    assert "one part for each split" in mapreduce("report", "--plan", job.plan, *inputs, expect=(2,)).stderr


@pytest.mark.slow(release=True)
def test_the_shell_loop_of_the_manual_gives_the_report_of_one_machine(tmp_path, files):
    script = re.search(r"```sh\n(.*?)```", (REPOSITORY / "docs/reference/scale/mapreduce.md").read_text(), re.DOTALL)[1]
    script = script.replace("--label label", "--label label " + " ".join(CHECKS))
    script = script.replace("--html report.html", "--json report.json")
    path = f"{Path(quorum_binary()).parent}:/usr/bin:/bin"
    result = subprocess.run(["bash", "-e", "-c", script], cwd=tmp_path, env={"PATH": path}, capture_output=True,
                            text=True, check=False)
    assert (result.returncode, result.stderr) == (1, "")
    expected = subprocess.run(
        [quorum_binary(), "measure", "--train", "train-*.parquet", "--test", "test-*.parquet", "--label", "label",
         *CHECKS, "--json", "-"], cwd=tmp_path, capture_output=True, check=False)
    report = json.loads((tmp_path / "report.json").read_text())
    assert_same_report(report, json.loads(expected.stdout))
    assert [check["verdict"] for check in report["checks"]] == ["warn", "fail"]


@pytest.mark.slow
def test_retries_and_merging_in_a_tree_change_nothing(job, files):
    while job.header["step"] != "done":
        first, *others = job.run_tasks()
        shutil.copy(first, f"{first}-again")
        merged = job.folder / "merged"
        mapreduce("merge", "--partial", "--plan", job.plan, "--out", merged, *reversed(others))
        assert [header["channel"] for header, _ in frames(merged)] == ["summary"]
        mapreduce("merge", "--plan", job.plan, "--out", job.plan, merged, first, f"{first}-again", others[-1])
    assert_same_report(job.report(), measure(*files, *CHECKS))


def test_a_missing_summary_stops_the_merge(job):
    found = error("merge", "--plan", job.plan, "--out", job.plan, *job.run_tasks()[:-1])
    assert found["code"] == "missing_records"
    assert "1 of 4 tasks of round 0 have no summary, first task 3" in found["message"]
    assert job.header["round"] == 0
    assert "the job is not done" in mapreduce("report", "--plan", job.plan, expect=(2,)).stderr


@pytest.mark.slow
def test_missing_damaged_and_foreign_records_stop_a_reduce_task(job, files, tmp_path):
    advance_to(job, "reduce")
    channels = job.header["channels"]
    source, needed = next((path, header) for path in sorted(job.records.iterdir()) for header, _ in frames(path)
                          if header["channel"] in channels)
    out = tmp_path / "out"
    task = ["task", "--plan", job.plan, "--number", needed["bucket"], "--records", job.records, "--out", out]
    records = list(frames(source))
    whole = source.read_bytes()

    source.unlink()
    assert error(*task)["code"] == "missing_records"
    source.write_bytes(whole[:-1])
    assert (error(*task)["code"], error(*task)["path"]) == ("bad_records", str(source))
    source.write_bytes(b"".join(json.dumps(header).encode() + b"\n" + content[::-1] for header, content in records))
    assert error(*task)["code"] == "bad_records"
    source.write_bytes(whole)
    other = Job(tmp_path / "other").start(*files, *CHECKS)
    assert "not records of this job" in error(*task, "--records", other.run_tasks()[0])["message"]
    assert not out.exists()
    mapreduce(*task)


@pytest.mark.slow
def test_usage_errors_name_the_remedy_and_overwrite_no_data(job, files, tmp_path):
    data = tmp_path / "train-000.parquet"
    before = data.read_bytes()
    assert error("start", *files, "--plan", data)["code"] == "occupied"
    assert error("task", "--plan", job.plan, "--number", 0, "--out", data)["code"] == "occupied"
    assert data.read_bytes() == before
    assert "use 0 to 3" in error("task", "--plan", job.plan, "--number", 4, "--out", tmp_path / "out")["message"]
    assert error("task", "--plan", data, "--number", 0, "--out", tmp_path / "out")["path"] == str(data)
    assert "0 buckets" in error("start", *files, "--buckets", 0, "--plan", tmp_path / "plan")["message"]
    assert "exactly one" in error("start", *files, "--parts", "train=2", "--plan", tmp_path / "plan")["message"]
