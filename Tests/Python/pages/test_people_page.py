"""Inviting and adding people, roles, passwords, API tokens and the record of who did what, in a real Chromium."""

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.server import PASSWORD, Client


@pytest.fixture(scope="module")
def project(site):
    return site.create_project("People")


@pytest.mark.slow
def test_an_invitation_brings_somebody_in_once(site, project, new_page):
    lead = new_page(site.base)
    log_in(lead, "lead", f"/projects/{project['id']}/people")
    lead.get_by_role("button", name="Invite somebody").click()
    lead.get_by_label("Who it is for").fill("rosa")
    lead.locator("#invitation-role").select_option("reviewer")
    lead.get_by_role("button", name="Create link").click()
    link = lead.locator("code.secret").inner_text()
    assert "/invitation#" in link
    expect(lead.get_by_role("button", name="Revoke the invitation for rosa")).to_be_visible()

    guest = new_page(site.base)
    guest.expected.append("401")
    guest.goto(link)
    expect(guest.get_by_role("heading")).to_have_text("rosa, you are invited to People.")
    expect(guest.get_by_label("Name")).to_have_value("rosa")
    guest.get_by_label("Password").fill(PASSWORD)
    guest.get_by_role("button", name="Create an account and join").click()
    guest.wait_for_url(f"**/projects/{project['id']}")
    guest.goto(f"/projects/{project['id']}/export")
    navigation = guest.get_by_role("navigation", name="Project")
    expect(guest.get_by_role("link", name="Label", exact=True)).to_be_visible()
    expect(navigation.get_by_role("link", name="Review")).to_be_visible()
    expect(navigation.get_by_role("link", name="Settings")).to_have_count(0)
    expect(guest.get_by_role("link", name="People")).to_have_count(0)

    again = new_page(site.base)
    again.expected += ["401", "404"]
    again.goto(link)
    expect(again.get_by_role("alert")).to_contain_text("used")

    lead.reload()
    role = lead.get_by_label("Role of rosa", exact=True)
    expect(role).to_have_value("reviewer")
    expect(lead.locator("#invitations")).to_be_hidden()
    role.select_option("viewer")
    lead.get_by_role("button", name="Save the role of rosa").click()
    expect(lead.get_by_role("button", name="Save the role of rosa")).to_be_hidden()
    expect(role).to_have_value("viewer")
    guest.reload()
    expect(navigation.get_by_role("link", name="Export")).to_be_visible()
    expect(guest.get_by_role("link", name="Label", exact=True)).to_be_hidden()
    lead.get_by_role("button", name="Remove rosa").click()
    lead.get_by_role("button", name="Remove", exact=True).click()
    expect(role).to_have_count(0)
    guest.expected.append("404")
    guest.reload()
    expect(guest.get_by_role("alert")).to_contain_text("no project")


def test_the_team_of_another_project_is_added_at_once_with_its_roles(site, project, new_page):
    earlier = site.create_project("Earlier work")
    for name, role in ("Ida", "annotator"), ("Jo", "reviewer"), ("Kim", "manager"):
        site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})
        site.lead.call("POST", f"/api/v1/projects/{earlier['id']}/members", {"name": name, "role": role})

    def roles():
        members = site.lead.call("GET", f"/api/v1/projects/{project['id']}/members")["members"]
        return {member["name"]: member["role"] for member in members}

    before = roles()
    lead = new_page(site.base)
    log_in(lead, "lead", f"/projects/{project['id']}/people")
    lead.get_by_role("button", name="Add an existing team").click()
    expect(lead.get_by_role("checkbox", name="Kim")).not_to_be_checked()
    assert faults_of(lead) == []
    lead.get_by_role("button", name="Add to the project").click()
    lead.locator(".toast").hover()
    assert roles() == before | {"Ida": "annotator", "Jo": "reviewer"}
    lead.get_by_role("button", name="Undo").click()
    expect(lead.get_by_role("button", name="Remove Jo")).to_have_count(0)
    assert roles() == before


