"""Answering a form in Chromium, with the mouse."""

import json
import os

from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, layout_faults_of, log_in
from support.forms import FormTeam
from support.marked_text import choose_label

# Selects code points of a text to mark, as dragging with Alt does.
SELECT = """(text, { start, end }) => {
  const pieces = [...text.querySelectorAll("[data-start]")].reverse();
  const point = (offset) => {
    const { dataset, firstChild: node } = pieces.find((piece) => piece.dataset.start <= offset);
    return [node, Array.from(node.data).slice(0, offset - dataset.start).join("").length];
  };
  text.dispatchEvent(new PointerEvent("pointerdown", { altKey: true, bubbles: true }));
  getSelection().setBaseAndExtent(...point(start), ...point(end));
  text.dispatchEvent(new PointerEvent("pointerup", { altKey: true, bubbles: true }));
}"""


def open_form(page, name: str, project: int):
    log_in(page, name, f"/annotate/{project}")
    return page


def slot(page, question: str, position: int = 0):
    return page.locator(f'.form-slot[data-question="{question}"][data-position="{position}"]')


def press(page, keys: str) -> None:
    for key in keys.split():
        page.keyboard.press(key)


def fill_form(page, form: dict, answer: dict) -> None:
    """Enters an answer, given as the API takes it. `form` is the project's."""
    timed = {question["name"] for question in form["questions"] if question["kind"] == "segments"}
    for question in form["questions"]:
        value = answer.get(question["name"])
        for position, own in enumerate((value or []) if question.get("each") else [value]):
            if own is not None:
                if question.get("each") in timed:
                    _select_segment(slot(page, question["each"]), position, len(value))
                if question.get("calls"):
                    page.locator(".call:has(.call-grade) summary").nth(position).click()
                elif slot(page, question["name"], position).and_(page.locator("[hidden]")).count() > 0:
                    page.get_by_role("button", name="The whole run").click()
                if question.get("match") == "verify" and page.locator(".draft-gate").is_visible():
                    page.get_by_role("button", name="Confirm and continue").click()
                _fill(slot(page, question["name"], position), question, own)


def answer_form(page, form: dict, answer: dict) -> None:
    """Answers the task on the desk, and waits until the server has accepted it."""
    with page.expect_response("**/annotation") as sent:
        task = page.locator("#answer-form").get_attribute("data-task")
        fill_form(page, form, answer)
        if page.locator(f"#answer-form[data-task='{task}']").is_visible():
            page.locator("#submit").click()
        expect(page.locator("#answer-problem")).to_have_text("")
    assert sent.value.ok, sent.value.text()


def check_look(page, name: str) -> None:
    faults = []
    for window, find in [(NARROW, layout_faults_of), (WIDE, faults_of)]:
        page.set_viewport_size(window)
        faults += find(page)
        if folder := os.environ.get("QUORUM_SCREENSHOTS"):
            page.screenshot(path=f"{folder}/form-{name}-{window['width']}.png", full_page=window is NARROW)
    assert faults == []


def answers(team: FormTeam) -> list[dict]:
    return [json.loads(answer) for votes in team.votes() for answer in votes]


def _fill(place, question: dict, value) -> None:
    expect(place).to_be_visible()
    inputs = place.locator("[type=radio], [type=checkbox]")
    values = inputs.evaluate_all("(inputs) => inputs.map(({ value }) => value)")
    if question["kind"] == "span":
        _mark_spans(place, value)
    elif question["kind"] == "pairwise":
        inputs.nth(values.index(_position_of(place.page, value))).click()
    elif question["kind"] == "segments" and value:
        for segment in value:
            _mark_segment(place, segment)
    elif question["kind"] == "ranking":
        _rank(place, [[question["labels"].index(n) if isinstance(n, str) else n for n in tier] for tier in value])
    elif question["kind"] == "relations" and value:
        for link in value:
            for end in ("from", "to"):
                place.locator(f'[data-end="{link[end]}"]').first.click()
            if len(question.get("labels", [])) > 1:
                place.get_by_role("button", name=link["label"], exact=True).click()
    elif question["match"] == "path":
        for label in value if isinstance(value, list) else [value]:
            place.get_by_role("combobox").fill(label)
            place.get_by_role("option").first.click()
    elif question["kind"] in ("text", "transcription") and value not in values:
        place.locator("textarea").fill(value)
    else:
        for choice in (value or [""]) if isinstance(value, list) else [str(value)]:
            control = inputs.nth(values.index(choice))
            # A radio button may submit, and is then not checked any more.
            if control.get_attribute("type") == "radio" or not control.is_checked():
                control.click()


def _mark_spans(place, spans: list[dict]) -> None:
    if not spans:
        place.get_by_label("Nothing to mark").or_(place.page.locator(".dock").get_by_label("Nothing to mark")).check()
    for span in spans:
        place.locator(".marked-text").evaluate(SELECT, span)
        choose_label(place.page, span["label"])


def _mark_segment(place, segment: dict) -> None:
    """Drags a segment at the start of its lane, and then types its times."""
    lane = place.locator(f'[data-track="{segment.get("speaker") or segment["label"]}"]')
    lane.drag_to(lane, source_position={"x": 1, "y": 9}, target_position={"x": 20, "y": 9})
    for name, edge in [("To second", "end"), ("From second", "start")]:
        place.get_by_label(name).fill(str(segment[edge] / 1000))
        place.get_by_label(name).press("Enter")


def _select_segment(place, position: int, count: int) -> None:
    for key in ["ArrowUp"] * count + ["ArrowDown"] * position:
        place.get_by_role("application").press(key)


def _rank(place, tiers: list[list[int]]) -> None:
    for tier in tiers:
        for option in tier:
            row = place.locator(f'[data-option="{option}"]')
            row.press(row.locator("kbd").text_content())
            if option != tier[0]:
                row.press("=")


def _position_of(page, side: str) -> str:
    """The choice that stands for an imported side, in the order in which the server has the task shown."""
    if "/annotate/" not in page.url:
        return side
    path = f"/api/v1/projects/{page.url.rpartition('/')[2]}/assignments?take=10"
    served = page.request.post(path, headers={"X-Quorum-Request": "1"}).json()
    swapped = {str(each["task"]["id"]): each["task"]["swapped"] for each in [served, *served.get("upcoming", [])]}
    task = page.locator("#answer-form").get_attribute("data-task")
    return {"a": "b", "b": "a"}.get(side, side) if swapped[task] else side
