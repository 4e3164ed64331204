"""Previewing a table before it is imported, and finding a project's files, over HTTP."""

import io
import json
import os
from urllib.parse import urlencode

import pyarrow
import pyarrow.parquet
import pytest

from support.program import REPOSITORY

COLUMNS = {"Sentence": ["Fine <b>", "Awful"], "uuid": ["r1", "r2"], "shop": ["north", "south"]}


@pytest.fixture
def root(site, request):
    project = site.create_project(request.node.name, kind="classification", labels=["good", "bad"])
    return f"/api/v1/projects/{project['id']}"


def preview(site, root: str, filename: str, content: bytes) -> dict:
    return site.lead.call("POST", f"{root}/import-previews?filename={filename}", content, "application/octet-stream")


def import_previewed(site, root: str, shown: dict, filename: str, **options) -> dict:
    query = urlencode({"filename": filename} | options)
    return site.lead.call("POST", f"{root}/import-previews/{shown['file']}/import?{query}")


def table_as(extension: str) -> bytes:
    rows = [list(COLUMNS), *zip(*COLUMNS.values(), strict=True)]
    file = io.BytesIO()
    if extension == "parquet":
        pyarrow.parquet.write_table(pyarrow.table(COLUMNS), file)
    elif extension == "jsonl":
        file.writelines(json.dumps(dict(zip(COLUMNS, row, strict=True))).encode() + b"\n" for row in rows[1:])
    else:
        file.writelines(";".join(row).encode() + b"\n" for row in rows)
    return file.getvalue()


@pytest.mark.parametrize("extension", ["csv", "jsonl", "parquet"])
def test_a_preview_shows_the_columns_and_their_inferred_roles(site, root, extension):
    shown = preview(site, root, f"rows.{extension}", table_as(extension))
    assert (shown["format"], shown["columns"]) == (None, list(COLUMNS))
    assert shown["rows"] == [["Fine <b>", "r1", "north"], ["Awful", "r2", "south"]]
    assert shown["roles"] == {"text": "Sentence", "id": "uuid"}
    assert site.lead.call("GET", f"{root}/sources")["sources"] == []


@pytest.mark.slow
def test_overlong_column_names_are_refused(site, root):
    header = ",".join(f"{number}{'x' * 75_000}" for number in range(15))
    with pytest.raises(AssertionError, match=r"422.*column names are too long"):
        preview(site, root, "wide.csv", f"text,{header}\nFine{',1' * 15}\n".encode())


@pytest.mark.slow
def test_a_preview_reads_a_workbook(site, root):
    workbook = REPOSITORY / "Tests/Swift/measures/TableIOTests/Fixtures/people.xlsx"
    shown = preview(site, root, "people.xlsx", workbook.read_bytes())
    assert [len(row) for row in shown["rows"]] == [len(shown["columns"])] * 3 and all(shown["columns"])


@pytest.mark.slow
def test_a_previewed_file_survives_an_error_and_is_imported_with_chosen_columns(site, root):
    rows = [{"id": 1, "words": text, "guess": "good", "p": 0.75, "meta": {"by": "m1"}} for text in ("x" * 500, "B")]
    shown = preview(site, root, "a.jsonl", "\n".join(map(json.dumps, rows)).encode())
    assert shown["columns"][-1] == "meta.by" and shown["rows"][0][1] == "x" * 120 + "…"
    columns = {"text_column": "words", "prediction_column": "guess", "score_column": "p", "model_column": "meta.by"}
    with pytest.raises(AssertionError, match=r"422.*row 2, id"):
        import_previewed(site, root, shown, "a.jsonl", **columns)
    with pytest.raises(AssertionError, match=r"422.*must be one of"):
        import_previewed(site, root, shown, "a.jsonl", ignore="colour")
    done = import_previewed(site, root, shown, "a.jsonl", ignore="id", **columns)
    assert (done["items"], done["predictions"]) == (2, 2)
    assert site.lead.call("GET", f"{root}/tasks")["tasks"][0]["chunk"]["metadata"]["id"] == 1
    with pytest.raises(AssertionError, match=r"404.*send it again"):
        import_previewed(site, root, shown, "a.jsonl", ignore="id", **columns)


@pytest.mark.slow
def test_a_previewed_file_belongs_to_its_project_and_goes_when_replaced_or_discarded(site, root):
    other = f"/api/v1/projects/{site.create_project('Other', kind='classification', labels=['a', 'b'])['id']}"
    before = set(os.listdir(site.data / "tmp"))
    first, second = (preview(site, root, "a.csv", table_as("csv")) for _ in range(2))
    for project, shown in ((root, first), (other, second)):
        with pytest.raises(AssertionError, match="404"):
            import_previewed(site, project, shown, "a.csv")
    site.lead.call("DELETE", f"{root}/import-previews/{second['file']}")
    with pytest.raises(AssertionError, match="422"):
        preview(site, root, "broken.parquet", b"PAR1 is all that it has")
    assert set(os.listdir(site.data / "tmp")) == before


@pytest.mark.slow
def test_a_preview_recognises_other_tools(site, root):
    answer = {"from_name": "mood", "type": "choices", "value": {"choices": ["good"]}}
    export = [{"id": 1, "data": {"review": "Fine", "stars": 5}, "annotations": [{"result": [answer]}]}]
    shown = preview(site, root, "export.json", json.dumps(export).encode())
    assert (shown["format"], shown["roles"], shown["controls"]) == ("label-studio", {"text": "review"}, ["mood"])
    assert (shown["columns"], shown["rows"]) == (["review", "stars"], [["Fine", "5"]])
    record = {"text": "Fine", "_input_hash": 1, "answer": "accept", "accept": ["good"]}
    assert preview(site, root, "db.jsonl", json.dumps(record).encode())["format"] == "prodigy"


@pytest.mark.slow
def test_files_are_found_by_name_page_by_page(site_on_each_database):
    site = site_on_each_database
    root = f"/api/v1/projects/{site.create_project('Files', kind='classification', labels=['a', 'b'])['id']}"

    def search(**query):
        page = site.lead.call("GET", f"{root}/source-search?{urlencode(query)}")
        return [source["filename"] for source in page["sources"]], page

    assert search()[1]["bytes"] == 0
    for number, name in enumerate(["Talk_1.csv", "talk-2.csv", "mail.csv"]):
        site.lead.call("POST", f"{root}/imports?filename={name}", f"text\nRow {number}\n".encode(), "text/csv")
    names, page = search(limit=2)
    assert names == ["mail.csv", "talk-2.csv"] and (page["counts"]["ready"], page["bytes"]) == (3, 33)
    names, page = search(limit=2, before=page["next"])
    assert (names, page["next"]) == (["Talk_1.csv"], None)
    assert search(q="TALK")[0] == ["talk-2.csv", "Talk_1.csv"]
    assert search(q="k_")[0] == ["Talk_1.csv"]
    assert search(state="failed")[0] == []