@pytest.mark.slow
def test_an_existing_person_is_added_and_gets_a_new_password_by_a_link(site, project, new_page):
    site.lead.call("POST", "/api/v1/users", {"name": "Noor", "password": PASSWORD, "role": "member"})
    lead = new_page(site.base)
    log_in(lead, "lead", f"/projects/{project['id']}/people")
    lead.get_by_role("button", name="Invite somebody").click()
    lead.get_by_role("button", name="Add an existing person").click()
    lead.keyboard.type("noo")
    expect(lead.locator("#candidates option")).to_have_count(1)
    expect(lead.locator("#candidates option")).to_have_attribute("value", "Noor")
    lead.keyboard.type("r\n")
    lead.get_by_role("button", name="Reset password for Noor").click()
    lead.get_by_role("button", name="Create link").click()
    link = lead.locator("code.secret").inner_text()

    noor = new_page(site.base)
    noor.goto(link)
    expect(noor.get_by_role("main")).to_contain_text("for the account Noor")
    noor.get_by_label("New password", exact=True).fill("only Noor knows it")
    noor.get_by_label("New password again").fill("only Noor knows it")
    noor.keyboard.press("Enter")
    noor.wait_for_url(f"{site.base}/")
    assert noor.request.get("/api/v1/session").json()["user"]["name"] == "Noor"
    noor.expected.append("404")
    noor.goto(link)
    expect(noor.get_by_role("alert")).to_contain_text("has been used")


@pytest.mark.slow(release=True)
def test_an_unfinished_invitation_survives_a_reload_and_is_not_closed_unasked(site, project, new_page):
    page = new_page(site.base)
    questions = []
    page.on("dialog", lambda dialog: (questions.append(dialog.type), dialog.accept()))
    log_in(page, "lead", f"/projects/{project['id']}/people")
    page.get_by_role("button", name="Invite somebody").click()
    page.keyboard.type("Ines")
    page.reload()
    name = page.get_by_label("Who it is for")
    expect(name).to_be_visible()
    expect(name).to_have_value("Ines")
    assert questions == ["beforeunload"]
    page.get_by_role("button", name="Cancel").click()
    page.get_by_role("button", name="Discard changes").click()
    expect(name).to_be_hidden()
    expect(name).to_have_value("")


def test_a_token_is_made_used_and_revoked(site, project, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/account")
    page.get_by_role("button", name="New API token").click()
    page.get_by_label("What it is for").fill("nightly export")
    page.get_by_role("button", name="Create token").click()
    token = page.locator("code.secret").inner_text()
    program = Client(site.base, token)
    names = [one["name"] for one in program.call("GET", "/api/v1/projects")["projects"]]
    assert "People" in names
    with pytest.raises(AssertionError, match="403"):
        program.call("POST", "/api/v1/projects", {"name": "x", "kind": "transcription", "policy": "1/1"})
    page.get_by_role("button", name="Revoke nightly export").click()
    page.get_by_role("button", name="Revoke", exact=True).click()
    expect(page.locator("#tokens")).to_have_text("You have no tokens.")
    with pytest.raises(AssertionError, match="401"):
        program.call("GET", "/api/v1/projects")


@pytest.mark.slow
def test_a_password_is_changed_by_whoever_knows_it(site, new_page):
    new = "a longer one than before"
    site.add_annotator("mira")
    elsewhere = site.visitor.log_in("mira")
    page = new_page(site.base)
    log_in(page, "mira", "/account")
    expect(page.locator("#tokens")).to_have_text("You have no tokens.")
    page.expected.append("422")
    change = page.get_by_role("button", name="Change the password")

    def fill(current: str, repeated: str) -> None:
        page.get_by_label("Current password").fill(current)
        page.get_by_label("New password", exact=True).fill(new)
        page.get_by_label("New password again").fill(repeated)
        change.click()

    fill(PASSWORD, new + "r")
    expect(page.get_by_role("alert")).to_contain_text("not the same")
    fill("not her password", new)
    expect(page.get_by_role("alert")).to_contain_text("not your password")
    fill(PASSWORD, new)
    expect(page.locator("#password-changed")).to_contain_text("logged out everywhere else")
    with pytest.raises(AssertionError, match="401"):
        elsewhere.call("GET", "/api/v1/session")
    page.reload()
    expect(change).to_be_visible()
    assert Client(site.base).call("POST", "/api/v1/session", {"name": "mira", "password": new})["token"]


@pytest.mark.slow
def test_the_record_is_shown_and_verified(site, project, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/audit")
    expect(page.get_by_role("cell", name="session.opened").first).to_be_visible()
    page.get_by_role("button", name="Verify").click()
    expect(page.locator("#notice")).to_contain_text("none changed")
