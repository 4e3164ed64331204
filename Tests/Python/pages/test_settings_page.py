"""Changing a project's settings while people work, in a real Chromium."""

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.forms import FormTeam, choice

TEXT = "\n\n".join(f"Passage {n} is about the weather, which was as it was. " * 4 for n in range(3))


@pytest.fixture(scope="module")
def project(site):
    for name in ("ola", "pia"):
        site.add_annotator(name)
    project = site.create_project("Moods", kind="classification", labels=["glad", "sad"], policy="3/3")
    site.upload(project, "a.txt", TEXT.encode())
    for name in ("ola", "pia"):
        assert site.answer(name, project, "glad")
    return project


def settings(site, project, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}/settings")
    expect(page.locator("#settings-name")).not_to_have_value("")
    return page


def test_a_looser_quorum_settles_what_agrees(site, project, new_page):
    page = settings(site, project, new_page)
    expect(page.get_by_text("How new recordings are cut")).to_be_hidden()
    page.locator("#settings-name").fill("Feelings")
    page.get_by_label("Matching answers that settle").fill("2")
    page.get_by_label("Prefill answers with a model's suggestion").check()
    page.get_by_role("button", name="Save settings").click()
    expect(page.get_by_text("Saved.")).to_be_visible()
    expect(page.locator("#project-name")).to_have_text("Feelings")
    now = site.lead.call("GET", f"/api/v1/projects/{project['id']}")
    assert (now["name"], now["policy"], now["labels"]) == ("Feelings", "2/3", ["glad", "sad"])
    assert now["dispatch"]["prefill"] and now["guidelines"] == project["guidelines"]
    tasks = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks?state=settled")["tasks"]
    assert len(tasks) == 1 and tasks[0]["consensus"]["label"] == "glad"
    site.create_project("Taken")
    page.expected.append("409")
    page.locator("#settings-name").fill("Taken")
    page.get_by_role("button", name="Save settings").click()
    expect(page.locator("#settings-name-error")).to_contain_text("already exists")


@pytest.mark.slow(release=True)
def test_two_who_change_at_once_do_not_overwrite_each_other(site, project, new_page):
    first, second = (settings(site, project, new_page) for _ in range(2))
    first.get_by_label("Maximum answers").fill("5")
    first.get_by_role("button", name="Save settings").click()
    expect(first.get_by_text("Saved.")).to_be_visible()
    second.expected.append("412")
    second.get_by_label("Guidelines").fill("Say how it feels.")
    second.get_by_role("button", name="Save settings").click()
    second.get_by_role("button", name="Show theirs").click()
    expect(second.get_by_label("Maximum answers")).to_have_value("5")
    second.get_by_label("Guidelines").fill("Say how it feels.")
    second.get_by_role("button", name="Save settings").click()
    expect(second.get_by_text("Saved.")).to_be_visible()
    now = site.lead.call("GET", f"/api/v1/projects/{project['id']}")
    assert now["guidelines"] == "Say how it feels." and now["policy"].endswith("/5")

    first.expected.append("412")
    first.get_by_label("Maximum answers").fill("6")
    first.get_by_role("button", name="Save settings").click()
    first.get_by_role("button", name="Apply my changes on top").click()
    expect(first.get_by_label("Guidelines")).to_have_value("Say how it feels.")
    assert site.lead.call("GET", f"/api/v1/projects/{project['id']}")["policy"].endswith("/6")


@pytest.mark.slow
def test_unsaved_settings_are_asked_about_and_survive_a_reload(site, project, new_page):
    page = settings(site, project, new_page)
    page.get_by_label("Guidelines").click()
    page.get_by_label("Guidelines").fill("Half a thought")
    questions = []
    page.on("dialog", lambda dialog: (questions.append(dialog.type), dialog.accept()))
    page.reload()
    expect(page.get_by_label("Guidelines")).to_have_value("Half a thought")
    assert questions == ["beforeunload"]
    page.get_by_role("button", name="Archive project").click()
    expect(page.get_by_role("dialog", name="Discard your changes?")).to_be_visible()


@pytest.mark.slow
def test_a_change_of_labels_and_unsaved_settings_keep_each_other(site, new_page):
    questions = [choice("safe", title="Is it safe?"), choice("kind", title="Is it kind?")]
    team = FormTeam(site, questions, [{"text": "Hello"}], [{"name": "text"}], policy="1/1")
    team.vote({"safe": "yes", "kind": "no"})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/settings")
    page.locator(".form-parts summary", has_text="Is it kind?").click()
    page.locator("[name='form.questions.1.title']").fill("Is it polite?")
    expect(page.locator("#settings-form").get_by_label("Labels, one per line")).to_have_count(0)
    page.get_by_role("button", name="Change its labels").click()
    expect(page.get_by_label("Labels of the question")).to_have_value("kind")
    page.get_by_role("button", name="Rename no").click()
    page.get_by_label("New name").fill("rude")
    page.keyboard.press("Enter")
    expect(page.locator("#label-names")).to_contain_text("rude")
    page.get_by_role("button", name="Save settings").click()
    expect(page.get_by_text("Saved.")).to_be_visible()
    saved = team.call("lead", "GET", team.path)["form"]["questions"]
    assert [(each["title"], each["labels"]) for each in saved] == [
        ("Is it safe?", ["yes", "no"]), ("Is it polite?", ["yes", "rude"])]
    expect(page.get_by_label("Labels of the question").locator(":checked")).to_have_text("Is it polite?")
