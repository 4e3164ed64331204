"""Profiles and default reports of long, wide and small tables."""

from pathlib import Path
from typing import Any

import numpy
import polars

from .bench import Attempt, Bench, Contest, peer, require_equal
from .columns import categories, texts
from .report import Report
from .splits import divide, shuffled


def profiler(paths: list[Path], frames: list[polars.DataFrame], with_start: bool = False) -> dict[str, Attempt]:
    distinct = sum(column.n_unique() for frame in frames for column in frame)
    name = "polars' profile and Python's start" if with_start else "polars' profile"
    return {name: peer("profile_tables", *paths, count=distinct, with_start=with_start)}


def write_long_table(bench: Bench, file_name: str = "long.parquet") -> tuple[Path, polars.DataFrame]:
    """Like real tables, this table has a constant number, integers with gaps, and hours in a time zone."""
    random, rows, path = numpy.random.default_rng(5), bench.scaled(1_000_000), bench.folder / file_name
    hours = numpy.datetime64("2021-01-01", "ms") + 3_600_000 * numpy.sort(random.integers(9000, size=rows))
    signal = random.normal(size=rows)
    cells: dict[str, Any] = {
        "id": numpy.arange(rows),
        "signal": signal,
        "tracker": signal + random.normal(0, 0.75, rows),
        "skewed": random.lognormal(0, 0.9, rows),
        "patchy": numpy.where(random.random(rows) < 0.05, numpy.nan, random.normal(size=rows)),
        **{f"noise{spread}": random.normal(spread, spread, rows) for spread in (2, 3)},
        "year": numpy.full(rows, 2021),
        "delay": polars.Series(random.geometric(0.02, rows) - 20).scatter(numpy.arange(0, rows, 37), None),
        "hour": polars.Series(hours).dt.replace_time_zone("UTC").dt.convert_time_zone("America/New_York"),
        **{f"below{limit}": random.integers(limit, size=rows) for limit in (10, 100, 1000)},
        **{f"kind{distinct}": categories(random, rows, distinct) for distinct in (2, 5, 20, 1000)},
        "is_rare": random.random(rows) < 0.1,
        "date": numpy.datetime64("2021-01-01", "ms") + 1000 * random.integers(10**8, size=rows),
        "label": numpy.where(signal > random.normal(size=rows), "yes", "no"),
    }
    frame = polars.DataFrame(cells, nan_to_null=True)
    if path.suffix == ".csv":
        frame.write_csv(path, null_value="NA")
    else:
        frame.write_parquet(path, compression="snappy")
    return path, frame


def checked_report(bench: Bench, data: Path, first_split: polars.DataFrame) -> Report:
    report = Report(bench, data)
    report.require_checks("duplicates.exact", "integrity.values", "labels.baseline", "stats.labels")
    report.require_profile(first_split)
    report.require_correlation(first_split, "signal", "tracker")
    report.require_full_samples(len(first_split))
    return report


def columns(bench: Bench, file_name: str) -> Contest:
    path, frame = write_long_table(bench, file_name)
    checks = ["stats.columns", "stats.labels", "integrity.values"]

    def attempt() -> float:
        report = Report(bench, path, "--checks", ",".join(checks))
        report.require_checks(*checks)
        report.require_profile(frame)
        return report.cpu
    return Contest(attempt, profiler([path], [frame]))


def long(bench: Bench) -> Contest:
    path, frame = write_long_table(bench)
    return Contest(lambda: checked_report(bench, path, frame).cpu, profiler([path], [frame]))


def wide(bench: Bench) -> Contest:
    random, rows, folder = numpy.random.default_rng(6), bench.scaled(70_000), bench.folder / "wide"
    signal, label = random.normal(size=rows), categories(random, rows, 5)
    numbers = polars.DataFrame({
        "signal": signal,
        "tracker": signal + random.normal(0, 0.75, rows),
        **{f"noise{index}": random.normal(size=rows) for index in range(147)},
        "telltale": random.normal(label.rank("dense").to_numpy(), 0.01)})
    kinds = {f"kind{distinct}": categories(random, rows, distinct) for distinct in range(2, 52)}
    splits = divide(numbers.select(polars.all().round(4), **kinds, label=label))
    paths = splits.write(folder, "csv")

    def attempt() -> float:
        report = checked_report(bench, folder, splits.train)
        report.require_checks("drift.columns", "drift.multivariate", "leakage.neighbours")
        report.require_exact_copies(splits)
        findings = report.checks["leakage.target"]["findings"]
        require_equal("target leaks", {each["column"] for each in findings if each["verdict"] != "pass"}, {"telltale"})
        return report.cpu
    return Contest(attempt, profiler(paths, [splits.train, splits.test]))


def small(bench: Bench, rows: int) -> Contest:
    random, copies, path = numpy.random.default_rng(7), rows // 20, bench.folder / "small.csv"
    reviews = polars.DataFrame({
        "text": texts(random, rows, 18), "amount": random.lognormal(3, 1, rows).round(2),
        "shelf": categories(random, rows, 8), "label": categories(random, rows, 3)})
    frame = shuffled([reviews.head(-copies), reviews.head(copies)])
    frame.write_csv(path)

    def attempt() -> float:
        report = Report(bench, path)
        report.require_checks("duplicates.near", "labels.baseline", "leakage.target", "privacy.pii")
        report.require_profile(frame)
        report.require_word_counts(frame["text"])
        require_equal("copies", report.entry("duplicates.exact", "splits")["surplus_rows"], copies)
        return report.cpu
    return Contest(attempt, profiler([path], [frame], with_start=True))
