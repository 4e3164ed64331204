"""Review starts from the parts that have a quorum, and shows the disputed ones."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.desk import Team
from support.form_pages import check_look, press, slot
from support.forms import PEOPLE, FormTeam, choice
from support.omitted_marks import LABELS, LINKS, NAMES, TEXT, THREE_LABELS, import_answers, link


def review(new_page, team: Team):
    page = new_page(team.site.base)
    log_in(page, "lead", f"/adjudicate/{team.id}")
    return page


def decide(page, team: Team):
    with page.expect_response("**/adjudication"):
        press(page, "Control+Enter")
    return json.loads(team.tasks()[0]["consensus"]["label"])


def bare_team(site, kind: str, answers: list, policy: str = "2/3") -> Team:
    team = Team(site, PEOPLE, 0, policy, kind=kind, labels=LABELS)
    team.import_table(f"text\n{TEXT}\n")
    import_answers(team, [answers])
    return team


def test_the_disputed_name_is_added_to_the_agreed_ones(site, new_page):
    team = FormTeam(site, [NAMES, choice("known", each="names"), LINKS], [{"text": TEXT}])
    team.vote(*({"names": own, "known": ["yes", "yes", "no"], "links": [link(0, 2)]} for own in THREE_LABELS))
    page = review(new_page, team)
    expect(page.locator(".marked-text .tagged")).to_have_text(["Ada", "Oslo"])
    expect(page.locator(".marked-text .disputed")).to_have_text(["Jordan Lake"])
    check_look(page, "disputed-spans")
    for name in ("person", "firm"):
        page.get_by_role("group", name="Disputed").get_by_role("button", name=name).click()
    expect(page.locator(".marked-text .disputed")).to_have_count(0)
    slot(page, "known", 1).get_by_role("radio", name="yes").check()
    assert decide(page, team) == {"names": THREE_LABELS[1], "known": ["yes", "yes", "no"], "links": [link(0, 2)]}


def test_a_disputed_name_brings_its_relations_that_have_a_quorum(site, new_page):
    team = FormTeam(site, [NAMES, LINKS], [{"text": TEXT}])
    answers = [{"names": own, "links": [link(0, 1), link(0, 2)]} for own in THREE_LABELS]
    answers[0]["links"].append(link(1, 2))
    team.vote(*answers)
    page = review(new_page, team)
    page.get_by_role("group", name="Disputed").get_by_role("button", name="firm").click()
    assert decide(page, team)["links"] == [link(0, 1), link(0, 2)]


@pytest.mark.slow
def test_a_disputed_name_is_labeled_by_keyboard_without_a_form(site, new_page):
    team = bare_team(site, "span", THREE_LABELS)
    page = review(new_page, team)
    expect(page.locator(".marked-text .disputed")).to_have_text(["Jordan Lake"])
    check_look(page, "disputed-spans-bare")
    page.locator(".marked-text").focus()
    press(page, "ArrowRight ArrowRight ArrowRight 3")
    assert decide(page, team) == THREE_LABELS[2]


@pytest.mark.slow
def test_the_disputed_relations_are_listed(site, new_page):
    team = FormTeam(site, [NAMES, LINKS], [{"text": TEXT}])
    team.vote(*({"names": THREE_LABELS[0], "links": [link(0, 1, own), link(0, 2)]} for own in LINKS["labels"]))
    page = review(new_page, team)
    expect(slot(page, "links").locator(".disputed-part")).to_contain_text(LINKS["labels"])
    check_look(page, "disputed-relations")
    assert decide(page, team)["links"] == [link(0, 2)]


@pytest.mark.slow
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
