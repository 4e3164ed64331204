"""The annotator's desk in Chromium: slow and lost connections, undo, corrections and the list of projects."""

import pytest
from playwright.sync_api import expect

from support.browser import log_in, log_out
from support.desk import LABELS, Team
from support.recordings import recording
from support.run_size import quick_or_whole
from support.server import wait_for

OFFLINE = "net::ERR_INTERNET_DISCONNECTED"


def open_desk(new_page, team: Team, name: str):
    page = new_page(team.site.base)
    log_in(page, name, f"/annotate/{team.id}")
    return page


def delay(page, milliseconds: int) -> None:
    """Slows down the page's requests, and lets the keyboard type ahead of them."""
    page.can_be_ready = False
    devtools = page.context.new_cdp_session(page)
    devtools.send("Network.enable")
    conditions = {"offline": False, "latency": milliseconds, "downloadThroughput": -1, "uploadThroughput": -1}
    devtools.send("Network.emulateNetworkConditions", conditions)


def shown_text(page):
    return page.locator("#answer .passage")


def wait_until_sent(page) -> None:
    is_empty = """() => Object.keys(localStorage).every((key) =>
        !key.startsWith("quorum.outbox.") || JSON.parse(localStorage[key]).refusal)"""
    wait_for(lambda: page.evaluate(is_empty), "the outbox to be empty")


def spoken_team(site, name: str, tasks: int) -> Team:
    team = Team(site, [name], tasks=0, kind="transcription", labels=[], chunking={"min": 0.3, "max": 2, "pause": 0.3})
    site.upload(team.project, "digits.wav", recording([f"digits/{1 + index % 5}" for index in range(tasks)], 1))
    return team


@pytest.mark.slow
def test_fifty_items_by_keyboard_alone(site, new_page):
    team = Team(site, ["ada"], tasks=50)
    page = open_desk(new_page, team, "ada")
    for number in range(50):
        expect(shown_text(page)).to_have_text(f"Text {number}")
        page.keyboard.press(str(1 + number % 2))
    expect(page.get_by_role("heading", name="All done")).to_be_focused()
    expect(page.locator("#counter")).to_have_text("50 answers today")
    assert team.votes() == [[LABELS[number % 2]] for number in range(50)]


def test_six_quick_choices_count_six_on_a_slow_connection(site, new_page):
    team = Team(site, ["ada"], tasks=6)
    page = open_desk(new_page, team, "ada")
    delay(page, 400)
    page.keyboard.type("121212")
    expect(page.get_by_role("heading", name="All done")).to_be_visible()
    assert team.votes() == [["cat"], ["dog"]] * 3


@pytest.mark.slow(release=True)
def test_many_transcripts_lose_no_letter_on_a_slow_connection(site, new_page):
    count = quick_or_whole(16, 50)
    team = spoken_team(site, "ada", count)
    page = open_desk(new_page, team, "ada")
    delay(page, 400)
    typed = [f"alpha {number}" for number in range(count)]
    # The first ten are typed without a glance at the page. A robot then outruns the connection, which nobody who
    # listens does, so it has to see each further task before it types.
    page.keyboard.type("\n".join(typed[:10]) + "\n")
    field = page.get_by_label("What do you hear?")
    for text in typed[10:]:
        # A field that was just hidden keeps the focus until the next frame.
        expect(field).to_be_visible()
        expect(field).to_be_focused()
        page.keyboard.type(text + "\n")
    wait_until_sent(page)
    assert team.votes()[:count] == [[text] for text in typed]


@pytest.mark.slow
def test_ten_answers_offline_and_back(site, new_page):
    team = spoken_team(site, "ada", 12)
    page = new_page(site.base)
    page.expected.append(OFFLINE)
    log_in(page, "ada", f"/annotate/{team.id}")
    page.context.set_offline(True)
    for number in range(10):
        expect(page.locator("#player .play")).to_be_enabled()
        page.keyboard.type(f"offline {number}\n")
    expect(page.get_by_text("10 answers are not sent yet")).to_be_visible()
    expect(page.get_by_role("heading", name="Waiting for a connection")).to_be_visible()
    log_out(page)
    expect(page.get_by_role("dialog")).to_contain_text("10 answers are not sent yet")
    page.keyboard.press("Escape")
    page.context.set_offline(False)
    wait_until_sent(page)
    expect(page.get_by_label("What do you hear?")).to_be_focused()
    assert team.votes()[:10] == [[f"offline {number}"] for number in range(10)]


def test_unsent_answers_survive_an_expired_session_and_are_sent_once_by_two_tabs(site, new_page):
    team = Team(site, ["ada"], tasks=4)
    page = open_desk(new_page, team, "ada")
    page.expected.append("401")
    page.context.clear_cookies()
    page.keyboard.press("2")
    page.wait_for_url("**/login*")
    assert team.votes() == [[]] * 4
    log_in(page, "ada", f"/annotate/{team.id}")
    page.context.new_page().goto(f"/annotate/{team.id}")
    expect(page.locator("#counter")).to_have_text("1 answer today")
    assert team.votes() == [["dog"], [], [], []]


