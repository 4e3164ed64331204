"""A pytest plugin for a run that may not reach every test, because it ends at `$QUORUM_TEST_DEADLINE` (Unix time)."""

import os
import subprocess
import time
from pathlib import Path

import pytest

from support.program import REPOSITORY

NOT_REACHED = "not reached before the deadline"
# Tests that run pytest themselves must not inherit the deadline.
DEADLINE = os.environ.get("QUORUM_TEST_DEADLINE") if "PYTEST_CURRENT_TEST" not in os.environ else None
# The latest commits are those of the day before the last one, which usually arrive together.
RECENT_SECONDS = 24 * 60 * 60


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(items):
    """Runs the changed files first. The others rotate with the commit, so that each file gets its turn."""
    result = yield
    if DEADLINE and items:
        commit, changed = _latest_changes()
        files = sorted({item.path for item in items})
        position = {file: (index + commit) % len(files) for index, file in enumerate(files)}
        items.sort(key=lambda item: (item.path not in changed, position[item.path]))
    return result


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup():
    if DEADLINE and time.time() > float(DEADLINE):
        pytest.skip(NOT_REACHED)


def pytest_terminal_summary(terminalreporter):
    skipped = [report for report in terminalreporter.stats.get("skipped", []) if NOT_REACHED in str(report.longrepr)]
    files = sorted({report.fspath for report in skipped})
    if files:
        terminalreporter.section(f"{NOT_REACHED}: {len(skipped)} tests in {len(files)} files")
        terminalreporter.line("\n".join(files))


def _latest_changes() -> tuple[int, set[Path]]:
    """Returns the last commit's hash, and the files that the latest commits changed. An archive has neither."""

    def log(*options: str) -> str:
        return subprocess.run(
            ["git", "log", *options], cwd=REPOSITORY, capture_output=True, text=True, check=False).stdout

    if not (last := log("-1", "--format=%H %ct").split()):
        return 0, set()
    paths = log(f"--since=@{int(last[1]) - RECENT_SECONDS}", "--name-only", "--format=")
    return int(last[0], 16), {REPOSITORY / path for path in paths.splitlines()}
