"""The classifier that learns while people label."""

import random
import re
import sqlite3
import subprocess
import sys

import pytest

from support.active_learning import TOPICS, Desk, tickets
from support.planning import Project, sqlite_team, team  # noqa: F401
from support.program import REPOSITORY

# ruff: noqa: F811


def learning(site, count: int = 800, features: str = "words", **settings) -> Desk:
    desk = Desk(site, tickets(count), model=None, **settings)
    desk.call("PUT", "classifier", {"features": features})
    return desk


def label_enough_to_train(desk: Desk) -> None:
    """Labels the sample, and a hundred other tasks of all topics."""
    drawn = desk.complete_sample()
    desk.label(random.Random(1).sample([task for task in desk.tickets if task not in drawn], 100))


def rows_of(desk: Desk, query: str) -> list[tuple]:
    with sqlite3.connect(desk.site.data / "quorum.sqlite") as database:
        return database.execute(query, [desk.id]).fetchall()


def predictions(desk: Desk) -> dict[int, tuple]:
    query = (
        "SELECT p.task, p.label, p.score, p.margin FROM prediction p JOIN task t ON t.id = p.task WHERE t.project = ?"
    )
    return {task: tuple(rest) for task, *rest in rows_of(desk, query)}


@pytest.mark.slow
def test_a_training_records_how_many_of_its_texts_it_has_read(sqlite_team):
    desk = learning(sqlite_team)
    assert desk.call("GET", "classifier")["min_labels"] == desk.trained()["missing_labels"] == 100
    with sqlite3.connect(desk.site.data / "quorum.sqlite") as database:
        database.executescript(f"""
            CREATE TABLE progress_{desk.id} (share REAL);
            CREATE TRIGGER progress_of_{desk.id} AFTER UPDATE OF progress ON classifier WHEN NEW.project = {desk.id}
            BEGIN INSERT INTO progress_{desk.id} VALUES (NEW.progress); END;
        """)
    label_enough_to_train(desk)
    assert desk.trained()["progress"] is None
    shares = [share for (share,) in rows_of(desk, f"SELECT share FROM progress_{desk.id} WHERE ?")]
    assert shares == sorted(set(shares)) and (shares[0], shares[-1]) == (0, 1) and len(shares) > 2


@pytest.mark.slow
@pytest.mark.both_databases
def test_it_learns_from_random_tasks_then_offers_the_easy_ones(team):
    desk = learning(team, dispatch={"prefill": True})
    drawn = desk.complete_sample()
    first = desk.serve(99)
    assert {desk.tickets[task["id"]].truth for task in first[:60]} == set(TOPICS)
    assert (desk.trained()["model"], desk.trained()["missing_labels"]) == (None, 1)

    desk.serve(1)
    state = desk.trained()
    last = state["curve"][-1]
    assert (state["model"], state["failure"], state["missing_labels"]) == ("built-in@1", None, 100)
    assert (last["labels"], last["accuracy"]["compared"]) == (100, len(drawn)) and last["accuracy"]["share"][
        "value"
    ] > 0.45
    assert desk.report()["accuracy"]["labels"] == last["accuracy"] and desk.report()["is_representative"]

    assert not any("suggestion" in task for task in desk.serve(100))
    assert desk.trained()["model"] == "built-in@2" and [
        entry["model"] for entry in desk.call("GET", "model/report")["models"]
    ] == ["built-in@2"]
    offer = desk.offer(0.1, "built-in@2")
    # The offer outlasts the next version, which gets no offer for free.
    desk.serve(1)
    desk.call("PUT", "classifier", {})
    assert (
        desk.trained()["model"] == "built-in@3"
        and offer["tasks"] - 1 <= desk.accept(offer)["accepted"] <= offer["tasks"]
    )
    with pytest.raises(AssertionError, match="409.*wait for its next version"):
        desk.offer(0.1, "built-in@2")


@pytest.mark.slow
def test_the_smallest_margin_is_served_first_and_new_tasks_get_predictions(sqlite_team):
    desk = learning(sqlite_team, 500)
    label_enough_to_train(desk)
    desk.trained()
    desk.load(tickets(100, seed=2), model=None)
    desk.trained()
    desk.complete_sample()
    desk.trained()
    waiting = {task["id"] for task in desk.call("GET", "task-search?state=open&limit=500")["tasks"]}
    margins = {task: margin for task, (_, _, margin) in predictions(desk).items() if task in waiting}

    assert set(margins) == waiting
    assert [margins[task["id"]] for task in desk.serve(20)] == sorted(margins.values(), reverse=True)[:20]


