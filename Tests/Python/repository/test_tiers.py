"""The core and the rest together run every test once, and CI's rest starts with what has changed."""

import os
import re
import subprocess
import sys
import time

import pytest

from support import ci_order
from support.program import REPOSITORY

TESTS = """
import pytest

@pytest.mark.parametrize("case", ["a", "b"])
def test_one(case): ...
def test_one_more(): ...
"""
FILES = [f"Tests/Python/{area}/test_{area}_{n}.py" for area in ("chunker", "exports", "pages") for n in (1, 2, 3)]
CORE = f"# A comment\n{FILES[0]}\n{FILES[1]}\n    test_one\n{FILES[3]}\n    test_one[b]\n"


def commit(folder, days_ago: int, *paths: str) -> None:
    for path in paths:
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        with (folder / path).open("a") as file:
            file.write(TESTS if path in FILES else "changed\n")
    date = f"@{1_800_000_000 - days_ago * 86_400} +0000"
    variables = os.environ | {"GIT_AUTHOR_DATE": date, "GIT_COMMITTER_DATE": date}
    identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"]
    for command in (["init"], ["add", "."], [*identity, "commit", "--allow-empty", "--message", "Change"]):
        subprocess.run(["git", *command], cwd=folder, env=variables, check=True, capture_output=True)


@pytest.fixture
def repository(tmp_path):
    commit(tmp_path, 10, *FILES)
    (tmp_path / "Tests/core.txt").write_text(CORE)
    return tmp_path


def run(repository, tier: str, *options: str, **variables: str) -> subprocess.CompletedProcess:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("PYTEST_", "QUORUM_"))}
    own = {"QUORUM_TEST_TIER": tier, "QUORUM_TEST_ROOT": str(repository), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    environment = inherited | own | {"PYTHONPATH": str(REPOSITORY / "Tests/Python")} | variables
    command = [sys.executable, "-m", "pytest", "-p", "support.tiers", "-rp", *options, "Tests"]
    return subprocess.run(command, cwd=repository, env=environment, capture_output=True, text=True, check=False)


def passed(done: subprocess.CompletedProcess) -> list[str]:
    return re.findall(r"^PASSED \S+/(\S+)", done.stdout, re.MULTILINE)


def test_a_case_on_postgresql_is_in_the_core_only_by_name(repository):
    (repository / FILES[1]).write_text(TESTS.replace('"a", "b"', '"sqlite", "a-postgres", "b-postgres"'))
    (repository / "Tests/core.txt").write_text(f"{FILES[1]}\n    test_one\n    test_one[a-postgres]\n")
    assert [name.partition("[")[2] for name in passed(run(repository, "core"))] == ["sqlite]", "a-postgres]"]
    assert "test_chunker_2.py::test_one[b-postgres]" in passed(run(repository, "rest"))


def test_a_star_stands_for_the_rest_of_a_name_and_must_match_a_test(repository):
    (repository / "Tests/core.txt").write_text(f"{FILES[1]}\n    test_one[*\n")
    assert [name.partition("::")[2] for name in passed(run(repository, "core"))] == ["test_one[a]", "test_one[b]"]
    (repository / "Tests/core.txt").write_text(f"{FILES[1]}\n    test_one[c*\n")
    assert "lists what is missing or slow" in run(repository, "core").stderr


def test_the_swift_variants_exist():
    listed = (REPOSITORY / "Tests/swift-variants.txt").read_text()
    for target, suite, name in re.findall(r"^(\w+)\.(\w+)/(\w+)$", listed, re.MULTILINE):
        assert f"func {name}(" in (REPOSITORY / "Tests" / target / f"{suite}.swift").read_text()


def test_each_test_is_in_exactly_one_tier(repository):
    core, rest, whole = (run(repository, tier) for tier in ("core", "rest", ""))
    assert passed(core) == [
        "test_chunker_1.py::test_one[a]", "test_chunker_1.py::test_one[b]", "test_chunker_1.py::test_one_more",
        "test_chunker_2.py::test_one[a]", "test_chunker_2.py::test_one[b]", "test_exports_1.py::test_one[b]"]
    assert sorted(passed(core) + passed(rest)) == sorted(passed(whole))
    assert "Every file was reached." in rest.stdout


@pytest.mark.parametrize("entry", ["    test_renamed", "Tests/Python/pages/test_renamed.py"])
def test_a_test_cannot_leave_the_core_by_being_renamed(repository, entry):
    (repository / "Tests/core.txt").write_text(CORE + entry)
    done = run(repository, "core")
    assert done.returncode != 0 and "test_renamed" in done.stderr


def test_after_the_deadline_a_file_ends_but_none_starts_and_a_failure_still_counts(repository):
    (repository / FILES[7]).write_text(
        "import time\n"
        "def test_takes_all_the_time(): time.time = lambda now=time.time: now() + 7200\n"
        "def test_fails_afterwards(): assert False\n")
    commit(repository, 0)
    workers = ["-p", "xdist", "--numprocesses=1", "--dist=loadfile", "--no-loadscope-reorder"]
    done = run(repository, "rest", *workers, QUORUM_TEST_DEADLINE=str(time.time() + 3600))
    assert done.returncode == 1 and "1 failed, 1 passed, 18 skipped" in done.stdout
    listed = done.stdout.partition("not reached before the deadline: 18 tests in 7 files")[2]
    assert set(re.findall(r"^Tests/\S+", listed, re.MULTILINE)) == set(FILES) - {FILES[0], FILES[7]}


def test_the_rest_begins_with_the_latest_changes(repository):
    commit(repository, 5, "Sources/AudioChunker/Old.swift")
    commit(repository, 0, "Sources/Exporter/New.swift", FILES[4])
    commit(repository, 0, "static/index.html")
    order = ci_order.ordered(FILES, repository)
    assert order[0] == FILES[4]
    assert [path.split("/")[2] for path in order] == ["exports"] * 3 + ["pages"] * 3 + ["chunker"] * 3


def test_other_files_take_turns_at_the_front(repository):
    first = set()
    for _ in range(40):
        commit(repository, 0)
        order = ci_order.ordered(FILES, repository)
        assert sorted(order) == FILES
        first.add(order[0])
    assert len(first) > len(FILES) / 2
