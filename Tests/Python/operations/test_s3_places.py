"""Where files are kept: machines that share nothing but a storage, places that do not work, and moving to one."""

import contextlib
import http.client
import io
import json
import os
import random
import shutil
import subprocess
import urllib.parse

import pytest

from support.program import quorum_binary
from support.recordings import recording
from support.s3_server import MEDIA, Service, admin, answer, answer_upload
from support.server import PATIENCE_SECONDS, Client, Server, wait_for
from support.storage import ACCESS_KEY, BUCKET, SECRET_KEY, aged, changed


def test_machines_that_share_no_folder(storage, postgres, tmp_path):
    """On PostgreSQL a worker has a data folder of its own, which it makes; what it makes, either server shows."""
    options = ["--media", "s3://quorum/apart", "--database", postgres]
    serve = ["--workers", "0", *options]
    worker = None
    try:
        with Server(tmp_path / "one", serve, storage.environment) as visitor, \
                Server(tmp_path / "two", serve, storage.environment) as other:
            service = Service(visitor.base, admin(visitor, tmp_path / "one"), tmp_path / "one", storage)
            root = service.project("Apart")
            service.upload(root, "a.wav", recording(["digits/1", "digits/2"], 7))
            command = [quorum_binary(), "worker", "--data", str(tmp_path / "three"), *options]
            worker = subprocess.Popen(command, stdout=subprocess.DEVNULL, env=os.environ | storage.environment)
            wait_for(lambda: service.sources(root)["a.wav"]["state"] == "ready", "the worker to cut it")
            task = service.lead.call("GET", f"{root}/tasks")["tasks"][0]["id"]
            for base in (visitor.base, other.base):
                assert answer(Client(base, service.lead.token), "GET", f"/api/v1/tasks/{task}/audio")[0] == 200
    finally:
        if worker:
            worker.terminate()
            assert worker.wait(timeout=PATIENCE_SECONDS) == 0


@pytest.mark.slow
def test_a_recording_goes_on_where_the_storage_broke_off(storage, tmp_path):
    """As it does to who reads too slowly: each answer ends after a thousand bytes."""
    asked = []

    def cut(request, text: bytes) -> tuple[bytes, int]:
        if request.command != "GET" or "/media/" not in request.path:
            return text, len(text)
        asked.append(request.headers["Range"])
        return text[:1000], len(text)

    with changed(storage, cut) as environment, \
            Server(tmp_path / "data", ["--media", "s3://quorum/cut"], environment) as visitor:
        service = Service(visitor.base, admin(visitor, tmp_path / "data"), tmp_path / "data", storage)
        root = service.project("Cut")
        service.upload(root, "a.wav", recording(["digits/1"], 7))
        wait_for(lambda: service.sources(root)["a.wav"]["state"] == "ready", "the file to be cut")
        task = service.lead.call("GET", f"{root}/tasks")["tasks"][0]["id"]
        key = min(key for key in storage.keys("cut/media/") if key.endswith(".flac"))
        content = storage.read(key)
        assert len(content) > 3000
        audio = f"/api/v1/tasks/{task}/audio"
        assert answer(service.lead, "GET", audio)[::2] == (200, content)
        assert asked[:3] == [None, "bytes=1000-", "bytes=2000-"]
        assert answer(service.lead, "GET", audio, Range="bytes=10-2500")[::2] == (206, content[10:2501])
        assert asked[-3:] == ["bytes=10-2500", "bytes=1010-2500", "bytes=2010-2500"]


@pytest.mark.slow
def test_listeners_that_pause_hold_up_nobody(storage, tmp_path):
    """Each keeps a connection to the storage, and takes nothing of it."""
    with Server(tmp_path / "data", ["--media", "s3://quorum/pause"], storage.environment) as visitor, \
            contextlib.ExitStack() as listeners:
        service = Service(visitor.base, admin(visitor, tmp_path / "data"), tmp_path / "data", storage)
        root = service.project("Pause")
        service.upload(root, "a.wav", recording(["digits/1", "digits/2"], 7))
        wait_for(lambda: service.sources(root)["a.wav"]["state"] == "ready", "the file to be cut")
        tasks = service.lead.call("GET", f"{root}/tasks")["tasks"]
        # More than all buffers on the way take.
        long = bytes(30 << 20)
        key = min(key for key in storage.keys("pause/media/") if key.endswith(".flac"))
        storage.client.put_object(BUCKET, key, io.BytesIO(long), len(long))
        for _ in range(12):
            listener = http.client.HTTPConnection(urllib.parse.urlsplit(visitor.base).netloc)
            listeners.callback(listener.close)
            listener.request("GET", f"/api/v1/tasks/{tasks[0]['id']}/audio", headers={
                "Authorization": f"Bearer {service.lead.token}"})
            assert listener.getresponse().status == 200
        assert answer(service.lead, "GET", f"/api/v1/tasks/{tasks[-1]['id']}/audio")[0] == 200


@pytest.mark.slow
@pytest.mark.parametrize(("texts", "status"), [
    ([b"<Error><Code>InternalError</Code></Error>"], 201), ([b"", b" ", b"<html>", b"<CompleteMulti"], 503)])
def test_a_large_file_is_there_when_the_storage_says_so(storage, tmp_path, texts, status):
    """It begins to answer with 200 before it knows."""
    left = list(texts)

    def spoil(request, text: bytes) -> tuple[bytes, int]:
        if left and request.command == "POST" and "uploadId" in request.path:
            text = left.pop(0)
        return text, len(text)

    options = ["--media", f"s3://quorum/spoilt-{status}", "--workers", "0"]
    with changed(storage, spoil) as environment, Server(tmp_path / "data", options, environment) as visitor:
        service = Service(visitor.base, admin(visitor, tmp_path / "data"), tmp_path / "data", storage)
        root = service.project("Large")
        assert answer_upload(service.lead, root, random.Random(1).randbytes(17 << 20))[0] == status
        assert (left, len(service.sources(root))) == ([], int(status == 201))


