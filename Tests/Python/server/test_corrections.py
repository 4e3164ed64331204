"""Experts correct settled labels, whatever settled them, with a history and an undo."""

import json
import subprocess

import pytest

from support.program import quorum_binary
from support.review import Project, Team, refused


@pytest.fixture(scope="module")
def team(site_on_each_database):
    return Team.of(site_on_each_database)


def correct(client, task: int, replaces: str, label: str, **reasons) -> int:
    draft = {"replaces": replaces, "label": label, **reasons}
    return client.call("POST", f"/api/v1/tasks/{task}/corrections", draft)["adjudication"]["id"]


def decide(client, task: int, label: str) -> int:
    draft = {"action": "decide", "label": label}
    return client.call("POST", f"/api/v1/tasks/{task}/adjudication", draft)["adjudication"]["id"]


def undo(client, decision: int) -> str:
    return client.call("DELETE", f"/api/v1/adjudications/{decision}")["task_state"]


def history(client, task: int) -> dict:
    return client.call("GET", f"/api/v1/tasks/{task}/decisions")


def by_quorum(project: Project) -> None:
    project.import_answers({"one": "aa"})


def by_expert(project: Project) -> str:
    project.import_answers({"one": "ab"})
    return f"/api/v1/adjudications/{decide(project.lead, project.tasks()[0]['id'], 'a')}"


def by_group(project: Project) -> str:
    project.import_rows("items", [{"id": "1", "text": "The same."}, {"id": "2", "text": "the same"}])
    [group] = project.call("POST", "/groups", {"basis": "text"})["groups"]
    revision = project.call("POST", f"/groups/{group}/acts", {"action": "confirm", "revision": 0})["group"]["revision"]
    act = project.call("POST", f"/groups/{group}/acts", {"action": "settle", "label": "a", "revision": revision})["act"]
    return f"/api/v1/projects/{project.id}/group-acts/{act['id']}"


def by_prediction(project: Project) -> str:
    project.import_rows("items", [{"id": "1", "text": "one"}])
    project.import_rows("predictions", [{"id": "1", "label": "a", "score": 0.9, "model": "m"}])
    acceptance = project.call("POST", "/acceptances", {"model": "m", "threshold": 0.5, "checked_share": 0})
    return f"/api/v1/projects/{project.id}/acceptances/{acceptance['id']}"


@pytest.mark.parametrize("settle", [by_quorum, by_expert, by_group, by_prediction])
def test_corrections_stack_and_are_undone_newest_first(team, settle):
    project = team.project()
    settle(project)
    before = project.tasks()[0]
    task = before["id"]
    first = correct(team.lead, task, "a", "b", note="Read it again.", errors=["wrong label"])
    second = correct(team.lead, task, "b", "c")
    third = correct(team.rae, task, "c", "a")
    assert project.label(task) == ("a", "adjudicated")
    entries = history(team.sam, task)["decisions"][-3:]
    assert [(each["decision"]["expert"], each["replaces"]["label"], each["decision"]["label"], each["can_undo"])
            for each in entries] == [("lead", "a", "b", False), ("lead", "b", "c", False), ("rae", "c", "a", True)]
    assert (entries[0]["decision"]["note"], entries[0]["decision"]["errors"]) == ("Read it again.", ["wrong label"])

    with refused(409, "undo that correction first"):
        undo(team.lead, first)
    undo(team.sam, third)
    assert project.label(task) == ("c", "adjudicated")
    with refused(409, "already been undone"):
        undo(team.sam, third)
    undo(team.lead, second)
    assert undo(team.lead, first) == "settled"
    assert project.tasks()[0] == before
    assert [each["undone_by"] for each in history(team.sam, task)["decisions"][-3:]] == ["lead", "lead", "sam"]


@pytest.mark.slow
@pytest.mark.parametrize("settle", [by_expert, by_group])
def test_a_decision_cannot_be_undone_from_under_a_correction(team, settle):
    project = team.project()
    decision = settle(project)
    task = project.tasks()[0]["id"]
    correction = correct(team.rae, task, "a", "b")
    with refused(409, "undo that correction first"):
        team.lead.call("DELETE", decision)
    assert project.label(task) == ("b", "adjudicated")
    undo(team.rae, correction)
    team.lead.call("DELETE", decision)
    assert project.label(task) is None


@pytest.mark.slow
def test_a_correction_outlives_its_acceptance_but_does_not_bring_it_back(team):
    project = team.project()
    acceptance = by_prediction(project)
    task = project.tasks()[0]["id"]
    correction = correct(team.rae, task, "a", "b")
    team.lead.call("DELETE", acceptance)
    assert project.label(task) == ("b", "adjudicated")
    assert undo(team.rae, correction) == "open"


