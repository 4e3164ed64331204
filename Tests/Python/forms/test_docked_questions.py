"""The task scrolls and has the focus, while the questions stay in view."""

import pytest
from playwright.sync_api import expect

from support.form_pages import answers, open_form, press, slot
from support.forms import FormTeam, choice
from support.program import REPOSITORY

LONG = "A paragraph of a long report.\n\n" * 150
SCROLLING = "ArrowDown Space PageDown ArrowUp Space"
COMMENT = {"name": "why", "kind": "text", "match": "none", "optional": True}
MARKDOWN = [{"name": "text", "type": "markdown"}]


def send(page, keys: str) -> None:
    with page.expect_response("**/annotation"):
        press(page, keys)


def test_scrolling_changes_no_answer_and_options_keep_their_places(site, new_page):
    topics = {"name": "topics", "kind": "multilabel", "labels": ["work", "home"]}
    questions = [{"name": "score", "kind": "rating"}, topics, COMMENT]
    team = FormTeam(site, questions, [{"text": LONG}, {"text": "Short"}], policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    expect(slot(page, "score")).to_be_in_viewport(ratio=1)
    place = slot(page, "score").bounding_box()
    press(page, SCROLLING)
    page.wait_for_function("() => document.querySelector('.reading').scrollTop > 0")
    expect(page.locator(".dock :checked:visible")).to_have_count(0)
    page.get_by_role("radio", name="4").click()
    press(page, "ArrowDown")
    page.get_by_role("checkbox", name="home").click()
    press(page, "Space 1 Space / Space o k")
    expect(page.get_by_role("textbox")).to_have_value("ok")
    send(page, "Enter")
    assert answers(team) == [{"score": 4, "topics": ["home", "work"], "why": "ok"}]
    assert slot(page, "score").bounding_box() == place

    press(page, "/ x Control+z")
    expect(page.get_by_role("textbox")).to_have_value("")
    page.locator(".reading").get_by_text("Short").click()
    send(page, "Control+z")
    expect(page.get_by_role("textbox")).to_have_value("ok")
    assert answers(team) == []


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("question", [
    {"kind": "span", "labels": ["name"]},
    {"kind": "classification", "labels": [f"label {number}" for number in range(24)]},
    {"kind": "ranking", "labels": ["one", "two", "three"]},
    {"kind": "text"},
], ids=lambda question: question["kind"])
def test_space_scrolls_where_another_input_has_the_focus(site, new_page, question):
    team = FormTeam(site, [question | {"name": "asked"}], [{"text": LONG}])
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "ArrowDown Space")
    page.wait_for_function("() => document.querySelector('.reading').scrollTop > 300")
    press(page, "Control+Enter")
    expect(page.locator("#answer-problem")).to_be_visible()


@pytest.mark.slow(release=True)
def test_scrolling_links_no_spans(site, new_page):
    questions = [{"name": "names", "kind": "span", "labels": ["name"]}, {"name": "links", "kind": "relations"}]
    page = open_form(new_page(site.base), "ann", FormTeam(site, questions, [{"text": LONG}]).id)
    links = slot(page, "links").locator(".chip")
    press(page, "ArrowRight 1 ArrowRight 1 Enter Space ArrowDown Space")
    expect(links).to_have_count(0)
    press(page, "ArrowRight Space ArrowRight Space")
    expect(links).to_have_count(0)
    press(page, "1 ArrowLeft 1")
    expect(links).to_have_count(1)


@pytest.mark.slow
def test_arrows_select_spans_and_their_words_and_undo_reaches_the_last_answer(site, new_page):
    question = {"name": "names", "kind": "span", "labels": ["person", "firm"]}
    team = FormTeam(site, [question], [{"text": "Jo Li Ltd hired\nAda today"}, {"text": "Next"}], policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "ArrowRight Shift+ArrowRight Shift+ArrowRight 1 ArrowLeft 2")
    send(page, "Control+ArrowLeft 1 ArrowRight ArrowRight ArrowRight ArrowDown 1 Enter")
    spans = [(span["start"], span["end"], span["label"]) for span in answers(team)[0]["names"]]
    assert spans == [(0, 2, "person"), (0, 9, "firm"), (16, 19, "person")]
    send(page, "Control+z")
    assert answers(team) == []
    press(page, "F1")
    expect(page.get_by_role("dialog")).to_contain_text("Move the end of the selection or the span by a word")
    expect(page.get_by_role("dialog")).not_to_contain_text("pause")


@pytest.mark.slow
def test_code_wraps_stays_text_and_loads_its_highlighter_when_needed(site, new_page):
    code = 'if x:\n\n\tprint("<img src=x> &amp; $a$", """two\nlines""")  # ' + "<b>long</b> " * 30 + "\n"
    grammars = sorted({path.stem for path in (REPOSITORY / "static/vendor/prism").iterdir()} - {"core"})
    languages = ["py", "constructor", "../katex", "", *grammars]
    text = "".join(f"```{language}\n{code}```\n\n" for language in languages)
    team = FormTeam(site, [choice("right")], [{"text": "No code"}, {"text": text}], MARKDOWN, policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    assert page.evaluate("typeof Prism") == "undefined"
    press(page, "1")
    blocks = page.locator(".reading pre")
    expect(blocks.first.locator(".code-word")).to_have_text(["if", "print"])
    page.wait_for_function("(names) => names.every((name) => Prism.languages[name])", arg=grammars)
    assert blocks.all_text_contents() == [code] * len(languages)
    expect(blocks.locator("img, b")).to_have_count(0)
    assert blocks.first.evaluate("(block) => block.scrollWidth <= block.clientWidth")
    copied = blocks.first.evaluate("(block) => (getSelection().selectAllChildren(block), String(getSelection()))")
    assert copied.rstrip() == code.rstrip()


@pytest.mark.slow
@pytest.mark.parametrize(("keys", "comment"), [
    ("Control+Enter", {}), ("Enter", {}), ("/ 3 Enter", {"why": "3"}),
])
def test_digits_pass_optional_texts_and_correct_the_last_choice(site, new_page, keys, comment):
    questions = [choice("safe"), COMMENT | {"name": "aside"}, {"name": "score", "kind": "rating"}, COMMENT]
    team = FormTeam(site, questions, [{"text": "Short"}])
    page = open_form(new_page(site.base), "ann", team.id)
    send(page, f"1 1 2 {keys}")
    assert answers(team) == [{"safe": "yes", "score": 2} | comment]


@pytest.mark.slow
@pytest.mark.parametrize("keys, score, comment", [
    ("1 / n o 2", 1, "no2"), ("1 / o k Escape 2", 2, "ok"), ("1 / o k Tab 2", 2, "ok")])
def test_a_digit_belongs_to_a_comment_only_while_that_is_written(site, new_page, keys, score, comment):
    team = FormTeam(site, [{"name": "score", "kind": "rating"}, COMMENT], [{"text": "Short"}])
    send(open_form(new_page(site.base), "ann", team.id), f"{keys} Control+Enter")
    assert answers(team) == [{"score": score, COMMENT["name"]: comment}]
