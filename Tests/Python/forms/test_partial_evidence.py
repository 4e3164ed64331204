"""No figure looks better because of what it leaves out, or depends on the order in which parts are listed."""

import itertools
import json

import pytest

from support.desk import Team
from support.form_imports import lines
from support.forms import FormTeam, choice
from support.lifecycle import quorum

TEXT = [{"name": "text"}]
ENTITIES = [{"start": 0, "end": 3, "label": "person"}, {"start": 14, "end": 18, "label": "place"}]
LINKED = {"entities": ENTITIES, "links": [{"from": 0, "to": 1, "label": "in"}]}
REORDERED = {"entities": ENTITIES[::-1], "links": [{"from": 1, "to": 0, "label": "in"}]}


def items(count: int) -> list[dict]:
    return [{"id": n, "text": f"Text {n}"} for n in range(count)]


def frozen(team: FormTeam) -> list:
    version = team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    return ["--data", team.site.data, "--project", team.id, "--version", version["name"]]


def agreement(*arguments) -> dict:
    [check] = json.loads(quorum("measure", *arguments, "--checks", "labels.agreement", "--json", "-").stdout)["checks"]
    return check


@pytest.mark.slow
def test_labels_without_an_added_question_do_not_justify_accepting_it(site):
    team = FormTeam(site, [choice("label")], items(160), TEXT, "1/1")
    drawn = team.call("lead", "PUT", f"{team.path}/sample", {"share": 0.35})["sample"]["undecided"]
    team.import_rows([{"task": task, "annotator": "old", "label": "yes"} for task in drawn], "&as=annotations")
    team.change_form(questions=[choice("label"), choice("toxic")])
    whole = {"label": "yes", "toxic": "yes"}
    team.import_rows([{"id": n, "model": "m", "score": 0.9, "label": whole} for n in range(160)], "&as=predictions")
    offer = team.call("lead", "POST", f"{team.path}/offers", {"model": "m", "budget": 0.2, "independent": True})
    assert (offer["sample_size"], offer["tasks"]) == (len(drawn), 0)


@pytest.mark.slow
@pytest.mark.parametrize("contested, verdict", [(1, "pass"), (10, "warn")])
def test_agreement_does_not_pass_by_leaving_out_contested_tasks(site, contested, verdict):
    team = FormTeam(site, [choice("safe")], items(20), TEXT, "2/2")
    team.import_rows([
        {"id": n, "annotator": f"old {person}", "safe": ["yes", "no"][person if n < contested else n % 2]}
        for n in range(20) for person in range(2)], "&as=annotations")
    check = agreement(*frozen(team))
    assert check["verdict"] == verdict and "still contested" in check["summary"]


@pytest.mark.slow
@pytest.mark.parametrize("question, fields", [
    ({"name": "stars", "kind": "rating"}, TEXT),
    ({"name": "stars", "kind": "rating", "each": "text"}, [{"name": "text", "list": True}]),
    (None, None),
], ids=["form", "each item", "one kind"])
def test_quality_report_and_card_give_one_alpha_while_tasks_are_contested(
    site_on_each_database, tmp_path, question, fields,
):
    site, wrap = site_on_each_database, lambda value: [value] if question and "each" in question else value
    if question:
        team = FormTeam(site, [question], [], fields)
    else:
        team = Team(site, [], 0, "2/3", kind="rating", labels=[], scale={"lowest": 1, "highest": 5})
    team.import_table(lines(*({"id": n, "text": wrap(f"Text {n}")} for n in range(20))), "filename=rows.jsonl")
    # Three tasks are contested, and two wait for a third answer.
    ratings = [[1, 3, 5]] * 3 + [[2, 4]] * 2 + [[1 + n % 5] * 2 for n in range(15)]
    team.import_table(lines(*(
        {"id": n, "annotator": f"old {person}", "stars" if question else "label": wrap(rating)}
        for n, own in enumerate(ratings) for person, rating in enumerate(own))), "filename=votes.jsonl&as=annotations")
    alpha = team.call("lead", "GET", f"{team.path}/quality")["agreement"]["overall"]["value"]
    version = [*frozen(team), *site.options]
    team.call("lead", "POST", f"{team.path}/task-actions", {"action": "discard", "filter": {"state": "contested"}})

    check = agreement(*version)
    assert alpha < 0.667 and f"alpha {alpha:.3f}" in check["summary"]
    # The version's own labels are unanimous, and the answers to other tasks stay unseen.
    assert (check["verdict"], check["examples"]) == ("warn", [])
    quorum("export", *version, "--format", "jsonl", "--fail-on", "none", "--out", tmp_path / "out")
    assert f"| {alpha:.3f} |" in (tmp_path / "out/README.md").read_text()

    # The copied votes do not stand in the way of erasing their project.
    team.call("lead", "POST", f"{team.path}/deletion", {"name": team.project["name"]})
    team.call("lead", "POST", f"/deleted-projects/{team.id}/purge", {"name": team.project["name"]})


