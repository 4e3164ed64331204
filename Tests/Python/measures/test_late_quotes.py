"""The quoting of a delimited file is decided at its first quoted cell, wherever that cell is."""

import csv
import gzip
import io
import json
import subprocess
from random import Random

import pyarrow.parquet
import pytest

from support.api_imports import send
from support.mapreduce import Job
from support.measure import measure, run_clean
from support.program import quorum_binary
from support.run_size import quick_or_whole

HEADER = ["label", "text", "source"]
WORDS = "harbour lantern meadow pencil river stone window yellow bridge coffee".split()
#: The reader detects the separator from this many bytes.
SAMPLE = 1 << 20
AWKWARD = ["{0}\n{0}", "{0}\r\n{0}\n", "{0}\r{0}", '{0} "so" {0}', '"{0}"', "{0}{1}{0}", '{0}\n\n"{0}{1}', '{0}\\"']


def plain_rows(chance: Random, length: int) -> list[list[str]]:
    """Different rows without special characters, which take at least `length` bytes."""
    rows = []
    while length > 0:
        rows.append([chance.choice(["keep", "send"]), " ".join([*chance.choices(WORDS, k=40), str(len(rows))]), "mail"])
        length -= sum(map(len, rows[-1])) + 3
    return rows


def written(rows: list[list[str]], separator: str) -> bytes:
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows([HEADER, *rows])
    return text.getvalue().encode()


def unquoted(rows: list[list[str]], separator: str = "\t") -> bytes:
    return "".join(separator.join(row) + "\n" for row in [HEADER, *rows]).encode()


def clean(path, out, *options, stdin: bytes | None = None) -> subprocess.CompletedProcess:
    command = [quorum_binary(), "clean", path, "--out", out, *options]
    return subprocess.run(command, input=stdin, capture_output=True, check=False)


def cells(folder, content: bytes, name: str = "data.tsv") -> list[list[str]]:
    """The cells that Quorum reads. Compressed text is converted to Parquet, which needs no quoting."""
    (folder / f"{name}.gz").write_bytes(gzip.compress(content, 1))
    result = clean(folder / f"{name}.gz", folder / "cells", "--no-split", "--clean-format", "standard")
    assert result.returncode == 0, result.stderr
    return [list(row.values()) for row in pyarrow.parquet.read_table(folder / "cells/data.parquet").to_pylist()]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(3, 60)))
@pytest.mark.parametrize(("name", "separator"), [("data.tsv", "\t"), ("data.csv", "|"), ("data.csv", ",")])
def test_files_of_the_csv_module_are_read_whole_wherever_the_first_quote_is(tmp_path, name, separator, seed):
    chance = Random(f"{separator} {seed}")
    first = [SAMPLE - chance.randrange(6000), chance.randrange(SAMPLE, 3 * SAMPLE), chance.randrange(SAMPLE)][seed % 3]
    before = len(plain_rows(Random(seed), first))
    rows = plain_rows(Random(seed), first + chance.choice([1, 5000, SAMPLE + 5000]))
    patterns = chance.sample(AWKWARD, chance.choice([1, 1, 4]))
    for number in {before - 1, *chance.choices(range(before - 1, len(rows)), k=chance.choice([0, 20]))}:
        column = chance.randrange(3)
        rows[number][column] = chance.choice(patterns).format(rows[number][column], separator)
    content = written(rows, separator)
    assert cells(tmp_path, content, name) == rows

    (tmp_path / name).write_bytes(content)
    assert clean(tmp_path / name, tmp_path / "out", "--label", "none", "--text", "none").returncode == 0
    divided = []
    for split in ("train", "validation", "test"):
        with (tmp_path / "out" / name).with_stem(split).open(newline="") as file:
            divided += list(csv.reader(file, delimiter=separator))[1:]
    assert sorted(divided) == sorted(rows)


@pytest.fixture(scope="module")
def late_line_breaks() -> list[list[str]]:
    rows = plain_rows(Random(1), SAMPLE + 50_000)
    for row in rows[-30::3]:
        row[1] += "\nsent from the office"
    return rows


