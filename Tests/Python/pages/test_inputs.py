"""The inputs for labels, ratings, spans, comparisons and transcripts, on the desk."""

import json

import pytest
from playwright.sync_api import expect

from support.answer_inputs import annotations, answers, open_desk, press, press_in_layout, text_project
from support.browser import NARROW, faults_of, log_in

# With few tasks left the desk holds fewer, and keys that are pressed in a row could outrun the server.
TEXTS = [f"Message {number}" for number in range(24)]
TOPICS = [f"{group}/{name}" for group, names in {
    "Money": ["Refund", "Voucher", "Charged twice", "Invoice"],
    "Delivery": ["Late", "Lost", "Café pickup", "Form B12"],
    "Device": ["Battery", "Charging", "Screen", "Sound"],
}.items() for name in names]


@pytest.fixture(scope="module", autouse=True)
def annotators(site):
    for name in ("ann", "bob"):
        site.add_annotator(name)


@pytest.mark.slow
def test_one_digit_of_any_layout_answers_but_arrows_and_held_keys_do_not(site, new_page):
    project = text_project(site, "Mood", TEXTS, kind="classification", labels=["good", "bad", "mixed"])
    page = open_desk(new_page(site.base), project, "ann")
    press(page, "Tab", "Space", "ArrowRight", "ArrowRight", "ArrowDown")
    press_in_layout(page, "1", "Digit1", repeat=True)
    expect(page.locator(".passage")).to_have_text("Message 0")
    press(page, "Enter", "2")
    press_in_layout(page, "٣", "Digit3")
    press_in_layout(page, "&", "Digit1")
    press_in_layout(page, "2", "Numpad2")
    page.get_by_text("good", exact=True).first.dblclick()
    expect(page.locator(".passage")).to_have_text("Message 6")
    assert answers(site, project, 6) == ["mixed", "bad", "mixed", "good", "bad", "good"]


def test_a_person_can_ask_for_enter_after_a_choice(site, new_page):
    project = text_project(site, "Stars", TEXTS, kind="rating", scale={"lowest": 1, "highest": 10})
    page = open_desk(new_page(site.base), project, "bob")
    press(page, "0", "F1")
    page.get_by_label("A choice submits the answer at once").uncheck()
    press(page, "Escape", "3", "4")
    expect(page.locator(".passage")).to_have_text("Message 1")
    press(page, "Enter")
    assert answers(site, project, 2) == ["10", "4"]


@pytest.mark.slow(release=True)
def test_a_long_list_takes_digits_in_its_search_and_keeps_the_chosen_in_view(site, new_page):
    project = text_project(site, "Topics", TEXTS, kind="multilabel", labels=TOPICS)
    page = open_desk(new_page(site.base, viewport=NARROW), project, "ann")
    search, sound = page.get_by_role("searchbox"), page.get_by_role("checkbox", name="Device/Sound")
    expect(search).to_be_focused()
    position = sound.bounding_box()
    press_in_layout(page, "é", "Digit2")
    page.keyboard.type("21ch")
    expect(search).to_have_value("ch")
    expect(page.locator(".label-choice.match")).to_have_count(3)
    assert sound.bounding_box()["y"] + page.locator(".dock").evaluate("(dock) => dock.scrollTop") == position["y"]
    assert faults_of(page) == []
    press(page, "ArrowDown", "Enter")
    page.keyboard.type("cafe\nb12\n34")
    chosen = page.get_by_role("group", name="Chosen").get_by_role("button")
    expect(chosen).to_have_count(5)
    for chip in chosen.all():
        expect(chip).to_be_in_viewport()
    page.get_by_role("button", name="Remove Device/Sound").click()
    page.keyboard.type("\n110\n")
    expected = ["Delivery/Café pickup", "Delivery/Form B12", "Delivery/Late", "Device/Charging"]
    assert [json.loads(answer) for answer in answers(site, project, 2)] == [expected, []]


