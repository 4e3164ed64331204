"""Prints the CPU seconds of a test run by area and by file: cpu_report.py LOG

Each line of the log has an area, a file, a kind of process and its seconds, separated by tabs. An area over its budget
in Tests/areas.txt is marked, but fails nothing, because machines differ.
"""

import os
import sys
from collections import defaultdict
from pathlib import Path

KINDS = ["swift", "programs", "browser", "python", "postgres"]
LISTED_FILES = 25
Table = dict[str, dict[str, float]]


def budgets() -> dict[str, int]:
    """The budgets are those of `make test`, so a run with more than the core has none."""
    if os.environ.get("QUORUM_TEST_TIER") != "core":
        return {}
    lines = (Path(__file__).parents[1] / "Tests/areas.txt").read_text().splitlines()
    areas = [line.split() for line in lines if line[:1].isalpha()]
    return {name: int(budget) for name, budget, *_ in areas}


def largest_first(table: Table) -> list[str]:
    return sorted(table, key=lambda name: -sum(table[name].values()))


def heading(title: str) -> str:
    return f"\n{title:<48}" + "".join(f"{name:>10}" for name in [*KINDS, "total"])


def row(name: str, seconds: dict[str, float]) -> str:
    values = [*(seconds.get(kind, 0) for kind in KINDS), sum(seconds.values())]
    return f"{name:<48}" + "".join(f"{round(value) or '-':>10}" for value in values)


def main(log: Path) -> None:
    areas: Table = defaultdict(lambda: defaultdict(float))
    files: Table = defaultdict(lambda: defaultdict(float))
    for line in log.read_text().splitlines():
        area, file, kind, seconds = line.split("\t")
        areas[area][kind] += float(seconds)
        files[f"{area}/{file}"][kind] += float(seconds)

    print(heading("CPU seconds by file"))
    for name in largest_first(files)[:LISTED_FILES]:
        print(row(name, files[name]))
    limits = budgets()
    print(heading("CPU seconds by area") + (f"{'budget':>10}" if limits else ""))
    for name in largest_first(areas):
        is_over = name in limits and sum(areas[name].values()) > limits[name]
        print(f"{row(name, areas[name])}{limits.get(name, ''):>10}{'  over budget' if is_over else ''}".rstrip())
    print(row("all", {kind: sum(seconds[kind] for seconds in areas.values()) for kind in KINDS}))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
