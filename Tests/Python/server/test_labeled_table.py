"""A table that is imported whole comes back with its own rows and columns, and the label."""

import csv
import io
import urllib.request
import zipfile

import pytest


@pytest.fixture
def table(site_on_each_database, request):
    site = site_on_each_database
    project = site.create_project(request.node.name, kind="classification", labels=["a", "b"], policy="1/1")
    return Table(site, project["id"])


class Table:
    def __init__(self, site, project):
        self.site, self.path = site, f"/api/v1/projects/{project}"

    def add(self, text, query="filename=t.csv&keep_table=true"):
        return self.site.lead.call("POST", f"{self.path}/imports?{query}", text.encode(), "text/csv")

    def label(self, answer):
        served = self.site.lead.call("POST", f"{self.path}/assignments")
        self.site.lead.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": answer})

    def download(self, separator="comma"):
        headers = {"Authorization": f"Bearer {self.site.lead.token}"}
        url = f"{self.site.base}{self.path}/task-search/download?format=table&separator={separator}"
        with urllib.request.urlopen(urllib.request.Request(url, None, headers)) as response:
            text = io.StringIO(response.read().decode("utf-8-sig"))
        return list(csv.reader(text, delimiter={"comma": ",", "semicolon": ";"}[separator]))


def test_a_longer_file_and_a_copy_keep_repeated_rows_apart(table):
    rows = "z,text,Label,empty\n1,same,x,\n2,same,y,\n"
    table.add(rows)
    assert table.add(rows + "3,same,=1+1,\n")["items"] == 1
    table.label("b")
    header = ["z", "text", "Label", "empty", "new_label"]
    assert table.download() == [
        header, ["1", "same", "x", "", "b"], ["2", "same", "y", "", ""], ["3", "same", "'=1+1", "", ""]]
    copy = table.site.lead.call("POST", f"{table.path}/copies", {"name": "Copy", "data": True})
    assert Table(table.site, copy["id"]).download()[:2] == [header, ["1", "same", "x", "", ""]]


@pytest.mark.slow
def test_tables_share_the_columns_that_have_the_same_name(table):
    table.add("id,group,review\nr1,,First\n")
    table.add('{"body": "Second", "id": "r2", "tags": ["x"]}\n', "filename=t.jsonl&keep_table=true")
    assert table.download() == [
        ["id", "group", "review", "body", "tags", "label"],
        ["r1", "", "First", "", "", ""], ["r2", "", "", "Second", '["x"]', ""]]


@pytest.mark.slow
def test_a_table_without_a_recorded_header_has_its_other_columns_after_the_text(table):
    table.add("year,id,text\n1897,r1,First\n", "filename=t.csv")
    table.label("a")
    assert table.download() == [["file", "item", "text", "year", "label"], ["t.csv", "r1", "First", "1897", "a"]]


@pytest.mark.slow
def test_a_discarded_row_is_left_out_and_cells_can_be_separated_by_semicolons(table):
    table.add('text,price\nCall me at 555-0100,1\n"Good; cheap","2,50"\n')
    first = table.site.lead.call("GET", f"{table.path}/task-search")["tasks"][0]["id"]
    table.site.lead.call("POST", f"{table.path}/task-actions", {"action": "discard", "tasks": [first]})
    assert table.download("semicolon") == [["text", "price", "label"], ["Good; cheap", "2,50", ""]]


@pytest.mark.slow
def test_the_import_names_the_sheets_that_it_did_not_read(table):
    link = '<Relationship Id="{0}" Type="x/{1}" Target="{2}"/>'.format
    cells = "".join(f'<row><c t="str"><v>{text}</v></c><c t="str"><v>n</v></c></row>' for text in ("text", "A", "B"))
    sheets = "".join(f'<sheet name="{name}" id="{name}"/>' for name in ("January", "February"))
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as parts:
        book = link("book", "officeDocument", "xl/workbook.xml")
        parts.writestr("_rels/.rels", f"<Relationships>{book}</Relationships>")
        links = link("January", "worksheet", "1.xml") + link("February", "worksheet", "2.xml")
        parts.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{links}</Relationships>")
        parts.writestr("xl/workbook.xml", f"<workbook><sheets>{sheets}</sheets></workbook>")
        for number in (1, 2):
            parts.writestr(f"xl/{number}.xml", f"<worksheet><sheetData>{cells}</sheetData></worksheet>")
    path = f"{table.path}/imports?filename=t.xlsx&keep_table=true"
    notes = table.site.lead.call("POST", path, file.getvalue(), "application/octet-stream")["left_out"]
    assert "there are also 'February'" in notes[0]
