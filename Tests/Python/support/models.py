"""A model server on loopback that can be made to fail, and helpers for projects that use one."""

import email
import email.policy
import io
import json
import re
import threading
import time
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import numpy
import soundfile

from support.program import require_service
from support.server import PATIENCE_SECONDS, wait_for


@dataclass
class Request:
    path: str
    headers: dict
    body: bytes
    arrived: float
    # What the server did instead of answering, if anything.
    fault: object = None

    @property
    def json(self):
        return json.loads(self.body)

    @property
    def form(self) -> dict[str, list]:
        head = f"Content-Type: {self.headers['Content-Type']}\r\n\r\n".encode()
        fields = {}
        for part in email.message_from_bytes(head + self.body, policy=email.policy.HTTP).iter_parts():
            content = part.get_payload(decode=True)
            name = part.get_param("name", header="content-disposition")
            fields.setdefault(name, []).append(content if part.get_filename() else content.decode())
        return fields


class ModelServer:
    """Answers each POST with `respond(request)`: a JSON body, or `(status, body)` or `(status, body, headers)`.

    While `faults` is not empty, a request takes its first entry instead: such a tuple, None for no fault, "nonsense",
    "half" (the connection ends within the body), "hang up" (it ends before), or "slow" (it waits for `release`).
    """

    def __init__(self, respond, port: int = 0):
        self.respond, self.faults, self.requests = respond, [], []
        self.released = threading.Event()
        model = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"]))
                request = Request(self.path, dict(self.headers), body, time.monotonic())
                request.fault = model.faults.pop(0) if model.faults else None
                model.requests.append(request)
                if request.fault == "hang up":
                    return
                if request.fault == "slow":
                    model.released.wait(PATIENCE_SECONDS)
                reply = request.fault if isinstance(request.fault, tuple) else model.respond(request)
                status, content, headers = (*reply, {})[:3] if isinstance(reply, tuple) else (200, reply, {})
                data = b"<html>Welcome</html>" if request.fault == "nonsense" else json.dumps(content).encode()
                self.send_response_only(status)
                for name, value in (headers | {"Content-Length": str(len(data))}).items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(data[: len(data) // 2] if request.fault == "half" else data)

            def log_message(self, *_):
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", port), Handler)
        self.server.handle_error = lambda *_: None
        self.port = self.server.server_port
        self.url = f"http://127.0.0.1:{self.port}"

    def release(self) -> None:
        self.released.set()

    def wait(self, count: int) -> None:
        wait_for(lambda: len(self.requests) >= count, f"{count} requests to the model")

    def __enter__(self) -> "ModelServer":
        require_service()
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.release()
        self.server.shutdown()
        self.server.server_close()


def tones_in(request: Request) -> list[dict]:
    """Hears each tone of `support.cuts.bursts` as a word such as `tone300`. Higher tones are less certain."""
    samples, rate = soundfile.read(io.BytesIO(request.form["file"][0]))
    frame = rate // 50
    levels = numpy.sqrt((samples[: samples.size // frame * frame].reshape(-1, frame) ** 2).mean(axis=1))
    edges = numpy.flatnonzero(numpy.diff(numpy.concatenate([[0], levels > 0.1, [0]]))) * frame
    words = []
    for start, end in edges.reshape(-1, 2):
        pitch = round(numpy.abs(numpy.fft.rfft(samples[start:end])).argmax() * rate / (end - start) / 100) * 100
        confidence = round(max(0.1, 1.25 - pitch / 1000), 2)
        words.append({"word": f" tone{pitch}", "start": start / rate, "end": end / rate, "probability": confidence})
    return words


def transcribe_tones(request: Request) -> dict:
    words = tones_in(request)
    return {"text": "".join(word["word"] for word in words), "words": words}


def transcribe_as(marked: str):
    """Hears this text in any audio. A `?` is not part of it, but follows each word that the model is unsure of."""
    words = [
        {"word": word.replace("?", ""), "start": 0.5, "end": 0.6, "probability": 0.2 if "?" in word else 0.9}
        for word in re.findall(r" ?[^ ?]+\??", marked)
    ]
    return lambda _: {"text": marked.replace("?", ""), "words": words}


class ProjectModel:
    """The calls for one project's model."""

    def __init__(self, client, project: dict):
        self.client, self.project = client, project
        self.root = f"/api/v1/projects/{project['id']}/model"

    def connect(self, url: str, api: str = "transcriptions", **settings) -> dict:
        return self.client.call("PUT", self.root, {"api": api, "url": url, "name": "tiny"} | settings)

    def start(self, **options) -> dict:
        return self.client.call("POST", f"{self.root}/runs", options)

    def runs(self) -> list[dict]:
        return self.client.call("GET", f"{self.root}/runs")["runs"]

    def wait(self, condition=lambda run: run["state"] not in ("queued", "running"), seconds: float = 90) -> dict:
        """Returns the latest run once it meets the condition; by default, once it has ended."""
        seen = []

        def is_met() -> bool:
            seen[:] = self.runs()[:1]
            return bool(seen) and bool(condition(seen[0]))

        wait_for(is_met, "the model's run", seconds)
        return seen[0]

    def run(self, **options) -> dict:
        self.start(**options)
        return self.wait()

    def failures(self) -> list[dict]:
        return self.client.call("GET", f"{self.root}/failures")["failures"]

    def turn_off_holdout(self) -> None:
        path, patch = f"/api/v1/projects/{self.project['id']}", {"dispatch": {"holdout": 0}}
        self.client.call("PATCH", path, patch, "application/merge-patch+json", {"If-Match": "*"})

    def desk(self, count: int = 10) -> list[dict]:
        """The tasks that the client is served now, with their suggestions. None is held out."""
        self.turn_off_holdout()
        served = self.client.call("POST", f"/api/v1/projects/{self.project['id']}/assignments?take={count}")
        return [entry["task"] for entry in [served, *served["upcoming"]]]
