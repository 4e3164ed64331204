"""An expert settles similar tasks in a real browser."""

import re

from playwright.sync_api import expect

from support.browser import log_in
from support.review import Project

TEXTS = ["The food was cold and the waiter rude.", "The food was cold and the waiter rude!",
         "the food was cold and the waiters rude",
         "We will come back.", "We will come back", "Nothing else is like this one."]


def reviews(site) -> Project:
    """Each task has one of the two answers that it needs."""
    project = Project.create(site.lead)
    project.import_answers(dict.fromkeys(TEXTS, "a"))
    return project


def open_groups(site, new_page, address: str):
    page = new_page(site.base)
    log_in(page, "lead", address)
    page.get_by_role("button", name="Show the groups").click()
    return page


def test_an_expert_is_warned_before_any_answer_is_loaded(site, new_page):
    project = reviews(site)
    project.call("POST", "/groups", {"basis": "text"})
    page = new_page(site.base)
    requests = []
    page.on("request", lambda request: requests.append(request.url))
    log_in(page, "lead", f"/groups/{project.id}")
    expect(page.get_by_text("you will not get that task for labeling")).to_be_visible()
    assert [url for url in requests if f"/projects/{project.id}/group" in url] == []
    page.get_by_role("button", name="Show the groups").click()
    page.reload()
    expect(page.locator(".group-row")).to_have_count(2)


def test_an_expert_settles_similar_tasks(site, new_page):
    project = reviews(site)
    page = open_groups(site, new_page, f"/groups/{project.id}")
    expect(page.get_by_text("No groups to show")).to_be_visible()
    page.get_by_role("button", name="Look for groups").click()
    expect(page.get_by_text("2 new groups")).to_be_visible()
    rows, members, toast = page.locator(".group-row"), page.locator(".member"), page.locator(".toast")

    # A group has an address, and its differences are marked.
    rows.first.click()
    expect(page).to_have_url(re.compile(r"\?group=\d+$"))
    page.go_back()
    expect(rows.first).to_be_visible()
    page.go_forward()
    page.reload()
    expect(members.locator("mark")).to_have_text(["rude!", "the", "waiters", "rude"])

    # No task is selected at first. One that does not belong is taken out, and comes back.
    selected = members.locator("input:checked")
    expect(selected).to_have_count(0)
    page.get_by_label("Select all").check()
    expect(selected).to_have_count(3)
    expect(page.get_by_role("button", name="Remove selected")).to_be_disabled()
    for index in (0, 1):
        members.nth(index).get_by_role("checkbox").uncheck()
    page.get_by_role("button", name="Remove selected").click()
    expect(toast).to_contain_text("1 task removed from group")
    expect(members).to_have_count(2)
    toast.get_by_role("button", name="Undo").click()
    expect(members).to_have_count(3)

    # The label is not preselected, although all answers agree.
    settle = page.get_by_role("button", name="Label the group")
    expect(settle).to_be_hidden()
    page.get_by_role("button", name="Confirm the group").click()
    settle.click()
    expect(page.get_by_text("Choose or write the label")).to_be_visible()

    # Unsaved work is asked about, and survives a reload.
    page.keyboard.press("2")
    page.get_by_label("Note").fill("All complaints.")
    page.get_by_role("link", name="All groups").click()
    page.get_by_role("dialog", name="Discard your changes?").get_by_role("button", name="Cancel").click()
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(page.get_by_label("Note")).to_have_value("All complaints.")
    settle.click()
    expect(toast).to_contain_text("labeled: b")
    assert [task["consensus"] and task["consensus"]["label"] for task in project.tasks()] == ["b"] * 3 + [None] * 3

    page.keyboard.press("Alt+z")
    expect(toast).to_contain_text("is as it was")
    assert {task["state"] for task in project.tasks()} == {"open"}
    page.get_by_role("button", name="Confirmed", exact=True).click()
    expect(rows).to_have_count(1)
    rows.first.click()
    page.get_by_role("button", name="Merge with other groups").click()
    page.get_by_role("dialog").get_by_label("We will come back").check()
    page.get_by_role("button", name="Merge", exact=True).click()
    expect(members).to_have_count(5)
    # The merge depends on the confirmation, so only the merge offers an Undo.
    page.locator("#history summary").click()
    history = page.locator("#actions")
    expect(history.get_by_role("listitem").first.get_by_role("button", name="Undo")).to_be_visible()
    expect(history.get_by_role("button", name="Undo")).to_have_count(1)
