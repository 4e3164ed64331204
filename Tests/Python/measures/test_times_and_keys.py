"""Baselines and rules see periods, keys, stored types and aggregates."""

import datetime

import numpy
import pandas
import pytest

from support.measure import run, write
from support.settings import flagged, orders, outcome, settings_file, write_splits


def changes(folder, before, after):
    options = ["--label", "churn", "--checks", "stats.columns"]
    run(write(before, folder / "data.parquet"), *options, "--write-baseline", folder / "old.json")
    compared = ["--compare", folder / "old.json", "--fail-on", "new"]
    return outcome(write(after.reset_index(drop=True), folder / "data.parquet"), *options, *compared)[1]


def moved(table, days):
    return table.assign(start=(table["start"].to_numpy("datetime64[D]") + days).astype(str))


@pytest.mark.slow_variants
@pytest.mark.parametrize("change, check, words", [
    (lambda table: table[table["start"] < "2024-10-15"], "times", "'start' ends earlier"),
    (lambda table: moved(orders(2, 1000), -19_723), "times", "now runs from 1970-01-01"),
    (lambda table: moved(orders(2, 1000), 3650), "times", "'start' ends much later"),
    (lambda table: pandas.concat([table, orders(2, 4)]), "keys", "'order_id' was unique, and now repeats a value in 4"),
    (lambda table: table.astype({"fee": str}), "columns", "'fee' has numbers that are now stored as strings"),
    (lambda table: table.assign(fee=numpy.roll(table["fee"], 1)), "distributions", "as before except in 'fee'"),
])
def test_a_change_is_named(change, check, words, tmp_path):
    found = changes(tmp_path, orders(1, 1000), change(orders(1, 1000)))
    assert list(found) == [f"changes.{check}"]
    assert words in found[f"changes.{check}"]


@pytest.mark.slow
def test_a_later_delivery_and_a_repeat_by_chance_pass(tmp_path):
    cents = numpy.random.default_rng(1).permutation(500_000)
    after = moved(orders(2, 1000, 1000), 300).assign(cents=[*cents[1000:1999], cents[1000]])
    assert not changes(tmp_path, orders(1, 1000).assign(cents=cents[:1000]), after)


def ruled(folder, settings):
    today = datetime.datetime.now(datetime.UTC).date()
    train = pandas.DataFrame({"day": ["2020-01-01"] * 3, "price": [1, 2, None], "shop": [7, 8, None]})
    test = pandas.DataFrame({"day": [today] * 2, "price": [9, 10], "shop": [8, 9]})
    data = write_splits(folder / "data", train=train.assign(paid=[1, 2, "pending"]), test=test.assign(paid=3))
    return [data, "--checks", "rules", "--settings", settings_file(folder, settings)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("condition, per_split, words", [
    ("max(day) >= date('now', '-2 days')", False, None),
    ("max(day) >= date('now', '-2 days')", True, "in train: max(day) is 2020-01-01"),
    ("avg(price) = 5.5 AND count(DISTINCT shop) = 3 AND max(min(price), 0) = 1", False, None),
    ("sum(shop > 8) / count(*) < 0.05", False, "does not hold"),
    ("max(day) >= 2999", False, "another type than 2999"),
    ("'5' > max(price)", False, "another type than '5'"),
    ("max(paid) >= 1000", False, "'paid' has text among"),
    ("count(paid) = 5", False, None),
    ("avg(price) < 5", False, "avg(price) is 5.5"),
    ("avg(price) FILTER (WHERE shop = 1) < 5", False, "is null"),
])
def test_aggregates(condition, per_split, words, tmp_path):
    checks, failures = outcome(*ruled(tmp_path, {"rules": [{"aggregate": condition, "per_split": per_split}]}))
    assert words in failures["rules.aggregate"] if words else checks["rules.aggregate"]["verdict"] == "pass"


@pytest.mark.slow_variants
@pytest.mark.parametrize("condition, words", [
    ("price < 2 * avg(price)", "'price' stands outside"),
    ("max(price, 3) > 0", "'price' stands outside"),
    ("avg(price)", "compares nothing"),
    ("1 < avg(price) < 2", "chained"),
    ("avg(price) > (SELECT 1)", "subqueries"),
    ("avg(price) > 1) OR (1", "syntax error"),
])
def test_an_aggregate_that_could_pass_by_mistake_is_refused(condition, words, tmp_path):
    assert words in run(*ruled(tmp_path, {"rules": [{"aggregate": condition}]}), expect=(2,)).stderr


@pytest.mark.slow
def test_foreign_keys(tmp_path):
    def refer(**reference):
        return ruled(tmp_path, {"columns": {"shop": {"references": reference}}})

    write(pandas.DataFrame({"id": [6, 7, 8]}), tmp_path / "shops.parquet")
    _, failures = outcome(*refer(file="shops.parquet", column="id"), "--rows", tmp_path / "rows")
    assert "not in 'id' of shops.parquet in 1 row of test, such as '9'" in failures["rules.references"]
    assert flagged(tmp_path / "rows") == {("rules.references", "shop"): [1]}
    assert "has no column 'shop'" in run(*refer(file="shops.parquet"), expect=(2,)).stderr
    assert "none.csv" in run(*refer(file="none.csv"), expect=(2,)).stderr


def test_long_keys_are_not_rounded(tmp_path):
    (tmp_path / "keys.csv").write_text("key\n12345678901234567890\n")
    (tmp_path / "data.csv").write_text("key\n12345678901234567890\n12345678901234567891\n")
    settings = settings_file(tmp_path, {"columns": {"key": {"references": {"file": "keys.csv"}}}})
    assert "1 row" in outcome(tmp_path / "data.csv", "--settings", settings, "--checks", "rules")[1]["rules.references"]
