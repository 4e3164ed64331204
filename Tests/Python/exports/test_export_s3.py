"""Exports to a real S3-compatible storage."""

import http.client
import io
import random
import subprocess
from contextlib import closing
from urllib.parse import parse_qs, urlsplit

import pytest

from support.exports import files_of
from support.gate import Project, items
from support.program import quorum_binary
from support.publish import LoopbackService, Response, export, extended, isolated, publish, refusal
from support.s3_server import MEDIA, admin, answer
from support.server import Server
from support.storage import BUCKET


def stored(storage, prefix: str) -> dict[str, bytes]:
    return {key.removeprefix(f"{prefix}/"): storage.read(key) for key in storage.keys(f"{prefix}/")}


class Proxy(LoopbackService):
    """Passes requests on to the storage, unless `intercept` answers them."""

    def __init__(self, storage, intercept=lambda _: None):
        super().__init__(lambda request: intercept(request) or self.forward(request))
        self.port = storage.ports["s3"]
        self.environment = storage.environment | {"AWS_ENDPOINT_URL": self.url}

    def forward(self, request):
        with closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=120)) as connection:
            connection.request(request.method, request.target, request.body, dict(request.headers))
            reply = connection.getresponse()
            headers = {name: reply.headers[name] for name in ("ETag", "Content-Length") if name in reply.headers}
            return Response(reply.read(), reply.status, headers)

    def uploads(self) -> list[str]:
        return [request.path.split("/", 3)[3] for request in self.requests if request.method == "PUT"]


def test_an_export_is_uploaded_once_and_never_replaced(storage, texts, exports, tmp_path):
    out = ["--out", f"s3://{BUCKET}/once"]
    with Proxy(storage) as proxy:
        for _ in range(2):
            export(texts, *out, env=proxy.environment | {"TMPDIR": str(tmp_path)})
    assert proxy.uploads()[-1] == "manifest.json" and len(proxy.uploads()) == len(set(proxy.uploads()))
    assert list(tmp_path.iterdir()) == []
    assert "Text lengths v1 (jsonl)" in refusal(texts, *out, "--columns", "weight", env=storage.environment)["message"]
    similar = extended(exports["text", "jsonl"], tmp_path / "similar", {"more": b"1"})
    assert "different export" in publish(similar, *out, env=storage.environment, code=2).stderr
    assert stored(storage, "once") == files_of(exports["text", "jsonl"])


@pytest.mark.slow
def test_a_killed_multipart_upload_has_no_manifest_and_a_rerun_completes(storage, exports, tmp_path):
    folder = extended(exports["speech", "jsonl"], tmp_path / "export", {"large": random.Random(0).randbytes(17 << 20)})
    out = ["--out", f"s3://{BUCKET}/killed"]
    with Proxy(storage, lambda request: "partNumber=2" in request.target and process.kill()) as proxy:
        command = [quorum_binary(), "export", "publish", folder, *out]
        process = subprocess.Popen(command, env=isolated(proxy.environment))
        assert process.wait(timeout=120) == -9
    arrived = stored(storage, "killed").keys()
    assert not {"manifest.json", "large"} & arrived
    assert "different export" in publish(exports["text", "jsonl"], *out, env=storage.environment, code=2).stderr
    with Proxy(storage) as proxy:
        publish(folder, *out, env=proxy.environment)
    assert arrived.isdisjoint(proxy.uploads())
    assert stored(storage, "killed") == files_of(folder)


