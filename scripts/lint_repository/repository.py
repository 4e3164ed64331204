"""What the rules share."""

from collections.abc import Callable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# A rule yields a sentence for each violation.
Rule = Callable[[], Iterator[str]]


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")
