"""Compares changed versions and fresh samples of public datasets with a baseline, and tries the rules of `quorum init`.

    baselines.py [--datasets FILE] [--clones FOLDER] [--only NAME ...] [--seed 0] [--keep FOLDER]
"""

import json
import subprocess
import tempfile
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from random import Random

from common import report, require_binary
from planted_faults.dataset import Dataset, Row
from planted_faults.public import listed, parse_arguments


def two_samples(data: Dataset, random: Random) -> tuple[Dataset, Dataset]:
    """Disjoint samples, of which the second is a tenth larger. Groups and times stay whole."""
    column = data.time or data.group
    keys = [row[column] if column else str(index) for index, row in enumerate(data.rows)]
    distinct = sorted(set(keys))
    first = set(random.sample(distinct, round(len(distinct) / 2.1)))
    halves = ([row for row, key in zip(data.rows, keys, strict=True) if (key in first) == side] for side in (1, 0))
    old, new = (data.split_soundly(rows, random) for rows in halves)
    return old, new


def changed_versions(data: Dataset, random: Random) -> dict[str, tuple[Dataset, str]]:
    """Each change, with the check that must name it."""
    def mapped(change: Callable[[Row], Row]) -> Dataset:
        return replace(data, train=[change(row) for row in data.train], test=[change(row) for row in data.test])

    column = min(data.inputs, key=lambda name: sum(not row[name].strip() or row[name] == "NA" for row in data.rows))
    labels = sorted({row[data.target] for row in data.rows})
    following = dict(zip(labels, labels[1:] + labels[:1], strict=True))
    versions = {
        "rows lost": (replace(data, train=data.train[: len(data.train) * 11 // 100]), "changes.rows"),
        "nulls": (mapped(lambda row: row | {column: ""} if random.random() < 0.4 else row), "changes.missing"),
        "labels": (mapped(lambda row: row | {data.target: following[row[data.target]]}), "changes.labels"),
    }
    if data.is_table:
        versions["column lost"] = mapped(lambda row: {k: v for k, v in row.items() if k != column}), "changes.columns"
    return versions


def failures(program: Path, arguments: list[str], *options: str | Path) -> list[str]:
    done = subprocess.run(
        [program, "measure", *arguments, *options, "--json", "-"], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        raise RuntimeError(done.stderr)
    return [failure["id"] for failure in json.loads(done.stdout)["gate"]["failures"]]


def main() -> None:
    arguments = parse_arguments(__doc__)
    program, rows = require_binary(), []
    with tempfile.TemporaryDirectory() as scratch:
        for public in listed(arguments.datasets):
            if arguments.only and public.name not in arguments.only:
                continue
            random, folder = Random(arguments.seed), (arguments.keep or Path(scratch)) / public.name
            old, new = two_samples(public.load(arguments.clones, arguments.seed), random)
            old_data, new_data = old.write(folder / "old"), new.write(folder / "new")
            baseline, settings = folder / "baseline.json", folder / "quorum.yaml"
            failures(program, old_data, "--write-baseline", baseline)
            gate = ["--compare", str(baseline), "--fail-on", "new"]
            changes = changed_versions(old, random)
            missed = [
                name for name, (version, check) in changes.items()
                if check not in failures(program, version.write(folder / name), *gate, "--checks", "stats.columns")
            ]
            subprocess.run([program, "init", *old_data, "--out", settings, "--force"], check=True, capture_output=True)
            own, fresh = (
                failures(program, data, "--settings", settings, "--checks", "rules") for data in (old_data, new_data))
            alarms = failures(program, new_data, *gate)
            rows.append([public.name, len(changes), *(" ".join(found) for found in (missed, alarms, own, fresh))])
    header = ["dataset", "changes", "missed", "new in a fresh sample", "own rules broken", "broken by a fresh sample"]
    report("Baselines and inferred rules", header, rows)


if __name__ == "__main__":
    main()
