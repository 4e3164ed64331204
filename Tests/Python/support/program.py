"""Where the repository and the built program are."""

import os
from pathlib import Path

import pytest

REPOSITORY = Path(__file__).resolve().parents[3]


def quorum_binary() -> str:
    """The built program: $QUORUM, else the debug build of this repository."""
    return os.environ.get("QUORUM", str(REPOSITORY / ".build" / "debug" / "quorum"))


def is_test_build() -> bool:
    """Whether the program has the tests' switches and counters, which a release build and the wheel lack."""
    return not os.environ.get("QUORUM_WHEEL_SITE") and Path(quorum_binary()).parent.name != "release"


def require_service() -> None:
    """Skips the test if `make check` has built only the data commands, which have no server and no model clients."""
    if os.environ.get("QUORUM_DATA_ONLY"):
        pytest.skip("needs the service, which `make test` builds")
