"""Marking spans with keys, a mouse and a finger."""

import itertools
import re

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, log_in
from support.form_pages import SELECT, answers, check_look, open_form, press, slot
from support.forms import FormTeam, choice
from support.marked_text import characters, choose_label, marks, point_at

NAMES = {"name": "names", "kind": "span", "labels": ["person", "organisation", "place"]}
LATIN = "The UN EU envoy of the Harbour Board of Upper Wendlemouth and its outlying offices met AVA Waverley’s staff. "
ARABIC = "زارت ليلى وسامي مجلس ميناء القاهرة الكبرى والمكاتب التابعة له في صباح اليوم التالي ثم عادا إلى الإسكندرية. "
CHINESE = "我住在北京市海淀区中关村大街，王小明在清华大学计算机科学与技术系的人工智能实验室工作了很多年以后回到上海。"


def span(text: str, words: str, label: str) -> dict:
    return {"start": text.index(words), "end": text.index(words) + len(words), "label": label}


def submit(page) -> None:
    with page.expect_response("**/annotation"):
        press(page, "Control+Enter")


@pytest.mark.slow
@pytest.mark.parametrize(("text", "names"), [
    (LATIN, ["UN", "EU", LATIN[23:82], "Harbour", "Upper", "Waverley"]),
    pytest.param(ARABIC, ["ليلى", "سامي", ARABIC[16:62], "القاهرة"], marks=pytest.mark.slow(release=True)),
    pytest.param(CHINESE, ["北京", "北京市", "王小明", CHINESE[19:41]], marks=pytest.mark.slow(release=True)),
], ids=["latin", "arabic", "chinese"])
def test_marks_move_no_word_and_their_names_do_not_collide(site, new_page, text, names):
    page = open_form(new_page(site.base, viewport=NARROW), "ann", FormTeam(site, [NAMES], [{"text": text}]).id)
    page.evaluate("document.fonts.ready")
    before = characters(page)
    for words in names:
        page.locator(".marked-text").evaluate(SELECT, span(text, words, ""))
        choose_label(page, "organisation")
        press(page, "Alt+v")
    # Browsers round the edges of an element to a 64th of a pixel, and its characters' rectangles outwards.
    assert characters(page) == [pytest.approx(box, abs=0.25) for box in before]
    assert page.locator(".span-line").count() > len(names), "a mark should cross a line break"
    boxes = [name.bounding_box() for name in page.locator(".span-name").all()]
    assert len(boxes) == len(names)
    for a, b in itertools.combinations(boxes, 2):
        assert abs(a["y"] - b["y"]) >= a["height"] or a["x"] + a["width"] <= b["x"] or b["x"] + b["width"] <= a["x"]
    word, name = point_at(page, names[0]), page.get_by_role("listitem", name=f"“{names[0]}”").bounding_box()
    assert 0 < name["y"] - word["y"] < 25
    assert name["x"] <= word["x"] <= name["x"] + name["width"]
    check_look(page, "marks")


@pytest.mark.slow(release=True)
def test_the_selection_offers_its_other_occurrences_and_its_removal(site, new_page):
    text = "Ada met Bo, and Ada met Ada."
    team = FormTeam(site, [NAMES], [{"text": text}])
    page = open_form(new_page(site.base), "ann", team.id)
    expect(page.locator(".field-title")).to_be_hidden()
    press(page, "ArrowRight 3 1")
    expect(page.locator(".dock").get_by_role("button", name="person", pressed=True)).to_be_visible()
    expect(page.locator(".again")).to_have_text(["Ada", "Ada"])
    page.get_by_role("button", name="Mark 2 more").click()
    expect(page.locator(".again")).to_have_count(0)
    page.get_by_role("button", name="Remove").click()
    press(page, "ArrowRight ArrowRight ArrowDown Space ArrowUp 1 ArrowRight ArrowRight Delete")
    submit(page)
    assert answers(team) == [{"names": [span(text, "Bo", "person"), {"start": 24, "end": 27, "label": "person"}]}]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("labels", [["place"], NAMES["labels"]], ids=["one-label", "three-labels"])
def test_taps_mark_several_words(site, new_page, labels):
    team = FormTeam(site, [NAMES | {"labels": labels}], [{"text": LATIN}])
    page = open_form(new_page(site.base, viewport=NARROW, has_touch=True, is_mobile=True), "ann", team.id)

    def mark(*words: str) -> None:
        for word in words:
            page.touchscreen.tap(**point_at(page, word))
        page.get_by_role("button", name="place", exact=True).tap()

    page.touchscreen.tap(**point_at(page, "envoy"))
    page.get_by_role("button", name="Clear").tap()
    mark("Harbour", "offices", "Wendlemouth")
    # The new span is still selected, so a tap goes to a word in it.
    mark("Wendlemouth", "Upper")
    page.get_by_role("button", name="Keep both").tap()
    mark("AVA")
    assert marks(page) == ["“Harbour Board of Upper Wendlemouth” place", "“Upper Wendlemouth” place", "“AVA” place"]


