"""Compares the rows that Quorum's rules and pandera's flag in public tables.

    rules.py [--clones FOLDER]
"""

import argparse
import csv
import json
import subprocess
import tempfile
from pathlib import Path
from random import Random
from typing import Any

import pandas
import pandera.pandas as pandera

from common import report, require_binary
from planted_faults.public import listed

HERE = Path(__file__).resolve().parent
TABLES = ("telco", "houses", "spaceship", "wages", "walmart")
Settings = dict[str, Any]
#: A row with the kind of rule that it violates, and the rule's column or name.
Violation = tuple[int, str, str]


def schema_of(settings: Settings) -> pandera.DataFrameSchema:
    """The same rules in pandera. Each `sql` is a comparison of two columns."""
    columns = {}
    for name, rules in settings["columns"].items():
        checks = []
        if "min" in rules:
            checks.append(pandera.Check.in_range(rules["min"], rules["max"], error="range"))
        if "values" in rules:
            checks.append(pandera.Check.isin(rules["values"], error="values"))
        if "pattern" in rules:
            checks.append(pandera.Check.str_matches(f"(?:{rules['pattern']})$", error="pattern"))
        if "length" in rules:
            checks.append(pandera.Check.str_length(rules["length"]["min"], rules["length"]["max"], error="length"))
        columns[name] = pandera.Column(
            {"integer": "Int64", "float": float}.get(rules.get("type")), checks, coerce="type" in rules,
            nullable="missing" not in rules, unique=rules.get("unique", False))
    across = [
        pandera.Check(lambda frame, a=a, b=b: ~(frame[a] < frame[b]), error=rule["name"])
        for rule in settings["rules"] for a, b in [rule["sql"].replace('"', "").split(" >= ")]
    ]
    return pandera.DataFrameSchema(columns, checks=across)


def by_pandera(table: Path, settings: Settings) -> set[Violation]:
    frame = pandas.read_csv(table)
    try:
        schema_of(settings).validate(frame, lazy=True)
    except pandera.errors.SchemaErrors as errors:
        cases = errors.failure_cases.dropna(subset="index")
        kinds = {"not_nullable": "missing", "field_uniqueness": "unique"}
        names = {rule["name"] for rule in settings["rules"]}
        return {
            (int(row), "sql", check) if check in names else (int(row), kinds.get(check, check.split("(")[0]), column)
            for row, check, column in zip(cases["index"], cases["check"], cases["column"], strict=True)
        }
    return set()


def quorum_command(table: Path, settings: Path, rows: Path) -> list[str | Path]:
    options = ["--checks", "rules", "--fail-on", "none", "--quiet"]
    return [require_binary(), "measure", table, "--settings", settings, "--rows", rows, *options]


def listed_rows(folder: Path) -> set[Violation]:
    return {
        (int(line["position"]), path.stem.removeprefix("rules."), line["column"] or line["kind"])
        for path in folder.iterdir() for line in csv.DictReader(path.read_text().splitlines())
    }


def with_violations(frame: pandas.DataFrame, random: Random) -> tuple[pandas.DataFrame, Settings]:
    """Rules for every column, some of which the table breaks by itself, and the table with planted violations."""
    frame = frame.assign(key=[f"K-{row}" for row in range(len(frame))])
    numeric = [name for name in frame if pandas.api.types.is_numeric_dtype(frame[name]) and frame[name].dtype != bool]
    columns: Settings = {}
    for name in map(str, frame):
        cells = frame[name].dropna()
        if name in numeric:
            low, high = cells.quantile([0.002, 0.998], interpolation="nearest")
            columns[name] = {"type": "float", "min": float(low), "max": float(high)}
        elif name == "key":
            columns[name] = {"unique": True, "pattern": "K-[0-9]+"}
        elif not isinstance(cells.iloc[0], str):
            columns[name] = {}
        elif cells.nunique() <= 30:
            columns[name] = {"values": sorted(set(cells))}
        else:
            columns[name] = {"length": {"min": int(cells.str.len().min()), "max": int(cells.str.len().max())}}
        if len(cells) > 0.97 * len(frame):
            columns[name]["missing"] = 0
    frame = frame.astype(object)
    for name, rules in columns.items():
        wrong = [None, *([rules["max"] + 1, rules["min"] - 0.5] if name in numeric else [])]
        wrong += ["K-1", "k-2", "K-3x"] if name == "key" else ["x" * 99] if {"values", "length"} & set(rules) else []
        for value in wrong * 2:
            frame.loc[random.randrange(len(frame)), name] = value
    pairs = [random.sample(numeric, 2) for _ in range(2)]
    rules = [{"name": f"order {number}", "sql": f'"{a}" >= "{b}"'} for number, (a, b) in enumerate(pairs)]
    return frame, {"columns": columns, "rules": rules}


def compare_rows(clones: Path, folder: Path) -> None:
    rows = []
    for public in (each for each in listed(HERE / "planted_faults/datasets.json") if each.name in TABLES):
        table, path = folder / f"{public.name}.csv", folder / f"{public.name}.json"
        pandas.DataFrame(public.load(clones, seed=0).rows).to_csv(table, index=False)
        frame, settings = with_violations(pandas.read_csv(table), Random(public.name))
        frame.to_csv(table, index=False)
        path.write_text(json.dumps(settings))
        subprocess.run(quorum_command(table, path, folder / public.name), check=True)
        ours, theirs = listed_rows(folder / public.name), by_pandera(table, settings)
        rows.append([public.name, *frame.shape, len(ours & theirs), len(ours - theirs), len(theirs - ours)])
    report("Violations", ["table", "rows", "columns", "both", "only Quorum", "only pandera"], rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clones", type=Path, default=HERE.parent / ".build/public-datasets")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        compare_rows(arguments.clones, Path(scratch))


if __name__ == "__main__":
    main()
