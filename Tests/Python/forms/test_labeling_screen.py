"""Replies, formulas, spans and guidelines on the labeling screen."""

import io

import pytest
from PIL import Image
from playwright.sync_api import expect

from support.browser import NARROW, log_in
from support.form_pages import SELECT, answers, check_look, open_form, press, slot
from support.forms import FormTeam, choice

BETTER = {"name": "better", "kind": "pairwise", "options": ["old", "new"]}
REPLIES = [{"prompt": f"Prompt {n}", "old": "Poor reply", "new": "Fine reply"} for n in range(12)]
# The boxes start at whole pixels, so that fractions of a pixel make no difference.
PLACE_IN_BOXES = """(nodes, boxes) => nodes.forEach((node, index) => {
  const [left, top, width, height] = boxes[index];
  node.style.cssText = `position: fixed; inset: ${top}px auto auto ${left}px; margin: 0; z-index: 99;
    width: ${width}px; height: ${height}px; background: white`;
})"""


def rating(name: str, **settings) -> dict:
    return {"name": name, "kind": "rating", "scale": {"lowest": 1, "highest": 5}} | settings


def submit(page) -> None:
    with page.expect_response("**/annotation"):
        press(page, "Control+Enter")


@pytest.mark.slow
def test_ratings_move_with_replies_that_are_named_by_position(site, new_page):
    ratings = [rating(f"{side}_score", title="How good is it?", about=side) for side in ("old", "new")]
    team = FormTeam(site, [*ratings, BETTER], REPLIES, policy="1/1", guidelines="Correct comes first.")
    page = open_form(new_page(site.base), "ann", team.id)
    check_look(page, "replies")
    orders = []
    for row in REPLIES:
        expect(page.locator("#answer").get_by_text(row["prompt"], exact=True)).to_be_visible()
        expect(page.locator(".sides .field-title")).to_have_text(["The first", "The second"])
        first = page.locator(".sides > *").first
        is_fine = "Fine" in first.inner_text()
        orders.append(is_fine)
        score = "5" if is_fine else "2"
        press(page, "5 2 1" if is_fine else "2 5 2")
        expect(page.locator(".side-questions > *").first.get_by_role("radio", name=score)).to_be_checked()
        submit(page)
        if len(set(orders)) == 2:
            break
    assert set(orders) == {True, False}
    done = len(orders)
    assert answers(team) == [{"old_score": 2, "new_score": 5, "better": "b"}] * done
    press(page, "Alt+g")
    expect(page.get_by_text("Correct comes first.")).to_be_in_viewport()

    log_in(page, "lead", team.path)
    counts = [["10", f"2{done}", "30", "40", "50"], ["10", "20", "30", "40", f"5{done}"],
              ["old is better0", f"new is better{done}", "Neither is better0"]]
    expect(page.locator("#label-counts ul")).to_have_text(["".join(each) for each in counts])


@pytest.mark.slow(release=True)
def test_a_lead_sees_replies_by_their_titles_and_few_purposes(site, new_page):
    fields = [{"name": "prompt"}, {"name": "old", "title": "Old model"}, {"name": "new"}]
    questions = [rating("score", title="How good?", about="old"), choice("safe"), choice("kind"), BETTER]
    team = FormTeam(site, questions, REPLIES[:1], fields, policy="1/1")
    team.vote({"score": 3, "safe": "yes", "kind": "no", "better": "a"})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/tasks")
    expect(page.get_by_role("columnheader", name="How good? (old)")).to_be_visible()
    page.goto(f"{team.path}/export")
    purposes = ["A spreadsheet", "The whole dataset", "Preference tuning", "Preference tuning"]
    expect(page.locator("#purposes b")).to_contain_text(purposes)
    expect(page.locator("#purposes b")).to_have_count(len(purposes))


def test_replies_keep_their_names_while_a_question_uses_them(site, new_page):
    team = FormTeam(site, [BETTER, rating("score", title="How good is A?")], REPLIES[:1])
    page = open_form(new_page(site.base), "ann", team.id)
    expect(page.locator(".sides > *", has_text="Poor reply").locator(".field-title")).to_have_text("A")


