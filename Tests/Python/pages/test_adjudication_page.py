"""Experts settle contested tasks and spot-check labels in a real browser."""

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, hold_requests, log_in
from support.forms import FormTeam, choice
from support.review import Project
from support.server import PASSWORD, wait_for

LONG = "give me a little more on the {} line and hold her there until the tug is clear of the quay, but not so {}"
WORDS = [("stern", "quick"), ("Stern", "quick."), ("spring", "quickly"), ("string", "quick"), ("stern", ""),
         ("bow", "fast"), ("turn", "quietly")]
ANSWERS = [LONG.format(*words).strip() for words in WORDS]


@pytest.fixture(scope="module")
def speech_project(site):
    """A recording whose tasks seven people answered in six ways."""
    project = site.create_project("Contested orders", policy="5/7")
    site.upload_speech(project)
    project = Project(site.lead, project["id"], project["name"])
    project.import_rows("annotations", [
        {"task": task["id"], "annotator": f"sailor {index}", "label": answer}
        for task in project.tasks() for index, answer in enumerate(ANSWERS)
    ])
    return project


def open_page(site, new_page, address: str):
    page = new_page(site.base, viewport=WIDE)
    log_in(page, "lead", address)
    return page


def task_text(page, text: str):
    return page.locator("#answer").get_by_text(text)


def choose_more(page, name: str) -> None:
    page.locator("#actions").get_by_role("button", name="More actions").click()
    page.locator("#actions .menu").get_by_role("button", name=name).click()


@pytest.mark.slow(release=True)
def test_equal_answers_are_one_names_are_hidden_and_the_decision_is_in_view(site, speech_project, new_page):
    page = open_page(site, new_page, f"/projects/{speech_project.id}/review?show=contested")
    expect(page.get_by_role("heading", name="2 words need your decision.")).to_be_visible()
    rows = page.locator(".proposal-list > .proposal")
    expect(rows).to_have_count(6)
    expect(rows.first.get_by_role("img", name="2 answers")).to_be_visible()
    expect(rows.first.locator("mark")).to_have_text(["stern", "quick"])
    expect(page.get_by_role("button", name="Decide")).to_be_in_viewport(ratio=1)
    expect(page.locator("audio[controls]")).to_have_count(0)
    expect(page.get_by_role("slider")).to_be_visible()

    expect(page.locator("#desk").get_by_text("sailor 0")).to_have_count(0)
    page.get_by_label("Show who").check()
    page.reload()
    expect(rows.first).to_contain_text("sailor 0")
    choose_more(page, "Send an answer back")
    expect(page.get_by_role("dialog").get_by_role("button", name="Send back")).to_have_count(7)


@pytest.mark.slow
def test_an_expert_settles_contested_tasks_by_keyboard(site, speech_project, new_page):
    ids = [task["id"] for task in speech_project.tasks()]
    page = open_page(site, new_page, f"/projects/{speech_project.id}/review?show=contested")
    decision = page.locator("#transcript")
    expect(page.get_by_role("button", name="Pause")).to_be_visible()
    page.keyboard.press("Tab")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    page.keyboard.press("Enter")
    expect(page.locator("#answer-problem")).to_contain_text("Choose the 2 disputed words")

    # The transcript is there once each contested word is chosen, and the answers are then marked against it.
    words = page.locator(".word-disputes")
    words.get_by_role("button", name="bow").click()
    expect(page.get_by_role("heading", name="1 word needs your decision.")).to_be_visible()
    words.get_by_role("button", name="quickly").click()
    expect(decision).to_have_value(LONG.format("bow", "quickly"))
    page.keyboard.press("Alt+n")
    page.keyboard.press("b")
    expect(decision).to_have_value(ANSWERS[2])
    expect(page.locator(".proposal-list > button").nth(1).locator("mark")).to_have_count(0)
    choose_more(page, "Record kinds of error")
    page.get_by_label("Word misheard").check()
    page.keyboard.press("Enter")
    expect(page.get_by_text("Task 1 is settled.")).to_be_visible()
    assert speech_project.label(ids[0]) == (ANSWERS[2], "adjudicated")

    page.keyboard.press("Alt+z")
    expect(page.locator("#origin")).to_have_text("Task 1")
    expect(decision).to_have_value(ANSWERS[2])
    expect(page.get_by_label("Word misheard")).to_be_checked()
    page.keyboard.press("/")
    decision.fill("all stop")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Task 1 is settled.")).to_be_visible()
    assert speech_project.label(ids[0]) == ("all stop", "adjudicated")

    expect(page.locator("#origin")).to_have_text("Task 2")
    page.keyboard.press("Alt+m")
    expect(page.get_by_text("you will not get it yourself")).to_be_visible()
    page.keyboard.press("Enter")
    expect(page.get_by_text("is open for more answers")).to_be_visible()
    expect(page.locator("#origin")).to_have_text("Task 3")
    page.keyboard.press("Alt+x")
    expect(page.get_by_text("is discarded.")).to_be_visible()
    assert [task["state"] for task in speech_project.tasks()[:3]] == ["settled", "open", "discarded"]


