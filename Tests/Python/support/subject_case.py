"""A dataset with one planted fault, and what a report must say about the fault."""

import runpy
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Case:
    check: str
    # Writes the dataset into an empty folder, and returns the arguments of `quorum measure` that read it.
    make: Callable[[Path], list]
    # The planted label, value, character, file or column, or a part of a planted row.
    subject: str
    # "defect" or "observation".
    tier: str

    @property
    def selection(self):
        """The options that spare the other checks. A rule is missed only by a run of all checks."""
        if self.check == "changes.checks":
            return []
        return ["--checks", "stats.columns" if self.check.startswith(("reading.", "changes.")) else self.check]


def all_cases():
    folder = Path(__file__).parents[1] / "measures" / "subjects"
    return [case for path in sorted(folder.glob("*.py")) for case in runpy.run_path(str(path))["CASES"]]
