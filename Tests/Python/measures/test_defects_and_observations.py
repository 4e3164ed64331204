"""Defects make the headline and the exit code. Observations stop only a gate that asks for them."""

import json
import subprocess

import pytest

from support.measure import measure, run
from support.planted import completions, dataset
from support.program import quorum_binary
from support.settings import orders, write_splits


@pytest.fixture(scope="module")
def dearer(tmp_path_factory):
    """Orders whose prices are higher in test."""
    train, test = (table.drop(columns="churn") for table in (orders(1, 600), orders(2, 300, first_id=1000)))
    return write_splits(tmp_path_factory.mktemp("orders"), train=train, test=test.assign(price=test.price + 7))


def texts(seed, count):
    return [{"text": " ".join(row.values())} for row in completions(count, seed)]


def edited(rows):
    return [{"text": row["text"].replace("?", " too?")} for row in rows]


def tiers(report):
    return {problem["id"]: problem["tier"] for problem in report["problems"]}


def test_an_observation_has_one_line_and_passes(dearer, tmp_path):
    text = run(dearer, "--json", tmp_path / "report.json", expect=(0,)).stdout
    assert text.startswith("No check found a defect. There is 1 observation.")
    [line] = text.split("\nObservations")[1].split("\n\n")[0].splitlines()[1:]
    assert "'price'" in line and "median" in line and "PSI" not in line
    report = json.loads((tmp_path / "report.json").read_text())
    [problem] = report["problems"]
    assert (report["verdict"], problem["severity"], problem["tier"]) == ("warn", "minor", "observation")
    assert f"--fail-on fail,{problem['id']}" in text


@pytest.mark.slow
@pytest.mark.parametrize("options", [
    ["--fail-on", "fail,drift.splits"], ["--fail-on", "drift.columns"], ["--fail-on", "fail,drift:fail"],
    ["--checks", "drift.splits"],
], ids=" ".join)
def test_naming_an_observation_promotes_it(dearer, options):
    text = run(dearer, *options, expect=(1,)).stdout
    assert text.startswith("Do not train on this yet.") and "FAIL " in text


@pytest.mark.slow
def test_a_run_that_an_observation_stops_says_which(dearer, tmp_path):
    done = run(dearer, "--fail-on", "warn", "--json", tmp_path / "report.json", expect=(1,))
    assert "--fail-on stops the run at the observation drift." in done.stdout.splitlines()[0]
    assert "failed: drift.columns" in done.stderr
    gate = json.loads((tmp_path / "report.json").read_text())["gate"]
    assert all(failure["observation"] for failure in gate["failures"])


@pytest.mark.slow
def test_a_defect_and_an_observation_of_one_id_are_one_problem(tmp_path):
    test = orders(2, 300, first_id=1000)
    test = test.assign(price=test.price + 7, fee=test.fee * 100)
    data = write_splits(tmp_path / "data", train=orders(1, 600), test=test)
    defect, observations = run(data, "--json", tmp_path / "report.json", expect=(1,)).stdout.split("\nObservations")
    assert "'fee'" in defect and "'price'" not in defect and "'price'" in observations
    problems = json.loads((tmp_path / "report.json").read_text())["problems"]
    [problem] = [each for each in problems if "drift" in each["id"]]
    assert problem["tier"] == "defect" and "'price'" in problem["observation"]["text"]


def test_copies_are_one_problem_with_a_line_for_each_pair_of_splits(tmp_path):
    train = texts(1, 300)
    data = dataset(tmp_path, train=train, validation=train[:4] + texts(2, 96), test=edited(train[10:19]) + texts(3, 91))
    [problem] = measure(data)["problems"]
    assert problem["id"] == "leakage.copies" and len(problem["accept"]) == 2
    assert [(line["splits"], line["rows"]) for line in problem["lines"]] == [
        (["test", "train"], 9), (["validation", "train"], 4)]


