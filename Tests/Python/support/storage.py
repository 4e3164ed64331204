"""An S3-compatible storage of its own: SeaweedFS, in one process on ports that nobody has."""

import contextlib
import http.client
import http.server
import io
import json
import re
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import minio

from support.server import PATIENCE_SECONDS

ACCESS_KEY, SECRET_KEY = "quorum-key", "quorum-secret"
BUCKET = "quorum"
_reservations: list[socket.socket] = []


class Storage:
    """A storage with an empty bucket; what it keeps outlives its process."""

    def __init__(self, folder: Path):
        self.folder = folder
        folder.mkdir(parents=True, exist_ok=True)
        names = ("master", "volume", "filer", "s3")
        names += tuple(f"{name}.grpc" for name in names)
        self.ports = dict(zip(names, free_ports(len(names)), strict=True))
        self.endpoint = f"http://127.0.0.1:{self.ports['s3']}"
        self.client = minio.Minio(
            self.endpoint.removeprefix("http://"), access_key=ACCESS_KEY, secret_key=SECRET_KEY, secure=False)
        self.process: subprocess.Popen | None = None

    @property
    def environment(self) -> dict[str, str]:
        """What a server or worker is told of it, besides `--media s3://quorum`."""
        return {
            "AWS_ENDPOINT_URL": self.endpoint, "AWS_ACCESS_KEY_ID": ACCESS_KEY, "AWS_SECRET_ACCESS_KEY": SECRET_KEY,
        }

    def start(self) -> None:
        everything = ["Admin", "Read", "List", "Tagging", "Write"]
        keys = [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}]
        config = self.folder / "s3.json"
        config.write_text(json.dumps({"identities": [{"name": "quorum", "credentials": keys, "actions": everything}]}))
        data = self.folder / "data"
        data.mkdir(exist_ok=True)
        command = [
            Path(sys.executable).with_name("weed"), "server", f"-dir={data}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1",
            "-s3", f"-s3.config={config}", "-s3.port.iceberg=0", "-s3.port.lance=0", "-master.telemetry=false",
            "-master.volumeSizeLimitMB=64", "-volume.max=100", "-master.electionTimeout=1s",
        ]
        for name, port in self.ports.items():
            part, _, kind = name.partition(".")
            command.append(f"-{part}.port{'.' + kind if kind else ''}={port}")
        with open(self.folder / "log", "ab") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log, cwd=self.folder)
        deadline = time.monotonic() + 180
        while not self._takes_files():
            said = (self.folder / "log").read_text()[-2000:]
            assert self.process.poll() is None and time.monotonic() < deadline, said
            time.sleep(0.2)

    def _takes_files(self) -> bool:
        """The gateway answers before the volumes behind it do."""
        try:
            if not self.client.bucket_exists(BUCKET):
                self.client.make_bucket(BUCKET)
            self.client.put_object(BUCKET, "probe", io.BytesIO(b"x"), 1)
            self.client.remove_object(BUCKET, "probe")
            return True
        except (minio.error.MinioException, OSError):
            return False
        except Exception as error:  # urllib3's own, which minio lets through
            if "urllib3" in type(error).__module__:
                return False
            raise

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait(timeout=PATIENCE_SECONDS)
            self.process = None

    def keys(self, prefix: str = "") -> set[str]:
        """But for the lists of what was erased."""
        return {entry.object_name for entry in self.client.list_objects(BUCKET, prefix, recursive=True)
                if not entry.is_dir and "revocations" not in entry.object_name.split("/")}

    def read(self, key: str) -> bytes:
        answer = self.client.get_object(BUCKET, key)
        try:
            return answer.read()
        finally:
            answer.close()
            answer.release_conn()

    def __enter__(self) -> "Storage":
        self.start()
        return self

    def __exit__(self, *_) -> None:
        self.kill()


def aged(storage: Storage) -> contextlib.AbstractContextManager[dict[str, str]]:
    """The environment of the same storage, reached by a way on which all of its files are years old."""

    def change(_, text: bytes) -> tuple[bytes, int]:
        text = re.sub(rb"<(LastModified|Initiated)>[^<]*", rb"<\1>2020-01-01T00:00:00.000Z", text)
        return text, len(text)

    return changed(storage, change)


@contextlib.contextmanager
def changed(
    storage: Storage, change: Callable[[http.server.BaseHTTPRequestHandler, bytes], tuple[bytes, int]]
) -> Iterator[dict[str, str]]:
    """The environment of the same storage, reached by a way on which bodies arrive as `change` makes them.

    It also says how long they are announced to be; the connection ends after one that is shorter.
    """

    class Passage(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def pass_on(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            connection = http.client.HTTPConnection("127.0.0.1", storage.ports["s3"], timeout=PATIENCE_SECONDS)
            connection.putrequest(self.command, self.path, skip_host=True, skip_accept_encoding=True)
            for name, value in self.headers.items():
                connection.putheader(name, value)
            connection.endheaders(body)
            answer = connection.getresponse()
            text, length = change(self, answer.read())
            if self.command == "HEAD":
                length = answer.getheader("Content-Length", "0")
            elif length != len(text):
                self.close_connection = True
            self.send_response(answer.status)
            for name, value in answer.getheaders():
                if name.lower() not in ("content-length", "transfer-encoding", "connection"):
                    self.send_header(name, value)
            if answer.status != 204:
                self.send_header("Content-Length", str(length))
            self.end_headers()
            self.wfile.write(text)
            connection.close()

        do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = pass_on

        def log_message(self, *_) -> None:
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Passage) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield storage.environment | {"AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.server_port}"}
        server.shutdown()


def free_ports(count: int) -> list[int]:
    """Reserves ports until this process ends.

    The kernel assigns a bound port to no other socket, but a server that sets SO_REUSEADDR can still listen on it.
    """
    probes = [socket.socket() for _ in range(count)]
    for probe in probes:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        probe.bind(("127.0.0.1", 0))
    _reservations.extend(probes)
    return [probe.getsockname()[1] for probe in probes]
