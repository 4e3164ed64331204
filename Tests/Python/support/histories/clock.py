"""The clock of a test build, which a test can put forward."""

import time
from datetime import timedelta
from pathlib import Path

import pytest

from support.program import is_test_build


class Clock:
    def __init__(self, path: Path):
        self.path = path
        self.offset = timedelta()
        self.environment = {"QUORUM_TEST_CLOCK": str(path)}

    @property
    def now(self) -> float:
        """The server's time, in seconds since 1970."""
        return time.time() + self.offset.total_seconds()

    def advance(self, duration: timedelta) -> None:
        if not is_test_build():
            pytest.skip("only the test build has a clock that can be put forward")
        self.offset += duration
        draft = self.path.with_suffix(".new")
        draft.write_text(str(self.offset // timedelta(milliseconds=1)))
        draft.replace(self.path)
