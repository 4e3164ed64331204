"""`quorum_data` takes arrays, lists of texts, folds and indexes."""

import numpy
import pandas
import pytest
from sklearn.model_selection import GroupKFold, KFold

from support.python_package import quorum_data
from support.shapes import examples

TEXTS = [row["text"] for row in examples("text", 60, 1)]
X = numpy.random.default_rng(1).normal(size=(60, 4))
Y = numpy.arange(60) % 3
EXACT = "leakage.exact_overlap"


@pytest.mark.parametrize("rows", [TEXTS, X, numpy.array(TEXTS)], ids=["texts", "numbers", "array of texts"])
def test_train_and_test_with_labels(rows):
    train, test = rows[:45], rows[40:]
    for report in (quorum_data.measure(train, test, y=(Y[:45], Y[40:]), checks=EXACT),
                   quorum_data.measure((train, Y[:45]), (test, Y[40:]), checks=EXACT)):
        assert report[EXACT].summary == "5 of 20 test rows are also in train"
        assert list(report[EXACT].surplus["y"]) == list(Y[40:45])


def test_mistakes_are_named():
    with pytest.raises(ValueError, match="59 values for 'y', but 60 rows"):
        quorum_data.measure(X, y=Y[1:])
    with pytest.raises(ValueError, match="y_train, y_test"):
        quorum_data.measure(X, X, y=Y)
    with pytest.raises(quorum_data.CommandError, match=r"missing\.csv"):
        quorum_data.measure(train=["missing.csv"], test=TEXTS)


def test_folds_of_scikit_learn():
    groups = numpy.arange(60) // 3
    options = {"y": Y, "groups": groups, "checks": "leakage.group"}
    assert quorum_data.measure_folds(X, GroupKFold(2), **options)
    shuffled = quorum_data.measure_folds(X, KFold(2, shuffle=True, random_state=1).split(X), **options)
    assert not shuffled and len(shuffled) == 2


def test_an_index_of_times_or_groups_is_checked_and_hides_no_copy():
    frame = pandas.DataFrame({"text": [TEXTS[1], *TEXTS[1:]]}, index=pandas.date_range("2024-01-01", periods=60))
    report = quorum_data.measure(frame[::2], frame[1::2], checks="leakage")
    assert (report["leakage.time"].verdict, report[EXACT].verdict) == ("warn", "fail")
    frame.index = pandas.Index(numpy.arange(60) // 2, name="patient")
    assert quorum_data.measure(frame[::2], frame[1::2], checks="leakage")["leakage.group"].verdict != "pass"


def test_ignore_reference_and_cleaning_without_splitting():
    frame = pandas.DataFrame({"text": TEXTS + TEXTS[:2], "seen": numpy.linspace(0, 1, 62)})
    references = {"quiz": TEXTS[10:12], "exam": [{"question": TEXTS[20]}]}
    report = quorum_data.measure(frame, ignore="seen", reference=references)
    assert report["duplicates.exact"].summary.startswith("2 of 62")
    assert list(report["leakage.reference"].rows.index) == [10, 11, 20]
    assert not any("--" in text for text in [*report.notes, *(check.advice or "" for check in report)])
    [cleaned] = quorum_data.clean(frame, divide=False, ignore="seen", reference=references)
    assert cleaned.equals(frame.drop([10, 11, 20, 60, 61]))
