"""Leases, late answers, corrections, returned answers and what is left to do, over HTTP on both databases."""

import contextlib
import sqlite3
import subprocess

import pytest

from support.desk import Team
from support.program import quorum_binary
from support.server import PASSWORD


@pytest.fixture(scope="module")
def site(site_on_each_database):
    return site_on_each_database


def refused(status: int):
    return pytest.raises(AssertionError, match=f": {status} ")


def task_ids(served: list[dict]) -> list[int]:
    return [each["task"]["id"] for each in served]


def with_gold(team: Team, count: int) -> Team:
    rows = "".join(f"g{number},Gold {number},cat\n" for number in range(count))
    team.import_table("id,text,label\n" + rows, "filename=gold.csv&as=gold")
    return team


def test_ten_tasks_are_held_and_refilled(site):
    team = Team(site, ["ada"], tasks=12)
    held = team.take("ada", 10)
    assert len(set(task_ids(held))) == 10
    assert held[0]["next"] == held[1]
    path = f"/assignments/{held[0]['assignment']['id']}/annotation"
    served = team.call("ada", "POST", path, {"answer": "cat", "take": 10})["served"]
    assert task_ids([served, *served["upcoming"]]) == [*task_ids(held[1:]), held[-1]["task"]["id"] + 1]
    assert "upcoming" not in team.take("ada", 2)[0]
    with refused(422):
        team.take("ada", 11)


def test_nobody_hoards_the_last_tasks(site):
    team = Team(site, ["ada", "ben", "cem"], tasks=9)
    assert [len(team.take(name, 10)) for name in ("ada", "ben", "cem")] == [3, 2, 2]


def test_released_tasks_go_to_colleagues_and_are_not_skipped(site):
    team = Team(site, ["ada", "ben"], tasks=2)
    first, second = task_ids(team.take("ada", 10))
    assert team.take("ben") == []
    team.release("ada")
    assert task_ids(team.take("ben")) == [first]
    assert task_ids(team.take("ada", 10)) == [second]


def test_reloading_does_not_tell_gold_from_other_tasks(site):
    team = with_gold(Team(site, ["ada"], tasks=20, gold={"rate": 0.5}), 20)
    held = task_ids(team.take("ada", 10))
    team.release("ada")
    assert task_ids(team.take("ada", 10)) == held
    assert team.work("ada")["tasks"] is None


def test_a_skip_can_be_undone_while_ten_others_are_held(site):
    team = Team(site, ["ada"], tasks=12)
    skipped = team.take("ada", 10)[0]
    team.call("ada", "DELETE", f"/assignments/{skipped['assignment']['id']}")
    assert skipped["task"]["id"] not in task_ids(team.take("ada", 10))
    team.call("ada", "POST", f"/assignments/{skipped['assignment']['id']}/heartbeat")
    assert team.take("ada", 10)[0]["task"] == skipped["task"]


def test_a_late_answer_counts_if_there_is_room_and_is_kept_otherwise(site):
    team = Team(site, ["ada", "ben"], tasks=2)
    taken, free = team.take("ada", 10)
    team.release("ada")
    team.answer("ben", "dog")
    team.send("ada", "POST", free, "cat")
    for _ in range(2):
        with refused(409):
            team.send("ada", "POST", taken, "cat")
    assert team.votes() == [["dog"], ["cat"]]
    assert team.uncounted(taken["task"]["id"]) == [("ada", "cat", "late")]
    desk = team.desk("ada")
    assert [(own["task"]["id"], own["counted"]) for own in desk["answers"]] == [
        (taken["task"]["id"], False), (free["task"]["id"], True)]
    assert desk["answers_today"] == 1
    with refused(403):
        team.call("ben", "GET", f"/tasks/{taken['task']['id']}/uncounted-answers")


def test_only_the_last_ten_late_answers_are_kept(site):
    labels = [f"label {number}" for number in range(13)]
    team = Team(site, ["ada"], tasks=1, labels=labels)
    served = team.answer("ada", labels[0])
    for label in labels[1:]:
        with refused(409):
            team.send("ada", "POST", served, label)
    assert team.uncounted(served["task"]["id"]) == [("ada", label, "late") for label in labels[3:]]


def test_the_quorum_decides_again_after_a_correction(site):
    team = Team(site, ["ada", "ben"], tasks=1, policy="2/2")
    team.answer("ada", "cat")
    served = team.answer("ben", "dog")
    assert team.tasks()[0]["state"] == "contested"
    before = team.call("lead", "GET", f"{team.path}/quality")
    assert team.send("ben", "PUT", served, "cat") == team.send("ben", "PUT", served, "cat")
    [task] = team.tasks()
    assert (task["state"], task["consensus"]["label"], team.votes()) == ("settled", "cat", [["cat", "cat"]])
    assert team.uncounted(task["id"]) == [("ben", "dog", "corrected")]
    assert team.call("lead", "GET", f"{team.path}/quality") != before
    assert team.desk("ben")["answers_today"] == 1
    with refused(403):
        team.send("ada", "PUT", served, "dog")
    with refused(422):
        team.send("ben", "PUT", served, "bird")


