"""`make check` reaches every test through some area."""

import subprocess

from support.program import REPOSITORY

TESTS = REPOSITORY / "Tests"
LINES = [line.split() for line in (TESTS / "areas.txt").read_text().splitlines() if line and line[0] != "#"]


def test_every_entry_names_tests():
    assert [entry for _, *entries in LINES for entry in entries if not list(TESTS.glob(entry))] == []


def test_every_test_has_an_area():
    listed = {path for _, *entries in LINES for entry in entries for path in TESTS.glob(entry)}
    listed |= {path for area, *_ in LINES for path in TESTS.glob(f"Python/{area}/test_*.py")}
    assert {*TESTS.glob("*Tests"), *TESTS.glob("Python/**/test_*.py")} - listed == set()


def test_an_unknown_area_is_refused_with_the_choices():
    done = subprocess.run(["make", "check", "AREA=none"], cwd=REPOSITORY, capture_output=True, text=True, check=False)
    assert done.returncode != 0 and "measures" in done.stderr
