"""Retries and progress, with a real server behind an unreliable connection."""

import hashlib
import random
import re
import socket
import sys
import threading
from types import SimpleNamespace

import pytest

from quorum_client import Client, Refusal, Unreachable
from support.faulty_proxy import FaultyProxy
from support.server import PASSWORD, Server

LARGE_FILE = random.Random(1).randbytes(9 << 20)


@pytest.fixture(scope="module")
def admin(tmp_path_factory):
    data = tmp_path_factory.mktemp("transfers") / "data"
    with Server(data) as visitor:
        token = (data / "setup-token").read_text().strip()
        yield Client(visitor.base, use_proxies=False).set_up(token, "admin", PASSWORD)


@pytest.fixture
def proxy(admin):
    with FaultyProxy(admin.address) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()
    assert server.faults == []


@pytest.fixture
def client(admin, proxy):
    return Client(proxy.address, admin.token, use_proxies=False)


@pytest.fixture(autouse=True)
def delays(monkeypatch):
    """Records the delays between retries instead of sleeping."""
    recorded = []
    monkeypatch.setattr("quorum_client.retries.time", SimpleNamespace(sleep=recorded.append))
    return recorded


@pytest.fixture
def project(admin, request):
    return admin.create_project({"name": request.node.name, "kind": "rating", "policy": "1/1"})["id"]


def label_and_export(client, project):
    client.upload(project, b"The battery lasts all day.", filename="review.txt")
    client.wait_for_chunks(project)
    client.answer(client.take(project), 5)
    client.freeze(project, {"train": 1, "validation": 0, "test": 0})
    client.wait_for_jobs(project, [client.export(project, "v1", "jsonl")])


def test_an_upload_takes_effect_once(client, proxy, project, tmp_path):
    (tmp_path / "noise.wav").write_bytes(LARGE_FILE)
    proxy.faults += [1, "lose response"]
    source = client.upload(project, tmp_path / "noise.wav")
    assert source["sha256"] == hashlib.sha256(LARGE_FILE).hexdigest()
    assert [each["id"] for each in client.sources(project)] == [source["id"]]


def test_a_resumable_upload_sends_no_piece_twice(client, proxy, project):
    proxy.faults += [None, "lose response", None, "lose response"]
    source = client.upload(project, LARGE_FILE, filename="é, 1.wav", group="ä & b", resumable=True)
    assert (source["filename"], source["group"]) == ("é, 1.wav", "ä & b")
    assert source["sha256"] == hashlib.sha256(LARGE_FILE).hexdigest()
    assert sum(int(headers.get("Content-Length", 0)) for headers in proxy.requests) == len(LARGE_FILE)
    assert {headers["Cookie"] for headers in proxy.requests[1:]} == {"server=a"}


def test_a_failed_upload_releases_its_quota(client, proxy, project):
    proxy.faults += [None, 1, 1, 1, 1]
    with pytest.raises(Refusal, match="503"):
        client.upload(project, b"Text", filename="a.txt", resumable=True)
    assert client.api.get_storage(project).value["pending_bytes"] == 0


@pytest.mark.parametrize("resumable", [False, True])
def test_a_rejected_upload_reports_the_reason(admin, project, resumable):
    admin.api.set_quota(project, {"bytes": 1000}, if_match="*")
    with pytest.raises(Refusal, match="413"):
        admin.upload(project, LARGE_FILE * 4, filename="noise.wav", resumable=resumable)


@pytest.mark.slow
def test_a_download_resumes_unless_the_file_changed(admin, client, proxy, project, tmp_path):
    label_and_export(admin, project)
    proxy.faults += [None, 1, *["truncate response"] * 5]
    [shard] = client.download_export(project, "v1", "jsonl", tmp_path / "shards")["shards"]
    assert hashlib.sha256((tmp_path / "shards" / shard["path"]).read_bytes()).hexdigest() == shard["sha256"]
    assert proxy.requests[3]["Range"] == f"bytes={shard['bytes'] // 2}-"

    proxy.faults += [None, "truncate response", "change file"]
    with pytest.raises(Unreachable, match="cannot be resumed"):
        client.download_export(project, "v1", "jsonl", tmp_path / "again")
    assert [path.name for path in tmp_path.iterdir()] == ["shards"]


def test_retry_after_is_honoured_up_to_a_minute(client, proxy, delays):
    proxy.faults += [20, 900]
    with pytest.raises(Refusal) as refused:
        client.projects()
    assert refused.value.retry_after == 900
    assert len(delays) == 1 and delays[0] >= 20


def test_an_update_is_retried_only_if_it_was_never_sent(client, proxy, project, delays):
    proxy.faults += ["lose response"]
    with pytest.raises(Unreachable):
        client.api.update_project(project, {"policy": "2/3"}, if_match="*")
    assert delays == []
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        offline = Client(f"http://127.0.0.1:{reserved.getsockname()[1]}", use_proxies=False, retries=6)
        with pytest.raises(Unreachable):
            offline.with_token("token").api.update_project(project, {"policy": "2/3"}, if_match="*")
    assert len(delays) == 6


@pytest.mark.slow
@pytest.mark.parametrize(("progress", "has_tqdm"), [(True, True), (True, False), (None, True)])
def test_progress_bars(admin, project, progress, has_tqdm, tmp_path, capsys, monkeypatch):
    if not has_tqdm:
        monkeypatch.setitem(sys.modules, "tqdm", None)
    client = Client(admin.address, admin.token, use_proxies=False, progress=progress)
    label_and_export(client, project)
    client.download_export(project, "v1", "jsonl", tmp_path / "shards")
    output = capsys.readouterr().err
    if progress and has_tqdm:
        finished = set(re.findall(r"([\w ]+): 100%", output))
        assert finished == {"Uploading", "Chunking", "Waiting for jobs", "Downloading"}
    else:
        assert output == ""