def test_standard_input_and_distributed_jobs_find_late_quotes(tmp_path, late_line_breaks):
    content = written(late_line_breaks, "\t")
    assert clean("-", tmp_path / "out", "--no-split", stdin=content).returncode == 0
    assert (tmp_path / "out/data.tsv").read_bytes() == unquoted(
        [[label, f'"{text}"' if "\n" in text else text, source] for label, text, source in late_line_breaks])
    (tmp_path / "train.tsv").write_bytes(content)
    job = Job(tmp_path / "job").start("--train", tmp_path / "train.tsv", "--checks", "duplicates.exact").finish()
    assert job.report()["inputs"][0]["rows"] == len(late_line_breaks)


@pytest.mark.slow
def test_imports_find_late_quotes(site, late_line_breaks):
    project = site.create_project("Late quotes", kind="classification", labels=["keep", "send"])
    send(site, project, "rows.tsv", written(late_line_breaks, "\t"))
    rows = site.lead.call("GET", f"/api/v1/projects/{project['id']}/task-search?q=office")["tasks"]
    assert len(rows) == 10


@pytest.mark.slow_variants
@pytest.mark.parametrize("length", [2000, SAMPLE + 50_000])
@pytest.mark.parametrize(("separator", "texts"), [
    ("\t", ['"I waited.', "Nobody came.", 'You should have called."']),
    ("\t", ['"Go" she said', '"tis late']),
    ("\t", ['"Hello"', "a #tag", '"another #tag"']),
    ("|", ['"never closed']),
    (",", ['"tis late', "fine", '"nother']),
])
def test_literal_quotes_stay(tmp_path, length, separator, texts):
    rows = plain_rows(Random(2), length)
    for row, text in zip(rows[-4:], texts, strict=False):
        row[1] = text
    assert cells(tmp_path, unquoted(rows, separator)) == rows


@pytest.mark.slow
def test_late_literal_quotes_stay_in_a_file_with_a_short_row(tmp_path):
    rows = plain_rows(Random(3), SAMPLE + 50_000)
    rows[-9][1], rows[-5][1] = '"I waited.', '"Nobody came.'
    rows[300].pop()
    read = cells(tmp_path, unquoted(rows))
    rows[300].append(None)
    assert read == rows


@pytest.mark.slow_variants
@pytest.mark.parametrize("length", [5000, SAMPLE + 50_000])
@pytest.mark.parametrize("text", ["ticket #12", "late, again", ""], ids=["DuckDB", "Excel", "empty"])
def test_quotes_that_a_writer_sets_by_rule_are_removed(tmp_path, length, text):
    rows = plain_rows(Random(4), length)
    rows[-3][2] = f'"{text}"'
    content = unquoted(rows)
    rows[-3][2] = text
    assert cells(tmp_path, content) == rows


@pytest.mark.slow
def test_late_backslash_escapes_are_recognised(tmp_path):
    rows = plain_rows(Random(5), SAMPLE + 50_000)
    rows[-2][1] = r'"say \"hi\", please"'
    assert cells(tmp_path, unquoted(rows, ","), "data.csv")[-2][1] == 'say "hi", please'


@pytest.mark.parametrize("column", [1, 2])
def test_a_file_with_torn_rows_is_divided_only_if_that_is_accepted(tmp_path, column):
    rows = plain_rows(Random(6), 20_000)
    rows[20][column] += "\nsent from the office"
    path = tmp_path / "data.tsv"
    path.write_bytes(unquoted(rows))
    refused = clean(path, tmp_path / "out")
    assert refused.returncode == 2 and b"could scatter the pieces of a row" in refused.stderr
    assert not (tmp_path / "out").exists()
    assert "reading.choices" in [check["id"] for check in measure(path, "--checks", "duplicates.exact")["checks"]]
    assert clean(path, tmp_path / "whole", "--no-split").returncode == 0
    settings = {"data": "data.tsv", "accept": [{"check": "reading.choices", "reason": "The rows are whole."}]}
    (tmp_path / "quorum.yaml").write_text(json.dumps(settings))
    run_clean("--settings", tmp_path / "quorum.yaml", "--clean-format", "standard", "--out", tmp_path / "out")
    assert (tmp_path / "out/train.csv").exists()


def test_a_file_whose_rows_omit_their_last_cell_is_divided(tmp_path):
    rows = plain_rows(Random(7), 20_000)
    for row in rows[10::7]:
        row.pop()
    (tmp_path / "data.tsv").write_bytes(unquoted(rows))
    assert clean(tmp_path / "data.tsv", tmp_path / "out").returncode == 0