@pytest.mark.slow(release=True)
def test_several_requests_that_find_the_session_expired_lead_to_the_login_page(site, new_page):
    team = Team(site, ["ada"], tasks=4)
    page = open_desk(new_page, team, "ada")
    page.expected.append("401")
    page.context.clear_cookies()
    # Showing the next task makes two requests of its own.
    page.keyboard.press("Escape")
    expect(page.get_by_role("button", name="Log in")).to_be_visible()


@pytest.mark.slow
def test_of_two_people_on_one_task_the_late_one_is_told(site, new_page):
    team = Team(site, ["ada", "ben"], tasks=1)
    late = open_desk(new_page, team, "ada")
    late.expected += [OFFLINE, "409"]
    late.context.set_offline(True)
    late.keyboard.press("1")
    team.release("ada")
    other = open_desk(new_page, team, "ben")
    other.keyboard.press("2")
    wait_until_sent(other)
    late.context.set_offline(False)
    for _ in ("at once", "after a reload"):
        expect(late.get_by_role("alert")).to_contain_text("does not count. It is kept")
        expect(late.get_by_role("alert").locator(".said")).to_have_text("cat")
        expect(late.locator("#own-answers")).to_contain_text("Kept, not counted")
        late.reload()
    assert team.votes() == [["dog"]]
    assert team.uncounted(team.tasks()[0]["id"]) == [("ada", "cat", "late")]


def test_a_refused_answer_can_be_sent_again(site, new_page):
    team = Team(site, ["ada"], tasks=2)
    page = open_desk(new_page, team, "ada")
    page.expected.append("403")
    page.route("**/annotation", lambda route: route.fulfill(status=403, json={"detail": "Not now."}), times=1)
    page.keyboard.press("1")
    page.get_by_role("button", name="Send again").click()
    expect(page.get_by_role("button", name="Send again")).to_be_hidden()
    wait_until_sent(page)
    assert team.votes()[0] == ["cat"]


@pytest.mark.slow
def test_an_answer_is_undone_or_opened_for_correction_and_the_draft_stays(site, new_page):
    team = spoken_team(site, "ada", 4)
    page = open_desk(new_page, team, "ada")
    field = page.get_by_label("What do you hear?")
    page.keyboard.type("one\ntoo\nhalf typed")
    wait_until_sent(page)
    page.keyboard.press("Alt+z")
    expect(field).to_have_value("")
    page.keyboard.press("Control+Shift+z")
    expect(field).to_have_value("half typed")
    page.locator("#undo").click()
    expect(field).to_have_value("too")
    page.keyboard.type(" late\n")
    expect(field).to_have_value("half typed")

    page.keyboard.press("Alt+ArrowUp")
    page.keyboard.press("Alt+ArrowUp")
    expect(field).to_have_value("one")
    expect(page.locator("#player .play")).to_be_enabled()
    page.keyboard.type(" more\n")
    expect(field).to_have_value("half typed")
    page.keyboard.press("Alt+s")
    expect(page.get_by_role("alert")).to_contain_text("You have typed an answer")
    field.clear()
    page.keyboard.press("Alt+s")
    wait_until_sent(page)
    expect(page.locator("#own-answers .said")).to_have_text(["[silence]", "too late", "one more"])
    assert team.votes()[:3] == [["one more"], ["too late"], ["[silence]"]]
    first, second, *_ = team.tasks()
    assert team.uncounted(first["id"]) + team.uncounted(second["id"]) == [
        ("ada", "one", "corrected"), ("ada", "too", "withdrawn")]


@pytest.mark.slow
def test_a_skip_can_be_undone_and_a_flag_moves_on(site, new_page):
    team = Team(site, ["ada"], tasks=3)
    page = open_desk(new_page, team, "ada")
    page.keyboard.press("Escape")
    expect(shown_text(page)).to_have_text("Text 1")
    wait_until_sent(page)
    page.get_by_role("button", name="Undo", exact=True).click()
    expect(shown_text(page)).to_have_text("Text 0")
    page.keyboard.press("2")
    page.keyboard.press("Alt+f")
    page.keyboard.type("2\n")
    expect(shown_text(page)).to_have_text("Text 2")
    wait_until_sent(page)
    assert team.votes() == [["dog"], [], []]
    assert team.work("ada")["tasks"] == 1


@pytest.mark.slow
def test_leaving_the_page_hands_the_tasks_to_colleagues(site, new_page):
    team = Team(site, ["ada", "ben"], tasks=2)
    page = open_desk(new_page, team, "ada")
    assert team.work("ben")["labeling"] == "waiting"
    page.get_by_role("link", name="Quorum").click()
    wait_for(lambda: team.work("ben")["tasks"] == 2, "the tasks to be released")


