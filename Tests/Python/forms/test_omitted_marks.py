"""What a quorum marks is never left out, and the tasks that earlier releases settled without it can be reopened."""

import gzip
import json

import pytest

from support.desk import Team
from support.forms import PEOPLE, FormTeam, choice
from support.omitted_marks import (
    ADA,
    DATABASE,
    EXPORT,
    LABELS,
    LINKS,
    NAMES,
    ONE_STRAY,
    OSLO,
    TEXT,
    THREE_LABELS,
    exported,
    import_answers,
    link,
    span,
)
from support.server import Server

ROWS = [{"text": TEXT}]


def label(task: dict):
    return json.loads(task["consensus"]["label"])


def names(answers: list[list]) -> list[dict]:
    return [{"names": own} for own in answers]


@pytest.mark.slow_variants
@pytest.mark.parametrize("similarity", [0, 0.7])
@pytest.mark.parametrize("marks", [
    [("Jordan Lake", "person"), ("Jordan Lake", "firm"), ("Jordan Lake", "place")],
    [("Jordan Lake", "person"), ("Lake", "place"), ("Jordan Lake a kite", "firm")],
    [("sent Jordan", "firm"), ("Jordan Lake a kite", "firm"), ("Jor", "firm")],
], ids=["labels", "labels and edges", "edges"])
def test_words_that_everybody_marked_in_another_way_are_contested(site, marks, similarity):
    disputed = [span(*mark) for mark in marks]
    team = FormTeam(site, [NAMES | {"similarity": similarity}], ROWS)
    task = team.vote(*names([ADA, own, OSLO] for own in disputed))
    assert task["state"] == "contested" and json.loads(task["agreed"]) == {"names": [ADA, OSLO]}
    assert task["questions"]["names"]["details"] == {
        "draft": [ADA, OSLO], "undecided": [{"part": own, "votes": 1} for own in disputed]}


@pytest.mark.slow
def test_a_span_of_one_person_is_outvoted(site):
    assert label(FormTeam(site, [NAMES], ROWS).vote(*names(ONE_STRAY))) == {"names": [ADA, OSLO]}


@pytest.mark.slow
def test_one_more_answer_settles_the_label_of_marked_words(site):
    team = FormTeam(site, [NAMES], ROWS)
    task = team.vote(*names(THREE_LABELS))
    asked = team.call("lead", "POST", f"/tasks/{task['id']}/adjudication", {"action": "more_votes"})
    assert asked["adjudication"]["votes"] == 1
    assert label(team.vote({"names": THREE_LABELS[1]})) == {"names": THREE_LABELS[1]}


@pytest.mark.slow
@pytest.mark.parametrize("links", [
    [link(0, 1, "knows"), link(0, 1, "pays"), link(0, 1, "visits")], [link(0, 1), link(1, 0), link(0, 1, "pays")],
], ids=["labels", "directions"])
def test_a_relation_that_everybody_drew_in_another_way_is_contested(site, links):
    team = FormTeam(site, [NAMES, LINKS | {"similarity": 0}], ROWS)
    task = team.vote(*({"names": THREE_LABELS[0], "links": [own, link(0, 2)]} for own in links))
    assert task["state"] == "contested" and json.loads(task["agreed"])["links"] == [link(0, 2)]


@pytest.mark.slow
def test_each_turn_keeps_what_everybody_marked(site):
    chat = [{"role": "assistant", "content": TEXT}] * 2
    tags = {"name": "tags", "kind": "multilabel", "labels": LABELS, "each": "chat"}
    team = FormTeam(
        site, [NAMES | {"each": "chat", "on": "chat"}, tags], [{"text": "A chat", "chat": chat}],
        [{"name": "text"}, {"name": "chat", "type": "chat"}])
    task = team.vote(*(
        {"names": [stray, own], "tags": [[tag], ["firm"]]}
        for stray, own, tag in zip(ONE_STRAY, THREE_LABELS, LABELS, strict=True)))
    states = {name: [each["state"] for each in own["elements"]] for name, own in task["questions"].items()}
    assert states == {"names": ["settled", "contested"], "tags": ["contested", "settled"]}
    assert json.loads(task["agreed"]) == {"names": [[ADA, OSLO]] * 2, "tags": [None, ["firm"]]}
    assert len(task["questions"]["names"]["elements"][1]["details"]["undecided"]) == 3


