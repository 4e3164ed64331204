"""Every way to a task asks the same rule whether a person may answer it."""

from datetime import timedelta

import pytest

from support.cuts import bursts
from support.review import refused
from support.server import wait_for

STRICT_GOLD = {"rate": 1, "min_accuracy": 0.8, "min_answers": 1}
PREDICTED = {"prediction": "fox", "score": 0.9, "model": "m"}
ONLY_WITH_SKILL = {"skill": "arabic", "permanent": True}


def test_expired_audio_is_neither_served_as_gold_nor_spot_checked(crew):
    project = crew.recording(3, "1/1")
    gold, *others = project.tasks()
    project.load("gold", [{"task": gold["id"], "label": "hello there"}])
    for _ in others:
        project.answer("bob", "some words")
    project.call("lead", "PUT", "/spot-checks/share", {"share": 1})
    project.call("lead", "PATCH", "", {"gold": STRICT_GOLD}, headers={"If-Match": "*"},
                 content_type="application/merge-patch+json")
    held = project.take("cy")
    assert held["task"]["id"] == gold["id"]
    assert project.call("lead", "GET", "/spot-checks")["waiting"] == 2

    project.call("lead", "PUT", "/storage/rules", {"retention": {"media_days": 0}}, headers={"If-Match": "*"})
    crew.clock.advance(timedelta(minutes=2))
    wait_for(lambda: project.call("lead", "GET", "/erasures")["erasures"], "retention")
    crew.site.upload({"id": project.id}, "more.wav", bursts(2))
    assert project.take("ann")["task"]["id"] > others[-1]["id"]
    assert project.call("rae", "POST", "/spot-checks/leases", {})["checks"] == []
    with refused(409, "recording of this task has expired"):
        project.send("cy", "POST", held, "[silence]")
    assert project.take("cy")["task"]["id"] > others[-1]["id"]


@pytest.mark.slow
def test_gold_with_a_retired_label_waits_until_the_label_is_back(crew):
    project = crew.texts(3, gold=STRICT_GOLD)
    project.load("gold", [{"id": 0, "label": "fox"}])
    held = project.take("bob")
    project.change_labels("retire", "fox")
    assert project.answer("ann", "dog")["task"]["id"] != held["task"]["id"]
    with refused(409, "labels have changed"):
        project.send("bob", "POST", held, "dog")
    assert project.take("bob")["task"]["id"] != held["task"]["id"]

    project.change_labels("restore", "fox")
    assert project.answer("ann", "dog")["task"]["id"] == held["task"]["id"]
    with refused(403, "paused"):
        project.take("ann")


@pytest.mark.slow
def test_a_retired_label_is_neither_suggested_nor_accepted(crew):
    project = crew.texts(2, columns=PREDICTED, dispatch={"prefill": True})
    project.load("items", [{"id": 2, "text": "Text 2"} | PREDICTED | {"prediction": "cat"}])
    project.change_labels("retire", "fox")
    assert "suggestion" not in project.take("ann")["task"]
    assert project.accept_predictions()["accepted"] == 1
    assert [(task["consensus"] or {}).get("label") for task in project.tasks()] == [None, None, "cat"]


@pytest.mark.slow
@pytest.mark.parametrize("terms", ["skill", "people"])
def test_a_task_that_was_given_up_is_not_taken_back_past_an_allocation(crew, terms):
    project = crew.texts(1)
    project.take("ann")
    project.call("ann", "POST", "/assignments/release", {"keep": []})
    skipped = project.take("bob")
    project.skip("bob", skipped)
    project.call("lead", "POST", "/allocations", ONLY_WITH_SKILL if terms == "skill" else {"people": [crew.ids["cy"]]})
    assert project.take("ann") is None
    with refused(409, "requires a skill" if terms == "skill" else "allocated to other people"):
        project.renew("bob", skipped)


