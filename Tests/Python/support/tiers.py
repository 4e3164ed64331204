"""A pytest plugin that runs one tier of the tests, if `$QUORUM_TEST_TIER` names it.

`core` is what Tests/core.txt lists, and `rest` is all else. The rest starts no file after `$QUORUM_TEST_DEADLINE`, in
seconds since 1970, and lists the files that it did not reach.
"""

import os
import time
from pathlib import Path

import pytest

from support import ci_order
from support.program import REPOSITORY

NOT_REACHED = "not reached before the deadline"
# The test of this plugin points it at a repository of its own.
ROOT = Path(os.environ.get("QUORUM_TEST_ROOT", REPOSITORY))
# Tests that run pytest themselves must not inherit the tier.
TIER = os.environ.get("QUORUM_TEST_TIER") if "PYTEST_CURRENT_TEST" not in os.environ else None
DEADLINE = float(os.environ.get("QUORUM_TEST_DEADLINE", "inf"))
is_started: dict[Path, bool] = {}


def read_core() -> dict[str, list[str]]:
    """The names of the core's tests by their file. A file without names is in the core as a whole."""
    core: dict[str, list[str]] = {}
    for line in (ROOT / "Tests/core.txt").read_text().splitlines():
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        if line.startswith(" "):
            next(reversed(core.values())).append(line.strip())
        elif core.setdefault(line, names := []) is not names:
            raise pytest.UsageError(f"Tests/core.txt lists {line} twice")
    return core


CORE = read_core() if TIER else {}


def file_of(path: Path) -> str:
    return str(path.relative_to(ROOT))


def is_in_core(item) -> bool:
    names = CORE.get(file_of(item.path))
    if names is None:
        return False
    if "postgres" in item.name.partition("[")[2]:
        return item.name in names
    return not names or any(is_named(item, name) for name in names)


def is_named(item, name: str) -> bool:
    """Whether a line of Tests/core.txt names the test's function, its case, or its start followed by `*`."""
    return item.name.startswith(name[:-1]) if name.endswith("*") else name in (item.name, item.originalname)


def pytest_ignore_collect(collection_path):
    """Importing every test file would take each worker a good part of the core's time."""
    if TIER == "core" and collection_path.match("test_*.py") and file_of(collection_path) not in CORE:
        return True
    return None


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config, items):
    """Runs after conftest.py has left out the slow tests, so that naming one of those is an error too."""
    result = yield
    if TIER == "core":
        if not config.option.keyword:
            _refuse_unknown_entries(items)
        items[:] = filter(is_in_core, items)
    elif TIER == "rest":
        items[:] = [item for item in items if not is_in_core(item)]
        files = ci_order.ordered(list({file_of(item.path) for item in items}), ROOT)
        position = {file: index for index, file in enumerate(files)}
        items.sort(key=lambda item: position[file_of(item.path)])
    return result


def _refuse_unknown_entries(items) -> None:
    """A renamed test must not leave the core in silence."""
    files = [(file_of(item.path), item) for item in items]
    known = {(file, name) for file, item in files for name in CORE.get(file, []) if is_named(item, name)}
    collected = {file for file, _ in files}
    unknown = [file for file in CORE if not (ROOT / file).exists()]
    listed = {(file, name) for file in CORE.keys() & collected for name in CORE[file]}
    unknown += map("::".join, listed - known)
    if unknown:
        raise pytest.UsageError(f"Tests/core.txt lists what is missing or slow: {', '.join(sorted(unknown))}")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    if TIER == "rest" and not is_started.setdefault(item.path, time.time() < DEADLINE):
        pytest.skip(NOT_REACHED)


def pytest_terminal_summary(terminalreporter, config):
    skipped = [report for report in terminalreporter.stats.get("skipped", []) if NOT_REACHED in str(report.longrepr)]
    files = list(dict.fromkeys(file_of(config.rootpath / report.fspath) for report in skipped))
    if files:
        terminalreporter.section(f"{NOT_REACHED}: {len(skipped)} tests in {len(files)} files")
        terminalreporter.line("\n".join(files))
    elif TIER == "rest":
        terminalreporter.line("Every file was reached.")
