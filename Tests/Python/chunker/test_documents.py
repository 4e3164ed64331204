"""Documents are cut at sentences as a reader sees them."""

import io
import random
import textwrap
import zipfile
from concurrent.futures import ThreadPoolExecutor

import pytest
from PIL import Image

from support.documents import PICTURE, cut, docx, epub, pdf, printed, refusal, run, run_chunk
from support.run_size import quick_or_whole
from support.server import wait_for

WORDS = "the miller and Anna walked to a river before dawn with seven sacks of flour from London in 1850".split()


def prose(sentences: int, seed: int = 1) -> str:
    dice = random.Random(seed)
    return " ".join(f"Then {' '.join(dice.choices(WORDS, k=dice.randint(6, 24)))} again." for _ in range(sentences))


def flat(texts: list[str]) -> list[str]:
    return [" ".join(text.split()) for text in texts]


@pytest.mark.parametrize("name, width, ending", [("a.txt", 72, "\n"), ("a.txt", 40, "\r\n"), ("a.md", 60, "\r")])
def test_wrapping_does_not_change_the_passages(tmp_path, name, width, ending):
    paragraphs = [prose(count, count) for count in (1, 3, 12, 30)]
    wrapped = "\n\n".join(textwrap.fill(paragraph, width) for paragraph in paragraphs).replace("\n", ending)
    found = cut(tmp_path, name, wrapped)
    assert "".join(record["text"] for record in found.records) == wrapped
    # CRLF makes the passages longer.
    if ending != "\r\n":
        assert flat(found.texts) == flat(cut(tmp_path, name, "\n\n".join(paragraphs)).texts)
    assert len(found.texts) > 8 and all(text.endswith("again.") for text in found.texts)


@pytest.mark.slow
def test_a_short_wrapped_text_is_not_taken_for_a_list(tmp_path):
    for text in [
        "9.5\n   Files in that folder must be\n   configuration files. Mention the hourly\n   one.\n",
        "Dear Anna,\nthe mill is closed for the flood, so\ndo not send the sacks before you hear\nfrom us.\n",
    ]:
        assert cut(tmp_path, "a.txt", text).texts == [text.strip()]


@pytest.mark.slow
def test_verse_and_lists_are_cut_at_line_ends(tmp_path):
    verse = "The mill stands dark beside the stream,\nAnd all the valley lies in dream\n" * 20
    items = "".join(f"- item {number} has a name that\n  goes on in the next line\n" for number in range(30))
    texts = cut(tmp_path, "a.txt", verse).texts
    assert len(texts) > 2 and all(text.startswith(("The mill", "And all")) and "\n" in text for text in texts)
    texts = cut(tmp_path, "a.txt", items + "\nThe end.\n").texts[:-1]
    assert len(texts) > 2 and all(text.startswith("- item") for text in texts)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "lines",
    [
        ["where is my parcel", "cancel my order please", "the app keeps crashing, again", "can i pay by card"],
        [f"The sentence with the number {number} is as long as the others." for number in range(5)],
        ["Great phone. Would buy again", "meh", "Battery died after two days, and nobody answers my mails!", "OK"],
    ],
)
def test_a_list_of_texts_gives_a_passage_a_line(tmp_path, lines):
    assert cut(tmp_path, "a.txt", "\n".join(lines) + "\n").texts == lines


@pytest.mark.slow
def test_lines_and_whole_override_the_sentences(tmp_path):
    lines = [prose(20), "and a second", "line"]
    text = "---\na: b\n---\n" + "\r\n\r\n".join(lines)
    assert cut(tmp_path, "a.md", text, "--lines").texts == lines
    assert cut(tmp_path, "a.md", text, "--whole").texts == ["\r\n\r\n".join(lines)]


def test_markdown_loses_its_front_matter_and_keeps_its_rows(tmp_path):
    matter = "---\ntitle: Parts\ntags: [a, b]\n---\n\n"
    rows = [f"| bolt {number} | Fits the frame. Oil it. Turn it by hand. |" for number in range(40)]
    body = "Parts\n=====\nSee below.\n| part | note |\n|---|:-:|\n" + "\n".join(rows) + "\n\n***\n\nThe end.\n"
    found = cut(tmp_path, "a.md", matter + body)
    assert "".join(record["text"] for record in found.records) == body
    assert (found.records[0]["start_byte"], found.warnings) == (len(matter), "left out the front matter")
    assert found.texts[:2] == ["Parts\n=====", "See below."] and found.texts[-1] == "The end."
    assert len(found.texts) > 5 and all(any(row in text for text in found.texts) for row in rows)


def test_a_horizontal_rule_is_not_front_matter(tmp_path):
    text = "---\nIt began at dawn.\n\n---\n\nIt ended.\n"
    assert "".join(record["text"] for record in cut(tmp_path, "a.md", text).records) == text


