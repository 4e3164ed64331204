"""Adding questions and fields to a project that has answers, and retiring questions."""

import csv
import json
import random
import urllib.request

import pytest

from support.desk import Team
from support.forms import PEOPLE, FormTeam, choice
from support.lifecycle import quorum, refusal
from support.run_size import quick_or_whole

SAFE = choice("safe")
STARS = {"name": "stars", "kind": "rating", "tolerance": 0}
ASKED = STARS | {"earlier_tasks": "ask"}
NOTE = {"name": "note", "kind": "text", "match": "none", "optional": True}
ROWS = [{"text": "First", "title": "One"}, {"text": "Second", "title": "Two"}]
YES, NO = {"safe": "yes"}, {"safe": "no"}


@pytest.fixture
def pilot(site_on_each_database) -> FormTeam:
    """Ann and Bob have settled the first of two tasks."""
    team = FormTeam(site_on_each_database, [SAFE], ROWS, [{"name": "text"}])
    team.vote(YES, YES)
    return team


@pytest.fixture(scope="module")
def settled(site) -> FormTeam:
    """One settled task, for the changes that are refused."""
    team = FormTeam(site, [SAFE])
    team.vote(YES, YES)
    return team


def labels(team) -> list[dict | None]:
    return [task["consensus"] and json.loads(task["consensus"]["label"]) for task in team.tasks()]


def asked(team, name: str) -> list[tuple[str, list[str]]]:
    """What the person would be served, which is given back."""
    served = [(each["task"]["chunk"]["fields"]["text"], each["task"]["questions"]) for each in team.take(name, 5)]
    team.release(name)
    return sorted(served)


def follow_up(team, name: str, answer: dict) -> dict:
    [served] = [each for each in team.take(name, 5) if each["task"]["chunk"]["fields"]["text"] == "First"]
    team.send(name, "POST", served, answer)
    team.release(name)
    return served


def adjudicate(team, action: str, **details) -> int:
    body = {"action": action} | details
    return team.call("lead", "POST", f"/tasks/{team.tasks()[0]['id']}/adjudication", body)["adjudication"]["id"]


def exported(team, version: str, out) -> list[dict]:
    options = ["--data", team.site.data, "--project", team.id, "--version", version, *team.site.options]
    quorum("export", *options, "--format", "jsonl", "--fail-on", "none", "--out", out).check_returncode()
    return [json.loads(line) for file in sorted(out.glob("data/*.jsonl")) for line in file.read_text().splitlines()]


def spreadsheet(team) -> list[tuple[str, str]]:
    url = f"{team.site.base}/api/v1{team.path}/task-search/download?format=table"
    request = urllib.request.Request(url, headers={"Authorization": f"Bearer {team.site.lead.token}"})
    with urllib.request.urlopen(request) as response:
        return [(row["safe"], row["stars"]) for row in csv.DictReader(response.read().decode().splitlines())]


def freeze(team) -> dict:
    return team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})


def test_earlier_tasks_stay_blank_by_default(pilot, tmp_path):
    pilot.change_form(questions=[SAFE, STARS])
    assert asked(pilot, "cy") == [("Second", ["safe", "stars"])]
    with refusal(422, "stars"):
        pilot.answer("ann", NO)
    for name in PEOPLE[:2]:
        pilot.answer(name, NO | {"stars": 4})
    freeze(pilot)
    assert [(row["safe"], row["stars"]) for row in exported(pilot, "v1", tmp_path / "out")] in (
        [("yes", None), ("no", 4)], [("no", 4), ("yes", None)])


