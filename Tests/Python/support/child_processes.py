"""Watching the processes that a server starts."""

import os
import threading
from pathlib import Path


def note_children(server: int, seen: set[str], stop: threading.Event) -> None:
    """Arguments of the processes that a server starts, as anybody on the machine can read them."""
    while not stop.wait(0.002):
        for task in os.listdir(f"/proc/{server}/task"):
            try:
                for child in Path(f"/proc/{server}/task/{task}/children").read_text().split():
                    line = Path(f"/proc/{child}/cmdline").read_text()
                    if "quorum" in line and "serve" not in line.split("\0")[1:2]:
                        seen.add(line)
            except OSError:
                continue
