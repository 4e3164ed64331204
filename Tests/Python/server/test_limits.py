"""Input that is small in bytes but large in work: deep JSON, long transcripts, and files that expand."""

import contextlib
import io
import json
import lzma
import random
import sqlite3
import subprocess
import zipfile
import zlib

import pyarrow
import pyarrow.parquet
import pytest

from support.models import ModelServer
from support.predict import Predict
from support.program import quorum_binary
from support.recordings import recording

PREFERENCES = "/api/v1/preferences"


def nested(depth: int) -> list:
    return json.loads("[" * depth + "]" * depth)


def test_json_is_refused_beyond_32_levels(site_on_each_database):
    lead = site_on_each_database.lead
    kept = {"deep": nested(30), "brackets": '\\"' + "[{" * 50, "mixed": [1, -2.5, 2**63 - 1, "é\n", True, None, {}]}
    assert lead.call("POST", PREFERENCES, {"preferences": kept}) == {"preferences": kept}
    root = f"/api/v1/projects/{site_on_each_database.create_project('Deep')['id']}"
    for method, path, body, headers in [
        ("POST", PREFERENCES, {"preferences": {"deep": nested(31)}}, {}),
        ("POST", "/api/v1/projects", {"name": nested(500)}, {"Idempotency-Key": "a-key-that-is-long-enough"}),
        ("PATCH", root, {"gold": nested(500)}, {"If-Match": "*"}),
    ]:
        content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        with pytest.raises(AssertionError, match=r"400 .*nested more than 32 levels"):
            lead.call(method, path, body, content_type, headers)
    assert lead.call("GET", PREFERENCES) == {"preferences": kept}


@pytest.mark.slow
@pytest.mark.parametrize("value", ["01", "NaN", "1e999", "[1", '"\\ud800"', "1}} 2"])
def test_free_form_json_is_parsed_strictly(site, value):
    with pytest.raises(AssertionError, match=r"400 .*not valid JSON"):
        site.lead.call("POST", PREFERENCES, f'{{"preferences": {{"a": {value}}}}}'.encode())


def test_a_deeper_stored_preference_is_returned_as_text(site):
    site.lead.call("POST", PREFERENCES, {"preferences": {"old": 1, "other": 2}})
    text = json.dumps(nested(500))
    with contextlib.closing(sqlite3.connect(site.data / "quorum.sqlite")) as database, database:
        database.execute("UPDATE preference SET value = ? WHERE name = 'old'", [text])
    assert site.lead.call("GET", PREFERENCES)["preferences"] == {"old": text, "other": 2}


@pytest.mark.slow
def test_a_deep_reply_of_a_model_is_refused(tmp_path):
    (tmp_path / "word.wav").write_bytes(recording(["digits/1"], 1))
    with ModelServer(lambda _: {"text": "one", "extra": nested(40)}) as server:
        done = Predict(server, tmp_path).run(tmp_path / "word.wav")
    assert "nested more than 32 levels" in done.stdout + done.stderr


@pytest.mark.slow
def test_long_transcripts_settle_word_by_word(site_on_each_database):
    site = site_on_each_database
    for name in ("ann", "bob", "cem"):
        site.add_annotator(name)
    project = site.create_project("Long")
    site.upload(project, "word.wav", recording(["digits/1"], 1))
    chance = random.Random(1)
    spoken = ["".join(chance.choices("bcdfgklprst", k=4)) for _ in range(1500)]
    for person, name in enumerate(site.annotators):
        heard = ["what" if index % 30 == 10 * person else word for index, word in enumerate(spoken)]
        assert site.answer(name, project, " ".join(heard))
    (task,) = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
    assert task["consensus"]["label"] == " ".join(spoken)
    assert len(task["words"]) == 1500


MEMORY = 200_000_000
MEGABYTE = b"a" * 1_000_000


def write_parquet(path):
    texts = pyarrow.DictionaryArray.from_arrays([0] * 300, [MEGABYTE.decode()])
    pyarrow.parquet.write_table(pyarrow.table({"text": texts}), path, compression="zstd", store_schema=False)


def write_arrow(path):
    table = pyarrow.table({"text": pyarrow.repeat(MEGABYTE.decode(), 210)})
    with pyarrow.ipc.new_file(path, table.schema, options=pyarrow.ipc.IpcWriteOptions(compression="zstd")) as file:
        file.write(table)


def write_xz(path):
    """Its block header asks for a dictionary of 1 GiB."""
    content = bytearray(lzma.compress(b"text\nword\n"))
    content[16] = 36
    content[20:24] = zlib.crc32(content[12:20]).to_bytes(4, "little")
    path.write_bytes(content)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "write"), [("a.parquet", write_parquet), ("a.arrow", write_arrow), ("a.csv.xz", write_xz)])
def test_a_file_that_expands_beyond_the_memory_limit_is_told_so(site, tmp_path, name, write):
    project = site.create_project(name, kind="classification", labels=["good", "bad"])
    write(tmp_path / name)
    command = [quorum_binary(), "import", tmp_path / name, "--data", site.data, "--project", str(project["id"])]
    done = subprocess.run([*command, f"--limit-memory={MEMORY}"], capture_output=True, text=True, check=False)
    assert "expands beyond the memory limit of 200 MB" in done.stderr


@pytest.mark.slow(release=True)
def test_a_workbook_that_exhausts_the_memory_of_an_import_is_told_so(site):
    """Its shared strings take 2.1 GB. The process that reads them cannot recover, so the server has to explain."""
    link = '<Relationship Id="{0}" Type="x/{0}" Target="{1}"/>'.format
    workbook = io.BytesIO()
    with zipfile.ZipFile(workbook, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as parts:
        parts.writestr("_rels/.rels", f"<Relationships>{link('officeDocument', 'xl/workbook.xml')}</Relationships>")
        links = link("worksheet", "sheet.xml") + link("sharedStrings", "strings.xml")
        parts.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{links}</Relationships>")
        parts.writestr("xl/workbook.xml", '<workbook><sheets><sheet name="A" id="worksheet"/></sheets></workbook>')
        parts.writestr("xl/sheet.xml", '<worksheet><sheetData><row><c t="s"><v>0</v></c></row></sheetData></worksheet>')
        with parts.open("xl/strings.xml", "w") as strings:
            strings.writelines([b"<sst>", *[b"<si><t>%s</t></si>" % MEGABYTE[:30_000]] * 70_000, b"</sst>"])
    project = site.create_project("Workbook", kind="classification", labels=["good", "bad"])
    path = f"/api/v1/projects/{project['id']}/import-previews?filename=a.xlsx"
    with pytest.raises(AssertionError, match=r"422 .*a\.xlsx: it expands beyond the memory limit of 2000 MB"):
        site.lead.call("POST", path, workbook.getvalue(), "application/octet-stream", timeout=600)


@pytest.mark.slow
def test_a_text_that_cannot_be_stored_fails_without_retries(site_on_each_database):
    project = site_on_each_database.create_project("Binary", kind="span", labels=["name"])
    with pytest.raises(AssertionError, match=r"a\.txt: The text contains a NUL character"):
        site_on_each_database.upload(project, "a.txt", b"Some words. " * 400 + b"More\0 words.")
