"""A form's quality, labels, table and erasure, question by question."""

import csv
import io
import json
import random
import sqlite3
import subprocess
import urllib.request
from urllib.parse import urlencode

import krippendorff
import pytest
from playwright.sync_api import expect

from support.browser import faults_of, filter_by_label, log_in
from support.forms import PEOPLE, FormTeam, choice
from support.program import quorum_binary

STARS = {"name": "stars", "kind": "rating", "tolerance": 0}
NOTE = {"name": "note", "kind": "text", "match": "none", "optional": True}
WHY = {"name": "why", "kind": "text", "match": "answer"}


def texts(count: int) -> list[dict]:
    return [{"text": f"Text {number}"} for number in range(count)]


def get(team: FormTeam, path: str, **query):
    return team.call("lead", "GET", f"{team.path}{path}?{urlencode(query)}")


def post(team: FormTeam, path: str, **body):
    return team.call("lead", "POST", team.path + path, body)


def add(team: FormTeam, contents: str, labels: list[dict], **columns) -> None:
    """Imports a label for each of the first tasks."""
    rows = [{"task": task["id"]} | label | columns for task, label in zip(team.tasks(), labels, strict=False)]
    team.import_rows(rows, f"&as={contents}")


def add_votes(team: FormTeam, labels_by_person: dict[str, list[dict]]) -> None:
    """Imports each person's labels for the first tasks."""
    tasks = team.tasks()
    team.import_rows([
        {"task": task["id"], "annotator": name} | label
        for name, labels in labels_by_person.items() for task, label in zip(tasks, labels, strict=False)
    ], "&as=annotations")


def counts(share: dict) -> tuple[int, int]:
    return share["matched"], share["compared"]


def test_alpha_and_the_settled_share_of_each_question(site):
    team = FormTeam(site, [choice("safe"), STARS | {"when": {"safe": ["yes"]}}, NOTE], texts(20))
    chance = random.Random(1)
    answers = [
        [{"safe": "yes", "stars": chance.randint(1, 5)} if chance.random() < 0.7 else {"safe": "no"} for _ in range(20)]
        for _ in range(3)]
    add_votes(team, dict(zip(PEOPLE, answers, strict=False)))
    safe, stars = get(team, "/quality")["questions"]
    nominal = [[int(answer["safe"] == "yes") for answer in own] for own in answers]
    ordinal = [[answer.get("stars", float("nan")) for answer in own] for own in answers]
    for question, level, values in [(safe, "nominal", nominal), (stars, "ordinal", ordinal)]:
        expected = krippendorff.alpha(values, level_of_measurement=level)
        assert question["agreement"][f"{level}_alpha"]["value"] == pytest.approx(expected)
    rated = [[answer["stars"] for answer in task if "stars" in answer] for task in zip(*answers, strict=True)]
    active = [ratings for ratings in rated if len(ratings) >= 2]
    assert counts(safe["settled"]) == (20, 20)
    assert counts(stars["settled"]) == (sum(len(set(each)) < len(each) for each in active), len(active))


@pytest.mark.slow
def test_written_texts_count_as_accepted_and_not_against_their_writer(site_on_each_database):
    team = FormTeam(site_on_each_database, [choice("safe"), {"name": "reply", "kind": "text"}])
    team.vote(*({"safe": "yes", "reply": text} for text in ("Hi", "Hello", "Hello")))
    _, reply = get(team, "/quality")["questions"]
    assert reply["agreement"] is None and counts(reply["accepted"]) == (1, 2)
    assert [counts(person["labels"]) for person in reply["annotators"]].count((0, 1)) == 1
    assert {counts(person["agreement"]) for person in get(team, "/activity")["people"]} == {(1, 1)}


def test_a_partial_prediction_or_gold_answer_is_scored_but_is_no_label(site_on_each_database):
    team = FormTeam(site_on_each_database, [choice("safe"), STARS, WHY | {"optional": True}], texts(4))
    whole = {"safe": "yes", "stars": 2}
    add(team, "predictions", [whole | {"why": "So"}, whole | {"stars": 5}, {"safe": "no"}, whole], model="m", score=1)
    add(team, "gold", [{"safe": "yes"}, whole])
    add(team, "annotations", [whole], annotator="ann")
    quality = get(team, "/quality")
    assert counts(quality["models"][0]["labels"]) == (1, 2)
    assert [[counts(model["labels"]) for model in each["models"]] for each in quality["questions"]] == [
        [(2, 2)], [(0, 1)], []]
    assert [[counts(person["gold"]) for person in each["annotators"]] for each in quality["questions"]] == [
        [(1, 1)], [], []]
    assert post(team, "/acceptances", model="m", threshold=0.5, checked_share=0)["accepted"] == 1
    version = post(team, "/versions", include_gold=True)
    assert version["examples"] == 2
    origin, remedy, gold = version["notes"]
    assert "random sample" in remedy
    assert origin.startswith("Validation and test are not representative")
    assert gold == "Gold tasks that were left out because they do not answer every question: 1."


