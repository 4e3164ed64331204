"""The checks that need a model or a sample, and n-gram contamination, give the same findings in parts."""

import numpy
import pandas
import pytest

from support.mapreduce import measure_both_ways
from support.run_size import quick_or_whole


def table(seed, rows, leak=1.0):
    generator = numpy.random.default_rng(seed)
    label = generator.choice(["cat", "dog", "fox"], rows, p=[0.5, 0.3, 0.2])
    frame = pandas.DataFrame({
        "size": generator.normal(size=rows),
        "weight": numpy.where(generator.random(rows) < 0.1, numpy.nan, generator.normal(size=rows)),
        "desk": numpy.where(generator.random(rows) < leak, numpy.char.upper(label), "NONE"),
        "floor": generator.integers(0, 5, rows),
        "label": numpy.where(generator.random(rows) < 0.02, None, label),
    })
    frame["copy"] = frame["size"]
    frame["storey"] = "storey " + frame["floor"].astype(str)
    for name in ("cat", "dog", "fox"):
        frame[f"p_{name}"] = numpy.where(numpy.roll(label, 1) == name, 0.8, 0.1)
    return frame


@pytest.mark.slow(release=True)
def test_models_on_a_table(tmp_path):
    train = table(1, 4500)
    train.loc[77, ["size", "copy", "weight"]] = 500.0
    test = table(2, 900, leak=0.1).assign(size=lambda frame: frame["size"] + 3)
    reference = table(3, 100).drop(columns="copy")
    splits = {"train": pandas.concat([train, train[:300]]), "test": test, "reference": reference}
    checks, _ = measure_both_ways(
        tmp_path, splits, "--label", "label", "--probabilities", "p_", "--checks",
        "leakage.target,pairs.correlation,integrity.outliers,drift.multivariate", parts=2, buckets=2)
    assert checks["leakage.target"]["verdict"] == "fail"
    assert [change["feature"] for change in checks["leakage.target"]["values"]["changes"]] == ["desk"]
    assert checks["pairs.correlation"]["values"]["identical"] == [["size", "copy"]]
    assert checks["pairs.correlation"]["values"]["recoded"] == [["floor", "storey"]]
    assert {example["row"] for example in checks["integrity.outliers"]["examples"]} >= {77}
    # The training split is larger than the classifier's sample.
    pair = checks["drift.multivariate"]["values"]["pairs"][0]
    assert (checks["drift.multivariate"]["verdict"], pair["rows"], pair["of_rows"]) == ("fail", 4900, 5700)


def test_label_errors(tmp_path):
    """Every later task decodes this check's result, which grows with the rows, so it gets a job of its own."""
    train = table(1, quick_or_whole(600, 4500))
    splits = {"train": pandas.concat([train, train[:300]]), "test": table(2, quick_or_whole(200, 900), leak=0.1)}
    checks, _ = measure_both_ways(
        tmp_path, splits, "--label", "label", "--probabilities", "p_", "--checks", "labels.errors", parts=2, buckets=2)
    assert checks["labels.errors"]["verdict"] == "fail"


@pytest.mark.slow(release=True)
def test_a_continuous_label(tmp_path):
    def prices(seed, rows, noise):
        generator = numpy.random.default_rng(seed)
        price = generator.lognormal(size=rows)
        return pandas.DataFrame({"tax": price * 0.2 + generator.normal(0, noise, rows), "price": price})

    splits = {"train": prices(1, 1200, noise=0), "test": prices(2, 700, noise=1)}
    checks, _ = measure_both_ways(tmp_path, splits, "--label", "price", "--checks", "leakage.target", parts=2)
    values = checks["leakage.target"]["values"]
    assert (checks["leakage.target"]["verdict"], values["label_kind"], len(values["changes"])) == ("fail", "number", 1)


@pytest.mark.slow(release=True)
def test_shared_passages(tmp_path):
    generator = numpy.random.default_rng(4)

    def text(words):
        return " ".join(f"w{number}" for number in generator.integers(0, 3000, words))

    prompt = text(30)
    train = [f"{prompt} {text(80)}" for _ in range(150)] + [None, ""] + ["the same text " * 9] * 2000
    quoted = [" ".join(train[row].split()[40:40 + words]) for row, words in ((3, 60), (120, 20), (149, 55))]
    test = [f"{prompt} {text(40)}" for _ in range(40)] + [f"{text(9)} {quote}" for quote in quoted] + [train[8]] * 4
    splits = {"train": train, "test": test, "reference": [text(9), text(10), train[140]]}
    checks, job = measure_both_ways(
        tmp_path, {name: pandas.DataFrame({"text": texts}) for name, texts in splits.items()}, "--text", "text",
        "--checks", "leakage.ngram,stats.zipf", parts=2)
    pairs = {(pair["from"], pair["in"]): pair for pair in checks["leakage.ngram"]["values"]["pairs"]}
    assert (pairs["test", "train"]["rows"], pairs["test", "train"]["span_rows"]) == (7, 6)
    assert pairs["train", "reference"]["rows"] >= 1
    assert checks["stats.zipf"]["verdict"] != "skipped"
    # The 2,000 copies travel as one text.
    assert sum(job.bytes_by_bucket()["ngram.texts.0"].values()) < 110_000
