"""`quorum measure` reads each example of an export once and finds what its gate found, or refuses the format."""

import json
import subprocess

import pytest

from support.gate import Project, sentence
from support.program import quorum_binary
from support.text_projects import exported

SLOW_FORMATS = [pytest.param(format, marks=pytest.mark.slow(release=True)) for format in ("jsonl", "arrow", "sklearn")]


@pytest.fixture(scope="module")
def leaky(site):
    """Two texts and one group are in both splits. An imported column differs between the copies."""
    rows = [
        {"text": sentence(row if row < 2 else (split, row)), "group": "ada" if row == 5 else f"{split}-{row}",
         "split": split, "topic": f"about {split}", "label": ["no", "yes"][row % 2]}
        for split in ("train", "test") for row in range(6)
    ]
    project = Project(site.lead, site.data).add_items(rows)
    project.call("POST", "versions", {"keep_splits": True})
    return project.frozen


def measure(folder, report):
    checks = "leakage.exact_overlap,leakage.group"
    command = [quorum_binary(), "measure", folder, "--checks", checks, "--json", report]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("format", ["parquet", "csv", "webdataset", *SLOW_FORMATS])
def test_the_leaks_are_found_whatever_columns_it_has(leaky, tmp_path, format):
    done = measure(exported(leaky, format, tmp_path / "out", "--columns", "all"), tmp_path / "report.json")
    assert done.returncode == 1, done.stdout + done.stderr
    report = json.loads((tmp_path / "report.json").read_text())
    assert [each["rows"] for each in report["inputs"]] == [6, 6]
    assert [check["verdict"] for check in report["checks"]] == ["fail", "fail"]


@pytest.mark.slow
def test_a_subfolder_holds_each_example_once(text_projects, tmp_path):
    measure(exported(text_projects["span"], "conll", tmp_path / "out") / "data", tmp_path / "report.json")
    inputs = json.loads((tmp_path / "report.json").read_text())["inputs"]
    assert sum(each["rows"] for each in inputs) == len(text_projects["span"].items)


@pytest.mark.slow
def test_a_format_that_it_cannot_read_is_refused(leaky, tmp_path):
    folder = exported(leaky, "mds", tmp_path / "out")
    for path in (folder, folder / "train"):
        done = measure(path, tmp_path / "report.json")
        assert done.returncode == 2 and "measure its version" in done.stderr