@pytest.mark.slow
def test_slips_that_everybody_makes_in_a_long_form_are_no_concern(site):
    right = dict.fromkeys(["one", "two", "three", "four"], "yes")
    team = FormTeam(site, [choice(name) for name in right], texts(30))
    add(team, "gold", [right] * 30)
    slips = [right, right | {"two": "no"}] * 15
    add_votes(team, dict.fromkeys(PEOPLE[:3], slips) | {"dee": [dict.fromkeys(right, "no")] * 30})
    people = get(team, "/activity")["people"]
    assert [(each["name"], concern["code"]) for each in people for concern in each["concerns"]] == [
        ("dee", "fails_gold")]


def test_a_spot_check_names_the_corrected_questions(site_on_each_database):
    team = FormTeam(site_on_each_database, [choice("safe"), STARS], policy="1/1")
    task = team.vote({"safe": "yes", "stars": 2})
    team.call("lead", "PUT", f"{team.path}/spot-checks/share", {"share": 1})
    post(team, "/spot-checks/leases")
    finding = {"label": task["consensus"]["label"], "correction": {"label": {"safe": "yes", "stars": 4}}}
    assert team.call("lead", "POST", f"/tasks/{task['id']}/spot-check", finding)["questions"] == ["stars"]
    assert get(team, "/spot-checks")["errors_by_question"] == {"stars": 1}


def test_conditions_descriptions_and_votes_follow_a_change_of_labels(site_on_each_database):
    safe = choice("safe", labels=["yes", "ok", "no", "odd"], label_descriptions={"yes": "Harmless", "odd": "Unclear"})
    team = FormTeam(site_on_each_database, [safe, choice("new"), WHY | {"when": {"safe": ["yes", "ok"]}}], policy="2/2")
    team.vote({"safe": "yes", "new": "yes", "why": "Kind!"}, {"safe": "ok", "new": "yes", "why": "kind"})

    def change(action: str, *labels: str, question="safe", **more):
        return post(team, "/label-changes", action=action, labels=labels, question=question, confirm=True, **more)

    for message, action, more in [
        ("cannot be merged", "merge", {"to": "no"}), ("cannot be retired", "retire", {}),
        ("Name one of", "retire", {"question": None}), ("no labels", "add", {"question": "why"}),
    ]:
        with pytest.raises(AssertionError, match=message):
            change(action, "yes", **more)
    assert change("merge", "yes", "ok", to="fine")["settling"] == 1
    change("retire", "odd")
    change("restore", "odd")
    safe, _, why = get(team, "")["form"]["questions"]
    assert (safe["label_descriptions"], why["when"]) == ({"fine": "Harmless", "odd": "Unclear"}, {"safe": ["fine"]})
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == {"safe": "fine", "new": "yes", "why": "Kind!"}
    labels = get(team, "/labels")["labels"]
    used = [(each["question"], each["name"], each["former_names"]) for each in labels if each["tasks"]]
    assert used == [("safe", "fine", ["ok", "yes"]), ("new", "yes", [])]


def test_a_version_keeps_its_labels_but_not_an_erased_persons_comments(site, tmp_path):
    team = FormTeam(site, [choice("safe"), WHY, NOTE], policy="2/2")
    add_votes(team, {
        "Zoe": [{"safe": "yes", "why": "Kind!", "note": "My secret"}],
        "ann": [{"safe": "no", "why": "kind", "note": "It stays"}]})
    [task] = team.tasks()
    decision = {"action": "decide", "annotation": task["annotations"][0]["id"]}
    team.call("lead", "POST", f"/tasks/{task['id']}/adjudication", decision)
    post(team, "/versions")

    def exported(name: str) -> dict[str, bytes]:
        options = ["--project", team.project["name"], "--version", "v1", "--format", "jsonl", "--out", tmp_path / name]
        subprocess.run([quorum_binary(), "export", "--data", site.data, *options], check=True)
        return {path.name: path.read_bytes() for path in (tmp_path / name).rglob("*.jsonl")}

    before = exported("before")
    post(team, "/label-changes", action="rename", question="safe", labels=["yes"], to="fine", confirm=True)
    assert before and exported("after") == before
    subprocess.run([quorum_binary(), "erase", "--data", site.data, "--user", "Zoe", "--yes"], check=True)
    stored = "".join(sqlite3.connect(site.data / "quorum.sqlite").iterdump())
    assert "My secret" not in stored and "It stays" in stored
    assert json.loads(team.votes()[0][0]) == {"safe": "fine", "why": "Kind!"}


