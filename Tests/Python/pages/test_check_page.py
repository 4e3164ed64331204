"""A dataset from elsewhere goes from its files to a report, to people, and back."""

import json
import re
import zipfile

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in, open_finding
from support.data_checks import SEEDS, SHOPS, TEST, TRAIN, DataCheck, as_csv, table, write_files, zipped
from support.gate import sentence
from support.run_size import IS_WHOLE
from support.topics import mislabeled, tickets


def drop(page, **files: bytes) -> None:
    payloads = [{"name": name, "mimeType": "text/csv", "buffer": content} for name, content in files.items()]
    page.locator("input[type=file]").set_input_files(payloads)


def download(page, name: str) -> bytes:
    with page.expect_download() as started:
        page.get_by_role("link", name=f"Download {name}").click()
    assert started.value.suggested_filename == name
    return started.value.path().read_bytes()


def cleaned(page, name: str = "cleaned.zip") -> dict[str, bytes]:
    """The files of the page's one download, without quotes."""
    with page.expect_download() as started:
        page.get_by_role("button", name="Clean and download").click()
    assert started.value.suggested_filename == name
    if not name.endswith(".zip"):
        return {name: started.value.path().read_bytes().replace(b'"', b"")}
    with zipfile.ZipFile(started.value.path()) as archive:
        return {member: archive.read(member).replace(b'"', b"") for member in archive.namelist()}


def accept(page, problem, reason: str) -> None:
    problem.get_by_role("button", name="Accept with a reason").click()
    page.keyboard.type(reason + "\n")
    expect(page.get_by_role("listitem").filter(has_text="lead accepted").filter(has_text=reason)).to_be_visible()


