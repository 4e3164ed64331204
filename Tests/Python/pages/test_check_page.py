"""A dataset from elsewhere goes from its files to a report, to people, and back."""

import pytest
from playwright.sync_api import expect

from support.browser import log_in, open_finding
from support.data_checks import TEST, TRAIN, as_csv
from support.gate import sentence
from support.topics import mislabeled, tickets


def drop(page, **files: bytes) -> None:
    payloads = [{"name": name, "mimeType": "text/csv", "buffer": content} for name, content in files.items()]
    page.locator("input[type=file]").set_input_files(payloads)


def download(page, name: str) -> bytes:
    with page.expect_download() as started:
        page.get_by_role("link", name=f"Download {name}").click()
    assert started.value.suggested_filename == name
    return started.value.path().read_bytes()


def test_splits_are_checked_cleaned_and_corrected(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/")
    page.get_by_role("link", name="Check a dataset").click()
    drop(page, **{"reviews_train.csv": as_csv(TRAIN), "reviews_test.csv": as_csv(TEST)})
    expect(page.get_by_role("heading", level=1)).to_contain_text("Do not train on this yet.")
    expect(page.get_by_role("article", name="Copies across splits")).to_contain_text("2 of 12, 17%")
    assert download(page, "test-cleaned.csv").replace(b'"', b"") == as_csv(TEST[2:])

    expect(page.get_by_role("article", name="Conflicting labels")).to_contain_text("row 31")
    page.get_by_role("button", name="Send these rows to people").click()
    page.get_by_role("button", name="Create the project").click()
    page.get_by_role("link", name="Start labeling").click()
    expect(page.get_by_text(TRAIN[3][1])).to_be_visible()
    page.keyboard.press("2")
    page.keyboard.press("Enter")
    page.get_by_role("link", name="Export").click()
    page.get_by_role("link", name="Get the corrected dataset").click()
    expect(page.locator("main .button").first).to_have_text("Get the corrected files")
    expect(page.get_by_role("link", name="Send to people")).to_have_count(0)
    page.get_by_role("button", name="Get the corrected files").click()
    corrected = [*TRAIN[:31], ["31", TRAIN[31][1], "yes", ""]]
    page.get_by_text("Corrected files without cleaning").click()
    assert download(page, "reviews_train-corrected.csv") == as_csv(corrected)
    assert download(page, "reviews_test-corrected.csv") == as_csv(TEST)
    assert download(page, "train-corrected-cleaned.csv").replace(b'"', b"") == as_csv(TRAIN[:30])
    assert download(page, "test-corrected-cleaned.csv").replace(b'"', b"") == as_csv(TEST[2:])

    page.goto("/")
    expect(page.get_by_role("listitem").filter(has_text="reviews_test.csv")).to_contain_text("Do not train")


def test_cleaning_mends_spellings_and_empty_texts_unless_that_is_turned_off(site, new_page):
    rows = [[str(row), sentence(row), ["no", "yes"][row % 2], ""] for row in range(30)]
    faulty = [["0", sentence(0), "No", ""], *rows[1:], ["30", "", "yes", ""]]
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(faulty), "test.csv": as_csv([[*row[:3], ""] for row in TEST[2:]])})
    assert download(page, "train-cleaned.csv").replace(b'"', b"") == as_csv(rows)
    page.get_by_text("Splits and columns").click()
    page.get_by_label("Remove the rows whose text is empty").uncheck()
    page.get_by_label("Give each label its most common spelling").uncheck()
    page.get_by_role("button", name="Check with these choices").click()
    expect(page.get_by_text("Cleaning found no row")).to_be_visible()


def test_a_settings_file_adds_rules_and_accepts_findings(site, new_page):
    settings = b"""
        columns: {id: {max: 110}}
        accept: [{check: leakage.exact_overlap, size: 2, reason: <b>The vendor's samples.}]
    """
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(TRAIN), "test.csv": as_csv(TEST), "quorum.yaml": settings})
    finding = open_finding(page, "Ranges")
    expect(finding).to_contain_text("'id' is not at most 110 in 1 row of test")
    finding.get_by_text("Accept this finding").click()
    expect(finding.get_by_text("- {check: rules.range, column: id, splits: [test], size: 1")).to_be_visible()
    expect(page.get_by_text("<b>The vendor's samples.").first).to_be_visible()
    expect(page.get_by_role("article", name="Copies across splits")).to_have_count(0)

    page.get_by_text("Splits and columns").click()
    page.get_by_label("Also remove the rows that break a rule").check()
    page.get_by_role("button", name="Check with these choices").click()
    expect(page.get_by_text("Rows removed: 4.")).to_be_visible()


def test_wrong_labels_go_to_people_without_probabilities(site, new_page):
    right = tickets(200)
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"tickets.csv": mislabeled(right).to_csv(index=False).encode()})
    finding = open_finding(page, "Likely wrong labels")
    expect(finding.get_by_role("listitem").filter(has_text=right.text[0])).to_contain_text(right.label[0])
    expect(page.get_by_role("region", name="Likely wrong labels")).not_to_contain_text(
        "Other wrong labels are not found")
    page.get_by_role("button", name="Send these rows to people").click()
    page.get_by_role("button", name="Create the project").click()
    page.get_by_role("link", name="Start labeling").click()
    expect(page.get_by_text(right.text[0])).to_be_visible()


def test_wrong_labels_go_to_people_although_they_are_too_few_for_a_warning(site, new_page):
    rows = tickets(400)
    rows.loc[0, "label"] = next(label for label in rows.label if label != rows.label[0])
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"few.csv": rows.to_csv(index=False).encode()})
    finding = page.get_by_role("article", name="Likely wrong labels")
    expect(finding).to_contain_text("Minor")
    expect(finding).to_be_in_viewport()
    finding.get_by_role("link", name="Send to people").click()
    page.get_by_role("button", name="Send these rows to people").click()
    page.get_by_role("button", name="Create the project").click()
    page.get_by_role("link", name="Start labeling").click()
    expect(page.locator("#answer")).to_contain_text(rows.text[0])


def test_a_check_that_passes_says_what_it_found(site, new_page):
    rows = [[str(row), sentence(-1 - row % 299), ["no", "yes"][row % 299 % 2], ""] for row in range(300)]
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(rows), "test.csv": as_csv([[f"9{row[0]}", *row[1:]] for row in TEST[2:]])})
    expect(page.get_by_text("Rows removed: 1.")).to_be_visible()
    page.get_by_text("checks passed").click()
    expect(open_finding(page, "Exact duplicates").get_by_text(sentence(-1))).to_have_count(2)
    expect(page.get_by_role("region", name="Likely wrong labels")).to_contain_text("Other wrong labels are not found")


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
    expect(page.get_by_role("heading", level=1)).to_have_text("Check a dataset")
    assert not list(site.data.glob("checks/*/files/one.csv"))
