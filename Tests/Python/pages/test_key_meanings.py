"""Each key has one meaning on every screen with a task, and the manual lists the keys from the table in the code."""

import json
import re

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.form_pages import answers, open_form, press, slot
from support.forms import FormTeam, choice
from support.page_scripts import call_script
from support.program import REPOSITORY
from support.review import Project

COMMENT = {"name": "why", "kind": "text", "match": "none", "optional": True}
SCORE = {"name": "score", "kind": "rating"}
TEXTS = [{"text": f"Text {number}"} for number in range(60)]
LONG = "A paragraph of a long report.\n\n" * 150

# Each event is given its time, so that the speed of the machine changes nothing.
PRESS_TWICE = """([key, gap]) => {
  const start = performance.now();
  for (const delay of [0, gap]) {
    const event = new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true });
    Object.defineProperty(event, "timeStamp", { value: start + delay });
    document.activeElement.dispatchEvent(event);
  }
}"""


def press_twice(page, key: str, milliseconds: int) -> None:
    page.evaluate(PRESS_TWICE, [key, milliseconds])


def send(page, keys: str) -> None:
    with page.expect_response("**/annotation"):
        press(page, keys)


def expect_task(page, number: int) -> None:
    expect(page.locator(".answer-input")).to_contain_text(re.compile(rf"Text {number}(?!\d)"))


def test_the_manual_lists_the_keys_of_the_table():
    [[actions, fixed]] = call_script("keys/actions.js", "(table) => [table.ACTIONS, table.FIXED_KEYS]", [None])
    messages = json.loads((REPOSITORY / "static/locales/en.json").read_text())
    rows = fixed["task"] + fixed["form"] + fixed["review"] + [
        (keys, f"keys.action.{action}") for action, keys in actions.items()
        if keys and action != "leave" and not action.startswith(("segment-", "tag-", "snippet-"))]
    assert actions["leave"] == actions["skip"], "they share a row"
    messages["keys.action.skip"] = messages["keys.leave-or"].replace("{{action}}", messages["keys.action.skip"])
    labels = call_script("keys/key-names.js", "({ keyLabel }, keys) => keys.map(keyLabel)", [keys for keys, _ in rows])
    lines = [
        f"| {', '.join(f'<kbd>{label}</kbd>' for label in own)} | {messages[message]} |"
        for own, (_, message) in zip(labels, rows, strict=True)]
    table = "\n".join(["| key | action |", "|---|---|", *lines])
    manual = (REPOSITORY / "docs/reference/labeling/annotator.md").read_text()
    assert manual.endswith(f"\n{table}\n"), f"The guide for annotators should end with:\n{table}"
    assert {message for group in fixed.values() for _, message in group} <= set(messages)


