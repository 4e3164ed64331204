"""The interface of `quorum mapreduce`: rounds, retries, merging in a tree, and its errors."""

import random

import pandas

from mapreduce_support import measure_both_ways


def reviews(seed, rows):
    generator = random.Random(seed)
    words = [f"w{number}" for number in range(5000)]
    weights = [1 / rank for rank in range(1, 5001)]
    return pandas.DataFrame({
        "text": [" ".join(generator.choices(words, weights, k=12)) for _ in range(rows)],
        "user": [f"u{generator.randrange(200)}" for _ in range(rows)],
        "label": [generator.choice(["good", "bad"]) for _ in range(rows)],
    })


def test_a_loop_over_parts_gives_the_report_of_one_machine(tmp_path):
    splits = {"train": reviews(1, 1500), "test": reviews(2, 400)}
    checks, _ = measure_both_ways(tmp_path, splits, "--checks", "leakage.group,stats.zipf")
    assert checks["leakage.group"]["verdict"] == "warn"
    assert checks["stats.zipf"]["verdict"] == "pass"
