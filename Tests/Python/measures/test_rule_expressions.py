"""SQL rules round in decimal, compare times as instants, and never take a word for a number."""

import contextlib
import datetime
import random
import sqlite3
from decimal import ROUND_HALF_UP, Decimal

import pandas
import pytest

from support.mapreduce import measure_both_ways
from support.measure import run, run_clean, write
from support.settings import flagged, outcome, settings_file

FORMATS = [".csv", ".jsonl", ".parquet"]


def broken_rows(folder, table: pandas.DataFrame, expressions, suffix=".csv") -> dict[str, list[int]]:
    """Returns the rows that break each expression."""
    names = {f"rule {number}": sql for number, sql in enumerate(expressions)}
    settings = settings_file(folder, {"rules": [{"name": name, "sql": sql} for name, sql in names.items()]})
    result = run(write(table, folder / f"data{suffix}"), "--settings", settings, "--checks", "rules.sql",
                 "--rows", folder / "rows")
    assert "could not be tested" not in result.stdout
    found = flagged(folder / "rows")
    return {sql: found.get(("rules.sql", name), []) for name, sql in names.items()}


def failing_aggregates(folder, table: pandas.DataFrame, conditions, suffix=".csv") -> list[str]:
    settings = settings_file(folder, {"rules": [{"aggregate": condition} for condition in conditions]})
    checks, _ = outcome(write(table, folder / f"data{suffix}"), "--settings", settings, "--checks", "rules.aggregate")
    return [finding["kind"] for finding in checks["rules.aggregate"]["findings"]]


def rounded(number: Decimal, unit: str = "0.01") -> float:
    return float(number.quantize(Decimal(unit), ROUND_HALF_UP))


@pytest.mark.parametrize("suffix", FORMATS)
def test_round_agrees_with_decimal_arithmetic(tmp_path, suffix):
    chance = random.Random(1)
    rows = []
    for _ in range(1500):
        net = Decimal(chance.randrange(-10 ** 4, 10 ** chance.randrange(3, 10))) / 100
        rebate = net - Decimal(chance.randrange(2000)) / 100
        count = chance.randrange(1, 40)
        rows.append({
            "net": float(net), "rebate": float(rebate), "n": count, "exact": float(net / 10),
            "shown": rounded(net / 10), "gross": rounded(net * Decimal("1.25")), "half": rounded(net / 2),
            "line": rounded(net * count * Decimal("1.19")), "rest": rounded((net - rebate) * Decimal("1.19")),
            "whole": rounded(net, "1"), "hundreds": rounded(net, "1e2")})
    table = pandas.DataFrame(rows)
    table.loc[[7, 900], "gross"] += 0.01
    right = ["round(exact, 2) = shown", "round(net / 2, 2) = half", "round(net * n * 1.19, 2) = line",
             "round((net - rebate) * 1.19, 2) = rest", "round(net) = whole", "round(net, -2) = hundreds",
             "round(2.67499999999999, 2) = 2.67 + 0 * n", "round((n + n + 1) / 2) = n"]
    wrong = {"round(net * 1.25, 2) = gross": [7, 900]}
    assert broken_rows(tmp_path, table, [*right, *wrong], suffix) == dict.fromkeys(right, []) | wrong


def test_single_precision_stands_for_its_decimal(tmp_path):
    single = pandas.array([2.675, 0.1, 1 + 2 ** -8], "float32")
    table = pandas.DataFrame({"single": single, "double": [2.675, 0.1, 2 ** -8]})
    expected = {"single = double": [2], "round(single, 2) = 2.68": [1, 2], "single - double = 1": [0, 1]}
    assert broken_rows(tmp_path, table, expected, ".parquet") == expected


