"""A repair is printed only where it works, and its result passes the check that asked for it."""

import csv
import json
import re
import shlex
import subprocess
from dataclasses import replace
from random import Random

import pytest

from planted_faults.injectors import (
    copied_rows,
    edited,
    edited_everywhere,
    future_rows,
    groups_in_both_splits,
    shuffled_series,
)
from support.measure import measure, run, run_clean
from support.program import REPOSITORY, quorum_binary
from support.shapes import by_id
from support.sound_datasets import classes, groups, pairs, series, texts

TIME = ["--time", "sold_on_day"]


def repair(output):
    found = re.search(r"Repair: quorum(.*)", output)
    return found and shlex.split(found[1])


def read(path):
    with open(path, newline="") as file:
        return list(csv.DictReader(file))


@pytest.mark.slow_variants
@pytest.mark.parametrize("generate, inject, check, options", [
    (classes, copied_rows, "leakage.exact_overlap", []),
    (pairs, copied_rows, "leakage.exact_overlap", []),
    (series, future_rows, "leakage.time", TIME),
    (groups, copied_rows, "leakage.group", ["--group", "nr"]),
])
def test_a_printed_repair_passes_its_check(generate, inject, check, options, tmp_path):
    _, *roles = arguments = inject(generate(Random(1)), Random(2)).write(tmp_path / "data")
    command = repair(run(*arguments, *options, "--checks", check, expect=(1,)).stdout)
    subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, check=True)
    assert by_id(measure(tmp_path / "clean", *roles, *options, "--checks", check))[check]["verdict"] == "pass"


@pytest.mark.slow_variants
@pytest.mark.parametrize("generate, inject, check, options", [
    (groups, groups_in_both_splits, "leakage.group", ["--group", "nr"]),
    (series, shuffled_series, "leakage.time", TIME),
])
def test_no_repair_is_printed_if_cleaning_would_refuse(generate, inject, check, options, tmp_path):
    arguments = [*inject(generate(Random(1)), Random(2)).write(tmp_path / "data"), *options]
    assert repair(run(*arguments, "--checks", check, expect=(1,)).stdout) is None
    assert "Split the data anew" in run_clean(*arguments, "--out", tmp_path / "clean", expect=(2,)).stderr
    files = [part for split in ("train", "test") for part in ("--train", tmp_path / f"data/{split}.csv")]
    run_clean(*files, *arguments[1:], "--out", tmp_path / "clean")
    assert by_id(measure(tmp_path / "clean", *arguments[1:], "--checks", check))[check]["verdict"] == "pass"


def test_groups_that_span_all_periods_are_refused_instead_of_emptying_a_split(tmp_path):
    random = Random(1)
    edited_everywhere(series(random), "shop", lambda _: random.randrange(20)).write(tmp_path)
    options = [*TIME, "--group", "shop", "--out", tmp_path / "clean"]
    assert "Divide either by time" in run_clean(tmp_path / "train.csv", *options, expect=(2,)).stderr
    assert not (tmp_path / "clean").exists()


def test_one_file_is_divided_by_its_time(tmp_path):
    data = series(Random(1))
    data.split_at_random(data.rows, Random(2)).write(tmp_path)
    run_clean(tmp_path / "train.csv", *TIME, "--out", tmp_path / "clean")
    splits = [read(tmp_path / f"clean/{split}.csv") for split in ("train", "validation", "test")]
    days = [sorted(row["sold_on_day"] for row in rows) for rows in splits]
    assert [len(own) for own in days] == [576, 72, 72]
    assert days[0][-1] < days[1][0] and days[1][-1] < days[2][0]


