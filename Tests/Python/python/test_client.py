"""The client against a real server."""

import json
import pickle
import socket

import numpy
import pytest

from quorum_client import Client, JobFailed, QuorumError, Refusal, TimedOut, Unreachable
from support.server import PASSWORD, Server

TEXT = "\n\n".join(f"Passage {number} is about the weather, which was as it was. " * 4 for number in range(4))


@pytest.fixture(scope="module")
def lead(tmp_path_factory):
    data = tmp_path_factory.mktemp("client") / "data"
    with Server(data) as visitor:
        client = Client(visitor.base, use_proxies=False)
        assert client.is_ready()
        yield client.set_up((data / "setup-token").read_text(), "lead", PASSWORD)


def test_from_upload_to_shards(lead, tmp_path):
    project = lead.create_project({
        "name": "Mood", "kind": "classification", "labels": ["glad", "sad"], "policy": "1/1"})["id"]
    assert [one["name"] for one in lead.projects()] == ["Mood"]
    path = tmp_path / "weather.txt"
    path.write_text(TEXT)
    source = lead.upload(project, path, group="ä & b", licence="CC0-1.0")
    assert (source["filename"], source["bytes"]) == ("weather.txt", len(TEXT))
    assert [one["state"] for one in lead.wait_for_chunks(project)] == ["ready"]

    lead.create_user("ada", PASSWORD, "annotator", [project])
    ada = lead.log_in("ada", PASSWORD)
    skipped = ada.take(project)
    ada.skip(skipped)
    while served := ada.take(project):
        assert "weather" in served["task"]["chunk"]["text"]
        assert ada.answer(served, "glad")["annotation"]["id"] > 0
    assert ada.progress(project)["mine"] == 3
    assert lead.progress(project)["tasks"] == {"open": 1, "settled": 3, "contested": 0, "discarded": 0}
    settled = list(lead.tasks(project, state="settled"))
    assert [task["consensus"]["label"] for task in settled] == ["glad"] * 3

    version = lead.freeze(project, {"train": 1, "validation": 0, "test": 0})
    assert lead.versions(project) == [version]
    jobs = [lead.measure(project, version["name"]), lead.export(project, version["name"], "jsonl")]
    lead.wait_for_jobs(project, jobs)
    assert lead.report(project, version["name"])["schema"].startswith("quorum.report/")
    manifest = lead.download_export(project, version["name"], "jsonl", tmp_path / "shards")
    rows = [line for shard in manifest["shards"] for line in (tmp_path / "shards" / shard["path"]).open()]
    assert len(rows) == 3 and all(json.loads(row)["label"] == "glad" for row in rows)


def test_refusals_say_what_is_wrong(lead, tmp_path):
    with pytest.raises(Refusal) as refused:
        lead.create_project({"name": "", "kind": "classification", "policy": "1/1"})
    assert (refused.value.status, refused.value.field) == (422, "name")
    with pytest.raises(Refusal) as unknown:
        Client(lead.address, use_proxies=False).projects()
    assert unknown.value.status == 401
    project = lead.create_project({"name": "Broken", "kind": "transcription", "policy": "1/1"})["id"]
    lead.upload(project, b"no sound at all", filename="a.wav")
    with pytest.raises(JobFailed, match="a.wav could not be cut"):
        lead.wait_for_chunks(project)
    job = lead.jobs(project)[0]
    with pytest.raises(Refusal) as ended:
        lead.cancel_job(project, job["id"])
    assert ended.value.status == 409
    with pytest.raises(JobFailed, match="failed"):
        lead.wait_for_jobs(project, [job])
    with pytest.raises(QuorumError, match="filename"):
        lead.upload(project, b"nameless")
    with pytest.raises(TimedOut):
        lead.wait_for_jobs(project, [job | {"id": 10**6}], seconds=0)


def test_settings_change_as_they_are_known(lead):
    project = lead.create_project({"name": "Settings", "kind": "rating", "policy": "2/3"})
    changed = lead.edit_project(project["id"], {"policy": "3/5", "gold": {"rate": 0.5}})
    assert changed == lead.project(project["id"]) and changed["policy"] == "3/5"
    with pytest.raises(Refusal) as refused:
        lead.edit_project(project["id"], {"kind": "span"})
    assert (refused.value.status, refused.value.field) == (422, "kind")


def test_numpy_values_are_sent_as_json(lead):
    draft = {"name": "NumPy", "kind": "classification", "policy": "1/1", "labels": numpy.unique(["b", "a", "b"])}
    project = lead.create_project(draft | {"dispatch": {"seed": numpy.int64(7)}})
    assert (project["labels"], project["dispatch"]["seed"]) == (["a", "b"], 7)


def test_a_refusal_can_be_returned_from_another_process(lead):
    with pytest.raises(Refusal) as refused:
        lead.create_project({"name": "", "kind": "rating", "policy": "1/1"})
    copy = pickle.loads(pickle.dumps(refused.value))
    assert (str(copy), copy.status, copy.field) == (str(refused.value), 422, "name")


def test_common_mistakes(lead):
    assert lead.with_token(lead.token + "\n").projects() == lead.projects()
    with pytest.raises(QuorumError, match="must start with http"):
        Client(lead.address.removeprefix("http://"))
    with open(__file__) as text, pytest.raises(TypeError, match="'rb'"):
        lead.api.import_file(1, text, filename="items.csv")


def test_nobody_answers():
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        client = Client(f"http://127.0.0.1:{reserved.getsockname()[1]}", use_proxies=False, retries=1)
        with pytest.raises(Unreachable):
            client.call("POST", "/session", {})
        assert not client.is_ready()
