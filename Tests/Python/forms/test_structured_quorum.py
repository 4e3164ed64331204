"""How rankings, options, relations and trees settle, through the API."""

import itertools
import json
import random

import krippendorff
import numpy
import pytest

from support.desk import Team
from support.forms import PEOPLE, FormTeam, choice

REPLIES = [{"text": "Which?", "replies": ["one", "two", "three"]}]
ORDER = {"name": "order", "kind": "ranking"}
NAMES = {"name": "names", "kind": "span", "labels": ["name", "other"]}
LINKS = {"name": "links", "kind": "relations"}
TREE = choice("error", labels=["Fluency/Grammar", "Fluency/Spelling", "Accuracy/Omission", "Style"], match="path")
ADA, BO, OSLO = ({"start": start, "end": end, "label": "name"} for start, end in [(0, 3), (8, 10), (14, 18)])


def label(task):
    return json.loads(task["consensus"]["label"])


def outcome(site, question, values, **settings):
    task = FormTeam(site, [question], REPLIES, **settings).vote(*({question["name"]: value} for value in values))
    return label(task)[question["name"]] if task["consensus"] else task["state"]


def link(start, end, **more):
    return {"from": start, "to": end} | more


def change(team, question, action, labels, **more):
    body = {"action": action, "labels": labels, "question": question, "confirm": True} | more
    team.call("lead", "POST", team.path + "/label-changes", body)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("question", "values", "expected"), [
    (ORDER, [[0, 1, 2], [1, 0, 2], [0, 2, 1]], [[0], [1], [2]]),
    (ORDER, [[2, 0, 1], [2, 1, 0], [2, [1, 0]]], [[2], [0, 1]]),
    (ORDER, [[0, 1, 2], [1, 2, 0], [2, 0, 1]], "contested"),
    (ORDER, [[[0, 1, 2]]] * 2, [[0, 1, 2]]),
    (ORDER | {"labels": ["cost", "speed"]}, [["speed", "cost"]] * 2, [["speed"], ["cost"]]),
    (choice("best", labels=[], options="replies"), [2, 0, 2], 2),
    (choice("good", kind="multilabel", labels=[], options="replies"), [[2, 0], [0, 1], [2]], [0, 2]),
    (TREE, ["Fluency/Grammar", "Fluency/Spelling", "Fluency/Grammar"], "Fluency/Grammar"),
    (TREE, ["Fluency/Grammar", "Fluency/Spelling", "Style"], "Fluency"),
    (TREE | {"leaves": True}, ["Fluency/Grammar", "Fluency/Spelling", "Style"], "contested"),
    (TREE, ["Fluency/Grammar", "Accuracy", "Style"], "contested"),
    (TREE | {"kind": "multilabel"}, [["Fluency/Grammar", "Style"], ["Fluency"], ["Style"]], ["Fluency", "Style"]),
    (LINKS | {"symmetric": True}, [[link(2, 0)], [link(0, 2)]], [link(0, 2)]),
    (LINKS | {"transitive": True}, [[link(0, 2)], [link(1, 2)], [link(0, 1), link(1, 2)]], "contested"),
    (LINKS, [[link(2, 0)], [link(0, 2)], [link(0, 1)]], "contested"),
])
def test_outcomes(site, question, values, expected):
    assert outcome(site, question, values) == expected


@pytest.mark.slow_variants
@pytest.mark.parametrize(("question", "value", "message"), [
    (ORDER, [0, 1], "each of the 3 options once"),
    (ORDER, [0, 1, 1], "each of the 3 options once"),
    (ORDER | {"ties": False}, [0, [1, 2]], "allows no ties"),
    (choice("best", labels=[], options="replies"), 3, "position from 0 to 2"),
    (TREE | {"leaves": True}, "Fluency", "has labels below it"),
    (LINKS, [link(0, 3)], "two of the 3 parts"),
    (LINKS | {"labels": ["answers"]}, [link(0, 1)], "not a list of relations"),
    (LINKS | {"collar": 100}, [], "does not apply"),
    (TREE | {"labels": ["a//b", "c"]}, "c", "is no path"),
])
def test_refusals(site, question, value, message):
    with pytest.raises(AssertionError, match=message):
        outcome(site, question, [value])


def test_a_tree_settles_on_the_common_ancestor_under_a_unanimous_policy(site):
    assert outcome(site, TREE, ["Fluency/Grammar", "Fluency/Spelling"], policy="2/2") == "Fluency"
    assert outcome(site, TREE | {"kind": "multilabel"}, [["Fluency"], ["Style"]], policy="2/2") == "contested"


