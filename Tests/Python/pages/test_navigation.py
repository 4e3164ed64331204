"""The frame of a project, the manual, and the ways through a team's work."""

import re
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, go_to, log_in, more_actions, start_session
from support.desk import Team
from support.form_pages import check_look
from support.forms import FormTeam, choice
from support.server import PASSWORD


@pytest.mark.slow
def test_team_matters_show_once_there_is_a_team(site, new_page):
    team = Team(site, ["ann", "bob"], 4)
    team.answer("ann", "cat")
    alone = site.lead.call("POST", "/api/v1/projects", {"name": "Mine", "kind": "transcription", "policy": "1/1"})
    page = new_page(site.base)
    log_in(page, "lead", "/")
    expect(page.get_by_text("1 of 4 settled")).to_be_visible()
    page.get_by_role("link", name=alone["name"]).click()
    places = page.get_by_role("navigation", name="Project").get_by_role("link")
    expect(places).to_have_text(["Overview", "Tasks", "Model", "Export", "Settings"])
    page.get_by_role("button", name="Mine").click()
    page.get_by_role("link", name=team.project["name"]).click()
    expect(places).to_have_text(["Overview", "Tasks4", "Review", "Quality", "Model", "Export", "Settings"])
    go_to(page, "Quality")


@pytest.mark.slow
def test_a_lead_of_a_text_project_has_ten_pages(site, new_page):
    team = Team(site, ["ann", "bob"], 2)
    page = new_page(site.base)
    log_in(page, "lead", team.path)
    places = page.get_by_role("navigation", name="Project").get_by_role("link")
    expect(places).to_have_count(7)
    addresses = "links => links.map(link => link.href)"
    pages = set(places.evaluate_all(addresses))
    for place in list(pages):
        page.goto(place)
        expect(page.locator("#help")).to_be_visible()
        pages |= set(page.locator("main > .subnav a, [data-takes-tabs] > .subnav a").evaluate_all(addresses))
    own = ["", "/tasks", "/sources", "/review", "/quality", "/model", "/export", "/settings", "/people"]
    expected = {team.path + name for name in own} | {f"/webhooks/{team.project['id']}"}
    assert {urlsplit(address).path for address in pages} == expected


@pytest.mark.slow
def test_an_anchor_opens_its_folded_section(site, new_page):
    team = Team(site, ["ann", "bob"], 2)
    page = new_page(site.base)
    start_session(page, "lead")
    anchors = {"sources": "storage", "settings": "labels", "people": "allocations", "model": "compare"}
    for name, anchor in anchors.items():
        page.goto(f"{team.path}/{name}#{anchor}")
        expect(page.locator(f"details#{anchor}[open] > summary")).to_be_in_viewport()


def test_a_folded_section_asks_for_nothing_until_it_is_opened(site, new_page):
    team = Team(site, ["ann"], 2)
    page = new_page(site.base)
    requests = []
    page.on("request", lambda request: requests.append(request.url))
    log_in(page, "lead", f"{team.path}/people")
    expect(page.locator("#members")).to_contain_text("ann")
    assert not [url for url in requests if url.endswith(("/skills", "/allocations"))]
    page.get_by_role("heading", name="Who does what").click()
    expect(page.get_by_label("Skills of ann")).to_be_visible()
    page.reload()
    expect(page.get_by_label("Skills of ann")).to_be_in_viewport()