@pytest.mark.slow
def test_a_question_can_only_be_about_a_field(site):
    with pytest.raises(AssertionError, match="422.*about"):
        FormTeam(site, [rating("score", about="nothing")])


@pytest.mark.slow
def test_a_phone_shows_one_reply_at_a_time_and_has_the_tools_in_a_menu(site, new_page):
    ratings = [rating(f"{side}_score", title="How good is it?", about=side) for side in ("old", "new")]
    team = FormTeam(site, [*ratings, BETTER], [REPLIES[0] | {"prompt": "A long request. " * 120}])
    page = open_form(new_page(site.base, viewport=NARROW), "ann", team.id)
    expect(slot(page, "better")).to_be_in_viewport(ratio=1)
    first, second = page.locator(".sides .said").all_text_contents()
    shown = page.locator(".sides .said:visible")
    expect(shown).to_have_text(first)
    press(page, "3")
    expect(shown).to_have_text(second)
    page.get_by_role("button", name="The first").click()
    expect(shown).to_have_text(first)
    page.get_by_role("button", name="Help").click()
    page.get_by_role("button", name="Flag").click()
    expect(page.get_by_role("dialog")).to_contain_text("another language")
    expect(page.get_by_role("dialog")).not_to_contain_text("cut in the wrong place")


@pytest.mark.slow(release=True)
def test_long_replies_are_quoted_where_they_differ_and_reviewed_from_the_top(site, new_page):
    start = "Open the app and follow the steps. " * 50
    row = {"prompt": "Where is my card?", "old": start + "Then wait.", "new": start + "Then call us."}
    team = FormTeam(site, [BETTER], [row], policy="2/2")
    page = open_form(new_page(site.base, viewport=NARROW), "ann", team.id)
    quoted = page.locator(".side-start").evaluate_all("(starts) => starts.map(({ dataset }) => dataset.text)")
    assert sorted(quoted) == ["", "…the steps. Then call us.", "…the steps. Then wait."]
    team.vote({"better": "a"}, {"better": "b"})
    page = new_page(site.base, viewport=NARROW)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(page.get_by_role("region", name="The task")).to_be_focused()
    expect(page.locator(".reading").get_by_text(row["prompt"])).to_be_in_viewport()
    press(page, "Space ArrowDown")
    expect(slot(page, "better").locator(":checked")).to_have_count(0)


def test_formulas_are_rendered_and_everything_else_stays_text(site, new_page):
    formulas = [r"$a_1 * b_2 * c$", r"\(x^2\)", r"$$\frac{1}{2}$$", r"\[\text{<img src=x>}\]"]
    kept = ["It costs $5 or $10.", r"$\unknown{<b>}$", r"$\def\a{x}\a$", "3~5 days, 6~8 weeks", "$x = 5% + y$",
            "2*3*4 = 24", "Rated $$ or $$$.", "$HOME/$USER. 5$ or 6$"]
    text = "\n\n".join([*formulas, *kept, "`$code$`", r"$\href{https://example.org}{x}$"])
    team = FormTeam(site, [choice("right")], [{"reply": text}], [{"name": "reply", "type": "markdown"}])
    shown = open_form(new_page(site.base), "ann", team.id).locator(".task-fields")
    expect(shown.locator("math annotation")).to_contain_text([each.strip("$")[2:-2] for each in formulas])
    expect(shown.locator(".mfrac")).to_be_visible()
    for each in [*kept, "$code$"]:
        expect(shown.get_by_text(each, exact=True)).to_be_visible()
    expect(shown.locator(".formula[tabindex='0'] math[display=block]")).to_have_count(2)
    expect(shown.locator("img, b, em, del, [href]")).to_have_count(0)


@pytest.mark.slow
def test_formulas_are_found_as_models_write_them(site, new_page):
    formulas = {
        r"$\boxed{\$18}$": r"\boxed{\$18}", r"$$\$5 + \$6$$": r"\$5 + \$6", r"$ \{1\} \cup B $": r"\{1\} \cup B",
        r"\begin{align*} a &= 1 \\ b &= 2 \end{align*}": r"a &= 1 \\ b &= 2",
    }
    prices = "Pay $ 5 now or $ 6 later."
    text = "\n\n".join([*formulas, prices])
    team = FormTeam(site, [choice("right")], [{"reply": text}], [{"name": "reply", "type": "markdown"}])
    shown = open_form(new_page(site.base), "ann", team.id).locator(".task-fields")
    expect(shown.locator("math annotation")).to_contain_text(list(formulas.values()))
    expect(shown.get_by_text(prices, exact=True)).to_be_visible()


