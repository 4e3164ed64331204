"""One person, from the link that the server prints to a download, by each page's defaults and main button."""

import csv
import io
import zipfile

import pyarrow.parquet
import pytest
from playwright.sync_api import expect

from support.browser import go_to, log_in
from support.recordings import recording
from support.server import PASSWORD, Server, set_up_token

REVIEWS = [
    ["Order", "Stars", "Review", "sentiment", "Country", "Change", "model"],
    ["007", "5", "Sturdy, and it came early.", "good", "NA", "-1.50", "X1"],
    ["008", "1", 'Broke at once.\nThe "manual" is one line.', "bad", "DE", "", "X2"],
    ["009", "5", "Sturdy, and it came early.", "", "FR", "1e5", "X1"],
    ["010", "3", "Größer als gedacht", "", "AT", "0", ""],
]


def as_file(name, rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return {"name": name, "mimeType": "text/csv", "buffer": text.getvalue().encode()}


def rows_of(download):
    with open(download.path(), encoding="utf-8-sig", newline="") as file:
        return list(csv.reader(file))


class Newcomer:
    """Counts clicks, also those that only put the cursor into a field."""

    def __init__(self, page, token):
        self.page, self.clicks = page, 0
        page.goto(f"/setup?token={token}")
        self.type("Name", "me")
        self.type("Password", PASSWORD)
        self.press_main_button()

    def type(self, label, text):
        self.clicks += 1
        self.page.get_by_label(label).fill(text)

    def press_main_button(self, name=""):
        self.clicks += 1
        self.page.locator("main .primary:visible", has_text=name).click()

    def choose(self, file):
        with self.page.expect_file_chooser() as chooser:
            self.press_main_button("Choose files")
        chooser.value.set_files(file)

    def download(self, button: str):
        self.press_main_button("Export")
        expect(self.page.get_by_role("heading", level=1)).to_contain_text("ready")
        with self.page.expect_download() as download:
            self.press_main_button(button)
        return download.value


@pytest.fixture
def newcomer(tmp_path, new_page):
    with Server(tmp_path / "data") as visitor:
        page = new_page(visitor.base)
        yield Newcomer(page, set_up_token(tmp_path / "data"))
        page.goto("about:blank")


def test_a_recording_is_transcribed_and_downloaded_in_nine_clicks(newcomer):
    page = newcomer.page
    newcomer.choose({"name": "Counting.wav", "mimeType": "audio/wav", "buffer": recording(["digits/4", "digits/7"], 1)})
    expect(page.get_by_label("Kind of answer").locator(":checked")).to_have_text("Transcription")
    expect(page.get_by_label("Language")).to_be_empty()
    page.get_by_label("Language").fill("en")
    newcomer.press_main_button("Start labeling")
    page.wait_for_url("**/annotate/*")
    page.locator("#answer textarea").fill("Four, seven!")
    page.locator("#submit").click()
    with zipfile.ZipFile(newcomer.download("Check and export").path()) as archive:
        [shard] = [name for name in archive.namelist() if name.endswith(".parquet")]
        [row] = pyarrow.parquet.read_table(io.BytesIO(archive.read(shard))).to_pylist()
        [card] = [archive.read(name).decode() for name in archive.namelist() if name.endswith("README.md")]
    assert (row["text"], row["audio"]["bytes"][:4], len(row["input_features"])) == ("Four, seven!", b"fLaC", 80)
    assert "en" in card.split("language:")[1].split("\n", 2)[1]
    assert newcomer.clicks <= 9


@pytest.mark.slow(release=True)
def test_a_table_is_labeled_and_downloaded_with_all_its_rows_and_columns_in_eight_clicks(newcomer):
    page = newcomer.page
    newcomer.choose(as_file("My reviews.csv", REVIEWS))
    expect(page.get_by_label("Labels, one per line")).to_have_value("bad\ngood")
    expect(page.locator("#first-task")).to_contain_text("Sturdy, and it came early.")
    newcomer.press_main_button("Start labeling")
    page.wait_for_url("**/annotate/*")
    labels = ["good", "bad", "bad", "good"]
    for row, label in zip(REVIEWS[1:], labels, strict=True):
        expect(page.locator(".passage")).to_have_text(row[2])
        page.keyboard.press("1" if label == "bad" else "2")
    download = newcomer.download("Export")
    assert download.suggested_filename == "My reviews.csv"
    assert rows_of(download) == [[*row, label] for row, label in zip(REVIEWS, ["label", *labels], strict=True)]
    assert newcomer.clicks <= 8


@pytest.fixture
def start(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/new")
    return page


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("rows, kind", [
    ([["text", "rating"], ["One", "1"], ["Two", "3"], ["Three", "5"]], "Rating"),
    ([["text", "labels"], ["One", '["a", "b"]'], ["Two", "[]"]], "Multi-label"),
    ([["prompt", "a", "b"], ["Why?", "Because.", "No idea."]], "Comparison"),
    ([["question", "answer_1", "answer_2", "topic"], ["Why?", "Because.", "No idea.", "Life"]], "Comparison"),
    ([["prompt", "chosen", "rejected"], ["Why?", "Because.", "No idea."]], "Comparison"),
    ([["prompt", "gpt4", "llama-3", "uid"], ["Why?", "Because it is.", "No idea.", "u1"]], "Comparison"),
    ([["prompt", "ours", "theirs"], ["Why?", "Because **it** is. " * 20, "I have no idea. " * 20]], "Comparison"),
    ([["question", "context", "answer"], ["Why?", "It was late. " * 20, "It was too late. " * 20]], "Classification"),
    ([["prompt", "gpt4_score", "gpt35_score"], ["Why is that?", "4", "2"]], "Classification"),
])
def test_the_kind_is_proposed_from_the_columns(start, rows, kind):
    start.locator("input[type=file]").set_input_files(as_file("table.csv", rows))
    expect(start.get_by_label("Kind of answer").locator(":checked")).to_have_text(kind)
    expect(start.locator("#first-task")).to_contain_text(rows[1][0])


@pytest.mark.slow
def test_files_and_rows_that_are_left_out_are_named(start):
    paper = {"name": "paper.odt", "mimeType": "application/zip", "buffer": b"PK"}
    start.locator("input[type=file]").set_input_files(paper)
    expect(start.get_by_role("alert")).to_contain_text("Quorum cannot label paper.odt")
    gaps = as_file("gaps.csv", [["n", "Was"], [1, "Words"], [2, ""]])
    start.locator("input[type=file]").set_input_files([paper, gaps])
    expect(start.get_by_role("alert")).to_contain_text("Not included: paper.odt")
    expect(start.get_by_label("Labels, one per line")).to_be_focused()
    start.keyboard.type("yes 1\nno 2")
    start.get_by_role("radio", name="A team").check()
    start.get_by_role("button", name="Invite your team").click()
    expect(start.locator("#outcome")).to_contain_text("1 record left out: no text (row 2)")
    start.get_by_role("link", name="Invite your team").click()
    expect(start.get_by_role("dialog").get_by_role("spinbutton")).to_have_value("20")


@pytest.mark.slow
def test_somebody_alone_under_a_quorum_is_shown_the_way_out_and_can_bring_in_a_team(site, start):
    project = site.create_project("Too many", kind="classification", labels=["a", "b"], policy="4/7")
    start.goto(f"/projects/{project['id']}/sources")
    start.locator("#files").set_input_files([as_file(f"{name}.csv", [["text", "n"], [name, 1]]) for name in "xy"])
    for name in "xy":
        expect(start.locator("#import-preview")).to_contain_text(f"{name}1")
        start.get_by_role("button", name="Import", exact=True).click()
    start.get_by_role("link", name="Start labeling").click()
    for name in "xy":
        expect(start.locator(".passage")).to_have_text(name)
        start.keyboard.press("1")
    expect(start.locator("#no-task")).to_contain_text("2 tasks have no label yet, because 4 people must agree")
    start.get_by_role("button", name="Let one answer decide").click()
    start.get_by_role("link", name="Export").click()
    expect(start.get_by_role("heading", level=1)).to_have_text("2 rows are ready to export.")
    go_to(start, "Settings", "People")
    start.get_by_role("button", name="Ask for 2 matching answers").click()
    expect(start.get_by_text("One answer settles a task")).to_have_count(0)
    assert site.lead.call("GET", f"/api/v1/projects/{project['id']}")["policy"] == "2/3"


@pytest.mark.slow(release=True)
def test_somebody_alone_gets_a_skipped_task_back(site, start):
    rows = [["text", "label"], ["Hard", "a"], ["", "b"]]
    start.locator("input[type=file]").set_input_files(as_file("skipped.csv", rows))
    start.get_by_role("button", name="Start labeling").click()
    start.get_by_role("link", name="Start labeling").click()
    expect(start.locator(".passage")).to_have_text("Hard")
    start.locator("#skip").click()
    start.get_by_role("button", name="Label the skipped tasks").click()
    expect(start.locator(".passage:visible")).to_have_text("Hard")


@pytest.mark.slow(release=True)
def test_the_terms_of_a_page_are_explained(site, start):
    project = site.create_project("Words")
    start.goto(f"/projects/{project['id']}")
    expect(start.get_by_role("heading", level=1)).to_have_text("This project has no tasks yet.")
    start.get_by_role("button", name="Help").click()
    start.get_by_role("button", name="Words on this page").click()
    expect(start.get_by_role("definition").first).to_contain_text("One thing to label")