@pytest.mark.slow(release=True)
def test_a_decision_made_before_the_next_tasks_arrive_does_not_hold_them_up(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "ab", "second text": "ab"})
    page = new_page(site.base, viewport=WIDE)
    listings = hold_requests(page, f"**/adjudication?limit=1&task={project.tasks()[0]['id']}")
    decisions = hold_requests(page, "**/tasks/*/adjudication")
    log_in(page, "lead", f"/projects/{project.id}/review?show=contested&task={project.tasks()[1]['id']}")
    expect(task_text(page, "second text")).to_be_visible()
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    wait_for(lambda: page.evaluate("true") and listings and decisions, "both requests to be sent")
    listings[0].continue_()
    expect(task_text(page, "first text")).to_be_visible()
    decisions[0].continue_()
    expect(page.get_by_text("Task 2 is settled.")).to_be_visible()


@pytest.mark.slow
def test_the_next_task_does_not_wait_and_a_decision_that_fails_comes_back(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "ab", "second text": "ab", "third text": "ab"})
    first, second, third = (task["id"] for task in project.tasks())
    page = open_page(site, new_page, f"/projects/{project.id}/review?show=contested&task={third}")
    page.expected.append("ERR_FAILED")
    expect(task_text(page, "third text")).to_be_visible()
    held = []
    page.route("**/tasks/*/adjudication", lambda route: route.continue_() if held else held.append(route))
    page.keyboard.press("3")
    page.keyboard.press("Enter")
    expect(task_text(page, "first text")).to_be_visible()
    wait_for(lambda: page.evaluate("true") and held, "the decision to be sent")
    held[0].abort()
    expect(page.get_by_text("task 3 was not saved")).to_be_visible()

    page.keyboard.press("Escape")
    expect(page.get_by_role("radio", name="c")).to_be_checked()
    page.keyboard.press("Enter")
    expect(task_text(page, "second text")).to_be_visible()
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Go through them again").click()
    expect(task_text(page, "first text")).to_be_visible()
    page.get_by_role("radio", name="b").click()
    page.keyboard.press("Enter")
    expect(page.locator("#pane > .empty")).to_be_visible()
    assert [project.label(task)[0] for task in (first, second, third)] == ["b", "a", "c"]

    page.goto(f"/projects/{project.id}/review?show=contested&task={first}")
    expect(page.get_by_text("That task is not waiting for your decision.")).to_be_visible()


@pytest.mark.slow(release=True)
def test_a_decision_without_a_server_is_reported_and_keeps_its_row(site, new_page):
    project = Project.create(site.lead)
    texts = ["first text", "second text", "third text"]
    project.import_answers(dict.fromkeys(texts, "ab"))
    page = open_page(site, new_page, f"/projects/{project.id}/review?show=contested")
    page.expected.append("ERR_FAILED")
    expect(task_text(page, "first text")).to_be_visible()
    page.route("**/api/v1/**", lambda route: route.abort())
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    unsaved, unreachable = page.get_by_text("task 1 was not saved"), page.get_by_text("cannot be reached")
    expect(unreachable).to_be_visible()
    expect(unsaved).to_be_visible()
    expect(page.get_by_text("3 contested tasks wait for you.")).to_be_visible()
    expect(page.get_by_role("link").filter(has_text=" text")).to_contain_text(texts)

    page.unroute("**/api/v1/**")
    page.get_by_role("button", name="Open the first").click()
    expect(page.get_by_role("radio", name="a 1 answer")).to_be_checked()
    expect(unreachable).to_have_count(0)
    page.get_by_role("button", name="Decide").click()
    expect(page.get_by_text("Task 1 is settled.")).to_be_visible()
    expect(unsaved).to_have_count(0)


@pytest.mark.slow(release=True)
def test_an_undone_transcript_opens_at_its_last_word_or_at_the_whole_answers(site, speech_project, new_page):
    task = speech_project.tasks()[-1]
    page = open_page(site, new_page, f"/projects/{speech_project.id}/review?show=contested&task={task['id']}")
    decision = page.locator("#transcript")

    def decide_and_undo():
        with page.expect_response("**/adjudication"):
            page.get_by_role("button", name="Decide").click()
        with page.expect_response(f"**/adjudication?limit=1&task={task['id']}"):
            page.keyboard.press("Alt+z")
        expect(page.get_by_role("heading", name="No dispute is left.")).to_be_visible()

    for word in ("bow", "fast"):
        page.locator(".word-disputes").get_by_role("button", name=word).click()
    decide_and_undo()
    page.keyboard.press("a")
    expect(decision).to_have_value(LONG.format("bow", "quick"))
    page.locator(".proposal-list > button").first.click()
    decide_and_undo()
    page.keyboard.press("b")
    expect(decision).to_have_value(ANSWERS[2])


