"""The rules of a settings file flag the rows that pandas finds, and never pass what they could not test."""

import csv
import json
import subprocess

import numpy
import pandas
import pytest

from support.measure import measure, run, run_clean, write
from support.program import quorum_binary
from support.settings import flagged, orders, outcome, settings_file, write_splits


def violations(folder, table, settings, name="data.csv"):
    """`table` is a data frame, or the text of the file."""
    path = folder / name
    path.write_text(table) if isinstance(table, str) else write(table, path)
    checks, _ = outcome(
        path, "--settings", settings_file(folder, settings), "--checks", "rules", "--rows", folder / "rows"
    )
    return flagged(folder / "rows"), checks


@pytest.mark.parametrize("suffix", ["csv", "parquet", "jsonl"])
def test_flagged_rows_equal_those_of_pandas(tmp_path, suffix):
    random = numpy.random.default_rng(1)
    table = orders(1, 1500).astype({"age": float})
    table["customer"] = [f"C-{number}" for number in random.integers(0, 900, len(table))]
    table["note"] = [" ".join(["é日x"] * count) for count in random.integers(1, 12, len(table))]
    wrong = {
        "age": [-1, 121, 30.5, None],
        "plan": ["gold", "Basic", None],
        "customer": ["C-", "C-1x", "xC-1", None],
        "order_id": [5, 7],
        "stop": ["2020-01-01", None],
        "start": ["2025-01-01"],
    }
    for column, values in wrong.items():
        for value in values * 3:
            table.loc[random.integers(len(table)), column] = value
    settings = {
        "columns": {
            "age": {"type": "integer", "min": 0, "max": 120, "missing": 0.001},
            "plan": {"values": ["basic", "family"], "missing": 0.05},
            "customer": {"pattern": "C-[0-9]+"},
            "order_id": {"unique": True},
            "start": {"type": "date", "max": "2024-12-31"},
            "note": {"length": {"min": 4, "max": 40}},
            "price": {"type": "float", "words": 1},
        },
        "rules": [
            {"name": "in order", "sql": "stop >= start"},
            {"unique": ["customer", "months"]},
            {"name": "rate", "sql": "age / months < 40 OR plan = 'family'"},
        ],
    }
    expected = {
        ("rules.type", "age"): table["age"] % 1 > 0,
        ("rules.range", "age"): (table["age"] < 0) | (table["age"] > 120),
        ("rules.range", "start"): table["start"] > "2024-12-31",
        ("rules.missing", "age"): table["age"].isna(),
        ("rules.values", "plan"): table["plan"].notna() & ~table["plan"].isin(["basic", "family"]),
        ("rules.pattern", "customer"): ~table["customer"].fillna("C-1").str.fullmatch("C-[0-9]+"),
        ("rules.length", "note"): ~table["note"].str.len().between(4, 40),
        ("rules.unique", "order_id"): table["order_id"].duplicated(keep=False),
        ("rules.unique", "customer, months"): table.duplicated(["customer", "months"], keep=False),
        ("rules.sql", "in order"): table["stop"].fillna("9") < table["start"],
        ("rules.sql", "rate"): (table["age"] / table["months"] >= 40)
        & table["plan"].notna()
        & (table["plan"] != "family"),
    }
    found, checks = violations(tmp_path, table, settings, f"data.{suffix}")
    assert found == {key: list(table.index[rows]) for key, rows in expected.items()}
    assert "'customer' does not match C-[0-9]+ in 9 rows" in checks["rules.pattern"]["summary"]
    assert checks["rules.required"]["verdict"] == "pass"


