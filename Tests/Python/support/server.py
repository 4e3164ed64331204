"""Running `quorum serve`, and calling its API."""

import functools
import json
import os
import socket
import sqlite3
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
import weakref
from collections import Counter
from contextlib import closing
from pathlib import Path

from support.page_bundle import pages_environment
from support.program import REPOSITORY, quorum_binary, require_service

PASSWORD = "correct horse battery staple"
# How long a test waits for something that must happen. It usually takes moments, but a busy machine can stall for a
# minute. No test may depend on anything happening sooner.
PATIENCE_SECONDS = 120
# Turns the database of a server that has just started into one that is migrated, but that no server has used.
UNCLAIM = "DELETE FROM media_location; DELETE FROM media_mark"

# Every program that a test starts inherits this. Release builds ignore it.
os.environ["QUORUM_TEST_CHEAP_PASSWORDS"] = "1"
# The environment of a server that hashes as a release build does.
FULL_PASSWORD_COST = {"QUORUM_TEST_CHEAP_PASSWORDS": ""}
# The ports of the servers that a test has stopped, as opposed to those that run or have crashed.
stopped_ports: set[int] = set()
starts_by_port: Counter[int] = Counter()


class Client:
    """One user's way into the HTTP API."""

    def __init__(self, base: str, token: str | None = None):
        self.base = base
        self.token = token

    def call(
        self, method: str, path: str, body=None, content_type: str = "application/json",
        headers: dict[str, str] | None = None, timeout: float = PATIENCE_SECONDS,
    ):
        data = body if isinstance(body, bytes) or body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.base + path, data=data, method=method, headers=headers or {})
        if data is not None:
            request.add_header("Content-Type", content_type)
        if self.token:
            request.add_header("Authorization", "Bearer " + self.token)
        try:
            with urllib.request.urlopen(request, timeout=timeout) as response:
                content = response.read()
        except urllib.error.HTTPError as error:
            raise AssertionError(f"{method} {path}: {error.code} {error.read().decode()}") from error
        return json.loads(content) if content else None

    def log_in(self, name: str, password: str = PASSWORD) -> "Client":
        session = self.call("POST", "/api/v1/session", {"name": name, "password": password})
        return Client(self.base, session["token"])


class Server:
    """`quorum serve` on a data folder, while the block runs.

    A new folder gets a copy of a migrated SQLite database, unless `from_template` is false.
    """

    def __init__(
        self, data: Path, options: list[str] | None = None, environment: dict[str, str] | None = None,
        from_template: bool = True,
    ):
        self.from_template = from_template
        self.data = data
        self.options = options or []
        self.environment = os.environ | pages_environment() | (environment or {})
        reservation = reserve_port()
        weakref.finalize(self, reservation.close)
        self.port = reservation.getsockname()[1]

    def __enter__(self) -> Client:
        require_service()
        has_database = any(option.startswith(("--database", "--config")) for option in self.options)
        if self.from_template and not (has_database or "QUORUM_DATABASE" in self.environment or self.data.exists()):
            self.data.mkdir(0o700)
            (self.data / "quorum.sqlite").write_bytes(_sqlite_template())
        self.log = open(self.data.parent / (self.data.name + ".log"), "wb")
        command = [quorum_binary(), "serve", "--data", str(self.data), "--port", str(self.port)]
        command += self.options
        starts_by_port[self.port] += 1
        self.process = subprocess.Popen(
            command, stdout=self.log, stderr=subprocess.STDOUT, cwd=REPOSITORY, env=self.environment)
        base = f"http://127.0.0.1:{self.port}"
        wait_for(lambda: self._is_ready(base), "the server to be ready")
        return Client(base)

    def __exit__(self, *_):
        if self.process.poll() is None:
            stopped_ports.add(self.port)
        self.process.terminate()
        self.process.wait(timeout=PATIENCE_SECONDS)
        self.log.close()

    def _is_ready(self, base: str) -> bool:
        assert self.process.poll() is None, f"the server ended early; see {self.log.name}"
        try:
            with urllib.request.urlopen(base + "/readyz", timeout=5):
                return True
        except OSError:
            return False


def reserve_port() -> socket.socket:
    """While this socket is bound, the kernel assigns its port to no other, but a server can still listen on it."""
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("127.0.0.1", 0))
    stopped_ports.discard(reservation.getsockname()[1])
    return reservation


@functools.cache
def _sqlite_template() -> bytes:
    with tempfile.TemporaryDirectory() as folder:
        with Server(Path(folder, "data"), from_template=False):
            pass
        with closing(sqlite3.connect(Path(folder, "data/quorum.sqlite"))) as connection:
            connection.executescript(UNCLAIM)
        return Path(folder, "data/quorum.sqlite").read_bytes()


def set_up_token(data: Path) -> str:
    return (data / "setup-token").read_text().strip()


def files_below(folder: Path, pattern: str = "*") -> list[Path]:
    """Unlike `rglob`, this does not fail if the server deletes a folder meanwhile."""
    paths = (Path(parent, name) for parent, _, names in os.walk(folder) for name in names)
    return [path for path in paths if path.match(pattern)]


def wait_for(condition, what: str, seconds: float = PATIENCE_SECONDS):
    """Asks less often the longer it has waited, because each question takes the processor from the work."""
    start = time.monotonic()
    while (waited := time.monotonic() - start) < seconds:
        result = condition()
        if result:
            return result
        time.sleep(min(0.05 + waited / 50, 1))
    raise AssertionError(f"waited {seconds} s for {what}")
