"""A stray quote is read as pandas reads it, with a warning, unless it may have cost rows."""

import csv
import io
import subprocess
from random import Random

import pandas
import pytest

from support.api_imports import send, tasks_of
from support.mapreduce import Job, assert_same_report
from support.measure import measure, run
from support.program import quorum_binary
from support.run_size import quick_or_whole

WORDS = "harbour lantern meadow pencil river stone window yellow bridge coffee".split()
CHECKS = ["--checks", "duplicates.exact"]
STRAY = '"count what is "in stock" today"'
#: Cells whose rows keep their number of cells.
HARMLESS = [STRAY, '"a 5" nail"', '"first, then "this" one"', '"a ""b"" and "c" d"', '"so" it goes', '"late" ', '""x']


def lines(chance: Random, width: int = 3, rows: int = 30) -> list[list[str]]:
    """Quoted cells, of which some need their quotes."""
    return [[f'"{" ".join(chance.choices(WORDS, k=4))}{chance.choice([",", "", ""])} {row}"' for _ in range(width)]
            for row in range(rows)]


def text(rows: list[list[str]], separator: str = ",", end: str = "\n") -> str:
    header = ["text", "answer", "source", "note"][:len(rows[0])]
    return "".join(separator.join(row) + end for row in [header, *rows])


def with_cell(cell: str, row: int = 20, column: int = 0, seed: int = 1, **form) -> str:
    rows = lines(Random(seed))
    rows[row][column] = cell
    return text(rows, **form)


def by_pandas(content: str, **options) -> list[list[str]]:
    return pandas.read_csv(io.StringIO(content), dtype=str, keep_default_na=False, **options).to_numpy().tolist()


def clean(folder, content: str) -> tuple[subprocess.CompletedProcess, list[list[str]]]:
    """Returns the result, and the cells that a strict reader finds in the output."""
    (folder / "data.csv").write_bytes(content.encode())
    result = subprocess.run([quorum_binary(), "clean", "data.csv", "--out", "out", "--no-split"], cwd=folder,
                            capture_output=True, text=True, check=False)
    if result.returncode != 0:
        return result, []
    with (folder / "out/data.csv").open(newline="") as file:
        return result, list(csv.reader(file, strict=True))[1:]


def reading_check(report: dict, name: str) -> dict:
    return next(check for check in report["checks"] if check["id"] == f"reading.{name}")


@pytest.mark.parametrize("cell", [*HARMLESS, '"two\nlines, "so" to say"'])
def test_stray_quote_is_read_as_pandas_reads_it(tmp_path, cell):
    content = with_cell(cell, column=len(cell) % 3)
    result, cells = clean(tmp_path, content)
    assert cells == by_pandas(content), result.stderr
    line = 22 + cell.count("\n")
    assert f"line {line} of data.csv has a stray quote" in " ".join((result.stdout + result.stderr).split())


@pytest.mark.slow
def test_padding_after_a_stray_quote_is_kept(tmp_path):
    content = with_cell('"so"  it goes', column=1, separator=", ").replace(",,", ",")
    assert clean(tmp_path, content)[1] == by_pandas(content, skipinitialspace=True)


@pytest.mark.slow_variants
@pytest.mark.parametrize("column", range(3))
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_unclosed_quote_that_swallows_a_row_is_refused(tmp_path, column, end):
    rows = lines(Random(1))
    rows[20] = ["plain"] * column + ['"never closed'] + ["plain"] * (2 - column)
    rows[21][:column] = ["plain"] * column
    rows[21][column] = '"closed"'
    assert len(by_pandas(text(rows))) == len(rows) - 1
    (tmp_path / "data.csv").write_bytes(text(rows, end=end).encode())
    assert "line 22 (row 21)" in run(tmp_path / "data.csv", *CHECKS, expect=(2,)).stderr


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(12, 400)))
def test_random_quotes_are_read_as_by_pandas_or_refused(tmp_path, seed):
    chance = Random(seed)
    rows = lines(chance, width=chance.randint(2, 4))
    for row in chance.sample(rows[1:], chance.randint(1, 2)):
        column = chance.randrange(len(row))
        cell, place = row[column], chance.randrange(2, len(row[column]) - 1)
        row[column] = chance.choice([cell[:-1], cell + " x", cell[:place] + '"' + cell[place:],
                                     cell[:place] + '\n"a" ' + cell[place:], chance.choice(HARMLESS)])
    content = text(rows, end=chance.choice(["\n", "\r\n"]))
    try:
        expected = by_pandas(content)
    except pandas.errors.ParserError:
        expected = None
    result, cells = clean(tmp_path, content)
    if expected is None or len(expected) < len(rows):
        assert result.returncode == 2, content
    elif result.returncode == 0:
        assert cells == expected, content
        assert "stray quote" in " ".join((result.stdout + result.stderr).split()), content
    else:
        # A line break in a damaged cell cannot always be told from the end of a row.
        assert any("\n" in cell for row in expected for cell in row) or len(expected) > len(rows), result.stderr


@pytest.mark.slow
def test_rows_swallowed_in_a_tab_separated_file_fail_the_report(tmp_path):
    rows = lines(Random(1))
    rows[3][0] = '"a\tb"'
    rows[20][2], rows[21][:2] = '"never closed', ["plain", "plain"]
    (tmp_path / "data.tsv").write_text(text(rows, "\t"))
    check = reading_check(measure(tmp_path / "data.tsv", *CHECKS), "files")
    assert check["verdict"] == "fail" and "line 22 of" in check["summary"]


@pytest.mark.slow
def test_warning_names_the_shard_also_in_a_distributed_job(tmp_path):
    (tmp_path / "train-0.csv").write_text(text(lines(Random(2))))
    (tmp_path / "train-1.csv").write_text(with_cell(STRAY))
    arguments = ["--train", tmp_path / "train-*.csv", *CHECKS]
    report = measure(*arguments)
    check = reading_check(report, "choices")
    assert check["verdict"] == "warn" and f"line 22 of {tmp_path / 'train-1.csv'} has" in check["summary"]
    assert_same_report(Job(tmp_path / "job").start(*arguments).finish().report(), report)


@pytest.mark.slow
def test_import_notes_a_stray_quote(site):
    project = site.create_project("Stray quotes", kind="classification", labels=["keep", "send"])
    content = with_cell(STRAY).replace("answer", "topic", 1)
    outcome = send(site, project, "rows.csv", content.encode())
    assert "line 22 of rows.csv has a stray quote" in str(outcome["notes"])
    assert len(tasks_of(site, project)) == 30
