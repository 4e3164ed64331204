"""Prints the CPU seconds of a test run by area and by file: cpu_report.py LOG

Each line of the log has an area, a file, a kind of process and its seconds, separated by tabs.
"""

import sys
from collections import defaultdict
from pathlib import Path

KINDS = ["swift", "programs", "browser", "python", "postgres"]
LISTED_FILES = 25
Table = dict[str, dict[str, float]]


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
    print(heading("CPU seconds by area"))
    for name in largest_first(areas):
        print(row(name, areas[name]))
    print(row("all", {kind: sum(seconds[kind] for seconds in areas.values()) for kind in KINDS}))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
