"""Review's inbox in a real browser: its list, its address, and its flags."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, go_to, hold_requests, log_in
from support.review import Project
from support.server import PASSWORD

PRESS_WHEN_SHOWN = """([text, key]) => new MutationObserver((_, observer) => {
  if (!document.querySelector("#answer")?.textContent.includes(text)) return;
  observer.disconnect();
  const event = new KeyboardEvent("keydown", { ...key, bubbles: true, cancelable: true });
  setTimeout(() => {
    document.activeElement.dispatchEvent(event);
    window.hasPressed = true;
  });
}).observe(document.body, { childList: true, subtree: true })"""


def open_inbox(site, new_page, project: Project, query: str = "", viewport=WIDE):
    page = new_page(site.base, viewport=viewport)
    log_in(page, "lead", f"/projects/{project.id}/review{query}")
    return page


def contested(site, count: int) -> Project:
    project = Project.create(site.lead)
    project.import_answers({f"Text {number}.": "ab" for number in range(count)})
    return project


def flag(project: Project, index: int, reason: str, note: str | None = None) -> None:
    """Looks the task up without seeing its answers."""
    task = project.call("GET", "/task-search")["tasks"][index]["id"]
    project.lead.call("POST", f"/api/v1/tasks/{task}/flags", {"reason": reason, "note": note})


def unseen(project: Project) -> list[bool]:
    return [row["hidden"] for row in project.call("GET", "/task-search")["tasks"] if row["state"] != "settled"]


def choose_filter(page, name: str) -> None:
    button = page.get_by_role("group", name="What to review").get_by_role("button", name=name)
    button.click()
    expect(button).to_have_attribute("aria-pressed", "true")


def press_twice(page, key: str, event: dict, next_text: str) -> None:
    """The page itself presses the key again, so that this comes right after the next item on a busy machine too."""
    page.evaluate(PRESS_WHEN_SHOWN, [next_text, event])
    page.keyboard.press(key)
    page.wait_for_function("() => window.hasPressed")
    page.wait_for_timeout(300)


def test_the_list_shows_no_answer_and_counts_none_as_seen(site, new_page):
    site.lead.call("POST", "/api/v1/users", {"name": "rae", "password": PASSWORD, "role": "member"})
    project = Project.create(site.lead, ["rae"], labels=["zebra", "yak", "gnu"])
    project.import_answers({
        "Disputed": ["zebra", "yak"], "Harbour": ["gnu"], "Lighthouse": ["gnu"], "Flagged": ["yak"],
        "Settled first": ["zebra", "zebra"], "Settled second": ["yak", "yak"]})
    project.call("POST", "/groups", {"basis": "answer"}, by=site.visitor.log_in("rae"))
    project.call("PUT", "/spot-checks/share", {"share": 1})
    flag(project, 3, "question", "I chose yak, is that right?")
    page, responses = new_page(site.base, viewport=WIDE), []
    log_in(page, "lead", f"/projects/{project.id}/sources")
    go_to(page, "Review")
    inbox = page.url
    # A late response to this page could not be read once the page is gone.
    page.goto("about:blank")
    page.on("requestfinished", lambda request: responses.append(request.response()))
    page.goto(inbox)
    rows = page.locator("#inbox a")
    expect(rows).to_contain_text([
        "FlaggedA question for the lead", "DisputedContested", "Harbour2 similar tasks", "The next of 2 spot checks"])
    expect(rows).to_have_count(4)
    expect(page.get_by_role("heading", name="1 contested task waits for you.")).to_be_visible()
    expect(page.get_by_text("1 flag or question waits for you.")).to_be_visible()
    assert faults_of(page) == []
    for name in ("Contested 1", "Similar tasks 1", "Spot checks 2"):
        choose_filter(page, name)
        expect(rows).to_have_count(1)
        expect(page.get_by_role("button", name="Open the first")).to_be_visible()

    # The project's own description has its labels, and the stream of events never ends.
    bodies = [each.text() for each in responses if re.search(r"/api/v1/(?!projects/\d+($|/events))", each.url)]
    assert bodies and not re.search("zebra|yak|gnu", " ".join([*bodies, page.inner_text("body")]))
    choose_filter(page, "Contested")
    page.reload()
    expect(page.get_by_role("button", name="Open the first")).to_be_visible()
    choose_filter(page, "Flags")
    expect(page.get_by_text("I chose yak")).to_be_visible()
    assert unseen(project) == [True] * 4

    choose_filter(page, "Contested")
    page.keyboard.press("Enter")
    expect(page.locator("#answer")).to_contain_text("Disputed")
    assert unseen(project) == [False, True, True, True]


@pytest.mark.slow
def test_keys_step_through_the_list_and_the_address_follows(site, new_page):
    project = contested(site, 3)
    page = open_inbox(site, new_page, project, "?show=contested")
    task, current = page.locator("#answer"), page.locator("#inbox [aria-current]")
    for key, number in [(None, 0), ("Alt+PageDown", 1), ("Alt+PageDown", 2), ("Alt+PageUp", 1)]:
        if key:
            page.keyboard.press(key)
        expect(task).to_contain_text(f"Text {number}.")
        expect(current).to_contain_text(f"Text {number}.")
    expect(page).to_have_url(re.compile(r"\?show=contested&task=\d+$"))
    choose_filter(page, "Flags")
    expect(page.get_by_role("heading", name="Nobody is waiting for a reply.")).to_be_visible()
    page.go_back()
    page.reload()

    for number in (1, 2, 0):
        expect(task).to_contain_text(f"Text {number}.")
        page.keyboard.press("Escape")
    expect(page.get_by_role("heading", name="Only the 3 items that you left for later remain.")).to_be_visible()
    page.get_by_role("button", name="Go through them again").click()
    for number in range(3):
        expect(task).to_contain_text(f"Text {number}.")
        page.keyboard.press("1")
        page.keyboard.press("Control+Enter")
    expect(page.get_by_role("heading", name="No contested task is waiting for you.")).to_be_visible()
    expect(page.locator("#pane").get_by_role("link")).to_have_count(1)
    assert [each["consensus"]["label"] for each in project.tasks()] == ["a"] * 3


@pytest.mark.slow(release=True)
def test_a_long_list_is_paged_and_a_refresh_moves_nothing(site, new_page):
    project = contested(site, 1_050)
    tasks = [each["id"] for each in project.tasks()]
    page = open_inbox(site, new_page, project, f"?show=contested&task={tasks[99]}")
    rows, task = page.locator("#inbox a"), page.locator("#answer")
    expect(task).to_contain_text("Text 99.")
    expect(rows).to_have_count(100)
    page.keyboard.press("Alt+PageDown")
    expect(task).to_contain_text("Text 100.")
    expect(page.locator("#inbox [aria-current]")).to_be_in_viewport()

    # Somebody else decides the open task and one above it.
    page.keyboard.press("2")
    for each in (tasks[0], tasks[100]):
        site.lead.call("POST", f"/api/v1/tasks/{each}/adjudication", {"action": "decide", "label": "a"})
    expect(page.get_by_role("button", name="Contested 1,048")).to_be_visible()
    expect(rows.nth(99)).to_have_attribute("aria-current", "true")
    expect(task).to_contain_text("Text 100.")
    expect(task.get_by_role("radio", checked=True)).to_have_value("b")

    for count in range(301, 1_002, 100):
        page.locator("#more").click()
        expect(rows).to_have_count(count)
    page.locator("#more").click()
    expect(rows.last).to_contain_text("Text 1049.")
    expect(page.locator("#more")).to_be_hidden()


@pytest.mark.slow
def test_on_a_phone_the_list_takes_the_place_of_the_task(site, new_page):
    page = open_inbox(site, new_page, contested(site, 2), "?show=contested", NARROW)
    expect(page.locator("#answer")).to_contain_text("Text 0.")
    expect(page.locator("#inbox")).to_be_hidden()
    page.get_by_role("button", name="Inbox 2").click()
    choose_filter(page, "All")
    assert faults_of(page) == []
    page.get_by_role("link", name="Text 1.").click()
    expect(page.locator("#answer")).to_contain_text("Text 1.")
    expect(page.locator("#inbox")).to_be_hidden()


@pytest.mark.slow
def test_a_flag_leads_to_the_label_of_its_task(site, new_page):
    project = Project.create(site.lead, labels=["zebra", "yak"])
    project.import_answers({"First": ["zebra", "zebra"]})
    flag(project, 0, "question", "Is this right?")
    page = open_inbox(site, new_page, project, "?show=flags")
    page.get_by_role("link", name="See its label and answers").click()
    expect(page.get_by_role("button", name="Correct the label")).to_be_visible()


@pytest.mark.slow
def test_a_flag_is_answered_resolved_and_reopened(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"First": "a", "Second": "a"})
    flag(project, 0, "question", "Is this a or b?")
    page = open_inbox(site, new_page, project, "?show=flags")
    expect(page.get_by_text("Is this a or b?")).to_be_visible()
    page.keyboard.press("/")
    page.keyboard.type("See the guidelines")
    page.get_by_label("Show the reply to everybody").check()
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    page.get_by_role("button", name="Reply and resolve").click()
    expect(page.get_by_role("heading", name="Nobody is waiting for a reply.")).to_be_visible()
    [resolved] = project.call("GET", "/flags?state=resolved")["flags"]
    assert [(each["text"], each["shared"]) for each in resolved["comments"][1:]] == [("See the guidelines", True)]

    page.get_by_label("State").select_option("Resolved")
    page.get_by_role("button", name="Reopen").click()
    expect(page.locator(".toast")).to_contain_text("The flag is open again.")
    choose_filter(page, "Flags 1")
    page.get_by_role("button", name="Label it myself").click()
    page.keyboard.press("3")
    page.keyboard.press("Control+Enter")
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert project.label(resolved["task"]["id"]) == ("c", "adjudicated")


def test_a_private_task_is_released_only_by_its_own_button(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"My card is 1234": "a"})
    flag(project, 0, "private")
    page = open_inbox(site, new_page, project, "?show=flags")

    def standing():
        [row] = project.call("GET", "/task-search?state=open")["tasks"] or [None]
        return "discarded" if row is None else "withheld" if row["withheld"] else "served"

    expect(page.get_by_text("This task is flagged as private.")).to_be_visible()
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="Nobody is waiting for a reply.")).to_be_visible()
    assert standing() == "discarded"
    page.keyboard.press("Control+z")
    expect(page.get_by_text("This task is flagged as private.")).to_be_visible()
    assert standing() == "withheld"
    page.get_by_role("button", name="Release it for labeling").click()
    expect(page.locator(".toast")).to_contain_text("The flag is resolved.")
    assert standing() == "served"


@pytest.mark.slow
def test_a_doubled_enter_or_click_resolves_one_flag(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({f"Text {number}.": "a" for number in range(3)})
    for index in range(3):
        flag(project, index, "question", "Which?")
    page = open_inbox(site, new_page, project, "?show=flags")
    rows, task = page.locator("#inbox a"), page.locator("#answer")
    expect(rows).to_have_count(3)
    texts = rows.locator(".said").all_inner_texts()
    expect(task).to_contain_text(texts[0])

    press_twice(page, "Enter", {"key": "Enter", "code": "Enter"}, texts[1])
    expect(task).to_contain_text(texts[1])
    page.locator("#submit").hover()
    page.mouse.down()
    page.mouse.up()
    expect(task).to_contain_text(texts[2])
    with page.expect_request("**/resolution") as first:
        page.mouse.down(click_count=2)
        page.mouse.up(click_count=2)
        page.keyboard.press("Control+z")
    assert first.value.method == "DELETE"
    expect(task).to_contain_text(texts[1])
    assert len(project.call("GET", "/flags?state=resolved")["flags"]) == 1


def test_a_doubled_key_discards_one_task(site, new_page):
    page = open_inbox(site, new_page, contested(site, 3), "?show=contested")
    expect(page.locator("#answer")).to_contain_text("Text 0.")
    press_twice(page, "Alt+x", {"key": "x", "code": "KeyX", "altKey": True}, "Text 1.")
    expect(page.locator("#answer")).to_contain_text("Text 1.")
    expect(page.locator("#inbox a")).to_have_count(2)


@pytest.mark.slow
def test_undoing_a_decision_that_fails_leaves_the_one_before_it(site, new_page):
    project = contested(site, 3)
    page = open_inbox(site, new_page, project, "?show=contested")
    task, held = page.locator("#answer"), hold_requests(page, f"**/tasks/{project.tasks()[1]['id']}/adjudication")
    for number in range(2):
        expect(task).to_contain_text(f"Text {number}.")
        page.keyboard.press("1")
        page.keyboard.press("Control+Enter")
    expect(task).to_contain_text("Text 2.")
    page.keyboard.press("Control+z")
    page.expected.append("422")
    held[0].fulfill(status=422, json={"detail": "Not this time."})
    expect(page.get_by_text("Not this time.")).to_be_visible()
    page.keyboard.press("2")
    page.keyboard.press("Control+Enter")
    expect(task).to_contain_text("Text 1.")
    assert project.tasks()[0]["consensus"]["label"] == "a"


@pytest.mark.slow
def test_a_spot_check_that_fails_late_says_so_and_leaves_the_open_item(site, new_page):
    project = contested(site, 1)
    project.import_answers({"Settled": "aa"})
    project.call("PUT", "/spot-checks/share", {"share": 1})
    page = open_inbox(site, new_page, project)
    task, held = page.locator("#answer"), hold_requests(page, "**/spot-check")
    page.locator("#inbox [data-kind='spot_check']").click()
    expect(task).to_contain_text("Settled")
    page.locator("#submit").click()
    page.locator("#inbox [data-kind='contested']").click()
    expect(task).to_contain_text("Text 0.")
    page.expected.append("422")
    held[0].fulfill(status=422, json={"detail": "Not this time."})
    expect(page.get_by_text("Not this time.")).to_be_visible()
    expect(task).to_contain_text("Text 0.")