@pytest.mark.parametrize(
    ("rules", "cells", "expected"),
    [
        # The reader takes a frequent word among numbers for a missing value, and one odd cell makes a column text.
        ({"type": "integer"}, ["1", "2.0", "NA", "", "unknown", "?", "2.5"] + ["3"] * 60, [4, 5, 6]),
        ({"min": 0}, ["refused"] * 3 + ["-1"] + ["3"] * 200, [0, 1, 2, 3]),
        ({"min": 0, "max": 9}, ["1", "x1", "10", "inf", "007"], [1, 2, 3]),
        ({"type": "date"}, ["2024-02-29", "2024-02-30", "2024-03-01T10:00:00", "soon"], [1, 2, 3]),
        ({"max": "2024-12-31"}, ["2024-12-31T23:59:59", "2025-01-01T00:00:00"], [1]),
        ({"min": "2024-01-15"}, ["14.01.2024", "15.01.2024", "20.01.2024"], [0]),
        ({"type": "boolean"}, ["TRUE", "false", "1", "2", "maybe"], [3, 4]),
        ({"values": [1, 2, True]}, ["1", "2.0", "True", "3"], [3]),
        ({"values": ["007", "NA"]}, ["007", "7", "NA", "008"], [1, 3]),
        ({"pattern": "[0-9]{5}"}, ["01234", "12345", "1234"], [2]),
        ({"unique": True}, ["007", "7", "", "", "007"], [0, 4]),
        ({"unique": True}, [str(2**64 - 1), str(2**64 - 2), str(2**53), str(2**53 + 1)], []),
        ({"words": {"min": 2}}, ["one two", " one ", "one\ttwo three"], [1]),
        ({"gaps": {"max": "2 days"}}, ["2024-01-09", "2024-01-01", "2024-01-03", "2024-01-04", "2024-01-09"], [0]),
        ({"gaps": {"max": 0.1}}, ["0.1", "0.2", "0.3", "0.4", "0.6"], [4]),
    ],
)
def test_single_cells(tmp_path, rules, cells, expected):
    text = "value,other\n" + "".join(f"{cell},x\n" for cell in cells)
    found, _ = violations(tmp_path, text, {"header": True, "separator": "comma", "columns": {"value": rules}})
    assert [row for rows in found.values() for row in rows] == expected


def test_single_precision_and_nested_fields(tmp_path):
    table = pandas.DataFrame({"share": numpy.array([0.1, 0.05, 0.11], "float32"), "zip": [1, 2, 3]})
    rules = {"share": {"max": 0.1}, "zip": "string"}
    assert violations(tmp_path, table, {"columns": rules}, "data.parquet")[0] == {
        ("rules.range", "share"): [2],
        ("rules.type", "zip"): [0, 1, 2],
    }
    lines = "".join(json.dumps({"n": 1, "meta": meta}) + "\n" for meta in [{"lang": "en"}, {"lang": "xx"}, {}])
    (tmp_path / "nested").mkdir()
    found, _ = violations(
        tmp_path / "nested", lines, {"columns": {"meta.lang": {"values": ["en"], "missing": 0}}}, "a.jsonl"
    )
    assert found == {("rules.values", "meta.lang"): [1], ("rules.missing", "meta.lang"): [2]}


def test_gaps_are_found_in_each_series(tmp_path):
    days = pandas.date_range("2024-01-01", periods=40).astype(str)
    table = pandas.DataFrame([(store, day) for store in "ab" for day in days], columns=["store", "day"])
    table = table.drop(range(50, 54)).sample(frac=1, random_state=1, ignore_index=True)
    found, checks = violations(tmp_path, table, {"columns": {"day": {"gaps": {"max": "1d", "per": "store"}}}})
    assert table.loc[found["rules.gaps", "day"]].to_numpy().tolist() == [["b", "2024-01-15"]]
    assert checks["rules.gaps"]["summary"] == "'day' has 1 gap of more than 1d; the longest is 5 days"


