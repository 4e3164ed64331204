"""The tasks page in a browser."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, filter_by_label, log_in, more_actions
from support.recordings import recording
from support.review import Project
from support.server import PASSWORD
from support.task_search import ROWS, create, create_messages

TEXTS = {item: text for item, text, *_ in ROWS}


@pytest.fixture(scope="module")
def messages(site):
    return create_messages(site.lead, "messages")


def open_tasks(site, new_page, project: int, query: str = "", viewport=WIDE):
    page = new_page(site.base, viewport=viewport)
    log_in(page, "lead", f"/projects/{project}/tasks{query}")
    return page


def expect_rows(page, items: str) -> None:
    expect(page.locator("td.cell-text")).to_have_text([TEXTS[item] for item in items])


@pytest.mark.slow
def test_the_filter_and_the_order_are_in_the_address(site, messages, new_page):
    page = open_tasks(site, new_page, messages.id)
    page.get_by_role("searchbox").fill("FOX")
    expect_rows(page, "dg")
    page.get_by_label("Tasks to show").select_option(label="1 open")
    expect_rows(page, "g")
    page.go_back()
    expect_rows(page, "dg")
    page.go_back()
    expect(page.get_by_role("searchbox")).to_have_value("")

    page.get_by_role("button", name="Filter", exact=True).click()
    page.get_by_label("Imported column").select_option("year")
    page.get_by_label("Comparison").select_option("min")
    page.get_by_label("Value").fill("2000")
    page.get_by_label("Answered until").fill("2024-03-04")
    page.get_by_role("button", name="Apply").click()
    more_actions(page, "Columns")
    page.get_by_role("checkbox", name="year").check()
    page.get_by_role("button", name="Apply").click()
    page.get_by_role("button", name="year", exact=True).click()
    page.reload()
    expect(page.locator("td.cell-imported")).to_have_text(["2019", "2020", "2021"])
    filter_by_label(page, "secret")
    page.get_by_role("button", name="Show all tasks").click()
    expect_rows(page, "eacbfdg")


@pytest.mark.slow
def test_a_lead_is_told_what_opening_answers_costs_before_they_look(site, new_page):
    tasks = create_messages(site.lead, "warned")
    page = open_tasks(site, new_page, tasks.id, f"?state=settled&task={tasks.row('f')['id']}")
    panel = page.locator("#panel")
    expect(panel).to_contain_text("Once you see the answers, you no longer get this task on the labeling page.")
    assert tasks.row("f")["hidden"]
    panel.get_by_role("button", name="Open the answers").click()
    expect(panel.get_by_role("list", name="Answers").first).to_contain_text("secret")
    expect(panel).to_contain_text("2 answers must match, and it has 1 so far.")
    assert tasks.served_texts() == {TEXTS["g"]}

    page.get_by_label("Tasks to show").select_option(label="All 7 tasks")
    more_actions(page, "Show answers")
    expect(page.get_by_role("dialog")).to_contain_text("You will not be asked any task whose answers are shown")
    assert tasks.row("e")["hidden"]
    page.get_by_role("button", name="Show the answers").click()
    expect(page.locator("td.cell-label").nth(4)).to_have_text("ham")


def test_a_label_is_corrected_from_the_side_panel(site, new_page):
    tasks = create_messages(site.lead, "corrected")
    page = open_tasks(site, new_page, tasks.id)
    page.get_by_role("button", name="Correct the label").click()
    page.get_by_role("dialog").get_by_text("secret").click()
    page.get_by_role("dialog").locator("button.primary").click()
    expect(page.locator("td.cell-label").first).to_have_text("secret")
    expect(page.locator("#panel")).to_contain_text("A reviewer decided. 0 of 2 answers match.")


@pytest.mark.slow(release=True)
def test_the_matches_are_downloaded_frozen_and_found_again(site, messages, new_page):
    page = open_tasks(site, new_page, messages.id, "?label=ham")
    expect(page.locator("#range")).to_have_text("2 tasks")
    more_actions(page, "Export")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("You will not be asked any task whose answers or label are in the file.")
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Export").click()
    assert len(download.value.path().read_text().splitlines()) == 3

    more_actions(page, "Freeze")
    for name, share in [("Train", "100"), ("Validation", "0"), ("Test", "0")]:
        dialog.get_by_label(name).fill(share)
    dialog.get_by_role("button", name="Freeze").click()
    expect(page.get_by_text("v1 is frozen with 2 examples.")).to_be_visible()

    more_actions(page, "Find copies")
    dialog.get_by_label("Text to look for").fill("quick brown fox jumps")
    dialog.get_by_role("button", name="Look for it").click()
    expect(dialog).to_contain_text("Found in 1 task.")
    expect(dialog.get_by_role("listitem")).to_contain_text("v1: train")


@pytest.mark.slow(release=True)
def test_pages_follow_the_arrow_keys_and_a_phone_opens_a_task_over_the_list(site, new_page):
    tasks = create(site.lead, "paged")
    page = open_tasks(site, new_page, tasks.id)
    expect(page.get_by_role("link", name="Add sources")).to_be_visible()
    tasks.add("items", [{"id": number, "text": f"text {number}"} for number in range(130)])
    page.reload()
    page.get_by_role("cell", name="text 48").click()
    page.keyboard.press("ArrowDown")
    expect(page.locator("#panel")).to_contain_text("text 49")
    page.keyboard.press("ArrowDown")
    expect(page.locator("#range")).to_have_text("51 to 100 of 130")
    page.get_by_role("button", name="Previous").click()
    expect(page.locator("#range")).to_have_text("1 to 50 of 130")

    page.set_viewport_size(NARROW)
    expect(page.locator("#panel")).to_be_hidden()
    page.get_by_text("text 3", exact=True).click()
    expect(page.locator("#panel")).to_be_focused()
    page.get_by_role("button", name="Back to the list").click()
    expect(page.locator("[aria-selected] a")).to_be_focused()


@pytest.mark.slow(release=True)
def test_space_plays_a_task_and_a_dropped_recording_is_found(site, new_page):
    project = site.create_project("speech", chunking={"min": 2, "max": 4, "pause": 0.2})
    site.upload_speech(project)
    page = open_tasks(site, new_page, project["id"])
    page.locator("td.cell-state").nth(1).click()
    expect(page).to_have_url(re.compile(r"task=\d+"))
    page.keyboard.press("Space")
    expect(page.locator("#panel").get_by_role("button", name="Pause")).to_be_visible()

    dropped = page.evaluate_handle(
        """(bytes) => {
          const transfer = new DataTransfer();
          transfer.items.add(new File([Uint8Array.from(bytes)], "found.wav"));
          return transfer;
        }""", list(recording(["digits/4", "digits/7"], seed=1)))
    page.dispatch_event("#list", "drop", {"dataTransfer": dropped})
    expect(page.get_by_role("dialog")).to_contain_text("Found in 1 task.")


@pytest.mark.slow
def test_tasks_are_reopened_discarded_and_labeled_singly_or_together(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first": "ab", "second": "ab", "third": "ab", "agreed": "aa"})
    site.lead.call("POST", "/api/v1/users", {"name": "asked", "password": PASSWORD, "role": "member"})
    project.call("POST", "/members", {"name": "asked", "role": "annotator"})
    page = open_tasks(site, new_page, project.id)
    panel, selection, states = page.locator("#panel"), page.locator("#selection"), page.locator("td.cell-state")
    undo = page.locator(".toast").get_by_role("button", name="Undo")
    panel.get_by_role("button", name="Ask more people").click()
    page.get_by_role("button", name="Ask them").click()
    expect(states).to_have_text(["Open", "Contested", "Contested", "Settled"])
    undo.click()
    panel.get_by_role("button", name="Discard").click()
    expect(states).to_have_text(["Discarded", "Contested", "Contested", "Settled"])
    undo.click()
    expect(states).to_have_text(["Contested", "Contested", "Contested", "Settled"])

    page.get_by_label("Select all tasks on this page").check()
    page.get_by_label("Select task 2").press("Space")
    expect(selection).to_contain_text("3 tasks selected")
    assert faults_of(page) == []
    selection.get_by_role("button", name="Discard").click()
    expect(states).to_have_text(["Discarded", "Contested", "Discarded", "Discarded"])
    expect(selection).to_be_hidden()

    page.get_by_label("Select all tasks on this page").check()
    selection.get_by_role("button", name="Set the label").click()
    page.get_by_role("dialog").get_by_role("radio").first.check()
    page.get_by_role("dialog").get_by_role("button", name="Set the label").click()
    expect(page.locator(".toast p")).to_have_text("1 task has the new label. 3 tasks are unchanged: already discarded.")

    more_actions(page, "Recent actions")
    page.get_by_role("listitem").filter(has_text="3 tasks are discarded.").get_by_role("button", name="Undo").click()
    expect(states).to_have_text(["Contested", "Settled", "Contested", "Settled"])


@pytest.mark.slow(release=True)
def test_an_action_reaches_the_matches_on_all_pages(site, new_page):
    tasks = create(site.lead, "many")
    tasks.add("items", [{"id": n, "text": f"{'even' if n % 2 == 0 else 'odd'} {n}"} for n in range(120)])
    page = open_tasks(site, new_page, tasks.id, "?q=odd")
    page.get_by_label("Select all tasks on this page").check()
    page.get_by_role("button", name="Select all 60").click()
    page.locator("#selection").get_by_role("button", name="Discard").click()
    expect(page.locator(".toast p")).to_have_text("60 tasks are discarded.")
    assert tasks.get("/counts", q="even")["counts"]["open"] == 60


@pytest.mark.slow(release=True)
def test_the_table_shows_where_a_person_differs_and_the_tasks_that_an_address_lists(site, messages, new_page):
    listed = ",".join(str(messages.row(item)["id"]) for item in "abe")
    page = open_tasks(site, new_page, messages.id, f"?tasks={listed}")
    expect_rows(page, "abe")
    more_actions(page, "Columns")
    page.get_by_label("Show the answers of").select_option(label="bob-messages")
    page.get_by_role("button", name="Apply").click()
    expect(page.locator("td.cell-answer .said")).to_have_text(["ham", "ham"])
    expect(page.locator("td.cell-answer").last).to_have_text("Hidden until opened")
    expect(page.get_by_role("img", name="Differs from the label")).to_have_count(1)
    page.get_by_role("button", name="Filter", exact=True).click()
    page.get_by_label("Label differs from person").select_option(label="bob-messages")
    page.get_by_role("dialog").locator(".primary").click()
    expect_rows(page, "b")


@pytest.mark.slow(release=True)
def test_somebody_alone_asks_again_and_is_served_the_task(site, new_page):
    tasks = create(site.lead, "alone", policy="1/1")
    tasks.add("items", [{"id": "a", "text": "Win a prize"}])
    page = new_page(site.base, viewport=WIDE)
    log_in(page, "lead", f"/annotate/{tasks.id}")
    for key, label in [("1", "ham"), ("2", "spam")]:
        expect(page.get_by_role("radio").first).to_be_visible()
        page.keyboard.press(key)
        expect(page.get_by_role("heading", name="All done")).to_be_visible()
        page.goto(f"/projects/{tasks.id}/tasks")
        expect(page.locator("td.cell-label")).to_have_text(label)
        page.locator("#panel").get_by_role("button", name="Ask more people").click()
        expect(page.locator(".toast p")).to_have_text("1 task is back for you to label again.")
        page.goto(f"/annotate/{tasks.id}")


@pytest.mark.slow
def test_a_task_flagged_as_private_is_discarded_or_released(site, new_page):
    tasks = create(site.lead, "private")
    tasks.add("items", [{"id": "a", "text": "My phone number"}])
    site.lead.call("POST", f"/api/v1/tasks/{tasks.row('a')['id']}/flags", {"reason": "private"})
    page = open_tasks(site, new_page, tasks.id)
    expect(page.locator("td.cell-state")).to_have_text("Private")
    for name, text in [("projects", "1 task is flagged as private"), ("annotate", "flagged as private")]:
        page.goto(f"/{name}/{tasks.id}")
        expect(page.locator("main")).to_contain_text(text)
    page.get_by_role("link", name="Decide now").click()
    page.get_by_role("button", name="Discard the task").click()
    expect(page.get_by_text("Nobody is waiting for a reply.")).to_be_visible()
    assert tasks.row("a")["state"] == "discarded"
    page.locator(".toast").get_by_role("button", name="Undo").click()
    page.get_by_role("button", name="Release it for labeling").click()
    expect(page.get_by_text("Nobody is waiting for a reply.")).to_be_visible()
    assert tasks.served_texts() == {"My phone number"}


@pytest.mark.slow(release=True)
def test_the_panel_shows_settled_labels_around_a_task_but_no_open_answers(site, new_page):
    created = site.create_project("around", policy="2/2", chunking={"min": 0.3, "max": 2, "pause": 0.3})
    site.upload(created, "digits.wav", recording(["digits/1", "digits/2", "digits/3"], 1))
    project = Project(site.lead, created["id"], created["name"])
    first, second, third = (row["id"] for row in project.call("GET", "/task-search")["tasks"])
    answers = [(first, "ann", "one"), (first, "bob", "one"), (third, "ann", "three")]
    project.import_rows("annotations", [{"task": task, "annotator": by, "label": text} for task, by, text in answers])
    page = open_tasks(site, new_page, project.id, f"?task={second}")
    expect(page.locator("#panel .around > *")).to_have_text(["Before", "one"])
    assert project.call("GET", "/task-search")["tasks"][2]["hidden"]


@pytest.mark.slow
def test_a_version_names_its_filter_and_export_options_in_words(site, new_page):
    tasks = create_messages(site.lead, "described")
    path = f"/api/v1/projects/{tasks.id}"
    chunk = tasks.row("a")["chunk"]
    conditions = {"source": chunk["source"], "min_agreement": 50, "columns": [{"name": "year", "min": "2000"}]}
    site.lead.call("POST", f"{path}/versions", {"filter": conditions})
    site.lead.call("POST", f"{path}/versions/v1/exports", {"format": "jsonl", "fail_on": "none"})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{tasks.id}/export#v1")
    version = page.get_by_role("dialog", name="Version v1")
    expect(version).to_contain_text(f"Source: {chunk['filename']}, Agreement at least 50%, and year is at least 2000")
    expect(version).to_contain_text("Stop on: Nothing (do not check)")


@pytest.mark.slow
def test_a_link_filters_by_verdict_but_never_reveals_one(site, new_page):
    tasks = create_messages(site.lead, "judged")
    verdicts = [{"id": item, "model": "judge", "label": "ham", "reason": f"Why {item}"} for item in "acg"]
    tasks.add("predictions", verdicts)
    page = open_tasks(site, new_page, tasks.id, "?sample=false&model=judge&verdict=ham&reveal=true")
    page.expected.append("422")
    expect_rows(page, "ac")
    expect(page.locator("#chips button")).to_have_text(["Judged by: judge", "Verdict: ham", "Not in the random sample"])
    expect(page.locator("#panel")).to_contain_text("Why a")

    page.get_by_role("button", name="Remove the filter: Verdict: ham").click()
    page.locator("td.cell-text").get_by_text(TEXTS["g"]).click()
    expect(page.locator("#panel")).to_contain_text("A model has graded this task")
    page.get_by_role("button", name="Open the answers").click()
    expect(page.locator("#panel")).to_contain_text("Why g")

    page.get_by_role("button", name="Filter", exact=True).click()
    page.get_by_role("dialog").get_by_label("Verdict", exact=True).select_option("ham")
    page.get_by_role("button", name="Apply").click()
    expect_rows(page, "ac")
    more_actions(page, "Export")
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Export").click()
    expect(dialog).to_contain_text("would skip the unsettled tasks (1)")
    dialog.get_by_role("button", name="Cancel").click()
    more_actions(page, "Show answers")
    page.get_by_role("button", name="Show the answers").click()
    expect_rows(page, "acg")
    more_actions(page, "Export")
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Export").click()
    assert len(download.value.path().read_text().splitlines()) == 4
    expect(page.locator("#range")).to_have_text("3 tasks")

    page.goto(f"{site.base}/projects/{tasks.id}/quality")
    # The first two people agree on both tasks, and the judge agrees with them on one.
    expect(page.locator("#models tbody tr")).to_contain_text(re.compile("judge.*50%.*100%.*1 of 2"))
