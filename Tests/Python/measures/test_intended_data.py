"""Data that is built to look like a fault raises no alarm, and the fault itself still does."""

from random import Random

import pytest

from support.measure import measure
from support.shapes import save, split_options
from support.sound_datasets import words


def check(rows, name, folder):
    return measure(save(rows, folder / "a.jsonl"), "--checks", name)["checks"][0]


def windows(template="{}"):
    random = Random(1)
    text = [" ".join(words(random, 10, 16)) + "." for _ in range(401)]
    return [{"prompt": template.format(text[row]), "completion": text[row + 1]} for row in range(400)]


@pytest.mark.parametrize("template", ["{}", "Continue this text: {} What follows?"])
@pytest.mark.parametrize("step", [1, -1])
def test_sliding_windows_are_not_shifted_targets(template, step, tmp_path):
    assert check(windows(template)[::step], "labels.alignment", tmp_path)["verdict"] != "fail"


def test_shifted_answers_that_quote_their_prompts_still_fail(tmp_path):
    random = Random(1)
    prompts = [words(random, 24, 30) for _ in range(401)]
    rows = [{"prompt": " ".join(prompts[row]), "completion": " ".join(prompts[row + 1][8:18])} for row in range(400)]
    assert check(rows, "labels.alignment", tmp_path)["verdict"] == "fail"


@pytest.mark.parametrize("odd, verdict", [("C-H", "pass"), ("c+h", "warn")])
def test_values_that_differ_in_punctuation_are_no_spelling_variants(odd, verdict, tmp_path):
    rows = [{"bond": odd if row % 20 == 0 else ["C+H", "N+O"][row % 2], "length": row % 17} for row in range(100)]
    assert check(rows, "integrity.values", tmp_path)["verdict"] == verdict


def test_a_target_of_tags_is_no_column_of_classes(tmp_path):
    """Most sentences have no entity, so their lists of tags repeat as classes do."""
    random = Random(1)

    def sentences(count):
        tokens = [words(random, 8, 20) for _ in range(count)]
        return [{"tokens": each, "tags": random.choices(["O", "B-X"], [40, 1], k=len(each))} for each in tokens]

    report = measure(*split_options(tmp_path, sentences(600), sentences(400)), "--input", "tokens", "--target", "tags")
    assert report["settings"]["examples"]["shape"] == "tokens"
    assert not {"splits.novel", "stats.labels"} & {problem["id"] for problem in report["problems"]}
