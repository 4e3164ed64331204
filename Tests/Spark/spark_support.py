"""Data for the Spark tests, and failures on executors."""

import os
import random
from contextlib import contextmanager

import pandas

from support.python_package import PROGRAM


def reviews(seed, rows):
    generator = random.Random(seed)
    words = [f"w{number}" for number in range(3000)]
    weights = [1 / rank for rank in range(1, 3001)]
    return pandas.DataFrame({
        "text": [" ".join(generator.choices(words, weights, k=30)) for _ in range(rows)],
        "user": [f"u{generator.randrange(200)}" for _ in range(rows)],
        "price": [round(generator.lognormvariate(3, 1), 2) for _ in range(rows)],
        "label": [generator.choice(["good", "bad"]) for _ in range(rows)],
    })


def leaky_splits():
    """Train has duplicates, and test has copies and near copies of train."""
    train, test = reviews(1, 600), reviews(2, 200)
    near = train[100:110].assign(text=lambda rows: rows["text"] + " indeed")
    return {
        "train": pandas.concat([train, train[:15]], ignore_index=True),
        "test": pandas.concat([test[:100], train[50:70], near, test[100:]], ignore_index=True),
    }


def stored_rdds(spark):
    return set(spark.sparkContext._jsc.getPersistentRDDs())


@contextmanager
def failing(spark, folder, arguments: str, times: int = 1):
    """On executors, the first runs of the program whose arguments match a shell pattern die as if out of memory.

    Yields a function that tells whether that has happened.
    """
    script = folder / "quorum"
    script.write_text(
        f'#!/bin/sh\ncase "$*" in {arguments}) for run in $(seq {times}); do\n'
        f'    if mkdir "{folder}/failed-$run" 2>/dev/null; then kill -KILL $$; fi\n'
        f'done ;; esac\nexec "{PROGRAM}" "$@"\n'
    )
    script.chmod(0o755)
    # Spark starts other Python workers for tasks with other variables.
    spark.sparkContext.environment["QUORUM_BIN"] = os.fspath(script)
    try:
        yield (folder / "failed-1").exists
    finally:
        del spark.sparkContext.environment["QUORUM_BIN"]
