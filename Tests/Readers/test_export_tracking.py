"""What MLflow, DVC and OpenLineage's client make of an export's records."""

import json
import re
import shutil
import uuid

import pytest
import yaml

from support.exports import files_of, sha256_of
from support.hub import REPOSITORY, Hub
from support.program import REPOSITORY as ROOT
from support.publish import LoopbackService, export, publish, run
from support.storage import BUCKET

NO_TELEMETRY = {"DO_NOT_TRACK": "true", "MLFLOW_DISABLE_TELEMETRY": "true", "DVC_NO_ANALYTICS": "1", "CI": "1"}

READ_MLFLOW_RUN = """
[logged] = mlflow.get_run(run.info.run_id).inputs.dataset_inputs
source = mlflow.data.get_source(logged)
print(json.dumps([logged.dataset.name, logged.dataset.digest, source.to_dict()]))
"""

# These classes are generated from the specification. They reject unknown and missing fields, and set schema URLs.
REBUILD_EVENTS = """
import json, sys
from openlineage.client import event_v2 as model, facet_v2 as facets
from openlineage.client.serde import Serde

FACETS = {
    "jobType": facets.job_type_job.JobTypeJobFacet,
    "version": facets.dataset_version_dataset.DatasetVersionDatasetFacet,
    "outputStatistics": facets.output_statistics_output_dataset.OutputStatisticsOutputDatasetFacet,
    "errorMessage": facets.error_message_run.ErrorMessageRunFacet,
    "parent": lambda run, job, producer: facets.parent_run.ParentRunFacet(
        run=facets.parent_run.Run(**run), job=facets.parent_run.Job(**job), producer=producer),
}

def facet(name, _producer, _schemaURL, **fields):
    return FACETS[name](producer=_producer, **fields)

def entity(kind, fields):
    groups = fields.keys() & {"facets", "outputFacets"}
    return kind(**fields | {key: {name: facet(name, **each) for name, each in fields[key].items()} for key in groups})

def event(eventType, eventTime, producer, schemaURL, run, job, inputs, outputs):
    return model.RunEvent(
        eventType=model.RunState(eventType), eventTime=eventTime, producer=producer,
        run=entity(model.Run, run), job=entity(model.Job, job),
        inputs=[entity(model.InputDataset, each) for each in inputs],
        outputs=[entity(model.OutputDataset, each) for each in outputs])

print(json.dumps([Serde.to_dict(event(**each)) for each in json.loads(sys.argv[1])]))
"""


@pytest.fixture
def dvc(python_in, storage, tmp_path, tmp_path_factory):
    """Runs DVC in a new project in `tmp_path`."""
    home = str(tmp_path_factory.mktemp("home"))
    variables = {"HOME": home, "DVC_SITE_CACHE_DIR": home, "AWS_EC2_METADATA_DISABLED": "true"}
    python = python_in("tracking")

    def command(*arguments):
        return run(python, "-m", "dvc", *arguments, cwd=tmp_path, env=NO_TELEMETRY | variables | storage.environment)

    command("init", "--no-scm")
    return command


@pytest.mark.parametrize("place", ["folder", "s3", "hub"])
def test_the_manuals_mlflow_example_logs_name_hash_and_source(python_in, exports, storage, tmp_path, place):
    folder, url = exports["text", "parquet"], f"s3://{BUCKET}/mlflow"
    options = {"folder": [], "s3": ["--out", url], "hub": ["--push", REPOSITORY]}[place]
    with Hub() as hub:
        publish(folder, *options, "--mlflow", "words.json", cwd=tmp_path, env=hub.environment | storage.environment)
    example = re.search(r"```python\n(.*?)```", (ROOT / "docs/reference/exports/tracking.md").read_text(), re.DOTALL)[1]
    variables = {"MLFLOW_TRACKING_URI": (tmp_path / "runs").as_uri(), "MLFLOW_ALLOW_FILE_STORE": "true"}
    done = run(python_in("tracking"), "-c", example + READ_MLFLOW_RUN, cwd=tmp_path, env=NO_TELEMETRY | variables)
    name, digest, source = json.loads(done.stdout)
    assert (name, digest) == ("Text lengths", sha256_of((folder / "manifest.json").read_bytes())[:32])
    if place == "hub":
        assert (source["path"], source["revision"]) == (REPOSITORY, hub.refs["main"])
    else:
        assert source == {"uri": url if place == "s3" else str(folder)}


def test_dvc_agrees_with_the_hashes_and_restores_the_export(dvc, speech, tmp_path):
    def tracked():
        return [yaml.safe_load((tmp_path / name).read_text()) for name in ("words.dvc", "refs/zip.dvc")]

    export(speech, "--out", "data/words", "--dvc", "words.dvc", cwd=tmp_path)
    publish("data/words", "--out", "data/words.zip", "--dvc", "refs/zip.dvc", cwd=tmp_path)
    written, files = tracked(), files_of(tmp_path / "data")
    assert written[0]["meta"]["version_digest"] == speech.digest
    dvc("commit", "words.dvc", "refs/zip.dvc")
    assert tracked() == written
    shutil.rmtree(tmp_path / "data")
    dvc("checkout")
    assert files_of(tmp_path / "data") == files


def test_dvc_imports_an_export_from_s3(dvc, exports, storage, tmp_path):
    folder, file = exports["text", "jsonl"], tmp_path / "words.dvc"
    publish(folder, "--out", f"s3://{BUCKET}/dvc", "--dvc", file, env=storage.environment)
    written = yaml.safe_load(file.read_text())
    dvc("update", "words.dvc")
    assert files_of(tmp_path / "words") == files_of(folder)
    assert yaml.safe_load(file.read_text())["outs"] == written["outs"]


def test_events_equal_those_that_the_official_client_builds(python_in, exports, storage):
    def parsed(text):
        return json.loads(text, object_hook=lambda fields: {key: value for key, value in fields.items() if value != {}})

    with LoopbackService() as collector, Hub() as hub:
        variables = {"OPENLINEAGE_URL": collector.url, "OPENLINEAGE_PARENT_ID": f"airflow/nightly/{uuid.uuid4()}"}
        options = ["--out", f"s3://{BUCKET}/events/v1", "--push", REPOSITORY]
        for kind, code in (("text", 0), ("speech", 2)):
            publish(exports[kind, "jsonl"], *options, env=variables | hub.environment | storage.environment, code=code)
    events = [request.json for request in collector.requests]
    assert [event["eventType"] for event in events] == ["START", "COMPLETE", "START", "FAIL"]
    outputs = {output["namespace"]: output["name"] for output in events[1]["outputs"]}
    assert outputs == {f"s3://{BUCKET}": "events/v1", "hf://datasets": REPOSITORY}
    rebuilt = run(python_in("tracking"), "-c", REBUILD_EVENTS, json.dumps(events)).stdout
    assert parsed(rebuilt) == parsed(json.dumps(events))
