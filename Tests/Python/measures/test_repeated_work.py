"""Counts of work, which show a loss of speed on any machine."""

import json
import random

import pandas
import pytest

from support.desk import LABELS, Team
from support.lifecycle import quorum
from support.measure import run
from support.program import is_test_build
from support.site import running_site

pytestmark = pytest.mark.skipif(not is_test_build(), reason="only the test build counts its work")

ROWS = 3000


@pytest.fixture
def work(tmp_path, monkeypatch):
    """Returns the counts of the process that has ended last."""
    path = tmp_path / "counts"
    monkeypatch.setenv("QUORUM_WORK_COUNTS", str(path))
    return lambda: json.loads(path.read_text())


@pytest.fixture
def numbers(tmp_path):
    chance = random.Random(1)
    table = pandas.DataFrame({name: [chance.gauss(0, 9) for _ in range(ROWS)] for name in "abcd"})
    table.to_csv(tmp_path / "numbers.csv", index=False, float_format="%.3f")
    return tmp_path / "numbers.csv"


def test_a_default_report_parses_and_sorts_each_number_once(numbers, work):
    run(numbers, "--json", "-")
    cells, counts = 4 * ROWS, work()
    # Samples of the first rows decide the types and the roles.
    assert cells <= counts["parsedNumbers"] < 1.5 * cells, counts
    assert cells <= counts["typedCells"] < 1.5 * cells, counts
    assert counts["sortedNumbers"] == cells, counts
    assert counts["encodedCells"] <= cells, counts


@pytest.mark.slow
def test_parquet_dictionaries_and_times_are_not_parsed_again(work, tmp_path):
    rows = 10 * ROWS
    table = pandas.DataFrame({"plan": ["basic", "family"] * (rows // 2),
                              "seen": pandas.date_range("2026-01-01", periods=rows, freq="s")})
    table.to_parquet(tmp_path / "rows.parquet")
    run(tmp_path / "rows.parquet", "--checks", "stats.columns", "--json", "-")
    # Only the times are encoded, to count the distinct ones.
    assert work()["typedCells"] < rows / 2 and work()["encodedCells"] < 1.5 * rows, work()


@pytest.mark.slow
def test_a_file_is_hashed_only_for_an_output_that_records_it(numbers, work, tmp_path):
    for options, hashed in [(["--rows", tmp_path / "rows"], 0), (["--markdown", "-"], 1)]:
        run(numbers, "--checks", "duplicates.exact", *options)
        assert work()["hashedFiles"] == hashed


@pytest.mark.slow
def test_checks_share_the_words_of_a_column(work, tmp_path):
    chance = random.Random(2)
    texts = [" ".join(f"word{chance.randrange(300)}" for _ in range(8)) for _ in range(ROWS)]
    pandas.DataFrame({"text": texts}).to_csv(tmp_path / "texts.csv", index=False)
    run(tmp_path / "texts.csv", "--checks", "stats.text,stats.zipf,stats.perplexity,content.unsafe")
    # The rest are the lexicon's phrases, and a sample that tells whether this is prose.
    assert ROWS <= work()["segmentedTexts"] < 1.7 * ROWS


@pytest.mark.slow
def test_an_imported_row_is_converted_once(site, work, tmp_path):
    team = Team(site, [], tasks=0)
    (tmp_path / "items.csv").write_text("text\n" + "".join(f"Text {number}\n" for number in range(ROWS)))
    quorum("import", tmp_path / "items.csv", "--data", site.data, "--project", team.id).check_returncode()
    assert work()["importedRows"] == ROWS and work()["statements"] < ROWS / 10


@pytest.mark.slow
def test_statements_of_a_label_cycle(work, tmp_path):
    def counts(cycles):
        with running_site(tmp_path / f"data-{cycles}") as site:
            team = Team(site, ["ann"], tasks=110)
            [served] = team.take("ann")
            for _ in range(cycles):
                path = f"/assignments/{served['assignment']['id']}/annotation"
                served = team.call("ann", "POST", path, {"answer": LABELS[0], "take": 1})["served"]
        return work()

    idle, busy = counts(0), counts(100)
    # A lone answer has its own two transactions. Answers that arrive together share those, and six more statements.
    assert (busy["statements"] - idle["statements"]) // 100 <= 35
