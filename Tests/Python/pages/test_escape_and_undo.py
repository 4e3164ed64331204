"""Esc never throws work away, an Undo that is shown works, and text keeps its keys."""

import pytest
from playwright.sync_api import expect

from support.answer_inputs import answers, open_desk, press, text_project
from support.browser import log_in
from support.review import Project
from support.server import PASSWORD

TEXTS = [f"Text {number}" for number in range(24)]
PETS = {"kind": "classification", "labels": ["cat", "dog"]}


@pytest.fixture(scope="module", autouse=True)
def annotator(site):
    site.add_annotator("ann")


@pytest.fixture(scope="module")
def speech(site):
    project = site.create_project("Speech")
    site.upload_speech(project)
    return project


@pytest.mark.slow
def test_escape_asks_before_it_skips_a_begun_answer_and_only_closes_a_menu(site, new_page, speech):
    page = open_desk(new_page(site.base), speech, "ann")
    task = page.locator("#answer-form").get_attribute("data-task")
    page.locator("#player [popovertarget]").click()
    press(page, "Escape")
    expect(page.locator(".player-menu")).to_be_hidden()
    expect(page.locator("#answer-form")).to_have_attribute("data-task", task)
    page.locator("#transcript").fill("four seven")
    press(page, "Escape", "Escape")
    expect(page.get_by_role("dialog", name="Skip this task?")).to_be_visible()
    press(page, "Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)
    press(page, "/")
    expect(page.locator("#transcript")).to_be_focused()
    expect(page.locator("#transcript")).to_have_value("four seven")
    press(page, "Escape", "Escape", "Shift+Tab", "Enter")
    expect(page.locator("#answer-form")).not_to_have_attribute("data-task", task)


@pytest.mark.slow
def test_ctrl_and_arrows_move_by_word_in_a_transcript(site, new_page, speech):
    page = open_desk(new_page(site.base), speech, "lead")
    page.keyboard.type("one three")
    press(page, "Control+ArrowLeft")
    page.keyboard.type("two ")
    press(page, "Control+ArrowRight")
    page.keyboard.type("!")
    expect(page.locator("#transcript")).to_have_value("one two three!")


@pytest.mark.slow
@pytest.mark.parametrize("address, button", [
    ("settings#labels", "Rename cat"), ("people", "Invite"),
    pytest.param("settings", "Copy", marks=pytest.mark.slow(release=True)),
    pytest.param("people#allocations", "Reserve", marks=pytest.mark.slow(release=True))])
def test_no_number_of_escapes_closes_a_dialog_with_something_typed(site, new_page, address, button):
    project = text_project(site, f"Dialog of {address}", TEXTS, **PETS)
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}/{address}")
    page.get_by_role("button", name=button).first.click()
    dialog = page.locator("dialog[open]").first
    expect(dialog).to_be_visible()
    press(page, "Escape")
    expect(dialog).to_have_count(0)
    page.get_by_role("button", name=button).first.click()
    field = dialog.locator("input.input:is([type=text], [type=number], :not([type])):visible").first
    field.fill("17")
    press(page, *["Escape"] * 7)
    expect(field).to_have_value("17")
    page.get_by_role("button", name="Discard changes").click()
    expect(dialog).to_have_count(0)


@pytest.mark.slow
def test_the_undo_of_a_skip_still_works_after_the_next_answer(site, new_page):
    project = text_project(site, "Skips", TEXTS, **PETS)
    page = open_desk(new_page(site.base), project, "ann")
    press(page, "Escape", "1")
    expect(page.locator(".passage")).to_have_text("Text 2")
    page.get_by_role("button", name="Undo", exact=True).click()
    expect(page.locator(".passage")).to_have_text("Text 0")
    press(page, "2")
    assert answers(site, project, 2) == ["dog", "cat"]


@pytest.mark.slow
def test_the_desk_offers_no_undo_for_a_flag_and_a_correction_for_a_frozen_answer(site, new_page):
    project = text_project(site, "Final", TEXTS, **PETS)
    page = open_desk(new_page(site.base), project, "ann")
    press(page, "Alt+f", "2", "Enter")
    expect(page.locator(".toast")).to_contain_text("Flagged")
    assert page.locator(".toast button").count() == 0
    press(page, "1")
    expect(page.locator("#undo")).to_be_visible()
    answers(site, project, 1)
    site.lead.call("POST", f"/api/v1/projects/{project['id']}/versions", {})
    page.reload()
    expect(page.locator("#own-answers li")).to_have_count(1)
    page.locator("#undo").click()
    with page.expect_response("**/annotation"):
        press(page, "2")
    assert answers(site, project, 1) == ["dog"]


def test_a_decision_that_was_corrected_since_has_no_undo(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "ab"})
    path = f"/api/v1/tasks/{project.tasks()[0]['id']}"
    site.lead.call("POST", f"{path}/adjudication", {"action": "decide", "label": "a"})
    site.lead.call("POST", f"{path}/corrections", {"label": "b", "replaces": "a"})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/review?show=contested")
    page.get_by_role("button", name="Your decisions").click()
    entries = page.get_by_role("dialog").get_by_role("listitem")
    expect(entries).to_have_count(2)
    assert [entry.get_by_role("button", name="Undo").count() for entry in entries.all()] == [1, 0]


@pytest.mark.slow
@pytest.mark.parametrize("links_to_open_task", [False, True])
def test_the_page_of_contested_tasks_marks_only_what_it_shows_as_seen(site, new_page, links_to_open_task):
    name = f"expert-{links_to_open_task}"
    site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})
    project = Project.create(site.lead, [name])
    project.import_answers({"open text": "a"} | {f"text {number}": "ab" for number in range(4)})
    ids = [task["id"] for task in project.tasks()]
    page = new_page(site.base)
    link = f"&task={ids[0]}" if links_to_open_task else ""
    log_in(page, name, f"/projects/{project.id}/review?show=contested{link}")
    expect(page.locator(".passage")).to_have_text("text 0")
    for task in ids[1:]:
        site.lead.call("POST", f"/api/v1/tasks/{task}/adjudication", {"action": "more_votes", "votes": 1})
    assert project.call("GET", "/tasks-left", by=site.visitor.log_in(name))["min"] == len(ids) - 1
