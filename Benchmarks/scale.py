"""The default report of `quorum measure` on the data of tuning_data.py.

    scale.py shapes [--rounds 3]                         Time and memory on four shapes of data
    scale.py container [--gigabytes 10] [--limit 4]      Chats without options in a cgroup, and a tenth of them

`container` needs root or systemd, and four times the data's size on disk. It exits with 1 if the report of the tenth
differs from that of a run with enough memory.
"""

import argparse
import json
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import tuning_data
from common import Command, best, report, require_binary, timed

ROWS = {"chats": 100_000, "preferences": 100_000, "short": 500_000, "wide": 100_000}
CHATS_PER_GIGABYTE = 580_000


def measure(program: Path, data: Path) -> Command:
    return [program, "measure", data, "--fail-on", "none"]


def megabytes(folder: Path) -> int:
    return sum(file.stat().st_size for file in folder.iterdir()) // 10**6


def shapes(folder: Path, rounds: int) -> None:
    lines = []
    for shape, rows in ROWS.items():
        data = tuning_data.write(shape, rows, folder / shape)
        run = best(measure(require_binary(), data), rounds, by="cpu")
        lines.append([shape, f"{rows:,}", megabytes(data), run.wall, run.cpu, run.peak_mb])
    report("The default report", ["data", "rows", "MB", "wall s", "CPU s", "peak MB"], lines)


@contextmanager
def cgroup(limit: int) -> Iterator[Command]:
    """Yields what to put before a command to limit its memory, including its share of the page cache."""
    own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().splitlines())
    if "memory" not in own:
        # Under cgroup v2, only systemd may add a group beside running processes.
        scope = ["systemd-run", "--scope", "--quiet", "--user" if os.getuid() else "--system"]
        yield [*scope, f"--property=MemoryMax={limit}", "--property=MemorySwapMax=0"]
        return
    group = Path(f"/sys/fs/cgroup/memory{own['memory']}/quorum-{os.getpid()}")
    group.mkdir()
    try:
        (group / "memory.limit_in_bytes").write_text(str(limit))
        yield ["sh", "-ec", 'echo $$ > "$0"; exec "$@"', group / "cgroup.procs"]
    finally:
        group.rmdir()


def container(folder: Path, gigabytes: float, limit: float) -> None:
    lines, reports, runs = [], [], []
    with cgroup(int(limit * 1e9)) as limited:
        for size in gigabytes / 10, gigabytes:
            data = tuning_data.write("chats", int(size * CHATS_PER_GIGABYTE), folder / "chats")
            runs.append(run := timed([*limited, *measure(require_binary(), data)]))
            lines.append([megabytes(data), f"{limit:g} GB", run.wall, run.cpu, run.peak_mb])
            for prefix in [(), limited] if size < gigabytes else []:
                timed([*prefix, *measure(require_binary(), data), "--json", folder / "report.json"])
                reports.append(json.loads((folder / "report.json").read_text()) | {"seconds": 0})
            shutil.rmtree(data)
    report("Chats in a container", ["MB", "limit", "wall s", "CPU s", "peak MB"], lines)
    tenth, whole = runs
    print(f"Ten times the data: {whole.wall / tenth.wall:.1f} times as long, {whole.cpu / tenth.cpu:.1f} times the CPU")
    if reports[0] != reports[1]:
        sys.exit("The limit changed the report.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("workload", choices=["shapes", "container"])
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--gigabytes", type=float, default=10)
    parser.add_argument("--limit", type=float, default=4)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp")) as folder:
        if options.workload == "shapes":
            shapes(Path(folder), options.rounds)
        else:
            container(Path(folder), options.gigabytes, options.limit)


if __name__ == "__main__":
    main()
