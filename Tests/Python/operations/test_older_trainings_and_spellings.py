"""Data of schema 90, in which trainings have frozen ordinary versions and a new spelling is a correction."""

import re
import sqlite3
import subprocess
from contextlib import closing, contextmanager

import pytest

from support.corpora import zipped
from support.cuts import bursts
from support.older_data import older_data
from support.program import REPOSITORY
from support.server import Server

pytestmark = pytest.mark.both_databases

TRAINED, ONLY_TRAINED, EXPORTED, TAGGED = (f"/api/v1/projects/{number}" for number in range(3, 7))


@contextmanager
def upgraded(tmp_path, database):
    """Its webhook must not be called."""
    data = older_data(90, tmp_path / "data", database, "DELETE FROM webhook")
    with Server(data, [*database, "--workers", "0"]) as visitor:
        yield visitor.log_in("lead", "fixture-password")


def test_versions_of_trainings_become_snapshots_unless_exported_or_tagged(tmp_path, database):
    with upgraded(tmp_path, database) as lead:

        def listed(path: str) -> list[tuple]:
            versions = lead.call("GET", f"{path}/versions")["versions"]
            return [(version["name"], version["parent"]) for version in versions]

        def expired(path: str) -> int:
            rules = {"retention": {"media_days": 0, "media_after": "frozen"}}
            lead.call("PUT", f"{path}/storage/rules", rules, headers={"If-Match": "*"})
            return len(lead.call("GET", f"{path}/storage/retention")["expired"])

        assert listed(TRAINED) == [("v1", None), ("v3", "v1")]
        assert listed(EXPORTED) == listed(TAGGED) == [("v1", None)]
        assert (listed(ONLY_TRAINED), expired(ONLY_TRAINED), expired(EXPORTED)) == ([], 0, 6)
        snapshot = lead.call("GET", f"{ONLY_TRAINED}/versions/v1")
        assert (snapshot["is_snapshot"], snapshot["examples"]) == (True, 6)

        same_content = {"seed": snapshot["seed"], "ratios": snapshot["ratios"]}
        assert [lead.call("POST", f"{ONLY_TRAINED}/versions", same_content)["name"] for _ in range(2)] == ["v2", "v2"]
        assert (listed(ONLY_TRAINED), expired(ONLY_TRAINED)) == ([("v2", None)], 6)


@pytest.mark.slow
def test_upgrade_note_finds_and_mends_respelled_labels(tmp_path, database):
    notes = (REPOSITORY / "CHANGELOG.md").read_text()
    query = re.search(r"SELECT a\.project, a\.id AS action.*?(?=```)", notes, re.DOTALL)[0]

    def affected() -> list:
        if database:
            output = subprocess.check_output(["psql", database[1], "--no-psqlrc", "-Atc", query], text=True)
            return [line.split("|") for line in output.splitlines()]
        with closing(sqlite3.connect(tmp_path / "data/quorum.sqlite")) as connection:
            return connection.execute(query).fetchall()

    with upgraded(tmp_path, database) as lead:
        assert len(rows := affected()) == 6
        assert lead.call("DELETE", f"{TRAINED}/task-actions/{rows[0][1]}")["undone"] == 6
        spelling = {"find": "katherine", "replacement": "Catherine"}
        lead.call("POST", f"{TRAINED}/task-actions", {"action": "replace_spelling", "spelling": spelling, "filter": {}})
        labels = [task["consensus"] for task in lead.call("GET", f"{TRAINED}/tasks")["tasks"]]
        assert [(each["label"], each["support"]) for each in labels] == [(f"Catherine says {n}", 2) for n in range(6)]
        assert not affected()


def test_number_that_was_erased_before_the_upgrade_is_not_reused(tmp_path, database):
    with upgraded(tmp_path, database) as lead:
        archive = zipped({"new.wav": bursts(1), "metadata.jsonl": '{"file_name": "new.wav"}'})
        lead.call("POST", f"{ONLY_TRAINED}/imports?filename=new.zip", archive, "application/octet-stream")
        assert lead.call("GET", f"{ONLY_TRAINED}/tasks")["tasks"][-1]["number"] == 8
