"""Extracting and cutting a document keeps what it says."""

import pytest

from support.documents import cut, docx, pdf, printed, refusal


def test_a_web_page_keeps_scripts_formulas_and_attributions(tmp_path):
    half = "<mfrac>\n <mn>1</mn> <mn>2</mn> </mfrac>"
    cases = {
        "10<sup>-<b>6</b> </sup>g H<sub>2</sub>O": "10⁻⁶ g H₂O",
        "2<sup>n+1</sup> 2<sup>2<sup>3</sup></sup> x<sub>i</sub>": "2^(n+1) 2^(2³) x_i",
        "The 2<sup>nd</sup> mill.<sup>[3]</sup>": "The 2nd mill.[3]",
        "<del>20</del><ins>15</ins> or <s>9</s>8": "15 or 8",
        f"1<math>{half}</math> cups": "1 1/2 cups",
        f"<math>{half}<mi>x</mi><mo>=</mo><msqrt><mi>a</mi><mo>+</mo><mn>1</mn></msqrt></math>": "(1/2)x=√(a+1)",
        "<blockquote><footer>Ann</footer></blockquote>": "Ann",
    }
    found = cut(tmp_path, "a.html", "".join(f"<div>{each}</div>" for each in cases) + "<footer>Imprint</footer>")
    assert found.texts == list(cases.values())
    assert "struck through" in str(found.warnings)
    assert "formula is nested" in refusal(tmp_path, "a.html", "<math>" + "<msqrt>" * 200 + "x")


def test_a_word_document_keeps_scripts_and_equations(tmp_path):
    def run(text, properties=""):
        return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"

    def part(name, text):
        return f"<m:{name}><m:r><m:t>{text}</m:t></m:r></m:{name}>"

    raised = '<w:vertAlign w:val="superscript"/>'
    equations = [
        f"<m:f>{part('num', 'a+b')}{part('den', '2')}</m:f>",
        f"<m:sSup>{part('e', '10')}{part('sup', '-4')}</m:sSup>",
        f'<m:d><m:dPr><m:begChr m:val="["/></m:dPr>{part("e", "0,1")}</m:d>',
    ]
    paragraphs = [run("3", "<w:strike/>") + run("2") + run("n", raised) + run("+1", raised) + run("!")]
    paragraphs += [f'<m:oMath xmlns:m="urn:math">{each}</m:oMath>' for each in equations]
    found = cut(tmp_path, "a.docx", docx("".join(f"<w:p>{each}</w:p>" for each in paragraphs)))
    assert found.texts == ["2^(n+1)!", "(a+b)/2", "10⁻⁴", "[0,1)"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("opening, is_prose", [
    ("\nNote: it rains\n\nSo we stay\n", True),
    ("Warning: the mill is closed.", True),
    ("\nTitle: Why?\ntags:\n- a\n\nabout: >\n  It rains.", False),
])
def test_only_settings_are_front_matter(tmp_path, opening, is_prose):
    texts = cut(tmp_path, "a.md", f"---\n{opening}\n---\n\nThe rest.\n").texts
    assert (opening.strip().split("\n")[0] in "".join(texts)) == is_prose


def test_hyphens_that_are_removed_on_a_guess_are_counted(tmp_path):
    lines = ["The miller asked all the men to re-", "sign the paper, and the other mil-", "ler did."]
    assert "“re-sign” (words: 1)" in str(cut(tmp_path, "a.pdf", pdf([printed(lines)])).warnings)


@pytest.mark.slow_variants
@pytest.mark.parametrize("name, mark", [
    ("a.html", "[16][17]"), ("a.txt", "[citation needed]"), ("a.txt", "¹⁶"), ("a.md", "[^1]"), ("a.md", "[[1]](#Note)"),
])
def test_a_sentence_ends_after_its_citation_marks(tmp_path, name, mark):
    texts = cut(tmp_path, name, f"The mill was sold to the town.{mark} " * 40).texts
    assert len(texts) > 2 and all(text.endswith("town." + mark) for text in texts)
