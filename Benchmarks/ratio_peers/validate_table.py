"""Counts the rows that break Quorum's rules, with pandera on polars: validate_table.py TABLE SETTINGS"""

import json
import sys
from pathlib import Path
from typing import Any

import polars
from pandera.errors import SchemaErrors
from pandera.polars import Check, Column, DataFrameSchema

from stopwatch import print_timed


def column_for(rules: dict[str, Any]) -> Column:
    check: Check | None = None
    match rules:
        case {"min": lowest, "max": highest}:
            check = Check.in_range(lowest, highest)
        case {"values": values}:
            check = Check.isin(values)
        case {"pattern": pattern}:
            check = Check.str_matches(f"^{pattern}$")
    kind = {"integer": int, "float": float, None: str}[rules.get("type")]
    return Column(kind, check, nullable=rules.get("missing") != 0, unique="unique" in rules)


def check_for(sql: str) -> Check:
    return Check(lambda table: table.lazyframe.select(polars.sql_expr(sql)))


def invalid_rows(table: Path, settings_file: Path) -> int:
    settings = json.loads(settings_file.read_text())
    schema = DataFrameSchema({name: column_for(rules) for name, rules in settings["columns"].items()},
                             checks=[check_for(rule["sql"]) for rule in settings["rules"]])
    try:
        schema.validate(polars.read_csv(table) if table.suffix == ".csv" else polars.read_parquet(table), lazy=True)
    except SchemaErrors as errors:
        return int(errors.failure_cases["index"].drop_nulls().n_unique())
    return 0


if __name__ == "__main__":
    print_timed(lambda: invalid_rows(*map(Path, sys.argv[1:])))