@pytest.mark.slow
def test_help_leads_into_the_manual(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{Team(site, [], 0).path}/people")
    expect(page.locator("#project-name")).to_be_visible()
    page.get_by_role("button", name="Help").click()
    page.goto(page.get_by_role("link", name="About this page").get_attribute("href"))
    expect(page.get_by_role("heading", level=1)).to_have_text("Inviting people")
    assert faults_of(page) == []
    page.get_by_role("link", name="role", exact=True).click()
    expect(page.locator("#roles")).to_be_in_viewport()
    page.get_by_role("button", name="Help").click()
    page.goto(page.get_by_role("link", name="Manual", exact=True).get_attribute("href"))
    expect(page.locator("#text").get_by_role("heading", level=1)).to_be_visible()


@pytest.mark.slow
def test_somebody_who_uses_a_team_link_waits_for_approval(site, new_page):
    team = Team(site, [], 1)
    lead, guest = new_page(site.base), new_page(site.base)
    log_in(lead, "lead", f"{team.path}/people")
    lead.get_by_role("button", name="Invite somebody").click()
    lead.get_by_label("How many people").fill("3")
    lead.get_by_role("button", name="Create link").click()
    guest.expected.append("401")
    guest.goto(lead.locator("code.secret").inner_text())
    guest.get_by_label("Name").fill("newcomer")
    guest.get_by_label("Password").fill(PASSWORD)
    guest.get_by_role("button", name="Create an account and join").click()
    expect(guest.get_by_text("You have asked to join")).to_be_visible()
    lead.get_by_role("button", name="Approve: newcomer").click()
    expect(lead.get_by_text("Team link, 2 uses left")).to_be_visible()
    expect(guest.get_by_role("link", name="Start labeling")).to_be_visible()


@pytest.mark.slow(release=True)
def test_an_untouched_invitation_closes_and_everybody_who_waits_is_approved_at_once(site, new_page):
    team = Team(site, [], 1)
    token = team.call("lead", "POST", f"{team.path}/invitations", {"role": "annotator", "uses": 3})["token"]
    for name in ("ines", "omar"):
        guest = new_page(site.base)
        guest.expected.append("401")
        guest.goto(f"/invitation#{token}")
        guest.get_by_label("Name").fill(name)
        guest.get_by_label("Password").fill(PASSWORD)
        guest.get_by_role("button", name="Create an account and join").click()
        expect(guest.get_by_text("You have asked to join")).to_be_visible()
    lead = new_page(site.base)
    log_in(lead, "lead", f"{team.path}/people#team")
    lead.get_by_role("button", name="Cancel").click()
    expect(lead.get_by_role("dialog")).to_have_count(0)
    expect(lead.locator("#headline")).to_contain_text("2 people are waiting for your approval.")
    lead.get_by_role("button", name="Approve all").click()
    for name in ("ines", "omar"):
        expect(lead.locator("#members")).to_contain_text(name)


@pytest.mark.slow(release=True)
def test_a_help_tip_opens_and_closes_by_keyboard(site, new_page):
    team = Team(site, ["ann"], 2)
    team.answer("ann", "cat")
    page = new_page(site.base)
    log_in(page, "lead", team.path)
    page.get_by_role("button", name="What “Settled” means").press("Enter")
    meaning = page.get_by_text("A settled task has its label.")
    expect(meaning).to_be_in_viewport()
    page.keyboard.press("Escape")
    expect(meaning).to_be_hidden()


@pytest.mark.slow
def test_a_reviewer_steps_through_the_filtered_tasks_by_keyboard(site, new_page):
    team = Team(site, ["ann"], 4)
    for label in ("cat", "dog", "cat", "cat"):
        team.answer("ann", label)
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/tasks?label=cat")
    more_actions(page, "Review one by one")
    dialog = page.get_by_role("dialog")
    for index, key in [(0, "2"), (2, "Alt+PageDown"), (3, "2")]:
        expect(dialog).to_contain_text(re.compile(rf"task {index + 1}\."))
        expect(dialog.locator(".label-choice:has(.dots)").get_by_role("radio")).to_have_value("cat")
        page.keyboard.press(key)
    expect(dialog).to_have_count(0)
    assert [task["consensus"]["label"] for task in team.tasks()] == ["dog", "dog", "cat", "dog"]


@pytest.mark.slow
def test_review_lists_the_contested_tasks_and_its_filter_narrows_the_queue(site, new_page):
    questions = [choice("safe", title="Is it safe?"), choice("kind", title="Is it kind?")]
    chats = [{"chat": [{"role": "user", "content": text} for text in ("Hello", f"Text {n}")]} for n in range(3)]
    team = FormTeam(site, questions, chats, [{"name": "chat", "type": "chat"}], policy="2/2")
    for differing in ("safe", "kind", "safe"):
        team.answer("ann", {"safe": "yes", "kind": "yes"})
        team.answer("bob", {"safe": "yes", "kind": "yes", differing: "no"})
    page = new_page(site.base)
    log_in(page, "lead", team.path)
    go_to(page, "Review")
    page.get_by_role("button", name="Contested 3").click()
    rows = page.locator("#inbox .said")
    expect(rows).to_have_text([f"Hello · Text {number}" for number in range(3)])
    page.get_by_label("Contested question").select_option("Is it safe?")
    expect(rows).to_have_text(["Hello · Text 0", "Hello · Text 2"])
    assert all(row["hidden"] for row in team.call("lead", "GET", f"{team.path}/task-search")["tasks"])
    check_look(page, "review")
    page.get_by_role("button", name="Open the first").click()
    for number in (0, 2):
        expect(page.locator(".task-fields")).to_contain_text(f"Text {number}")
        with page.expect_response(lambda response: response.request.method == "POST" and "adjud" in response.url):
            page.keyboard.press("2")
            page.get_by_role("button", name="Decide").click()
    expect(page.get_by_text("Nothing matches this filter.")).to_be_visible()
    assert [task["state"] for task in team.tasks()] == ["settled", "contested", "settled"]
