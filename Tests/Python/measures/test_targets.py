"""What `labels.alignment` and `leakage.shortcuts` name, and the sound data that they must leave alone."""

from dataclasses import replace
from random import Random

import pytest

from planted_faults.injectors import edited_everywhere, shifted
from support.mapreduce import Job, assert_same_report
from support.measure import measure
from support.program import quorum_binary
from support.sound_datasets import classes, groups, numbers, pairs, preferences, series, texts


def alarm(data, folder, check):
    return data.measure(quorum_binary(), folder, "--checks", check).get(check)


@pytest.mark.parametrize("generate, offset", [(texts, 1), (numbers, -2), (pairs, 3)])
def test_a_shift_is_named_with_its_rows_and_offset(generate, offset, tmp_path):
    data = generate(Random(1))
    [found] = alarm(shifted(data, 150, offset), tmp_path, "labels.alignment")["findings"]
    [stretch] = found["values"]["parts"]
    assert (found["splits"], stretch["offset"], found["column"]) == (["train"], offset, data.target)
    assert abs(stretch["first_row"] - 150) < 25 and len(data.train) - stretch["last_row"] < 25


def with_shuffled_targets(data, split):
    rows = getattr(data, split)
    sources = Random(2).sample(rows, len(rows))
    return replace(
        data, **{split: [row | {data.target: source[data.target]} for row, source in zip(rows, sources, strict=True)]})


@pytest.mark.slow_variants
@pytest.mark.parametrize("split", ["train", "test"])
@pytest.mark.parametrize("generate, check", [
    (numbers, "labels.baseline"), (texts, "labels.baseline"), (pairs, "labels.alignment"),
    (preferences, "labels.alignment"),
])
def test_a_split_with_shuffled_targets_fails(generate, check, split, tmp_path):
    [found] = alarm(with_shuffled_targets(generate(Random(1)), split), tmp_path, check)["findings"]
    assert (found["kind"], found["splits"], found["verdict"]) == ("unrelated", [split], "fail")


@pytest.mark.slow
def test_examples_show_the_text_that_does_not_belong(tmp_path):
    data = pairs(Random(1))
    for faulty in (with_shuffled_targets(data, "train"), shifted(data, 150, 1)):
        example = alarm(faulty, tmp_path, "labels.alignment")["examples"][0]
        assert example["target"][:20] == faulty.train[example["row"]]["rendering"][:20]


def test_texts_that_are_shuffled_in_every_split_warn(tmp_path):
    data = pairs(Random(1))
    data = with_shuffled_targets(replace(data, train=data.rows + pairs(Random(2)).rows), "train")
    assert alarm(with_shuffled_targets(data, "test"), tmp_path, "labels.alignment")["verdict"] == "warn"


def test_yesterdays_target_as_a_feature_is_no_shift(tmp_path):
    random = Random(1)
    data = edited_everywhere(numbers(random), "outcome", lambda _: f"{random.gauss(0, 1):.3f}")
    rows = [row | {"fee": before["outcome"]} for before, row in zip(data.rows, data.rows[1:], strict=False)]
    lagged = replace(data, train=rows[:640], test=rows[640:])
    assert alarm(lagged, tmp_path, "labels.alignment") is None


def test_a_shift_is_found_in_a_series(tmp_path):
    data = shifted(replace(series(Random(1)), time=None), 360, 2)
    assert alarm(data, tmp_path, "labels.alignment")["verdict"] == "fail"


def test_the_turns_of_a_dialogue_are_no_shift(tmp_path):
    data = pairs(Random(1))
    turns = [row["source"] for row in data.rows]
    rows = [{"source": turn, "rendering": reply} for turn, reply in zip(turns, turns[1:], strict=False)]
    assert alarm(replace(data, train=rows[:320], test=rows[320:]), tmp_path, "labels.alignment") is None


def test_a_label_that_two_columns_decide_together_is_learnable(tmp_path):
    data = edited_everywhere(
        classes(Random(1)), "outcome", lambda row: (int(row["age"]) > 49) != (int(row["visits"]) > 20))
    assert alarm(data, tmp_path, "labels.baseline") is None


def test_a_formula_names_only_the_columns_that_it_needs(tmp_path):
    data = edited_everywhere(
        numbers(Random(1)), "outcome", lambda row: round(float(row["balance"]) * 100 / int(row["age"])))
    [found] = alarm(data, tmp_path, "leakage.shortcuts")["findings"]
    assert (found["values"]["form"], found["values"]["columns"]) == ("product", ["age", "balance"])


def test_an_answer_among_listed_options_is_no_echo(tmp_path):
    random = Random(1)
    data = texts(random)
    labels = sorted({row["label"] for row in data.rows})
    listed = edited_everywhere(
        data, "text", lambda row: f"{row['text']} Options: {' or '.join(random.sample(labels, 3))}")
    assert alarm(listed, tmp_path, "leakage.shortcuts") is None


def test_one_of_several_strong_measurements_is_no_leak_but_a_lone_one_is(tmp_path):
    random = Random(1)

    def measurement(row):
        return f"{random.gauss(row['outcome'] == 'left', 0.3):.3f}"

    data = edited_everywhere(classes(random), "width", measurement)
    assert "'width'" in alarm(data, tmp_path, "leakage.target")["summary"]
    data = edited_everywhere(edited_everywhere(data, "height", measurement), "depth", measurement)
    assert alarm(data, tmp_path, "leakage.target") is None


@pytest.mark.slow
def test_related_features_warn_only_if_one_is_the_target(tmp_path):
    data = edited_everywhere(numbers(Random(1)), "yearly_fee", lambda row: 12 * float(row["fee"]))
    assert alarm(data, tmp_path, "pairs.correlation") is None
    leaking = edited_everywhere(data, "tax", lambda row: float(row["outcome"]) / 5)
    assert "'tax'" in alarm(leaking, tmp_path, "pairs.correlation")["summary"]


@pytest.mark.slow
@pytest.mark.parametrize("generate", [groups, pairs])
def test_a_job_in_parts_gives_the_same_findings(generate, tmp_path):
    data = shifted(generate(Random(1)), 100, 1)
    data = replace(data, train=data.train + data.test[:20])
    _, *roles = data.write(tmp_path)
    arguments = [
        "--train", tmp_path / "train.csv", "--test", tmp_path / "test.csv", *roles, "--checks",
        "labels.alignment,labels.baseline,leakage.shortcuts,leakage.neighbours,leakage.group,splits,"
        "integrity.examples,integrity.series,integrity.values,integrity.numbers,integrity.texts,integrity.outliers,"
        "drift.columns,drift.labels,drift.vocabulary,drift.multivariate",
    ]
    report = Job(tmp_path / "job").start(*arguments, "--buckets", 2).finish().report()
    assert_same_report(report, measure(*arguments))
    assert report["verdict"] == "fail"
