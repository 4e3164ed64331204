"""An author can correct an answer that is in a version, and the version stays as it was."""

import sqlite3
import subprocess
from contextlib import closing

import pytest

from support.desk import Team
from support.program import quorum_binary


def freeze(team) -> dict:
    return team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})


def test_a_version_keeps_the_answers_that_are_corrected_later(site, tmp_path):
    team = Team(site, ["ann"], 1, "2/2")
    served = {name: team.answer(name, "cat") for name in ("ann", "lead")}
    first = freeze(team)

    def exported(folder: str) -> dict:
        source = ["--data", site.data, "--project", team.project["name"], "--version", "v1"]
        subprocess.run(
            [quorum_binary(), "export", *source, "--format", "jsonl", "--out", tmp_path / folder], check=True)
        return {path.name: path.read_text() for path in (tmp_path / folder).rglob("*.jsonl")}

    before = exported("before")
    for name, own in served.items():
        team.send(name, "PUT", own, "dog")
    assert before and exported("after") == before
    assert team.tasks()[0]["consensus"]["label"] == "dog" and freeze(team)["digest"] != first["digest"]


def test_a_correction_is_refused_and_kept_while_a_version_is_being_frozen(site):
    team = Team(site, ["ann"], 1)
    served = team.answer("ann", "cat")
    freeze(team)
    with closing(sqlite3.connect(site.data / "quorum.sqlite", isolation_level=None)) as database:
        database.execute("UPDATE version SET unfinished = 1 WHERE project = ?", [team.id])
        with pytest.raises(AssertionError, match="409.*being frozen"):
            team.send("ann", "PUT", served, "dog")
        database.execute("UPDATE version SET unfinished = 0 WHERE project = ?", [team.id])
    assert (team.votes(), team.uncounted(served["task"]["id"])) == ([["cat"]], [("ann", "dog", "late")])
    team.send("ann", "PUT", served, "dog")
    assert team.votes() == [["dog"]]


def test_seeing_only_ones_own_answer_does_not_lock_it(site_on_each_database):
    team = Team(site_on_each_database, [], 1)
    served = team.answer("lead", "cat")
    freeze(team)
    assert team.votes() == [["cat"]]
    team.send("lead", "PUT", served, "dog")
    assert team.tasks()[0]["consensus"]["label"] == "dog"
    assert team.uncounted(served["task"]["id"]) == [("lead", "cat", "corrected")]


def test_seeing_a_colleagues_answer_locks_ones_own(site_on_each_database):
    team = Team(site_on_each_database, ["ann"], 1, "2/3")
    served = team.answer("lead", "cat")
    team.answer("ann", "dog")
    team.call("lead", "GET", f"/tasks/{served['task']['id']}")
    with pytest.raises(AssertionError, match="no longer be changed"):
        team.send("lead", "PUT", served, "dog")


def test_what_is_allowed_does_not_reveal_which_tasks_were_frozen(site_on_each_database):
    team = Team(site_on_each_database, ["ann", "bob"], 2, "2/3")
    served = [team.answer("ann", "cat") for _ in range(2)]
    for label in ("cat", "dog"):
        team.answer("bob", label)
    assert freeze(team)["examples"] == 1
    assert [(own["changeable"], own["withdrawable"]) for own in team.desk("ann")["answers"]] == [(True, False)] * 2
    for own in served:
        with pytest.raises(AssertionError, match="409 .*no longer be withdrawn.*send the new answer with PUT"):
            team.send("ann", "DELETE", own)
        team.send("ann", "PUT", own, "dog")
    assert [task["state"] for task in team.tasks()] == ["open", "settled"]


def test_a_freeze_whose_process_died_holds_up_no_correction(site):
    team = Team(site, ["ann"], 1)
    served = team.answer("ann", "cat")
    freeze(team)
    with closing(sqlite3.connect(site.data / "quorum.sqlite", isolation_level=None)) as database:
        database.execute(
            "UPDATE version SET unfinished = 1, renewed_at = created_at - 31000 WHERE project = ?", [team.id])
    team.send("ann", "PUT", served, "dog")
    assert team.votes() == [["dog"]]
