"""A refusal says what a file is and what to do, in the same words in every command."""

import gzip
import json
import subprocess

import pytest

from support.documents import cut, docx, pdf, printed, refusal, zipped
from support.program import quorum_binary

PAGE = "<!DOCTYPE html>\n<html><title>403</title><body>Forbidden</body></html>"
PDF = pdf([printed(["Text."])])
ODT = zipped({"mimetype": "application/vnd.oasis.opendocument.text", "content.xml": "<a/>"})
POINTER = "version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 9\n"
STUDIO = json.dumps([{"text": "Hi", "annotations": [{"completed_by": 1, "result": []}]}])
FILES = [
    ("a.doc", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(600), "Word document of the old format", "save it as DOCX"),
    ("a.pptx", zipped({"[Content_Types].xml": "", "ppt/presentation.xml": ""}), "slide presentation", "as PDF"),
    ("a.odt", ODT, "OpenDocument text", "save it as DOCX"),
    ("a.epub", bytes(60) + b"BOOKMOBI", "e-book in the format Kindle", "EPUB"),
    ("a.fb2", "<?xml version='1.0'?><FictionBook/>", "FictionBook (FB2), which Quorum does not read", "EPUB"),
    ("a.wpd", b"\xffWPC" + bytes(40), "WordPerfect", "save it as DOCX"),
    ("a.txt", r"{\rtf1\ansi Hello}", "RTF document", "save it as DOCX"),
    ("a.wav", b"\x89PNG\r\n\x1a\n" + bytes(40), "image (PNG)", "OCR"),
    ("a.7z", b"7z\xbc\xaf\x27\x1c" + bytes(40), "7z archive", "zip or tar"),
    ("a.db", b"SQLite format 3\0" + bytes(99), "SQLite database", "as CSV"),
    ("a.flac", POINTER, "Git LFS pointer", "git lfs pull"),
    ("a.mp3", PAGE, "web page", "download the file itself"),
    ("a.pdf", PAGE, "web page", "download the file itself"),
]


@pytest.mark.parametrize("name, content, what, remedy", FILES, ids=[file[2] for file in FILES])
def test_chunk_names_the_file(tmp_path, name, content, what, remedy):
    message = refusal(tmp_path, name, content)
    assert what in message and remedy in message


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "name, content, options, expected",
    [
        ("a.pdf", PDF, ["--kind=audio"], "a PDF document, not a recording; upload it to a project for texts"),
        ("a.txt", b"fLaC" + bytes(40), ["--kind=text"], "(FLAC), not a text to cut; upload it to a project for rec"),
        ("a.txt.gz", gzip.compress(b"Text."), [], "compressed file (gzip)"),
        ("a.xlsx", zipped({"xl/workbook.xml": ""}), [], "an Excel workbook, not a recording or a text; import it"),
        ("a.txt", "Ann B-PER\nlives O\nin O\nRome B-LOC\n. O\n\n" * 3, [], "file of tagged tokens (CoNLL"),
        ("a.json", STUDIO, [], "an export of Label Studio, not a text to cut; import it"),
    ],
    ids=lambda value: value if isinstance(value, str) and len(value) < 9 else "",
)
def test_the_remedy_fits_the_purpose(tmp_path, name, content, options, expected):
    assert expected in refusal(tmp_path, name, content, *options)


@pytest.mark.slow
def test_texts_are_not_mistaken(tmp_path):
    assert cut(tmp_path, "a.txt", "ID3 tags and GIF89a files.\n").texts == ["ID3 tags and GIF89a files."]
    assert cut(tmp_path, "a.json", STUDIO, "--column=text").texts == ["Hi"]
    assert cut(tmp_path, "download", PDF).report["format"] == "pdf"


@pytest.mark.slow
@pytest.mark.parametrize("command", [["measure"], ["consensus", "--out=out.csv"], ["import", "--preview", "--data=."]])
def test_commands_that_read_tables_name_the_file(tmp_path, command):
    for name, content, what in [
        ("a.pdf", PDF, "this is a PDF document, not a table"),
        ("a.docx", docx(""), "this is a Word document, not a table"),
        ("a.csv", ODT, "this is an OpenDocument text (.odt), not a table"),
        ("a.db", b"SQLite format 3\0" + bytes(99), "this is an SQLite database, not a table"),
    ]:
        (tmp_path / name).write_bytes(content)
        arguments = [quorum_binary(), *command, name]
        done = subprocess.run(arguments, cwd=tmp_path, capture_output=True, text=True, check=False)
        assert done.returncode == 2 and what in done.stderr, done.stderr


@pytest.mark.slow_variants
@pytest.mark.parametrize("name, content, what", [("a.srt", POINTER, "Git LFS pointer"), ("a.zip", PAGE, "a web page")])
def test_an_import_names_a_placeholder(tmp_path, name, content, what):
    (tmp_path / name).write_text(content)
    arguments = [quorum_binary(), "import", "--preview", "--data=.", name]
    done = subprocess.run(arguments, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 2 and what in done.stderr, done.stderr
