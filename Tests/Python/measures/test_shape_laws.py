"""What holds for examples of every shape."""

import json
import random

import pyarrow.parquet
import pytest

from support.mapreduce import Job, assert_same_report
from support.measure import measure, run_clean
from support.run_size import quick_or_whole
from support.shapes import KINDS, by_id, examples, failures, save, split_options

# The checks that `counts` reads.
OVERLAP = ["--checks", "duplicates,leakage.exact_overlap,leakage.near_overlap"]
each_kind = pytest.mark.parametrize("kind", KINDS)


def counts(report):
    """The most rows that any comparison finds, for each check and split."""
    found = {}
    for check in report["checks"]:
        for entry in check["values"].get("pairs", []) + check["values"].get("splits", []):
            if check["id"] != "duplicates.identifiers" and ("duplicates" in check["id"] or "overlap" in check["id"]):
                key = (check["id"], entry.get("from") or entry["split"])
                found[key] = max(found.get(key, 0), entry["rows"])
    return found


@pytest.mark.slow_variants
@each_kind
def test_independent_splits_do_not_fail(tmp_path, kind):
    report = measure(*split_options(tmp_path, examples(kind, 120, 1), examples(kind, 60, 2)))
    assert report["settings"]["examples"]["shape"] == KINDS[kind][0]
    assert failures(report) == []
    assert not any(counts(report).values())


@pytest.mark.slow_variants
@each_kind
def test_copied_test_rows_fail_at_any_share(tmp_path, kind):
    train, test = examples(kind, 100, 1), examples(kind, 100, 2)
    for copied in quick_or_whole([1, 100], [1, 2, 10, 50, 99, 100]):
        report = measure(*split_options(tmp_path, train + test[:copied], test), "--checks", "leakage.exact_overlap")
        assert failures(report) == ["leakage.exact_overlap"]
        assert counts(report)["leakage.exact_overlap", "test"] == copied


@pytest.mark.slow_variants
@each_kind
def test_data_that_was_oversampled_and_then_split_fails(tmp_path, kind):
    generator = random.Random(3)
    rows = generator.choices(examples(kind, 60, 1), k=200)
    report = measure(*split_options(tmp_path, rows[:160], rows[160:]), "--checks", "leakage.exact_overlap")
    assert failures(report) == ["leakage.exact_overlap"]


@pytest.mark.slow(release=True)
@each_kind
def test_order_identifiers_empty_rows_and_formats_change_no_count(tmp_path, kind):
    train, test = examples(kind, 60, 1), examples(kind, 30, 2)
    train += test[:7] + train[:3]
    expected = counts(measure(*split_options(tmp_path, train, test), *OVERLAP))
    assert (expected["leakage.exact_overlap", "test"], expected["duplicates.exact", "train"]) == (7, 6)
    generator = random.Random(4)

    def changed(rows):
        return [
            {name.upper(): row[name] for name in reversed(row)} | {"code": f"r{generator.getrandbits(40):010x}"}
            for row in generator.sample(rows, len(rows))
        ]

    for suffix in (".csv", ".parquet"):
        empty = [{}] * 2 if suffix == ".csv" else []
        options = split_options(tmp_path, changed(train) + empty, changed(test), suffix)
        assert counts(measure(*options, *OVERLAP)) == expected, suffix


def without_nulls(value):
    if isinstance(value, dict):
        return {key: without_nulls(item) for key, item in value.items() if item is not None}
    return [without_nulls(item) for item in value] if isinstance(value, list) else value


@pytest.mark.slow_variants
@each_kind
def test_what_cleaning_writes_passes_and_loads_as_the_input_did(tmp_path, kind):
    train, test = examples(kind, 60, 1), examples(kind, 30, 2)
    options = [*split_options(tmp_path, train + test[:7] + train[:3], test), "--keep", "test"]
    run_clean(*options, "--out", tmp_path / "parquet", "--clean-format", "standard")
    run_clean(*options, "--out", tmp_path / "json")
    for name, rows in (("train", train), ("test", test)):
        assert without_nulls(pyarrow.parquet.read_table(tmp_path / "parquet" / f"{name}.parquet").to_pylist()) == rows
        assert list(map(json.loads, (tmp_path / "json" / f"{name}.jsonl").read_text().splitlines())) == rows
    assert not any(counts(measure(tmp_path / "parquet", *OVERLAP)).values())


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("kind", [
    pytest.param(kind, marks=[] if kind in ("preference", "multi-label") else [pytest.mark.slow(release=True)])
    for kind in ("preference", "multi-label", "documents", "pairs", "tokens")
])
def test_in_parts_as_on_one_machine(tmp_path, kind):
    train, test = examples(kind, 60, 1), examples(kind, 30, 2)
    first = next(iter(test[0]))
    train += test[:5] + [row | {first: other[first]} for row, other in zip(train[:4], test[5:], strict=False)]
    for name, rows in (("train-0", train[:40]), ("train-1", train[40:]), ("test", test)):
        save(rows, tmp_path / "data" / f"{name}.jsonl")
    checks = "stats.labels,splits,leakage.exact_overlap,leakage.parts,leakage.reference,integrity.examples"
    # The rest of both families, except for the checks that run only on one machine.
    slower = ("duplicates.exact,duplicates.near,leakage.near_overlap,leakage.ngram,leakage.group,leakage.index,"
              "leakage.order,leakage.target,leakage.oversampling,leakage.preprocessing,leakage.time,leakage.windows")
    arguments = [tmp_path / "data", "--reference", save(train[10:13], tmp_path / "benchmark.jsonl"),
                 "--checks", quick_or_whole(checks, f"{checks},{slower}")]
    report = Job(tmp_path / "job").start(*arguments, "--buckets", 2).finish().report()
    assert_same_report(report, measure(*arguments))
    assert by_id(report)["leakage.reference"]["verdict"] == "fail"
