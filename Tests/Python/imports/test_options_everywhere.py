"""The options of imports and exports are the same for the command, the API and the Python client."""

import gzip
import inspect
import json
import re

import pytest

from quorum_client import Client
from support.api_imports import send, tasks_of
from support.lifecycle import quorum, refusal
from support.program import REPOSITORY

# Where the data is and goes, what the work may use, and how the command talks. The server decides these.
OF_THE_SERVER = {
    "data",
    "database",
    "project",
    "version",
    "out",
    "push",
    "public",
    "mlflow",
    "dvc",
    "threads",
    "memory",
    "temporary",
    "json",
    "progress",
    "help",
}


@pytest.fixture(scope="module")
def api(site):
    return site.lead.call("GET", "/openapi.json")


@pytest.fixture
def project(site, request):
    return site.create_project(request.node.name[-40:], kind="classification", labels=["cat", "dog"])


def options_of(command: str) -> set[str]:
    usage = quorum(command, "--help").stdout
    return {name.replace("-", "_") for name in re.findall(r"^  (?:-\w, )?--([\w-]+)", usage, re.MULTILINE)}


def texts(site, project) -> list[str]:
    return [task["chunk"]["text"] for task in tasks_of(site, project)]


def test_every_option_of_import_reaches_the_api_and_the_client(api):
    call = api["paths"]["/api/v1/projects/{project}/imports"]["post"]
    parameters = {each["name"] for each in call["parameters"] if each["in"] == "query"}
    renamed = {"tier": "tiers", "column": "form_columns", "user": "users", "file_group": "group", "whole": "cut",
               "lines": "cut", "name": "filename"}
    missing = {name for name in options_of("import") if not {renamed.get(name, name), f"{name}_column"} & parameters}
    assert missing - OF_THE_SERVER == {"preview"}, "only previews have a call of their own"
    known = {name.rstrip("_") for name in inspect.signature(Client("http://localhost").api.import_file).parameters}
    assert parameters <= known


@pytest.mark.slow
def test_every_option_of_export_reaches_the_api(api):
    fields = set(api["components"]["schemas"]["ExportVersionRequest"]["properties"])
    renamed = {"accept": "reason", "style": "styles", "language": "languages", "group": "groups"}
    assert {renamed.get(name, name) for name in options_of("export")} - fields - OF_THE_SERVER == set()


@pytest.mark.slow
def test_the_api_chooses_a_sheet(site, project):
    workbook = (REPOSITORY / "Tests/Swift/measures/TableIOTests/Fixtures/people.xlsx").read_bytes()
    send(site, project, "people.xlsx", workbook, sheet="Old", text_column="name")
    assert set(texts(site, project)) == {"nobody"}


@pytest.mark.slow
def test_the_api_reads_a_compressed_table_as_it_is_told(site, project):
    content = gzip.compress("id|text\n1|Ça va, merci\n".encode("latin-1"))
    options = {"separator": "pipe", "encoding": "latin-1"}
    assert send(site, project, "rows.csv.gz", content, dry_run="true", **options)["records"] == 1
    assert texts(site, project) == []
    send(site, project, "rows.csv.gz", content, **options)
    assert texts(site, project) == ["Ça va, merci"]


@pytest.mark.slow
def test_the_api_maps_annotators_to_accounts(site, project):
    table = b"text,annotator,label\nPurr,worker-1,cat\n"
    send(site, project, "items.csv", b"text\nPurr\n")
    send(site, project, "votes.csv", table, users=json.dumps({"worker-1": "lead"}), **{"as": "annotations"})
    assert [each["annotator"] for each in tasks_of(site, project)[0]["annotations"]] == ["lead"]


@pytest.mark.slow
def test_a_value_cannot_become_another_option(site, project):
    with refusal(422, "--keep-table"):
        send(site, project, "rows.csv", b"text\nPurr\n", text_column="--keep-table")
    assert texts(site, project) == []
