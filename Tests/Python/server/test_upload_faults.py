"""A server dies, its disk is full or its database gone while a file comes in: at whatever call that is, who asks how
far the file is and goes on has it there, whole and once."""

import hashlib
import io
import itertools
import random
import urllib.error

import pytest
import requests
from tusclient.exceptions import TusCommunicationError

from support.adversity import Fault
from support.server import PASSWORD, Client, Server, set_up_token
from support.uploads import client, source_named

PIECE = 50_000


@pytest.mark.slow_variants("kill-first", "full-last")
@pytest.mark.parametrize(("kind", "piece"), [
    ("kill", "first"), pytest.param("kill", "last", marks=pytest.mark.slow(release=True)),
    ("full", "first"), ("full", "last"), ("lost", "first"), ("lost", "last"),
])
def test_an_upload_survives_a_fault_at_any_call(tmp_path, request, kind, piece):
    fault = Fault(tmp_path / "fault", kind)
    data = tmp_path / "data"
    options = ["--workers", "0", *(["--database", request.getfixturevalue("postgres")] if kind == "lost" else [])]
    server = Server(data, options, fault.environment)
    visitor = server.__enter__()
    try:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        project = lead.call("POST", "/api/v1/projects", {"name": "Faults", "kind": "transcription", "policy": "1/1"})
        for call in itertools.count(1):
            content = random.Random(call).randbytes(2 * PIECE)
            name = f"{call}.wav"
            uploader = client(lead, project).uploader(
                file_stream=io.BytesIO(content), chunk_size=PIECE, metadata={"filename": name})
            uploader.set_url(uploader.create_url())
            if piece == "last":
                uploader.upload_chunk()
            fault.at(call)
            try:
                uploader.upload_chunk()
            except (TusCommunicationError, requests.RequestException, urllib.error.URLError) as error:
                assert getattr(error, "status_code", None) in (None, 503, 507), error
            has_happened = fault.has_happened
            fault.mend()
            if kind == "kill" and has_happened:
                server.__exit__()
                server = Server(data, options, fault.environment)
                lead = Client(server.__enter__().base, lead.token)
            url = lead.base + uploader.url[uploader.url.index("/api/"):]
            again = client(lead, project).uploader(file_stream=io.BytesIO(content), url=url)
            if again.offset < len(content):
                again.upload()
            digest = hashlib.sha256(content).hexdigest()
            assert source_named(lead, project, name)["sha256"] == digest
            [blob] = (data / "blobs").rglob(digest)
            assert blob.read_bytes() == content
            if not has_happened:
                break
        assert call > 5, "the fault did not happen"
        sources = lead.call("GET", f"/api/v1/projects/{project['id']}/sources")["sources"]
        assert [source["filename"] for source in sources] == [f"{number}.wav" for number in range(1, call + 1)]
    finally:
        server.__exit__()
