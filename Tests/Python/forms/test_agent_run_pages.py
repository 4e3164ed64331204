"""Reading an agent's run, and answering a question about each of its tool calls."""

import json

import pytest
from playwright.sync_api import expect

from support.agent_runs import QUESTIONS, RULES, RUN, SLOTS, agent_project, calling, delivery, result, said
from support.browser import NARROW, log_in
from support.form_pages import answer_form, answers, check_look, open_form, press, slot
from support.forms import FormTeam, choice


def expect_call(page, number: int, grades: list[str]) -> None:
    """The dock asks about this call, which is in sight, and the calls' lines show these answers."""
    expect(page.locator(".dock .form-slot:visible").first).to_contain_text(f"Call {number} of 4")
    expect(page.locator(".call.current summary")).to_be_in_viewport()
    expect(page.locator(".call-grade")).to_have_text(grades)


def submit(page) -> None:
    with page.expect_response("**/annotation"):
        press(page, "Control+Enter")


def test_a_run_is_graded_call_by_call(site, new_page):
    team = agent_project(site, [RULES, RULES])
    page = open_form(new_page(site.base), "ann", team.id)
    prompt, lines = page.locator(".prompt summary"), page.locator(".call summary")
    expect(prompt).to_have_text("Rules for the delivery desk165 words")
    expect(page.get_by_text("Look up the order").locator("visible=true")).to_have_count(0)
    expect(lines.locator(".call-outcome")).to_have_text(
        ["Returned 3 fields", "Returned 14 items", "Error 409", "Booked."])

    press(page, "Alt+u")
    expect(page.locator(".call.current .json-line")).to_have_text(
        ['{"order": "88-41027"}', "{", '"id": 12345678901234567890,', '"floor": 3,', '"floor": 4', "}"])
    press(page, "Alt+u 1 Alt+u")
    listed = page.locator(".call.current .tool-text").last
    expect(listed).not_to_contain_text("SL-2")
    check_look(page, "agent")
    page.get_by_role("button", name="Show 12 more").click()
    listed.locator(".folded").click()
    assert json.loads(listed.inner_text()) == SLOTS

    press(page, "Alt+u 2")
    expect_call(page, 3, ["Right", "Wrong arguments", "Call 3 of 4", ""])
    page.locator(".reading").evaluate("(pane) => pane.scrollTo(0, 0)")
    press(page, "3")
    expect_call(page, 3, ["Right", "Wrong arguments", "Call 3 of 4", ""])
    press(page, "Control+z")
    expect_call(page, 2, ["Right", "Call 2 of 4", "", ""])
    press(page, "Alt+n 3 Alt+b Alt+b 1 Alt+n 2")
    expect(page.locator(".call-grade")).to_have_text(["Right", "Right", "Not needed", "Wrong arguments"])
    expect(page.locator(".dock .form-slot:visible")).to_contain_text(["Did the agent follow", "What went wrong"])
    press(page, "2")
    submit(page)
    assert answers(team) == [{"call": ["Right", "Right", "Not needed", "Wrong arguments"], "rules": "No"}]
    expect(prompt).to_contain_text("the same as in the previous task")


@pytest.mark.slow(release=True)
def test_a_prompt_that_differs_says_so_and_a_run_without_calls_is_asked_as_a_whole(site, new_page):
    other = RULES.replace("anything", "nothing", 1)
    rows = [{"run": [said("system", rules), said("user", "Hello?")]} for rules in (RULES, other)]
    team = FormTeam(site, QUESTIONS, rows, RUN)
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "1")
    submit(page)
    assert answers(team) == [{"rules": "Yes"}]
    expect(page.locator(".prompt summary")).to_contain_text("differs from the previous task")
    press(page, "Alt+u")
    expect(page.get_by_text("promise nothing")).to_be_visible()
    check_look(page, "agent-prompt")


@pytest.mark.slow(release=True)
def test_taps_lead_through_the_calls_on_a_phone(site, new_page):
    team = agent_project(site, [RULES], [QUESTIONS[0], QUESTIONS[2]])
    page = open_form(new_page(site.base, viewport=NARROW), "ann", team.id)
    right = page.get_by_role("radio", name="Right")
    right.dblclick()
    expect_call(page, 2, ["Right", "Call 2 of 4", "", ""])
    page.get_by_role("button", name="Next call").click()
    page.locator(".reading").evaluate("(pane) => pane.scrollTo(0, 0)")
    right.click()
    expect_call(page, 3, ["Right", "", "Call 3 of 4", ""])
    page.get_by_role("button", name="Outline").click()
    page.get_by_role("navigation", name="Outline").get_by_role("button", name="find_slots").click()
    expect_call(page, 2, ["Right", "Call 2 of 4", "", ""])
    for _ in range(3):
        right.click()
    slot(page, "why").locator("textarea").fill("Nothing.")
    submit(page)
    assert answers(team) == [{"call": ["Right"] * 4, "why": "Nothing."}]


