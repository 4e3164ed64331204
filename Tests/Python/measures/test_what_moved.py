"""Findings about drift and labels say what moved, and tell a change of unit from a shift."""

from random import Random

import pytest

from support.measure import measure
from support.shapes import by_id, save, split_options


def compared(folder, train, test, checks, column="value"):
    """Returns the results by check for two splits with these cells in one column."""
    random = Random(0)
    splits = [[{column: cell, "other": random.random()} for cell in cells] for cells in (train, test)]
    return by_id(measure(*split_options(folder, *splits), "--checks", checks))


def drift(folder, train, test):
    return compared(folder, train, test, "drift.columns")["drift.columns"]


def kinds(check):
    return [finding["kind"] for finding in check["findings"] if finding["verdict"] != "pass"]


def charges(count, seed):
    """Returns amounts that reach down to zero, so that a tenth of each lies within their range."""
    random = Random(seed)
    return [0 if random.random() < 0.3 else random.uniform(0, 5000) for _ in range(count)]


def test_renamed_label_is_named_with_the_label_it_replaces(tmp_path):
    found = compared(
        tmp_path, ["yes", "no", "Unknown"] * 100, ["yes", "no", "Uncertain"] * 40, "splits.novel,drift.labels", "label")
    novel = found["splits.novel"]
    assert "missing from train: 'Uncertain', in 40 rows, while test lacks 'Unknown'" in novel["summary"]
    assert "two names for one label" in novel["advice"]
    assert (novel["cause"], found["drift.labels"]["cause"]) == (None, "splits.novel")


@pytest.mark.slow
def test_labels_that_test_lacks_by_chance_are_not_called_renamed(tmp_path):
    train = ["yes", "no"] * 200 + ["odd", "rare"]
    novel = compared(tmp_path, train, ["yes", "no"] * 20 + ["new"] * 10, "splits.novel", "label")["splits.novel"]
    assert "'new'" in novel["summary"] and "lacks" not in novel["summary"] and "two names" not in novel["advice"]


@pytest.mark.slow
def test_label_shift_names_the_label_and_its_shares(tmp_path):
    found = compared(tmp_path, list("abcd") * 100, list("aaaaaaabcd") * 20, "splits.novel,drift.labels", "label")
    assert "'label' is 'a' in 70.0 % of test, against 25.0 % of train" in found["drift.labels"]["summary"]
    assert "'a' has 70.0 % of test, against 25.0 % of train" in found["splits.novel"]["summary"]


@pytest.mark.slow
@pytest.mark.parametrize(("test", "statement"), [
    (range(30, 131), "'value' is higher in test: its median is 80, against 50 in train"),
    ([number - 20.25 for number in range(101)], "'value' is lower in test: its median is 29.8, against 50.0 in train"),
    ([*range(101), *[None] * 101], "'value' is empty in 50.0 % of test, against 0.0 % of train"),
    ([45, 55, 55, 55, 55], "'value' is 50.0 – 60.0 in 80.0 % of test, against 9.9 % of train"),
])
def test_column_shift_is_stated_in_plain_words(test, statement, tmp_path):
    cells = list(test)
    found = drift(tmp_path, list(range(101)) * 4, cells * (1 + 300 // len(cells)))
    assert found["summary"].startswith(statement) and kinds(found) == [None]


@pytest.mark.slow
def test_smaller_unit_within_the_range_of_train_is_another_scale(tmp_path):
    found = drift(tmp_path, charges(800, 1), [value / 10 for value in charges(200, 2)])
    assert kinds(found) == ["scale"] and "times smaller" in found["summary"]


@pytest.mark.slow
@pytest.mark.parametrize("change", [lambda value: value / 2, lambda value: 5000 * (value / 5000) ** 6])
def test_moderate_shift_or_another_shape_is_no_other_scale(change, tmp_path):
    assert kinds(drift(tmp_path, charges(800, 1), [change(value) for value in charges(200, 2)])) == [None]


@pytest.mark.slow
def test_few_small_values_are_no_other_scale(tmp_path):
    few = [0] * 190 + [100 * step for step in range(1, 11)]
    assert "scale" not in kinds(drift(tmp_path, [0] * 190 + [500 * step for step in range(1, 11)], few))


@pytest.mark.slow
@pytest.mark.parametrize(("repeats", "expected"), [(1, ["missing"]), (4, ["missing", "imbalance"])])
def test_free_form_target_has_no_class_imbalance_but_rare_classes_have(repeats, expected, tmp_path):
    answers = ["none"] * 90 + [f"answer {number}" for number in range(120)] * repeats + [None]
    data = save([{"weight": row % 17, "answer": answer} for row, answer in enumerate(answers)], tmp_path / "data.jsonl")
    assert kinds(by_id(measure(data, "--label", "answer", "--checks", "stats.labels"))["stats.labels"]) == expected
