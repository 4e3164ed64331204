"""The layout that docs/explanation/architecture.md describes."""

import re

import pytest

from support.program import REPOSITORY

SOURCES = REPOSITORY / "Sources"
LAYERS = [
    "quorum", "LabelServer", "Adapters", "Service", "Exporter", "DataMeasures", "AudioChunker", "Models", "Storage",
    "Formats", "Algorithms", "Core", "Native",
]
IMPORT = re.compile(r"^\s*(?:@\w+ )*(?:\w+ )?import (?:(?:struct|class|enum|func|typealias) )?(\w+)", re.MULTILINE)
TARGET = re.compile(r'\.(module|native|system)\(\s*"([\w/]+)"(?:,\s*uses: \[(.*?)\])?', re.DOTALL)


def targets(manifest: str) -> dict[str, tuple[str, set[str]]]:
    """The folder and the dependencies of each target, in the order of Package.swift."""
    found = {}
    for kind, name, uses in TARGET.findall(manifest):
        folder = name if kind == "module" else f"Native/{name}"
        found[folder.split("/")[-1]] = folder, set(re.findall(r'"(\w+)"', uses))
    return found


def upward_dependencies(manifest: str) -> list[tuple[str, str]]:
    listed = targets(manifest)
    rank = {name: (LAYERS.index(listed[name][0].split("/")[0]), index) for index, name in enumerate(listed)}
    return [(name, used) for name, (_, uses) in listed.items() for used in uses if rank[used] <= rank[name]]


MANIFEST = (REPOSITORY / "Package.swift").read_text()
TARGETS = targets(MANIFEST)


def importers(module: str) -> set[str]:
    """Each file that imports a module, as its target and its first folder in that."""
    return {
        f"{name}/{path.relative_to(SOURCES / folder).parts[0]}"
        for name, (folder, _) in TARGETS.items()
        for path in (SOURCES / folder).rglob("*.swift")
        if module in IMPORT.findall(path.read_text())
    }


def test_every_folder_is_a_layer_or_a_target():
    assert {path.name for path in SOURCES.iterdir()} == set(LAYERS)
    groups = [SOURCES / layer for layer in LAYERS if layer not in TARGETS]
    folders = {str(path.relative_to(SOURCES)) for group in groups for path in group.iterdir()}
    assert folders == {folder for folder, _ in TARGETS.values() if "/" in folder}


def test_dependencies_point_downwards():
    assert upward_dependencies(MANIFEST) == []


@pytest.mark.parametrize("used", ["LabelStore", "OutboundHTTP"], ids=["to a higher layer", "within its layer"])
def test_an_upward_dependency_is_found(used):
    planted = MANIFEST.replace('.module("Core/Tar")', f'.module("Core/Tar", uses: ["{used}"])')
    assert upward_dependencies(planted) == [("Tar", used)]


def test_a_module_declares_exactly_what_it_imports():
    """SwiftPM lets a file import any module that happens to be built already."""
    for name, (folder, uses) in TARGETS.items():
        imported = {found for path in (SOURCES / folder).rglob("*.swift") for found in IMPORT.findall(path.read_text())}
        assert folder.startswith("Native/") or imported & TARGETS.keys() == uses, name


def test_the_manual_lists_the_modules_in_the_same_order():
    table = (REPOSITORY / "docs/explanation/architecture.md").read_text().split("## Modules")[1].split("\n## ")[0]
    cells = [row.split("|")[2] for row in table.splitlines() if row.startswith("| ")]
    assert re.findall(r"`(\w+)`", "".join(cells)) == [name for name in TARGETS if "Native/" not in TARGETS[name][0]]


def test_only_serving_knows_http():
    assert {folder.split("/")[0] for folder in importers("Hummingbird")} == {"LabelServer", "LoopbackAudio"}
    assert importers("LabelServer") == {"quorum/Serving"}


def test_only_one_module_uses_yams():
    assert {folder.split("/")[0] for folder in importers("Yams")} == {"YAMLFiles"}


def test_migrations_run_in_the_order_of_their_numbers():
    folder = SOURCES / "Storage/LabelStore/Migrations"
    listed = re.findall(r"\bv(\d+)([A-Z]\w+)", (folder / "Schema.swift").read_text())
    assert sorted(int(number) for number, _ in listed) == list(range(22, 22 + len(listed)))
    assert listed == sorted(listed, key=lambda migration: int(migration[0]))
    assert [path.stem for path in sorted(folder.glob("[0-9]*"))] == [f"{int(n):03}-{name}" for n, name in listed]
