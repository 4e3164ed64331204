"""An expert discards, labels or sends back any tasks with one call, and undoes it as a whole."""

import pytest

from support.crew import ROLES
from support.review import refused
from support.server import wait_for


def act(project, action: str, by: str = "lead", **fields) -> dict:
    selection = {} if "tasks" in fields else {"filter": {}}
    return project.call(by, "POST", "/task-actions", {"action": action} | selection | fields)


def undo(project, action: dict) -> dict:
    return project.call("lead", "DELETE", f"/task-actions/{action['id']}")


def unchanged(action: dict) -> dict:
    return {entry["reason"]: entry["count"] for entry in action["unchanged"]}


def rows(project, query: str = "", by: str = "lead") -> list[dict]:
    return project.call(by, "GET", f"/task-search?{query}")["tasks"]


def standing(project) -> list[tuple]:
    return [(row["state"], (row["consensus"] or {}).get("label")) for row in rows(project)]


def with_votes(crew, *votes: str, policy: str = "2/3", **settings):
    """A task for each text of initials, such as "ccd" for cat, cat and dog. Returns the project and the tasks' IDs."""
    project = crew.texts(len(votes), policy, **settings)
    labels = {"c": "cat", "d": "dog", "f": "fox"}
    project.load("annotations", [
        {"id": item, "annotator": f"voter-{project.id}-{place}", "label": labels[vote]}
        for item, text in enumerate(votes) for place, vote in enumerate(text)])
    return project, [row["id"] for row in rows(project)]


def alone(crew, count: int):
    project = crew.texts(count, "1/1")
    for name in ROLES:
        project.call("lead", "DELETE", f"/members/{crew.ids[name]}")
    return project


@pytest.mark.parametrize("action, fields, result", [
    ("discard", {}, ("discarded", None)), ("label", {"label": "fox"}, ("settled", "fox")),
    ("more_votes", {}, ("open", None)),
])
def test_an_action_changes_tasks_in_every_state_and_its_undo_restores_them(crew, action, fields, result):
    project, ids = with_votes(crew, "", "c", "cdf", "cc", "cdf", "dd", "")
    crew.call("lead", "POST", f"/tasks/{ids[4]}/adjudication", {"action": "decide", "label": "dog"})
    for old, new in [("dog", "cat"), ("cat", "dog")]:
        crew.call("lead", "POST", f"/tasks/{ids[4]}/corrections", {"label": new, "replaces": old})
    project.load("gold", [{"id": 6, "label": "cat"}])

    def everything():
        history = crew.call("lead", "GET", f"/tasks/{ids[4]}/decisions")["decisions"]
        return rows(project, "reveal=true"), [entry for entry in history if not entry["undone_by"]]

    before = everything()
    done = act(project, action, tasks=[*ids, 999_999], **fields)
    assert (done["state"], done["changed"], unchanged(done)) == ("applied", 6, {"gold": 1, "not_found": 1})
    assert standing(project)[:6] == [result] * 6
    undone = undo(project, done)
    assert (undone["state"], undone["undone"], undone["changed"]) == ("undone", 6, 0)
    assert everything() == before
    with refused(409, "already been undone"):
        undo(project, done)


@pytest.mark.slow
def test_a_filter_selects_the_tasks_and_the_next_version_shows_the_change(crew):
    project, ids = with_votes(crew, "cc", "cc", "dd", "ff")
    first = project.call("lead", "POST", "/versions", {})
    assert act(project, "discard", filter={"label": "cat"})["changed"] == 2
    relabeled = act(project, "label", label="fox")
    assert (relabeled["changed"], unchanged(relabeled)) == (1, {"discarded": 2, "same_label": 1})
    assert relabeled["unchanged"][0]["tasks"] == ids[:2]
    assert project.call("lead", "POST", "/versions", {})["examples"] == 2

    for action in project.call("lead", "GET", "/task-actions")["actions"]:
        undo(project, action)
    assert project.call("lead", "POST", "/versions", {})["digest"] == first["digest"]


@pytest.mark.slow
def test_a_settled_task_is_served_again_and_needs_more_matching_answers(crew):
    project, _ = with_votes(crew, "c", "c", policy="1/1")
    sent_back = act(project, "more_votes")
    project.answer("ann", "cat")
    project.answer("ann", "dog")
    assert standing(project) == [("settled", "cat"), ("contested", None)]
    assert rows(project)[0]["consensus"]["support"] == 2

    assert unchanged(undo(project, sent_back)) == {"changed_since": 1}
    assert standing(project) == [("settled", "cat")] * 2
    assert unchanged(act(project, "more_votes", votes=4)) == {"nobody_left": 2}


