"""The Export page shows rows and splits before it freezes, and its report leads from a stopped export to the files."""

import re
import zipfile

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.export_page import choose_for_version, choose_format, download_export, export_row, start_export
from support.forms import FormTeam, choice
from support.gate import Project, items, sentence
from support.omitted_marks import import_answers
from support.server import PASSWORD


def rows(count: int) -> list[dict]:
    return [{"text": sentence(row), "group": f"g{row}", "label": ["no", "yes"][row % 2]} for row in range(count)]


def open_page(site, new_page, project: Project):
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/export")
    page.get_by_role("radio", name="A classifier").check()
    return page


def refresh(page) -> None:
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")


def version_names(project: Project) -> list[str]:
    return [version["name"] for version in project.call("GET", "versions")["versions"]]


def test_other_split_options_are_warned_of_before_freezing_and_can_be_restored(site, new_page):
    project = Project(site.lead, site.data).add_items(rows(60))
    project.call("POST", "versions", {"ratios": {"train": 1 / 3, "validation": 1 / 3, "test": 1 / 3}})
    project.export()
    page = open_page(site, new_page, project.add_items(rows(66)))
    expect(page.locator("h1")).to_have_text("66 rows are ready to export. That is 6 more than in v1, your last export.")
    expect(page.locator("#split-moves")).to_have_text("Every row of v1 keeps its split.")

    page.get_by_role("button", name="Change").click()
    page.get_by_label("Seed").fill("7")
    expect(page.locator("#split-moves")).to_contain_text("would change their split since v1")
    expect(page.locator("#split-moves")).to_contain_text(re.compile(r"moves \d+ out of test and \d+ out of validation"))
    promised = int(page.locator("#split-moves b").inner_text().split()[0])
    assert faults_of(page) == []
    page.get_by_role("button", name="See the rows").click()
    expect(page.get_by_role("dialog").locator("tbody tr")).to_have_count(promised)
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Split as in v1").click()
    expect(page.locator("#split-moves")).to_have_text("Every row of v1 keeps its split.")
    assert version_names(project) == ["v1"]

    page.get_by_label("Seed").fill("7")
    download_export(page)
    assert project.call("GET", "versions/v2/diff?base=v1")["moved"]["count"] == promised


