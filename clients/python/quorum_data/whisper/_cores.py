"""Keeps PyTorch within a container's limit on cores. A server does that itself for the processes that it starts."""

import math
import os
from contextlib import suppress
from pathlib import Path

# The files with the quota and its period, in versions 2 and 1 of control groups.
QUOTA_FILES = [["cpu.max"], ["cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"]]


def limit_threads(control_group: Path = Path("/sys/fs/cgroup")) -> None:
    """Sets `OMP_NUM_THREADS` unless the user has. Call it before PyTorch is imported, which counts the host's cores."""
    for names in QUOTA_FILES:
        # Without a limit, the quota is "max" or -1.
        with suppress(OSError, ValueError):
            quota, period = (int(figure) for name in names for figure in (control_group / name).read_text().split())
            if 0 < (cores := math.ceil(quota / period)) < (os.cpu_count() or 1):
                os.environ.setdefault("OMP_NUM_THREADS", str(cores))
