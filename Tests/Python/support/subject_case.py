"""A dataset with one planted fault, and what a report must say about the fault."""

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
