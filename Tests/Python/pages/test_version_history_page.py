"""Tags, changes and lineage on the Export page, by keyboard and on a narrow screen."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import hold_requests, log_in
from support.export_page import export_row, open_version
from support.version_history import two_versions


@pytest.fixture
def history(tmp_path):
    with two_versions(tmp_path, []) as project:
        yield project


@pytest.mark.slow
def test_tags_changes_and_lineage(history, new_page, tmp_path):
    out = history.export("v2", tmp_path / "out")
    page = new_page(history.lead.base)
    page.set_viewport_size({"width": 360, "height": 800})
    requested = []
    page.on("request", lambda request: requested.append(request.url))
    log_in(page, "lead", "/projects/1/export")
    open_version(page, "v1", "Tags")
    page.keyboard.type("prod\n")
    expect(export_row(page, "v1")).to_contain_text("prod")
    page.keyboard.press("Escape")
    # Closing gives the focus back, which must not come between the next two keys.
    expect(page.locator("dialog")).to_have_count(0)
    new = open_version(page, "v2", "Tags")
    page.keyboard.type("prod\n")
    page.get_by_role("button", name="Move tag", exact=True).press("Enter")
    expect(export_row(page, "v1")).not_to_contain_text("prod")
    expect(new.get_by_label("Tag", exact=True)).to_be_focused()
    new.get_by_role("button", name="Remove tag prod").press("Enter")
    expect(new.get_by_role("list", name="Tags")).to_be_hidden()
    assert history.get("/versions/v2")["tags"] == []
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Undo").press("Enter")
    expect(export_row(page, "v2")).to_contain_text("prod")

    # The lead may label, and is told before anything that reveals answers is requested.
    expect(page.get_by_text("you will not be asked to label its tasks")).to_be_visible()
    assert not [url for url in requested if re.search("/api/.*/(diff|report|archives)", url)]
    open_version(page, "v2", "Changes (shows the answers)")
    expect(new).to_contain_text("From v1 to v2: 1 added, 1 removed, 1 relabeled")
    new.get_by_text("Relabeled (1)").press("Enter")
    expect(new.get_by_role("listitem").filter(has_text="Review 10 <img src=x>")).to_contain_text("glad → sad")
    new.get_by_text("Export history").press("Enter")
    expect(new).to_contain_text(str(out))

    page.keyboard.press("Escape")
    page.get_by_role("button", name="Find where a row went").press("Enter")
    page.get_by_label("Look for").select_option("annotator")
    page.get_by_label("Account or pseudonym").press_sequentially("chen\n")
    expect(page.locator("#lineage")).to_contain_text("1 example in v2")
    expect(page.locator("#lineage")).to_contain_text("jsonl: 1 of 11 examples")
    assert page.evaluate("document.documentElement.scrollWidth") <= 360


def test_a_saved_tag_is_not_unsaved_input_while_the_page_reloads(history, new_page):
    page = new_page(history.lead.base)
    log_in(page, "lead", "/projects/1/export")
    open_version(page, "v1", "Tags")
    hold_requests(page, "**/version-jobs")
    with page.expect_response("**/tags"):
        page.keyboard.type("prod\n")
    expect(page.get_by_label("Tag", exact=True)).to_have_value("")
    page.keyboard.press("Escape")
    expect(page.locator("dialog")).to_have_count(0)
