"""Each finding of a leakage check states its own place and size."""

from random import Random

import pytest

from support.edited_copies import sentences
from support.measure import measure
from support.planted import dataset
from support.shapes import by_id


def summary(check, *arguments):
    return by_id(measure(*arguments, "--checks", check))[check]["summary"]


@pytest.mark.parametrize("check", ["leakage.exact_overlap", "leakage.near_overlap", "leakage.ngram"])
def test_each_pair_of_splits_has_its_own_statement(tmp_path, check):
    rows = [{"text": text} for text in sentences(Random(1), 130, 20, 30)]
    data = dataset(tmp_path, train=rows[:80], validation=rows[:3] + rows[80:97], test=rows[3:12] + rows[100:])
    found = summary(check, data)
    assert 0 == found.index("9 of 39 test") < found.index("3 of 20 validation")


def test_each_leaking_column_has_its_own_statement(tmp_path):
    labels = Random(1).choices(["kept", "lost"], k=120)
    rows = [{"refund": label == "lost", "desk": label[0], "label": label} for label in labels]
    found = summary("leakage.target", dataset(tmp_path, train=rows))
    assert "'refund' alone predicts" in found and "'desk' alone predicts" in found


def test_a_shared_group_is_named_unless_examples_are_off_and_personal_data_is_masked(tmp_path):
    def data(author):
        rows = [{"text": text, "author": author} for text in sentences(Random(1), 20)]
        return dataset(tmp_path, train=rows[:15], test=rows[15:]), "--group", "author"

    assert "'Quillon'" in summary("leakage.group", *data("Quillon"))
    assert "Quillon" not in summary("leakage.group", *data("Quillon"), "--examples", "0")
    assert "quillon@example.com" not in summary("leakage.group", *data("quillon@example.com"))
