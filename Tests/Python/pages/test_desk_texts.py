"""The desk with real texts: long ones, a project's own words, many spans, and the number of tasks left."""

import json

import pytest
from playwright.sync_api import expect

from support.answer_inputs import answers, open_desk, press, text_project
from support.browser import NARROW, faults_of, log_in
from support.review import Project

SENTENCE = "The kettle arrived two days late, and the box was dented, but it boils quickly and looks good. "
REVIEW = (SENTENCE * 12)[:1050]
LAPTOP = {"width": 1366, "height": 650}
MOODS = {"kind": "classification", "labels": ["good", "mixed", "bad"]}
KINDS = {
    "classification": MOODS,
    "span": {"kind": "span", "labels": ["thing", "time"]},
    "pairwise": {"kind": "pairwise"},
}


@pytest.fixture(scope="module", autouse=True)
def annotator(site):
    site.add_annotator("ann")


def type_size(page) -> float:
    return page.locator(".passage .said").evaluate("(text) => parseFloat(getComputedStyle(text).fontSize)")


@pytest.mark.slow(release=True)
def test_type_size_follows_length(site, new_page):
    project = text_project(site, "Lengths", ["Too late.", REVIEW[:300], REVIEW], **MOODS)
    page = open_desk(new_page(site.base), project, "ann")
    sizes = []
    for length in (9, 300, 1050):
        page.wait_for_function("(n) => document.querySelector('.passage').textContent.length === n", arg=length)
        sizes.append(type_size(page))
        press(page, "1")
    assert sizes[0] > sizes[1] > sizes[2] >= 16


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("kind", KINDS)
def test_a_long_text_scrolls_while_its_choices_stay_in_view(site, new_page, kind):
    row = {"text": REVIEW * 3} | ({"a": REVIEW, "b": REVIEW} if kind == "pairwise" else {})
    page = open_desk(new_page(site.base, viewport=LAPTOP), text_project(site, kind, [row], **KINDS[kind]), "ann")
    for window in (LAPTOP, NARROW):
        page.set_viewport_size(window)
        expect(page.locator(".label-choice, .segment").first).to_be_in_viewport(ratio=1)
    assert faults_of(page) == []
    press(page, "PageDown")
    page.wait_for_function("() => document.querySelector('.reading').scrollTop > 0")
    expect(page.locator(".label-choice, .segment").first).to_be_in_viewport(ratio=1)


@pytest.mark.slow
def test_a_lead_words_the_question_and_labels_and_everybody_who_answers_reads_them(site, new_page):
    project = Project.create(site.lead)
    project.import_answers({"settled text": "aa", "contested text": "ab", "open text": "a"})
    project.call("PUT", "/spot-checks/share", {"share": 1})
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/settings")
    page.get_by_label("Your question").fill("Which <b>letter</b>?")
    page.locator("#settings-save").click()
    expect(page.locator(".toast")).to_be_visible()
    page.goto(f"/projects/{project.id}/settings#labels")
    page.get_by_role("button", name="Describe b").click()
    page.get_by_role("dialog").get_by_role("textbox").fill("The second one")
    press(page, "Enter")
    expect(page.get_by_role("rowheader", name="b The second one")).to_be_visible()

    def expect_wording():
        question = page.get_by_role("group", name="Which <b>letter</b>?")
        expect(question.get_by_role("radio", name="b", exact=True)).to_have_accessible_description("The second one")
        expect(question.get_by_text("The second one")).to_be_visible()

    for address in ("/annotate/{}", "/projects/{}/review?show=contested", "/projects/{}/review?check=1"):
        page.goto(address.format(project.id))
        expect_wording()
    page.goto(f"/projects/{project.id}/tasks?task={project.tasks()[0]['id']}")
    page.get_by_role("button", name="Correct").click()
    expect_wording()


@pytest.mark.slow(release=True)
def test_a_scale_has_words_at_its_ends(site, new_page):
    project = text_project(site, "Stars", ["Fine."], kind="rating")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}/settings")
    page.get_by_label("What 1 means").fill("Useless")
    page.get_by_label("What 5 means").fill("Perfect")
    page.locator("#settings-save").click()
    expect(page.locator(".toast")).to_be_visible()
    page.goto(f"/annotate/{project['id']}")
    expect(page.get_by_role("radio").first).to_have_accessible_description("Useless")
    expect(page.get_by_role("radio").last).to_have_accessible_description("Perfect")


