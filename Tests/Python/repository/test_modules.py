"""The layout that docs/architecture.md describes."""

import re

from support.program import REPOSITORY

SOURCES = REPOSITORY / "Sources"


def importers(module: str) -> set[str]:
    """The folders, two deep, of the files that import a module."""
    statement = re.compile(rf"^(\w+ )?import {module}$", re.MULTILINE)
    files = [path for path in SOURCES.rglob("*.swift") if statement.search(path.read_text())]
    return {"/".join(path.relative_to(SOURCES).parent.parts[:2]) for path in files}


def test_only_serving_knows_http():
    assert {folder.split("/")[0] for folder in importers("Hummingbird")} == {"LabelServer", "LoopbackAudio"}
    assert importers("LabelServer") == {"quorum/Serving"}


def test_migrations_run_in_the_order_of_their_numbers():
    folder = SOURCES / "LabelStore/Migrations"
    listed = re.findall(r"\bv(\d+)([A-Z]\w+)", (folder / "Schema.swift").read_text())
    assert sorted(int(number) for number, _ in listed) == list(range(1, len(listed) + 1))
    assert listed == sorted(listed, key=lambda migration: int(migration[0]))
    assert [path.stem for path in sorted(folder.glob("[0-9]*"))] == [f"{int(n):03}-{name}" for n, name in listed]