@pytest.mark.slow
def test_splits_are_checked_cleaned_and_corrected(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/")
    page.get_by_role("link", name="Check a dataset").click()
    drop(page, **{"reviews_train.csv": as_csv(TRAIN), "reviews_test.csv": as_csv(TEST)})
    expect(page.get_by_role("heading", level=1)).to_contain_text("Do not train on this yet.")
    copies = page.get_by_role("article", name="Copies across splits")
    expect(copies).to_contain_text("2 of the 12 rows in test have a copy in train.")
    expect(copies).to_contain_text("Fixed in the download. 2 rows are removed from test.")
    expect(page.locator(".example-line")).to_contain_text(re.compile(f"Example .{TRAIN[0][1][:20]}.* → no"))
    assert cleaned(page)["test.csv"] == as_csv(TEST[2:])

    conflicts = page.get_by_role("article", name="Conflicting labels")
    expect(conflicts).to_contain_text(re.compile("row 32.*Still in the download.*the labels of 2 rows"))
    conflicts.get_by_role("button", name="Send them to people").click()
    page.get_by_role("button", name="Create the project").click()
    conflicts.get_by_role("link", name="Start labeling").click()
    expect(page.get_by_text(TRAIN[3][1])).to_be_visible()
    page.keyboard.press("2")
    page.keyboard.press("Enter")
    page.get_by_role("link", name="Export").click()
    page.get_by_role("link", name="Get the corrected dataset").click()
    expect(conflicts).to_contain_text("Tasks settled: 1 of 1.")
    expect(page.get_by_role("button", name="Send them to people")).to_have_count(0)
    # The download fetches the corrections by itself.
    files = cleaned(page)
    assert (files["train.csv"], files["test.csv"]) == (as_csv(TRAIN[:30]), as_csv(TEST[2:]))
    # The corrected row has become a duplicate, so it is not in the download.
    expect(conflicts).to_contain_text(re.compile("Fixed in the.*0 corrected labels. 1 corrected row is removed"))
    conflicts.get_by_text("Corrected files without cleaning").click()
    assert download(page, "reviews_train-corrected.csv") == as_csv([*TRAIN[:31], ["31", TRAIN[31][1], "yes", ""]])
    assert download(page, "reviews_test-corrected.csv") == as_csv(TEST)

    page.goto("/")
    expect(page.get_by_role("listitem").filter(has_text="reviews_test.csv")).to_contain_text("Do not train")


@pytest.mark.slow
def test_each_problem_is_fixed_or_accepted_in_place(site, new_page):
    personal = [[str(50 + row), f"<i>{sentence(50 + row)} kim{row}@posteo.de", "no", ""] for row in range(4)]
    more = [[str(row), sentence(row), ["no", "yes"][row % 2], ""] for row in range(60, 80)]
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(TRAIN[:30] + more + personal), "test.csv": as_csv(TEST)})
    headline, copies = page.get_by_role("heading", level=1), page.get_by_role("article", name="Copies across splits")
    expect(copies.get_by_role("listitem").first).to_contain_text("test.csv, row 1")
    report = site.lead.call("GET", f"/api/v1/data-checks/{page.url.split('=')[1]}/results/report.json")
    expect(page.locator(".finding:not(.minor) > div > h3")).to_contain_text(
        [each["title"] if each["rows"] is None else re.compile(f"{each['rows']} of (the )?{each['of_rows']} ")
         for each in report["problems"] if each["tier"] == "defect"])

    copies.get_by_role("button", name="Accept with a reason").press("Enter")
    assert faults_of(page) == []
    page.keyboard.type("<b>Our samples.\n")
    expect(page.get_by_role("listitem").filter(has_text="lead accepted")).to_contain_text("<b>Our samples.")
    expect(copies).to_have_count(0)
    assert cleaned(page)["test.csv"] == as_csv(TEST)
    page.get_by_role("button", name="Reopen").click()

    copies.get_by_label("Leave test unchanged").check()
    expect(copies).to_contain_text("2 rows are removed from train.")
    expect(copies.get_by_label("Leave test unchanged")).to_be_focused()
    personal_data = open_finding(page, "Personal data")
    expect(personal_data).to_contain_text("<i>")
    personal_data.get_by_label("Remove these rows").check()
    expect(personal_data).to_contain_text("4 rows are removed from train.")
    expect(headline).to_contain_text(re.compile("Train on the cleaned files.*observation"))
    expect(page.locator("#download")).to_contain_text("60 rows: 48 in train and 12 in test. 6 rows are removed.")
    files = cleaned(page)
    assert b"posteo" not in files["train.csv"] and files["test.csv"] == as_csv(TEST) and faults_of(page) == []
    with page.expect_download() as log:
        page.get_by_role("link", name="List of removed and moved rows").click()
    assert log.value.path().read_bytes().count(b"dropped") == files["changes.csv"].count(b"dropped") == 6
    expect(page.locator("#download")).to_contain_text("changes.csv counts from 0")

    page.reload()
    open_finding(page, "Personal data").get_by_label("Remove these rows").uncheck()
    expect(page.locator("#download")).to_contain_text("2 rows are removed.")
    assert b"posteo" in cleaned(page)["train.csv"]


@pytest.mark.slow
def test_the_headline_tells_what_is_fixed_from_what_is_accepted(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    train = table([*range(100), *range(20)])
    drop(page, **{"train.csv": train, "test.csv": table([*range(200, 230), *range(4)])})
    headline = page.get_by_role("heading", level=1)
    expect(headline).to_contain_text("Train on the cleaned files. The download fixes 2 defects of your files.")
    accept(page, page.get_by_role("article", name="Duplicates"), "People ask twice.")
    expect(headline).to_contain_text("The download fixes 1 defect of your files. What you have accepted stays.")
    files = cleaned(page)
    assert (files["train.csv"], files["test.csv"]) == (train, table(range(200, 230)))
    accept(page, page.get_by_role("article", name="Copies across splits"), "Known.")
    expect(headline).to_contain_text("Every defect is accepted.")


@pytest.mark.slow
def test_a_download_with_too_few_rows_is_not_called_fit(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": table([*range(30), *range(20)]), "test.csv": table(range(200, 212))})
    headline = page.get_by_role("heading", level=1)
    expect(headline).to_contain_text("This is too small to tell how good it is. The download fixes 1")


@pytest.mark.slow
def test_cleaning_mends_spellings_and_empty_texts_unless_that_is_turned_off(site, new_page):
    rows = [[str(row), sentence(row), ["no", "yes"][row % 2], ""] for row in range(30)]
    faulty = [["0", sentence(0), "No", ""], *rows[1:], ["30", "", "yes", ""]]
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(faulty), "test.csv": as_csv([[*row[:3], ""] for row in TEST[2:]])})
    assert cleaned(page)["train.csv"] == as_csv(rows)
    page.get_by_role("article").get_by_label("Remove the rows whose text is empty").uncheck()
    expect(page.locator("#download")).to_contain_text("in test. 1 label gets its usual spelling.")
    page.get_by_role("article").get_by_label("Give each label its most common spelling").uncheck()
    expect(page.locator("#download")).to_contain_text("No row is removed or changed.")