def test_undo_restores_a_label_that_todays_quorum_would_not_give(team):
    project = team.project()
    by_quorum(project)
    task = project.tasks()[0]["id"]
    correction = correct(team.rae, task, "a", "b")
    team.lead.call("PATCH", f"/api/v1/projects/{project.id}", {"policy": "3/5"}, "application/merge-patch+json",
                   {"If-Match": "*"})
    undo(team.rae, correction)
    assert project.label(task) == ("a", "quorum")


@pytest.mark.slow
def test_what_cannot_be_corrected_is_refused(team):
    project = team.project()
    project.import_answers({"settled": "aa", "contested": "ab"})
    project.import_rows("gold", [{"id": "known", "text": "known", "label": "a"}])
    settled, contested, gold = (task["id"] for task in project.tasks())
    correct(team.rae, settled, "a", "b")
    for task, replaces, label, status, reason in [
        (settled, "a", "c", 409, "changed since you loaded it"),
        (settled, "b", "b", 422, "already has this label"),
        (settled, "b", "z", 422, "z"),
        (contested, "a", "b", 409, "not settled"),
        (gold, "a", "b", 409, "gold task"),
    ]:
        with refused(status, reason):
            correct(team.sam, task, replaces, label)
    assert project.label(settled) == ("b", "adjudicated")


def test_two_experts_stay_blind_until_they_agree_and_one_can_correct(team):
    project = team.project(adjudication={"experts": 2})
    project.import_answers({"one": "ab"})
    task = project.tasks()[0]["id"]
    decide(team.rae, task, "a")
    assert history(team.sam, task)["decisions"] == []
    decide(team.sam, task, "a")
    correction = correct(team.sam, task, "a", "c")
    assert project.label(task) == ("c", "adjudicated")
    assert [each["decision"]["expert"] for each in history(team.lead, task)["decisions"]] == ["rae", "sam", "sam"]
    undo(team.sam, correction)
    assert project.label(task) == ("a", "adjudicated")


def test_discarding_a_contested_task_takes_both_experts(team):
    project = team.project(adjudication={"experts": 2})
    project.import_answers({"one": "ab"})
    path = f"/api/v1/tasks/{project.tasks()[0]['id']}/adjudication"
    team.rae.call("POST", path, {"action": "discard"})
    assert project.tasks()[0]["state"] == "contested"
    team.sam.call("POST", path, {"action": "discard"})
    assert project.tasks()[0]["state"] == "discarded"


def test_a_frozen_version_keeps_its_label_and_the_next_names_the_correction(team, tmp_path):
    project = team.project()
    by_expert(project)
    task = project.tasks()[0]["id"]
    ratios = {"ratios": {"train": 1, "validation": 0, "test": 0}}
    correct(team.rae, task, "a", "b")
    project.call("POST", "/versions", ratios)
    # This returns to the first expert's label, but the label no longer rests on that decision.
    last = correct(team.sam, task, "b", "a")
    project.call("POST", "/versions", ratios)

    def lineage(version: str) -> dict:
        command = [quorum_binary(), "export", "--data", team.data, *team.database, "--project", project.name,
                   "--version", version, "--format", "jsonl", "--fail-on", "none", "--out", tmp_path / version]
        subprocess.run(command, check=True, capture_output=True, timeout=120)
        return json.loads(next((tmp_path / version).rglob("lineage*.jsonl")).read_text())

    first, second = lineage("v1"), lineage("v2")
    assert (first["consensus"]["label"], second["consensus"]["label"]) == ("b", "a")
    assert [decision["id"] for decision in second["adjudications"]] == [last]


def test_erasing_a_source_takes_its_corrections_and_spot_checks(team):
    project = team.project()
    by_quorum(project)
    project.call("PUT", "/spot-checks/share", {"share": 1})
    [check] = project.call("POST", "/spot-checks/leases", {})["checks"]
    finding = {"label": "a", "correction": {"label": "b"}}
    team.lead.call("POST", f"/api/v1/tasks/{check['task']['id']}/spot-check", finding)
    project.call("POST", "/erasures", {"source": check["task"]["chunk"]["source"], "confirm": True})
    assert project.tasks() == []
    assert project.call("GET", "/spot-checks")["total"] is None


@pytest.mark.slow
def test_undoing_a_correction_refreshes_the_quality_figures(team):
    project = team.project()
    project.import_answers({"one": "aa", "two": "bb"})

    def annotators() -> list[dict]:
        return project.call("GET", "/quality")["annotators"]

    before = annotators()
    first, second = (task["id"] for task in project.tasks())
    correction = correct(team.lead, first, "a", "c")
    # A later decision, so that the undo does not change the time of the latest one.
    correct(team.lead, second, "b", "c")
    corrected = annotators()
    undo(team.lead, correction)
    assert before != corrected != annotators() != before