def click_word(page, word: str) -> None:
    point = page.locator(".marked-text").evaluate(
        """(text, word) => {
          const node = [...text.children].map((piece) => piece.firstChild).find((each) => each.data.includes(word));
          const range = new Range();
          range.setStart(node, node.data.indexOf(word) + 1);
          const { x, y, height } = range.getBoundingClientRect();
          return { x, y: y + height / 2 };
        }""", word)
    page.mouse.click(**point)


@pytest.mark.slow(release=True)
def test_a_picked_label_marks_many_spans_also_in_the_next_task(site, new_page):
    texts = ["Ada met Grace near Rome", "Alan wrote to Kurt"]
    project = text_project(site, "Names", texts, kind="span", labels=["person", "place"])
    page = open_desk(new_page(site.base), project, "ann")
    page.get_by_role("button", name="place").click()
    click_word(page, "Rome")
    press(page, "1")
    expect(page.get_by_role("button", name="person", pressed=True)).to_be_visible()
    for word in ("Ada", "met", "Grace", "met"):
        click_word(page, word)
    press(page, "Delete", "Enter")
    expect(page.locator(".marked-text")).to_have_text(texts[1])
    press(page, "Control+ArrowRight", "1", "Escape", "Escape")
    expect(page.get_by_role("button", pressed=True)).to_have_count(0)
    click_word(page, "Kurt")
    press(page, "Enter")
    marked = [
        [(text[span["start"] : span["end"]], span["label"]) for span in json.loads(answer)]
        for text, answer in zip(texts, answers(site, project, 2), strict=True)
    ]
    assert marked == [[("Ada", "person"), ("Grace", "person"), ("Rome", "place")], [("Alan", "person")]]


@pytest.mark.slow
def test_the_desk_says_how_many_tasks_are_left(site, new_page):
    project = text_project(site, "Countdown", [f"Text {number}" for number in range(200)], **MOODS)
    page = new_page(site.base)
    page.clock.install()
    left = open_desk(page, project, "ann").locator("#tasks-left")
    expect(left).to_have_text("At least 200 tasks left")
    with page.expect_response("**/annotation"):
        press(page, "1")
    page.clock.fast_forward(31_000)
    expect(left).to_have_text("About 199 tasks left")
    press(page, "1")
    expect(left).to_have_text("About 198 tasks left")
    project = text_project(site, "Few", [f"Text {number}" for number in range(30)], **MOODS)
    page = open_desk(new_page(site.base), project, "ann")
    left = page.locator("#tasks-left")
    expect(left).to_have_text("30 tasks left")
    for key, count in (("1", 29), ("Escape", 28), ("Alt+z", 29), ("Alt+z", 30)):
        press(page, key)
        expect(left).to_have_text(f"{count} tasks left")


def test_a_lead_is_told_the_open_tasks_where_their_own_are_too_many_to_count(site, new_page):
    project = text_project(site, "Countless", [f"Text {number}" for number in range(7)], **MOODS)
    for name, text in (("lead", "7 tasks are open"), ("ann", "At least 5 tasks left")):
        page = new_page(site.base)
        page.route("**/tasks-left", lambda route: route.fulfill(json={"min": 5, "max": None}))
        expect(open_desk(page, project, name).locator("#tasks-left")).to_have_text(text)


@pytest.mark.slow
@pytest.mark.parametrize("viewport", [LAPTOP, NARROW], ids=["laptop", "phone"])
def test_a_toast_covers_neither_the_top_bar_nor_the_controls(site, new_page, viewport):
    project = text_project(site, f"Toast {viewport['width']}", [REVIEW, SENTENCE], **MOODS)
    page = new_page(site.base, viewport=viewport, is_fresh=True)
    # The toast must not expire while it is measured.
    page.add_init_script("""{
      const original = setTimeout;
      setTimeout = (run, ms, ...rest) => (ms === 8000 ? 0 : original(run, ms, ...rest));
    }""")
    log_in(page, "ann", f"/annotate/{project['id']}")
    page.locator("#skip").click()
    expect(page.locator(".toast")).to_be_visible()
    page.wait_for_function("""() => {
      const boxOf = (selector) => document.querySelector(selector)?.getBoundingClientRect();
      const [toast, bar, dock] = [".toast", "#header", ".dock"].map(boxOf);
      const gap = dock?.top - toast.bottom;
      return toast.top >= bar.bottom && gap >= 0 && gap < 30 && toast.left < 30;
    }""")