PAGE = """<!DOCTYPE html><title>Tab</title><style>p { color: red }</style>
<script>if (a < b) document.write("</p><p>code")</script>
<nav><ul><li><a href=/>Home</a><li>About us</ul></nav>
<h1>Rules<a class="headerlink">¶</a></h1>
<p>The li<b>brary</b> <i>opens</i>
   at nine &amp; has a caf&eacute; &check; &lt;free&gt;.<span hidden>Secret.</span><!-- note -->
<p>One<br>two<br><br><ruby>雨<rt>あめ</rt></ruby>
<ul><li>First<li><p>Second</ul>
<table><tr><th>Day<th>Hours<tr><td><p>Monday<td>9 to 5</table>
<pre>  if a:
    b</pre>
<footer>Imprint</footer>"""


def test_html(tmp_path):
    found = cut(tmp_path, "a.html", PAGE)
    assert found.texts == [
        "Rules",
        "The library opens at nine & has a café ✓ <free>.",
        "One\ntwo",
        "雨",
        "First\nSecond",
        "Day\tHours\nMonday\t9 to 5",
        "if a:\n    b",
    ]
    assert found.warnings == "left out navigation (words: 4)"


def test_only_the_main_content_of_a_page_is_taken(tmp_path):
    found = cut(tmp_path, "a.html", "<div>Accept our cookies</div><main><p>Text.<footer>By Ann</footer></main>")
    assert found.texts == ["Text.", "By Ann"] and "(words: 3)" in found.warnings


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "declaration, encoding, text",
    [
        ("<meta charset=iso-8859-2>", "iso-8859-2", "Kůň"),
        ('<meta http-equiv="Content-Type" content="text/html; charset=KOI8-R">', "koi8-r", "Да"),
        ("<meta charset='iso-8859-1'>", "cp1252", "“€”"),
        ('<?xml version="1.0" encoding="Shift_JIS"?>', "shift_jis", "雨です"),
        ("<meta charset=iso-8859-1>", "utf-8", "Größe"),
        ("<meta charset=utf-8>", "utf-16", "Größe"),
    ],
)
def test_the_encodings_of_pages(tmp_path, declaration, encoding, text):
    found = cut(tmp_path, "a.html", f"{declaration}\n<p>{text}</p>".encode(encoding))
    assert (found.texts, found.warnings) == ([text], "")


@pytest.mark.slow
def test_pages_without_text_or_end_are_refused(tmp_path):
    assert "no text outside of scripts" in refusal(tmp_path, "a.html", "<div id=app></div><script>run()</script>")
    assert "nested more than 2000 deep" in refusal(tmp_path, "a.html", "<div>" * 100_000 + "x")


def paragraph(content: str, properties: str = "") -> str:
    return f"<w:p><w:pPr>{properties}</w:pPr>{content}</w:p>"


BOX = f"<w:txbxContent>{paragraph(run('In a box.'))}</w:txbxContent>"
BODY = "".join(
    [
        paragraph(
            run("It op") + run("ens at ", "<w:b/>") + "<w:del><w:r><w:delText>ten</w:delText></w:r></w:del>"
            f"<w:ins>{run('nine')}</w:ins><w:moveFrom>{run('Moved.')}</w:moveFrom>{run('Hidden.', '<w:vanish/>')}"
            f"<w:r><mc:AlternateContent><mc:Choice>{BOX}</mc:Choice><mc:Fallback>{BOX}</mc:Fallback>"
            '</mc:AlternateContent><w:instrText>PAGE</w:instrText><w:footnoteReference w:id="2"/></w:r>' + run("."),
            '<w:tabs><w:tab w:pos="1"/></w:tabs>',
        ),
        paragraph(run("Two halves "), "<w:rPr><w:del/></w:rPr>") + paragraph(run("join.")),
        paragraph(run("First"), "<w:numPr/>") + paragraph(run("Second"), "<w:numPr/>"),
        f"<w:tbl><w:tr><w:tc>{paragraph(run('Monday'))}</w:tc><w:tc>{paragraph(run('9 to 5'))}</w:tc></w:tr></w:tbl>",
    ]
)


def test_docx(tmp_path):
    notes = "".join(f'<w:footnote w:id="{n}">{paragraph(run(f"Note {n}."))}</w:footnote>' for n in (1, 2))
    found = cut(tmp_path, "a.docx", docx(BODY, notes))
    expected = ["It opens at nine.", "In a box.", "Two halves join.", "First\nSecond", "Monday\t9 to 5", "Note 2."]
    assert found.texts == expected
    assert "tracked changes" in found.warnings


