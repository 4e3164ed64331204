"""The pages, Python, the pre-commit hook and the store know the file extensions that the program knows."""

import re
import subprocess
import sys

import pytest
import yaml

from support.file_formats import file_formats, spellings
from support.page_scripts import call_script
from support.program import REPOSITORY, quorum_binary
from support.python_package import quorum_data


def table_names() -> list[str]:
    """A name with each extension of a table, plain and with each compression suffix."""
    suffixes = ["", *(f".{suffix}" for suffix in file_formats()["groups"]["compressions"])]
    extensions = [extension for table_format in file_formats()["tables"] for extension in spellings(table_format)]
    return [f"train.{extension}{suffix}" for extension in extensions for suffix in suffixes]


def test_the_generated_extensions_are_up_to_date():
    subprocess.run([sys.executable, REPOSITORY / "scripts/generate_formats.py", quorum_binary(), "--check"], check=True)


def test_the_manual_lists_the_extensions_of_each_format():
    manual = (REPOSITORY / "docs/reference/checking/data-files.md").read_text()
    for table_format in file_formats()["tables"]:
        assert "| " + ", ".join(f"`.{extension}`" for extension in table_format["extensions"]) + " |" in manual


def test_the_pages_sort_every_table_archive_transcript_and_recording():
    groups = file_formats()["groups"]
    sort_of_group = {
        "archives": "archive", "transcripts": "transcript", "with_sound": "recording", "compressions": "other"}
    expected = dict.fromkeys(table_names(), "table") | {
        f"a.{extension}": sort
        for group, sort in sort_of_group.items()
        for extension in groups[group]
    }
    sorts = call_script("sources/file-sorts.js", '(script, name) => script.sortOf({ name, type: "" })', list(expected))
    assert dict(zip(expected, sorts, strict=True)) == expected


def test_the_pre_commit_hook_runs_for_every_table():
    [hook] = yaml.safe_load((REPOSITORY / ".pre-commit-hooks.yaml").read_text())
    assert [name for name in [*table_names(), "train.py"] if not re.search(hook["files"], name)] == ["train.py"]


@pytest.mark.slow
def test_python_takes_the_name_of_a_missing_table_for_a_path():
    groups = file_formats()["groups"]
    for extension in groups["tables"] + groups["compressions"]:
        with pytest.raises(quorum_data.QuorumError, match=f"absent.{extension.upper()}"):
            quorum_data.measure([f"absent.{extension.upper()}"])