def test_quality_follows_a_correction_that_leaves_the_task_open(site):
    team = Team(site, ["ada", "ben"], tasks=2, policy="3/3")
    for name in ("ada", "ben"):
        team.answer(name, "cat")
        served = team.answer(name, "dog")
    before = team.call("lead", "GET", f"{team.path}/quality")
    team.send("ben", "PUT", served, "cat")
    assert team.call("lead", "GET", f"{team.path}/quality") != before


def test_undo_reopens_the_task_that_the_answer_settled_and_reserves_it(site):
    team = Team(site, ["ada", "ben"], tasks=1)
    served = team.answer("ada", "cat")
    for _ in range(2):
        team.send("ada", "DELETE", served)
    assert team.take("ben") == []
    assert [(task["state"], task["consensus"]) for task in team.tasks()] == [("open", None)]
    team.answer("ada", "dog")
    assert team.tasks()[0]["consensus"]["label"] == "dog"
    assert team.uncounted(served["task"]["id"]) == [("ada", "cat", "withdrawn")]


def test_a_running_freeze_holds_only_the_answers_that_came_before_it(site):
    if not (site.data / "quorum.sqlite").exists():
        pytest.skip("the test puts an unfinished version into the SQLite file")
    team = Team(site, ["ada"], tasks=2)
    earlier = team.answer("ada", "cat")
    task = earlier["task"]["id"]
    with contextlib.closing(sqlite3.connect(site.data / "quorum.sqlite", timeout=30)) as db, db:
        db.execute(
            "INSERT INTO version (project, name, digest, train, validation, test, seed, examples, created_at,"
            " unfinished) SELECT ?, 'unfinished', 'unfinished', 1, 0, 0, '0', 1, decided_at, 1 FROM consensus"
            " WHERE task = ?", [team.id, task])
    later = team.answer("ada", "cat")
    with refused(409):
        team.send("ada", "DELETE", earlier)
    team.send("ada", "DELETE", later)
    assert team.votes() == [["cat"], []]


def test_a_frozen_answer_cannot_be_withdrawn_nor_an_adjudicated_one_corrected(site):
    team = Team(site, ["ada", "ben"], tasks=2, policy="2/2")
    frozen, decided = team.answer("ada", "cat"), team.answer("ada", "cat")
    team.answer("ben", "cat")
    team.answer("ben", "dog")
    team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    team.call("lead", "POST", f"/tasks/{decided['task']['id']}/adjudication", {"action": "decide", "label": "dog"})
    with refused(409):
        team.send("ada", "DELETE", frozen)
    with refused(409):
        team.send("ada", "PUT", decided, "dog")
    assert team.uncounted(decided["task"]["id"]) == [("ada", "dog", "late")]
    assert team.votes() == [["cat", "cat"], ["cat", "dog"]]


def test_an_answer_stays_once_a_reviewer_has_confirmed_its_label(site):
    team = Team(site, ["ada"], tasks=1)
    served = team.answer("ada", "cat")
    team.call("lead", "PUT", f"{team.path}/spot-checks/share", {"share": 1})
    team.call("lead", "POST", f"{team.path}/spot-checks/leases", {"skip": []})
    team.call("lead", "POST", f"/tasks/{served['task']['id']}/spot-check", {"label": "cat"})
    with refused(409):
        team.send("ada", "DELETE", served)


def test_who_has_seen_other_answers_cannot_change_their_own(site):
    team = Team(site, ["ada"], tasks=1, policy="3/3")
    served = team.answer("lead", "cat")
    team.answer("ada", "dog")
    team.tasks()
    with refused(409):
        team.send("lead", "PUT", served, "dog")


@pytest.mark.parametrize("feedback", [False, True])
def test_a_gold_answer_can_be_changed_only_without_feedback(site, feedback):
    team = with_gold(Team(site, ["ada"], tasks=0, gold={"rate": 1, "feedback": feedback}), 1)
    served = team.answer("ada", "dog")
    with refused(409) if feedback else contextlib.nullcontext():
        team.send("ada", "PUT", served, "cat")
    [task] = team.tasks()
    assert (task["consensus"]["label"], team.votes()) == ("cat", [["dog" if feedback else "cat"]])


def test_a_returned_answer_stops_counting_and_comes_first_for_its_author(site):
    team = Team(site, ["ada", "ben"], tasks=30)
    served = team.answer("ada", "cat")
    team.take("ada", 10)
    [annotation] = team.tasks()[0]["annotations"]
    with refused(422):
        team.send_back(annotation, " ")
    assert team.send_back(annotation, "It barks.")["reopened"]
    with refused(404):
        team.send_back(annotation, "Twice")
    assert (team.tasks()[0]["state"], team.work("ada")["returned"]) == ("open", 1)
    team.release("ada")
    assert served["task"]["id"] not in task_ids(team.take("ben", 10))
    first = team.take("ada", 10)[0]
    assert (first["task"], first["returned"]) == (served["task"], {"answer": "cat", "remark": "It barks."})
    team.send("ada", "POST", first, "dog")
    assert (team.tasks()[0]["consensus"]["label"], team.work("ada")["returned"]) == ("dog", 0)
    assert team.uncounted(served["task"]["id"]) == [("ada", "cat", "returned")]


