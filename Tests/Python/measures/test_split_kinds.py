"""A split is judged by its kind. Each excuse has a test that the real fault is still caught."""

import string
from dataclasses import replace
from random import Random

import pytest

from planted_faults.injectors import edited, edited_everywhere
from support.measure import measure
from support.program import quorum_binary
from support.shapes import by_id
from support.sound_datasets import WORDS, classes, groups, series


def checks(data, folder, chosen, *options):
    return by_id(measure(*data.write(folder), "--checks", chosen, *options))


@pytest.mark.parametrize("generate, note", [
    (groups, "test is split from train by group ('nr')"),
    (series, "test is split from train by time ('sold_on_day')"),
])
def test_the_report_names_the_kind(generate, note, tmp_path):
    assert note in measure(*generate(Random(1)).write(tmp_path), "--checks", "splits.kind")["notes"]


def test_a_shift_of_all_held_out_groups_still_fails(tmp_path):
    data = groups(Random(1))
    shifted = replace(data, test=edited(data.test, "fee", lambda row: float(row["fee"]) + 30))
    found = checks(shifted, tmp_path, "drift.columns")["drift.columns"]
    assert found["verdict"] == "fail" and "'fee'" in found["summary"] and "'age'" not in found["summary"]


def test_a_new_shift_in_time_warns_without_advising_a_random_split(tmp_path):
    data = series(Random(1))
    shifted = replace(data, test=edited(data.test, "plan", lambda _: "student", share=0.7))
    found = checks(shifted, tmp_path, "drift.columns")["drift.columns"]
    assert found["verdict"] == "warn" and found["findings"][0]["column"] == "plan"
    assert "random" not in found["advice"] and "split again" not in found["advice"]


def test_a_column_that_one_split_spells_differently_is_no_group(tmp_path):
    random = Random(1)
    data = edited_everywhere(classes(random), "town", lambda _: random.choice("ABCDEFGH"))
    recoded = replace(data, test=edited(data.test, "town", lambda row: "town " + row["town"]))
    found = checks(recoded, tmp_path, "splits.kind,drift.columns")
    assert found["splits.kind"]["values"]["random"] and found["drift.columns"]["verdict"] == "fail"


@pytest.mark.parametrize("generate, check, option", [
    (groups, "leakage.group", ["--group", "nr"]), (series, "leakage.time", ["--time", "sold_on_day"]),
])
def test_a_random_split_warns_unasked_and_fails_if_the_column_is_named(generate, check, option, tmp_path):
    data = generate(Random(1))
    assert checks(data, tmp_path, check, *option)[check]["verdict"] == "pass"
    leaking = data.split_at_random(data.rows, Random(2))
    unasked = checks(leaking, tmp_path, check)[check]
    assert unasked["verdict"] == "warn" and f"'{option[1]}'" in unasked["summary"]
    assert checks(leaking, tmp_path, check, *option)[check]["verdict"] == "fail"


def test_a_time_in_several_columns_is_one_time(tmp_path):
    def spread(rows):
        units = ("year", "month", "day")
        return [dict(zip(units, map(int, row.pop("sold_on_day").split("-")), strict=True)) | row for row in rows]

    data = series(Random(1))
    data = replace(data, train=spread(data.train), test=spread(data.test))
    assert data.measure(quorum_binary(), tmp_path, "--checks", "drift,leakage.time") == {}
    changed = replace(data, test=edited(data.test, "fee", lambda row: 10 * float(row["fee"])))
    assert checks(changed, tmp_path, "drift.columns")["drift.columns"]["verdict"] == "fail"
    found = checks(data.split_at_random(data.rows, Random(2)), tmp_path, "leakage.time")["leakage.time"]
    assert found["verdict"] == "warn" and "'year + month + day'" in found["summary"]


def test_names_without_digits_are_groups_too(tmp_path):
    data = edited_everywhere(groups(Random(1)), "nr", lambda row: WORDS[int(row["nr"])])
    assert checks(data, tmp_path, "leakage.group")["leakage.group"]["verdict"] == "pass"
    found = checks(data.split_at_random(data.rows, Random(2)), tmp_path, "leakage.group")["leakage.group"]
    assert found["verdict"] == "warn" and "'nr'" in found["summary"]


def test_a_column_that_restates_one_of_many_classes_is_a_leak(tmp_path):
    random = Random(1)
    data = edited_everywhere(classes(random), "outcome", lambda _: random.choice(string.ascii_lowercase))
    leaking = edited_everywhere(data, "score", lambda row: f"{random.gauss(ord(row['outcome']), 0.1):.3f}")
    assert checks(data, tmp_path, "leakage.target")["leakage.target"]["verdict"] == "pass"
    assert checks(leaking, tmp_path, "leakage.target")["leakage.target"]["verdict"] == "fail"


def test_a_category_with_a_long_name_is_no_shared_passage(tmp_path):
    random = Random(1)
    names = [" ".join(random.sample(WORDS, 9)) for _ in range(4)]
    data = edited_everywhere(classes(random), "history", lambda _: random.choice(names))
    assert data.measure(quorum_binary(), tmp_path, "--checks", "leakage.ngram") == {}


def test_a_split_by_time_may_share_only_groups_that_were_not_named(tmp_path):
    random = Random(1)
    data = edited_everywhere(series(random), "customer_id", lambda _: random.randrange(40))
    assert checks(data, tmp_path, "leakage.group")["leakage.group"]["verdict"] == "pass"
    assert checks(data, tmp_path, "leakage.group", "--group", "customer_id")["leakage.group"]["verdict"] == "fail"


def test_a_group_that_has_one_label_is_no_leak_but_a_column_that_restates_it_is(tmp_path):
    data = edited_everywhere(groups(Random(1), "patientid"), "outcome", lambda row: "ab"[int(row["patientid"]) % 2])
    assert checks(data, tmp_path, "leakage.target")["leakage.target"]["verdict"] == "pass"
    leaking = edited_everywhere(data, "ward", lambda row: row["outcome"].upper())
    assert checks(leaking, tmp_path, "leakage.target")["leakage.target"]["verdict"] == "fail"


def test_a_labeled_split_that_lacks_an_input_warns(tmp_path):
    data = classes(Random(1))
    lacking = replace(data, test=[{name: cell for name, cell in row.items() if name != "fee"} for row in data.test])
    assert "lacks 'fee'" in lacking.measure(quorum_binary(), tmp_path, "--checks", "drift")["drift.columns"]["summary"]


def test_booleans_in_another_case_are_no_drift_but_other_shares_are(tmp_path):
    random = Random(1)
    data = edited_everywhere(classes(random), "paused", lambda _: random.random() < 0.3)
    data = replace(data, train=edited(data.train, "paused", lambda row: row["paused"].upper()))
    assert data.measure(quorum_binary(), tmp_path, "--checks", "drift,splits") == {}
    changed = replace(data, test=edited(data.test, "paused", lambda _: random.random() < 0.8))
    assert checks(changed, tmp_path, "drift.columns")["drift.columns"]["verdict"] == "fail"