@pytest.mark.slow
def test_one_table_comes_back_as_one_table_unless_it_is_divided(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"questions.csv": table([*range(100), *range(20)])})
    assert cleaned(page, "questions-cleaned.csv") == {"questions-cleaned.csv": table(range(100))}
    page.get_by_label("Divide the cleaned rows").check()
    expect(page.locator("#download")).to_contain_text("80 in train, 10 in validation")
    assert set(cleaned(page, "questions-cleaned.zip")) == {"train.csv", "validation.csv", "test.csv", "changes.csv"}


@pytest.mark.slow
def test_a_split_loses_most_of_its_rows_only_on_request(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": table(range(100)), "test.csv": table(range(85, 105))})
    expect(page.locator("#download")).to_contain_text("A split would lose most or all of its rows.")
    expect(page.get_by_role("button", name="Clean and download")).to_have_count(0)
    page.get_by_label("Clean even if a split loses most of its rows").check()
    assert cleaned(page)["test.csv"] == table(range(100, 105))


@pytest.mark.slow
def test_a_settings_file_adds_rules_and_accepts_findings(site, new_page):
    settings = b"""
        columns: {id: {max: 110}}
        accept: [{check: leakage.exact_overlap, size: 2, reason: <b>The vendor's samples.}]
    """
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(TRAIN), "test.csv": as_csv(TEST), "quorum.yaml": settings})
    finding = open_finding(page, "A broken rule (Ranges)")
    expect(finding).to_contain_text("'id' is outside its allowed range (at most 110) in 1 row of test")
    finding.get_by_text("Accept it in the settings file").click()
    expect(finding.get_by_text("- {check: rules.range, column: id, splits: [test], size: 1")).to_be_visible()
    expect(page.get_by_role("listitem").filter(has_text="<b>The vendor's samples.").first).to_be_visible()
    expect(page.get_by_role("article", name="Copies across splits")).to_have_count(0)

    finding.get_by_label("Remove these rows").check()
    expect(finding).to_contain_text("Fixed in the download. 1 row is removed from test.")
    # The two accepted copies stay.
    assert cleaned(page)["test.csv"] == as_csv(TEST[:-1])


@pytest.mark.slow
def test_wrong_labels_go_to_people_without_probabilities(site, new_page):
    right = tickets(200)
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"tickets.csv": mislabeled(right).to_csv(index=False).encode()})
    finding = open_finding(page, "Likely wrong labels")
    expect(finding.get_by_role("listitem").filter(has_text=right.text[0]).last).to_contain_text(right.label[0])
    expect(page.locator("#report")).not_to_contain_text("Other wrong labels are not found")
    finding.get_by_role("button", name="Send them to people").click()
    page.get_by_role("button", name="Create the project").click()
    page.get_by_role("link", name="Start labeling").click()
    expect(page.get_by_text(right.text[0])).to_be_visible()


