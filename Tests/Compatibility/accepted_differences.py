"""A pytest plugin that expects the tests in differences.txt to fail, and fails those that no longer do."""

from pathlib import Path

import pytest

KINDS = {"added-field", "wording", "corrected-result", "released-change"}


def differences() -> dict[str, str]:
    """The reason for each accepted difference, by the end of its test's ID."""
    accepted = {}
    for line in Path(__file__).with_name("differences.txt").read_text().splitlines():
        if line and not line.startswith(("#", "release ")):
            kind, test, reason = (field.strip() for field in line.split(" | "))
            assert kind in KINDS and reason, f"only {sorted(KINDS)} can be accepted, with a reason: {line}"
            accepted[test] = f"{kind}: {reason}"
    return accepted


def pytest_collection_modifyitems(items):
    accepted = differences()
    # These compare the old repository's files with one another or with generated ones, and use no released interface.
    items[:] = [item for item in items if not is_about_the_repository(item.path)]
    # The layout and the words of the pages are no interface for programs.
    items[:] = [item for item in items if "chromium" not in item.fixturenames]
    for item in items:
        case, test = (f"{item.path.name}::{name}" for name in (item.name, item.originalname))
        if reason := accepted.get(case) or accepted.get(test):
            item.add_marker(pytest.mark.xfail(reason=reason, strict=True))


def is_about_the_repository(path: Path) -> bool:
    return path.parent.name == "repository" or path.name in ("test_catalogues.py", "test_manual.py", "test_version.py")
