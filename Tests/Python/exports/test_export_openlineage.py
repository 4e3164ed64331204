"""OpenLineage events of exports. Tests/Readers compares them with the official client's model."""

import subprocess
import uuid

import pytest

from support.exports import manifest_of
from support.gate import Project, items
from support.hub import REPOSITORY, Hub
from support.program import quorum_binary
from support.publish import LoopbackService, Response, export, isolated, publish
from support.s3_server import admin
from support.server import Server, wait_for


@pytest.fixture
def collector():
    with LoopbackService() as service:
        yield service


def events(collector, *types: str) -> list[dict]:
    received = [request.json for request in collector.requests]
    assert tuple(event["eventType"] for event in received) == types
    return received


def test_an_export_reports_its_version_and_its_output(collector, texts, tmp_path):
    parent = str(uuid.uuid4())
    export(texts, "--out", tmp_path / "out", env={
        "OPENLINEAGE_URL": collector.url, "OPENLINEAGE_API_KEY": "key", "OPENLINEAGE_NAMESPACE": "team",
        "OPENLINEAGE_PARENT_ID": f"airflow/nightly.export/{parent}"})
    start, complete = events(collector, "START", "COMPLETE")
    request = collector.requests[0]
    assert (request.path, request.headers["Authorization"]) == ("/api/v1/lineage", "Bearer key")
    assert start["run"] == complete["run"] and start["run"]["facets"]["parent"]["run"] == {"runId": parent}
    assert (start["job"]["namespace"], start["job"]["name"]) == ("team", "export.Text lengths.jsonl")
    assert start["inputs"][0]["facets"]["version"]["datasetVersion"] == texts.digest
    [output] = complete["outputs"]
    assert (output["namespace"], output["name"]) == ("file", str(tmp_path / "out"))
    assert output["outputFacets"]["outputStatistics"]["rowCount"] == manifest_of(tmp_path / "out")["rows"]


@pytest.mark.slow
def test_a_failure_is_reported_unless_events_are_disabled(collector, texts, exports):
    transport = {"TYPE": "http", "URL": collector.url, "ENDPOINT": "/events"}
    variables = {f"OPENLINEAGE__TRANSPORT__{name}": value for name, value in transport.items()}
    for disabled in ("false", "True"):
        export(texts, "--out", exports["text", "jsonl"], env=variables | {"OPENLINEAGE_DISABLED": disabled}, code=2)
    _, fail = events(collector, "START", "FAIL")
    assert "already exists" in fail["run"]["facets"]["errorMessage"]["message"]
    assert collector.requests[0].path == "/events"


@pytest.mark.slow
def test_a_signal_aborts_the_run(collector, exports):
    def interrupt(_):
        process.terminate()
        return Response(status=503, headers={"Retry-After": "300"})

    with Hub() as hub:
        hub.storage.handle = interrupt
        command = [quorum_binary(), "export", "publish", exports["text", "parquet"], "--push", REPOSITORY]
        process = subprocess.Popen(command, env=isolated(hub.environment | {"OPENLINEAGE_URL": collector.url}))
        assert process.wait(timeout=120) == 143
    events(collector, "START", "ABORT")


@pytest.mark.slow
@pytest.mark.parametrize("response", [None, Response(status=500)])
def test_a_broken_collector_causes_only_a_warning(collector, exports, tmp_path, response):
    collector.handle = lambda _: response
    done = publish(exports["text", "jsonl"], "--out", tmp_path / "out.zip", env={"OPENLINEAGE_URL": collector.url})
    assert "COMPLETE event was not delivered" in done.stderr and (tmp_path / "out.zip").exists()


@pytest.mark.slow
def test_jobs_report_the_gate_and_the_stored_export(collector, tmp_path):
    data = tmp_path / "data"
    with Server(data, environment={"OPENLINEAGE_URL": collector.url}) as visitor:
        project = Project(admin(visitor, data), data).add_items(items(leaks=True)).freeze()
        project.export("jsonl")
        project.export("jsonl", reason="Known overlap")
        wait_for(lambda: len(collector.requests) >= 4, "the events of both jobs")
    _, fail, _, complete = events(collector, "START", "FAIL", "START", "COMPLETE")
    assert fail["run"]["facets"]["errorMessage"]["message"].startswith("The quality gate stopped")
    assert complete["outputs"][0]["name"] == str(project.stored_exports / "jsonl")