def test_rules_about_splits(tmp_path):
    data = write_splits(tmp_path / "data", train=orders(1, 80), test=orders(2, 20).drop(columns=["churn", "fee"]))

    def summaries(**settings):
        checks, _ = outcome(data, "--settings", settings_file(tmp_path, settings), "--checks", "rules")
        return [f"{check['verdict']}: {check['summary']}" for check in checks.values() if check["verdict"] != "pass"]

    assert not summaries(rows={"min": 100, "max": 100, "test": {"min": 20}})
    assert summaries(rows={"train": {"min": 81}}) == ["fail: train has 80 rows, but should have at least 81"]
    assert "no split 'dev'" in summaries(rows={"dev": {"max": 5}})[0]
    assert "in 20 rows of test" in summaries(columns={"order_id": {"unique": True}})[0]
    assert not summaries(columns={"order_id": {"unique": True, "per_split": True}})
    # Only a label may be withheld, and a column with rules must be somewhere.
    assert not summaries(columns={"churn": {"values": [0, 1], "missing": 0}, "fee": {"required": False, "min": 0}})
    assert summaries(columns={"fee": {"min": 0}})[0].startswith("warn: test has no column 'fee'")
    assert summaries(columns={"fee": {"required": True}})[0].startswith("fail: test has no column 'fee'")
    assert (
        summaries(columns={"agee": {"min": 0}})[0]
        == "fail: the data has no column 'agee', which line 2 names (it has 'age')"
    )
    assert "no column 'stopp'" in summaries(rules=[{"sql": '"stopp" >= start'}])[0]
    [summary] = summaries(columns={"age": {"max": 20, "severity": "warn"}})
    assert summary.startswith("warn: 'age' is outside its allowed range (at most 20)")


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    [
        {"columns": {"text": {"pattern": "(a+)+b"}}},
        {"columns": {"text": {"gaps": {"max": "1 day"}}}},
        {"rules": [{"sql": "length(" + "replace(" * 8 + "text" + ", 'a', text)" * 8 + ") > 0", "severity": "warn"}]},
    ],
)
def test_a_rule_that_cannot_be_tested_fails_quickly(tmp_path, settings):
    _, checks = violations(tmp_path, "text,n\n" + ("a" * 60 + ",1\n") * 5000, settings)
    [failed] = [check for check in checks.values() if check["verdict"] == "fail"]
    assert "could not be tested" in failed["summary"]
    arguments = [tmp_path / "data.csv", "--settings", tmp_path / "quorum.yaml"]
    assert (
        "Nothing was written"
        in run_clean(*arguments, "--drop", "rules", "--out", tmp_path / "clean", expect=(2,)).stderr
    )


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("sql", "problem"),
    [
        ("a IN (SELECT name FROM sqlite_master)", "subqueries prohibited"),
        ("a < (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n)", "subqueries"),
        ("a < avg(a)", "misuse of aggregate"),
        ("a > 0; ATTACH 'made.db' AS made", "syntax error"),
        ("a > 0) LIMIT (0", "syntax error"),
        ("load_extension(a)", "load_extension"),
        ("length(printf('%.*c', 2000000000, a))", "printf"),
        ("a > random()", "non-deterministic"),
        ("1 = 1", "names no column"),
    ],
)
def test_an_expression_sees_only_its_row(tmp_path, monkeypatch, sql, problem):
    monkeypatch.chdir(tmp_path)
    error = run("data.csv", "--settings", settings_file(tmp_path, {"rules": [{"sql": sql}]}), expect=(2,)).stderr
    assert "line 2: rules[0].sql" in error and problem in error
    assert [path.name for path in tmp_path.iterdir()] == ["quorum.yaml"]


def test_every_report_shows_a_broken_rule_and_quotes_its_cells_as_text(tmp_path):
    path = write(pandas.DataFrame({"plan": ["basic", "<b>gold</b>"], "n": [1, 2]}), tmp_path / "data.csv")
    settings = settings_file(tmp_path, {"columns": {"plan": {"values": ["basic"]}}})
    text = run(
        path, "--settings", settings, "--html", tmp_path / "r.html", "--markdown", tmp_path / "r.md", expect=(1,)
    ).stdout
    assert "rules.values" in text and "'<b>gold</b>'" in text
    for page in (tmp_path / "r.html", tmp_path / "r.md"):
        assert "rules.values" in page.read_text() and "gold" in page.read_text() and "<b>gold" not in page.read_text()
    assert not any(name.startswith("rules") for name in outcome(path)[0])
    assert "--settings" in run(path, "--fail-on", "rules", expect=(2,)).stderr


