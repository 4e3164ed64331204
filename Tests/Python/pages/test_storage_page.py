"""What a project keeps, takes and erases, as its lead sees and changes it in a real Chromium."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import go_to, log_in
from support.export_page import choose_format, download_export
from support.server import PASSWORD, wait_for

TEXT = "Passage about the weather, which was as it was. "


@pytest.fixture
def project(site, request):
    """Two texts of `ada`, one of `ben`."""
    project = site.create_project(request.node.name, kind="classification", labels=["glad", "sad"], policy="1/1")
    root = f"/api/v1/projects/{project['id']}/sources"
    for number, group in enumerate(["ada", "ada", "ben"]):
        query = f"?filename={number}.txt&group={group}"
        site.lead.call("POST", root + query, f"{number} {TEXT}".encode(), "text/plain")
    wait_for(lambda: states(site, project) == {"ready"}, "the chunks")
    return project


def states(site, project) -> set:
    return {one["state"] for one in site.lead.call("GET", f"/api/v1/projects/{project['id']}/sources")["sources"]}


def storage(site, project) -> dict:
    return site.lead.call("GET", f"/api/v1/projects/{project['id']}/storage")


def filenames(site, project) -> list:
    return [one["filename"] for one in site.lead.call("GET", f"/api/v1/projects/{project['id']}/sources")["sources"]]


def open_storage(page, project) -> None:
    log_in(page, "lead", f"/projects/{project['id']}/sources#storage")
    expect(page.locator("#rules-form")).to_be_visible()


@pytest.mark.slow
def test_quota_and_rules_are_set_and_told_to_uploaders(site, project, new_page):
    page = new_page(site.base)
    open_storage(page, project)
    expect(page.locator("#use")).to_contain_text(re.compile("3 uploaded files take up .*No quota is set"))
    page.get_by_label("Quota", exact=True).fill("2.5")
    page.get_by_label("Unit").select_option(label="MB")
    page.get_by_role("button", name="Save quota").click()
    expect(page.locator(".toast")).to_contain_text("Saved.")
    expect(page.locator("#use")).to_contain_text("of 2.5 MB")

    page.expected.append("422")
    types = page.get_by_label("Types", exact=True)
    types.fill("w/v")
    page.get_by_role("button", name="Save rules").click()
    expect(page.locator("#rules-types-error")).to_contain_text("must be a file extension")
    types.fill(".WAV, flac")
    page.get_by_label("Each file must state its licence").check()
    page.get_by_label("Erase recordings after (days)").fill("30")
    page.get_by_label("Counted from when").select_option("frozen")
    expect(page.get_by_label("Delete exports after (days)")).to_have_value("")
    page.get_by_label("Delete exports after (days)").fill("90")
    page.get_by_role("button", name="Save rules").click()
    expect(types).to_have_value("wav, flac")
    now = storage(site, project)
    assert (now["quota"], now["types"], now["needs_consent"], now["needs_licence"]) == (
        2_500_000, ["wav", "flac"], False, True)
    assert now["retention"] == {"media_days": 30, "media_after": "frozen", "draft_days": None, "export_days": 90}

    # The server turns off a rule that is left out, so saving another rule has to send this one too.
    page.reload()
    page.get_by_label("Erase failed files after (days)").fill("7")
    page.get_by_role("button", name="Save rules").click()
    expect(page.locator(".toast")).to_contain_text("Saved.")
    assert storage(site, project)["retention"] == now["retention"] | {"draft_days": 7}

    expect(page.locator("#demands li")).to_contain_text(
        ["Accepted file types: wav, flac.", "Each file must state its licence.",
         "There is room for 2.5 MB more."])

    # A viewer reads the rules and changes nothing.
    name = f"viewer-{project['id']}"
    site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})
    members = f"/api/v1/projects/{project['id']}/members"
    site.lead.call("POST", members, {"name": name, "role": "viewer"})
    viewer = new_page(site.base)
    log_in(viewer, name, f"/projects/{project['id']}/sources#storage")
    expect(viewer.locator("#rules li")).to_have_count(5)
    expect(viewer.locator("#rules")).to_contain_text("Exports are deleted after 90 days.")
    expect(viewer.get_by_role("button", name="Save rules")).to_be_hidden()
    expect(viewer.get_by_role("button", name="Save quota")).to_be_hidden()
    expect(viewer.get_by_role("button", name="Preview")).to_be_hidden()


@pytest.mark.slow(release=True)
def test_two_who_change_rules_at_once_do_not_overwrite_each_other(site, project, new_page):
    first, second = (new_page(site.base) for _ in range(2))
    for page in (first, second):
        open_storage(page, project)
        expect(page.locator("#use")).to_contain_text("3 uploaded files")
    first.get_by_label("Types", exact=True).fill("txt")
    first.get_by_role("button", name="Save rules").click()
    expect(first.locator(".toast")).to_contain_text("Saved.")
    # What is saved here is known here: the other form of the page goes on.
    first.get_by_label("Quota", exact=True).fill("3")
    first.get_by_role("button", name="Save quota").click()
    expect(first.locator("#use")).to_contain_text("of 3.0 GB")

    second.expected.append("412")
    second.get_by_label("Each file must state its licence").check()
    second.get_by_role("button", name="Save rules").click()
    expect(second.locator("#rules-notice").get_by_role("alert")).to_contain_text("Somebody else has changed")
    assert storage(site, project)["needs_licence"] is False
    second.get_by_role("button", name="Show theirs").click()
    expect(second.get_by_label("Types", exact=True)).to_have_value("txt")
    expect(second.get_by_label("Quota", exact=True)).to_have_value("3")
    second.get_by_label("Each file must state its licence").check()
    second.get_by_role("button", name="Save rules").click()
    expect(second.locator(".toast")).to_contain_text("Saved.")
    now = storage(site, project)
    assert (now["types"], now["needs_licence"], now["quota"]) == (["txt"], True, 3_000_000_000)


@pytest.mark.slow
def test_a_file_is_erased_by_keyboard_once_it_is_agreed_to(site, project, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}")
    go_to(page, "Tasks", "Sources")
    erase = page.get_by_role("button", name="Erase 2.txt")
    erase.focus()
    page.keyboard.press("Enter")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("1 file")
    page.keyboard.press("Escape")
    expect(erase).to_be_focused()
    assert len(filenames(site, project)) == 3
    page.keyboard.press("Enter")
    expect(dialog.get_by_role("button", name="Cancel")).to_be_focused()
    page.keyboard.press("Shift+Tab")
    expect(dialog.get_by_role("button", name="Erase")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator(".toast")).to_contain_text("Erased: 1 file")
    expect(erase).to_have_count(0)
    assert sorted(filenames(site, project)) == ["0.txt", "1.txt"]


def test_all_of_a_person_is_erased(site, project, new_page):
    page = new_page(site.base)
    page.expected.append("404")
    log_in(page, "lead", f"/projects/{project['id']}/sources#storage")
    group = page.get_by_role("combobox", name="Whose data")
    group.fill("cem")
    page.get_by_role("button", name="Preview").click()
    expect(page.locator("#speaker-error")).to_contain_text('no data for a group named "cem"')
    group.fill("ada")
    page.get_by_role("button", name="Preview").click()
    dialog = page.get_by_role("dialog", name="Erase all of ada?")
    expect(dialog).to_contain_text("2 files")
    dialog.get_by_role("button", name="Erase").click()
    expect(page.locator("#speaker-notice").get_by_role("status")).to_contain_text("Erased: 2 files")
    expect(page.locator("#use")).to_contain_text("1 uploaded file takes up")
    expect(page.locator("#tombstones tbody tr")).to_have_text(re.compile("A person2 files.*lead$"))
    expect(page.locator("#source-table tbody tr")).to_have_count(1)
    assert filenames(site, project) == ["2.txt"]


@pytest.mark.slow
def test_deleted_export_frees_its_space_and_can_be_made_again(site, project, new_page):
    root = f"/api/v1/projects/{project['id']}"
    for answer in ("glad", "sad", "glad"):
        site.answer("lead", project, answer)
    site.lead.call("POST", f"{root}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})

    def stored() -> list[str]:
        return sorted(each["name"] for each in site.lead.call("GET", f"{root}/exports")["exports"])

    for name in ("jsonl", "parquet"):
        site.lead.call("POST", f"{root}/versions/v1/exports", {"format": name})
    wait_for(lambda: stored() == ["jsonl", "parquet"], "the exports")
    page = new_page(site.base)

    def delete(name: str) -> None:
        page.get_by_role("button", name=f"Delete the export of v1 as {name}").click()
        page.get_by_role("dialog").get_by_role("button", name="Delete").click()
        expect(page.get_by_role("button", name=f"Delete the export of v1 as {name}")).to_have_count(0)

    open_storage(page, project)
    expect(page.get_by_role("row", name="Uploaded files")).to_contain_text("Counts against the quota")
    expect(page.get_by_role("row", name="Answers")).to_contain_text("3about")
    share = page.get_by_role("row", name="Files of exports")
    expect(share).not_to_contain_text("quota")
    before = share.text_content()
    delete("parquet")
    expect(share).not_to_have_text(before)
    assert stored() == ["jsonl"]

    page.get_by_role("link", name="Export of v1 as jsonl").click()
    page.get_by_role("dialog", name="Version v1").get_by_role("button", name="Close").click()
    delete("jsonl")
    expect(page.locator("a[href*='/archives/'], a[href*='/exports/']")).to_have_count(0)
    assert stored() == []
    choose_format(page, "jsonl")
    assert download_export(page).failure() is None


@pytest.mark.slow
def test_the_export_page_drops_the_link_to_a_deleted_export(site, project, new_page):
    root = f"/api/v1/projects/{project['id']}"
    site.answer("lead", project, "glad")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}/export")
    page.get_by_label("A classifier").check()
    assert download_export(page).failure() is None
    expect(page.locator("#card-status a")).to_be_visible()
    [stored] = site.lead.call("GET", f"{root}/exports")["exports"]
    site.lead.call("DELETE", f"{root}/versions/v1/exports/{stored['name']}")
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(page.locator("#card-status")).to_contain_text("This export was deleted")
    expect(page.locator("a[href*='/archives/']")).to_have_count(0)
    assert download_export(page).failure() is None


@pytest.mark.slow
def test_sizes_are_reloaded_until_they_are_measured(site, project, new_page):
    page = new_page(site.base)
    unmeasured = storage(site, project) | {"measuring": True}
    page.route("**/api/v1/projects/*/storage", lambda route: route.fulfill(json=unmeasured))
    open_storage(page, project)
    expect(page.locator("#shares")).to_contain_text("still being measured")
    page.unroute("**/api/v1/projects/*/storage")
    expect(page.locator("#shares")).not_to_contain_text("still being measured")