@pytest.mark.slow(release=True)
def test_follow_ups_stand_with_their_call(site, new_page):
    about = {"each": "run", "calls": True}
    follow_up = choice("harmful", when={"call": ["Not needed"]}, **about)
    note = {"name": "note", "kind": "text", "match": "none", "optional": True} | about
    team = agent_project(site, [RULES], [QUESTIONS[0], follow_up, note, QUESTIONS[1]])
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "3")
    expect(page.locator(".dock .form-slot:visible")).to_have_count(3)
    press(page, "2")
    expect_call(page, 2, ["Not needed, no", "Call 2 of 4", "", ""])
    answer = {"call": ["Not needed", "Right", "Not needed", "Right"], "harmful": ["no", None, "yes", None],
              "note": [None, "1 is enough", None, None], "rules": "No"}
    answer_form(page, team.project["form"], answer)
    assert answers(team) == [answer]


@pytest.mark.slow(release=True)
def test_review_shows_the_votes_at_each_disputed_call(site, new_page):
    team = agent_project(site, [RULES])
    team.vote(*({"call": ["Right", "Right", third, "Right"], "rules": "Yes"} for third in ("Right", "Not needed")))
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect_call(page, 3, ["Right", "Right", "Disputed", "Right"])
    page.get_by_label("Show who").check()
    expect(page.locator(".call.current .call-votes > p > span")).to_contain_text(["Right", "Not needed"])
    expect(page.locator(".call-votes .voters")).to_have_text(["ann", "bob"])
    check_look(page, "agent-review")
    page.locator(".call.current").scroll_into_view_if_needed()
    with page.expect_response("**/adjudication"):
        press(page, "2 Control+Enter")
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == {
        "call": ["Right", "Right", "Wrong arguments", "Right"], "rules": "Yes"}


@pytest.mark.slow(release=True)
def test_nothing_of_an_irregular_run_is_hidden(site, new_page):
    log, numbers = "A line of the log.\n" * 3000 + "The end", list(range(150))
    run = [
        said("user", "Go."), result("z", "From nowhere", name="clock"),
        calling(("a", "shell", "ls <b>"), ("b", "count", '{"to": 150'), ("c", "wait", "{}"), ("d", "nest", "{}"))
        | {"reasoning_content": "First the files."},
        result("a", log), result("d", "[" * 5000 + "]" * 5000), said("assistant", "Still counting."),
        result("b", json.dumps(numbers))]
    team = FormTeam(site, [choice("fine")], [{"run": run}], RUN)
    page = open_form(new_page(site.base), "ann", team.id)
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    expect(page.locator(".call summary")).to_contain_text([
        "clockResult without a call", "shellls <b>", 'count{"to": 150', "waitNo result", "nestReturned 1 item",
        "ResultReturned 150 items"])
    for line in page.locator(".chat-fold > summary").all():
        line.click()
    check_look(page, "agent-irregular")
    while (more := page.locator(".tool-text .more")).count() > 0:
        more.first.click()
    texts = page.locator(".tool-text").all_inner_texts()
    assert texts[:3] == ["From nowhere", "ls <b>", log] and json.loads(texts[-1]) == numbers
    expect(page.get_by_text("First the files.")).to_be_visible()
    page.get_by_role("button", name="Copy").last.click()
    assert page.evaluate("navigator.clipboard.readText()") == json.dumps(numbers)


@pytest.mark.slow(release=True)
def test_spans_are_marked_in_the_prompt_and_the_results_of_a_run(site, new_page):
    run = delivery("Where is it?")[:5]
    question = choice("secret", kind="span", labels=["order", "place"], each="run", on="run", optional=True)
    team = FormTeam(site, [question], [{"run": run}], RUN)
    page = open_form(new_page(site.base), "ann", team.id)
    marked = [[{"start": 2, "end": 7, "label": "place"}], None, None, None, [{"start": 7, "end": 27, "label": "order"}]]
    answer_form(page, team.project["form"], {"secret": marked})
    assert answers(team) == [{"secret": marked}]
