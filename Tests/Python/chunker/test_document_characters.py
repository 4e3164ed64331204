"""Word documents, web pages and typed texts keep their characters and their sentences."""

import pytest

from support.documents import cut, docx, refusal, run


def symbol(font: str, code: str) -> str:
    return f'<w:r><w:sym w:font="{font}" w:char="{code}"/></w:r>'


def field(instruction: str, result: str = "", data: str = "") -> str:
    return (
        f'<w:r><w:fldChar w:fldCharType="begin">{data}</w:fldChar><w:instrText>{instruction}</w:instrText></w:r>'
        f'{result}<w:r><w:fldChar w:fldCharType="end"/></w:r>'
    )


def test_the_symbols_of_word_are_characters(tmp_path):
    font, style = '<w:rFonts w:ascii="Symbol" w:hAnsi="Symbol"/>', '<w:rStyle w:val="Unit"/>'
    styles = (
        f'<w:style w:styleId="Greek"><w:basedOn w:val="Unit"/><w:rPr>{font}</w:rPr></w:style>'
        '<w:style w:styleId="Unit"><w:basedOn w:val="Greek"/></w:style>'
    )
    cases = {
        run("20 ") + symbol("Symbol", "F06D") + run("g"): "20 μg",
        symbol("Symbol", "002D") + run("18") + symbol("Symbol", "F0B0") + symbol("Arial", "2264"): "−18°≤",
        run("m\uf0b1þ", font) + run("m", '<w:rFonts w:ascii="Segoe UI Symbol" w:cs="Symbol"/>'): "μ±⎭m",
        run("W", style) + run("W", style + '<w:rFonts w:ascii="Arial"/>') + run("W"): "ΩWW",
        '<w:pPr><w:pStyle w:val="Greek"/></w:pPr>' + run("abg"): "αβγ",
        f"<w:pPr><w:rPr>{font}</w:rPr></w:pPr>" + run("abg"): "abg",
        symbol("Wingdings", "F0FC") + run("J", '<w:rFonts w:ascii="Wingdings"/>'): "✓☺",
        '<w:r><mc:Choice><w:symEx w:char="1F60A"/></mc:Choice><mc:Fallback><w:t>😊</w:t></mc:Fallback></w:r>': "😊",
        field(r'SYMBOL 179 \f "Symbol" \s 12') + field(r"SYMBOL 97 \f Symbol", run("a", font)): "≥α",
        field("FORMCHECKBOX", data='<w:default w:val="0"/><w:checked/>') + field("FORMCHECKBOX"): "☒☐",
    }
    found = cut(tmp_path, "a.docx", docx("".join(f"<w:p>{each}</w:p>" for each in cases), styles=styles))
    assert (found.texts, found.warnings) == (list(cases.values()), "")


def test_unknown_characters_are_marked_and_counted(tmp_path):
    equation = '<w:r><w:object><w:OLEObject ProgID="Equation.3"/></w:object></w:r>'
    body = run("a") + symbol("Webdings", "F021") + symbol("Own", "F041") + equation + run("\ue000")
    found = cut(tmp_path, "a.docx", docx(f"<w:p>{body}</w:p>"))
    assert found.texts == ["a���\ue000"]
    marked, kept = found.report["warnings"]
    assert marked.startswith("wrote �") and marked.endswith("(characters: 3)")
    assert "private-use" in kept and kept.endswith("(characters: 1)")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "html, texts",
    [
        ("<embed src=a.mid hidden>One<p><button><div>x</button>Two", ["One", "Two"]),
        ("<p class=sr-only>Skip<main><ruby><rb>東<rt>tou<rb>京</ruby>", ["東京"]),
        ("<nav><div>x</nav><![if !supportLists]>1.<![endif]> &copy 2020", ["1. © 2020"]),
        ('<p @keyup="n > 1 && f()">a < b<table>Before<tr><td>Cell</table>', ["a < bBefore", "Cell"]),
        ("20 <font face=Symbol>m</font>g, 5 k<span style='font-family:\n\"Symbol\"'>W</span>", ["20 μg, 5 kΩ"]),
    ],
)
def test_html_is_parsed_as_in_a_browser(tmp_path, html, texts):
    assert cut(tmp_path, "a.html", html).texts == texts


@pytest.mark.slow
def test_a_page_whose_tree_outgrows_it_is_refused(tmp_path):
    page = "<p>" + "".join(f"<b id={index}>" for index in range(1000)) + "<p>x" * 10_000
    assert "too much memory" in refusal(tmp_path, "a.html", page)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "sentence, options",
    [
        ("Այսօր ժամը 10:30 մենք գնում ենք այգի: ", []),
        ("ዛሬ፡አየሩ በጣም ጥሩ ነው፡፡ ", []),
        ("ዛሬ አየሩ: በጣም ጥሩ ነው::", []),
        ("आज मौसम बहुत अच्छा है | ", []),
        ("Πού είναι το σπίτι σου; ", []),
        ("آج موسم بہت اچھا ہے- ", ["--language=ur"]),
        ("ថ្ងៃនេះ អាកាសធាតុល្អ។ ", []),
        ("မိုးရွာသည်၊ လေတိုက်သည်၊ အေးသည်။ ", []),
        ("We waited… and then we left… ", []),
        ("we met dr. lee and prof. ng at the mill. ", []),
        ("We walked to the old mill.", []),
        ("Note: The angle α; The pipe | And misc. other things stay. ", []),
    ],
)
def test_sentences_end_as_people_type_them(tmp_path, sentence, options):
    records = cut(tmp_path, "a.txt", sentence * 60, *options).records
    per_passage = -(-400 // len(sentence.encode()))
    assert {record["text"] for record in records[:-1]} == {sentence * per_passage}