@pytest.mark.slow
def test_somebody_alone_labels_a_task_again_also_after_a_freeze(crew):
    project = alone(crew, 2)
    for _ in range(2):
        project.answer("lead", "cat")
    project.freeze()
    first, second = (row["id"] for row in rows(project))
    sent_back = act(project, "more_votes")
    assert (sent_back["changed"], sent_back["second_look"]) == (2, 2)
    assert unchanged(act(project, "more_votes")) == {"already_open": 2}

    served = project.take("lead")
    crew.call("lead", "GET", f"/tasks/{first}")
    for _ in range(2):
        project.send("lead", "POST", served, "dog")
    assert standing(project) == [("settled", "dog"), ("open", None)]
    assert [(entry["answer"], entry["changeable"]) for entry in project.call("lead", "GET", "/desk")["answers"]] == [
        ("dog", True)]
    project.send("lead", "DELETE", served)
    assert standing(project)[0] == ("open", None)
    project.send("lead", "POST", served, "cat")
    project.send("lead", "PUT", served, "fox")

    assert project.take("lead")["task"]["id"] == second
    assert undo(project, sent_back)["undone"] == 1
    assert standing(project) == [("settled", "fox"), ("settled", "cat")]
    assert project.take("lead") is None
    assert project.call("lead", "GET", "/progress")["mine"] == 2

    act(project, "more_votes", tasks=[first])
    project.answer("lead", "dog")
    assert standing(project)[0] == ("settled", "dog")


@pytest.mark.slow
def test_somebody_alone_labels_again_what_they_never_answered(crew):
    project = alone(crew, 1)
    labeled = act(project, "label", label="fox")
    assert standing(project) == [("settled", "fox")]
    undo(project, labeled)
    assert project.take("lead") is not None
    act(project, "label", label="cat")
    assert standing(project) == [("settled", "cat")]
    act(project, "more_votes")
    served = project.answer("lead", "dog")
    project.send("lead", "PUT", served, "fox")
    assert standing(project) == [("settled", "fox")]


@pytest.mark.slow
def test_two_experts_must_agree_on_a_task_without_a_label(crew):
    project, _ = with_votes(crew, "", "cdf", "cc", adjudication={"experts": 2})
    first = act(project, "discard")
    assert (first["changed"], first["awaiting_expert"]) == (3, 2)
    assert unchanged(act(project, "label", label="cat")) == {"already_decided": 2, "discarded": 1}
    assert len(project.call("rae", "GET", "/adjudication")["tasks"]) == 2
    assert act(project, "discard", "rae")["awaiting_expert"] == 0
    assert standing(project) == [("discarded", None)] * 3
    undo(project, first)
    assert standing(project) == [("contested", None), ("contested", None), ("settled", "cat")]


@pytest.mark.slow
def test_an_undo_leaves_a_task_that_was_decided_again(crew):
    project, ids = with_votes(crew, "c", "")
    labeled = act(project, "label", label="cat")
    discard = crew.call("rae", "POST", f"/tasks/{ids[0]}/adjudication", {"action": "discard"})
    assert discard["task_state"] == "discarded"
    assert undo(project, labeled)["unchanged"] == [{"reason": "changed_since", "count": 1, "tasks": ids[:1]}]
    assert standing(project) == [("discarded", None), ("open", None)]


def test_the_single_call_discards_an_open_task_and_ends_its_leases(crew):
    project = crew.texts(1)
    held = project.take("ann")
    outcome = crew.call("rae", "POST", f"/tasks/{held['task']['id']}/adjudication", {"action": "discard"})
    with refused(409, "decided in the meantime"):
        project.send("ann", "POST", held, "cat")
    crew.call("rae", "DELETE", f"/adjudications/{outcome['adjudication']['id']}")
    assert project.take("ann")["task"]["id"] == held["task"]["id"]


@pytest.mark.slow
def test_skipped_tasks_are_given_out_again(crew):
    project = crew.texts(3)
    for _ in range(2):
        project.skip("ann", project.take("ann"))
    project.answer("ann", "cat")
    assert [row["skips"] for row in rows(project, "skipped=true")] == [1, 1]
    again = act(project, "serve_again")
    assert (again["changed"], unchanged(again)) == (2, {"not_skipped": 1})
    project.answer("ann", "dog")
    assert undo(project, again)["undone"] == 1
    assert project.take("ann") is None


def test_a_task_flagged_as_private_is_served_to_nobody_until_it_is_decided(crew):
    project = crew.recording(2, "3/3")
    flagged, held = project.take("ann"), project.take("bob")
    task = flagged["task"]["id"]
    flag = crew.call("ann", "POST", f"/tasks/{task}/flags", {"reason": "private"})
    with refused(409, "flagged as private"):
        project.send("bob", "POST", held, "words")
    with refused(403, "flagged as private"):
        crew.call("bob", "GET", f"/tasks/{task}/audio")
    for name in ("bob", "cy"):
        other = project.answer(name, "words")["task"]["id"]
        assert other != task and project.take(name) is None
    assert crew.call("cy", "GET", f"/tasks/{other}/context")["before"] is None
    assert project.call("lead", "GET", "/counts")["withheld"] == 1
    timeline = project.call("lead", "GET", "/timeline")
    assert (timeline["stuck_tasks"], timeline["withheld_tasks"]) == (0, 1)

    discarded = act(project, "discard", tasks=[task])
    assert project.call("lead", "GET", "/flags?state=open")["flags"] == []
    undo(project, discarded)
    assert project.take("cy") is None
    project.call("rae", "PUT", f"/flags/{flag['id']}/resolution")
    assert project.take("cy")["task"]["id"] == task


