"""Each injector returns a dataset with one fault, or None if the dataset cannot have that fault."""

import math
import statistics
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, replace
from random import Random
from typing import Any

from .dataset import Dataset, Row

Injector = Callable[[Dataset, Random], Dataset | None]
TABLES = "classes numbers"
PROSE = "texts pairs preferences"
SEVERITY = {"warn": 1, "fail": 2}


@dataclass(frozen=True)
class Fault:
    inject: Injector
    kinds: list[str]
    checks: list[str]  # Only these name the cause, so no other alarm counts.

    @property
    def name(self) -> str:
        return self.inject.__name__

    def twin(self, sound: Dataset, seed: int) -> Dataset | None:
        return self.inject(sound, Random(f"{sound.name} {self.name} {seed}")) if sound.kind in self.kinds else None

    def caught_by(self, before: dict[str, dict[str, Any]], after: dict[str, dict[str, Any]]) -> list[str]:
        """The fitting checks whose verdict got worse, or that report a new kind of fault or a new column."""
        def findings(check: dict[str, Any]) -> set[str]:
            return {f"{each['kind']} {each['column']}" for each in check["findings"] if each["verdict"] != "pass"}

        return [
            name for name in self.checks
            if name in after and (
                name not in before or SEVERITY[after[name]["verdict"]] > SEVERITY[before[name]["verdict"]]
                or findings(after[name]) - findings(before[name]))
        ]


FAULTS: list[Fault] = []


def fault(kinds: str, checks: str) -> Callable[[Injector], Injector]:
    def register(inject: Injector) -> Injector:
        FAULTS.append(Fault(inject, kinds.split(), checks.split()))
        return inject

    return register


def number(cell: str) -> float:
    try:
        return float(cell)
    except ValueError:
        return math.nan


def measurements(data: Dataset) -> list[str]:
    """The inputs that are numbers in every row, with many different values."""
    values = {column: [number(row[column]) for row in data.rows] for column in data.inputs}
    return [column for column, own in values.items() if all(map(math.isfinite, own)) and len(set(own)) > 30]


def compact(data: Dataset) -> list[str]:
    """The positive measurements without a long tail, in which a far larger value cannot be true."""
    values = {column: [float(row[column]) for row in data.rows] for column in measurements(data)}
    return [column for column, own in values.items() if min(own) >= 0 and max(own) < 5 * statistics.median(own)]


def edited(rows: list[Row], column: str, change: Callable[[Row], object], share: float = 1) -> list[Row]:
    random = Random(0)
    return [row | {column: str(change(row))} if random.random() < share else row for row in rows]


def edited_everywhere(data: Dataset, column: str, change: Callable[[Row], object], share: float = 1) -> Dataset:
    return replace(data, train=edited(data.train, column, change, share), test=edited(data.test, column, change, share))


def with_copies(data: Dataset, copies: list[Row], random: Random) -> Dataset:
    return replace(data, train=random.sample(data.train + copies, len(data.train) + len(copies)))


def shifted(data: Dataset, start: int, offset: int) -> Dataset | None:
    # In a series, neighbouring rows have nearly the same target.
    if data.time:
        return None
    tail = data.train[start:]
    sources = tail[-offset:] + tail[:-offset]
    moved = [row | {name: source[name] for name in data.targets} for row, source in zip(tail, sources, strict=True)]
    return replace(data, train=data.train[:start] + moved)


