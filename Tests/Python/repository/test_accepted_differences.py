"""An accepted difference from a release excuses one assertion, and nothing else."""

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
SHARING = """
def assert_same(found):
    assert not found

def test_added():
    assert_same(["added"])

def test_also_added():
    assert_same(["added"])

def test_lost():
    assert_same(["added", "lost"])

def test_equal():
    assert_same([])
"""
SHARED_ENTRY = """added-field
test_released.py::test_added through test_released.py::assert_same
assert not found
A field is added.
instead: assert set(found) <= {"added"}
"""


def run(folder, entry: str, tests: str = RELEASED, release: str = "new") -> subprocess.CompletedProcess:
    for name in ("accepted_differences.py", "differences.py"):
        shutil.copy(FOLDER / name, folder)
    (folder / "differences.txt").write_text(f"release new\n\n{entry}\nrelease old\n")
    (folder / "Tests").mkdir()
    (folder / "Tests/test_released.py").write_text(tests)
    command = f"{sys.executable} differences.py {release} . && {sys.executable} -m pytest -p accepted_differences -rA"
    environment = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.run(command, shell=True, cwd=folder, env=environment, capture_output=True, text=True, check=False)


def passed(output: str) -> list[str]:
    return re.findall(r"^PASSED \S+::(.*)", output, re.MULTILINE)


@pytest.mark.parametrize("release", ["new", "old"])
def test_only_the_named_assertion_may_fail_and_it_has_to(tmp_path, release):
    output = run(tmp_path, ENTRY, release=release).stdout
    assert passed(output) == ["test_refusal[new words-409]"]
    assert "3 failed" in output and "assert 500 == 409" in output and "because they hold" in output


@pytest.mark.parametrize("witness, passing", [
    ("test_added", ["test_added", "test_also_added", "test_equal"]), ("test_equal", ["test_added", "test_also_added"]),
])
def test_a_shared_assertion_is_narrowed_and_has_to_fail_in_the_named_test(tmp_path, witness, passing):
    assert passed(run(tmp_path, SHARED_ENTRY.replace("test_added", witness), SHARING).stdout) == passing


def test_a_command_that_had_to_succeed_is_replaced_by_one_that_does(tmp_path):
    tests = "import subprocess\n\ndef test_command():\n    subprocess.run(['false'], check=True)\n"
    entry = "wording\ntest_released.py::test_command\nsubprocess.run(['false'], check=True)\nIt has another name.\n"
    for command, passing in [("true", ["test_command"]), ("false", [])]:
        (tmp_path / command).mkdir()
        instead = f"instead: subprocess.run(['{command}'], check=True)\n"
        assert passed(run(tmp_path / command, entry + instead, tests).stdout) == passing


@pytest.mark.parametrize("entry, problem", [
    (ENTRY.replace("wording", "released-change"), "expected one of"),
    (ENTRY.replace("assert message == (\n", ""), "expected one of"),
    (ENTRY.replace("assert message", "assert text"), "has 0 such assertions"),
    (SHARED_ENTRY.partition("instead")[0], "needs a line"),
], ids=["an unknown kind", "no assertion", "another assertion", "nothing instead"])
def test_a_vague_entry_is_refused(tmp_path, entry, problem):
    assert problem in run(tmp_path, entry).stderr


@pytest.mark.parametrize("release", re.findall(r"(?m)^release (\w+)", (FOLDER / "differences.txt").read_text()))
def test_every_entry_names_an_assertion_of_the_release(tmp_path, release):
    command = ["git", "archive", release, "Tests/Python", "clients/python/tests"]
    archive = subprocess.run(command, cwd=REPOSITORY, capture_output=True, check=False)
    if archive.returncode != 0:
        pytest.skip("this clone does not have the release")
    subprocess.run(["tar", "--extract"], input=archive.stdout, cwd=tmp_path, check=True)
    done = subprocess.run(
        [sys.executable, FOLDER / "differences.py", release, tmp_path], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