@pytest.mark.slow
def test_the_lead_sets_a_share_and_a_reviewer_finds_the_error_rate(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "aa", "second text": "aa"})
    page = open_page(site, new_page, f"/projects/{project.id}/quality#spot-checks")
    page.get_by_label("Share of tasks to check").fill("100")
    page.keyboard.press("Enter")
    page.get_by_role("link", name="Check labels").click()
    expect(page.get_by_role("button", name="The label is right")).to_be_visible()
    first = page.locator("#answer-form").get_attribute("data-task")
    page.keyboard.press("Enter")
    expect(page.get_by_text("is confirmed.")).to_be_visible()
    expect(page.locator("#answer-form")).not_to_have_attribute("data-task", first)
    page.get_by_role("button", name="The label is right").click()
    expect(page.locator("#pane > .empty")).to_be_visible()
    assert project.call("GET", "/spot-checks")["total"]["checked"] == 2

    page.keyboard.press("Alt+z")
    expect(page.get_by_text("is undone.")).to_be_visible()
    expect(page.get_by_role("radio", name="a")).to_be_checked()
    expect(page.get_by_text("reader 0")).to_have_count(0)
    page.get_by_label("Show who").check()
    expect(page.get_by_text("reader 0")).to_be_visible()
    page.keyboard.press("2")
    page.get_by_role("button", name="Save the correction").click()
    expect(page.get_by_text("is corrected.")).to_be_visible()
    assert sorted(task["consensus"]["label"] for task in project.tasks()) == ["a", "b"]

    page.goto(f"/projects/{project.id}/quality")
    expect(page.get_by_text("50.0% of the checked labels were wrong.")).to_be_visible()
    expect(page.get_by_text("between 9.5% and 90.5%")).to_be_visible()


@pytest.mark.slow
def test_a_label_is_corrected_and_undone_on_the_tasks_page(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "aa"})
    task = project.tasks()[0]["id"]
    page = open_page(site, new_page, f"/projects/{project.id}/tasks?task={task}")
    page.get_by_role("button", name="Correct").click()
    dialog = page.get_by_role("dialog", name="Correct the label of task 1")
    expect(dialog.get_by_role("radio", checked=True)).to_be_visible()
    page.keyboard.press("2")
    page.keyboard.type("/It is plainly b.")
    page.keyboard.press("Escape")
    expect(dialog.get_by_label("Note")).not_to_be_focused()
    page.keyboard.press("Enter")
    page.get_by_text("History of the label").click()
    history = page.get_by_role("list", name="History of the label")
    entries = ["lead corrected “a” to “b”.", "The quorum settled on “a”."]
    expect(history.get_by_role("listitem")).to_contain_text(entries)
    expect(history).to_contain_text("It is plainly b.")
    assert project.label(task) == ("b", "adjudicated")
    history.get_by_role("button", name="Undo").click()
    expect(history).to_contain_text("Undone by lead")
    assert project.label(task) == ("a", "quorum")


def test_a_second_expert_learns_that_there_is_a_decision_but_not_which(site, new_page):
    site.lead.call("POST", "/api/v1/users", {"name": "rae", "password": PASSWORD, "role": "member"})
    project = Project.create(site.lead, ["rae"], adjudication={"experts": 2})
    project.import_answers({"first text": "ab"})
    draft = {"action": "decide", "label": "c", "note": "Neither."}
    site.visitor.log_in("rae").call("POST", f"/api/v1/tasks/{project.tasks()[0]['id']}/adjudication", draft)
    page = open_page(site, new_page, f"/projects/{project.id}/review?show=contested")
    expect(page.get_by_text("Another reviewer has decided already.")).to_be_visible()
    expect(page.get_by_text("Neither.")).to_have_count(0)
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    expect(page.get_by_text("needs a second reviewer to agree.")).to_be_visible()

    page.get_by_role("button", name="Your decisions").click()
    page.get_by_role("dialog").get_by_role("button", name="Undo").click()
    expect(task_text(page, "first text")).to_be_visible()