def test_cleaning_drops_flagged_rows_on_request(tmp_path):
    train, test = orders(1, 200), orders(2, 50, 1000)
    # Row 5 is a copy of row 4 but for its identifier, so it must stay when row 4 goes.
    train.loc[5] = train.loc[4]
    train.loc[[4, 5], "order_id"] = [-4, 5]
    train.loc[9, "stop"] = test.loc[3, "stop"] = "2020-01-01"
    data = write_splits(tmp_path / "data", train=train, test=test)
    rules = {"columns": {"order_id": {"min": 0}}, "rules": [{"name": "in order, really", "sql": "stop >= start"}]}
    settings = settings_file(tmp_path, rules)

    def changes(name, *options):
        result = run_clean(data, "--settings", settings, "--out", tmp_path / name, *options)
        lines = list(csv.DictReader((tmp_path / name / "changes.csv").read_text().splitlines()))
        assert (
            sum(len(pandas.read_csv(tmp_path / name / f"{split}.csv")) for split in ("train", "test")) + len(lines)
            == 250
        )
        return {(line["split"], int(line["row"])): line["reason"] for line in lines}, result.stderr

    assert list(changes("default")[0]) == [("train", 5)]
    assert changes("all", "--drop", "rules")[0] == {
        ("train", 4): "flagged by rules.range ('order_id')",
        ("train", 9): "flagged by rules.sql (in order, really)",
        ("test", 3): "flagged by rules.sql (in order, really)",
    }
    assert not outcome(tmp_path / "all", "--settings", settings, "--checks", "rules")[1]
    kept, warning = changes("kept", "--drop", "in order, really", "--keep", "test")
    assert list(kept) == [("train", 5), ("train", 9)] and "1 flagged row of test stayed" in warning
    assert "drift.columns flags no rows" in changes("drift", "--drop", "drift.columns")[1]
    assert (
        "did you mean" in run_clean(data, "--drop", "integrity.number", "--out", tmp_path / "x", expect=(2,)).stderr
    )
    settings_file(tmp_path, {"columns": {"age": {"max": 30}}})
    refusal = run_clean(data, "--settings", settings, "--drop", "rules", "--out", tmp_path / "x", expect=(2,))
    assert "flagged (--drop)" in refusal.stderr


def test_cleaning_drops_the_rows_of_a_check_among_similar_texts(tmp_path):
    random = numpy.random.default_rng(1)
    texts = [" ".join(f"w{word}" for word in random.integers(0, 5000, 40)) for _ in range(100)]
    texts[7:9] = [texts[6] + " ann.lee@mailbox.org", texts[6] + " more"]
    path = write(pandas.DataFrame({"text": texts, "label": [0, 1] * 50}), tmp_path / "data.csv")
    plan = run_clean(path, "--drop", "privacy.pii", "--plan", "-").stdout
    lines = list(csv.DictReader(plan.splitlines()))
    assert [line["reason"] for line in lines if not line["to"]] == ["flagged by privacy.pii ('text')"]
    assert lines[7]["to"] == "" and lines[6]["to"] == lines[8]["to"]


def test_an_expression_goes_on_after_a_row_on_which_it_fails(tmp_path):
    cells = ["{", '{"a": 1}', '{"a": 0}', "{{", "[", '{"a": 2}', "}"]
    pandas.DataFrame({"number": range(len(cells)), "extra": cells}).to_csv(tmp_path / "data.csv", index=False)
    settings = settings_file(tmp_path, {"rules": [{"sql": "json_extract(extra, '$.a') > 0"}]})
    run(tmp_path / "data.csv", "--settings", settings, "--checks", "rules", "--rows", tmp_path / "rows")
    assert list(pandas.read_csv(tmp_path / "rows" / "rules.sql.csv")["position"]) == [0, 2, 3, 4, 6]


@pytest.mark.parametrize("rule, verdict", [({"missing": 0}, "pass"), ({"missing": 0, "required": True}, "fail")])
def test_labels_may_be_withheld_unless_they_are_required(tmp_path, rule, verdict):
    data = write_splits(tmp_path / "data", train=orders(1, 200), test=orders(2, 50, 1000).assign(churn=None))
    settings = settings_file(tmp_path, {"label": "churn", "columns": {"churn": {"type": "integer"} | rule}})
    report = measure(data, "--settings", settings, "--checks", "rules")
    assert {check["id"]: check["verdict"] for check in report["checks"]}["rules.missing"] == verdict


@pytest.mark.slow
def test_the_draft_for_withheld_labels_holds(tmp_path):
    write_splits(tmp_path / "data", train=orders(1, 200), test=orders(2, 50, 1000).assign(churn=None))
    subprocess.run([quorum_binary(), "init", "data", "--label", "churn"], cwd=tmp_path, check=True)
    run("--settings", tmp_path / "quorum.yaml", "--checks", "rules", expect=(0,))
