"""A PDF gives its words in reading order, without what is printed around and across them."""

import textwrap

import pytest

from support.documents import cut, pdf, printed

PROSE = "The miller walked to the river before dawn with seven sacks of flour, and found that the ferry had left. " * 7
LINES = textwrap.wrap(PROSE, 60)


def words(texts: list[str]) -> list[str]:
    return " ".join(texts).split()


@pytest.mark.parametrize("code", [1, 12, 65])
def test_a_glyph_without_a_character_is_marked(tmp_path, code):
    found = cut(tmp_path, "a.pdf", pdf([printed([f"The o\\{code:03o}ce is\\t\\002ne."])], glyphs=f"{code} /g233 2 /fi"))
    assert found.texts == ["The o�ce is fine."] and found.warnings.endswith("(characters: 1)")


def test_the_ligatures_of_tex_are_recovered(tmp_path):
    glyphs = "0 " + " ".join(f"/g{code}" for code in range(128))
    page = "BT /F 10 Tf 60 700 Td [(Our) -600 (o\\016ce) -600 (is) -600 (\\014ne.)] TJ ET"
    found = cut(tmp_path, "a.pdf", pdf([page], glyphs=glyphs))
    assert found.texts == ["Our office is fine."] and "check the text" in found.warnings


def test_arabic_is_read_from_the_right(tmp_path):
    content = pdf([printed([".cba (PDF 2) 15 dcba"])], texts="ﻛﺘﺐ،")
    assert cut(tmp_path, "a.pdf", content).texts == ["كتب، 15 (PDF 2) كتب."]


@pytest.mark.slow_variants
@pytest.mark.parametrize("ligatures", [["لا", "لم", "الله"], ["\ufefb", "\ufc42", "\ufdf2"]], ids=["letters", "forms"])
def test_arabic_ligatures_keep_their_order(tmp_path, ligatures):
    assert cut(tmp_path, "a.pdf", pdf([printed(["c b a"])], texts=ligatures)).texts == ["لا لم الله"]


def test_persian_keeps_its_non_joiner(tmp_path):
    joiner = "/Span << /ActualText <FEFF200C> >> BDC [( ) 600] TJ EMC"
    content = pdf([f"BT /F 10 Tf 60 700 Td (adc) Tj {joiner} (ba) Tj ET"], texts="میرو")
    assert cut(tmp_path, "a.pdf", content).texts == ["می\u200cروم"]


def test_hindi_is_spelled_as_the_file_says(tmp_path):
    word = "/Span << /ActualText <FEFF0926093F> >> BDC (a) Tj (b) Tj EMC (c ) Tj "
    found = cut(tmp_path, "a.pdf", pdf([f"BT /F 10 Tf 60 700 Td {word * 2} ET"], texts="िदन"))
    assert (found.texts, found.warnings) == (["दिन दिन"], "")
    assert "vowel signs out of order" in cut(tmp_path, "a.pdf", pdf([printed(["abc"])], texts="िदन")).warnings


def test_columns_are_read_downwards_and_from_the_right(tmp_path):
    page = printed(list("abcdabcdabcd"), left=500) + printed(list("ae"), left=482)
    assert cut(tmp_path, "a.pdf", pdf([page], texts="春夏秋冬︒")).texts == ["春夏秋冬" * 3 + "春。"]


@pytest.mark.slow(release=True)
def test_right_to_left_text_that_a_browser_prints(tmp_path, chromium):
    texts = [
        "ذهب الولد إلى المدرسة، ثم عاد (بعد الظهر) في عام 2024، وقال: «لا بأس».",
        "הילד קנה iPhone 15 [כמעט] בשנת 2024, ואמר שָׁלוֹם.",
        "The words مدرسة كبيرة mean a big school (really).",
    ]
    page = chromium.new_page()
    page.set_content("<body style='font-family: DejaVu Sans'>" + "".join(f"<p dir=auto>{text}" for text in texts))
    content = page.pdf()
    page.close()
    assert words(cut(tmp_path, "a.pdf", content).texts) == words(texts)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "page",
    [
        printed([f"{number:2}  {line}" for number, line in enumerate(LINES, 1)]),
        printed([str(number) for number in range(1, 29)], left=30) + printed(LINES),
        printed(LINES) + printed([str(number) if number % 5 == 0 else "" for number in range(1, 14)], left=450),
    ],
    ids=["in the line", "pleading paper", "every fifth on the right"],
)
def test_line_numbers_are_left_out(tmp_path, page):
    found = cut(tmp_path, "a.pdf", pdf([page]))
    assert words(found.texts) == PROSE.split() and "line numbers" in found.warnings


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "item",
    [
        ["{}  Weigh the sacks before the ferry leaves"],
        ["{}     flour of the best kind, per sack      4.50"],
        ["{}  The miller walked to the river before dawn with", "   seven sacks of flour."],
    ],
    ids=["list", "table", "paragraphs"],
)
def test_other_numbers_stay(tmp_path, item):
    lines = [line.format(number) for number in range(1, 9) for line in item]
    found = cut(tmp_path, "a.pdf", pdf([printed(lines)]))
    assert (words(found.texts), found.warnings) == (words(lines), "")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "mark, pages",
    [
        (f".7 .7 -.7 .7 150 300 cm {printed(['DRAFT'], 0, 0, 60)}", 1),
        (f".8 g {printed(['DRAFT'], 400, 150, 60)}", 1),
        (printed(["DRAFT"], 640, 100, 60), 1),
        (printed(["DRAFT"], 400, 150, 60), 2),
    ],
    ids=["diagonal", "faint", "on top", "repeated"],
)
def test_watermarks_are_left_out_and_titles_stay(tmp_path, mark, pages):
    page = f"q {mark} Q {printed(['Mills'], 770, size=40)} {printed(LINES)}"
    found = cut(tmp_path, "a.pdf", pdf([page] * pages))
    assert words(found.texts) == ["Mills", *PROSE.split()] * pages
    assert found.warnings == f"left out watermarks, such as “DRAFT” (pages: {pages})"
