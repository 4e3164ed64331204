"""A model's drafts on the desk: every kind of suggestion, and the underlines of uncertain words."""

import functools
import io
import itertools
import json

import numpy
import pytest
from PIL import Image
from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, log_in
from support.cuts import bursts
from support.models import ModelServer, ProjectModel, transcribe_as
from support.site import running_site

DRAFT = "🙂 hold at the the? north? buoy until the tug? has passed"
names = (f"Drafts {number}" for number in itertools.count())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


def open_desk(site, new_page, draft: str, tasks: int = 1, **options):
    project = site.create_project(next(names), policy="2/3", chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    site.upload(project, "tones.wav", bursts(tasks))
    with ModelServer(transcribe_as(draft)) as server:
        model = ProjectModel(site.lead, project)
        model.connect(server.url, limits={"window": 0})
        assert model.run()["predicted"] == tasks
    model.turn_off_holdout()
    page = new_page(site.base, **options)
    log_in(page, "lead", f"/annotate/{project['id']}")
    expect(page.locator("#transcript")).to_be_focused()
    return page


def expect_underlined(page, marked: str) -> None:
    """`marked` is the field's text with a `?` after each underlined word."""
    expect(page.locator("#transcript")).to_have_value(marked.replace("?", ""))
    assert marked == page.locator(".typed-overlay").evaluate(
        "copy => [...copy.childNodes].map(node => node.textContent + (node.tagName ? '?' : '')).join('').trimEnd()")


def put_caret(page, before: str) -> None:
    page.locator("#transcript").evaluate(
        "(field, text) => field.setSelectionRange(field.value.indexOf(text), field.value.indexOf(text))", before)


@pytest.mark.slow
def test_drafts_reach_a_desk_that_was_opened_before_them_unless_the_answer_is_begun(site, new_page):
    project = site.create_project(next(names), policy="1/1", chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    with ModelServer(transcribe_as(DRAFT)) as server:
        model = ProjectModel(site.lead, project)
        model.connect(server.url, limits={"window": 0})
        model.turn_off_holdout()
        server.faults = ["slow"]
        site.upload(project, "tones.wav", bursts(3))
        page = new_page(site.base)
        log_in(page, "lead", f"/annotate/{project['id']}")
        pending = page.get_by_text("The model is writing a suggestion")
        expect(pending).to_be_visible()
        page.keyboard.type("my own words")
        expect(pending).to_be_hidden()
        page.keyboard.press("Enter")
        expect(pending).to_be_visible()
        server.release()
        expect_underlined(page, DRAFT)
        expect(pending).to_be_hidden()
        expect(page.locator("#transcript")).to_be_focused()
        model.wait()
    with page.expect_response("**/annotation"):
        page.keyboard.press("Enter")
    expect_underlined(page, DRAFT)
    tasks = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
    assert [[answer["suggestion"] for answer in task["annotations"]] for task in tasks] == [[None], ["kept"], []]


def test_task_without_a_suggestion_says_why(site, new_page):
    project = site.create_project(next(names), policy="1/1", chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    site.upload(project, "tones.wav", bursts(1))
    with ModelServer(transcribe_as("")) as server:
        model = ProjectModel(site.lead, project)
        model.connect(server.url, limits={"window": 0})
        model.run()
    page = new_page(site.base)
    log_in(page, "lead", f"/annotate/{project['id']}")
    expect(page.get_by_text("The model found nothing to suggest here.")).to_be_visible()


@pytest.mark.slow
def test_underlines_follow_edits_and_the_key_visits_them(site, new_page):
    page = open_desk(site, new_page, DRAFT)
    field = page.locator("#transcript")
    expect_underlined(page, DRAFT)
    expect(field).to_have_accessible_description("Check these words: the, north, and tug.")
    expect(page.get_by_role("button", name="3 uncertain words")).to_be_visible()
    assert faults_of(page) == []

    # Of two equal words, the one that is left keeps its line.
    put_caret(page, "the north")
    for _ in "the ":
        page.keyboard.press("Backspace")
    put_caret(page, "tug")
    page.keyboard.type("big ")
    expect_underlined(page, "🙂 hold at the? north? buoy until the big tug? has passed")

    selections = []
    for _ in range(3):
        page.keyboard.press("Alt+W")
        selections.append(field.evaluate("field => field.value.slice(field.selectionStart, field.selectionEnd)"))
    assert selections == ["tug", "the", "north"]
    expect(page.locator(".transcript-heading [role=status]")).to_have_text("north, uncertain word 2 of 3")
    page.keyboard.insert_text("south")
    expect_underlined(page, "🙂 hold at the? south buoy until the big tug? has passed")
    page.keyboard.press("Control+Z")
    expect(page.locator(".typed-overlay .uncertain")).to_contain_text(["north", "tug"])

    put_caret(page, " has")
    page.keyboard.type("s")
    expect(page.locator(".typed-overlay .uncertain").last).to_have_text("north")
    field.fill("something else")
    expect(page.locator(".typed-overlay .uncertain")).to_have_count(0)
    expect(page.get_by_role("button", name="uncertain")).to_be_hidden()
    expect(field).to_have_accessible_description("")


@pytest.mark.slow(release=True)
def test_underlines_survive_a_reload_a_lost_connection_and_undo(site, new_page):
    page = open_desk(site, functools.partial(new_page, is_fresh=True), DRAFT, tasks=4)
    page.expected.append("ERR_INTERNET_DISCONNECTED")
    edited = "now 🙂 hold at the the? south buoy until the tug? has gone"
    page.locator("#transcript").fill(edited.replace("?", ""))
    page.clock.install()
    page.reload()
    expect_underlined(page, edited)

    page.context.set_offline(True)
    page.keyboard.press("Enter")
    expect_underlined(page, DRAFT)
    expect(page.locator("#connection")).not_to_be_empty()
    page.context.set_offline(False)
    expect(page.locator("#connection")).to_be_empty()
    # Every minute, the server's list of earlier answers replaces the desk's own.
    with page.expect_response("**/desk?*") as history:
        page.clock.fast_forward(60_000)
    assert len(history.value.json()["answers"]) == 1
    page.keyboard.press("Alt+Z")
    expect_underlined(page, edited)


def ink(page, selector: str) -> numpy.ndarray:
    """Where the field's text is drawn if only the field, or only its copy, has a colour."""
    page.locator("#transcript, .typed-overlay, .typed-overlay *").evaluate_all(
        """(parts, selector) => parts.forEach(({ style }, index) => {
          style.color = parts[index].closest(selector) ? "black" : "transparent";
          style.textDecoration = "none";
        })""", selector)
    return numpy.asarray(Image.open(io.BytesIO(page.locator("#transcript").screenshot())).convert("L"), dtype=int)


@pytest.mark.slow(release=True)
def test_the_underlined_copy_covers_the_text_in_every_script_width_and_scroll_position(site, new_page):
    draft = "office? waffle, Wave? Type لم أستلم? الطلب 4100 حتى? الآن 今天?天气很好 नमस्ते? " + "very-long-" * 9 + "end?"
    page = open_desk(site, new_page, draft, locale="ar", device_scale_factor=1.25)
    put_caret(page, "لم")
    page.keyboard.press("Shift+Enter")
    expect(page.locator(".typed-overlay .uncertain")).to_have_count(7)
    for window, scrolls in [(WIDE, False), ({"width": 701, "height": 900}, False), (NARROW, False), (NARROW, True)]:
        page.set_viewport_size(window)
        if scrolls:
            # As in browsers whose fields do not grow with their text.
            page.locator("#transcript").evaluate("field => (field.style.fieldSizing = 'fixed', field.scrollTop = 50)")
            page.wait_for_function("() => document.querySelector('.typed-overlay').scrollTop > 0")
        text, copy = ink(page, "#transcript"), ink(page, ".typed-overlay")
        assert (abs(text - copy) > 128).sum() < 0.01 * (text < 128).sum(), (window, scrolls)


@pytest.mark.slow(release=True)
@pytest.mark.parametrize(
    ("settings", "prediction", "shown"),
    [
        ({"kind": "classification", "labels": ["good", "bad"]}, "bad", "[value='bad']:checked"),
        ({"kind": "multilabel", "labels": ["angry", "urgent"]}, ["urgent"], "[value='urgent']:checked"),
        ({"kind": "rating", "scale": {"lowest": 0, "highest": 4}}, 0, "[value='0']:checked"),
        ({"kind": "span", "labels": ["day"]}, [{"start": 4, "end": 10, "label": "day"}], ".tagged:has-text('Monday')"),
        ({"kind": "pairwise"}, "b", ":checked"),
    ],
    ids=lambda value: value["kind"] if isinstance(value, dict) else "",
)
def test_every_other_kind_shows_its_suggestion_and_enter_accepts_it(site, new_page, settings, prediction, shown):
    project = site.create_project(next(names), policy="1/1", dispatch={"prefill": True}, **settings)
    row = {"id": "one", "text": "Due Monday", "prediction": prediction}
    row |= {"a": "Yes", "b": "No"} if settings["kind"] == "pairwise" else {}
    address = f"/api/v1/projects/{project['id']}/imports?filename=items.jsonl&model=m"
    site.lead.call("POST", address, json.dumps(row).encode(), "application/octet-stream")
    page = new_page(site.base)
    with page.expect_response("**/assignments?*") as served:
        log_in(page, "lead", f"/annotate/{project['id']}")
    expect(page.locator("#suggested")).to_be_visible()
    expect(page.locator(f"#answer {shown}")).to_have_count(1)
    with page.expect_response("**/annotation") as submission:
        page.keyboard.press("Enter")
    assert submission.value.ok
    answer, suggestion = submission.value.request.post_data_json["answer"], served.value.json()["task"]["suggestion"]
    assert answer == suggestion or json.loads(answer) == json.loads(suggestion)