@pytest.mark.slow(release=True)
def test_the_dock_has_the_labels_of_the_current_turn(site, new_page):
    chat = [{"role": "user", "content": "Who is **Ada**?"}, {"role": "assistant", "content": "She lives in Oslo."}]
    chat.append({"role": "user", "content": "Thanks."})
    questions = [NAMES | {"each": "chat", "on": "chat"}, choice("fine")]
    team = FormTeam(site, questions, [{"chat": chat}], [{"name": "chat", "type": "chat"}])
    page = open_form(new_page(site.base), "ann", team.id)
    page.mouse.click(**point_at(page, "Oslo", 1))
    choose_label(page, "place")
    page.get_by_role("radio", name="yes").check()
    page.mouse.click(**point_at(page, "Ada"))
    choose_label(page, "person")
    expect(page.locator(".marked-text .chosen")).to_have_text(["Ada"])
    slot(page, "names", 2).get_by_label("Nothing to mark").check()
    check_look(page, "spans-of-turns")
    submit(page)
    names = [[span(chat[0]["content"], "Ada", "person")], [span(chat[1]["content"], "Oslo", "place")], []]
    assert answers(team) == [{"names": names, "fine": "yes"}]


@pytest.mark.slow(release=True)
def test_a_long_text_is_marked_where_it_is_read_with_one_of_many_labels(site, new_page):
    labels = [f"kind {letter}" for letter in "abcdefghijklmnopqrst"] + ["vessel"]
    team = FormTeam(site, [NAMES | {"labels": labels}], [{"text": LATIN * 80}])
    page = open_form(new_page(site.base), "ann", team.id)
    page.locator(".reading").evaluate("(pane) => pane.scrollTo(0, 1500)")
    press(page, "ArrowRight")
    page.keyboard.type("vess\n")
    expect(page.locator(".span-name")).to_have_text(["vessel"])
    expect(page.locator(".span-name")).to_be_in_viewport()
    assert page.locator(".reading").evaluate("(pane) => pane.scrollTop") > 1400
    check_look(page, "spans-many-labels")


@pytest.mark.slow(release=True)
@pytest.mark.parametrize(("labels", "row", "offered"), [
    (["person"], {"text": "Ada did."}, "Named-entity recognition"),
    (["answer"], {"text": "Ada did.", "question": "Who did?"}, "Question answering"),
], ids=["names", "answers"])
def test_export_takes_names_for_entities_and_answers_for_answers(site, new_page, labels, row, offered):
    team = FormTeam(site, [NAMES | {"labels": labels, "on": "text"}], [row], policy="1/1")
    team.vote({"names": [span(row["text"], "Ada", labels[0])]})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/export")
    purposes = page.get_by_role("radio", name=re.compile("Named-entity|Question answering"))
    expect(purposes).to_have_accessible_name(re.compile(offered))


def open_text(site, new_page, text: str, **options):
    team = FormTeam(site, [NAMES], [{"text": text}])
    return team, open_form(new_page(site.base, **options), "ann", team.id)


def test_a_selected_span_follows_the_keys_for_edges(site, new_page):
    text = "In the United States Army today"
    team, page = open_text(site, new_page, text)
    press(page, "ArrowRight ArrowRight Shift+ArrowRight Shift+ArrowRight 3 ArrowLeft ArrowRight")
    expect(page.locator(".dock")).to_contain_text("Move start: Ctrl Shift")
    for keys, words in [
        ("Shift+ArrowRight", "the United States Army"),
        ("Control+Shift+ArrowRight", "United States Army"),
        ("Alt+ArrowLeft", "e United States Army"),
        ("Alt+ArrowRight 3", "United States Army"),
        ("Alt+Shift+ArrowLeft", "United States Arm"),
        ("Shift+ArrowLeft", "United States"),
        ("Shift+ArrowLeft", "United"),
        ("Control+z", "United States"),
    ]:
        press(page, keys)
        assert marks(page) == [f"“{words}” place"], keys
    submit(page)
    assert answers(team) == [{"names": [span(text, "United States", "place")]}]


@pytest.mark.slow(release=True)
def test_a_span_replaces_one_with_its_label_unless_both_are_kept(site, new_page):
    _, page = open_text(site, new_page, "New York City")
    press(page, "ArrowRight Shift+ArrowRight Shift+ArrowRight 3 Control+ArrowLeft Shift+ArrowLeft 3")
    assert marks(page) == ["“New York” place"]
    expect(page.locator(".selection-line")).to_contain_text("It replaces “New York City”.")
    press(page, "Alt+v Control+ArrowRight 1")
    assert marks(page) == ["“New York City” place", "“New York” place", "“York” person"]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("means", ["tap", "double click", "keys"])
def test_a_name_ends_before_its_possessive_unless_that_is_added(site, new_page, means):
    phone = {"viewport": NARROW, "has_touch": True, "is_mobile": True} if means == "tap" else {}
    _, page = open_text(site, new_page, "Erdogan's McDonald’s", **phone)
    for word, label in [("Erdogan", "person"), ("McDonald", "organisation")]:
        if means == "keys":
            press(page, "ArrowRight")
        else:
            (page.touchscreen.tap if phone else page.mouse.dblclick)(**point_at(page, word))
        choose_label(page, label)
    if means == "keys":
        press(page, "Alt+Shift+ArrowRight Alt+Shift+ArrowRight")
    else:
        page.get_by_role("button", name="With ’s").click()
    assert marks(page) == ["“Erdogan” person", "“McDonald’s” organisation"]
    check_look(page, "possessive")
