"""Changing one's own answer reveals nothing about the others, and every label that is shown counts as seen."""

from datetime import timedelta

import pytest

from support.review import refused


def changeable(project, name: str) -> list[bool]:
    return [answer["changeable"] for answer in project.call(name, "GET", "/desk?limit=50")["answers"]]


def test_a_correction_that_settles_the_task_stays_changeable(crew):
    project = crew.texts(1)
    project.answer("ann", "fox")
    served = project.answer("bob", "cat")
    crew.clock.advance(timedelta(minutes=11))
    states = []
    for label in ("dog", "fox", "cat"):
        project.send("bob", "PUT", served, label)
        assert changeable(project, "bob") == [True]
        states.append(project.tasks()[0]["state"])
    assert states == ["open", "settled", "open"]


def test_an_answer_can_be_changed_although_the_others_settle_its_task(crew):
    project = crew.texts(1)
    served = project.answer("ann", "cat")
    project.answer("bob", "fox")
    project.answer("cy", "fox")
    project.send("ann", "PUT", served, "dog")
    project.send("ann", "DELETE", served)
    project.renew("ann", served)
    project.send("ann", "POST", served, "cat")
    [task] = project.tasks()
    assert task["consensus"]["label"] == "fox"
    assert [answer["answer"] for answer in task["annotations"]] == ["fox", "fox", "cat"]


def test_a_freeze_leaves_answers_correctable_whether_or_not_they_settled(crew):
    project = crew.texts(2)
    for label in ("cat", "cat"):
        project.answer("ann", label)
    for label in ("cat", "dog"):
        project.answer("bob", label)
    assert changeable(project, "bob") == [True, True]
    project.freeze()
    assert changeable(project, "bob") == [True, True]


def test_after_ten_minutes_the_last_fifty_answers_can_be_changed(crew):
    project = crew.texts(51, "1/1")
    served = []
    for _ in range(51):
        served.append(project.answer("ann", "cat"))
        crew.clock.advance(timedelta(seconds=1))
    project.send("ann", "PUT", served[0], "dog")
    crew.clock.advance(timedelta(minutes=11))
    project.send("ann", "PUT", served[1], "dog")
    with refused(409, "can no longer be changed"):
        project.send("ann", "PUT", served[0], "fox")


def test_the_card_counts_answers_that_were_changed_in_sight_of_the_tasks_state(crew):
    project = crew.texts(3, "2/2")
    # Nobody else has answered yet, so there is nothing to learn.
    project.send("rae", "PUT", project.answer("rae", "dog"), "fox")
    # An annotator sees no states.
    project.send("ann", "PUT", project.answer("ann", "dog"), "fox")
    for _ in range(2):
        project.answer("ann", "fox")
    withdrawn = project.answer("rae", "cat")
    project.send("rae", "DELETE", withdrawn)
    project.send("rae", "POST", withdrawn, "dog")
    project.send("rae", "PUT", withdrawn, "fox")
    project.send("rae", "PUT", project.answer("rae", "cat"), "fox")
    assert "For 2 of these, the annotator may have seen other answers" in project.card()


def test_the_counts_of_labels_leave_out_unsettled_tasks(crew):
    project = crew.texts(1)
    counts = []
    for name in ("ann", "bob"):
        project.answer(name, "fox")
        counts.append([label["answers"] for label in project.call("rae", "GET", "/labels")["labels"]])
    assert counts == [[0, 0, 0], [0, 0, 2]]


def decide_by_answer(project, task):
    body = {"action": "decide", "annotation": task["annotations"][0]["id"]}
    decision = project.crew.call("rae", "POST", f"/tasks/{task['id']}/adjudication", body)["adjudication"]
    project.crew.call("lead", "DELETE", f"/adjudications/{decision['id']}")


def decision_of_lead(project, task) -> int:
    body = {"action": "decide", "label": "fox"}
    return project.crew.call("lead", "POST", f"/tasks/{task['id']}/adjudication", body)["adjudication"]["id"]


def undo_a_decision(project, task):
    project.crew.call("rae", "DELETE", f"/adjudications/{decision_of_lead(project, task)}")


def guess_the_label(project, task):
    decision = decision_of_lead(project, task)
    with refused(409, "label has changed"):
        project.crew.call("rae", "POST", f"/tasks/{task['id']}/corrections", {"replaces": "cat", "label": "dog"})
    project.crew.call("lead", "DELETE", f"/adjudications/{decision}")


@pytest.mark.parametrize("look", [decide_by_answer, undo_a_decision, guess_the_label, None])
def test_an_experts_call_that_shows_a_label_counts_as_seeing_it(crew, look):
    project = crew.texts(1, "2/2")
    project.answer("ann", "fox")
    project.answer("bob", "dog")
    [task] = project.tasks()
    if look:
        look(project, task)
    crew.call("lead", "POST", f"/tasks/{task['id']}/adjudication", {"action": "more_votes"})
    assert (project.take("rae") is None) == bool(look)


@pytest.mark.parametrize("look", ["list", "undo", None])
def test_another_experts_group_label_counts_as_seen(crew, look):
    project = crew.texts(0)
    project.load("items", [{"id": 1, "text": "the same text here"}, {"id": 2, "text": "The same text here!"}])
    project.call("lead", "POST", "/groups", {"basis": "text"})
    done = project.call("lead", "GET", "/groups")["groups"][0]
    for body in ({"action": "confirm"}, {"action": "settle", "label": "fox"}):
        group = done["group"]
        done = project.call("lead", "POST", f"/groups/{group['id']}/acts", body | {"revision": group["revision"]})
    if look == "list":
        project.call("rae", "GET", "/group-acts")
    project.call("rae" if look == "undo" else "lead", "DELETE", f"/group-acts/{done['act']['id']}")
    assert (project.take("rae") is None) == bool(look)
    assert project.take("lead") is not None
