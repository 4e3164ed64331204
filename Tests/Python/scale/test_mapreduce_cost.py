"""What a job saves: passes over the data, and texts that need not be sent."""

import numpy
import pandas
import pytest

from support.mapreduce import measure_both_ways


def documents(seed, count, words=60):
    numbers = numpy.random.default_rng(seed).integers(0, 3000, (count, words))
    return [" ".join(f"w{number}" for number in row) for row in numbers]


def sent(job, channel):
    return sum(job.bytes_by_bucket()[channel].values())


def test_only_texts_that_may_match_are_sent(tmp_path):
    train, test = documents(1, 1500), documents(2, 100)
    # Passages of exactly 13 words from every position, and some of 12, which do not count.
    for row in range(60):
        start, length = row % 48, 13 if row < 48 else 12
        test[row] += " and " + " ".join(train[25 * row].split()[start:start + length])
    train += [train[25]] * 40 + [train[400], None]
    splits = {"train": pandas.DataFrame({"text": train}), "test": pandas.DataFrame({"text": test})}
    checks, job = measure_both_ways(tmp_path, splits, "--checks", "leakage.ngram,stats.columns", parts=2, buckets=2)

    assert [(pair["n"], pair["rows"]) for pair in checks["leakage.ngram"]["values"]["pairs"]] == [(13, 89), (13, 48)]
    size = sum(len(text) for text in train if text)
    assert sent(job, "ngram.texts.0") < size / 10 and sent(job, "profiles.texts.0.text") < size / 10


@pytest.mark.slow
def test_samples_and_sorted_numbers_share_a_pass(tmp_path):
    numbers = numpy.random.default_rng(3).normal(size=(300, 2))
    table = pandas.DataFrame({"id": range(300), "size": numbers[:, 0].round(1), "label": numbers[:, 1] > 0})
    names = "stats.columns,pairs.correlation,leakage.index,leakage.target"
    checks, job = measure_both_ways(tmp_path, {"train": table}, "--checks", names, parts=2, buckets=2)

    assert "skipped" not in {check["verdict"] for check in checks.values()}
    assert sum(header["step"] == "map" for header in job.rounds) <= 4