@pytest.mark.slow
@pytest.mark.parametrize("question, keys", [
    (SCORE, "1"),
    pytest.param({"name": "topic", "kind": "classification", "labels": [f"l{n}" for n in range(24)]}, "1 1",
                 marks=pytest.mark.slow(release=True)),
], ids=["rating", "search"])
def test_only_a_slash_opens_the_comment_and_it_keeps_every_character(site, new_page, question, keys):
    team = FormTeam(site, [question, COMMENT], TEXTS, policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    comments = ["code does not run", "2 has a bug", "'a/b' is wrong?"]
    for comment in comments:
        press(page, f"{keys} Alt+n")
        expect(page.locator("textarea")).not_to_be_focused()
        page.keyboard.type(f"/{comment}")
        send(page, "Enter")
    given = answers(team)
    assert [answer.pop("why") for answer in given] == comments
    assert given == [given[0]] * 3


@pytest.mark.slow
def test_enter_stops_at_required_questions_only(site, new_page):
    questions = [choice("safe"), COMMENT, choice("kind") | {"optional": True}, SCORE, COMMENT | {"name": "more"}]
    team = FormTeam(site, questions, TEXTS, policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "Enter Enter")
    expect(page.locator("#answer-problem")).to_be_visible()
    send(page, "1 c e / o k Enter 4 Enter")
    assert answers(team) == [{"safe": "yes", "why": "ok", "score": 4}]


def test_a_doubled_digit_or_escape_acts_on_one_task(site, new_page):
    team = FormTeam(site, [choice("safe")], TEXTS, policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    press_twice(page, "1", 190)
    expect_task(page, 1)
    expect(page.locator(".answer-input :checked")).to_have_count(0)
    press_twice(page, "Escape", 100)
    expect_task(page, 2)


@pytest.mark.slow
def test_undo_takes_back_each_step_and_then_the_last_answer(site, new_page):
    names = {"name": "names", "kind": "span", "labels": ["name", "number"]}
    team = FormTeam(site, [names, SCORE, COMMENT], TEXTS, policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    send(page, "0 Enter 5 Enter")
    marks, score = page.locator(".tagged"), slot(page, "score").locator(":checked")
    press(page, "ArrowRight 1 Enter 2 3 / o k Escape Control+z")
    expect(page.locator("textarea")).to_have_value("")
    expect(score).to_have_value("3")
    press(page, "Alt+z")
    expect(score).to_have_value("2")
    press(page, "Control+z")
    expect(score).to_have_count(0)
    expect(marks).to_have_count(1)
    press(page, "Control+z Control+Shift+z")
    expect(marks).to_have_count(1)
    press(page, "Control+z")
    expect(marks).to_have_count(0)
    assert answers(team) == [{"names": [], "score": 5}]
    send(page, "Control+z")
    expect_task(page, 0)
    assert answers(team) == []


@pytest.mark.slow
def test_escape_leaves_the_field_then_the_panel_and_lastly_the_task(site, new_page):
    team = FormTeam(site, [SCORE, COMMENT], TEXTS, policy="1/1", guidelines="Be fair.")
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "Alt+g / Escape")
    expect(page.locator("textarea")).not_to_be_focused()
    expect(page.get_by_text("Be fair.")).to_be_visible()
    press_twice(page, "Escape", 490)
    expect(page.get_by_text("Be fair.")).to_be_hidden()
    expect_task(page, 0)
    press(page, "Space Escape")
    expect_task(page, 1)


@pytest.mark.slow
def test_a_digit_only_scrolls_to_a_question_that_is_out_of_sight(site, new_page):
    chat = [{"role": "user", "content": LONG}, {"role": "assistant", "content": "Done."}]
    question = choice("right") | {"each": "chat", "role": "assistant"}
    team = FormTeam(site, [question], [{"chat": chat}], [{"name": "chat", "type": "chat"}])
    page = open_form(new_page(site.base), "ann", team.id)
    option = page.get_by_role("radio", name="yes")
    press(page, "1")
    expect(option).to_be_in_viewport()
    expect(option).not_to_be_checked()
    press(page, "1")
    expect(option).to_be_checked()


@pytest.mark.slow
def test_scrolling_changes_no_decision_and_undo_takes_one_back(site, new_page):
    team = FormTeam(site, [choice("safe")], [{"text": LONG}], policy="2/2")
    team.vote({"safe": "yes"}, {"safe": "no"})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{team.id}/review?show=contested")
    chosen, option = slot(page, "safe").locator(":checked"), page.get_by_role("radio", name="yes")
    expect(option).to_be_in_viewport()
    press(page, "2 ArrowDown ArrowUp Space")
    expect(chosen).to_have_value("no")
    option.click()
    press(page, "ArrowDown Space ArrowUp ArrowUp")
    expect(chosen).to_have_value("yes")
    option.press("ArrowDown")
    expect(chosen).to_have_value("yes")
    press(page, "Control+z")
    expect(chosen).to_have_value("no")


@pytest.mark.slow(release=True)
def test_a_reviewer_undoes_a_chosen_answer_and_leaves_the_note(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"first text": "ab", "second text": "ab"})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/review?show=contested")
    page.get_by_role("radio", name="b").click()
    press(page, "1 Control+z")
    expect(page.get_by_role("radio", name="b")).to_be_checked()
    note = page.get_by_role("textbox", name="Note")
    page.keyboard.type("/1 or 2?")
    press(page, "Escape")
    expect(note).to_have_value("1 or 2?")
    expect(page.get_by_role("radio", name="b")).to_be_checked()
    expect(note).not_to_be_focused()
    expect(page.locator(".passage")).to_have_text("first text")