def test_options_are_shuffled_for_each_person_and_the_expert_sees_the_undecided_pairs(site):
    team = FormTeam(site, [ORDER | {"ties": False}], [{"text": "Which?", "replies": list("abcdefghij")}], policy="2/2")
    first, second, again = (team.take(name)[0]["task"]["order"]["order"] for name in ("ann", "bob", "ann"))
    assert first == again != second and sorted(first) == list(range(10))
    task = team.vote({"order": list(range(10))}, {"order": [1, 0, *range(2, 10)]})
    assert task["questions"]["order"]["details"]["undecided"] == [{"options": [0, 1], "votes": [1, 1, 0]}]


def test_relations_follow_their_spans_through_the_vote_and_a_merge(site):
    team = FormTeam(site, [NAMES, LINKS | {"labels": ["in"]}])
    other = ADA | {"label": "other"}
    task = team.vote(
        {"names": [OSLO, other, ADA, BO], "links": [link(1, 0, label="in"), link(3, 0, label="in")]},
        *[{"names": [ADA, other, OSLO], "links": [link(1, 2, label="in")]}] * 2)
    assert label(task) == {"names": [ADA, other, OSLO], "links": [link(1, 2, label="in")]}
    change(team, "names", "merge", ["other"], to="name")
    assert label(team.tasks()[0]) == {"names": [ADA, OSLO], "links": [link(0, 1, label="in")]}


def test_a_group_stays_together_without_an_outvoted_mention(site):
    task = FormTeam(site, [NAMES, LINKS | {"transitive": True}]).vote(
        {"names": [ADA, BO, OSLO], "links": [link(0, 1), link(2, 1)]},
        {"names": [ADA, OSLO], "links": [link(1, 0)]}, {"names": [ADA, OSLO], "links": []})
    assert label(task) == {"names": [ADA, OSLO], "links": [link(0, 1)]}


def test_a_node_stands_for_the_labels_below_it(site_on_each_database):
    tags = TREE | {"name": "tags", "kind": "multilabel", "when": {"error": ["Fluency"]}}
    team = FormTeam(site_on_each_database, [TREE, tags], policy="1/1")
    team.vote({"error": "Fluency/Grammar", "tags": ["Accuracy", "Accuracy/Omission"]})
    change(team, "error", "rename", ["Fluency"], to="Form")
    assert label(team.tasks()[0]) == {"error": "Form/Grammar", "tags": ["Accuracy/Omission"]}
    for question, node, count in [("error", "Form", 1), ("error", "For", 0), ("tags", "Accuracy", 1), ("tags", "A", 0)]:
        found = team.call("lead", "GET", f"{team.path}/task-search?question={question}&label={node}")
        assert len(found["tasks"]) == count
    change(team, "error", "retire", ["Accuracy"])
    change(team, "error", "add", ["Locale/Date"])
    assert team.call("lead", "GET", team.path)["form"]["questions"][0]["labels"] == [
        "Form", "Form/Grammar", "Form/Spelling", "Style", "Locale", "Locale/Date"]
    for node, target, message in [("Form", "Form/Old", "below itself"), ("Style", "Form/Style", "only some")]:
        with pytest.raises(AssertionError, match=message):
            change(team, "error", "rename", [node], to=target)


def test_three_different_spans_are_contested_unless_the_test_is_waived(site_on_each_database):
    team = Team(site_on_each_database, PEOPLE, 1, "2/3", kind="span", labels=["name"])
    for start, name in enumerate(PEOPLE[:3]):
        team.answer(name, [{"start": start, "end": start + 1, "label": "name"}])
    assert team.tasks()[0]["state"] == "contested"
    team.site.lead.call(
        "PATCH", "/api/v1" + team.path, {"similarity": 0}, "application/merge-patch+json", {"If-Match": "*"})
    assert label(team.tasks()[0]) == []


def test_alpha_of_rankings_equals_that_of_the_krippendorff_package(site):
    team = FormTeam(site, [ORDER], [REPLIES[0] | {"text": f"Text {number}"} for number in range(20)])
    orders, chance = list(itertools.permutations(range(3))), random.Random(1)
    chosen = [[chance.choice([task % 6, chance.randrange(6)]) for task in range(20)] for _ in range(3)]
    tasks = team.tasks()
    team.import_rows([
        {"task": tasks[task]["id"], "annotator": name, "order": [[option] for option in orders[number]]}
        for name, own in zip(PEOPLE, chosen, strict=False) for task, number in enumerate(own)], "&as=annotations")
    pairs = [set(itertools.combinations(order, 2)) for order in orders]
    distances = numpy.array([[len(one - other) / 3 for other in pairs] for one in pairs])
    expected = krippendorff.alpha(chosen, level_of_measurement=lambda first, second, **_: distances[first, second])
    [question] = team.call("lead", "GET", team.path + "/quality")["questions"]
    assert question["agreement"]["similarity_alpha"]["value"] == pytest.approx(expected)