@pytest.mark.slow
def test_a_rerun_aborts_the_unfinished_uploads_on_every_page(storage, exports):
    folder = exports["text", "jsonl"]
    manifest = (folder / "manifest.json").read_bytes()
    storage.client.put_object(BUCKET, "pages/manifest.json.partial", io.BytesIO(manifest), len(manifest))

    def list_one_upload_a_page(request):
        query = parse_qs(urlsplit(request.target).query, keep_blank_values=True)
        if "uploads" not in query:
            return None
        number = int(query.get("upload-id-marker", [0])[0]) + 1
        assert query.get("key-marker") == (["pages/a b"] if number > 1 else None)
        return Response(f"""<ListMultipartUploadsResult><IsTruncated>{str(number < 3).lower()}</IsTruncated>
            <NextKeyMarker>pages/a b</NextKeyMarker><NextUploadIdMarker>{number}</NextUploadIdMarker>
            <Upload><Key>pages/a b</Key><UploadId>{number}</UploadId>
            <Initiated>2020-01-01T00:00:00Z</Initiated></Upload></ListMultipartUploadsResult>""".encode())

    with Proxy(storage, list_one_upload_a_page) as proxy:
        publish(folder, "--out", f"s3://{BUCKET}/pages", env=proxy.environment)
    assert [each.target[-1] for each in proxy.requests if each.path.endswith("/a b")] == ["1", "2", "3"]


@pytest.mark.slow
def test_of_two_exports_that_start_together_only_one_gets_the_prefix(storage, exports):
    rival = (exports["text", "parquet"] / "manifest.json").read_bytes()

    def claim_first(request):
        if request.method == "PUT":
            storage.client.put_object(BUCKET, "race/manifest.json.partial", io.BytesIO(rival), len(rival))

    with Proxy(storage, claim_first) as proxy:
        publish(exports["text", "jsonl"], "--out", f"s3://{BUCKET}/race", env=proxy.environment, code=2)
    assert stored(storage, "race") == {"manifest.json.partial": rival}


@pytest.mark.parametrize("size", [100, 17 << 20], ids=["whole", "multipart"])
def test_bytes_damaged_on_the_way_are_rejected(storage, exports, tmp_path, size):
    def damage(request):
        if request.method == "PUT" and request.path.endswith("/shard"):
            request.body = b"!" + request.body[1:]

    folder = extended(exports["text", "jsonl"], tmp_path / "export", {"shard": bytes(size)})
    with Proxy(storage, damage) as proxy:
        publish(folder, "--out", f"s3://{BUCKET}/damaged-{size}", env=proxy.environment, code=2)
    assert not {"manifest.json", "shard"} & stored(storage, f"damaged-{size}").keys()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("out", "variables", "code"), [
    (f"{BUCKET}/new", {"AWS_SECRET_ACCESS_KEY": "wrong"}, "media_refused"),
    (f"{BUCKET}/new", {"AWS_ACCESS_KEY_ID": ""}, "media_settings"),
    ("no-such-bucket/new", {}, "media_no_bucket"),
    (f"{BUCKET}/taken", {}, "output_exists"),
])
def test_a_bad_destination_stops_the_export_early(storage, texts, out, variables, code):
    storage.client.put_object(BUCKET, "taken/README.md", io.BytesIO(b"mine"), 4)
    assert refusal(texts, "--out", f"s3://{out}", env=storage.environment | variables)["code"] == code


@pytest.mark.slow
def test_read_only_credentials_stop_the_export_early(storage, texts):
    with Proxy(storage, lambda request: request.method not in ("GET", "HEAD") and Response(status=403)) as proxy:
        assert refusal(texts, "--out", f"s3://{BUCKET}/new", env=proxy.environment)["code"] == "media_refused"


@pytest.mark.slow
def test_the_api_packs_an_archive_from_the_storage(storage, tmp_path):
    data = tmp_path / "data"
    with Server(data, ["--media", MEDIA], storage.environment) as visitor:
        project = Project(admin(visitor, data), data).add_items(items(leaks=False)).freeze()
        project.export("jsonl")
        status, _, body = answer(project.lead, "GET", f"{project.root}/versions/v1/archives/jsonl")
    export(project.frozen, "--out", tmp_path / "local.zip", env=storage.environment)
    assert (status, body) == (200, (tmp_path / "local.zip").read_bytes())