def chats(site) -> FormTeam:
    fields = [{"name": "text"}, {"name": "dialog", "type": "chat"}, {"name": "replies", "list": True}]
    rows = [
        {"text": f"Text {city}", "dialog": [{"role": "user", "content": f"To {city}ville"}], "replies": ["Go", reply]}
        for city, reply in [("Ada", 'Take the "night" train from the old harbour'), ("Bo", "Walk")]]
    scale = {"scale": {"lowest": 1, "highest": 10}}
    questions = [choice("safe"), STARS | scale, STARS | scale | {"name": "clarity", "each": "replies"}, WHY]
    team = FormTeam(site, questions, rows, fields, policy="2/2")
    add_votes(team, dict.fromkeys(PEOPLE[:2], [
        {"safe": "yes", "stars": 10, "clarity": [10, 2], "why": "Polite"},
        {"safe": "no", "stars": 9, "clarity": [3, 1], "why": "Curt"}]))
    add(team, "predictions", [{"safe": "yes"}, {"safe": "yes", "stars": 9}], model="m")
    return team


@pytest.mark.slow
def test_the_table_filters_sorts_searches_and_downloads_by_question(site_on_each_database):
    team = chats(site_on_each_database)
    first, second = (task["id"] for task in team.tasks())
    for expected, query in [
        ([second], {"question": "safe", "label": "no"}), ([first], {"question": "stars", "label": "10"}),
        ([second], {"question": "clarity", "label": "1"}), ([second, first], {"question": "stars", "sort": "label"}),
        ([second], {"differs_from_model": "m"}), ([], {"differs_from_model": "m", "question": "stars"}),
        ([first], {"q": "adaville night polite"}), ([], {"q": "content"}), ([], {"q": "user"}),
    ]:
        assert [task["id"] for task in get(team, "/task-search", **query)["tasks"]] == expected, query
    with pytest.raises(AssertionError, match="Name one of these questions"):
        get(team, "/task-search/download", label="no")
    found = post(team, "/lookups/text", text="Take the night train from the old harbour")
    assert [match["task"]["id"] for match in found["matches"]] == [first]
    label = {"safe": "no", "stars": 1, "clarity": [4, 5], "why": "Same"}
    post(team, "/task-actions", action="label", filter={"question": "safe", "label": "no"}, label=label)
    for layout in ("csv", "table"):
        url = f"{team.site.base}/api/v1{team.path}/task-search/download?format={layout}"
        request = urllib.request.Request(url, headers={"Authorization": f"Bearer {team.site.lead.token}"})
        with urllib.request.urlopen(request) as response:
            _, row = csv.DictReader(io.StringIO(response.read().decode("utf-8-sig")))
        assert [row[name] for name in ("text", "replies", *label)] == [
            "Text Bo", '["Go","Walk"]', "no", "1", "[4,5]", "Same"]


def test_tasks_are_similar_only_if_every_field_is(site_on_each_database):
    passage = "The parcel arrived on time, although it had rained for the whole week. " * 5
    rows = [{"text": passage, "query": query} for query in ("When did it come?", "when did it come", "Was it wet?")]
    team = FormTeam(site_on_each_database, [choice("safe")], rows)
    [group] = post(team, "/groups", basis="text")["groups"]
    assert len(get(team, f"/groups/{group}")["tasks"]) == 2


@pytest.mark.slow(release=True)
def test_the_pages_go_by_question(site, new_page):
    team, page = chats(site), new_page(site.base)
    log_in(page, "lead", f"{team.path}/quality")
    page.get_by_text("All figures").click()
    expect(page.get_by_role("group", name="Quality by question").locator("tbody tr")).to_have_count(4)
    expect(page.get_by_role("group", name="Models by question")).to_contain_text("1 of 2")
    assert faults_of(page) == []
    page.goto(f"{team.path}/settings#labels")
    page.locator("#new-labels").fill("unsure")
    page.locator("#add-form button").click()
    expect(page.locator("#current")).to_contain_text("unsure")
    page.goto(f"{team.path}/tasks")
    page.get_by_role("button", name="stars").click()
    expect(page.locator("tbody tr").first.locator(".cell-label")).to_have_text(["no", "9", "3 · 1", "Curt"])
    filter_by_label(page, "safe/yes")
    expect(page.locator("tbody .cell-label")).to_have_text(["yes", "10", "10 · 2", "Polite"])


@pytest.mark.slow
def test_comments_are_searched_on_request(site_on_each_database):
    team = FormTeam(site_on_each_database, [choice("safe"), NOTE], texts(3))
    add(
        team,
        "annotations",
        [{"safe": "yes", "note": note} for note in ("Very Odd text", "Fine", None)],
        annotator="ann",
    )
    ids = [task["id"] for task in team.tasks()]
    for words, expected in [("comment: text odd", ids[:1]), ("comment:", ids[:2]), ("comment:safe", []), ("odd", [])]:
        assert [task["id"] for task in get(team, "/task-search", q=words)["tasks"]] == expected, words
