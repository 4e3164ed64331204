"""On a terminal, a leak in much data is shown before the other checks have run."""

import contextlib
import os
import subprocess

from support.measure import run
from support.program import quorum_binary


def test_a_leak_is_shown_at_once_but_only_on_a_terminal(tmp_path):
    rows = [f"Parcel {number} left depot {number * 7} on route {number * 13} today\n" for number in range(5000)]
    (tmp_path / "train.csv").write_text("text\n" + "".join(rows))
    (tmp_path / "test.csv").write_text("text\n" + "".join(rows[:100]))
    arguments = [tmp_path, "--checks", "stats.columns,leakage.exact_overlap"]
    screen, terminal = os.openpty()
    shown = b""
    with subprocess.Popen([quorum_binary(), "measure", *arguments], stdout=subprocess.DEVNULL, stderr=terminal,
                          env=os.environ | {"TERM": "xterm"}):
        os.close(terminal)
        # Reading a terminal that nobody has open fails.
        with contextlib.suppress(OSError):
            while more := os.read(screen, 4096):
                shown += more
    os.close(screen)
    assert shown.index(b"Found so far, by leakage.exact_overlap") < shown.index(b"stats.columns")
    assert run(*arguments, expect=(1,)).stderr == ""
