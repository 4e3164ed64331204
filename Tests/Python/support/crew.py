"""A server with a clock that tests can put forward, and small projects of three annotators and a reviewer."""

import contextlib
import io
import itertools
import json
import zipfile
from pathlib import Path

from support.cuts import bursts, download
from support.histories.clock import Clock
from support.postgres import postgres_database
from support.server import PASSWORD, Client, wait_for
from support.site import Site, running_site

ROLES = {"ann": "annotator", "bob": "annotator", "cy": "annotator", "rae": "reviewer"}
_numbers = itertools.count(1)


class Crew:
    def __init__(self, site: Site, clock: Clock):
        self.site = site
        self.clock = clock
        self.ids = {
            name: site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})["id"]
            for name in ROLES
        }
        self.clients: dict[str, Client] = {name: site.visitor.log_in(name) for name in ROLES} | {"lead": site.lead}

    def call(self, name: str, method: str, path: str, body=None, **options):
        return self.clients[name].call(method, "/api/v1" + path, body, **options)

    def texts(self, count: int, policy: str = "2/3", columns: dict | None = None, **settings) -> "Project":
        """A classification of texts as cat, dog or fox."""
        project = Project(self, kind="classification", labels=["cat", "dog", "fox"], policy=policy, **settings)
        if count > 0:
            project.load("items", [{"id": n, "text": f"Text {n}"} | (columns or {}) for n in range(count)])
        return project

    def recording(self, chunks: int, policy: str) -> "Project":
        project = Project(self, policy=policy, chunking={"min": 1, "max": 2.5, "pause": 0.3})
        self.site.upload({"id": project.id}, "tones.wav", bursts(chunks))
        return project


class Project:
    def __init__(self, crew: Crew, **settings):
        self.crew = crew
        self.id = crew.site.create_project(f"Crew {next(_numbers)}", **settings)["id"]
        for name, role in ROLES.items():
            self.call("lead", "POST", "/members", {"name": name, "role": role})

    def call(self, name: str, method: str, path: str, body=None, **options):
        return self.crew.call(name, method, f"/projects/{self.id}{path}", body, **options)

    def load(self, content: str, rows: list[dict]) -> None:
        lines = "".join(json.dumps(row) + "\n" for row in rows).encode()
        path = f"/imports?filename=rows-{next(_numbers)}.jsonl&as={content}"
        self.call("lead", "POST", path, lines, content_type="application/octet-stream")

    def take(self, name: str) -> dict | None:
        return self.call(name, "POST", "/assignments")

    def send(self, name: str, method: str, served: dict, answer: str | None = None, **fields):
        """Submits (POST), corrects (PUT) or withdraws (DELETE) an answer."""
        body = None if answer is None else {"answer": answer} | fields
        return self.crew.call(name, method, f"/assignments/{served['assignment']['id']}/annotation", body)

    def answer(self, name: str, answer: str) -> dict:
        served = self.take(name)
        self.send(name, "POST", served, answer)
        return served

    def renew(self, name: str, served: dict) -> dict:
        return self.crew.call(name, "POST", f"/assignments/{served['assignment']['id']}/heartbeat")

    def skip(self, name: str, served: dict) -> None:
        self.crew.call(name, "DELETE", f"/assignments/{served['assignment']['id']}")

    def tasks(self) -> list[dict]:
        return self.call("lead", "GET", "/tasks?limit=500")["tasks"]

    def uncounted(self, served: dict) -> list[tuple[str, str]]:
        answers = self.crew.call("lead", "GET", f"/tasks/{served['task']['id']}/uncounted-answers")["answers"]
        return [(answer["answer"], answer["reason"]) for answer in answers]

    def change_labels(self, action: str, label: str) -> None:
        self.call("lead", "POST", "/label-changes", {"action": action, "labels": [label], "confirm": True})

    def accept_predictions(self) -> dict:
        return self.call("lead", "POST", "/acceptances", {"model": "m", "threshold": 0.5, "checked_share": 0})

    def freeze(self, **fields) -> str:
        return self.call("lead", "POST", "/versions", fields)["name"]

    def card(self) -> str:
        """The dataset card of a new version."""
        version = f"/versions/{self.freeze()}"
        job = self.call("lead", "POST", f"{version}/exports", {"format": "jsonl", "fail_on": "none"})
        wait_for(lambda: self.call("lead", "GET", "/jobs")["jobs"][0]["state"] not in ("queued", "running"), "the job")
        content = download(self.crew.site.lead, f"/api/v1/projects/{self.id}{version}/archives/{job['export_name']}")
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            return archive.read(next(name for name in archive.namelist() if name.endswith("README.md"))).decode()


@contextlib.contextmanager
def running_crew(folder: Path, database: str):
    clock = Clock(folder / "clock")
    with (
        postgres_database() if database == "postgres" else contextlib.nullcontext() as url,
        running_site(folder / "data", ["--database", url] if url else [], clock.environment) as site,
    ):
        yield Crew(site, clock)
