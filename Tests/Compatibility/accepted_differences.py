"""A pytest plugin that expects the tests in differences.txt to fail, and fails those that no longer do."""

from pathlib import Path
from typing import get_type_hints, is_typeddict

import pytest

KINDS = {"added-field", "wording", "internal", "corrected-result", "released-change"}
# The old client has neither today's version nor its calls.
FOR_TODAYS_CLIENT = {
    "test_the_client_installs_alone_with_the_version_of_the_program", "test_every_call_has_its_own_method",
}


def differences() -> dict[str, str]:
    """The reason for each accepted difference, by the end of its test's ID."""
    accepted = {}
    for line in Path(__file__).with_name("differences.txt").read_text().splitlines():
        if line and not line.startswith(("#", "release ")):
            kind, test, reason = (field.strip() for field in line.split(" | "))
            assert kind in KINDS and reason, f"only {sorted(KINDS)} can be accepted, with a reason: {line}"
            accepted[test] = f"{kind}: {reason}"
    return accepted


def pytest_collection_modifyitems(config, items):
    accepted = differences()
    # These compare the old repository's files with one another or with generated ones, and use no released interface.
    items[:] = [item for item in items if not is_about_the_repository(item)]
    # The layout and the words of the pages are no interface for programs.
    items[:] = [item for item in items if "chromium" not in item.fixturenames]
    if config.getoption("--old-client"):
        items[:] = [item for item in items if item.name not in FOR_TODAYS_CLIENT]
    for item in items:
        case, test = (f"{item.path.name}::{name}" for name in (item.name, item.originalname))
        if reason := accepted.get(case) or accepted.get(test):
            item.add_marker(pytest.mark.xfail(reason=reason, strict=True))


def is_about_the_repository(item) -> bool:
    return (
        item.path.parent.name == "repository"
        or item.path.name in ("test_catalogues.py", "test_manual.py", "test_version.py")
        or item.name == "test_generated_files_are_up_to_date")


def pytest_addoption(parser):
    parser.addoption("--old-client", action="store_true", help="The client is still that of the release.")


@pytest.fixture(autouse=True)
def unknown_fields_are_ignored_by_the_old_client(request, monkeypatch):
    """A release may add fields. Those that the old client knows must still be there, and have their types."""
    if not request.config.getoption("--old-client") or request.path.name != "test_api.py":
        return
    conforms = request.module.conforms

    def known_fields_conform(value, annotation):
        if is_typeddict(annotation) and isinstance(value, dict):
            value = {name: value[name] for name in value.keys() & get_type_hints(annotation).keys()}
        return conforms(value, annotation)

    monkeypatch.setattr(request.module, "conforms", known_fields_conform)
