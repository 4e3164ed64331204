"""duplicates.exact, leakage.exact_overlap and leakage.oversampling give the same report in parts."""

import numpy
import pandas
import pytest

from support.mapreduce import measure_both_ways

CHECKS = "--checks", "duplicates.exact,leakage.exact_overlap,leakage.oversampling"


def pair(check, variant, source="test", other="train"):
    return next(entry for entry in check["values"]["pairs"]
                if (entry["from"], entry["in"], entry["variant"]) == (source, other, variant))


def split(table, rng, **shares):
    names = rng.choice(list(shares), len(table), p=list(shares.values()))
    order = rng.permutation(len(table))
    return {name: table.iloc[order[names == name]] for name in shares}


def test_texts_with_copies_conflicts_and_an_oversampled_class(tmp_path):
    rng = numpy.random.default_rng(1)
    words = [f"word{number}" for number in range(500)]
    table = pandas.DataFrame({"id": range(640), "text": [" ".join(rng.choice(words, 9)) for _ in range(640)],
                              "label": ["a", "b"] * 300 + ["rare"] * 40})
    table = pandas.concat([
        table, *[table[600:]] * 5, table[:30].assign(text=table.text[:30].str.upper(), id=range(1000, 1030)),
        table[30:50].assign(label="b"), table[50:60].assign(label=None), table[:4].assign(text=None, label=None),
    ])
    splits = split(table, rng, train=0.6, validation=0.2, test=0.2)
    splits["validation"] = splits["validation"][:1]
    checks, _ = measure_both_ways(tmp_path, splits, *CHECKS, "--label", "label", "--id", "id", parts=2, buckets=2)
    duplicates, overlap = checks["duplicates.exact"], checks["leakage.exact_overlap"]
    assert duplicates["verdict"] == overlap["verdict"] == "fail"
    assert duplicates["examples"][0]["times"] == splits["train"].value_counts(["text", "label"]).max()
    assert pair(overlap, "normalised")["rows"] > pair(overlap, "raw")["rows"] == pair(overlap, "raw")["same_id"] > 0
    assert pair(overlap, "features")["conflicting_labels"] > 0
    assert len(overlap["examples"]) == 10
    assert [example["class"] for example in checks["leakage.oversampling"]["examples"][:1]] == ["rare"]


@pytest.mark.slow(release=True)
def test_rounded_copies_are_found_across_the_borders_of_buckets(tmp_path):
    rng = numpy.random.default_rng(2)
    rows = 5000
    table = pandas.DataFrame({
        "x": rng.normal(size=rows), "stamp": 1.7e9 + rng.uniform(0, 1e6, rows),
        "sparse": numpy.where(rng.random(rows) < 0.8, rng.choice([0.0, -0.0, numpy.nan, numpy.inf], rows),
                              rng.lognormal(size=rows)),
        "town": rng.choice(["p", "q", None], rows), "street": rng.choice(["s", "m", None], rows),
    })
    copies = table[:1500].astype({"x": "float32", "stamp": "float32"}).astype({"x": float, "stamp": float})
    copies["x"] += rng.uniform(-1e-5, 1e-5, len(copies))
    splits = {"train": table[:4000], "test": pandas.concat([table[4000:], copies, copies[:9], table[1500:1510]])}
    checks, _ = measure_both_ways(tmp_path, splits, *CHECKS, "--label", "street", parts=1, buckets=2)
    overlap = checks["leakage.exact_overlap"]
    assert overlap["verdict"] == "fail"
    assert 700 < pair(overlap, "tolerance")["rows"] < 1400
    assert pair(overlap, "tolerance")["by_chance"] > 0
    assert {example["variant"] for example in overlap["examples"]} == {"tolerance"}


@pytest.mark.slow(release=True)
def test_chance_matches_and_a_frequent_input_with_many_labels(tmp_path):
    rng = numpy.random.default_rng(3)
    rows = 6000
    table = pandas.DataFrame({
        "id": range(rows), "age": rng.integers(18, 90, rows), "town": rng.choice(list("abcdefghAB"), rows),
        "rooms": rng.integers(1, 9, rows), "price": rng.integers(100, 5000, rows),
    })
    table.loc[:2999, ["age", "town", "rooms"]] = 0, "", 0
    checks, job = measure_both_ways(tmp_path, split(table, rng, train=0.7, test=0.3), *CHECKS, "--label", "price",
                                    "--id", "id", parts=2, buckets=2)
    features = pair(checks["leakage.exact_overlap"], "features")
    assert features["by_chance"] > 0
    assert 0 < features["conflicting_labels"] < features["rows"]
    for channel, sizes in job.bytes_by_bucket().items():
        if channel.startswith("row_groups"):
            assert max(sizes.values()) < 1.2 * min(sizes.values()), channel
