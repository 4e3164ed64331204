"""A pytest plugin for the mark `slow`. `make test` runs `-m "not slow"`, and CI spends its spare time on `-m slow`.

CONTRIBUTING.md says when to use each mark.
"""

from collections import defaultdict

import pytest

from support.run_size import IS_WHOLE, SLOWED

MARKS = [
    "slow(release=False): `make test` leaves the test out; with release=True, only `make test-all` runs it",
    "slow_variants(*ids): marks as slow all cases of the test but those with these IDs, or else all but the first",
    "both_databases: tests what SQLite and PostgreSQL do differently, so `make test-full` runs the test on both",
]


def pytest_configure(config):
    for mark in MARKS:
        config.addinivalue_line("markers", mark)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    """Runs before `-m` selects the tests."""
    for cases in _cases_by_function(items):
        pairs = _database_pairs(cases)
        for case in _slow_variants(cases, postgres_repeats=list(pairs.values())):
            case.add_marker(pytest.mark.slow)
        for on_sqlite in pairs:
            # Most tests use SQLite, so a slow test adds more by running on PostgreSQL.
            if on_sqlite.get_closest_marker("slow") and not on_sqlite.get_closest_marker("both_databases"):
                on_sqlite.add_marker(pytest.mark.slow(release=True))
    if not (IS_WHOLE or SLOWED):
        items[:] = [item for item in items if not _is_for_release(item)]
        has_whole_files = not any("::" in argument for argument in config.args)
        if has_whole_files:
            _require_quick_cases(items)


def _cases_by_function(items) -> list[list]:
    cases = defaultdict(list)
    for item in items:
        cases[item.path, item.originalname].append(item)
    return list(cases.values())


def _case_id(item) -> str:
    return item.callspec.id if hasattr(item, "callspec") else ""


def _is_for_release(item) -> bool:
    return any(mark.kwargs.get("release") for mark in item.iter_markers("slow"))


def _database_pairs(cases) -> dict:
    """Returns the PostgreSQL case for each case that is repeated on both databases."""
    by_id = {_case_id(case): case for case in cases}
    repeats = {case: by_id.get(name.replace("sqlite", "postgres")) for name, case in by_id.items() if "sqlite" in name}
    return {case: repeat for case, repeat in repeats.items() if repeat}


def _slow_variants(cases, postgres_repeats) -> list:
    """Returns the cases that `slow_variants` makes slow. Without that mark, those are the repeats on PostgreSQL."""
    mark = cases[0].get_closest_marker("slow_variants")
    if mark is None:
        return postgres_repeats
    quick_ids = mark.args or [_case_id(cases[0])]
    return [case for case in cases if _case_id(case) not in quick_ids]


def _require_quick_cases(items) -> None:
    """Refuses a file without a case in `make test`, and an ID in `slow_variants` that no case has."""
    quick = [item for item in items if not item.get_closest_marker("slow")]
    files = {item.path for item in items} - {item.path for item in quick}
    mistakes = [f"every test in {file.name} is slow" for file in sorted(files)]
    for cases in _cases_by_function(items):
        mark = cases[0].get_closest_marker("slow_variants")
        unknown_ids = set(mark.args if mark else []) - {_case_id(case) for case in cases}
        mistakes += [f"{cases[0].originalname} has no case {name}" for name in sorted(unknown_ids)]
    if mistakes:
        raise pytest.UsageError("; ".join(mistakes))