@pytest.mark.slow
def test_suggestions_and_answers_are_compared_with_settled_labels_only(crew):
    project, ids = with_votes(crew, "cc", "cdd", "d", columns={"prediction": "cat", "score": 0.5, "model": "m"})
    choices = project.call("lead", "GET", "/task-search/choices")
    person = choices["annotators"][0]["id"]
    assert choices["models"] == ["m"]
    shown = rows(project, f"show_model=m&show_annotator={person}")
    same, other = ({"answer": "cat", "differs": differs} for differs in (False, True))
    assert [(row["prediction"], row["answer"]) for row in shown] == [(same, same), (other, other), (same, None)]
    for condition in ("differs_from_model=m", f"differs_from_annotator={person}", f"tasks={ids[1]},999999"):
        assert [row["id"] for row in rows(project, condition)] == [ids[1]]
    assert project.take("lead")["task"]["id"] == ids[2]


@pytest.mark.slow
def test_the_readers_own_answer_is_never_hidden(crew):
    project, _ = with_votes(crew, "d", "", policy="3/3")
    project.answer("lead", "cat")
    served = project.answer("lead", "fox")
    assert [(row["hidden"], row["own_answer"], row["leading"]) for row in rows(project)] == [
        (True, "cat", None), (False, "fox", {"answer": "fox", "support": 1})]
    assert [(row["hidden"], row["own_answer"]) for row in rows(project, by="rae")] == [(True, None)] * 2
    project.send("lead", "PUT", served, "dog")


@pytest.mark.slow
def test_a_large_action_goes_on_after_its_request_and_can_be_stopped(crew):
    project = crew.texts(2100)
    started = act(project, "discard")
    assert started["changed"] + started["pending"] == 2100

    def finished(state: str) -> dict | None:
        action = project.call("lead", "GET", f"/task-actions/{started['id']}")
        return action if action["state"] == state else None

    undo(project, started)
    assert wait_for(lambda: finished("undone"), "the undo")["undone"] >= 1000
    assert project.call("lead", "GET", "/counts")["tasks"]["open"] == 2100


def test_tasks_that_were_acted_on_can_be_erased(crew):
    project, _ = with_votes(crew, "cc", "")
    project.skip("ann", project.take("ann"))
    act(project, "serve_again")
    discarded = act(project, "discard", note="Duplicates")
    project.call("lead", "POST", "/erasures", {"source": rows(project)[0]["chunk"]["source"], "confirm": True})
    assert undo(project, discarded)["undone"] == 0


@pytest.mark.slow
def test_bad_requests_are_explained(crew):
    project, other = crew.texts(1), crew.texts(1)
    for body, message in [
        ({"action": "discard"}, "either"), ({"action": "discard", "tasks": [1], "filter": {}}, "either"),
        ({"action": "discard", "tasks": []}, "List 1 to"), ({"action": "label", "filter": {}}, "label"),
        ({"action": "label", "filter": {}, "label": "owl"}, "owl"),
        ({"action": "more_votes", "filter": {}, "votes": 0}, "votes"),
        ({"action": "discard", "filter": {"tasks": list(range(1, 1002))}}, "at most 1000"),
    ]:
        with refused(422, message):
            project.call("lead", "POST", "/task-actions", body)
    with refused(403, ""):
        act(project, "discard", "ann")
    assert unchanged(act(project, "discard", tasks=[rows(other)[0]["id"]])) == {"not_found": 1}
    with refused(404, "no action"):
        undo(project, act(other, "discard"))


def test_undoing_a_correction_does_not_restore_a_label_whose_vote_was_set_aside_meanwhile(crew):
    project = crew.texts(1, policy="2/3")
    for name in ("ann", "bob"):
        task = project.answer(name, "cat")["task"]["id"]
    correction = crew.call("rae", "POST", f"/tasks/{task}/corrections", {"replaces": "cat", "label": "dog"})
    sent_back = project.call("rae", "POST", "/task-actions", {"action": "more_votes", "tasks": [task]})
    project.call("lead", "POST", f"/members/{crew.ids['ann']}/pause")
    project.call("rae", "DELETE", f"/task-actions/{sent_back['id']}")
    outcome = crew.call("rae", "DELETE", f"/adjudications/{correction['adjudication']['id']}")
    assert outcome["task_state"] == "open"