@pytest.mark.slow(release=True)
def test_hundreds_of_labels_are_searched_even_by_number(site, new_page):
    labels = [f"{4000 + number} account" for number in range(200)]
    project = text_project(site, "Accounts", TEXTS, kind="classification", labels=labels)
    page = open_desk(new_page(site.base), project, "ann")
    page.keyboard.type("419")
    expect(page.get_by_role("radio")).to_have_count(10)
    page.keyboard.type("7\n")
    assert answers(site, project, 1) == ["4197 account"]


def drag_over(page, start: int, end: int) -> None:
    """Selects characters of the unmarked text with the mouse."""
    first, last = page.locator(".marked-text").evaluate(
        """(text, offsets) => offsets.map((offset) => {
          const range = new Range();
          range.setStart(text.firstChild.firstChild, offset);
          const { x, y, height } = range.getBoundingClientRect();
          return { x, y: y + height / 2 };
        })""",
        [start, end],
    )
    page.mouse.move(**first)
    page.mouse.down()
    page.mouse.move(**last, steps=3)
    page.mouse.up()


@pytest.mark.slow
def test_spans_snap_to_words_can_be_undone_and_follow_the_script(site, new_page):
    texts = ["🙂 Ada Lovelace saw Rome", "Hafenmeister Jansen", "زارت ليلى القاهرة", "我住在北京"]
    project = text_project(site, "Names", texts + TEXTS, kind="span", labels=["person", "place"])
    page = open_desk(new_page(site.base), project, "ann")
    drag_over(page, 4, 10)
    press(page, "1", "ArrowRight", "2", "ArrowRight", "2", "Control+z", "Control+z", "Control+z", "Control+Shift+z")
    expect(page.locator(".span-name")).to_have_accessible_name("“Ada Lovelace” person")
    press(page, "Enter")
    page.keyboard.down("Alt")
    drag_over(page, 0, 4)
    page.keyboard.up("Alt")
    press(page, "Alt+Shift+ArrowRight", "2", "Enter")
    press(page, "ArrowLeft", "ArrowLeft", "1", "Control+z", "ArrowLeft", "Shift+ArrowRight", "2", "Enter")
    drag_over(page, 4, 5)
    press(page, "2", "Enter")
    marked = [
        [(text[span["start"] : span["end"]], span["label"]) for span in json.loads(answer)]
        for text, answer in zip(texts, answers(site, project, 4), strict=True)
    ]
    assert marked[:2] == [[("Ada Lovelace", "person")], [("Hafen", "place")]]
    assert marked[2:] == [[("ليلى القاهرة", "place")], [("北京", "place")]]


@pytest.mark.slow
def test_comparisons_swap_their_sides_and_store_the_original_one(site, new_page):
    rows = [{"text": f"Question {number}", "a": f"first {number}", "b": f"second {number}"} for number in range(12)]
    project = text_project(site, "Pairs", rows, kind="pairwise")
    page = open_desk(new_page(site.base), project, "ann")
    on_the_left = []
    for number in range(len(rows)):
        expect(page.locator(".passage")).to_have_text(f"Question {number}")
        on_the_left.append(page.locator(".pair .said").first.inner_text().split()[0])
        press(page, "1")
    assert set(on_the_left) == {"first", "second"}
    stored = [(each["answer"], each["swapped"]) for each in annotations(site, project, len(rows))]
    assert stored == [("a", False) if side == "first" else ("b", True) for side in on_the_left]
    expect(page.locator("#own-answers")).not_to_contain_text("The second is better")


@pytest.fixture(scope="module")
def radio(site):
    """A transcription with tags and a glossary, whose tasks stay open."""
    project = site.create_project("Radio", chunking={"min": 0.5, "max": 2, "pause": 0.2})
    site.upload_speech(project)
    aids = {"tags": ["noise"], "speaker_tags": ["S1"], "glossary": ["Kestrel", "Keswick"]}
    aids["suggests_settled_words"] = True
    site.lead.call("PUT", f"/api/v1/projects/{project['id']}/transcription-aids", aids, headers={"If-Match": "*"})
    return project


