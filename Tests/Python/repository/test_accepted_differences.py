"""An accepted difference from the last release excuses one assertion, and nothing else."""

import os
import re
import shutil
import subprocess
import sys

import pytest

from support.program import REPOSITORY

FOLDER = REPOSITORY / "Tests/Compatibility"
RELEASED = """
import pytest

@pytest.mark.parametrize("message, status", [("new words", 409), ("new words", 500), ("old words", 409)])
def test_refusal(message, status):
    assert message == (
        "old words")
    assert status == 409

def test_other():
    message = "new words"
    assert message == (
        "old words")
"""
ENTRY = "wording\ntest_released.py::test_refusal\nassert message == (\nThe message has changed.\n"


def run(folder, entry: str) -> subprocess.CompletedProcess:
    for name in ("accepted_differences.py", "differences.py"):
        shutil.copy(FOLDER / name, folder)
    (folder / "differences.txt").write_text(entry)
    (folder / "test_released.py").write_text(RELEASED)
    command = f"{sys.executable} differences.py . && {sys.executable} -m pytest -p accepted_differences -rA"
    environment = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.run(command, shell=True, cwd=folder, env=environment, capture_output=True, text=True, check=False)


def test_only_the_named_assertion_may_fail_and_it_has_to(tmp_path):
    output = run(tmp_path, ENTRY).stdout
    assert re.findall(r"^PASSED \S+::(.*)", output, re.MULTILINE) == ["test_refusal[new words-409]"]
    assert "3 failed" in output and "assert 500 == 409" in output and "because they hold" in output


@pytest.mark.parametrize("entry, problem", [
    (ENTRY.replace("wording", "released-change"), "expected one of"),
    (ENTRY.replace("assert message == (\n", ""), "expected one of"),
    (ENTRY.replace("assert message", "assert text"), "has 0 such assertions"),
], ids=["an unknown kind", "no assertion", "another assertion"])
def test_a_vague_entry_is_refused(tmp_path, entry, problem):
    assert problem in run(tmp_path, entry).stderr


def test_every_entry_names_an_assertion_of_the_release(tmp_path):
    [release] = re.findall(r"^release (\w+)", (FOLDER / "differences.txt").read_text(), re.MULTILINE)
    command = ["git", "archive", release, "Tests/Python", "clients/python/tests"]
    archive = subprocess.run(command, cwd=REPOSITORY, capture_output=True, check=False)
    if archive.returncode != 0:
        pytest.skip("this clone does not have the release")
    subprocess.run(["tar", "--extract"], input=archive.stdout, cwd=tmp_path, check=True)
    done = subprocess.run(
        [sys.executable, FOLDER / "differences.py", tmp_path], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
