"""`make check` reaches every test through some area."""

import re
import subprocess

from support.areas import AREAS
from support.program import REPOSITORY

TESTS = REPOSITORY / "Tests"


def test_every_swift_target_is_in_one_area():
    listed = [target for area in AREAS for target in area.swift_targets]
    assert sorted(listed) == sorted(path.name for path in TESTS.glob("*Tests"))


def test_every_python_test_is_in_the_folder_of_an_area():
    folders = {TESTS / "Python" / area.name for area in AREAS}
    assert [path for path in TESTS.glob("Python/**/test_*.py") if path.parent not in folders] == []


def test_every_module_is_tested_by_an_area_and_every_tested_path_exists():
    modules = re.findall(r'\.module\(\s*"([\w/]+)"', (REPOSITORY / "Package.swift").read_text())
    # The commands belong to the areas of their folders.
    modules.remove("quorum")
    assert [name for name in modules if not any(area.is_touched_by(f"Sources/{name}") for area in AREAS)] == []
    assert [path for area in AREAS for path in area.tested_paths if not (REPOSITORY / path).exists()] == []


def test_an_unknown_area_is_refused_with_the_choices():
    done = subprocess.run(["make", "check", "AREA=none"], cwd=REPOSITORY, capture_output=True, text=True, check=False)
    assert done.returncode != 0 and "measures" in done.stderr


def test_the_parts_of_test_all_have_every_area_and_are_in_the_manual():
    table = re.findall(r"^([a-z][\w-]*)  +(.*)", (REPOSITORY / "scripts/test-all.sh").read_text(), re.MULTILINE)
    areas = [area for _, command in table for area in command.partition("scripts/test.sh ")[2].split()]
    assert sorted(areas) == sorted(area.name for area in AREAS)
    manual = (REPOSITORY / "CONTRIBUTING.md").read_text()
    assert [part for part, _ in table if f"`{part}`" not in manual] == []