@pytest.mark.slow(release=True)
def test_the_answers_are_in_view_above_a_long_list_of_labels(site, new_page):
    project = Project.create(site.lead, labels=list("abcdefghijklmnopqrstuvwxyz"))
    project.import_answers({"Which letter?": "ab"})
    page = open_page(site, new_page, f"/projects/{project.id}/review?show=contested")
    voted = page.locator(".shortlist .proposal")
    expect(voted).to_have_count(2)
    expect(voted.last).to_be_in_viewport(ratio=1)
    assert voted.last.bounding_box()["y"] < page.locator(".label-list").bounding_box()["y"]
    voted.last.click()
    expect(page.get_by_role("radio", name="b")).to_be_checked()

    page.set_viewport_size(NARROW)
    for part in (voted.last, page.locator("#submit")):
        expect(part).to_be_in_viewport(ratio=1)
    assert page.locator("#more-actions").bounding_box()["y"] == page.locator("#submit").bounding_box()["y"]
    assert faults_of(page) == []


@pytest.mark.slow
def test_on_a_phone_the_note_and_the_rarer_actions_are_in_the_menu(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "ab"})
    page = new_page(site.base, viewport=NARROW)
    log_in(page, "lead", f"/projects/{project.id}/review?show=contested")
    page.get_by_role("radio", name="b").click()
    assert page.locator("#actions").bounding_box()["height"] < 70
    choose_more(page, "Write a note")
    page.keyboard.type("Unsure")
    assert faults_of(page) == []
    choose_more(page, "Ask more people")
    page.get_by_role("button", name="Ask them").click()
    expect(page.get_by_text("is open for more answers")).to_be_visible()
    assert [decision["note"] for decision in project.call("GET", "/adjudications")["adjudications"]] == ["Unsure"]


@pytest.mark.slow
def test_what_was_entered_survives_later_and_a_reload_and_a_faster_reviewer_wins(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "ab", "second text": "ab"})
    first = project.tasks()[0]["id"]
    page = open_page(site, new_page, f"/projects/{project.id}/review?show=contested")
    page.expected.append("409")
    expect(task_text(page, "first text")).to_be_visible()
    page.keyboard.type("3/Neither")
    page.get_by_role("button", name="Later", exact=True).click()
    expect(task_text(page, "second text")).to_be_visible()
    expect(page.get_by_label("Note")).to_have_value("")
    page.goto(f"/projects/{project.id}/review?task={first}")
    expect(page.get_by_label("Note")).to_have_value("Neither")
    expect(page.get_by_role("radio", name="c")).to_be_checked()

    site.lead.call("POST", f"/api/v1/tasks/{first}/adjudication", {"action": "decide", "label": "a"})
    page.keyboard.press("Control+Enter")
    expect(page.get_by_text("Task 1 was no longer waiting")).to_be_visible()
    assert project.label(first) == ("a", "adjudicated")


@pytest.mark.slow
def test_an_answer_is_sent_back_from_the_menu(site, new_page):
    team = FormTeam(site, [choice("safe")], policy="2/2")
    team.vote({"safe": "yes"}, {"safe": "no"})
    page = open_page(site, new_page, f"{team.path}/review?show=contested")
    choose_more(page, "Send an answer back")
    page.get_by_title("Send this answer back to bob").click()
    page.get_by_role("dialog").get_by_role("textbox").fill("Read it again.")
    page.get_by_role("dialog").locator(".primary").click()
    expect(page.locator("#pane > .empty")).to_be_visible()
    assert team.take("bob")[0]["returned"]["remark"] == "Read it again."


@pytest.mark.slow
def test_the_filters_of_review_reach_beyond_its_first_hundred_tasks(site, new_page):
    rows = [{"id": n, "text": f"Text {n}"} for n in range(102)]
    team = FormTeam(site, [choice("safe"), choice("kind", title="Kind?")], rows, [{"name": "text"}], "2/2")
    second = [{"annotator": "early", "safe": "no"}] * 100 + [
        {"annotator": "late", "safe": "no"}, {"annotator": "early", "kind": "no"}]
    team.import_rows([
        {"id": n, "safe": "yes", "kind": "yes"} | own for n in range(102) for own in ({"annotator": "first"}, second[n])
    ], "&as=annotations")
    page = open_page(site, new_page, f"{team.path}/review")
    page.get_by_role("button", name="Contested 102").click()
    page.locator("[name=annotator]").select_option("late")
    expect(page.locator("#inbox .said")).to_have_text(["Text 100"])
    page.locator("[name=annotator]").select_option("")
    page.get_by_label("Contested question").select_option(label="Kind?")
    expect(page.locator("#inbox .said")).to_have_text(["Text 101"])
    page.goto(f"{team.path}/review?annotator=late")
    expect(page.locator("#answer")).to_contain_text("Text 100")
