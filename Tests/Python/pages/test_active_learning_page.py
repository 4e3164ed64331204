"""The Model page leads from one click to a learning curve, an offer and its acceptance."""

import pytest
from playwright.sync_api import expect

from support.active_learning import Desk, tickets
from support.browser import NARROW, WIDE, faults_of, log_in
from support.planning import sqlite_team  # noqa: F401

# ruff: noqa: F811


def open_model_page(new_page, desk: Desk, **options):
    page = new_page(desk.site.base, **options)
    log_in(page, "lead", f"/projects/{desk.id}/model")
    return page


@pytest.mark.slow
def test_the_built_in_model_learns_and_its_offer_is_accepted_without_a_label_and_undone(sqlite_team, new_page):
    desk = Desk(sqlite_team, tickets(800), model=None)
    page = open_model_page(new_page, desk, viewport=WIDE)
    expect(page.locator("h1")).to_contain_text("A model can help with the 800 open tasks.")
    expect(page.get_by_role("radio", name="The built-in model")).to_be_checked()
    page.get_by_role("button", name="Start learning").press("Enter")
    expect(page.locator("h1")).to_contain_text("to test the model")
    expect(page.locator("h1")).to_contain_text(f"Label about {3 * desk.sample['tasks']} more")
    page.get_by_role("button", name="Label these first").press("Enter")
    expect(page.locator("h1")).to_contain_text(f"Label {desk.sample['tasks'] + 100} more")
    expect(page.locator("#people-step")).to_contain_text("The rest come first")
    expect(page.get_by_role("button", name="Let the model label")).to_have_count(0)
    assert faults_of(page) == []

    page.goto("/")
    desk.call("PUT", "classifier", {"features": "words"})
    drawn = desk.complete_sample()
    desk.label([task for task in desk.tickets if task not in drawn][::2])
    desk.trained()
    page.goto(f"/projects/{desk.id}/model")
    expect(page.locator("h1")).to_contain_text("The model can label")
    page.get_by_text("Would more labels help?").click()
    expect(page.get_by_role("img", name="Accuracy on the sample")).to_be_visible()
    history = desk.call("GET", "offers")
    offer = max(reversed(history["offers"]), key=lambda each: each["tasks"])
    assert faults_of(page) == []
    with page.expect_response("**/offer-choices"):
        page.reload()
    page.locator("#offer").get_by_role("radio").last.check()
    expect(page.locator("h1")).to_contain_text(f"no more than {offer['max_errors']}.")
    assert desk.call("GET", "offers") == history and history["looks"] == 1

    page.get_by_role("checkbox", name="billing").uncheck()
    wanted = sum(entry["tasks"] for entry in offer["labels"] if entry["label"] != "billing")
    expect(page.locator("h1")).to_contain_text(f"no more than {min(wanted, offer['max_errors'])}.")
    page.get_by_role("button", name=f"Let the model label {wanted} tasks").press("Enter")
    expect(page.locator("h1")).to_contain_text("has labeled its share")
    assert desk.call("GET", "acceptances")["acceptances"][0]["accepted"] == wanted
    page.get_by_role("button", name="Undo").click()
    expect(page.locator("h1")).to_contain_text("The model can label")


@pytest.mark.slow
def test_the_stated_number_of_labels_starts_the_training_which_the_page_shows(sqlite_team, new_page):
    desk = Desk(sqlite_team, tickets(200), model=None)
    desk.call("PUT", "classifier", {"features": "words"})
    desk.call("PUT", "sample", {"comes_first": True})
    page = open_model_page(new_page, desk)
    needed = desk.sample["tasks"] + 100
    expect(page.locator("h1")).to_contain_text(f"Label {needed} more tasks")
    drawn = desk.complete_sample()
    desk.label([task for task in desk.tickets if task not in drawn][:needed - len(drawn) - 1])
    page.reload()
    expect(page.locator("h1")).to_contain_text("Label 1 more task")
    expect(page.get_by_role("progressbar", name="It has 99 of the 100 labels")).to_be_visible()

    # A real training may end before the page looks.
    status = desk.call("GET", "classifier")
    status["classifier"] |= {"is_training": True, "labels": 100, "missing_labels": 0}
    page.route("**/classifier", lambda route: route.fulfill(json=status))
    page.reload()
    expect(page.locator("h1")).to_contain_text("The model is learning from 100 labels.")
    expect(page.get_by_role("progressbar", name="Training is in progress")).to_be_visible()
    status["classifier"]["progress"] = 0.4
    expect(page.get_by_role("progressbar", name="It has read")).to_have_attribute("value", "0.4")
    desk.serve(1)
    assert desk.trained()["model"] is not None


