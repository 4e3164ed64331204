"""A reviewer settles similar tasks in a real browser."""

import json
import re

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.forms import FormTeam, choice
from support.review import Project

TEXTS = ["The food was cold and the waiter rude.", "The food was cold and the waiter rude!",
         "the food was cold and the waiters rude",
         "We will come back.", "We will come back", "Nothing else is like this one."]


def reviews(site) -> Project:
    """Each task has one of the two answers that it needs."""
    project = Project.create(site.lead)
    project.import_answers(dict.fromkeys(TEXTS, "a"))
    return project


def open_first_group(site, new_page, project: Project):
    project.call("POST", "/groups", {"basis": "text"})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/review?show=similar")
    page.get_by_role("button", name="Open the first").click()
    expect(page.locator(".member")).to_have_count(3)
    return page


def choose(page, name: str) -> None:
    page.get_by_role("button", name="More actions").click()
    page.get_by_role("button", name=name).click()


def labels(project: Project) -> list[str | None]:
    return [task["consensus"] and task["consensus"]["label"] for task in project.tasks()]


@pytest.mark.slow
def test_the_ticked_tasks_get_one_label_in_one_step(site, new_page):
    project, page = reviews(site), new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/review?show=similar")
    page.locator("#pane").get_by_role("button", name="Find similar tasks").click()
    page.get_by_role("button", name="Search").click()
    expect(page.get_by_text("2 new groups")).to_be_visible()
    rows, members, toast = page.locator("#inbox a"), page.locator(".member"), page.locator(".toast")
    rows.first.click()
    expect(page).to_have_url(re.compile(r"&group=\d+$"))
    expect(members.locator("mark")).to_have_text(["rude!", "the", "waiters", "rude"])

    # The label is not preselected, although all answers agree.
    page.get_by_role("button", name="Label 3 tasks").click()
    expect(page.get_by_text("Choose or write the label")).to_be_visible()

    # What was entered survives Later and a reload.
    members.last.get_by_role("checkbox").uncheck()
    page.keyboard.press("2")
    page.get_by_label("Note").fill("All complaints.")
    page.get_by_role("button", name="Later").click()
    expect(members).to_have_count(2)
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    rows.first.click()
    expect(page.get_by_label("Note")).to_have_value("All complaints.")
    page.get_by_role("button", name="Label 2 tasks").click()
    expect(toast).to_contain_text("labeled: b")
    assert labels(project) == ["b"] * 2 + [None] * 4
    assert project.call("GET", "/group-acts")["acts"][0]["note"] == "All complaints."

    # A settled group can still be read, and one undo takes back the whole step.
    page.get_by_label("State").select_option("Settled")
    rows.click()
    expect(page.get_by_role("heading", name="These 2 tasks are settled.")).to_be_visible()
    page.keyboard.press("Alt+z")
    expect(toast).to_contain_text("is as it was")
    expect(members).to_have_count(3)
    assert labels(project) == [None] * 6


@pytest.mark.slow
def test_groups_are_split_merged_and_dissolved_and_the_history_undoes_that(site, new_page):
    page = open_first_group(site, new_page, reviews(site))
    rows, members, toast = page.locator("#inbox a"), page.locator(".member"), page.locator(".toast")
    choose(page, "Merge with other groups")
    page.get_by_role("dialog").get_by_label("We will come back").check()
    page.get_by_role("button", name="Merge", exact=True).click()
    expect(members).to_have_count(5)
    expect(rows).to_have_count(1)

    choose(page, "Untick all")
    members.first.get_by_role("checkbox").check()
    choose(page, "Make the unticked tasks a new group")
    expect(toast).to_contain_text("4 tasks split off")
    expect(rows).to_contain_text(["1 task", "4 similar tasks"])
    page.get_by_role("button", name="They differ").click()
    expect(members).to_have_count(4)
    members.first.get_by_role("checkbox").uncheck()
    choose(page, "Remove the unticked tasks")
    expect(members).to_have_count(3)
    choose(page, "Confirm the group")
    expect(toast).to_contain_text("is confirmed")

    # The removal came before the confirmation, so it has to wait for its undo.
    page.get_by_role("button", name="History").click()
    history = page.get_by_role("dialog").get_by_role("listitem")
    expect(history).to_contain_text(["confirmed", "removed", "dissolved", "split off", "merged"])
    expect(history.nth(1).get_by_role("button")).to_have_count(0)
    history.nth(2).get_by_role("button", name="Undo").click()
    expect(members).to_have_count(1)


