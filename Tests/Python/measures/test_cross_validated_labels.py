"""`labels.errors` without probabilities finds wrong labels with a model of its own, or says why it cannot."""

import numpy
import pandas
import pytest

from support.mapreduce import Job, write_parts
from support.measure import measure, run_clean, write
from support.topics import LABELS, mislabeled, tickets

CLEAN = tickets()
NOISY = mislabeled(CLEAN)
OPTIONS = ["--label", "label", "--checks", "labels.errors"]


def readings(count=600, classes=2, spread=0.15) -> pandas.DataFrame:
    dice, labels = numpy.random.default_rng(0), numpy.arange(count) % classes
    return pandas.DataFrame({
        "level": dice.normal(labels, spread), "noise": dice.random(count), "colour": dice.choice(list("rgb"), count),
        "label": numpy.array(LABELS)[labels],
    })


@pytest.fixture
def check(tmp_path_factory):
    """Returns the check, with its flagged rows under `rows`."""

    def run(table, *options):
        folder = tmp_path_factory.mktemp("labels")
        report = measure("--train", write(table, folder / "train.csv"), *OPTIONS, "--rows", folder / "rows", *options)
        rows = folder / "rows/labels.errors.csv"
        return report["checks"][0] | {"rows": pandas.read_csv(rows) if rows.exists() else None}

    return run


def assert_corrects(found, given, truth):
    wrong = set(truth.label[given.label != truth.label].items())
    suggested = set(zip(found["rows"].position, found["rows"].suggested_label, strict=True))
    assert len(wrong & suggested) >= 0.8 * max(len(wrong), len(suggested))
    assert found["verdict"] == "warn"


@pytest.mark.slow_variants
@pytest.mark.parametrize(("table", "model"), [
    (CLEAN, "words"), (readings(), "columns"), (readings(classes=4), "columns"),
    (readings().assign(text=tickets(telling=0).text), "columns"), (CLEAN.assign(noise=readings().noise), "words"),
])
def test_wrong_labels_are_found_and_clean_ones_pass(check, table, model):
    found = check(mislabeled(table))
    assert_corrects(found, mislabeled(table), table)
    assert found["values"]["model"]["input"] == model
    assert found["values"]["model"]["accuracy"] == pytest.approx(12 / 13, abs=0.02)
    assert check(table)["verdict"] == "pass"


def test_vectors_in_a_narrow_cone_are_used_in_every_split(check, tmp_path):
    vectors = 5 + numpy.eye(4, 16)[numpy.arange(600) % 4] + numpy.random.default_rng(0).normal(0, 0.1, (600, 16))
    vectors[1] = 0
    numpy.save(tmp_path / "vectors.npy", vectors)
    table = mislabeled(tickets(telling=0))
    test = write(table[401:], tmp_path / "test.csv")
    found = check(table[:401], "--test", test, "--vectors", tmp_path / "vectors.npy")
    found["rows"].position += 401 * (found["rows"].split == "test")
    assert_corrects(found, table, CLEAN)
    assert "1 row without a vector left out" in found["summary"]


def test_one_class_that_often_gets_another_label(check):
    table = CLEAN.assign(label=CLEAN.label.mask(CLEAN.index % 28 == 0, "refund"))
    assert_corrects(check(table), table, CLEAN)


def test_a_column_that_restates_the_label_confirms_nothing(check):
    table = mislabeled(readings())
    assert_corrects(check(table.assign(team=table.label.str.upper())), table, readings())


def test_overlapping_classes_are_no_alarm(check):
    found = check(readings(2000, spread=0.45))
    assert found["verdict"] == "pass" and found["values"]["model"]["accuracy"] < 0.9


def test_a_label_too_rare_to_learn_is_left_out(check):
    found = check(CLEAN.assign(label=CLEAN.label.mask(CLEAN.index < 7, "legal")))
    assert found["values"]["issues"] == 0 and "7 rows with a rare label left out" in found["summary"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("table", "reason"), [
    (tickets(telling=0), "too weak"),
    (readings().assign(label=["rare"] * 20 + ["usual"] * 580), "too weak"),
    (pandas.concat([tickets(120, telling=0)] * 5), "too weak"),
    (CLEAN.assign(text=[f"w{row}" for row in range(600)]), "too weak"),
    (CLEAN[:99], "100 labeled rows"),
    (CLEAN[["label"]], "no texts, vectors or feature columns"),
    (CLEAN.assign(label=readings().noise), "continuous"),
], ids=["random", "imbalanced", "copies", "no shared word", "few", "no input", "continuous"])
def test_it_holds_back(check, table, reason):
    found = check(table)
    assert found["verdict"] == "skipped" and reason in found["summary"]


@pytest.mark.slow
def test_a_model_cannot_learn_a_label_from_the_same_group(check):
    table = tickets(telling=0).assign(clinic=[f"c{row % 40}" for row in range(600)])
    table.text += (" " + table.clinic) * 4
    assert check(table.drop(columns="clinic"))["verdict"] == "pass"
    assert "too weak" in check(table, "--group", "clinic")["summary"]
    assert "rows of the same group" in check(CLEAN.assign(clinic=CLEAN.label), "--group", "clinic")["summary"]


@pytest.mark.slow
@pytest.mark.parametrize("table", [NOISY, mislabeled(readings())])
def test_order_and_threads_change_nothing(check, table):
    table = pandas.concat([table, table[:50]])
    first, second = check(table, "--threads", 1), check(table.sample(frac=1, random_state=0), "--threads", 3)
    assert first["values"] == second["values"]
    assert sorted(first["rows"].score) == sorted(second["rows"].score)


def test_it_never_fails_drops_or_relabels(check, tmp_path):
    (tmp_path / "strict.yaml").write_text("labels.errors:\n  rows_fail: 0.02\n")
    found = check(NOISY, "--thresholds", tmp_path / "strict.yaml")
    assert found["verdict"] == "warn" and not found["rows"].surplus.any()
    train, test = write(NOISY[:500], tmp_path / "train.csv"), write(NOISY[500:], tmp_path / "test.csv")
    run_clean("--train", train, "--test", test, "--label", "label", "--out", tmp_path / "clean")
    kept = pandas.concat(pandas.read_csv(tmp_path / f"clean/{name}.csv") for name in ("train", "test"))
    assert sorted(kept.text + kept.label) == sorted(NOISY.text + NOISY.label)


@pytest.mark.slow
def test_a_job_in_parts_says_that_it_did_not_run(tmp_path):
    parts = write_parts(tmp_path, {"train": NOISY}, 2)
    report = Job(tmp_path / "job").start(*parts, *OPTIONS, "--buckets", 1).finish().report()
    assert report["checks"][0]["verdict"] == "skipped" and "only on one machine" in report["checks"][0]["summary"]
    assert [gap["cause"] for gap in report["checks"][0]["not_searched"]] == ["distributed_job"]


def test_a_clean_training_split_does_not_hide_a_noisy_test_split(check, tmp_path):
    table = readings(2040)
    train, test = table[:2000], table[2000:].copy()
    assert check(train, "--test", write(test, tmp_path / "test.csv"))["verdict"] == "pass"
    test.loc[:2009, "label"] = numpy.roll(test.label[:10], 1)
    found = check(train, "--test", write(test, tmp_path / "test.csv"))
    assert found["verdict"] == "warn" and "40 rows of test" in found["summary"]