def test_earlier_tasks_are_asked_only_the_new_question_with_its_own_quorum(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    assert labels(pilot) == [None, None]
    assert asked(pilot, "ann") == asked(pilot, "cy") == [("First", ["stars"]), ("Second", ["safe", "stars"])]
    for name, stars in [("cy", 2), ("dee", 5)]:
        follow_up(pilot, name, {"stars": stars})
    assert pilot.tasks()[0]["state"] == "open" and asked(pilot, "cy") == [("Second", ["safe", "stars"])]
    follow_up(pilot, "ann", {"stars": 5})
    assert labels(pilot)[0] == YES | {"stars": 5}
    task = pilot.tasks()[0]
    assert {name: (each["support"], each["votes"]) for name, each in task["questions"].items()} == {
        "safe": (2, 2), "stars": (2, 3)}
    assert {each["annotator"]: json.loads(each["answer"]) for each in task["annotations"]} == {
        "ann": YES | {"stars": 5}, "bob": YES, "cy": {"stars": 2}, "dee": {"stars": 5}}


def test_the_spreadsheet_keeps_what_is_settled_and_reveals_nothing_that_is_still_asked(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    assert pilot.desk("ann")["answers_today"] == 1
    for name, stars in [("ann", 1), ("bob", 5)]:
        follow_up(pilot, name, {"stars": stars})
        pilot.answer(name, NO | {"stars": stars})
    assert pilot.desk("ann")["answers_today"] == 3
    assert spreadsheet(pilot) == [("yes", ""), ("", "")]


def test_a_follow_up_cannot_change_an_earlier_vote(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    for name in PEOPLE[:2]:
        follow_up(pilot, name, NO | {"stars": 3})
    assert labels(pilot)[0] == YES | {"stars": 3}


@pytest.mark.slow
def test_a_follow_up_without_agreement_goes_to_an_expert(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    for name, stars in zip(PEOPLE, (1, 3, 5), strict=False):
        follow_up(pilot, name, {"stars": stars})
    task = pilot.tasks()[0]
    assert (task["state"], task["questions"]["safe"]["state"]) == ("contested", "settled")
    assert spreadsheet(pilot)[0] == ("yes", "")


@pytest.mark.slow
def test_an_experts_label_is_completed_by_the_follow_up(site_on_each_database):
    team = FormTeam(site_on_each_database, [SAFE], ROWS[:1], [{"name": "text"}], policy="2/2")
    task = team.vote(YES, NO)
    team.call("lead", "POST", f"/tasks/{task['id']}/adjudication", {"action": "decide", "label": NO})
    team.change_form(questions=[SAFE, ASKED])
    for name in PEOPLE[1:3]:
        follow_up(team, name, {"stars": 3})
    assert labels(team) == [NO | {"stars": 3}]


@pytest.mark.slow
def test_a_task_that_was_served_before_the_change_can_be_answered_as_it_was_shown(pilot):
    [served] = pilot.take("cy")
    pilot.change_form(questions=[SAFE, STARS])
    pilot.send("cy", "POST", served, NO)
    assert pilot.votes()[1] == ['{"safe":"no"}']


def test_a_frozen_version_does_not_change(pilot, tmp_path):
    version, before = freeze(pilot), exported(pilot, "v1", tmp_path / "before")
    pilot.change_form(questions=[SAFE, ASKED], fields=[{"name": "text"}, {"name": "title"}])
    for name in PEOPLE[:2]:
        follow_up(pilot, name, {"stars": 3})
    assert exported(pilot, "v1", tmp_path / "after") == before
    assert pilot.call("lead", "GET", f"{pilot.path}/versions/v1")["digest"] == version["digest"]
    freeze(pilot)
    [row] = exported(pilot, "v2", tmp_path / "next")
    assert (row["title"], row["safe"], row["stars"], row["stars_votes"]) == ("One", "yes", 3, 2)


@pytest.mark.slow
def test_no_task_waits_for_a_retired_question(site_on_each_database):
    team = FormTeam(site_on_each_database, [SAFE, STARS], ROWS, [{"name": "text"}])
    assert team.vote(YES | {"stars": 1}, YES | {"stars": 5})["state"] == "open"
    team.change_form(questions=[SAFE, STARS | {"retired": True}])
    assert labels(team)[0] == YES and asked(team, "cy") == [("Second", ["safe"])]
    assert [json.loads(vote)["stars"] for vote in team.votes()[0]] == [1, 5]


@pytest.mark.parametrize(
    "questions, message",
    [
        ([STARS], "cannot change"),
        ([SAFE | {"kind": "multilabel"}], "cannot change"),
        ([SAFE | {"retired": True}], "to vote on"),
        ([SAFE, NOTE | {"earlier_tasks": "ask"}], "on its own"),
        ([SAFE, ASKED | {"when": {"safe": ["yes"]}}], "on its own"),
    ],
)
def test_a_change_that_would_lose_or_reveal_answers_is_refused(settled, questions, message):
    with pytest.raises(AssertionError, match=f": 4(09|22) .*{message}"):
        settled.change_form(questions=questions)
    assert labels(settled) == [YES]


def test_a_classification_gets_a_comment_box(site_on_each_database, tmp_path):
    team = Team(site_on_each_database, PEOPLE, 3, "2/3")
    ids = [task["id"] for task in team.tasks()]
    team.import_table(f"task,label\n{ids[2]},dog\n", "filename=gold.csv&as=gold")
    team.import_table(f"task,label\n{ids[0]},dog\n", "filename=model.csv&as=predictions&model=m")
    team.import_table(f"task,annotator,label\n{ids[0]},ann,cat\n{ids[0]},bob,cat\n{ids[1]},ann,dog\n",
                      "filename=votes.csv&as=annotations")
    freeze(team)
    before = exported(team, "v1", tmp_path / "before")

    assert FormTeam.change_form(team, questions=[*team.project["form"]["questions"], NOTE])["kind"] == "form"
    team.answer("bob", {"label": "dog", "note": "Barely"})
    assert labels(team) == [{"label": "cat"}, {"label": "dog"}, {"label": "dog"}]
    [model] = team.call("lead", "GET", f"{team.path}/quality")["models"]
    assert (model["labels"]["matched"], model["labels"]["compared"]) == (0, 1)
    assert exported(team, "v1", tmp_path / "after") == before
    freeze(team)
    assert sorted((row["label"], row["note"] or []) for row in exported(team, "v2", tmp_path / "next")) == [
        ("cat", []), ("dog", ["Barely"])]


@pytest.mark.slow
def test_a_follow_up_is_withdrawn_and_corrected_without_the_earlier_vote(pilot):
    freeze(pilot)
    pilot.change_form(questions=[SAFE, ASKED])
    served = follow_up(pilot, "ann", {"stars": 1})
    pilot.send("ann", "DELETE", served)
    assert pilot.votes()[0] == ['{"safe":"yes"}'] * 2
    pilot.send("ann", "POST", served, {"stars": 2})
    follow_up(pilot, "bob", {"stars": 3})
    assert pilot.desk("ann")["answers"][0]["task"]["questions"] == ["stars"]
    with refusal(409):
        pilot.send("ann", "PUT", served, NO | {"stars": 3})
    pilot.send("ann", "PUT", served, {"stars": 3})
    assert labels(pilot)[0] == YES | {"stars": 3}


@pytest.mark.slow
def test_an_earlier_round_is_corrected_without_its_follow_up(pilot):
    first = pilot.answer("ann", YES)
    pilot.change_form(questions=[SAFE, ASKED])
    for _ in ROWS:
        assert pilot.answer("ann", {"stars": 1})["assignment"]["id"] != first["assignment"]["id"]
    pilot.send("ann", "PUT", first, NO)
    assert pilot.votes()[1] == ['{"safe":"no","stars":1}']


@pytest.mark.slow
def test_a_label_that_nobody_voted_on_is_not_asked_again(site):
    team = FormTeam(site, [SAFE], ROWS[:1], [{"name": "text"}])
    team.call("lead", "POST", f"{team.path}/task-actions", {"action": "label", "label": json.dumps(NO), "filter": {}})
    team.change_form(questions=[SAFE, ASKED])
    assert asked(team, "ann") == [("First", ["stars"])]
    team.change_form(questions=[SAFE, ASKED | {"retired": True}])
    assert labels(team) == [NO]


@pytest.mark.slow
def test_a_task_whose_question_is_replaced_does_not_settle_on_nothing(pilot):
    pilot.answer("ann", NO)
    pilot.change_form(questions=[SAFE | {"retired": True}, STARS])
    assert labels(pilot) == [YES, None]
    for name in ("ann", "bob"):
        pilot.answer(name, {"stars": 2})
    assert labels(pilot) == [YES, {"stars": 2}]


@pytest.mark.slow
def test_the_lineage_keeps_a_decision_that_annotators_have_completed(pilot, tmp_path):
    action = {"action": "label", "label": json.dumps(NO), "tasks": [pilot.tasks()[0]["id"]]}
    pilot.call("lead", "POST", f"{pilot.path}/task-actions", action)
    pilot.change_form(questions=[SAFE, ASKED])
    for name in ("ann", "bob"):
        follow_up(pilot, name, {"stars": 2})
    freeze(pilot)
    exported(pilot, "v1", tmp_path / "out")
    assert len(json.loads((tmp_path / "out/lineage.jsonl").read_text())["adjudications"]) == 1


@pytest.mark.slow
def test_only_the_same_answer_is_a_retry(pilot):
    pilot.change_form(questions=[SAFE, NOTE])
    served = pilot.answer("ann", NO | {"note": "Rude"})
    pilot.send("ann", "POST", served, NO | {"note": "Rude"})
    with refusal(409):
        pilot.send("ann", "POST", served, NO)


@pytest.mark.slow
def test_a_held_task_ends_when_its_answer_is_imported(pilot):
    [held] = pilot.take("ann")
    pilot.change_form(questions=[SAFE, STARS])
    pilot.import_rows([{"task": held["task"]["id"], "annotator": "ann", "safe": "no", "stars": 1}], "&as=annotations")
    assert pilot.take("ann") == []


@pytest.mark.slow
def test_a_question_that_nobody_was_asked_lowers_no_figure(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    assert {each["name"] for each in pilot.call("lead", "GET", f"{pilot.path}/quality")["annotators"]} == {"ann", "bob"}
    for name in PEOPLE[2:4]:
        follow_up(pilot, name, {"stars": 3})
    assert pilot.tasks()[0]["consensus"]["agreement"] == 1
    quality = pilot.call("lead", "GET", f"{pilot.path}/quality")
    assert quality["agreement"]["percent"]["value"] == 1
    for person in quality["annotators"]:
        assert (
            pilot.call("lead", "GET", f"{pilot.path}/task-search?differs_from_annotator={person['id']}")["tasks"] == []
        )


@pytest.mark.slow
def test_undoing_an_earlier_decision_keeps_the_follow_up(pilot):
    correction = {"label": NO, "replaces": pilot.tasks()[0]["consensus"]["label"]}
    done = pilot.call("lead", "POST", f"/tasks/{pilot.tasks()[0]['id']}/corrections", correction)
    pilot.change_form(questions=[SAFE, ASKED])
    assert spreadsheet(pilot)[0] == ("no", "")
    for name in PEOPLE[:2]:
        follow_up(pilot, name, {"stars": 3})
    assert labels(pilot)[0] == NO | {"stars": 3}
    pilot.call("lead", "DELETE", f"/adjudications/{done['adjudication']['id']}")
    assert labels(pilot)[0] == YES | {"stars": 3}


@pytest.mark.slow
def test_an_expert_who_has_decided_a_task_can_decide_its_follow_up(site_on_each_database):
    team = FormTeam(site_on_each_database, [SAFE], ROWS[:1], [{"name": "text"}], policy="2/2")
    team.vote(YES, NO)
    adjudicate(team, "decide", label=NO)
    team.change_form(questions=[SAFE, ASKED])
    for name, stars in [("ann", 1), ("bob", 5)]:
        follow_up(team, name, {"stars": stars})
    assert len(team.call("lead", "GET", f"{team.path}/adjudication")["tasks"]) == 1
    adjudicate(team, "decide", label=NO | {"stars": 4})
    assert labels(team) == [NO | {"stars": 4}]


@pytest.mark.slow
def test_a_correction_keeps_the_value_of_a_retired_question(site):
    team = FormTeam(site, [SAFE, STARS], policy="1/1")
    task = team.vote(YES | {"stars": 2})
    team.change_form(questions=[SAFE, STARS | {"retired": True}])
    team.call("lead", "POST", f"/tasks/{task['id']}/corrections", {"label": NO, "replaces": task["consensus"]["label"]})
    assert labels(team) == [NO | {"stars": 2}]


@pytest.mark.slow
def test_imported_answers_to_the_new_question_join_the_earlier_ones(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    task = pilot.tasks()[0]["id"]
    pilot.import_rows([{"task": task, "annotator": name, "stars": 4} for name in PEOPLE[:2]], "&as=annotations")
    assert labels(pilot)[0] == YES | {"stars": 4} and len(pilot.votes()[0]) == 2


@pytest.mark.slow
def test_items_without_ids_are_recognised_after_the_fields_have_changed(site_on_each_database):
    team = Team(site_on_each_database, PEOPLE, 0)
    table = "text,title\nFirst,One\nSecond,Two\n"
    team.import_table(table)
    FormTeam.change_form(team, questions=[*team.project["form"]["questions"], NOTE])
    team.import_table(table + "Third,Three\n")
    FormTeam.change_form(team, fields=[{"name": "text"}, {"name": "title"}])
    team.import_table(table + "Third,Three\nThird,Another\n")
    assert [task["chunk"]["fields"]["title"] for task in team.tasks()] == ["One", "Two", "Three", "Another"]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(6, 60)))
def test_whatever_happens_people_who_agree_settle_every_question(site_on_each_database, seed):
    chance = random.Random(seed)
    team = FormTeam(site_on_each_database, [SAFE], [{"text": f"Text {n}"} for n in range(3)])
    questions, paused, discards = [SAFE], [], []

    def answer(name: str) -> bool:
        for served in team.take(name):
            names = served["task"].get("questions", ["safe"])
            team.send(name, "POST", served, {each: "yes" for each in names if not each.startswith("blank")})
            return True
        return False

    def add() -> None:
        is_blank = chance.random() < 0.3
        name = f"{'blank' if is_blank else 'q'}{len(questions)}"
        questions.append(choice(name, optional=is_blank, earlier_tasks=chance.choice(["ask", "ask", "blank"])))
        team.change_form(questions=questions)

    def change_last() -> None:
        if len(questions) > 1:
            questions[-1] |= chance.choice([{"retired": not questions[-1].get("retired")}, {"earlier_tasks": "ask"}])
            team.change_form(questions=questions)

    def discard_or_restore() -> None:
        if discards:
            team.call("lead", "DELETE", f"/adjudications/{discards.pop()}")
        else:
            discards.append(adjudicate(team, "discard"))

    def pause_ann() -> None:
        if not paused:
            paused.append(team.call("ann", "GET", "/session")["user"]["id"])
            team.call("lead", "POST", f"{team.path}/members/{paused[0]}/pause")

    answer("ann")
    steps = [add, change_last, discard_or_restore, pause_ann, *[lambda: answer(chance.choice(PEOPLE[1:4]))] * 6]
    for step in chance.choices(steps, k=20):
        step()
    if discards:
        discard_or_restore()
    while any([answer(name) for name in PEOPLE[1:4]]):
        pass
    for task, label in zip(team.tasks(), labels(team), strict=True):
        assert task["state"] == "settled", task
        assert task["consensus"]["agreement"] == 1
        needed = [
            each["name"] for each in questions if each.get("earlier_tasks") != "blank" and not each.get("retired")
        ]
        assert all(label[name] == "yes" for name in needed if not name.startswith("blank"))


@pytest.mark.slow
def test_a_vote_against_an_added_question_still_lowers_agreement(pilot):
    pilot.change_form(questions=[SAFE, ASKED])
    for name, stars in [("cy", 1), ("dee", 5), ("eve", 5)]:
        follow_up(pilot, name, {"stars": stars})
    label = pilot.tasks()[0]["consensus"]
    assert (label["support"], label["votes"]) == (4, 5)


def test_what_has_settled_is_shown_as_settled_under_a_higher_quorum(pilot):
    pilot.change({"policy": "3/5"})
    pilot.change_form(questions=[SAFE, ASKED])
    task = pilot.tasks()[0]
    assert {name: each["state"] for name, each in task["questions"].items()} == {"safe": "settled", "stars": "open"}
    assert task["reason"] == "These questions need more answers: stars."
    for name in ["cy", "dee", "eve"]:
        follow_up(pilot, name, {"stars": 5})
    assert pilot.tasks()[0]["reason"] == "Every question has reached its quorum."


@pytest.mark.slow
def test_answers_are_compared_with_a_reviewer_only_on_what_the_reviewer_decided(pilot):
    def compared():
        people = pilot.call("lead", "GET", f"{pilot.path}/quality")["annotators"]
        return sorted(person["experts"]["compared"] for person in people if person["answers"])

    correction = {"action": "label", "label": json.dumps(NO), "tasks": [pilot.tasks()[0]["id"]]}
    pilot.call("lead", "POST", f"{pilot.path}/task-actions", correction)
    pilot.change_form(questions=[SAFE, ASKED])
    assert compared() == [1, 1]
    for name in ["cy", "dee"]:
        follow_up(pilot, name, {"stars": 5})
    assert compared() == [0, 0, 1, 1]


def test_a_restored_original_question_cannot_be_asked_on_its_own(pilot):
    pilot.change_form(questions=[SAFE | {"retired": True}, STARS])
    with refusal(422, "original questions"):
        pilot.change_form(questions=[SAFE | {"earlier_tasks": "ask"}, STARS])


@pytest.mark.slow
@pytest.mark.parametrize(("added", "label"), [(STARS, YES), (ASKED, None)])
def test_the_first_answer_of_a_project_is_accepted_under_the_earlier_form(site, added, label):
    team = FormTeam(site, [SAFE], ROWS[:1], [{"name": "text"}], policy="1/1")
    [served] = team.take("ann")
    team.change_form(questions=[SAFE, added])
    team.send("ann", "POST", served, YES)
    assert labels(team) == [label]