def test_labeled_rows_never_move_into_a_split_without_labels(tmp_path):
    data = texts(Random(1))
    long = " ".join(row["text"] for row in data.train[-3:])
    test = [{"text": text} for text in [long + " Thanks.", long + " Regards.", *(row["text"] for row in data.test)]]
    train = edited(data.train[:1], "text", lambda _: long) + data.train[1:-3]
    arguments = replace(data, train=train, test=test).write(tmp_path / "data")[:1]
    run_clean(*arguments, "--out", tmp_path / "clean")
    assert read(tmp_path / "clean/test.csv") == test
    assert len(read(tmp_path / "clean/train.csv")) == len(train) - 1
    assert "--keep test" in run(*arguments, "--checks", "leakage.near_overlap").stdout


def with_near_copies(test_label):
    """Test has edited copies of four training rows, and names one class as `test_label` does."""
    data = texts(Random(1))
    renamed = data.train[0]["label"]
    copies = [row | {"text": row["text"] + " again"} for row in data.train if row["label"] == renamed][:4]
    test = [row | {"label": test_label(renamed)} if row["label"] == renamed else row for row in data.test + copies]
    return replace(data, test=test)


@pytest.mark.slow
def test_the_printed_repair_leaves_held_out_rows_where_they_are(tmp_path):
    data = with_near_copies(lambda label: label)
    command = repair(run(*data.write(tmp_path / "data")).stdout)
    assert command[0] == "clean"
    subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, check=True)
    assert (tmp_path / "clean/test.csv").read_text() == (tmp_path / "data/test.csv").read_text()
    assert len(read(tmp_path / "clean/train.csv")) == len(data.train) - 4


@pytest.mark.slow
def test_no_repair_is_offered_while_a_failure_about_labels_stands(tmp_path):
    arguments = with_near_copies(lambda _: "renamed").write(tmp_path / "data")
    path = tmp_path / "report.json"
    assert repair(run(*arguments, "--json", path, expect=(1,)).stdout) is None
    assert {problem["repair"] for problem in json.loads(path.read_text())["problems"]} == {"leaves"}


@pytest.mark.slow
def test_a_shift_of_labels_that_is_only_an_observation_does_not_hide_the_repair(tmp_path):
    data = texts(Random(1))
    common = data.train[0]["label"]
    test = [row for index, row in enumerate(data.test) if row["label"] == common or index % 8 == 0]
    arguments = replace(data, test=test + data.train[:10]).write(tmp_path / "data")
    command = repair(run(*arguments, "--json", tmp_path / "report.json", expect=(1,)).stdout)
    assert by_id(json.loads((tmp_path / "report.json").read_text()))["drift.labels"]["verdict"] == "fail"
    subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, check=True)
    assert (tmp_path / "clean/test.csv").read_text() == (tmp_path / "data/test.csv").read_text()
    assert read(tmp_path / "clean/train.csv") == data.train[10:]


def test_the_repair_promises_nothing_about_a_held_out_split(tmp_path):
    data = texts(Random(1))
    arguments = replace(data, train=data.train + data.train[:80], test=data.test + data.test[:30]).write(tmp_path)
    only_test = replace(data, test=data.test + data.test[:30]).write(tmp_path / "other")
    problems = [measure(*each, "--checks", "duplicates.exact")["problems"][0] for each in (arguments, only_test)]
    assert [problem["repair"] for problem in problems] == ["reduces", "leaves"]


@pytest.mark.slow
def test_the_printed_repair_keeps_what_the_settings_accept(tmp_path):
    data = with_near_copies(lambda label: label)
    arguments = replace(data, train=data.train + data.train[-80:]).write(tmp_path / "data")
    (tmp_path / "quorum.yaml").write_text("accept:\n  - {problem: duplicates.rows, reason: Repeats are weights.}\n")
    command = repair(run(*arguments, "--settings", tmp_path / "quorum.yaml").stdout)
    subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, check=True)
    assert len(read(tmp_path / "clean/changes.csv")) == 4


def test_the_printed_repair_names_a_folder_that_does_not_exist(tmp_path):
    for taken in ("clean", "clean-2"):
        (tmp_path / taken).mkdir()
    command = [quorum_binary(), "measure", REPOSITORY / "examples/reviews.csv"]
    printed = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False).stdout
    assert "--keep test --out clean-3\n" in printed