@pytest.mark.slow
def test_the_list_leads_to_a_returned_answer_and_then_says_done(site, new_page):
    team = Team(site, ["ida"], tasks=1)
    team.answer("ida", "cat")
    team.send_back(team.tasks()[0]["annotations"][0], "It <b>barks</b>.")
    page = new_page(site.base)
    log_in(page, "ida", "/")
    row = page.get_by_role("listitem").filter(has=page.get_by_role("link", name=team.project["name"], exact=True))
    expect(row).to_contain_text("1 answer came back with a remark")
    row.get_by_role("link", name="Start labeling").click()
    expect(page.locator("#context")).to_contain_text("It <b>barks</b>.")
    expect(page.get_by_role("radio", name="cat")).to_be_checked()
    page.keyboard.press("2")
    page.get_by_role("link", name="Your projects").click()
    expect(row).to_contain_text("Done: nothing is left for you")
    expect(row.get_by_role("link", name="Start labeling")).to_have_count(0)
    assert team.votes() == [["dog"]]


@pytest.mark.slow(release=True)
def test_what_was_typed_follows_a_moved_cut(site, new_page):
    team = spoken_team(site, "ada", 3)
    page = open_desk(new_page, team, "ada")
    old_task = page.locator("#answer-form").get_attribute("data-task")
    page.keyboard.type("one and")
    page.keyboard.press("Alt+f")
    page.keyboard.press("Enter")
    page.get_by_role("dialog").get_by_role("slider").press("ArrowLeft")
    page.get_by_role("dialog").locator(".button.primary").click()
    expect(page.locator("#answer-form")).not_to_have_attribute("data-task", old_task)
    expect(page.get_by_label("What do you hear?")).to_have_value("one and")


@pytest.mark.slow(release=True)
def test_a_lead_sends_an_answer_back_from_the_task_and_sees_its_record(site, new_page):
    team = Team(site, ["ada"], tasks=1)
    served = team.answer("ada", "cat")
    team.send("ada", "PUT", served, "dog")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{team.id}/tasks?task={served['task']['id']}")
    expect(page.get_by_text("Replaced by ada with a correction")).to_be_visible()
    page.get_by_role("button", name="Send back to ada").click()
    page.get_by_label("What should they change?").fill("It purrs.")
    page.get_by_role("dialog").get_by_role("button", name="Send back", exact=True).click()
    page.get_by_role("button", name="Show earlier answers").click()
    expect(page.get_by_text("Sent back to ada by lead")).to_be_visible()
    expect(page.get_by_text("It purrs.")).to_be_visible()
    assert team.take("ada")[0]["returned"] == {"answer": "dog", "remark": "It purrs."}


@pytest.mark.slow
def test_an_answer_on_which_the_server_keeps_failing_holds_up_only_its_own_task(site, new_page):
    team = Team(site, ["ada"], tasks=3)
    failing = f"**/assignments/{team.take('ada')[0]['assignment']['id']}/annotation"
    page = open_desk(new_page, team, "ada")
    page.expected.append("500")
    methods = []
    page.route(failing, lambda route: (methods.append(route.request.method), route.fulfill(status=500)))
    page.keyboard.press("1")
    expect(page.get_by_text("1 answer is not sent yet")).to_be_visible()
    page.locator("#undo").click()
    expect(shown_text(page)).to_have_text("Text 0")
    page.keyboard.type("212")
    expect(page.get_by_text("The server keeps failing")).to_be_visible()
    # The notice can appear while the other answers are still on their way.
    wait_for(lambda: team.votes() == [[], ["cat"], ["dog"]], "the answers to the other tasks")
    assert set(methods) == {"POST"}
    page.unroute(failing)
    page.get_by_role("button", name="Try now").click()
    expect(page.get_by_role("heading", name="All done")).to_be_visible()
    assert team.votes() == [["dog"], ["cat"], ["dog"]]


@pytest.mark.slow(release=True)
def test_logging_out_without_a_connection_says_that_it_failed(site, new_page):
    page = open_desk(new_page, Team(site, ["ada"], tasks=1), "ada")
    page.expected += [OFFLINE, "401"]
    page.context.set_offline(True)
    log_out(page)
    expect(page.get_by_text("You are still logged in")).to_be_visible()
    expect(shown_text(page)).to_have_text("Text 0")
    page.context.set_offline(False)
    log_out(page)
    page.wait_for_url("**/login*")


@pytest.mark.slow(release=True)
def test_the_key_hint_of_the_guidelines_keeps_its_distance_in_arabic(site, new_page):
    team = Team(site, ["ada"], tasks=1, guidelines="Read it twice.")
    page = new_page(site.base, locale="ar")
    log_in(page, "ada", f"/annotate/{team.id}")
    expect(page.locator("#show-guidelines kbd")).to_be_visible()
    title, hint = (page.locator(f"#show-guidelines > {part}").bounding_box() for part in ("span", "kbd"))
    assert title["x"] - (hint["x"] + hint["width"]) >= 4


def test_an_answer_names_its_task(site, new_page):
    team = Team(site, ["ada"], tasks=1)
    page = open_desk(new_page, team, "ada")
    expect(shown_text(page)).to_have_text("Text 0")
    with page.expect_request("**/annotation") as sent:
        page.keyboard.press("1")
    assert sent.value.post_data_json["task"] == team.tasks()[0]["id"]
