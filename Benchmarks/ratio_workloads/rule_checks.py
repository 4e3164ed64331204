"""Rules on each of a table's 20 columns."""

import json
from typing import Any

import numpy
import polars

from .bench import Bench, Contest, peer, require_equal

ORDER_RULE = {"name": "order", "sql": '"stop" >= "start"'}
VIOLATIONS_PER_COLUMN = 30


class Orders:
    """The columns, their rules, and each violation as a row with the name of a column or rule."""

    def __init__(self, rows: int):
        self.random = random = numpy.random.default_rng(2)
        self.columns: list[polars.Series] = []
        self.rules: dict[str, dict[str, Any]] = {}
        self.violations: set[tuple[int, str]] = set()
        self._add("order_id", random.permutation(rows), rows, type="integer", unique=True, missing=0)
        for index in range(2):
            codes = [f"C-{number}" for number in random.integers(rows // 5, size=rows).tolist()]
            self._add(f"code{index}", codes, "C-7b", pattern="C-[0-9]+")
        for index in range(6):
            counts, amounts = random.integers(120, size=rows), random.lognormal(3, 1, rows).round(2).clip(0, 1500)
            self._add(f"count{index}", counts, 121, type="integer", min=0, max=120, missing=0)
            self._add(f"amount{index}", amounts, 1500.01, type="float", min=0, max=1500, missing=0)
        for index in range(3):
            self._add(f"plan{index}", random.choice(["basic", "family"], rows), "gold", values=["basic", "family"])
        start = random.integers(10_000, size=rows)
        self._add("start", start, 20_000, ORDER_RULE["name"], type="integer")
        self._add("stop", start + random.integers(300, size=rows), -1, ORDER_RULE["name"], type="integer")

    def _add(self, name: str, valid: Any, invalid: float | str, flagged_as: str = "", **rules: Any) -> None:
        rows = sorted(self.random.choice(len(valid), VIOLATIONS_PER_COLUMN, replace=False).tolist())
        self.columns.append(polars.Series(name, valid).scatter(rows, invalid))
        self.rules[name] = rules
        self.violations |= {(row, flagged_as or name) for row in rows}


def validate(bench: Bench, file_name: str) -> Contest:
    orders, table, settings = Orders(bench.scaled(1_000_000)), bench.folder / file_name, bench.folder / "settings.json"
    settings.write_text(json.dumps({"columns": orders.rules, "rules": [ORDER_RULE]}))
    if table.suffix == ".csv":
        polars.DataFrame(orders.columns).write_csv(table)
    else:
        polars.DataFrame(orders.columns).write_parquet(table, compression="snappy")

    def attempt() -> float:
        cpu, rows = bench.flag_rows(table, "--checks", "rules", "--settings", settings)
        flagged = set(rows.select("position", polars.coalesce("column", "kind")).rows())
        require_equal("misjudged cells", flagged ^ orders.violations, set())
        return cpu
    invalid_rows = len(dict(orders.violations))
    return Contest(attempt, {"pandera on polars": peer("validate_table", table, settings, count=invalid_rows)})