def test_the_author_of_a_frozen_answer_only_gets_the_remark(site):
    team = Team(site, ["ada", "ben"], tasks=1)
    team.answer("ada", "cat")
    team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    assert not team.send_back(team.tasks()[0]["annotations"][0], "It barks.")["reopened"]
    [remark] = team.desk("ada")["remarks"]
    assert (remark["answer"], remark["remark"], team.votes()) == ("cat", "It barks.", [["cat"]])
    with refused(404):
        team.call("ben", "DELETE", f"{team.path}/remarks/{remark['id']}")
    team.call("ada", "DELETE", f"{team.path}/remarks/{remark['id']}")
    assert (team.desk("ada")["remarks"], team.work("ada")["returned"]) == ([], 0)


def test_the_author_of_an_outvoted_answer_only_gets_the_remark(site):
    team = Team(site, ["ada", "ben", "cem"], tasks=1, policy="2/3")
    for name, answer in (("ada", "cat"), ("ben", "dog"), ("cem", "dog")):
        team.answer(name, answer)
    assert not team.send_back(team.tasks()[0]["annotations"][0], "It barks.")["reopened"]
    assert (team.votes(), len(team.desk("ada")["remarks"])) == ([["cat", "dog", "dog"]], 1)


def test_who_returns_an_answer_has_seen_it(site):
    team = Team(site, ["ada"], tasks=1, policy="2/2")
    [served] = team.take("ada")
    team.send_back(team.send("ada", "POST", served, "cat")["annotation"], "It barks.")
    assert team.take("lead") == []


def test_a_returned_task_goes_to_others_once_its_author_has_left(site):
    team = Team(site, ["ada", "ben"], tasks=1)
    served = team.answer("ada", "cat")
    team.send_back(team.tasks()[0]["annotations"][0], "It barks.")
    assert team.take("ben") == []
    members = team.call("lead", "GET", f"{team.path}/members")["members"]
    [ada] = [each["id"] for each in members if each["name"] == "ada"]
    team.call("lead", "DELETE", f"{team.path}/members/{ada}")
    assert task_ids(team.take("ben")) == [served["task"]["id"]]


def test_erasing_a_source_erases_uncounted_answers_and_remarks(site):
    team = Team(site, ["ada"], tasks=1)
    team.answer("ada", "cat")
    [task] = team.tasks()
    team.send_back(task["annotations"][0], "It barks.")
    team.call("lead", "POST", f"{team.path}/erasures", {"source": task["chunk"]["source"], "confirm": True})
    assert (team.tasks(), team.work("ada")["returned"]) == ([], 0)


def test_erasing_a_reviewer_erases_their_remarks_on_other_peoples_answers(site):
    team = Team(site, ["ada"], tasks=1)
    team.call("lead", "POST", "/users", {"name": "rita", "password": PASSWORD, "role": "member"})
    team.call("lead", "POST", f"{team.path}/members", {"name": "rita", "role": "reviewer"})
    team.answer("ada", "cat")
    team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    [answer] = team.tasks()[0]["annotations"]
    path = f"/api/v1{team.path}/annotations/{answer['id']}/return"
    site.visitor.log_in("rita").call("POST", path, {"remark": "My own dog barks so."})
    assert "My own dog" in str(team.desk("ada"))
    erasing = [quorum_binary(), "erase", "--data", site.data, *site.options, "--user", "rita", "--yes"]
    subprocess.run(erasing, check=True, capture_output=True)
    assert "My own dog" not in str(team.desk("ada"))


def test_done_means_done(site):
    team = Team(site, ["ada", "ben", "cem"], tasks=2, policy="2/2")

    def state(name: str) -> tuple[str, int]:
        work = team.work(name)
        return work["labeling"], work["tasks"]

    assert state("ada") == ("ready", 2)
    team.answer("ada", "cat")
    team.call("ada", "DELETE", f"/assignments/{team.take('ada')[0]['assignment']['id']}")
    assert (state("ada"), team.take("ada")) == (("done", 0), [])
    held = team.take("ben", 10)
    team.answer("cem", "cat")
    assert (state("ben"), state("cem"), team.take("cem")) == (("ready", 2), ("waiting", 0), [])
    for served in held:
        team.send("ben", "POST", served, "dog")
    assert (state("cem"), team.work("cem")["contested"], team.work("lead")["contested"]) == (("done", 0), 0, 2)


def test_work_is_counted_up_to_a_hundred(site):
    assert Team(site, ["ada"], tasks=120).work("ada")["tasks"] == 100
    assert Team(site, ["ada"], tasks=0).work("ada")["labeling"] == "empty"