def test_a_group_that_somebody_else_changed_is_shown_again_and_not_labeled(site, new_page):
    project = reviews(site)
    page = open_first_group(site, new_page, project)
    group = project.call("GET", "/groups")["groups"][0]["group"]
    removal = {"action": "remove", "revision": group["revision"], "tasks": [project.tasks()[2]["id"]]}
    project.call("POST", f"/groups/{group['id']}/acts", removal)
    page.expected.append("409")
    page.keyboard.press("2")
    page.keyboard.press("Control+Enter")
    expect(page.get_by_role("alert")).to_contain_text("This group has changed")
    assert labels(project) == [None] * 6
    page.get_by_role("button", name="Label 2 tasks").click()
    expect(page.locator(".toast")).to_contain_text("labeled: b")


@pytest.mark.slow
def test_a_group_that_needs_a_second_reviewer_is_not_opened_again(site, new_page):
    project = Project.create(site.lead, adjudication={"experts": 2})
    project.import_answers(dict.fromkeys(TEXTS[:3], "ab"))
    page = open_first_group(site, new_page, project)
    page.keyboard.press("3")
    page.keyboard.press("Control+Enter")
    expect(page.locator(".toast")).to_contain_text("3 tasks of group")
    expect(page.locator("#pane .empty")).to_be_visible()
    assert labels(project) == [None] * 3


@pytest.mark.slow
def test_a_group_gets_an_answer_to_every_question_of_a_form(site, new_page):
    rows = [{"id": number, "text": text} for number, text in enumerate(TEXTS[:3])]
    team = FormTeam(site, [choice("safe"), choice("kind")], rows, [{"name": "text"}])
    page = open_first_group(site, new_page, Project(site.lead, team.project["id"], team.project["name"]))
    members = page.locator(".member")
    members.last.get_by_role("checkbox").uncheck()
    for key in ("1", "2", "Control+Enter"):
        page.keyboard.press(key)
    expect(page.locator(".toast")).to_contain_text("2 tasks of group")
    answers = [task["consensus"] and json.loads(task["consensus"]["label"]) for task in team.tasks()]
    assert answers == [{"safe": "yes", "kind": "no"}] * 2 + [None]


@pytest.mark.slow(release=True)
def test_recordings_with_the_same_answer_are_heard_and_get_one_transcript(site, new_page):
    created = site.create_project("Same words", policy="2/2")
    site.upload_speech(created)
    project = Project(site.lead, created["id"], created["name"])
    tasks = [task["id"] for task in project.tasks()[:2]]
    project.import_rows("annotations", [{"task": task, "annotator": "mate", "label": "hold on"} for task in tasks])
    project.call("POST", "/groups", {"basis": "answer"})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/review?show=similar")
    expect(page.locator("#inbox a")).to_contain_text("2 similar tasks")
    expect(page.get_by_text("hold on")).to_have_count(0)
    page.locator("#inbox a").click()
    with page.expect_request(f"**/tasks/{tasks[1]}/audio*"):
        page.get_by_role("button", name="Listen").last.click()
    assert faults_of(page) == []
    page.locator("#transcript").fill("hold her")
    page.get_by_role("button", name="Label 2 tasks").click()
    expect(page.locator(".toast")).to_contain_text("labeled: hold her")
    assert labels(project)[:2] == ["hold her"] * 2