def test_it_never_learns_from_the_sample_gold_or_accepted_labels(sqlite_team):
    desk = learning(sqlite_team, 500)
    desk.call("PUT", "sample", {"share": 0.3})
    drawn = desk.complete_sample(lambda _: "refund")
    rest = [task for task, ticket in desk.tickets.items() if task not in drawn]
    gold = [task for task in rest if desk.tickets[task].truth == "refund"][:20]
    desk.send([{"task": task, "label": "refund"} for task in gold], "gold", {"as": "gold"})
    accepted = [task for task in rest if desk.tickets[task].truth == "login"][:40]
    desk.send(
        [{"task": task, "label": "login", "score": 1} for task in accepted], "m", {"as": "predictions", "model": "m"}
    )
    desk.call("POST", "acceptances", {"model": "m", "threshold": 1, "checked_share": 0})
    desk.label([task for task in rest if desk.tickets[task].truth in TOPICS[:2]][:120])

    assert desk.trained()["curve"][-1]["labels"] == 120
    assert {label for task, (label, *_) in predictions(desk).items() if task not in accepted} == set(TOPICS[:2])


@pytest.mark.slow
def test_it_answers_each_single_label_question_that_a_form_asks(sqlite_team):
    class Triage(Desk):
        def answer(self, topic: str) -> dict:
            return {"topic": topic, "stars": 1 + TOPICS.index(topic)} | ({"locked": "yes"} if topic == "login" else {})

    questions = [
        {"name": "topic", "kind": "classification", "labels": TOPICS},
        {"name": "locked", "kind": "classification", "labels": ["yes", "no"], "when": {"topic": ["login"]}},
        {"name": "stars", "kind": "rating", "scale": {"lowest": 1, "highest": 5}},
        {"name": "note", "kind": "text", "match": "none", "optional": True},
    ]
    form = {"fields": [{"name": "text"}], "questions": questions}
    desk = Triage(sqlite_team, tickets(600), model=None, kind="form", labels=[], form=form)
    assert desk.call("PUT", "classifier", {"features": "words"})["questions"] == ["topic", "locked", "stars"]
    drawn = desk.complete_sample()
    desk.label([task for task in desk.tickets if task not in drawn][::2])
    offer = desk.offer(0.1, desk.trained()["model"])

    assert desk.accept(offer)["accepted"] == offer["tasks"] > 0
    assert all(("login" in label) == ("locked" in label) for label, *_ in predictions(desk).values())


@pytest.mark.slow
def test_it_needs_texts_with_labels_and_keeps_its_sample_and_its_name(sqlite_team):
    with pytest.raises(AssertionError, match="409.*needs texts and a question with one label"):
        Project(sqlite_team, kind="span").call("PUT", "classifier", {"features": "words"})
    desk = learning(sqlite_team, 20)
    with pytest.raises(AssertionError, match="409.*stop the model first"):
        desk.call("DELETE", "sample")
    with pytest.raises(AssertionError, match="422.*a name of the built-in model"):
        desk.load(tickets(1, seed=2), model="built-in@1")
    desk.call("DELETE", "classifier")
    desk.call("DELETE", "sample")
    assert desk.call("GET", "classifier")["classifier"] is None


@pytest.mark.slow
def test_training_that_a_dead_worker_held_is_taken_up_again(sqlite_team):
    desk = learning(sqlite_team, 300)
    desk.site.sql(f"UPDATE classifier SET leased_until = 1, attempt = 7, is_requested = 0 WHERE project = {desk.id}")
    desk.trained()
    desk.label(list(desk.tickets)[::2][:149])
    desk.call("PUT", "classifier", {})
    assert int(desk.trained()["model"].removeprefix("built-in@")) > 8


@pytest.mark.slow(release=True)
def test_embeddings_are_computed_once_and_erased_with_their_tasks(sqlite_team):
    rows = tickets(200)
    for number, ticket in enumerate(rows):
        ticket.group = f"customer {number % 50}"
    desk = Desk(sqlite_team, rows, model=None)
    assert desk.call("PUT", "classifier", {})["classifier"]["features"] == "embeddings"
    drawn = desk.complete_sample()
    desk.label([task for task in desk.tickets if task not in drawn][:-10])
    state = desk.trained()
    vectors = "SELECT v.task FROM task_vector v JOIN task t ON t.id = v.task WHERE t.project = ?"

    assert state["failure"] is None and state["curve"][-1]["accuracy"]["share"]["value"] > 0.5
    assert len(rows_of(desk, vectors)) == 200
    desk.call("POST", "erasures", {"speaker": "customer 3", "confirm": True})
    assert len(rows_of(desk, vectors)) == 196 == rows_of(desk, "SELECT COUNT(*) FROM task_vector WHERE ? > 0")[0][0]


@pytest.mark.slow
def test_the_tutorials_script_runs_the_whole_loop(sqlite_team, tmp_path):
    table = tmp_path / "tickets.csv"
    table.write_text("text,category\n" + "".join(f"{ticket.text},{ticket.truth}\n" for ticket in tickets(700)))
    command = [sys.executable, REPOSITORY / "examples/simulate_labeling.py", table, "--url", sqlite_team.base]
    command += ["--answers", "180", "--budget", "0.1"]
    environment = {"QUORUM_TOKEN": sqlite_team.lead.token, "PYTHONPATH": REPOSITORY / "clients/python"}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stderr
    assert re.search(r"The model labeled [1-9]\d* of the \d+ open tasks", done.stdout)
    assert "validation and test: sample" in done.stdout
