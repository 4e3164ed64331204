"""Rules judge the file, and not what the reader has guessed about it."""

import datetime
import decimal

import pyarrow
import pyarrow.parquet
import pytest

from support.corpora import json_lines, write_folder
from support.measure import measure, run
from support.settings import flagged, init, outcome, settings_file

TABLE = "item,count\n" + "".join(f"i{number},{number + 10}\n" for number in range(40))


def broken_rows(path, rules) -> list[int]:
    settings = settings_file(path.parent, {"columns": {"value": rules}})
    run(path, "--settings", settings, "--checks", "rules", "--rows", path.parent / "rows")
    return [row for rows in flagged(path.parent / "rows").values() for row in rows]


@pytest.mark.parametrize("ending, failed", [
    ("", []), ("ERROR: canceling statement\n", ["reading.lines"]), ("Total,1180\n", ["reading.lines"]),
    ("Total,-3\n", ["rules.range"]),
])
def test_no_row_escapes_the_rules(tmp_path, ending, failed):
    write_folder(tmp_path, {"a.csv": TABLE + ending})
    settings = settings_file(tmp_path, {"data": "a.csv", "columns": {"count": {"min": 0}}})
    assert list(outcome("--settings", settings, "--checks", "rules", "--fail-on", "rules")[1]) == failed


@pytest.mark.slow
def test_init_accepts_a_title_but_no_later_error_message(tmp_path):
    write_folder(tmp_path, {"a.csv": "Stock in May\n" + TABLE})
    init("a.csv", cwd=tmp_path)
    options = ["--settings", tmp_path / "quorum.yaml", "--checks", "rules"]
    assert not outcome(*options)[1]
    write_folder(tmp_path, {"a.csv": f"Stock in May\n{TABLE}ERROR: lost\n"})
    assert "line 43" in outcome(*options)[1]["reading.lines"]
    assert "line 43" in init("a.csv", "--force", cwd=tmp_path).stdout


def test_an_extra_cell_does_not_shift_the_columns(tmp_path):
    write_folder(tmp_path, {"a.csv": "side,price\n" + "".join(f"{'ab'[n % 2]},{n},0\n" for n in range(20))})
    assert "3 fields where the header has 2" in run(tmp_path / "a.csv", expect=(2,)).stderr


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind, cells, expected", [
    ("int", [1, "2", 3.0, None, "x"], [1, 4]), ("bool", [0, 1, True, "true"], [3]),
    ("str", ["a", ["a"], "[1]", 7, {"a": 1}], [1, 3, 4]), ("text", ["a", ["a"]], []),
    ("datetime", ["2026-01-31T10:00:00", "2026-02-01"], []),
])
def test_each_json_cell_has_its_own_type(tmp_path, kind, cells, expected):
    write_folder(tmp_path, {"a.jsonl": json_lines(*({"n": 1, "value": cell} for cell in cells))})
    assert broken_rows(tmp_path / "a.jsonl", kind) == expected


@pytest.mark.slow
@pytest.mark.parametrize("kind, cells, expected", [
    ("number", pyarrow.array(["1.5", None]), [0]), ("number", pyarrow.array(["1.5"]).dictionary_encode(), [0]),
    ("number", pyarrow.array([decimal.Decimal("1.5")]), []), ("int", pyarrow.array([7], "uint64"), []),
    ("date", pyarrow.array([datetime.date(2026, 1, 31)]), []),
])
def test_strings_in_parquet_are_no_numbers(tmp_path, kind, cells, expected):
    pyarrow.parquet.write_table(pyarrow.table({"value": cells}), tmp_path / "a.parquet")
    assert broken_rows(tmp_path / "a.parquet", kind) == expected


@pytest.mark.slow
@pytest.mark.parametrize("rules, cells, expected", [
    ("float", ["3 kg", *range(150)], [0]), ("float", [f"{n} kg" for n in range(30)], []),
    ("date", ["31/01/2026", "2026-02-01", "2026-02-02"], [0]), ("date", ["31/01/2026", "1/2/2026"], []),
    ({"values": ["NA", "EU"], "missing": 0}, ["NA", "EU", "NA"], []),
    ({"values": ["EU"], "missing": "10%", "severity": "error", "description": "Region"}, ["NA", "EU", "EU"], [0]),
])
def test_cells_of_a_text_file(tmp_path, rules, cells, expected):
    lines = [f"{cell},{number or 'NA'},x\n" for number, cell in enumerate(cells)]
    write_folder(tmp_path, {"a.csv": "value,size,name\n" + "".join(lines)})
    assert broken_rows(tmp_path / "a.csv", rules) == expected


@pytest.mark.slow
def test_a_declared_string_is_not_rewritten(tmp_path):
    write_folder(tmp_path, {"a.csv": "code,n\n" + "".join(f'"{n},500",1\n' for n in range(1, 21))})
    settings = settings_file(tmp_path, {"columns": {"code": "string"}})
    assert measure(tmp_path, "--checks", "none")["reading"]["rewritten"] == {"code": 20}
    assert measure(tmp_path, "--checks", "none", "--settings", settings)["reading"]["rewritten"] == {}


@pytest.mark.slow
@pytest.mark.parametrize("sql, remedy", [
    ("0 <= a <= 9", "AND"), ("a = b = 1", "AND"), ("(0 < abs(a) < 9) OR b", "AND"), ("a = 1 | b > 2", "AND or OR"),
    ("a > 2026-01-01", "'2026-01-31'"), ("a BETWEEN '1/2/2026' AND b", "'2026-01-31'"), ("a != null", "IS NOT NULL"),
    ("a IN (1, NULL)", "IS NULL"), ("a = 'x' or 'y'", "IN"), ("~(a > 1)", "NOT"),
])
def test_a_misleading_expression_is_refused(tmp_path, sql, remedy):
    error = run("a.csv", "--settings", settings_file(tmp_path, {"rules": [{"sql": sql}]}), expect=(2,)).stderr
    assert "rules[0].sql" in error and remedy in error


@pytest.mark.slow
def test_similar_expressions_that_are_sound_hold(tmp_path):
    sound = [
        "(a > 0) & (b > 0)", "a > 0 = b > 0", "a & 1 = 1", "a BETWEEN 0 AND 9", "a <> '0 < a < 2026-01-01'",
        "CASE WHEN a > 0 THEN b > 0 ELSE NULL END", "a < 10-2-3", "a = 5 OR 2 = b", "iif(a > 0, b > 0, NULL) -- < 1 <",
        "a IS NOT NULL = 1"]
    write_folder(tmp_path, {"a.csv": "a,b\n1,2\n"})
    settings = settings_file(tmp_path, {"rules": [{"sql": sql} for sql in sound]})
    run(tmp_path / "a.csv", "--settings", settings, "--checks", "rules", expect=(0,))
