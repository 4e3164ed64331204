"""`quorum consensus` on cells that are lists."""

import json

import pandas
import pytest

from support.consensus import COLUMNS, consensus, run, write


def votes(*cells: str) -> pandas.DataFrame:
    return pandas.DataFrame([("a", f"worker {n}", cell) for n, cell in enumerate(cells)], columns=COLUMNS)


def test_each_label_of_a_list_is_voted_on(tmp_path):
    labels, _ = consensus(votes('["joy", "love"]', "['joy', 'fear']", '["joy", "pride"]', "joy"), tmp_path)
    assert labels.loc["a", "label"] == '["joy"]'


def parts(*members: tuple, names: str = "start end label") -> list[dict]:
    return [dict(zip(names.split(), member, strict=True)) for member in members]


@pytest.mark.parametrize("answer", [
    lambda label: parts((0, 3, "x"), (9, 14, label), (21, 25, "x")),
    lambda label: parts((0, 60_000, "x"), (61_000, 62_000, label)),
    lambda label: parts((0, 1, "x"), (1, 2, label), (2, 3, "x"), names="from to label"),
    lambda label: [label],
], ids=["spans", "segments", "relations", "labels"])
def test_what_everybody_marked_gets_the_leading_label_and_does_not_settle(answer, tmp_path):
    labels, report = consensus(votes(*(json.dumps(answer(label)) for label in "cab")), tmp_path, "--policy", "2/3")
    assert json.loads(labels.loc["a", "label"]) == answer("a") and labels.loc["a", "support"] == 1
    assert (report["ties"], report["contested"]) == (1, 1)

    labels, report = consensus(votes(*(json.dumps(answer(label)) for label in "cabdb")), tmp_path)
    assert json.loads(labels.loc["a", "label"]) == answer("b") and labels.loc["a", "support"] == 2
    assert report["ties"] == 0


def test_paths_that_everybody_chose_differently_are_no_empty_list(tmp_path):
    labels, _ = consensus(votes('["b/x"]', '["a/x"]', '["c"]'), tmp_path, "--match", "path")
    assert labels.loc["a", "label"] == '["a"]'
    labels, _ = consensus(votes('["b/x"]', "[]", "[]"), tmp_path, "--match", "path")
    assert labels.loc["a", "label"] == "[]"


def test_a_damaged_list_is_not_taken_for_a_label(tmp_path):
    source = write(votes('["joy"]', '["joy", "fear"]', '["joy", "pri'), tmp_path / "votes.csv")
    assert "write a list of labels" in run(source, "--out", "-", expect=2).stderr


@pytest.mark.parametrize("classes", [
    [str(interval) for interval in pandas.cut([1, 20, 70], [0, 18, 65, 99], right=False)],
    ["[0.5, 2.0)", "[2.0, 3.5)", "[3.5, 5.0]"],
    ["[0,18]", "(18,65]", "(65,99]"],
    ["[0, 18]", "[19, 35]", "[36, 99]"],
    ["[0, 18]", "[19, 35]", "[36, inf]"],
    ["[-10, -1]", "[0, 0]", "[1, 10]"],
    ["[0, 999]", "[1,000, 4,999]", "[5,000, 9,999]"],
    ["[1]", "[2]", "[none]"],
], ids=str)
def test_classes_in_brackets_keep_their_names(classes, tmp_path):
    rows = [
        (f"task {task}", f"worker {worker}", classes[(task + (worker == 2)) % 3])
        for task in range(3) for worker in range(3)]
    labels, _ = consensus(pandas.DataFrame(rows, columns=COLUMNS), tmp_path)
    assert list(labels["label"]) == classes


def test_pairs_of_numbers_can_still_be_sets_of_labels(tmp_path):
    labels, _ = consensus(votes("[1, 2]", "[1, 3]", "[1, 4]"), tmp_path)
    assert labels.loc["a", "label"] == "[1]"

    source = write(votes("[1, 2]", "[2, 3]", "[3, 4]"), tmp_path / "votes.csv")
    assert "--kind multilabel reads them as lists" in run(source, "--out", "-").stderr
    assert '"[2,3]"' in run(source, "--out", "-", "--kind", "multilabel").stdout


def test_a_label_that_loses_its_last_zero_is_reported(tmp_path):
    source = write(votes("3.10", "3.10", "3.9"), tmp_path / "votes.csv")
    assert "such as '3.10' as '3.1'; --exact-labels keeps them" in run(source, "--out", "-").stderr
    assert "3.10" in run(source, "--out", "-", "--exact-labels").stdout
    source = write(votes("2.0", "2.0", "2.5"), tmp_path / "ratings.csv")
    assert "--exact-labels" not in run(source, "--out", "-").stderr
