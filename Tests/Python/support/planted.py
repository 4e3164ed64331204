"""Sound examples, and an assertion that a report finds the planted rows and nothing else."""

import csv
from random import Random

from support.measure import measure
from support.shapes import save
from support.sound_datasets import words


def exchange(random):
    """A question, and an answer that takes up some of its words."""
    question = words(random, 9, 18)
    answer = words(random, 8, 25) + random.sample(question, 6)
    random.shuffle(answer)
    return " ".join(question).capitalize() + "?", " ".join(answer).capitalize() + "."


def completions(count, seed=0):
    random = Random(seed)
    return [dict(zip(("prompt", "completion"), exchange(random), strict=True)) for _ in range(count)]


def dataset(folder, suffix=".jsonl", **splits):
    for name, rows in splits.items():
        save(rows, folder / "data" / f"{name}{suffix}")
    return folder / "data"


def problems(*arguments):
    """Those that are not minor."""
    return [problem for problem in measure(*arguments)["problems"] if problem["severity"] != "minor"]


def only_problem(data, check, planted, *options, slack=0):
    """Runs all checks. One problem must result, in which `check` flags the planted rows, give or take `slack`."""
    found = problems(data, *options, "--rows", data.parent / "rows")
    assert [check in problem["checks"] for problem in found] == [True], [problem["statement"] for problem in found]
    lines = csv.DictReader((data.parent / "rows" / f"{check}.csv").read_text().splitlines())
    assert len({int(line["position"]) for line in lines} ^ set(planted)) <= slack
    return found[0]
