"""A Parquet file's dictionaries and times give the report that their plain texts give."""

import random

import pyarrow
import pyarrow.parquet
import pytest

from support.measure import measure

ROWS = 10_000
CHECKS = "stats.columns,stats.labels,integrity.values,duplicates.exact,leakage.exact_overlap,splits.novel"


def categories(seed):
    chance = random.Random(seed)
    pools = {
        "kind": ["", None, "NA", "é", "a value of more than sixteen bytes", f"only in {seed}"],
        "amount": ["3", "3.0", "-4.5", "n/a", None],
        "town": [f"town {number}" for number in range(700)],
        "empty": [None],
    }
    columns = {name: chance.choices(pool, k=ROWS) for name, pool in pools.items()}
    # Each row group's dictionary is small enough to keep, but not both together.
    columns["batch"] = [f"b{row // 2}" for row in range(ROWS)]
    return pyarrow.table({name: pyarrow.array(cells, pyarrow.string()) for name, cells in columns.items()})


def report(folder, tables, *options, **writing):
    for name, table in zip(["train", "test"], tables, strict=True):
        pyarrow.parquet.write_table(table, folder / f"{name}.parquet", row_group_size=ROWS // 2, **writing)
    found = measure(folder, *options)
    return found["checks"], found["snapshot"]


def test_dictionaries(tmp_path):
    tables = [categories(1), categories(2)[:1000]]
    plain = report(tmp_path, tables, "--checks", CHECKS, use_dictionary=False)
    assert report(tmp_path, tables, "--checks", CHECKS) == plain


@pytest.mark.slow
@pytest.mark.parametrize("kind", [pyarrow.date32(), pyarrow.timestamp("ms"), pyarrow.timestamp("ns", "UTC")], ids=str)
def test_times(kind, tmp_path):
    chance = random.Random(3)
    limit = 30_000 if kind == pyarrow.date32() else 10 ** {"ms": 12, "ns": 18}[kind.unit]
    times = pyarrow.array([None, 0, *(chance.randrange(-limit, limit) for _ in range(300))], kind)

    def snapshot(column):
        return report(tmp_path, [pyarrow.table({"value": column})] * 2, "--checks", "stats.columns")[1]

    assert snapshot(times) == snapshot(times.cast(pyarrow.string()))


@pytest.mark.slow
def test_a_baseline_is_the_same_with_and_without_profiles(tmp_path):
    chance = random.Random(4)
    ends = [float("inf"), -float("inf"), None, 0.0, -0.0]
    table = pyarrow.table({"real": ends + [chance.gauss(0, 9) for _ in range(2000)],
                           "whole": [chance.randrange(-9, 200) for _ in range(2005)]})
    sorted_once, tallied = (report(tmp_path, [table] * 2, "--checks", name)[1]
                            for name in ["stats.columns", "duplicates.exact"])
    assert sorted_once == tallied