@pytest.mark.slow
def test_the_agreed_spans_keep_their_answers_and_relations(site):
    task = FormTeam(site, [NAMES, choice("known", each="names"), LINKS], ROWS).vote(*(
        {"names": own, "known": ["yes", "yes", "no"], "links": [link(0, 1), link(0, 2)]} for own in THREE_LABELS))
    assert json.loads(task["agreed"]) == {"names": [ADA, OSLO], "known": ["yes", "no"], "links": [link(0, 1)]}


@pytest.mark.slow
def test_tasks_that_an_earlier_release_settled_are_found_and_reopened(tmp_path):
    data = tmp_path / "data"
    data.mkdir()
    (data / "quorum.sqlite").write_bytes(gzip.decompress(DATABASE.read_bytes()))
    with Server(data) as visitor:
        lead = visitor.log_in("lead")
        for project, affected, reopened in [
            (1, [1, 3, 4], ["contested", "settled", "contested", "settled"]), (2, [5], ["contested", "settled"]),
        ]:
            path = f"/api/v1/projects/{project}"
            before = lead.call("GET", f"{path}/tasks")["tasks"]
            assert [task["id"] for task in before if "leaves out" in task["reason"]] == affected
            found = lead.call("GET", f"{path}/task-search?omits_marks=true")["tasks"]
            assert [task["id"] for task in found] == affected

            action = lead.call("POST", f"{path}/task-actions", {"action": "reopen", "filter": {"omits_marks": True}})
            after = lead.call("GET", f"{path}/tasks")["tasks"]
            assert action["changed"] == len(affected) and [task["state"] for task in after] == reopened
            assert lead.call("GET", f"{path}/task-search?omits_marks=true")["tasks"] == []
            if project == 1:
                assert label(after[3])["links"] == [link(0, 4)] and label(before[3])["links"] == []
                assert exported(data, [], tmp_path / "out") == json.loads(gzip.decompress(EXPORT.read_bytes()))

            assert lead.call("DELETE", f"{path}/task-actions/{action['id']}")["undone"] == len(affected)
            assert lead.call("GET", f"{path}/tasks")["tasks"] == before


@pytest.mark.slow
def test_a_reviewers_label_that_omits_a_name_is_found_but_not_reopened(site_on_each_database):
    team = Team(site_on_each_database, PEOPLE, 0, "2/3", kind="span", labels=LABELS)
    team.import_table("text\n" + "".join(f"{TEXT} {number}\n" for number in range(4)))
    import_answers(team, [THREE_LABELS] * 3 + [ONE_STRAY])
    ids = [task["id"] for task in team.tasks()]
    for task, decided in zip(ids, [[ADA], THREE_LABELS[0], THREE_LABELS[0][1:]], strict=False):
        team.call("lead", "POST", f"/tasks/{task}/adjudication", {"action": "decide", "label": decided})

    def search(query: str) -> dict:
        return team.call("lead", "GET", f"{team.path}/task-search?{query}")

    first = search("omits_marks=true&limit=1")
    pages = [first, search(f"omits_marks=true&limit=1&after={first['next']}")]
    assert [task["id"] for page in pages for task in page["tasks"]] == [ids[0], ids[2]]
    assert [task["id"] for task in search("omits_marks=true&order=desc")["tasks"]] == [ids[2], ids[0]]
    assert [task["id"] for task in search("omits_marks=false")["tasks"]] == [ids[1], ids[3]]
    assert team.call("lead", "POST", f"{team.path}/versions", {"filter": {"omits_marks": False}})["examples"] == 2

    action = team.call("lead", "POST", f"{team.path}/task-actions", {"action": "reopen", "filter": {}})
    assert {each["reason"]: each["count"] for each in action["unchanged"]} == {"not_voted": 3, "same_label": 1}


def test_reopening_applies_a_raised_quorum_and_its_undo_spares_later_work(site_on_each_database):
    team = Team(site_on_each_database, PEOPLE, 2)
    for _ in range(2):
        team.answer("ann", "cat")
    team.change({"policy": "2/3"})
    action = team.call("lead", "POST", f"{team.path}/task-actions", {"action": "reopen", "filter": {}})
    assert [task["state"] for task in team.tasks()] == ["open", "open"]
    team.answer("bob", "cat")
    undone = team.call("lead", "DELETE", f"{team.path}/task-actions/{action['id']}")
    assert undone["undone"] == 1 and [each["reason"] for each in undone["unchanged"]] == ["changed_since"]
    assert sorted(task["consensus"]["votes"] for task in team.tasks()) == [1, 2]
