"""Finding the labels that omit what a quorum has marked, and reopening their tasks."""

from playwright.sync_api import expect

from support.browser import log_in
from support.desk import Team
from support.form_pages import check_look
from support.forms import PEOPLE
from support.omitted_marks import LABELS, TEXT, THREE_LABELS, import_answers


def bare_team(site, kind: str, answers: list, policy: str = "2/3") -> Team:
    team = Team(site, PEOPLE, 0, policy, kind=kind, labels=LABELS)
    team.import_table(f"text\n{TEXT}\n")
    import_answers(team, [answers])
    return team


def test_tasks_are_filtered_by_omissions_and_reopened(site, new_page):
    team = bare_team(site, "span", [THREE_LABELS[0]], "1/1")
    team.change({"policy": "2/3"})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/tasks")
    page.get_by_role("button", name="Filter").click()
    page.get_by_label("Omissions in the label").select_option("false")
    page.get_by_role("button", name="Apply").click()
    expect(page.locator("#chips")).to_contain_text("Omits nothing that a quorum marked")
    page.locator("td.cell-select input").check()
    check_look(page, "reopen")
    page.get_by_role("button", name="Reopen").click()
    expect(page.get_by_text("1 task is reopened")).to_be_visible()
    assert team.tasks()[0]["state"] == "open"
    page.get_by_role("button", name="Undo").click()
    expect(page.get_by_text("Undone for 1 task")).to_be_visible()
    assert team.tasks()[0]["state"] == "settled"
