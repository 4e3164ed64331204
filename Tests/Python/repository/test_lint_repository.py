"""The rules of scripts/lint_repository find faults that are planted in a small repository."""

import shutil
import subprocess
import sys

import pytest

from support.corpora import write_folder
from support.program import REPOSITORY

SOUND_FILES = {
    "Package.swift": '.module("Service/Review", uses: ["Tables"]), .module("Core/Tables")',
    "Sources/Service/Review/Review.swift": "import Foundation\nimport Tables\n",
    "Sources/Core/Tables/Table.swift": "import Foundation\n",
    "README.md": "[Options](docs/reference/tool.md#all-options), [a site](https://example.org)\n",
    "docs/reference/tool.md": "# Tool\n\nIt counts.\n\n```\n[code](is-no-link.md)\n```\n\n## All options\n",
    **dict.fromkeys(
        ["Benchmarks/README.md", "clients/python/README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"], ""),
}
# For each fault: the module and name of its rule, the files that it replaces, and the message.
FAULTS = {
    "upward dependency": (
        "modules", "dependencies_point_downwards",
        {"Package.swift": '.module("Service/Review"), .module("Core/Tables", uses: ["Review"])'},
        "Package.swift: Tables uses Review, which is not below it"),
    "undeclared import": (
        "modules", "a_module_declares_exactly_what_it_imports",
        {"Sources/Core/Tables/Table.swift": "@testable import struct Review.Decision\n"},
        "Package.swift: Tables imports Review, but does not list it"),
    "unused dependency": (
        "modules", "a_module_declares_exactly_what_it_imports", {"Sources/Service/Review/Review.swift": ""},
        "Package.swift: Review lists Tables, but does not import it"),
    "restricted import": (
        "modules", "some_modules_have_few_importers", {"Sources/Core/Tables/Table.swift": "import Yams\n"},
        "Sources/Core/Tables/Table.swift: only Formats/YAMLFiles/ may import Yams"),
    "missing page": (
        "manual", "links_resolve", {"README.md": "[Tool](docs/tool.md)"},
        "README.md: the link to docs/tool.md leads nowhere"),
    "missing section": (
        "manual", "links_resolve", {"README.md": "[Options](docs/reference/tool.md#options)"},
        "README.md: the link to docs/reference/tool.md#options leads nowhere"),
    "late example": (
        "manual", "reference_pages_open_with_a_paragraph_and_an_example",
        {"docs/reference/tool.md": "# Tool\n\nIt counts.\n\n## Example\n\n```\ntool\n```\n"},
        "docs/reference/tool.md: show a code block or an image before the first section"),
}


def violations(root, module: str, rule: str) -> list[str]:
    """Runs one of a module's `RULES`. The linter checks the repository that it lies in."""
    script = f"""
from {module} import RULES, {rule} as rule
assert rule in RULES
for violation in rule():
    print(violation)
"""
    return subprocess.check_output(
        [sys.executable, "-c", script], cwd=root / "scripts/lint_repository", text=True).splitlines()


@pytest.mark.parametrize("module, rule, faulty_files, message", FAULTS.values(), ids=FAULTS)
def test_a_rule_passes_sound_files_and_names_a_planted_fault(tmp_path, module, rule, faulty_files, message):
    shutil.copytree(REPOSITORY / "scripts/lint_repository", tmp_path / "scripts/lint_repository")
    assert violations(write_folder(tmp_path, SOUND_FILES), module, rule) == []
    assert violations(write_folder(tmp_path, faulty_files), module, rule) == [message]
