"""Tables of orders, and runs of `quorum measure` with a settings file."""

import csv
import json
import subprocess

import numpy
import pandas
import yaml

from support.measure import run
from support.program import quorum_binary


def orders(seed, rows, first_id=0):
    random = numpy.random.default_rng(seed)
    start = numpy.datetime64("2024-01-01") + random.integers(0, 300, rows)
    months = random.integers(1, 60, rows)
    return pandas.DataFrame({
        "order_id": first_id + numpy.arange(rows),
        "age": random.integers(18, 90, rows),
        "plan": random.choice(["basic", "family"], rows),
        "price": random.normal(50, 8, rows).round(2),
        "fee": random.normal(9, 1, rows).round(2),
        "months": months,
        "start": start.astype(str),
        "stop": (start + random.integers(0, 200, rows)).astype(str),
        "churn": (random.random(rows) < numpy.where(months < 30, 0.9, 0.1)).astype(int),
    })


def write_splits(folder, **splits):
    folder.mkdir(parents=True, exist_ok=True)
    for name, table in splits.items():
        table.to_csv(folder / f"{name}.csv", index=False)
    return folder


def settings_file(folder, settings):
    """`settings` is a dict, or the text of the file."""
    path = folder / "quorum.yaml"
    path.write_text(settings if isinstance(settings, str) else yaml.safe_dump(settings, sort_keys=False))
    return path


def outcome(*arguments):
    """The report's checks by ID, and the reasons of those that fail the gate. Checks the exit code too."""
    result = run(*arguments, "--json", "-")
    report = json.loads(result.stdout)
    failures = {failure["id"]: failure["reason"] for failure in report["gate"]["failures"]}
    assert result.returncode == bool(failures)
    return {check["id"]: check for check in report["checks"]}, failures


def flagged(folder):
    """The positions in a folder of `--rows`, by check and column, or by check and the name of a rule."""
    found = {}
    for path in folder.iterdir():
        for line in csv.DictReader(path.read_text().splitlines()):
            found.setdefault((path.stem, line["column"] or line["kind"]), []).append(int(line["position"]))
    return found


def init(*arguments, cwd, expect=0):
    result = subprocess.run([quorum_binary(), "init", *map(str, arguments)], cwd=cwd, capture_output=True, text=True,
                            check=False)
    assert result.returncode == expect, result.stderr
    return result