@pytest.mark.slow
def test_a_held_task_is_lost_with_a_required_skill_but_not_to_an_allocation(crew):
    project = crew.texts(1)
    first, second = project.take("ann"), project.take("bob")
    project.call("lead", "POST", "/allocations", {"people": [crew.ids["cy"]]})
    project.send("ann", "POST", first, "cat")
    project.call("lead", "POST", "/allocations", ONLY_WITH_SKILL)
    assert project.take("bob") is None
    with refused(409, "requires a skill"):
        project.send("bob", "POST", second, "dog")
    assert project.uncounted(second) == [("dog", "late")]


@pytest.mark.slow
def test_a_second_required_skill_takes_over_when_the_first_ends(crew):
    project = crew.texts(1)
    first = project.call("lead", "POST", "/allocations", ONLY_WITH_SKILL)
    project.call("lead", "POST", "/allocations", ONLY_WITH_SKILL | {"skill": "law"})
    project.call("lead", "PUT", f"/allocations/{first['id']}/end")
    project.call("lead", "PUT", f"/members/{crew.ids['bob']}/skills", {"skills": ["law"]})
    assert project.take("ann") is None
    assert project.take("bob") is not None


@pytest.mark.slow
def test_new_tasks_that_their_people_may_not_answer_go_to_others(crew):
    project = crew.texts(2, columns=PREDICTED)
    project.call("lead", "POST", "/allocations", {"people": [crew.ids["rae"]]})
    acceptance = project.accept_predictions()
    project.call("rae", "GET", "/task-search")
    project.call("lead", "DELETE", f"/acceptances/{acceptance['id']}")
    project.load("items", [{"id": 2, "text": "Text 2"}])
    assert [project.answer("ann", "cat")["task"]["chunk"]["text"] for _ in range(2)] == ["Text 0", "Text 1"]
    assert project.take("ann") is None
    assert project.take("rae")["task"]["chunk"]["text"] == "Text 2"


@pytest.mark.slow
def test_new_tasks_that_nobody_may_answer_are_stuck(crew):
    project = crew.texts(2)
    assert project.call("lead", "GET", "/timeline")["stuck_tasks"] == 0
    project.call("lead", "POST", "/allocations", ONLY_WITH_SKILL)
    assert project.call("lead", "GET", "/timeline")["stuck_tasks"] == 2


@pytest.mark.slow
@pytest.mark.parametrize("policy", ["1/1", "2/3"])
@pytest.mark.parametrize("has_left", [False, True])
def test_an_expired_lease_hides_no_stuck_task(crew, policy, has_left):
    project = crew.texts(1, policy)
    for name in ("ann", "bob"):
        project.skip(name, project.take(name))
    project.take("cy")
    assert project.call("lead", "GET", "/timeline")["stuck_tasks"] == 0
    if has_left:
        project.call("lead", "DELETE", f"/members/{crew.ids['cy']}")
    crew.clock.advance(timedelta(hours=1))
    assert project.call("lead", "GET", "/timeline")["stuck_tasks"] == int(has_left)


@pytest.mark.slow
def test_a_paused_reviewer_gets_no_spot_checks(crew):
    project = crew.texts(1, "1/1")
    project.answer("ann", "cat")
    project.call("lead", "PUT", "/spot-checks/share", {"share": 1})
    project.call("lead", "POST", f"/members/{crew.ids['rae']}/pause")
    with refused(403, "paused"):
        project.call("rae", "POST", "/spot-checks/leases", {})
    assert len(project.call("lead", "POST", "/spot-checks/leases", {})["checks"]) == 1


@pytest.mark.slow
def test_an_answer_moves_with_its_task_to_another_allocation_and_can_be_withdrawn(crew):
    project = crew.texts(1)
    project.call("lead", "PUT", f"/members/{crew.ids['ann']}/skills", {"skills": ["law"]})
    first, second = (project.call("lead", "POST", "/allocations", {"skill": "law", "permanent": True}) for _ in "12")
    served = project.answer("ann", "cat")
    project.call("lead", "PUT", f"/allocations/{first['id']}/end")

    def answers():
        allocations = project.call("lead", "GET", "/allocations")["allocations"]
        return [person["answers"] for each in allocations if each["id"] == second["id"] for person in each["people"]]

    assert answers() == [1]
    project.send("ann", "DELETE", served)
    assert answers() == [0]