@pytest.mark.slow
def test_damaged_and_empty_docx_files_are_refused(tmp_path):
    assert "incomplete" in refusal(tmp_path, "a.docx", docx(BODY)[:300])
    assert "no text" in refusal(tmp_path, "a.docx", docx(paragraph("")))
    assert "nested more than" in refusal(tmp_path, "a.docx", docx("<w:tbl>" * 5000 + "</w:tbl>" * 5000))


@pytest.mark.slow(release=True)
def test_a_docx_that_expands_beyond_the_limit_is_refused(tmp_path):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive, archive.open("word/document.xml", "w") as part:
        part.write(b"<document>")
        for _ in range(300):
            part.write(b" " * (1 << 20))
    assert "expands to more than 256 MiB" in refusal(tmp_path, "a.docx", buffer.getvalue(), "--limit-memory=300000000")


def book(paragraphs: list[str]) -> bytes:
    """Two columns a page, with indents, a running header, a footnote and page numbers."""
    lines = [line for text in paragraphs for line in textwrap.wrap(text, 36, initial_indent="\0\0")]
    pages = []
    for start in range(0, len(lines), 40):
        page = printed(["The Mill"], top=800) + printed([f"Page {len(pages) + 7}"], top=40, left=280)
        for index, line in enumerate(lines[start : start + 40]):
            left = 60 + 250 * (index // 20) + 6 * line.count("\0")
            page += printed([line.strip("\0")], top=740 - 12 * (index % 20), left=left)
        pages.append(page + (printed(["A footnote."], top=400, size=7) if start == 0 else ""))
    return pdf(pages)


def test_pdf_paragraphs_run_across_columns_and_pages(tmp_path):
    paragraphs = [prose(count, count) for count in (9, 14, 2, 20, 5)]
    found = cut(tmp_path, "a.pdf", book(paragraphs))
    text = (found.folder / "text.txt").read_bytes()
    assert text.decode().rstrip().split("\n\n") == [*paragraphs[:2], "A footnote.", *paragraphs[2:]]
    assert [text[record["start_byte"] : record["end_byte"]].decode() for record in found.records] == [
        record["text"] for record in found.records
    ]
    assert "".join(record["text"] for record in found.records) == text.decode()
    assert {record["page"] for record in found.records} == {1, 2, 3}
    assert "running headers or footers, such as “The Mill”" in found.warnings


@pytest.mark.slow
def test_pdf_hyphens_go_unless_they_belong_to_the_word(tmp_path):
    lines = [
        "The well-known miller of the vil-",
        "lage met a man in the Franco-",
        "German village who was as well-",
        "known as he, and they spoke to-",
        "gether.",
    ]
    assert cut(tmp_path, "a.pdf", pdf([printed(lines)])).texts == [
        "The well-known miller of the village met a man in the Franco-German village who was as well-known as he, and "
        "they spoke together."
    ]


@pytest.mark.slow(release=True)
def test_a_page_and_its_print_give_the_same_passages(tmp_path, chromium):
    arabic = "تفتح المكتبة في الساعة التاسعة في أيام الأسبوع."
    html = "".join(f"<h2>Part {n}</h2><p>{prose(n * 5, n)}</p><p>{prose(3, n)}</p>" for n in range(1, 9))
    html = f"<meta charset=utf-8><body style='font-family: DejaVu Sans'>{html}<p dir=rtl>{arabic}"
    page = chromium.new_page()
    page.set_content(html)
    content = page.pdf(display_header_footer=True, margin={"top": "2cm", "bottom": "2cm"})
    page.close()
    assert cut(tmp_path, "a.pdf", content).texts == cut(tmp_path, "a.html", html).texts


def test_scans_are_named(tmp_path):
    scan = io.BytesIO()
    Image.new("L", (60, 80), 200).save(scan, "PDF")
    assert "is a scan" in refusal(tmp_path, "a.pdf", scan.getvalue())
    assert "is a scan" in refusal(tmp_path, "a.pdf", pdf([f"{PICTURE} {printed(['Scanned with a phone'])}"] * 2))
    found = cut(tmp_path, "a.pdf", pdf([PICTURE, printed(["Typed."]), PICTURE, PICTURE, ""]))
    assert found.texts == ["Typed."] and found.warnings.startswith("pages 1, 3–4 are scanned")


@pytest.mark.slow
def test_encrypted_and_damaged_pdfs_are_refused(tmp_path):
    key = "<" + "5a" * 32 + ">"
    lock = f"/Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O {key} /U {key} >> /ID [<01> <01>]"
    assert "is encrypted" in refusal(tmp_path, "a.pdf", pdf([printed(["Secret."])], lock))
    assert "damaged or incomplete" in refusal(tmp_path, "a.pdf", pdf([printed(["Text."])])[:40])


def test_uploads_keep_warnings_pages_and_speakers(site):
    project = site.create_project("documents", kind="classification", labels=["yes", "no"])
    root = f"/api/v1/projects/{project['id']}"
    site.lead.call("POST", f"{root}/sources?filename=a.txt&cut=lines", b"One and\ntwo.\n", "application/octet-stream")
    site.upload(project, "b.pdf", pdf([PICTURE, printed(["Typed."])]))
    site.upload(project, "c.vtt", b"WEBVTT\n\n00:01.000 --> 00:02.000\n<v Ann>Hello.\n")
    wait_for(lambda: len(site.lead.call("GET", f"{root}/tasks")["tasks"]) == 4, "the tasks")
    chunks = [task["chunk"] for task in site.lead.call("GET", f"{root}/tasks")["tasks"]]
    assert {chunk["text"].strip(): chunk.get("metadata") for chunk in chunks} == {
        "One and": None,
        "two.": None,
        "Typed.": {"page": 2},
        "Hello.": {"speaker": "Ann"},
    }
    warnings = {each["filename"]: each["warnings"] for each in site.lead.call("GET", f"{root}/sources")["sources"]}
    assert warnings["a.txt"] == [] and warnings["b.pdf"][0].startswith("page 1 is scanned")
    with pytest.raises(AssertionError, match="this is a PDF document, not a table; upload it"):
        site.lead.call("POST", f"{root}/imports?filename=b.pdf", pdf([PICTURE]), "application/octet-stream")


PIECES = [
    *("\n", "\n\n", "\r", " ", "-", "-->", ":", "|", "---\n", "```", "#", "é", "雨", "א", "\u00ad"),
    *("&#0;", "&#x110000;", "A: ", ">>"),
    *("<", ">", "</", "<table><tr><td>", "</tr>", "<main>", "<v A>", "<u>", "<00:09.000>", "{\\p1}", "\\N"),
    *("99:99:99.999", "1e30", " 0 ", "-99999999999", "<w:tr/>", "<w:tc/>", "<w:txbxContent/>", "<w:del/>", "<w:p/>"),
    *("/>", "<![CDATA[", "]]>", "<!DOCTYPE a [", "'", "%", "../", "\\001", "\\013", " EMC ", "։", "፡", "…", "ի:"),
    *('<w:sym w:char="D800"/>', '<w:fldChar w:fldCharType="end"/>', '<w:fldSimple w:instr="SYMBOL \\f"/>'),
]
CUES = "1\n00:01.000 --> 00:02.000\nANN: <u>one</u> two\n\n2\n00:02.000 --> 00:02.010\none<00:02.005> <u>two</u>\n \n\n"
SEEDS = {
    "txt": (textwrap.fill(prose(6), 50) + "\n\n- a\n- b\n", str.encode),
    "md": ("---\na: b\n---\n# T\n\n- a\n  b\n\n|a|b|\n|-|-|\n|c|d|\n\n```\nx\n```\nText. More\ntext.\n", str.encode),
    "srt": (CUES * 2, str.encode),
    "vtt": ("WEBVTT\n\n" + CUES * 2, str.encode),
    "html": (PAGE, str.encode),
    "docx": (BODY, docx),
    "pdf": (printed(textwrap.wrap(prose(4), 30)) + printed(["7"], 40), lambda page: pdf([page] * 2)),
    "epub": (PAGE, lambda page: epub(["a.xhtml"], {"book/a.xhtml": page})),
    "spine.epub": ("a.xhtml ./b/../a%20b.xhtml#c " * 9, lambda urls: epub(urls.split(), {"book/a.xhtml": PAGE})),
    "scripts.pdf": (
        printed(["1  ab (cd) 12 ea", "2  fg gf hh", "3  d"]) + printed(list("hhhh1h"), 600)
        + "/Span << /ActualText <FEFF0915093F> >> BDC .7 .7 -.7 .7 0 0 cm " + printed(["gf"], 9, 400, 40) + "EMC",
        lambda page: pdf([page] * 2, texts="בא\u0644\u064e،कि雨"),
    ),
}


@pytest.mark.slow
def test_damaged_documents_are_cut_or_refused(tmp_path):
    def check(seed: int) -> None:
        dice = random.Random(seed)
        suffix = list(SEEDS)[seed % len(SEEDS)]
        text, pack = SEEDS[suffix]
        for _ in range(dice.randint(1, 3 if suffix == "docx" else 12)):
            # Most changes inside a tag would only make the XML malformed.
            start = text.find("<", dice.randrange(len(text))) if suffix == "docx" else dice.randrange(len(text))
            text = text[:start] + dice.choice(PIECES) + text[start + (suffix != "docx") * dice.choice([0, 0, 1, 9]) :]
        out, result = run_chunk(tmp_path, f"{seed}.{suffix}", pack(text))
        assert ("error" in result) != out.exists()

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(check, range(quick_or_whole(20, 1400))))