@pytest.mark.parametrize("exact, altered, tier, passes", [
    (0, 2, "observation", True), (0, 9, "defect", False), (1, 0, "defect", False),
])
def test_copies_that_fail_are_a_defect_at_any_share(exact, altered, tier, passes, tmp_path):
    train = texts(1, 300)
    copies = train[:exact] + edited(train[:altered])
    report = measure(dataset(tmp_path, train=train, test=copies + texts(2, 200 - len(copies))))
    assert (tiers(report), report["gate"]["passed"]) == ({"leakage.copies": tier}, passes)


@pytest.mark.slow
def test_edited_copies_that_only_warn_are_a_defect_from_one_percent(tmp_path):
    train = texts(1, 300)
    copies = [{"text": row["text"] + " Thanks."} for row in train[:2]]
    for others, tier in ((198, "defect"), (298, "observation")):
        report = measure(dataset(tmp_path / tier, train=train, test=copies + texts(2, others)))
        assert (tiers(report), report["gate"]["passed"]) == ({"leakage.copies": tier}, True)


@pytest.mark.slow
@pytest.mark.parametrize("split, count, tier", [
    ("train", 9, "defect"), ("train", 1, "observation"), ("test", 9, "observation"),
])
def test_duplicates_are_a_defect_from_one_percent_of_train(split, count, tier, tmp_path):
    splits = {"train": texts(1, 300), "test": texts(2, 300)}
    splits[split] += splits[split][:count]
    assert list(tiers(measure(dataset(tmp_path, **splits))).values()) == [tier]


def test_a_gate_on_a_problem_fails_if_no_check_could_look_for_it(tmp_path):
    done = run(dataset(tmp_path, train=texts(1, 60)), "--fail-on", "leakage.copies", expect=(1,))
    assert "leakage.copies, which could not run: there is only one split" in done.stderr


def test_dropping_a_problem_drops_the_rows_of_all_its_checks(tmp_path):
    train = texts(1, 300)
    data = dataset(tmp_path, train=train, test=train[:2] + edited(train[10:19]) + texts(2, 189))
    command = [quorum_binary(), "clean", data, "--drop", "leakage.copies", "--out", tmp_path / "clean"]
    subprocess.run(command, capture_output=True, check=True)
    report = measure(tmp_path / "clean", "--fail-on", "leakage.copies")
    assert report["gate"]["passed"] and [each["rows"] for each in report["inputs"]] == [300, 189]


@pytest.mark.slow
def test_a_shift_of_the_labels_is_stated_once(tmp_path):
    test = orders(2, 300, first_id=1000).query("churn == 1 or order_id % 20 == 0")
    data = write_splits(tmp_path / "data", train=orders(1, 600), test=test)
    [problem] = [each for each in measure(data)["problems"] if {"drift.labels", "splits.novel"} & set(each["checks"])]
    assert {"drift.labels", "splits.novel"} <= set(problem["checks"])


@pytest.mark.slow
@pytest.mark.parametrize("change, check, subject", [
    (lambda test: test.assign(plan=test.plan.str[0]), "splits.novel", "'b'"),
    (lambda test: test.assign(churn=1), "stats.labels", "only one label, '1'"),
], ids=["recoded", "single label"])
def test_a_recoded_column_and_a_single_label_are_defects(change, check, subject, tmp_path):
    data = write_splits(tmp_path / "data", train=orders(1, 600), test=change(orders(2, 300, first_id=1000)))
    [problem] = [each for each in measure(data)["problems"] if each["id"] == check]
    assert problem["severity"] == "warn" and subject in problem["statement"]


@pytest.mark.slow
def test_a_new_category_beside_the_known_ones_is_an_observation(tmp_path):
    test = orders(2, 300, first_id=1000).replace({"plan": {"family": "student"}})
    report = measure(write_splits(tmp_path / "data", train=orders(1, 600), test=test))
    assert {each["tier"] for each in report["problems"] if "splits.novel" in each["checks"]} == {"observation"}


def test_a_split_without_texts_leads_the_report(tmp_path):
    report = measure(dataset(tmp_path, train=texts(1, 100), test=[{"text": ""}] * 40))
    assert (report["problems"][0]["id"], report["verdict"]) == ("stats.text", "fail")
