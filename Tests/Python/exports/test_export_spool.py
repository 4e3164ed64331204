"""An export keeps the examples on disk between its passes, as far as there is room."""

import json
import resource
import subprocess

import pyarrow.parquet
import pytest

from support.exports import files_of
from support.gate import REASON
from support.program import quorum_binary

# Three pages of long texts, which Parquet compresses to a fraction of what the spool needs.
TEXTS = [f"Text {number}, \"née\" 日本:" + " and so on" * 400 for number in range(1200)]


@pytest.fixture(scope="module")
def export(site_on_each_database):
    """Returns a function that exports the texts with the gate and all columns, each of which adds a pass."""
    site = site_on_each_database
    project = site.create_project("Spooled", kind="classification", labels=["yes", "no"], policy="1/1")["id"]
    rows = [{"id": str(number), "text": text, "annotator": "lead", "label": "yes"} for number, text in enumerate(TEXTS)]
    body = "".join(json.dumps(row) + "\n" for row in rows).encode()
    root = f"/api/v1/projects/{project}"
    site.lead.call("POST", f"{root}/imports?filename=rows.jsonl&as=annotations", body, "application/octet-stream")
    site.lead.call("POST", f"{root}/versions", {})

    def run(out, **process_options):
        command = [quorum_binary(), "export", "--data", site.data, *site.options, "--project", str(project),
                   "--version", "v1", "--format", "parquet", "--columns", "all", "--fail-on", "leakage.exact_overlap",
                   "--accept", REASON, "--out", out]
        done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False, **process_options)
        assert done.returncode == 0, done.stderr
        return files_of(out)
    return run


def test_spooled_examples_are_exported_and_leave_no_file(export, tmp_path):
    files = export(tmp_path / "out")
    assert sorted(pyarrow.parquet.read_table(tmp_path / "out/data")["text"].to_pylist()) == sorted(TEXTS)
    assert not [name for name in files if name.startswith(".")]
    assert list(tmp_path.iterdir()) == [tmp_path / "out"]


@pytest.mark.slow
def test_examples_that_do_not_fit_into_the_spool_are_read_again(export, tmp_path):
    def limit_file_size():
        # This leaves room for the first and the last page, but not for the second.
        resource.setrlimit(resource.RLIMIT_FSIZE, (3_500_000, 3_500_000))
    assert export(tmp_path / "limited", preexec_fn=limit_file_size) == export(tmp_path / "free")
