"""An e-book is read chapter by chapter."""

import pytest

from support.documents import cut, epub, refusal, zipped
from support.server import wait_for


def chapter(body: str, encoding: str = "utf-8") -> bytes:
    head = '<!DOCTYPE html [<!ENTITY nbsp "&#160;">]><html><head><title/><script src="a.js"/></head>'
    return f'<?xml version="1.0" encoding="{encoding}"?>{head}<body>{body}</body></html>'.encode(encoding)


def test_chapters_come_in_the_order_of_the_spine(tmp_path):
    files = {
        "book/a.xhtml": chapter("<p>Три.</p>", "windows-1251"),
        "book/unlisted.xhtml": chapter("Never."),
        "text/Twö b.xhtml": chapter("<main>Two.</main><footer>Ann</footer>", "utf-16"),
        "book/Z.xhtml": chapter("<p>One & <b>all."),
    }
    found = cut(tmp_path, "download", epub(["z.xhtml", "../text/Tw%C3%B6%20b.xhtml", "a.xhtml#top", "a.xhtml"], files))
    assert (found.texts, found.warnings, found.report["format"]) == (["One & all.", "Two.", "Ann", "Три."], "", "epub")


def test_chapters_are_read_as_xhtml(tmp_path):
    body = (
        '<p><img alt="T"/>he <span hidden=""/>mil&shy;ler <span epub:type="pagebreak">17</span>paid 5'
        '<a epub:type="noteref">2</a><br/><![CDATA[a <b & c]]> <span role="doc-pagebreak">for</span> '
        "<m:math><m:msup><m:mi>x</m:mi><m:mn>3</m:mn></m:msup></m:math></p>"
    )
    found = cut(tmp_path, "a.epub", epub(["a.xhtml"], {"book/a.xhtml": chapter(body)}))
    assert found.texts == ["The miller paid 5²\na <b & c for x³"]


@pytest.mark.slow
def test_what_cannot_be_read_is_named(tmp_path):
    def locking(path: str) -> dict[str, str]:
        return {"META-INF/encryption.xml": f'<encryption><CipherReference URI="{path}"/></encryption>'}

    text = {"book/a.xhtml": chapter("Text.")}
    found = cut(tmp_path, "a.epub", epub(["a.xhtml", "b.xhtml", "c.svg"], text | locking("book/font.otf")))
    assert found.texts == ["Text."]
    assert "it lists, such as book/b.xhtml" in found.warnings and "not HTML, such as book/c.svg" in found.warnings
    for content, reason in [
        (epub(["a.xhtml"], text | locking("book/a.xhtml")), "encrypted (DRM)"),
        (epub(["a.xhtml"], {"book/a.xhtml": chapter("<img src='a.png'/>")}), "run OCR"),
        (epub(["a.xhtml"], text)[:150], "is incomplete"),
        (zipped({"a.txt": "Text."}), "not an EPUB"),
        (epub(["a.xhtml"], {"book/a.xhtml": bytes(65 << 20)}), "more than 64 MiB"),
    ]:
        assert reason in refusal(tmp_path, "a.epub", content)


@pytest.mark.slow
def test_an_uploaded_book_becomes_tasks(site):
    project = site.create_project("books", kind="classification", labels=["yes", "no"])
    site.upload(project, "a.epub", epub(["a.xhtml"], {"book/a.xhtml": chapter("<p>One.</p><p>Two.</p>")}))
    path = f"/api/v1/projects/{project['id']}/tasks"
    wait_for(lambda: site.lead.call("GET", path)["tasks"], "the tasks")
    assert [task["chunk"]["text"].strip() for task in site.lead.call("GET", path)["tasks"]] == ["One.", "Two."]