TIMES = pandas.DataFrame({
    "opened": ["2026-03-01T10:00:00Z", "2026-03-01T10:00:00+00:00", "2026-02-28T19:00:00-05:00", None],
    "closed": ["2026-03-01T11:00:00+05:00", "2026-03-01 05:00:00.000001-0500", "2026-03-01", "2026-03-02T08:00Z"],
})
BROKEN_BY_TIMES = {
    "closed >= opened": [0],
    "closed > opened": [0, 2],
    "closed != opened": [2],
    "closed IS NOT opened": [2],
    "closed IS DISTINCT FROM opened": [2],
    "(closed, 1) > (opened, 0)": [0],
    "closed >= '2026-03-01 07:00:00'": [0, 2],
    "closed < '2026-03-01T09:00:00+02:00'": [1, 3],
    "closed >= '2026-03'": [],
    "closed <= datetime('2026-03-01 07:00', '-1 hour')": [1, 3],
    "opened BETWEEN '2026-03-01' AND datetime(closed)": [0],
    "opened NOT BETWEEN '2026-03-01' AND '2026-03-01 01:00'": [2],
    "closed IN ('2026-03-01 06:00:00', '2026-03-01T00:00:00Z')": [1, 3],
    "closed NOT IN (opened, '2026-03-01 06:00')": [0, 2],
    "CASE closed WHEN '2026-03-01 06:00' THEN 0 ELSE 1 END": [0],
    "nullif(closed, opened) IS NOT NULL": [2],
    "max(opened, closed) = closed": [0],
    "min(closed, '2026-03-01 07:00') = closed": [1, 3],
    "strftime('%H', closed) < 10": [1],
    "closed > 2020": [0, 1, 2, 3],
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("suffix, zone", [*((suffix, None) for suffix in FORMATS), (".parquet", "Asia/Kolkata")])
def test_times_are_compared_as_instants(tmp_path, suffix, zone):
    table = TIMES
    if zone:
        table = TIMES.apply(lambda column: pandas.to_datetime(column, format="ISO8601", utc=True).dt.tz_convert(zone))
    assert broken_rows(tmp_path, table, BROKEN_BY_TIMES, suffix) == BROKEN_BY_TIMES
    stale = "max(opened) >= datetime('2026-03-01 18:00', '-1 hour')"
    conditions = [stale, "max(opened) = '2026-03-01 10:00'", "min(opened) = min(closed)", "count(DISTINCT opened) = 2"]
    assert failing_aggregates(tmp_path, table, conditions, suffix) == [stale]


@pytest.mark.slow
@pytest.mark.parametrize("suffix, cells", [
    (".csv", ["9:30", "10:00", "10:01"]),
    (".parquet", [datetime.time(9, 30), datetime.time(10), datetime.time(10, 1)]),
])
def test_times_of_day_are_compared_by_their_values(tmp_path, suffix, cells):
    table = pandas.DataFrame({"at": cells, "n": 1})
    expected = {"at <= '10:00:00'": [2], "at IN ('09:30', '10:01')": [1]}
    assert broken_rows(tmp_path, table, expected, suffix) == expected
    assert failing_aggregates(tmp_path, table, ["max(at) = '10:01'"], suffix) == []


def test_a_word_is_neither_before_nor_after_a_time(tmp_path):
    closed = ["2026-03-01T11:00:00+05:00", "2026-03-01T06:00:00-05:00", "2026-02-30", "pending", "pending"]
    table = pandas.DataFrame({"opened": "2026-03-01T10:00:00Z", "closed": closed})
    expected = {
        "closed >= opened": [0, 2, 3, 4], "closed = 'pending' OR closed >= opened": [0, 2], "closed != opened": [],
        "date(closed) = closed OR closed NOT LIKE '____-__-__'": [2], "closed >= opened COLLATE BINARY": [1, 2]}
    assert broken_rows(tmp_path, table, expected) == expected
    latest = "max(closed) FILTER (WHERE closed LIKE '%T%') = '2026-03-01 11:00'"
    assert failing_aggregates(tmp_path, table, [latest, "sum(closed) >= 0"]) == ["sum(closed) >= 0"]


def test_text_functions_see_the_stored_cell(tmp_path):
    table = pandas.DataFrame({
        "seen": ["2026-03-01T23:00:00-05:00", "2026-03-01T10:00:00Z"], "day": ["10/27/2025", "11/03/2025"],
        "price": ["1.50", "2.5"], "paid": ["True", "False"]})
    expected = {
        "seen LIKE '%Z'": [0], "substr(seen, 1, 10) = '2026-03-01'": [], "date(seen) = '2026-03-01'": [0],
        "length(coalesce(seen, '')) = 20": [0], "day GLOB '10/*'": [1], "day < '2025-11-01'": [1],
        "datetime(day || ' 10:00') > '2025-11-01'": [0], "price LIKE '%.__'": [1], "CAST(price AS TEXT) = '1.50'": [1],
        "concat(paid, '!') = 'True!'": [1], "concat_ws('-', price, NULL, paid) = '2.5-False'": [0],
        "octet_length(price) = 4": [1], "CAST(19.99 * 100 AS TEXT) = '1999.0' AND paid": [1]}
    assert broken_rows(tmp_path, table, expected) == expected


@pytest.mark.slow_variants
@pytest.mark.parametrize("suffix", FORMATS)
@pytest.mark.parametrize("words", [1, 5], ids=["mostly numbers", "mostly words"])
def test_a_word_compared_with_a_number_is_false(tmp_path, suffix, words):
    table = pandas.DataFrame({"amount": ["12", "-5", "9.5", None] + ["refused"] * words, "fee": 10})
    refused = list(range(4, 4 + words))
    expected = {
        "amount > 0": [1, *refused], "0 < amount": [1, *refused], "amount < 100": refused, "amount != 0": refused,
        "amount >= fee": [1, 2, *refused], "amount BETWEEN -9 AND 10": [0, *refused],
        "amount NOT BETWEEN 0 AND 10": [2, *refused], "amount IN (12, 9.5)": [1, *refused],
        "amount NOT IN (12, 0)": [0, *refused], "amount IN ('refused', '12', -5)": [2],
        "amount = 'refused' OR amount > 0": [1], "amount * 2 > 0 OR amount = 'refused'": [1],
        "amount != 'refused'": refused, "amount NOT IN ('refused', 'lost')": refused, "amount IS NOT 0": [],
        "amount + fee >= 0": refused, "abs(amount) < 100": refused, "sqrt(amount * amount) >= 0": refused,
        "round(amount - 1, 2) < 100": refused, "coalesce(amount, 0) * 2 < 100": refused,
        "max(amount, 0) >= 0": refused, "CAST(amount AS REAL) < 100": []}
    assert broken_rows(tmp_path, table, expected, suffix) == expected


@pytest.mark.parametrize("suffix", FORMATS)
def test_a_boolean_equals_its_number_and_its_word(tmp_path, suffix):
    expressions = ["flag", "flag = 1", "flag = true", "flag IS TRUE", "flag = 'true'", "flag != 'false'",
                   "flag IN ('True')", "flag NOT IN ('false')", "lower(flag) = 'true'", "flag + 1 = 2"]
    table = pandas.DataFrame({"flag": [True, False], "n": [1, 2]})
    assert broken_rows(tmp_path, table, expressions, suffix) == dict.fromkeys(expressions, [1])


def test_sums_do_not_pile_up_rounding_errors(tmp_path):
    table = pandas.DataFrame({"share": [0.001] * 1000, "n": [2 ** 53 + 1] + [0] * 999})
    conditions = ["sum(share) = 1", "total(share) = 1", "avg(share) = 0.001", f"sum(n) = {2 ** 53 + 1}",
                  "round(sum(share) * 2.675, 2) = 2.68", "sum(DISTINCT share) = 0.001", "sum(share) > 1"]
    assert failing_aggregates(tmp_path, table, conditions) == ["sum(share) > 1"]


@pytest.mark.slow
def test_a_distributed_job_and_cleaning_find_the_same_rows(tmp_path):
    start = datetime.datetime(2026, 3, 1, 10, tzinfo=datetime.UTC)
    india = datetime.timezone(datetime.timedelta(hours=5.5))
    closed = [(start + datetime.timedelta(hours=-1 if n == 3 else 1)).astimezone(india) for n in range(40)]
    table = pandas.DataFrame({
        "n": range(40), "opened": start.isoformat(), "closed": [time.isoformat() for time in closed],
        "amount": ["refused" if n == 30 else "2.675" for n in range(40)]})
    settings = settings_file(tmp_path, {"rules": [{"sql": "closed >= opened AND round(amount, 2) = 2.68"}]})
    checks, _ = measure_both_ways(tmp_path, {"train": table}, "--settings", settings, "--checks", "rules",
                                  parts=2, buckets=2)
    assert "is false in 2 rows" in checks["rules.sql"]["summary"]
    run_clean(write(table, tmp_path / "data.csv"), "--settings", settings, "--drop", "rules",
              "--out", tmp_path / "clean")
    files = [path for path in (tmp_path / "clean").glob("*.csv") if path.name != "changes.csv"]
    assert set(range(40)) - set(pandas.concat(map(pandas.read_csv, files))["n"]) == {3, 30}


def random_expression(chance: random.Random, depth: int) -> str:
    """Returns an expression over integers, mostly without brackets, so that the precedence of operators matters."""
    if depth == 0:
        return chance.choice(["a", '"b"', "[c d]", "end", "1", "2", "0x3", "a", "b"])
    operators = ["+", "-", "*", "/", "%", "<<", "<", "<=", "=", "<>", "IS", "IS NOT", "AND", "OR"]
    form = chance.choice([
        *(f"{{}} {operator} {{}}" for operator in operators), "({})", "(NOT {})", "- {}",
        "({} ISNULL)", "({} NOT NULL)", "{} BETWEEN ({}) AND {}", "{} NOT BETWEEN ({}) AND {}",
        "{} IN ({}, 2)", "{} NOT IN (1, {})", "CASE {} WHEN {} THEN {} END", "CASE WHEN {} THEN {} ELSE {} END",
        "max({}, {})", "nullif({}, {})", "iif({}, {}, {})", "abs({}) /* < */", "CAST({} AS INTEGER)",
        "(({}, {}) <= ({}, 1))"])
    return form.format(*(random_expression(chance, chance.randrange(depth)) for _ in range(3)))


@pytest.mark.slow
def test_expressions_over_integers_mean_what_they_do_in_sqlite(tmp_path):
    chance = random.Random(2)
    columns = ["a", "b", "c d", "end"]
    rows = [[chance.choice([None, -1, 0, 1, 2, 3]) for _ in columns] for _ in range(60)]
    table = pandas.DataFrame(rows, columns=columns, dtype="Int64").assign(n=1)
    candidates = {f"n * ({random_expression(chance, 3)})" for _ in range(300)}
    # Rules refuse chained comparisons, and numbers after OR.
    comparisons = (" < ", " <= ", " = ", " <> ")
    expressions = sorted(sql for sql in candidates if sum(map(sql.count, comparisons)) < 2
                         and not any(f"OR {digit}" in sql for digit in "012"))
    long_sum = " + ".join(["a"] * 300) + " > 0"
    long_list = f"a IN ({', '.join(map(str, range(1, 700)))})"
    expressions += [long_sum, long_list]
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.execute('CREATE TABLE t (a, b, "c d", end, n DEFAULT 1)')
        database.executemany("INSERT INTO t VALUES (?, ?, ?, ?, 1)", rows)
        expected = {
            sql: [row for (row,) in database.execute(f"SELECT rowid - 1 FROM t WHERE NOT ({sql})")]
            for sql in expressions}
    assert len(expected) > 200 and broken_rows(tmp_path, table, expressions, ".parquet") == expected


@pytest.mark.slow_variants
@pytest.mark.parametrize("rule, problem", [
    ({"sql": "a >= date('now', '-2 dais')"}, "no date format or modifier '-2 dais'"),
    ({"aggregate": "max(strftime('%Q', a)) > '1'"}, "no date format or modifier '%Q'"),
    ({"sql": "(" * 18 + "a" + " BETWEEN 0 AND 1)" * 18}, "nested too deeply"),
    ({"sql": "a > 0; b"}, "syntax error"),
])
def test_a_rule_that_could_not_be_evaluated_is_refused(tmp_path, rule, problem):
    assert problem in run("a.csv", "--settings", settings_file(tmp_path, {"rules": [rule]}), expect=(2,)).stderr