@pytest.mark.slow
def test_conflicting_and_wrong_labels_share_one_button_and_one_count(site, new_page):
    rows = mislabeled(tickets(200))
    rows.loc[200] = [rows.text[1], rows.label[2]]
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"tickets.csv": rows.to_csv(index=False).encode()})
    expect(page.get_by_role("article").filter(has_text="these labels together with those under")).to_have_count(2)
    count = site.lead.call("GET", f"/api/v1/data-checks/{page.url.split('=')[1]}")["outcome"]["doubted_rows"]
    send = page.get_by_role("button", name="Send them to people")
    expect(page.get_by_role("article").filter(has=send)).to_contain_text(f"{count} different rows in all")
    send.click()
    expect(page.get_by_role("dialog")).to_contain_text(
        f"{count} rows. Equal rows share a task, so that makes {count - 1}")


@pytest.mark.slow
def test_wrong_labels_go_to_people_although_they_are_too_few_for_a_warning(site, new_page):
    rows = tickets(400)
    rows.loc[0, "label"] = next(label for label in rows.label if label != rows.label[0])
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"few.csv": rows.to_csv(index=False).encode()})
    finding = page.get_by_role("article", name="Likely wrong labels")
    expect(page.get_by_role("region", name="A few doubtful labels")).to_contain_text("wrong label")
    expect(finding).to_be_in_viewport()
    finding.get_by_role("button", name="Send them to people").click()
    page.get_by_role("button", name="Create the project").click()
    page.get_by_role("link", name="Start labeling").click()
    expect(page.locator("#answer")).to_contain_text(rows.text[0])


@pytest.mark.slow
def test_a_check_that_passes_says_what_it_found(site, new_page):
    rows = [[str(row), sentence(-1 - row % 299), ["no", "yes"][row % 299 % 2], ""] for row in range(300)]
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"train.csv": as_csv(rows), "test.csv": as_csv([[f"9{row[0]}", *row[1:]] for row in TEST[2:]])})
    expect(page.locator("#download")).to_contain_text("1 row is removed.")
    page.get_by_text("checks passed").click()
    expect(open_finding(page, "Exact duplicates").get_by_text(sentence(-1))).to_have_count(2)
    expect(page.locator("#report")).to_contain_text("Other wrong labels are not found")


@pytest.mark.slow(release=True)
def test_guessed_splits_and_columns_can_be_changed(site, new_page):
    page = new_page(site.base)
    page.expected += ["422"]
    log_in(page, "lead", "/check")
    drop(page, **{"one.csv": as_csv(TRAIN), "two.csv": as_csv(TEST), "cat.png": b"picture"})
    expect(page.get_by_role("alert")).to_contain_text("cat.png was not added")
    expect(page.get_by_role("heading", level=1)).to_contain_text("Check the reading first.")
    expect(page.get_by_label("Use of label")).to_have_value("label")
    page.get_by_label("Use of two.csv").select_option("test")
    expect(page.get_by_role("article", name="Copies across splits")).to_be_visible()
    page.get_by_label("Use of label").focus()
    page.get_by_label("Use of label").select_option("unused")
    expect(page.get_by_role("button", name="Guess the columns again")).to_be_visible()
    expect(page.get_by_label("Use of label")).to_have_value("unused")
    expect(page.get_by_label("Use of label")).to_be_focused()
    expect(page.get_by_role("article", name="Conflicting labels")).to_have_count(0)

    page.get_by_role("button", name="Delete the files").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete the files").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Check a dataset")
    assert not list(site.data.glob("checks/*/files/one.csv"))


@pytest.fixture(scope="module")
def stored_report(site) -> str:
    """The address of a finished check."""
    check = DataCheck(site.lead, {"train.csv": as_csv(TRAIN), "test.csv": as_csv(TEST)})
    check.run(check_cleaned=True)
    return f"/check?id={check.id}"


