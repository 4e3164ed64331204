"""Running the publishing commands, and small HTTP services on loopback for them to talk to."""

import http.server
import json
import os
import shutil
import subprocess
import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from email.message import Message
from pathlib import Path
from urllib.parse import unquote, urlsplit

from support.exports import LabeledProject, manifest_of, sha256_of
from support.program import quorum_binary


def isolated(variables: dict[str, str]) -> dict[str, str]:
    """An environment without the developer's own credentials and endpoints."""
    prefixes = ("HF_", "HUGGING_FACE_", "AWS_", "OPENLINEAGE_", "MLFLOW_", "DVC_")
    return {name: value for name, value in os.environ.items() if not name.startswith(prefixes)} | variables


def run(*command, env=None, code: int = 0, cwd=None) -> subprocess.CompletedProcess:
    done = subprocess.run(
        command, env=isolated(env or {}), cwd=cwd, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == code, done.stdout + done.stderr
    return done


def export(project: LabeledProject, *options, format: str = "jsonl", **how) -> subprocess.CompletedProcess:
    version = ["--data", project.data, "--project", project.name, "--version", "v1"]
    return run(quorum_binary(), "export", *version, "--format", format, *options, **how)


def publish(folder: Path, *options, **how) -> subprocess.CompletedProcess:
    return run(quorum_binary(), "export", "publish", folder, *options, **how)


def refusal(project: LabeledProject, *options, **how) -> dict:
    """The error of an export that must stop before it writes its first example."""
    done = export(project, *options, "--json", "--progress", code=2, **how)
    assert "progress " not in done.stderr
    return json.loads(done.stdout)["error"]


def extended(folder: Path, copy: Path, files: dict[str, bytes]) -> Path:
    """A valid copy of an export with more files, which is quicker than labeling a large project."""
    shutil.copytree(folder, copy)
    manifest = manifest_of(copy)
    for path, content in files.items():
        (copy / path).parent.mkdir(parents=True, exist_ok=True)
        (copy / path).write_bytes(content)
        manifest["files"].append({"path": path, "bytes": len(content), "sha256": sha256_of(content)})
    (copy / "manifest.json").write_text(json.dumps(manifest))
    return copy


@dataclass
class Request:
    method: str
    target: str
    headers: Message
    body: bytes

    @property
    def path(self) -> str:
        return unquote(urlsplit(self.target).path)

    @property
    def json(self):
        return json.loads(self.body)


@dataclass
class Response:
    body: object = b""
    status: int = 200
    headers: dict[str, str] = field(default_factory=dict)


class LoopbackService:
    """Records requests and answers them one at a time. If `handle` returns None, the connection is dropped."""

    def __init__(self, handle: Callable[[Request], Response | None] = lambda _: Response()):
        self.handle = handle
        self.requests: list[Request] = []
        self.lock = threading.Lock()
        self.server = _Server(("127.0.0.1", 0), _Handler)
        self.server.service = self
        self.url = f"http://127.0.0.1:{self.server.server_port}"

    def __enter__(self):
        threading.Thread(target=self.server.serve_forever, args=[0.02], daemon=True).start()
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()


class _Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def answer(self):
        service, length = self.server.service, int(self.headers.get("Content-Length", 0))
        request = Request(self.command, self.path, self.headers, self.rfile.read(length))
        with service.lock:
            service.requests.append(request)
            response = service.handle(request) if len(request.body) == length else None
        if response is None:
            self.close_connection = True
            return
        body = response.body if isinstance(response.body, bytes) else json.dumps(response.body).encode()
        self.send_response(response.status)
        for name, value in ({"Content-Length": str(len(body))} | response.headers).items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = answer

    def log_message(self, *_):
        pass
