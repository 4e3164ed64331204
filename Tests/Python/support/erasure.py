"""A server that can be restarted, restored and searched for a marker, on either database."""

import contextlib
import fnmatch
import io
import json
import os
import re
import sqlite3
import subprocess
import urllib.parse
import urllib.request
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support import backups
from support.postgres import postgres_database
from support.program import quorum_binary
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, set_up_token, wait_for


def inventory() -> dict[str, dict]:
    """What `quorum inventory` declares, by place."""
    lines = subprocess.run([quorum_binary(), "inventory"], capture_output=True, text=True, check=True).stdout
    return {entry["place"]: entry for entry in map(json.loads, lines.splitlines())}


class Deployment:
    def __init__(self, folder: Path, postgres: str | None, storage=None, **environment: str):
        self.folder, self.data, self.postgres, self.storage = folder, folder / "data", postgres, storage
        self.database = ["--database", postgres] if postgres else []
        self.environment = (storage.environment if storage else {}) | environment
        self.running = contextlib.ExitStack()
        self.ids: dict[str, int] = {}
        self.tokens: dict[str, str] = {}
        self.start()
        account = {"token": set_up_token(self.data), "name": "lead", "password": PASSWORD}
        self.visitor.call("POST", "/api/v1/setup", account)

    def start(self) -> None:
        options = ["--private-webhooks", "--private-models", *self.database]
        options += ["--media", "s3://quorum/erased"] if self.storage else []
        self.server = Server(self.data, options, self.environment)
        self.visitor = self.running.enter_context(self.server)

    def restart(self) -> None:
        """A server runs its maintenance when it starts."""
        self.running.close()
        self.start()

    def kill(self) -> None:
        self.server.process.kill()
        self.running.close()

    def interrupt_erasure(self, root: str, **subject) -> None:
        """Kills the server as soon as it has recorded the erasure."""
        before = self.sql("SELECT COUNT(*) FROM erasure")
        with ThreadPoolExecutor(1) as pool:
            request = pool.submit(self.erase, root, **subject)
            while not request.done() and self.sql("SELECT COUNT(*) FROM erasure") == before:
                pass
            self.kill()

    def client(self, name: str = "lead") -> Client:
        if name not in self.tokens:
            self.tokens[name] = self.visitor.log_in(name).token
        return Client(self.visitor.base, self.tokens[name])

    def call(self, method: str, path: str, body=None, by: str = "lead", headers: dict | None = None, **query):
        kinds = {True: "application/octet-stream", False: "application/json"}
        kind = "application/merge-patch+json" if method == "PATCH" else kinds[isinstance(body, bytes)]
        address = "/api/v1" + path + ("?" + urllib.parse.urlencode(query) if query else "")
        return self.client(by).call(method, address, body, kind, {"If-Match": "*"} | (headers or {}))

    def quorum(self, *arguments) -> str:
        command = [quorum_binary(), *map(str, arguments), "--data", self.data, *self.database]
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=120, check=False, env=os.environ | self.environment)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def project(self, name: str, members: dict[str, str] | None = None, **settings) -> str:
        """Returns the path of a new project. Members who have no account get one."""
        draft = {"name": name, "kind": "classification", "labels": ["cat", "dog"], "policy": "1/1"} | settings
        root = f"/projects/{self.call('POST', '/projects', draft)['id']}"
        for member, role in (members or {}).items():
            if member not in self.ids:
                self.call("POST", "/users", {"name": member, "password": PASSWORD, "role": "member"})
                self.ids = {user["name"]: user["id"] for user in self.call("GET", "/users")}
            self.call("POST", f"{root}/members", {"name": member, "role": role})
        return root

    def load(self, root: str, rows: list[dict], filename: str = "rows.jsonl", content: str = "items", **query):
        body = "".join(json.dumps(row) + "\n" for row in rows).encode()
        return self.call("POST", f"{root}/imports", body, filename=filename, **{"as": content}, **query)

    def upload(self, root: str, content: bytes, filename: str, **query) -> dict:
        """Returns the source once it is cut into chunks, or has failed."""
        added = self.call("POST", f"{root}/sources", content, filename=filename, **query)["id"]
        return wait_for(
            lambda: next((source for source in self.call("GET", f"{root}/sources")["sources"]
                          if source["id"] == added and source["state"] in ("ready", "failed")), None), filename)

    def answer(self, root: str, name: str, answer: str) -> dict | None:
        """Returns what was served."""
        served = self.call("POST", f"{root}/assignments", by=name)
        if served:
            self.call("POST", f"/assignments/{served['assignment']['id']}/annotation", {"answer": answer}, by=name)
        return served

    def freeze(self, root: str, **options) -> str:
        version = self.call("POST", f"{root}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}} | options)
        return f"{root}/versions/{version['name']}"

    def finish(self, root: str, job: dict) -> dict:
        return wait_for(
            lambda: next((other for other in self.call("GET", f"{root}/jobs")["jobs"]
                          if other["id"] == job["id"] and other["state"] in ("done", "failed")), None), "a job")

    def export(self, version: str, **options) -> dict:
        job = self.call("POST", f"{version}/exports", {"format": "jsonl"} | (options or {"fail_on": "none"}))
        return self.finish(version.partition("/versions")[0], job)

    def erase(self, root: str, **subject) -> dict:
        return self.call("POST", f"{root}/erasures", subject | {"confirm": True})

    def purge(self, root: str) -> None:
        confirmation = {"name": self.call("GET", root)["name"]}
        self.call("POST", f"{root}/deletion", confirmation)
        self.call("POST", root.replace("/projects", "/deleted-projects") + "/purge", confirmation)

    def back_up(self, name: str) -> Path:
        backups.back_up(self.quorum, self.postgres, self.folder / name)
        return self.folder / name

    def restore(self, backup: Path) -> None:
        self.running.close()
        backups.restore(self.quorum, self.postgres, backup, self.data)
        if self.storage and not self.postgres:
            self.quorum("media", "claim", "--yes")
        self.tokens.clear()
        self.start()

    def sql(self, statement: str) -> list[tuple]:
        """Runs a statement past the server."""
        if not self.postgres:
            with contextlib.closing(sqlite3.connect(self.data / "quorum.sqlite", timeout=30)) as database, database:
                return database.execute(statement).fetchall()
        command = ["psql", self.postgres, "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "-At", "-c", statement]
        output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        return [tuple(line.split("|")) for line in output.splitlines()]

    def text_columns(self) -> set[str]:
        """All columns but those of numbers."""
        return {name for (name,) in self.sql(
            """SELECT table_name || '.' || column_name FROM information_schema.columns
               WHERE table_schema = current_schema AND data_type NOT IN ('bigint', 'integer', 'double precision')"""
            if self.postgres else
            """SELECT m.name || '.' || c.name FROM sqlite_master m JOIN pragma_table_info(m.name) c
               WHERE m.type = 'table' AND m.name NOT LIKE 'sqlite_%' AND c.type NOT IN ('INTEGER', 'REAL')""")}

    def columns_with(self, marker: str) -> set[str]:
        """Several markers are separated by `|`."""
        return {name for (name,) in self.sql(" UNION ".join(
            f"SELECT '{name}' FROM {name.partition('.')[0]} WHERE "
            + " OR ".join(f"LOWER({name}) LIKE '%{word}%'" for word in marker.lower().split("|"))
            for name in self.text_columns()))}

    def files(self) -> dict[str, bytes]:
        """The data folder and the stored objects."""
        files = {}
        for folder, _, names in os.walk(self.data):
            for path in (Path(folder, name) for name in names):
                with contextlib.suppress(FileNotFoundError):
                    files[str(path.relative_to(self.data))] = path.read_bytes()
        for key in self.storage.keys("erased/") if self.storage else []:
            with contextlib.suppress(Exception):  # deleted since it was listed
                files[key.removeprefix("erased/")] = self.storage.read(key)
        return files

    def store(self, key: str, content: bytes) -> None:
        """Writes a file into the storage, past the server."""
        if self.storage:
            self.storage.client.put_object("quorum", f"erased/{key}", io.BytesIO(content), len(content))
        else:
            (self.data / key).parent.mkdir(parents=True, exist_ok=True)
            (self.data / key).write_bytes(content)

    def undeclared_files(self) -> set[str]:
        patterns = [place for place, entry in inventory().items() if entry["kind"] == "file"]
        return {name for name in self.files() if not any(fnmatch.fnmatch(name, place) for place in patterns)}

    def stored(self, root: str) -> dict[str, int]:
        """A project's bytes by kind."""
        return {amount["kind"]: amount["bytes"] for amount in self.call("GET", f"{root}/storage")["kinds"]}

    def gauges(self) -> dict[str, float]:
        """Quorum's own samples of /metrics, by their name with its labels."""
        text = self.download("/metrics", prefix="").decode()
        return {name: float(value) for name, value in re.findall(r"^(quorum_\S+) (\S+)$", text, re.MULTILINE)}

    def download(self, path: str, prefix: str = "/api/v1") -> bytes:
        client = self.client()
        headers = {"Authorization": f"Bearer {client.token}"}
        request = urllib.request.Request(client.base + prefix + path, headers=headers)
        with urllib.request.urlopen(request, timeout=PATIENCE_SECONDS) as response:
            return response.read()

    def labeled_version(self, root: str, count: int = 30) -> str:
        """Imports and labels some more texts, and returns the path of a version of them all."""
        ids = [uuid.uuid4().hex for _ in range(count)]
        rows = [
            {"id": id, "text": id, "group": id, "annotator": "earlier", "label": ["cat", "dog"][n % 2]}
            for n, id in enumerate(ids)]
        self.load(root, rows, f"{ids[0]}.jsonl", "annotations")
        return self.freeze(root)

    def files_with(self, marker: str) -> set[str]:
        pattern = re.compile(marker.encode(), re.IGNORECASE)
        return {name for name, content in self.files().items() if pattern.search(name.encode() + content)}

    def places_with(self, marker: str) -> set[str]:
        return self.columns_with(marker) | self.files_with(marker)

    def assert_erased(self, marker: str) -> None:
        """Waits for a round of maintenance to remove the last traces."""
        self.restart()
        with contextlib.suppress(AssertionError):
            # Files come first, because a long query would put the scrub off until the next round.
            wait_for(lambda: not (self.files_with(marker) or self.columns_with(marker)), "maintenance")
        assert not (places := self.places_with(marker)), places
        assert self.call("GET", "/audit/verification")["is_intact"]


@contextlib.contextmanager
def deployment(folder: Path, database: str, storage=None, **environment: str) -> Iterator[Deployment]:
    with postgres_database() if database == "postgres" else contextlib.nullcontext() as url:
        running = Deployment(folder, url, storage, **environment)
        with running.running:
            yield running