def test_a_report_that_was_stored_without_problems_still_shows_its_leak(site, stored_report, new_page):
    added = {"problems", "traits", "reading", "copies", "first_values", "surplus"}
    stripped = []

    def as_released(route):
        text = route.fetch().text()
        stripped.append(route.request.url)
        route.fulfill(json=json.loads(text, object_hook=lambda own: {key: own[key] for key in own if key not in added}))

    page = new_page(site.base)
    page.route(re.compile(r"(report|findings)\.json"), as_released)
    log_in(page, "lead", stored_report)
    expect(page.get_by_role("heading", level=1)).to_contain_text("Do not train on this yet.")
    expect(page.get_by_role("article", name="Copies across splits")).to_contain_text(TEST[0][1])
    expect(page.locator("main")).not_to_contain_text(re.compile("undefined|NaN"))
    assert len(stripped) >= 2


@pytest.mark.slow
def test_a_report_that_was_stored_without_tiers_shows_its_english_statements(site, stored_report, new_page):
    added = {"tier", "lines", "remarks", "remedy", "observation"}

    def as_released(route):
        text = route.fetch().text()
        route.fulfill(json=json.loads(text, object_hook=lambda own: {key: own[key] for key in own if key not in added}))

    page = new_page(site.base, locale="de")
    page.route(re.compile(r"report\.json"), as_released)
    log_in(page, "lead", stored_report)
    expect(page.get_by_role("article", name="Kopien in mehreren Splits")).to_contain_text("2 der 12 Zeilen")
    expect(page.locator("article [lang=en]").filter(has_text="conflicting labels").first).to_be_visible()
    expect(page.get_by_role("region", name="Beobachtungen")).to_be_visible()
    expect(page.locator("main")).not_to_contain_text(re.compile("undefined|NaN"))


def test_a_column_that_gives_the_label_away_is_named_in_german(site, new_page):
    rows = tickets(200)
    rows["queue_code"] = rows.label.factorize()[0]
    page = new_page(site.base, locale="de")
    log_in(page, "lead", "/check")
    drop(page, **{"tickets.csv": rows.to_csv(index=False).encode()})
    statement = page.get_by_role("article").get_by_role("paragraph").filter(has_text="queue_code").first
    expect(statement).to_be_visible()
    expect(statement).to_contain_text(re.compile(r"„queue_code“.* 100,0\s% der Labels"))
    # Only a release needs every translation.
    if IS_WHOLE:
        expect(page.locator("article [lang=en]")).to_have_count(0)


@pytest.mark.slow
def test_an_observation_has_one_line_and_does_not_make_the_verdict(site, new_page):
    rows = tickets(260)
    rows["wait"] = [row % 17 + 9 * (row >= 160) for row in range(260)]
    files = {"train.csv": rows[:160], "test.csv": rows[160:]}
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{name: part.to_csv(index=False).encode() for name, part in files.items()})
    expect(page.get_by_role("heading", level=1)).to_contain_text(
        re.compile(r"No check found a defect\. There (is|are) \d observation"))
    observations = page.get_by_role("region", name="Observations")
    line = observations.locator("summary").filter(has_text="'wait' is higher in test")
    expect(line).to_be_visible()
    expect(observations.get_by_role("button")).to_have_count(0)
    line.click()
    observations.get_by_role("button", name="Accept with a reason").click()
    assert faults_of(page) == []
    page.keyboard.type("The queue has grown.\n")
    expect(page.get_by_role("listitem").filter(has_text="The queue has grown.")).to_be_visible()
    expect(line).to_have_count(0)


