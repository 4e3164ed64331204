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


@pytest.mark.slow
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


def test_splits_that_share_only_their_label_are_refused():
    with pytest.raises(quorum_data.CommandError, match="shares no column but 'y'"):
        quorum_data.measure(pandas.DataFrame(X[:45]), X[40:], y=(Y[:45], Y[40:]))
    with pytest.raises(quorum_data.CommandError, match="shares no column but 'label'"):
        quorum_data.measure(*(pandas.DataFrame({name: TEXTS, "label": Y}) for name in ("text", "sentence")))


def test_a_reference_that_is_not_searched_for_is_said_to_be():
    assert any("only compared for drift" in note for note in quorum_data.measure(X, reference=X).notes)
    with pytest.warns(quorum_data.QuorumWarning, match="no row was dropped for the reference"):
        quorum_data.clean(X, reference=X, divide=False)


@pytest.mark.slow
def test_folds_may_be_masks():
    rows = numpy.arange(60)
    sound, leaking = quorum_data.measure_folds(X, [(rows < 40, rows >= 40), (rows < 45, rows >= 40)], checks=EXACT)
    assert sound and leaking[EXACT].summary == "5 of 20 test rows are also in train"


@pytest.mark.slow
def test_cleaning_returns_arrays_lists_and_pairs_as_they_came():
    pixels = numpy.random.default_rng(2).integers(0, 255, (60, 3, 3)).astype("uint8")
    (train, labels), (test, _) = quorum_data.clean((pixels[:45], Y[:45]), (pixels[40:], Y[40:]), keep="test")
    assert train.dtype == "uint8" and numpy.array_equal(train, pixels[:40]) and numpy.array_equal(labels, Y[:40])
    assert numpy.array_equal(test, pixels[40:])
    assert list(quorum_data.clean(TEXTS + TEXTS[:3], divide=False)) == [TEXTS]


@pytest.mark.slow
def test_an_index_of_dates_is_one_of_times():
    frame = pandas.DataFrame({"text": TEXTS}, index=pandas.date_range("2024-01-01", periods=60).date)
    assert quorum_data.measure(frame[::2], frame[1::2], checks="leakage.time").verdict == "warn"


@pytest.mark.slow
def test_the_page_names_parameters_and_quotes_the_data_unchanged():
    copied = ["run it with --label and --text and then see what it says"]
    page = quorum_data.measure(TEXTS[:40] + copied, TEXTS[40:] + copied).to_html()
    assert "--group" not in page and "--time" not in page and "group=" in page and "label and --text" in page


@pytest.mark.slow_variants
@pytest.mark.parametrize(("call", "advice"), [
    (lambda: quorum_data.measure(X, Y), "pass labels as y="),
    (lambda: quorum_data.measure([["a", "b"], ["c"], ["d"]]), "name what each holds"),
    (lambda: quorum_data.clean(X, group=Y), "add it to a data frame"),
    (lambda: quorum_data.measure_folds(X, 2), r"KFold\(2\)"),
    (lambda: quorum_data.measure_folds(X, KFold(2), group=Y), "as groups="),
    (lambda: quorum_data.measure_folds(X, GroupKFold(2), groups="user"), "a value for each row"),
])
def test_habits_from_other_libraries_get_advice(call, advice):
    with pytest.raises(TypeError, match=advice):
        call()


@pytest.mark.slow
def test_the_account_names_data_frames_and_not_their_temporary_files():
    reading = quorum_data.measure(TEXTS[:45], TEXTS[45:], checks=EXACT).reading
    assert reading["summary"][0] == {"heading": "Read", "text": "train: train (45 rows); test: test (15 rows)"}