@pytest.mark.slow
def test_imported_suggestions_do_not_displace_the_built_in_model(sqlite_team, new_page):
    desk = Desk(sqlite_team, tickets(200), model=None)
    rows = [{"task": task, "label": ticket.guess} for task, ticket in desk.tickets.items()]
    desk.send(rows, "imported", {"as": "predictions", "model": "imported"})
    page = open_model_page(new_page, desk)
    expect(page.get_by_role("button", name="Draw a sample")).to_be_visible()
    expect(page.get_by_role("radio", name="The built-in model")).to_be_checked()
    expect(page.locator("#judge-fold summary")).to_contain_text("not corrected")


def test_a_project_that_is_too_small_for_the_built_in_model_says_so(sqlite_team, new_page):
    desk = Desk(sqlite_team, tickets(60), model=None)
    desk.call("PUT", "classifier", {"features": "words"})
    page = open_model_page(new_page, desk)
    expect(page.locator("h1")).to_contain_text(f"Add at least {100 - 60 + desk.sample['tasks']} more.")


@pytest.mark.slow(release=True)
def test_a_newer_model_is_vouched_for_in_arabic_on_a_phone(sqlite_team, new_page):
    desk = Desk(sqlite_team, tickets(600), model=None)
    desk.call("PUT", "sample", {})
    desk.complete_sample()
    rows = [{"task": task, "label": ticket.guess, "score": ticket.score} for task, ticket in desk.tickets.items()]
    desk.send(rows, "late", {"as": "predictions", "model": "<b>late</b>"})
    page = open_model_page(new_page, desk, viewport=NARROW, locale="ar", color_scheme="dark")
    page.expected.append("409")
    page.locator("#learning-fold > summary").click()
    ask = page.locator("#model-test button")
    ask.click()
    expect(page.locator("#model-test [role=alert]")).to_contain_text("<b>late</b>")

    page.locator("[name=independent]").check()
    ask.click()
    expect(page.locator("#offer table")).to_be_visible()
    expect(page.locator("#budget-standing")).to_be_visible()
    assert desk.call("GET", "offers")["offers"][0]["is_declared"] and faults_of(page) == []


@pytest.mark.slow(release=True)
def test_an_empty_project_is_told_to_add_tasks(site, new_page):
    project = site.create_project("Empty", kind="classification", labels=["a", "b"])
    page = new_page(site.base, viewport=NARROW)
    log_in(page, "lead", f"/projects/{project['id']}/model")
    expect(page.locator("#connect")).to_contain_text("needs more tasks")
    site.lead.call("PUT", f"/api/v1/projects/{project['id']}/sample", {})
    page.reload()
    expect(page.locator("h1")).to_contain_text("The sample is empty.")
    assert faults_of(page) == []


@pytest.mark.slow
def test_the_pages_list_the_tasks_that_cost_the_bound_and_the_test_split(sqlite_team, new_page):
    desk = Desk(sqlite_team, tickets(300, lambda *_: 0))
    desk.call("PUT", "sample", {})
    drawn = desk.complete_sample()
    desk.accept(desk.offer(0.1))
    desk.call("POST", "task-actions", {"action": "label", "label": "refund", "tasks": drawn[:8]})
    desk.call("POST", "task-actions", {"action": "discard", "tasks": drawn[-3:]})
    sqlite_team.lead.call("POST", f"/api/v1/tasks/{drawn[10]}/flags", {"reason": "private"})
    other = max(desk.tickets.keys() - drawn)
    desk.call("POST", "split-ties", {"sets": [[drawn[20], other]]})
    desk.call("POST", "versions", {})

    page = open_model_page(new_page, desk, viewport=WIDE)
    expect(page.locator("h1")).to_contain_text("no longer holds")
    expect(page.locator("#sample")).to_contain_text("Flagged as private: 1")
    assert faults_of(page) == []
    page.goto(f"{sqlite_team.base}/projects/{desk.id}/export#v1")
    expect(page.get_by_role("dialog", name="Version v1")).to_contain_text("1 task was left out")
    assert faults_of(page) == []
    page.get_by_role("listitem").filter(has_text="Discarded: 3").get_by_role("link", name="Show them").click()
    expect(page.get_by_text(desk.tickets[drawn[-1]].text)).to_be_visible()
