"""The server prepares an SQLite statement once, however often the statement runs.

To try another version of SQLite, name its library in QUORUM_TEST_SQLITE.
"""

import os
import subprocess
from pathlib import Path
from typing import NamedTuple

import pytest

from support.desk import LABELS, Team
from support.site import running_site

CYCLES = 100


class Preparations(NamedTuple):
    requested: int
    automatic: int


@pytest.fixture
def preparations(tmp_path):
    """Returns a function that counts the preparations of a server on which a step is repeated."""
    library = tmp_path / "count.so"
    source = Path(__file__).with_name("count_preparations.c")
    subprocess.run(["gcc", "-shared", "-fPIC", source, "-o", library], check=True)

    def count(step, repetitions: int) -> Preparations:
        result = tmp_path / f"count-{repetitions}"
        preloaded = f"{library} {os.environ.get('QUORUM_TEST_SQLITE', '')}"
        environment = {"LD_PRELOAD": preloaded, "PREPARATION_COUNT": str(result)}
        with running_site(tmp_path / f"data-{repetitions}", environment=environment) as site:
            step(Team(site, ["ann"], tasks=CYCLES + 20), repetitions)
        return Preparations(*map(int, result.read_text().split()))

    return count


def label(team: Team, cycles: int) -> None:
    [served] = team.take("ann")
    for _ in range(cycles):
        path = f"/assignments/{served['assignment']['id']}/annotation"
        served = team.call("ann", "POST", path, {"answer": LABELS[0], "take": 1})["served"]


def search_people(team: Team, times: int) -> None:
    for _ in range(times):
        team.call("lead", "GET", f"{team.path}/member-candidates?q=a")


def test_a_label_cycle_prepares_no_statement(preparations):
    few, many = preparations(label, 10), preparations(label, 10 + CYCLES)
    assert sum(many) - sum(few) < CYCLES / 2, (few, many)


@pytest.mark.slow
def test_sqlite_does_not_prepare_a_statement_again_for_its_bound_values(preparations):
    """The search binds a pattern of LIKE, for which even Debian's version would plan anew."""
    assert preparations(search_people, CYCLES).automatic < CYCLES / 2