def test_a_version_has_no_votes_on_a_private_task(site):
    team = FormTeam(site, [choice("safe")], items(20), TEXT, "2/2")
    team.import_rows([
        {"id": n, "annotator": f"old {person}", "safe": ["yes", "no"][n % 2 if n else person]}
        for n in range(20) for person in range(2)], "&as=annotations")
    [task] = team.call("lead", "GET", f"{team.path}/tasks?state=contested")["tasks"]
    team.call("lead", "POST", f"/tasks/{task['id']}/flags", {"reason": "private"})
    assert "alpha 1.000" in agreement(*frozen(team))["summary"]


@pytest.mark.slow
def test_a_sole_question_about_each_item_has_one_figure(site):
    question = {"name": "stars", "kind": "rating", "each": "replies"}
    team = FormTeam(site, [question], [{"replies": ["a", "b", "c"]}], [{"name": "replies", "list": True}])
    team.vote({"stars": [1, 3, 5]}, {"stars": [1, 3, 4]})
    quality = team.call("lead", "GET", f"{team.path}/quality")
    assert quality["agreement"] == quality["questions"][0]["agreement"]


@pytest.mark.slow
def test_relations_are_scored_between_the_models_own_entities(site, tmp_path):
    team = FormTeam(site, [
        {"name": "entities", "kind": "span", "labels": ["person", "place"]},
        {"name": "links", "kind": "relations", "on": "entities", "labels": ["in"]}])
    team.vote(LINKED, LINKED)
    version = frozen(team)
    for answer, expected in [(REORDERED, 1), (LINKED | {"entities": ENTITIES[::-1]}, 0)]:
        (tmp_path / "model.jsonl").write_text(lines({"text": "Ada met Bo in Oslo"} | answer))
        done = quorum("evaluate", *version, "--question", "links", tmp_path / "model.jsonl", "--json", "-")
        assert json.loads(done.stdout)["scores"][0]["value"] == expected


def test_relations_between_different_entities_are_not_voted_on(tmp_path):
    votes = tmp_path / "votes.jsonl"
    for second, status in [(LINKED, 0), (REORDERED, 2)]:
        votes.write_text(lines({"task": 1, "worker": "a"} | LINKED, {"task": 1, "worker": "b"} | second))
        done = quorum("consensus", votes, "--label", "links", "--out", "-")
        assert done.returncode == status, done.stderr
    assert "list different 'entities'" in done.stderr


@pytest.mark.slow
def test_opposite_rankings_are_not_taken_for_equal_sets(tmp_path):
    (tmp_path / "votes.jsonl").write_text(lines(*(
        {"task": task, "worker": f"w{step}", "label": order[::step]}
        for task, order in enumerate(itertools.permutations(range(4))) for step in (1, -1))))
    assert agreement(tmp_path / "votes.jsonl")["verdict"] == "fail"


@pytest.mark.slow
def test_numbers_that_agree_as_a_scale_get_that_figure_too(tmp_path):
    (tmp_path / "votes.jsonl").write_text(lines(*(
        {"task": task, "worker": f"w{shift}", "label": task % 8 + shift} for task in range(40) for shift in (0, 1))))
    assert "if the numbers are a scale" in agreement(tmp_path / "votes.jsonl")["summary"]


def voted(site, quorum_rule, answer, people):
    team = FormTeam(site, [choice("safe")], items(30), TEXT, quorum_rule)
    team.import_rows([{"id": n, "annotator": f"old {person}", "safe": ["yes", "no"][answer(n, person) % 2]}
                      for n in range(30) for person in range(people)], "&as=annotations")
    return team


@pytest.mark.slow
def test_low_agreement_only_warns_if_one_annotator_causes_it(site):
    check = agreement(*frozen(voted(site, "2/3", lambda n, person: n if person else n // 2, 3)))
    assert check["verdict"] == "warn" and "alone causes it: the others reach 1.000" in check["summary"]


@pytest.mark.slow
def test_low_agreement_fails_until_a_reviewer_has_set_the_labels(site):
    team = voted(site, "2/3", lambda n, person: n + (n % 3 == person), 3)
    tasks = team.call("lead", "GET", f"{team.path}/tasks")["tasks"]
    for reviewed, verdict in ((tasks[:3], "fail"), (tasks[3:], "warn")):
        decision = {"action": "label", "label": {"safe": "no"}, "tasks": [task["id"] for task in reviewed]}
        team.call("lead", "POST", f"{team.path}/task-actions", decision)
        check = agreement(*frozen(team))
        assert (check["verdict"], "a reviewer has set" in check["summary"]) == (verdict, verdict == "warn")
