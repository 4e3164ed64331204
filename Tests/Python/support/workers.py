"""Running `quorum worker`, and watching its jobs."""

import os
import signal
import subprocess
import time
from pathlib import Path

from support.program import quorum_binary
from support.server import PATIENCE_SECONDS, Client

# Seconds until a dead worker's job is taken over; the least that can be asked for.
LEASE = "4"


class Worker:
    """`quorum worker`, while the block runs."""

    def __init__(self, data: Path, options: list[str], lease: str = LEASE):
        self.command = [
            quorum_binary(), "worker", "--data", str(data), "--workers", "1", "--job-lease", lease, *options,
        ]

    def __enter__(self) -> "Worker":
        self.process = subprocess.Popen(self.command, stdout=subprocess.DEVNULL)
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait(timeout=PATIENCE_SECONDS)

    @property
    def child(self) -> int | None:
        """The process of the job it is at."""
        try:
            tasks = list(Path(f"/proc/{self.process.pid}/task").iterdir())
            return next((int(pid) for task in tasks for pid in (task / "children").read_text().split()), None)
        except OSError:
            return None


def stand_still(child: int | None) -> int | None:
    """The process, once it is stopped; None when it ends before."""
    if child is None:
        return None
    try:
        os.kill(child, signal.SIGSTOP)
    except ProcessLookupError:
        return None
    while (now := state(child)) not in ("T", "Z", None):
        time.sleep(0.01)
    return child if now == "T" else None


def state(pid: int) -> str | None:
    """The kernel's letter for it: `T` is stopped, `Z` has ended; None when it is gone."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0]
    except OSError:
        return None


def jobs(admin: Client, root: str) -> list[dict]:
    return admin.call("GET", f"{root}/jobs")["jobs"]


def done(job: dict) -> bool:
    assert job["state"] in ("queued", "running", "done"), job
    return job["state"] == "done"