@pytest.mark.slow(release=True)
def test_a_new_copy_that_would_move_a_test_row_can_be_discarded(site, new_page):
    first = rows(40)
    project = Project(site.lead, site.data).add_items(first).freeze()
    moves = project.call("POST", "version-preview", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    tested = moves["comparison"]["moved_tasks"][0]["chunk"]["text"]
    in_test = {each["chunk"]["text"] for each in moves["comparison"]["moved_tasks"]}
    trained = next(row for row in first if row["text"] not in in_test)
    page = open_page(site, new_page, project.add_items([*first, trained | {"text": f"{tested} again"}]))
    expect(page.locator("#split-moves")).to_contain_text("1 from test to train")
    page.get_by_role("button", name="Discard 1 copy").click()
    expect(page.locator("#split-moves")).to_have_text("These are the rows and splits of v1.")
    page.get_by_role("button", name="Undo").click()
    expect(page.locator("#split-moves")).to_contain_text("1 row would change its split")


@pytest.mark.slow
def test_a_verdict_and_kept_splits_are_promised_only_for_rows_that_were_counted(site, new_page):
    project = Project(site.lead, site.data).add_items(rows(20)).freeze()
    page = open_page(site, new_page, project)
    title, moves = page.locator("#card-title"), page.locator("#split-moves")
    expect(title).to_contain_text("v1")
    expect(moves).to_have_text("These are the rows and splits of v1.")
    page.get_by_role("button", name="Change").click()
    page.get_by_label("Keep paraphrases in one split").check()
    expect(moves).to_contain_text("Paraphrases are not counted here")
    expect(title).not_to_contain_text("v1")
    page.get_by_label("Keep paraphrases in one split").uncheck()
    expect(title).to_contain_text("v1")

    page.expected.append("500")
    page.route("**/version-preview", lambda route: route.fulfill(status=500, json={"error": "It broke."}))
    refresh(page)
    expect(page.locator("#split-error")).not_to_be_empty()
    expect(moves).to_be_empty()
    expect(title).not_to_contain_text("v1")

    page.unroute("**/version-preview")
    project.call("POST", "erasures", {"speaker": "g3", "confirm": True})
    project.call("POST", "task-actions", {"action": "discard", "filter": {"group": "g4"}})
    refresh(page)
    expect(moves).to_contain_text("Rows of v1 that are left out: 1.")


@pytest.mark.slow
def test_an_export_that_an_erasure_has_deleted_is_not_offered_again(site, new_page):
    project = Project(site.lead, site.data).add_items(rows(10)).freeze()
    page = open_page(site, new_page, project)
    choose_for_version(page, "v1", "Export v1 again")
    download_export(page)
    expect(page.get_by_role("link", name="Download again")).to_be_visible()
    project.call("POST", "erasures", {"speaker": "g3", "confirm": True})
    refresh(page)
    expect(page.locator("#card-status")).to_contain_text("This export was deleted from the server.")
    expect(page.get_by_role("link", name="Download again")).to_be_hidden()


def test_an_empty_project_says_why_there_is_nothing_to_export(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{Project(site.lead, site.data).id}/export")
    expect(page.locator("h1")).to_contain_text("An export holds the tasks that have a label. Add tasks under Sources.")


@pytest.mark.slow
def test_wrong_shares_are_shown_even_if_folded_and_freeze_nothing(site, new_page):
    project = Project(site.lead, site.data).add_items(rows(10))
    page = open_page(site, new_page, project)
    for share, button, message in [("70", "Check and export", "add up to 90"), ("", "Freeze a version", "")]:
        page.get_by_role("button", name="Change").click()
        page.get_by_label("Train (%)").fill(share)
        page.get_by_role("button", name="Change").click()
        page.get_by_role("button", name=button).click()
        expect(page.get_by_label("Train (%)")).to_be_focused()
        expect(page.locator("#split-options .error")).to_contain_text(message)
        page.get_by_role("button", name="Change").click()
    assert version_names(project) == []


@pytest.mark.slow
def test_a_stopped_export_goes_on_when_its_problem_is_accepted(site, new_page):
    project = Project(site.lead, site.data).add_items(items(leaks=True, count=26)).freeze()
    page = open_page(site, new_page, project)
    downloads = set()
    page.on("download", lambda download: downloads.add(download.url))
    start_export(page)
    expect(page.locator("h1")).to_contain_text(re.compile("Do not train on v1 yet.*a copy in train.*Nothing was"))
    assert faults_of(page) == [] and not downloads
    page.get_by_role("button", name="Accept with a reason").click()
    with page.expect_download():
        page.keyboard.type("They are greetings.\n")
    expect(export_row(page, "v1")).to_contain_text("1 problem accepted")
    expect(page.locator("h1")).to_contain_text("Every problem is accepted.")
    expect(page.locator("#version-report")).to_be_hidden()
    assert len(downloads) == 1


@pytest.mark.slow(release=True)
def test_a_stopped_export_goes_on_with_the_repaired_version(site, new_page):
    project = Project(site.lead, site.data).add_items(items(leaks=True, count=26)).freeze()
    page = open_page(site, new_page, project)
    start_export(page)
    page.get_by_role("button", name="Discard 2 copies").click()
    with page.expect_download():
        page.get_by_role("button", name="Make and check the next version").click()
    expect(page.locator("h1")).to_contain_text("v2 is fit to train on.")
    expect(export_row(page, "v2").get_by_role("cell").nth(3)).to_have_text("50")


@pytest.mark.slow(release=True)
def test_the_last_download_is_offered_only_until_a_label_changes(site, new_page):
    project = Project(site.lead, site.data).add_items(rows(10))
    page = open_page(site, new_page, project)
    download_export(page)
    expect(page.get_by_role("link", name="Download again")).to_be_visible()
    project.call("POST", "task-actions", {"action": "label", "label": "no", "filter": {"label": "yes"}})
    refresh(page)
    expect(page.locator("#card-title")).to_contain_text("v2")
    expect(page.get_by_role("link", name="Download again")).to_be_hidden()

    choose_for_version(page, "v1", "Export v1 again")
    choose_format(page, "csv")
    with zipfile.ZipFile(download_export(page).path()) as archive:
        assert any(b",yes" in archive.read(name) for name in archive.namelist() if name.endswith(".csv"))
    assert version_names(project) == ["v1"]


@pytest.mark.slow(release=True)
def test_the_size_of_an_export_includes_its_recordings(site, new_page):
    project = Project(site.lead, site.data, "transcription").add_speech(leaks=False).freeze()
    project.export("jsonl")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/export")
    row = export_row(page, "v1")
    with page.expect_download() as download:
        row.get_by_role("link", name="Download").click()
    shown = float(row.get_by_role("cell").nth(5).inner_text().split()[0]) * 1000
    assert shown == pytest.approx(download.value.path().stat().st_size, rel=0.05)


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("reader", ["reviewer", "lead"])
def test_a_reviewer_and_an_archived_project_offer_only_what_exists(site, new_page, reader):
    project = Project(site.lead, site.data).add_items(rows(10)).freeze()
    project.export()
    if reader == "lead":
        project.call("PUT", "archival", {"archived": True})
    else:
        site.lead.call("POST", "/api/v1/users", {"name": reader, "password": PASSWORD, "role": "member"})
        project.call("POST", "members", {"name": reader, "role": "reviewer"})
    page = new_page(site.base)
    log_in(page, reader, f"/projects/{project.id}/export")
    with page.expect_download():
        export_row(page, "v1").get_by_role("link", name="Download").click()
    expect(page.locator("#plan")).to_be_hidden()
    if reader == "reviewer":
        expect(page.locator("h1")).to_contain_text("A manager of the project can export them.")
    page.get_by_role("button", name="More actions").click()
    expect(page.locator("#export-table .menu > *")).to_have_text(["Report", "Details and files"])


@pytest.mark.slow
def test_an_export_and_its_report_give_one_verdict_and_name_the_question_by_its_title(site, new_page):
    texts = [{"text": sentence(row)} for row in range(30)]
    team = FormTeam(site, [choice("spam", title="Is it spam?"), choice("rude")], texts)
    votes = [["no", "yes", "yes"], ["yes", "no", "no"]]
    import_answers(team, [[{"spam": vote, "rude": votes[row % 2][1]} for vote in votes[row % 2]] for row in range(30)])
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/export")
    purpose = page.get_by_role("radio", name="A classifier: Is it spam?")
    purpose.check()
    download_export(page)

    def expect_one_verdict():
        expect(page.locator("h1")).to_contain_text("v1 is too small to tell how good it is.", timeout=30_000)
        expect(page.locator("#card-status")).to_contain_text("Too small to tell")
        expect(export_row(page, "v1")).to_contain_text("Too small to tell")

    expect_one_verdict()
    page.reload()
    expect(export_row(page, "v1")).to_contain_text("Too small to tell")
    page.get_by_role("link", name="Read the report").click()
    expect_one_verdict()
    expect(purpose).to_be_checked()
    expect(page.locator("#report")).to_contain_text("Question 'Is it spam': ")
    expect(page.locator("#report")).to_contain_text("checks need other data or more rows")
    export_row(page, "v1").get_by_role("button", name="Delete").click()
    expect(page.get_by_role("dialog").get_by_role("heading")).to_have_text(re.compile(r"Is it spam\?$"))
    expect(page.get_by_role("dialog")).not_to_contain_text("??")