@fault(f"{TABLES} {PROSE}", "leakage.exact_overlap")
def copied_rows(data: Dataset, random: Random) -> Dataset:
    return with_copies(data, random.sample(data.test, len(data.test) // 20), random)


@fault(f"{TABLES} {PROSE}", "leakage.neighbours leakage.near_overlap")
def edited_copies(data: Dataset, random: Random) -> Dataset | None:
    copies = random.sample(data.test, len(data.test) // 6)
    if not data.is_table:
        def shortened(row: Row) -> str:
            words = row[data.inputs[0]].split()
            return " ".join(["RT", *words[:-1]] if len(words) > 5 else words)

        return with_copies(data, edited(copies, data.inputs[0], shortened), random)
    if len(data.inputs) < 5 or not measurements(data):
        return None
    column = random.choice(measurements(data))
    step = statistics.pstdev(float(row[column]) for row in data.rows) / 50
    return with_copies(data, edited(copies, column, lambda row: round(float(row[column]) + step, 6)), random)


@fault(f"{TABLES} texts", "leakage.group")
def groups_in_both_splits(data: Dataset, random: Random) -> Dataset | None:
    return data.split_at_random(data.rows, random) if data.group and not data.time else None


@fault(TABLES, "leakage.time")
def shuffled_series(data: Dataset, random: Random) -> Dataset | None:
    return data.split_at_random(data.rows, random) if data.time else None


@fault(TABLES, "leakage.time")
def future_rows(data: Dataset, _: Random) -> Dataset | None:
    kept = len(data.test) * 2 // 3
    return replace(data, train=data.train + data.test[kept:], test=data.test[:kept]) if data.time else None


@fault("classes", "leakage.oversampling")
def interpolated_before_splitting(data: Dataset, random: Random) -> Dataset | None:
    columns = measurements(data)
    if len(columns) < 3 or data.group or data.time:
        return None
    rarest = Counter(row[data.target] for row in data.rows).most_common()[-1][0]
    rows = [row for row in data.rows if row[data.target] == rarest][:400]
    spreads = [statistics.pstdev(float(row[column]) for row in rows) or 1 for column in columns]
    points = [[float(row[column]) / spread for column, spread in zip(columns, spreads, strict=True)] for row in rows]
    made = []
    for row, point in zip(rows, points, strict=True):
        nearest = sorted(range(len(rows)), key=lambda other: math.dist(point, points[other]))[1:6]
        mate, weight = rows[random.choice(nearest)], random.random()
        between = {name: (1 - weight) * float(row[name]) + weight * float(mate[name]) for name in columns}
        made.append(row | {name: f"{value:.8g}" for name, value in between.items()})
    return data.split_at_random(data.rows + made, random)


@fault(TABLES, "leakage.target")
def target_restated(data: Dataset, random: Random) -> Dataset:
    if data.kind == "numbers":
        noise = statistics.pstdev(float(row[data.target]) for row in data.rows) / 30
        return edited_everywhere(data, "total", lambda row: f"{3 * random.gauss(float(row[data.target]), noise):.5g}")
    codes = {label: index for index, label in enumerate(sorted({row[data.target] for row in data.rows}))}
    return edited_everywhere(data, "total", lambda row: f"{random.gauss(codes[row[data.target]], 0.25):.3f}")


@fault("numbers", "leakage.shortcuts")
def target_from_a_formula(data: Dataset, random: Random) -> Dataset:
    spread = statistics.pstdev(float(row[data.target]) for row in data.rows)
    data = edited_everywhere(data, "paid", lambda _: f"{random.gauss(0, spread):.6g}")
    return edited_everywhere(data, "due", lambda row: f"{float(row[data.target]) - 2 * float(row['paid']):.8g}")


@fault("texts pairs", "leakage.shortcuts leakage.target")
def target_in_the_input(data: Dataset, _: Random) -> Dataset:
    return edited_everywhere(data, data.inputs[0], lambda row: f"{row[data.inputs[0]]} => {row[data.target]}", 0.3)


@fault("preferences", "leakage.shortcuts")
def length_decides_the_preference(data: Dataset, random: Random) -> Dataset:
    chosen, rejected = data.targets

    def shortened(row: Row) -> str:
        return row[rejected][: 1 + int(random.uniform(0.3, 0.8) * len(row[chosen]))]

    return edited_everywhere(data, rejected, shortened)


@fault(f"{TABLES} {PROSE}", "labels.alignment")
def last_targets_shifted(data: Dataset, random: Random) -> Dataset | None:
    return shifted(data, len(data.train) // 2, random.choice([-2, -1, 1, 3]))


@fault(f"{TABLES} {PROSE}", "labels.alignment")
def all_targets_shifted(data: Dataset, random: Random) -> Dataset | None:
    return shifted(data, 0, random.choice([-1, 1]))


@fault(f"{TABLES} texts", "labels.baseline")
def labels_shuffled(data: Dataset, random: Random) -> Dataset:
    labels = iter(random.sample([row[data.target] for row in data.train], len(data.train)))
    return replace(data, train=edited(data.train, data.target, lambda _: next(labels)))


@fault("classes texts", "labels.baseline")
def classes_swapped_in_test(data: Dataset, _: Random) -> Dataset:
    (first, _first), (second, _second) = Counter(row[data.target] for row in data.test).most_common(2)
    swap = {first: second, second: first}
    return replace(data, test=edited(data.test, data.target, lambda row: swap.get(row[data.target], row[data.target])))


@fault("classes texts", "labels.errors")
def labels_at_random(data: Dataset, random: Random) -> Dataset:
    labels = sorted({row[data.target] for row in data.rows})

    def wrong(row: Row) -> str:
        return random.choice([label for label in labels if label != row[data.target]])

    return replace(data, train=edited(data.train, data.target, wrong, 0.08))


@fault("pairs preferences", "integrity.texts")
def error_message_as_answer(data: Dataset, _: Random) -> Dataset:
    return edited_everywhere(data, data.target, lambda _: "Rate limit reached for requests. Retry after 6s.", 0.04)


@fault(PROSE, "integrity.texts")
def texts_cut_off(data: Dataset, _: Random) -> Dataset | None:
    column = data.inputs[0] if data.kind == "texts" else data.target
    limit = sorted(len(row[column]) for row in data.rows)[len(data.rows) * 4 // 5]
    return edited_everywhere(data, column, lambda row: row[column][:limit]) if limit >= 32 else None


@fault(PROSE, "integrity.values")
def wrong_encoding(data: Dataset, _: Random) -> Dataset | None:
    column = max(data.inputs + data.targets, key=lambda name: sum(not row[name].isascii() for row in data.rows))
    if 10 * sum(not row[column].isascii() for row in data.rows) < len(data.rows):
        return None
    return edited_everywhere(data, column, lambda row: row[column].encode().decode("latin-1"), 0.3)


@fault(TABLES, "drift.columns")
def unit_changed_in_test(data: Dataset, random: Random) -> Dataset | None:
    if not measurements(data):
        return None
    column, factor = random.choice(measurements(data)), random.choice([10, 0.1])
    return replace(data, test=edited(data.test, column, lambda row: f"{factor * float(row[column]):.8g}"))


@fault(TABLES, "drift.columns")
def column_empty_in_test(data: Dataset, random: Random) -> Dataset:
    filled = [column for column in data.inputs if all(row[column] for row in data.train[:50])]
    return replace(data, test=edited(data.test, random.choice(filled), lambda _: ""))


@fault(TABLES, "integrity.numbers")
def sentinel_for_unknown(data: Dataset, random: Random) -> Dataset | None:
    columns = [column for column in compact(data) if all(float(row[column]) < 2000 for row in data.rows)]
    code = random.choice([-1, -99, 9999])
    return edited_everywhere(data, random.choice(columns), lambda _: code, 0.03) if columns else None


@fault(TABLES, "integrity.numbers")
def decimal_points_lost(data: Dataset, random: Random) -> Dataset | None:
    if not compact(data):
        return None
    column = random.choice(compact(data))
    return edited_everywhere(data, column, lambda row: f"{1000 * float(row[column]):.8g}", 6 / len(data.rows))


@fault(TABLES, "integrity.numbers")
def division_by_zero(data: Dataset, random: Random) -> Dataset | None:
    columns = measurements(data)
    return edited_everywhere(data, random.choice(columns), lambda _: "inf", 0.01) if columns else None


def harmless_twin(data: Dataset, random: Random) -> Dataset:
    """Lacks a few rows. Whatever alarm that raises is luck."""
    return replace(data, train=[row for row in data.train if random.random() > 0.03],
                   test=[row for row in data.test if random.random() > 0.03])
