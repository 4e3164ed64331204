"""A data set from elsewhere goes from its files to a report, to people, and back."""

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.data_checks import TEST, TRAIN, as_csv


def drop(page, **files: bytes) -> None:
    payloads = [{"name": name, "mimeType": "text/csv", "buffer": content} for name, content in files.items()]
    page.locator("input[type=file]").set_input_files(payloads)


def download(page, name: str) -> bytes:
    with page.expect_download() as started:
        page.get_by_role("link", name=name).click()
    return started.value.path().read_bytes()


def test_splits_are_checked_cleaned_and_corrected(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/")
    page.get_by_role("link", name="Check a data set").click()
    drop(page, **{"reviews_train.csv": as_csv(TRAIN), "reviews_test.csv": as_csv(TEST)})
    expect(page.get_by_role("heading", level=1)).to_contain_text("Do not train on this yet.")
    expect(page.get_by_role("article", name="Copies across splits")).to_contain_text("2 of 12, 17%")
    assert download(page, "Download cleaned test.csv").replace(b'"', b"") == as_csv(TEST[2:])

    page.get_by_role("button", name="Send the doubted rows to people").click()
    page.get_by_role("button", name="Create the project").click()
    page.get_by_role("link", name="Start labeling").click()
    expect(page.get_by_text(TRAIN[3][1])).to_be_visible()
    page.keyboard.press("2")
    page.keyboard.press("Enter")
    page.get_by_role("link", name="Download").click()
    page.get_by_role("link", name="Get the corrected data set").click()
    page.get_by_role("button", name="Get the corrected files").click()
    corrected = [*TRAIN[:31], ["31", TRAIN[31][1], "yes", ""]]
    assert download(page, "Download corrected reviews_train.csv") == as_csv(corrected)
    assert download(page, "Download corrected reviews_test.csv") == as_csv(TEST)


@pytest.mark.slow
def test_guessed_splits_and_columns_can_be_changed(site, new_page):
    page = new_page(site.base)
    page.expected += ["422"]
    log_in(page, "lead", "/check")
    drop(page, **{"one.csv": as_csv(TRAIN), "two.csv": as_csv(TEST), "cat.png": b"picture"})
    expect(page.get_by_role("alert")).to_contain_text("cat.png was not added")
    expect(page.get_by_text("There is only one split")).to_be_visible()
    expect(page.get_by_label("Label", exact=True).locator("option:checked")).to_have_text("Found: label")
    page.get_by_label("two.csv", exact=True).select_option("test")
    page.get_by_label("Label", exact=True).select_option("none")
    page.get_by_role("button", name="Check with these choices").click()
    expect(page.get_by_role("article", name="Copies across splits")).to_be_visible()
    expect(page.get_by_role("article", name="Conflicting labels")).to_have_count(0)

    page.get_by_role("button", name="Delete the files").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete the files").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Check a data set")
    assert not list(site.data.glob("checks/*/files/one.csv"))
