"""One line for each stage, and indented notes below it."""

import sys
import textwrap
import time
from collections.abc import Iterator
from contextlib import contextmanager


class Stages:
    def __init__(self, count: int):
        self.count = count
        self.done = 0
        self.current: str | None = None
        self.start = time.monotonic()

    @contextmanager
    def stage(self, title: str) -> Iterator[None]:
        """Prints the title. A stage that fails stays the current one."""
        self.done += 1
        self.current = title
        print(f"[{self.done}/{self.count}] {title}", flush=True)
        yield
        self.current = None

    @property
    def seconds(self) -> float:
        return time.monotonic() - self.start


def note(text: str) -> None:
    print(textwrap.fill(text, 100, initial_indent=" " * 6, subsequent_indent=" " * 8), flush=True)


def complain(text: str) -> None:
    print(text, file=sys.stderr, flush=True)