@pytest.mark.slow
def test_tags_and_snippets_are_inserted_as_words_and_undone(site, new_page, radio):
    page = open_desk(new_page(site.base), radio, "bob")
    field = page.get_by_label("What do you hear?")
    expect(page.get_by_role("button", name="[noise]")).to_be_visible()
    press(page, "F1")
    page.get_by_label("Your snippets").fill("say again")
    press(page, "Escape")
    expect(page.get_by_role("button", name="say again")).to_be_visible()
    press(page, "Alt+1")
    page.keyboard.type("over")
    press_in_layout(page, "™", "Digit2", altKey=True)
    press(page, "Alt+Shift+1")
    page.get_by_role("button", name="[noise]").click()
    expect(field).to_have_value("[S1] over [noise] say again [noise] ")
    press(page, "Control+z")
    expect(field).to_have_value("[S1] over [noise] say again ")


@pytest.mark.slow
def test_suggestions_never_take_a_letter_or_enter(site, new_page, radio):
    page = open_desk(new_page(site.base), radio, "ann")
    field, options = page.get_by_label("What do you hear?"), page.get_by_role("listbox").get_by_role("option")
    expect(field).to_have_attribute("aria-autocomplete", "list")
    page.keyboard.type("to kes")
    expect(options).to_have_text(["Kestrel", "Keswick"])
    press(page, "ArrowDown", "ArrowDown")
    expect(field).to_have_value("to Keswick")
    assert faults_of(page) == []
    press(page, "Escape")
    expect(field).to_have_value("to kes")
    page.keyboard.type("t")
    press(page, "ArrowDown")
    page.keyboard.type(" and kes\n")
    assert answers(site, radio, 1) == ["to Kestrel and kes"]
    press(page, "F1")
    page.get_by_label("Suggest words while I type").uncheck()
    press(page, "Escape")
    page.keyboard.type("kes")
    expect(field).to_have_value("kes")
    expect(options).to_have_count(0)


@pytest.mark.slow(release=True)
def test_an_input_method_keeps_its_keys_and_arabic_runs_right_to_left(site, new_page, radio):
    page = open_desk(new_page(site.base), radio, "lead")
    field = page.get_by_label("What do you hear?")
    expect(field).to_have_attribute("aria-autocomplete", "list")
    browser = page.context.new_cdp_session(page)
    browser.send("Input.imeSetComposition", {"text": "kes", "selectionStart": 3, "selectionEnd": 3})
    expect(page.get_by_role("listbox")).to_have_count(0)
    for key in ("Enter", "Escape"):
        browser.send("Input.dispatchKeyEvent", {"type": "rawKeyDown", "key": key, "code": key})
    browser.send("Input.insertText", {"text": "ケス"})
    # Safari sends the Enter that confirms a candidate after the composition has ended.
    press_in_layout(page, "Enter", "Enter", keyCode=229)
    expect(field).to_have_value("ケス")
    field.fill("مرحبا 12")
    expect(field).to_have_css("direction", "rtl")


@pytest.mark.slow(release=True)
def test_a_lead_edits_the_tags_without_losing_a_colleagues_change(site, new_page):
    project = site.create_project("Harbour")
    path = f"/api/v1/projects/{project['id']}/transcription-aids"
    page = new_page(site.base)
    page.expected += ["422", "412"]
    log_in(page, "lead", f"/projects/{project['id']}/settings")
    section = page.locator("#transcription-aids")
    save = section.get_by_role("button", name="Save")
    section.get_by_label("Speaker tags").fill("speaker 1")
    save.click()
    expect(section.get_by_role("alert")).to_contain_text("must be one word")
    section.get_by_label("Speaker tags").fill("S1")
    theirs = site.lead.call("GET", path) | {"glossary": ["Kestrel"]}
    site.lead.call("PUT", path, theirs, headers={"If-Match": "*"})
    save.click()
    expect(section.get_by_label("Glossary", exact=True)).to_have_value("Kestrel")
    save.click()
    expect(section.get_by_label("Speaker tags")).to_have_value("[S1]")
    assert site.lead.call("GET", path) == theirs | {"speaker_tags": ["[S1]"]}