@pytest.mark.slow
def test_a_folder_shows_its_subsets_which_are_cleaned_together_and_opened_one_by_one(site, new_page, tmp_path):
    write_files(tmp_path, SHOPS)
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Choose a folder").click()
    chooser.value.set_files(tmp_path / "shops")
    headline, subsets = page.get_by_role("heading", level=1), page.get_by_role("region", name="Subsets")
    expect(headline).to_contain_text("Do not use 2 of 3 subsets yet.")
    expect(subsets.locator("tbody tr")).to_have_text(
        [re.compile(text) for text in ("^de.*Serious.*Copies across splits", "^fr.*Fit$", "^it.*Serious")])
    copies = page.get_by_role("article", name="Copies across splits")
    expect(copies).to_contain_text("in 2 of 3 subsets")
    assert faults_of(page) == []
    expect(copies).to_contain_text("4 rows are removed from train.")
    assert cleaned(page)["it/train.csv"] == table(range(3000, 3058))

    subsets.get_by_role("button", name="Open the subset de").click()
    expect(copies).to_contain_text("2 of 22 test rows are also in train")
    assert cleaned(page)["test.csv"] == table(range(1060, 1080))
    copies.get_by_role("button", name="Accept with a reason").click()
    page.keyboard.type("Samples.\n")
    expect(headline).to_contain_text("Every problem is accepted.")
    page.get_by_role("button", name="Check all subsets").click()
    expect(headline).to_contain_text("Do not use 1 of 3 subsets yet.")
    page.goto("/check")
    expect(page.get_by_role("listitem").filter(has_text="shops")).to_contain_text("Do not use 1 of 3")


@pytest.mark.slow
def test_a_doubtful_reading_comes_first_and_is_corrected_in_its_description(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{name.removeprefix("seeds/"): content for name, content in SEEDS.items()})
    headline, editor = page.get_by_role("heading", level=1), page.get_by_label("Description of the files")
    expect(headline).to_contain_text("Check the reading first.")
    expect(page.get_by_role("region", name="Please check")).to_contain_text("versions of the same examples?")
    expect(page.get_by_role("group", name="The first row would be")).to_contain_text(sentence(1)[:20])
    expect(page.get_by_role("heading", name="If that is right")).to_be_visible()
    expect(page.get_by_role("button", name=re.compile("clean|Remove|Accept", re.IGNORECASE))).to_have_count(0)
    assert faults_of(page) == []

    editor.fill("version: 2\ntrain: train0.csv\ntest: <b>test1.csv\n")
    page.get_by_role("button", name="Confirm this description").click()
    expect(page.get_by_role("alert")).to_contain_text("line 3: test: '<b>test1.csv' is not among the uploaded files")
    assert editor.evaluate("area => area.value.slice(area.selectionStart, area.selectionEnd)") == "test: <b>test1.csv"
    page.keyboard.type("test: test1.csv")
    page.get_by_role("button", name="Check with this description").click()
    expect(headline).to_contain_text("Do not train on this yet.")
    page.get_by_text("Edit or download how the data is read (quorum.yaml)").click()
    assert download(page, "quorum.yaml") == b"version: 2\ntrain: train0.csv\ntest: test1.csv\n"


@pytest.mark.slow
@pytest.mark.parametrize("header, answer, column, use, line", [
    ("setup,prompt,response", "Add “setup” to the input", "setup", "input", "input: [setup, prompt]"),
    ("text,outcome_label,tone_label", "Use “tone_label” as the label", "tone_label", "label", "label: tone_label"),
])
def test_a_question_about_columns_is_answered_with_a_button(site, new_page, header, answer, column, use, line):
    def rows(numbers) -> bytes:
        cells = [[n % 2 if "label" in name else sentence(n + 500 * at) for at, name in enumerate(header.split(","))]
                 for n in numbers]
        return "\n".join([header, *(",".join(map(str, row)) for row in cells)]).encode()

    page = new_page(site.base)
    log_in(page, "lead", "/check")
    drop(page, **{"qa.zip": zipped({"qa/train.csv": rows(range(60)), "qa/test.csv": rows(range(60, 80))})})
    page.get_by_role("button", name=answer).click()
    page.get_by_text("Edit or download how the data is read (quorum.yaml)").click()
    expect(page.get_by_label(f"Use of {column}")).to_have_value(use)
    expect(page.get_by_role("heading", level=1)).not_to_contain_text("Check the reading first.")
    assert download(page, "quorum.yaml").decode().splitlines()[2:] == ["data: qa", line]
