"""The cost of a label cycle as a ratio to another build's. The two take turns, so a busy machine slows both alike."""

import argparse
import statistics
import tempfile
from pathlib import Path

import labeling_store as store
from common import QUORUM, report, require_binary
from labeling import PORT, Load, Server

FIGURES = ["server CPU µs a cycle", "cycles/s", "p99 ms"]


def measure(program: Path, load: Load, options: argparse.Namespace) -> list[float]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        with Server(folder, [], program):
            pass
        project = store.add_project(store.SQLite(folder), options.tasks, options.clients)
        with Server(folder, [], program) as server:
            before = server.cpu
            result = load.run(PORT, project.number, project.tokens, options.clients, "ahead",
                              "--seconds", str(options.seconds), "--cycles", str(options.tasks * 9 // 10))
            return [(server.cpu - before) / result["cycles"] * 1e6, result["cycles"] / result["wall"], result["p99"]]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", type=Path, help="the other build's program")
    parser.add_argument("--tasks", type=int, default=10_000)
    parser.add_argument("--clients", type=int, default=32)
    parser.add_argument("--seconds", type=float, default=5)
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    require_binary()
    with tempfile.TemporaryDirectory() as name:
        load = Load(Path(name))
        rounds = [[measure(each, load, options) for each in (QUORUM, options.other)] for _ in range(options.rounds)]
    rows = []
    for index, figure in enumerate(FIGURES):
        own, other = (statistics.median(pair[side][index] for pair in rounds) for side in (0, 1))
        rows.append([figure, own, other, own / other])
    report(f"{options.tasks:,} tasks, {options.clients} clients", ["median", "this build", "other", "ratio"], rows)


if __name__ == "__main__":
    main()
