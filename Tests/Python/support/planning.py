"""A server with a few annotators on either database, for the tests of planning and allocations."""

import contextlib
import json
import sqlite3
import subprocess
import urllib.parse
import uuid
from dataclasses import dataclass

import pytest

from support.postgres import postgres_database
from support.server import PASSWORD, Client, Server, set_up_token
from support.site import Site

NAMES = ["ann", "ben", "cem", "dora"]
DAY = 86_400_000


def psql(url: str, statement: str) -> None:
    subprocess.run(["psql", url, "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "-c", statement], check=True)


@dataclass
class Team(Site):
    postgres: str | None = None

    def sql(self, statement: str) -> None:
        """For what no call can do, such as moving work into the past."""
        if self.postgres:
            return psql(self.postgres, statement)
        with contextlib.closing(sqlite3.connect(self.data / "quorum.sqlite", timeout=30)) as database, database:
            database.execute(statement)


class Project:
    """A project of imported texts with the labels `good` and `bad`, unless the settings differ."""

    def __init__(self, site: Site, **settings):
        self.site = site
        defaults = {"kind": "classification", "labels": ["good", "bad"], "policy": "1/1"}
        self.json = site.create_project(uuid.uuid4().hex[:8], **defaults | settings)
        self.id = self.json["id"]
        self.ids = {member["name"]: member["id"] for member in self.call("GET", "skills")["members"]}

    def call(self, method: str, path: str, *body):
        return self.site.lead.call(method, f"/api/v1/projects/{self.id}/{path}", *body)

    def add(self, prefix: str, count: int, query: dict | None = None, language: str = "", **columns) -> None:
        """Imports the texts `PREFIX 0`, `PREFIX 1` and so on."""
        self.send([{"id": f"{prefix}{n}", "text": f"{prefix} {n}"} | columns for n in range(count)], prefix, query)
        if language:
            # Only the command line imports with a language.
            own = f"project = {self.id} AND filename = '{prefix}.jsonl'"
            self.site.sql(f"UPDATE source SET language = '{language}' WHERE {own}")

    def send(self, rows: list[dict], name: str, query: dict | None = None) -> None:
        address = urllib.parse.urlencode({"filename": f"{name}.jsonl"} | (query or {}))
        self.call("POST", f"imports?{address}", "\n".join(map(json.dumps, rows)).encode(), "application/octet-stream")

    def client(self, name: str) -> Client:
        if name not in self.site.people:
            self.site.people[name] = self.site.visitor.log_in(name)
        return self.site.people[name]

    def work(self, name: str, answer="good", limit: int = 1000) -> list[str]:
        """Answers until nothing is left, and returns the texts. `answer` may be a function of the text."""
        client, texts = self.client(name), []
        while len(texts) < limit and (served := client.call("POST", f"/api/v1/projects/{self.id}/assignments")):
            texts.append(served["task"]["chunk"].get("text"))
            body = {"answer": answer(texts[-1]) if callable(answer) else answer}
            client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", body)
        return texts

    def allocate(self, *names: str, **terms) -> dict:
        people = {"people": [self.ids[name] for name in names]} if names else {}
        return self.call("POST", "allocations", people | terms)

    def set_skills(self, name: str, *skills: str) -> None:
        self.call("PUT", f"members/{self.ids[name]}/skills", {"skills": skills})

    @property
    def tasks_sql(self) -> str:
        return f"(SELECT id FROM task WHERE project = {self.id})"


@contextlib.contextmanager
def running_team(data, postgres: str | None, *options: str):
    with Server(data, [*(["--database", postgres] if postgres else []), *options]) as visitor:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        team = Team(visitor, lead, data, postgres=postgres)
        for name in NAMES:
            team.add_annotator(name)
        yield team


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def team(request, tmp_path_factory):
    data = tmp_path_factory.mktemp("team") / "data"
    with (
        postgres_database() if request.param == "postgres" else contextlib.nullcontext() as url,
        running_team(data, url) as running,
    ):
        yield running


@pytest.fixture(scope="module")
def sqlite_team(tmp_path_factory):
    """For browser tests, which do not depend on the database."""
    with running_team(tmp_path_factory.mktemp("team") / "data", None) as running:
        yield running
