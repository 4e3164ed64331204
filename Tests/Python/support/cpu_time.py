"""A pytest plugin that logs each test file's CPU time for scripts/cpu_report.py, if `$QUORUM_CPU_LOG` names a file."""

import contextlib
import os
from collections import Counter

import psutil
import pytest

# Tests that run pytest themselves must not log their time twice.
LOG = os.environ.get("QUORUM_CPU_LOG") if "PYTEST_CURRENT_TEST" not in os.environ else None
logged = Counter()


def seconds_so_far() -> Counter[str]:
    """A child that ends adds its time to its parent's `children` fields, so nothing is lost or counted twice."""
    worker = psutil.Process()
    own = worker.cpu_times()
    seconds = Counter(python=own.user + own.system, programs=own.children_user + own.children_system)
    for child in worker.children():
        with contextlib.suppress(psutil.Error):
            kind = "browser" if "playwright/driver" in " ".join(child.cmdline()) else "programs"
            for process in [child, *child.children(recursive=True)]:
                with contextlib.suppress(psutil.Error):
                    seconds[kind] += sum(process.cpu_times()[:4])
    return seconds


def log(area: str, name: str) -> None:
    now = seconds_so_far()
    with open(LOG, "a") as file:
        file.writelines(f"{area}\t{name}\t{kind}\t{now[kind] - logged[kind]:.2f}\n" for kind in now)
    dict.update(logged, now)


def pytest_collection_finish():
    if LOG:
        log("shared", "importing the tests")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item, nextitem):
    """Logs after a file's last test, and before the end of the session stops the browser."""
    is_last_of_file = nextitem is None or nextitem.path != item.path
    if LOG and is_last_of_file:
        log(item.path.parent.name, item.path.name)
    return (yield)
