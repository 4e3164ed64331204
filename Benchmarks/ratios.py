"""Divides Quorum's CPU time by that of the fastest peer, or of a floor, and prints a Markdown table.

Exits with 1 if a result is wrong or a ratio is above its target.
"""

import argparse
import os
import sys
import tempfile
from pathlib import Path

from common import CommandFailed, require_binary
from ratio_workloads.bench import Bench, Contest, WrongResult
from ratio_workloads.targets import WORKLOADS

CORES = 2
HEADER = ["workload", "Quorum, s", "fastest peer or floor", "its time, s", "ratio", "target", "result"]
# A workload is not repeated once it has used this much CPU time, which bounds the run of a slow build.
SECONDS_FOR_ROUNDS = 15


def best_times(contest: Contest, rounds: int) -> tuple[float, float, str]:
    """Quorum's seconds, and the fastest peer's seconds and name. They alternate, so that load slows both alike."""
    own: list[float] = []
    peers: list[tuple[float, str]] = []
    for _ in range(rounds):
        if sum(own) < SECONDS_FOR_ROUNDS:
            own.append(contest.quorum())
        peers += [(run(), name) for name, run in contest.peers.items()]
    return min(own), *min(peers)


def result_row(name: str, options: argparse.Namespace) -> list[str]:
    prepare, target = WORKLOADS[name]
    with tempfile.TemporaryDirectory(prefix="quorum-bench-") as folder:
        try:
            contest = prepare(Bench(options.program, Path(folder), options.scale))
            own, other, peer = best_times(contest, options.rounds)
        except (WrongResult, CommandFailed, LookupError, OSError) as error:
            print(f"{name}: {type(error).__name__}: {error}", file=sys.stderr)
            return [name, "", "", "", "", f"{target:g}", "wrong"]
    result = "correct" if options.scale != 1 else "met" if own / other <= target else "missed"
    return [name, f"{own:.2f}", peer, f"{other:.2f}", f"{own / other:.2f}", f"{target:g}", result]


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("workloads", nargs="*", default=list(WORKLOADS), help=f"any of {', '.join(WORKLOADS)}")
    parser.add_argument("--program", type=Path, help="the program to measure, instead of the release build")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions, of which the fastest counts")
    parser.add_argument("--scale", type=float, default=1, help="a factor for the rows; the targets apply only at 1")
    options = parser.parse_intermixed_args()
    if unknown := set(options.workloads) - set(WORKLOADS):
        parser.error(f"there is no workload {min(unknown)}; choose from {', '.join(WORKLOADS)}")
    if options.rounds < 1 or options.scale < 0.02:
        parser.error("--rounds must be at least 1, and --scale at least 0.02")
    options.program = (options.program or require_binary()).absolute()
    if not options.program.is_file():
        parser.error(f"{options.program} is not a file")
    return options


def main() -> None:
    options = parse_options()
    # More threads cost more CPU time, and not equally on both sides.
    os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:CORES])
    os.environ |= {"POLARS_MAX_THREADS": str(CORES), "OPENBLAS_NUM_THREADS": "1"}
    print(f"| {' | '.join(HEADER)} |\n{'|---' * len(HEADER)}|", flush=True)
    results = set()
    for name in options.workloads:
        row = result_row(name, options)
        print(f"| {' | '.join(row)} |", flush=True)
        results.add(row[-1])
    sys.exit(1 if results & {"wrong", "missed"} else 0)


if __name__ == "__main__":
    main()