@pytest.mark.slow
def test_a_wrong_key_is_named_and_the_server_stays(storage, tmp_path):
    data = tmp_path / "data"
    wrong = storage.environment | {"AWS_SECRET_ACCESS_KEY": "not the secret"}
    server = Server(data, ["--workers", "0", "--media", "s3://quorum/wrong"], wrong)
    with server as visitor:
        log = (tmp_path / "data.log").read_text()
        assert f"rejected the access key {ACCESS_KEY}" in log and "AWS_SECRET_ACCESS_KEY" in log
        lead = admin(visitor, data)
        project = lead.call("POST", "/api/v1/projects", {"name": "P", "kind": "transcription", "policy": "1/1"})
        root = f"/api/v1/projects/{project['id']}"
        status, _, body = answer_upload(lead, root, b"RIFF")
        assert status == 503 and "rejected the server's request" in json.loads(body)["detail"]
        assert ACCESS_KEY not in body.decode()
        assert lead.call("GET", f"{root}/sources") == {"sources": []}
    assert "not the secret" not in (tmp_path / "data.log").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(("change", "complaint"), [
    ({"media": "s3://no-such-bucket"}, 'has no bucket "no-such-bucket"'),
    ({"AWS_ENDPOINT_URL": "http://127.0.0.1:1"}, "cannot be reached"),
])
def test_what_is_wrong_with_a_place_is_said(storage, tmp_path, change, complaint):
    environment = storage.environment | {key: value for key, value in change.items() if key != "media"}
    with Server(tmp_path / "data", ["--workers", "0", "--media", change.get("media", MEDIA)], environment):
        assert complaint in (tmp_path / "data.log").read_text()


def test_the_configuration_shows_no_secret(storage, tmp_path):
    command = [quorum_binary(), "serve", "--print-config", "--media", MEDIA]
    done = subprocess.run(
        command, capture_output=True, text=True, check=True, timeout=PATIENCE_SECONDS,
        env=os.environ | storage.environment)
    assert f"media = {MEDIA} at {storage.endpoint}" in done.stdout
    assert SECRET_KEY not in done.stdout
    keyless = {key: value for key, value in os.environ.items() if not key.startswith("AWS_")}
    refused = subprocess.run(
        command, capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS, env=keyless)
    assert refused.returncode == 2 and "AWS_ACCESS_KEY_ID" in refused.stderr


@pytest.mark.slow
def test_files_move_to_a_storage_and_are_backed_up_with_it(storage, tmp_path):
    """From the data folder; the database knows from then on where they are, and nothing serves it without."""
    data = tmp_path / "data"
    service = Service("", Client(""), data, storage)
    with Server(data, ["--workers", "1"]) as visitor:
        service.lead = admin(visitor, data)
        root = service.project("Moved")
        content = recording(["digits/1", "digits/2"], 5)
        service.upload(root, "a.wav", content)
        wait_for(lambda: service.sources(root)["a.wav"]["state"] == "ready", "the chunks")
        audio = f"/api/v1/tasks/{service.lead.call('GET', f'{root}/tasks')['tasks'][0]['id']}/audio"
        before = answer(service.lead, "GET", audio)[2]
        service.quorum("media", "move", "--to", "s3://quorum/moved", code=2)
    service.quorum("media", "move", "--to", "s3://quorum/moved")
    for area in ("blobs", "media"):
        shutil.rmtree(data / area)
    kept = storage.keys("moved/")
    assert any(key.endswith(".flac") for key in kept)
    refused = subprocess.run(
        [quorum_binary(), "serve", "--data", str(data), "--port", "0"], capture_output=True, text=True, check=False,
        timeout=PATIENCE_SECONDS)
    assert refused.returncode == 2 and "stored in s3://quorum/moved" in refused.stderr
    with Server(data, ["--workers", "0", "--media", "s3://quorum/moved"], storage.environment) as visitor:
        assert answer(Client(visitor.base, service.lead.token), "GET", audio)[2] == before

    service.quorum("backup", "--out", str(tmp_path / "backup"))
    assert not (tmp_path / "backup" / "media").exists()
    stray = f"moved/media/999/1-1/{'x' * 8}.flac"
    storage.client.put_object("quorum", stray, io.BytesIO(b"left"), 4)
    survey = json.loads(service.quorum("media", "verify", "--json", "--remove-strays", "6").stdout)
    assert (survey["missing"], survey["strays"], survey["removed"]) == ([], [stray.removeprefix("moved/")], 0)
    with aged(storage) as environment:
        subprocess.run(
            [quorum_binary(), "media", "verify", "--data", str(data), "--remove-strays", "6"], check=True,
            timeout=PATIENCE_SECONDS, env=os.environ | environment)
    assert storage.keys("moved/") == kept

    lost = next(key for key in kept if key.endswith(".flac"))
    storage.client.remove_object("quorum", lost)
    found = service.quorum("media", "verify", code=1)
    assert f"missing: {lost.removeprefix('moved/')}" in found.stdout
    for command in (["backup", "--data", str(data), "--out", str(tmp_path / "late")],
                    ["restore", "--from", str(tmp_path / "backup"), "--data", str(tmp_path / "restored")]):
        done = subprocess.run(
            [quorum_binary(), *command], capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS,
            env=os.environ | storage.environment)
        assert done.returncode == 2 and lost.removeprefix("moved/") in done.stderr
