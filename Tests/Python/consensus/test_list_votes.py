"""`quorum consensus` on cells that are lists."""

import pandas

from support.consensus import COLUMNS, consensus, run, write


def votes(*cells: str) -> pandas.DataFrame:
    return pandas.DataFrame([("a", f"worker {n}", cell) for n, cell in enumerate(cells)], columns=COLUMNS)


def test_each_label_of_a_list_is_voted_on(tmp_path):
    labels, _ = consensus(votes('["joy", "love"]', "['joy', 'fear']", '["joy", "pride"]', "joy"), tmp_path)
    assert labels.loc["a", "label"] == '["joy"]'


def test_a_damaged_list_is_not_taken_for_a_label(tmp_path):
    source = write(votes('["joy"]', '["joy", "fear"]', '["joy", "pri'), tmp_path / "votes.csv")
    assert "write a list of labels" in run(source, "--out", "-", expect=2).stderr
