"""Where the repository and the built program are."""

import os
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]


def quorum_binary() -> str:
    """The built program: $QUORUM, else the debug build of this repository."""
    return os.environ.get("QUORUM", str(REPOSITORY / ".build" / "debug" / "quorum"))
