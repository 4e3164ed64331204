"""Column statistics, drift, label rates and leaks through columns give the same report in parts as on one machine."""

import numpy
import pandas
import pytest
from scipy import stats

from support.mapreduce import Job, differences, measure_both_ways, write_parts
from support.measure import measure, write

CHECKS = ("stats.columns,stats.labels,drift.columns,drift.labels,splits.novel,bias.label_rate,leakage.time,"
          "leakage.preprocessing,leakage.order,leakage.index")


def people(seed, rows, first_id, shift=0):
    """Rows sorted by label, with columns of every type, ties and missing cells."""
    random = numpy.random.default_rng(seed)
    sex = random.choice(["f", "m", None], rows, p=[0.45, 0.45, 0.1])
    label = numpy.where(random.random(rows) < numpy.where(sex == "f", 0.15, 0.6) + shift / 4, "yes", "no")
    table = pandas.DataFrame({
        "label": numpy.where(random.random(rows) < 0.05, None, label),
        "sex": sex,
        "user": [f"u{number}" for number in random.zipf(1.5, rows) % 40],
        "income": numpy.where(random.random(rows) < 0.1, numpy.nan, random.normal(shift, 1, rows)),
        "visits": random.poisson(0.05 + shift, rows),
        "scaled": random.normal(shift, 3, rows),
        "city": [f"c{number + 8 * shift}" for number in random.integers(0, 16, rows)],
        "member": random.random(rows) < 0.3,
        "hash": [str(2**64 - 1 - int(number)) for number in random.integers(0, 50, rows)],
        "blob": [bytes([number, 255]) for number in random.integers(0, 9, rows)],
        "day": [f"2024-{month:02}-{month + 3:02}" for month in random.integers(1 + 5 * shift, 10, rows)],
        "sparse": numpy.where(numpy.arange(rows) % 9 == 0, 0.25, numpy.nan),
    }).sort_values("label", kind="stable", ignore_index=True)
    # In the first part, every code is a number.
    code = numpy.where(numpy.arange(rows) < rows // 4, "7", "x")
    return table.assign(id=first_id + numpy.arange(rows) // 2, code=code)


def classes():
    splits = {"train": people(1, 700, 0), "validation": people(2, 2, 5000), "test": people(3, 300, 340, shift=1)}
    splits["test"].loc[:11, "label"] = "maybe"
    scaled = pandas.concat(table["scaled"] for table in splits.values())
    for table in splits.values():
        table["scaled"] = (table["scaled"] - scaled.mean()) / scaled.std()
    options = ["--label", "label", "--id", "id", "--group", "user", "--time", "day", "--protected", "sex"]
    return splits | {"reference": people(4, 200, 0)}, ["--checks", CHECKS, *options]


def prices():
    def table(seed, rows, start):
        random = numpy.random.default_rng(seed)
        return pandas.DataFrame({
            "id": [f"{number:06}" for number in range(start, start + rows)],
            "price": (numpy.arange(start, start + rows) / 900 + random.normal(0, 1, rows)).round(3),
            "zeros": numpy.where(random.random(rows) < 0.95, 0, random.normal(0, 1e6, rows)),
            "timestamp": 1_700_000_000_000 + start + random.integers(0, 3500, rows),
        })

    return {"train": table(1, 3000, 0), "test": table(2, 1000, 3000)}, ["--checks", CHECKS, "--label", "price",
                                                                        "--id", "id"]


@pytest.mark.slow(release=True)
def test_classes_and_columns_of_every_type(tmp_path):
    splits, options = classes()
    checks, _ = measure_both_ways(tmp_path, splits, *options, parts=3, buckets=3)
    assert {name: check["verdict"] for name, check in checks.items()} == {
        "stats.columns": "warn", "stats.labels": "warn", "leakage.time": "fail", "leakage.preprocessing": "fail",
        "leakage.order": "pass", "leakage.index": "fail", "splits.novel": "fail", "drift.columns": "fail",
        "drift.labels": "fail", "bias.label_rate": "fail"}
    train = {column["name"]: column for column in checks["stats.columns"]["values"]["splits"][0]["columns"]}
    assert [train[name]["type"] for name in ("hash", "blob", "day", "code", "member")] == [
        "integer", "binary", "date", "category", "boolean"]
    assert {name: column["distinct"] for name, column in train.items()} == splits["train"].nunique().to_dict()
    assert train["income"]["quantiles"]["0.25"] == pytest.approx(splits["train"]["income"].quantile(0.25))
    assert {"income", "visits", "city"} <= {example["column"] for example in checks["drift.columns"]["examples"]}
    assert len(checks["stats.labels"]["values"]["groups"]) > 40
    assert {"income", "city"} <= {each["by"] for each in checks["bias.label_rate"]["values"]["columns"][0]["adjusted"]}


def test_a_continuous_label_is_ranked_across_buckets(tmp_path):
    splits, options = prices()
    checks, job = measure_both_ways(tmp_path, splits, *options, parts=2, buckets=4)
    before, after = splits["train"]["price"], splits["test"]["price"]
    drift = checks["drift.labels"]["values"]["pairs"][0]
    assert drift["statistic"] == pytest.approx(stats.ks_2samp(before, after).statistic)
    both = pandas.concat([before, after], ignore_index=True)
    assert drift["wasserstein"] == pytest.approx(stats.wasserstein_distance(before, after) / numpy.ptp(both))
    deciles = numpy.searchsorted(numpy.sort(both)[400::400], both, side="right")
    expected = stats.kruskal(*(numpy.flatnonzero(deciles == decile) for decile in range(10))).statistic
    assert checks["leakage.index"]["values"]["order"]["statistic"] == pytest.approx(expected)
    assert [checks[name]["verdict"] for name in ("leakage.order", "leakage.time")] == ["pass", "warn"]

    sizes = job.bytes_by_bucket()
    for channel in ("drift.labels.numbers", "leakage.index.ranks", "leakage.order.0"):
        assert len(sizes[channel]) == 4 and max(sizes[channel].values()) < 0.4 * sum(sizes[channel].values())
    # The zeros are combined before they are sent, so only the timestamps take 8 bytes a row.
    assert sum(sizes["drift.columns.numbers"].values()) < 10 * len(both)


@pytest.mark.slow
def test_row_order_is_that_of_the_files_when_parts_interleave(tmp_path):
    table = pandas.DataFrame({"label": [None if row % 11 == 0 else f"class {row // 7 % 30}" for row in range(400)]})
    options = ["--label", "label", "--checks", "leakage.order"]
    expected = measure("--train", write(table, tmp_path / "train.parquet"), *options)["checks"]
    table = table.assign(__quorum_file="train.parquet", __quorum_row=table.index)
    inputs = [write(table[start::2].reset_index(drop=True), tmp_path / f"{start}.parquet") for start in (0, 1)]
    job = Job(tmp_path / "job", inputs).start("--parts", "train=2", *options, "--buckets", 3).finish()
    assert not list(differences(job.report()["checks"], expected))
    assert expected[0]["verdict"] == "warn"


@pytest.mark.slow
def test_a_protected_column_with_too_many_groups_is_named(tmp_path):
    table = pandas.DataFrame({"label": [0, 1] * 5001, "person": range(10_002), "sex": ["f", "m"] * 5001})
    arguments = [*write_parts(tmp_path, {"train": table}, parts=1), "--label", "label", "--checks", "bias.label_rate"]
    job = Job(tmp_path / "job").start(*arguments, "--protected", "person", "--protected", "sex").finish()
    (check,) = job.report()["checks"]
    assert check["verdict"] == "fail"
    assert check["summary"].endswith("more than 10,000 groups are compared only on one machine: 'person'")
