"""Merged cells keep their columns, and what a document stores twice is read once."""

import pytest

from support.documents import cut, docx, run

POWER = "<math><msup><mi>x</mi><mn>2</mn></msup></math>"


def text_of(folder, name, content) -> str:
    return "".join(record["text"] for record in cut(folder, name, content).records).strip()


@pytest.mark.parametrize("html, expected", [
    (f'<span class="katex-mathml">{POWER}</span><span class="katex-html" aria-hidden="true">x2</span>', "x²"),
    ('<span id="MathJax-Element-1-Frame">x2</span><script type="math/tex" id="MathJax-Element-1">x^2</script>', "x^2"),
    ('<span class="material-icons">check_circle</span><div aria-hidden="true">Done</div>', "Done"),
    ("<svg><desc>A chart</desc><style>a{}</style><text>Rainfall</text></svg>", "Rainfall"),
    (f'<epub:switch><epub:case required-namespace="urn:other">no</epub:case><epub:case required-namespace='
     f'"http://www.w3.org/1998/Math/MathML">{POWER}</epub:case><epub:default>no</epub:default></epub:switch>', "x²"),
    ("<table><tr><td>a<td rowspan=2 colspan=2>b<td>c<tr><td>d<td>e<tr><td>f<td>g</table>", "a\tb\t\tc\nd\t\t\te\nf\tg"),
    ("<table><thead><tr><td rowspan=0>a<td>b<tbody><tr><td>c<td>d</table>", "a\tb\nc\td"),
    (f"<table><tr><td colspan={2**63 - 1}>a<td colspan=-{2**63}>b</table>", "a" + "\t" * 100 + "b"),
])
def test_html(tmp_path, html, expected):
    assert text_of(tmp_path, "a.html", f"<html><body>{html}</body></html>") == expected


@pytest.mark.slow_variants
@pytest.mark.parametrize("body, expected", [
    (f'<w:tbl><w:tr><w:tc><w:tcPr><w:gridSpan w:val="2"/></w:tcPr><w:p>{run("a")}</w:p></w:tc>'
     f'<w:tc><w:p>{run("b")}</w:p></w:tc></w:tr></w:tbl>', "a\t\tb"),
    (f'<w:p><mc:AlternateContent><mc:Choice/><mc:Fallback>{run("a")}</mc:Fallback></mc:AlternateContent></w:p>', "a"),
    ('<w:p><w:pPr><w:pStyle w:val="S"/></w:pPr>' + run("a") + run("b", '<w:rStyle w:val="S"/>') + "</w:p>", "b"),
    ('<w:p><m:oMath><m:r><m:t>a</m:t></m:r><m:phant><m:phantPr><m:show m:val="0"/></m:phantPr>'
     "<m:e><m:r><m:t>b</m:t></m:r></m:e></m:phant></m:oMath></w:p>", "a"),
])
def test_word(tmp_path, body, expected):
    styles = '<w:style w:styleId="S"><w:rPr><w:strike/></w:rPr></w:style>'
    assert text_of(tmp_path, "a.docx", docx(body, styles=styles)) == expected
