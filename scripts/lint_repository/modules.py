"""The layout that docs/explanation/architecture.md describes."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from repository import ROOT, Rule, read

SOURCES = ROOT / "Sources"
LAYERS = [
    "quorum", "Commands", "LabelServer", "Adapters", "Service", "Exporter", "DataMeasures", "AudioChunker", "Models",
    "Storage", "Formats", "Algorithms", "Core", "Native",
]
# The only folders that may import each of these modules.
ALLOWED_IMPORTERS = {
    "Hummingbird": ("LabelServer/", "Adapters/LoopbackAudio/"),
    "LabelServer": ("quorum/Serving/",),
    "Yams": ("Formats/YAMLFiles/",),
}
IMPORT = re.compile(r"^\s*(?:@\w+ )*(?:\w+ )?import (?:(?:struct|class|enum|func|typealias) )?(\w+)", re.MULTILINE)
TARGET = re.compile(r'\.(module|native|system)\(\s*"([\w/]+)"(?:,\s*uses: \[(.*?)\])?', re.DOTALL)


@dataclass
class Target:
    folder: str
    dependencies: set[str]

    @property
    def layer(self) -> str:
        return self.folder.split("/")[0]


def read_targets() -> dict[str, Target]:
    """Returns the targets by name, in the order of Package.swift."""
    targets = {}
    for kind, name, uses in TARGET.findall(read("Package.swift")):
        folder = name if kind == "module" else f"Native/{name}"
        targets[folder.split("/")[-1]] = Target(folder, set(re.findall(r'"(\w+)"', uses)))
    return targets


TARGETS = read_targets()
SWIFT_TARGETS = {name: target for name, target in TARGETS.items() if target.layer != "Native"}
IMPORTS_BY_FILE = {
    str(path.relative_to(SOURCES)): set(IMPORT.findall(path.read_text(encoding="utf-8")))
    for path in SOURCES.rglob("*.swift")
}


def every_folder_is_a_layer_or_a_target() -> Iterator[str]:
    folders = [path.name for path in SOURCES.iterdir()]
    for layer in LAYERS:
        if layer not in TARGETS:
            folders += [f"{layer}/{path.name}" for path in (SOURCES / layer).iterdir()]
    known = {*LAYERS, *(target.folder for target in TARGETS.values())}
    for folder in sorted(set(folders) - known):
        yield f"Sources/{folder} is neither a layer nor a target of Package.swift"


def dependencies_point_downwards() -> Iterator[str]:
    rank = {name: (LAYERS.index(target.layer), index) for index, (name, target) in enumerate(TARGETS.items())}
    for name, target in TARGETS.items():
        for dependency in sorted(target.dependencies):
            if rank[dependency] <= rank[name]:
                yield f"Package.swift: {name} uses {dependency}, which is not below it"


def a_module_declares_exactly_what_it_imports() -> Iterator[str]:
    """SwiftPM lets a file import any module that happens to be built already."""
    for name, target in SWIFT_TARGETS.items():
        files = [file for file in IMPORTS_BY_FILE if file.startswith(f"{target.folder}/")]
        imported = {module for file in files for module in IMPORTS_BY_FILE[file] if module in TARGETS}
        for module in sorted(imported - target.dependencies):
            yield f"Package.swift: {name} imports {module}, but does not list it"
        for module in sorted(target.dependencies - imported):
            yield f"Package.swift: {name} lists {module}, but does not import it"


def some_modules_have_few_importers() -> Iterator[str]:
    for module, folders in ALLOWED_IMPORTERS.items():
        for file, imported in IMPORTS_BY_FILE.items():
            if module in imported and not file.startswith(folders):
                yield f"Sources/{file}: only {' and '.join(folders)} may import {module}"


def the_manual_lists_the_modules_in_order() -> Iterator[str]:
    table = read("docs/explanation/architecture.md").split("## Modules")[1].split("\n## ")[0]
    cells = [row.split("|")[2] for row in table.splitlines() if row.startswith("| ")]
    if re.findall(r"`(\w+)`", "".join(cells)) != list(SWIFT_TARGETS):
        yield "docs/explanation/architecture.md must list the modules of Package.swift, in the same order"


def migrations_run_in_the_order_of_their_numbers() -> Iterator[str]:
    folder = "Sources/Storage/LabelStore/Migrations"
    listed = [(int(number), name) for number, name in re.findall(r"\bv(\d+)([A-Z]\w+)", read(f"{folder}/Schema.swift"))]
    numbers = [number for number, _ in listed]
    files = [path.stem for path in sorted((ROOT / folder).glob("[0-9]*"))]
    if numbers != list(range(numbers[0], numbers[0] + len(numbers))):
        yield f"{folder}/Schema.swift must list the migrations in the order of their numbers, without a gap"
    if files != [f"{number:03}-{name}" for number, name in listed]:
        yield f"{folder} must have one file for each migration in Schema.swift, with the same number and name"


def the_arrow_library_compiles_every_file() -> Iterator[str]:
    folder = "Sources/Native/ArrowLibrary"
    included = {"All.cpp", *re.findall(r'#include "(.+)"', read(f"{folder}/All.cpp"))}
    for name in sorted({path.name for path in (ROOT / folder).glob("*.cpp")} - included):
        yield f"{folder}/All.cpp must include {name}"


RULES: list[Rule] = [
    every_folder_is_a_layer_or_a_target, dependencies_point_downwards, a_module_declares_exactly_what_it_imports,
    some_modules_have_few_importers, the_manual_lists_the_modules_in_order,
    migrations_run_in_the_order_of_their_numbers, the_arrow_library_compiles_every_file,
]