def test_formulas_that_differ_look_different(site, new_page):
    pairs = [
        (r"x = 1 \\ 2y = 6", "x = 12y = 6"), (r"\mathbb{R}", "R"), (r"\mathbf{v}", "v"), (r"\mathcal{L}", "L"),
        (r"\cancel{2}x", "2x"), (r"\boxed{7}", "7"), (r"\vec{a}", "a"), (r"\pmb{b}", "b"), (r"5\% + y", "5"),
    ]
    formulas = ["x^2", *(tex for pair in pairs for tex in pair), "x^{2}"]
    text = "\n\n".join(f"$${tex}$$" for tex in formulas)
    team = FormTeam(site, [choice("right")], [{"reply": text}], [{"name": "reply", "type": "markdown"}])
    page = open_form(new_page(site.base), "ann", team.id)
    expect(page.locator(".formula math")).to_have_count(len(formulas))
    page.evaluate("document.fonts.ready")
    assert page.evaluate("[...document.fonts].some((font) => font.family === 'KaTeX_AMS' && font.status === 'loaded')")

    boxes = [[200 * (n % 5), 80 * (n // 5), 200, 80] for n in range(len(formulas))]
    page.locator(".formula").evaluate_all(PLACE_IN_BOXES, boxes)
    screen = Image.open(io.BytesIO(page.screenshot()))
    first, *others, last = (screen.crop((x, y, x + width, y + height)).tobytes() for x, y, width, height in boxes)
    assert first == last
    assert [pair for pair, a, b in zip(pairs, others[::2], others[1::2], strict=True) if a == b] == []


@pytest.mark.slow
def test_a_span_is_relabeled_and_marked_wherever_it_occurs(site, new_page):
    question = {"name": "names", "kind": "span", "labels": ["person", "firm"]}
    team = FormTeam(site, [question], [{"text": "Jo Li met 🙂 Jo Lim and Jo Li"}])
    page = open_form(new_page(site.base), "ann", team.id)
    page.locator(".marked-text").evaluate(SELECT, {"start": 0, "end": 5})
    page.get_by_role("button", name="firm", exact=True).click()
    page.locator(".tagged").click(position={"x": 8, "y": 12})
    press(page, "1 Alt+c")
    submit(page)
    assert answers(team) == [{"names": [{"start": start, "end": start + 5, "label": "person"} for start in (0, 23)]}]


@pytest.mark.slow
def test_the_bar_follows_the_answers_and_the_history_has_a_line_for_each_question(site, new_page):
    labels = ["yes", "no", "exchange_rate", "terminate_account"]
    questions = [choice("safe", title="Safe?"), choice("kind", title="Kind?") | {"labels": labels}]
    team = FormTeam(site, questions, [{"text": f"Text {n}"} for n in range(4)], policy="1/1")
    page = open_form(new_page(site.base), "ann", team.id)
    check_look(page, "long-labels")
    heights = {slot(page, "kind").get_by_text(label, exact=True).bounding_box()["height"] for label in labels}
    assert len(heights) == 1, "A label is broken across lines"
    press(page, "1 2")
    submit(page)
    expect(page.get_by_role("progressbar", name="Your progress today")).to_have_js_property("position", 0.25)
    page.get_by_role("button", name="1 answer today").click()
    assert "Safe? yes\nKind? no" in page.locator("#own-answers").inner_text()


@pytest.mark.slow
def test_a_long_formula_is_whole_in_a_narrow_window(site, new_page):
    text = "$$" + " + ".join(f"a_{{{n}}}" for n in range(40)) + "$$"
    team = FormTeam(site, [choice("right")], [{"reply": text}], [{"name": "reply", "type": "markdown"}])
    page = new_page(site.base)
    page.set_viewport_size({"width": 360, "height": 700})
    last_term = open_form(page, "ann", team.id).locator(".katex-html").get_by_text("39", exact=True)
    expect(last_term).to_be_in_viewport()
