"""A running server with its first admin, and the steps that most tests take on it."""

import contextlib
import urllib.parse
from dataclasses import dataclass, field
from pathlib import Path

from support.recordings import recording
from support.server import PASSWORD, Client, Server, set_up_token, wait_for


@dataclass
class Site:
    """A running server and its first admin, `lead`."""

    visitor: Client
    lead: Client
    # The server's data folder.
    data: Path | None = None
    # The options of `quorum serve`, which other commands need to find the same database.
    options: list[str] = field(default_factory=list)
    people: dict[str, Client] = field(default_factory=dict)
    annotators: list[str] = field(default_factory=list)

    @property
    def base(self) -> str:
        return self.visitor.base

    def create_project(self, name: str, **changes) -> dict:
        """A transcription of short chunks that two matching answers of at most three settle, unless changed."""
        project = {
            "name": name,
            "kind": "transcription",
            "guidelines": "Write every word in small letters.",
            "labels": [],
            "policy": "2/3",
            "chunking": {"min": 1, "max": 4, "pause": 0.2},
        }
        created = self.lead.call("POST", "/api/v1/projects", project | changes)
        for name in self.annotators:
            self.lead.call("POST", f"/api/v1/projects/{created['id']}/members", {"name": name, "role": "annotator"})
        return created

    def add_annotator(self, name: str) -> None:
        """An annotator of all projects, also of those that are created after."""
        self.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "annotator"})
        self.annotators.append(name)

    def answer(self, name: str, project: dict, answer: str) -> bool:
        """Lets a person answer a task over the API; false when none is left for them."""
        if name not in self.people:
            self.people[name] = self.visitor.log_in(name)
        client = self.people[name]
        served = client.call("POST", f"/api/v1/projects/{project['id']}/assignments")
        if served is None:
            return False
        client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": answer})
        return True

    def upload(self, project: dict, filename: str, content: bytes, **options: str) -> None:
        """Uploads a file and waits until it is cut into chunks."""
        root = f"/api/v1/projects/{project['id']}"
        query = urllib.parse.urlencode({"filename": filename, "group": filename} | options)
        self.lead.call("POST", f"{root}/sources?{query}", content, "application/octet-stream")
        # The test build needs half a minute for an hour of audio, and several times that among other tests.
        wait_for(lambda: self._is_cut(root, filename), f"{filename} to be cut into chunks", seconds=300)

    def upload_speech(self, project: dict, filename: str = "digits.wav", seed: int = 1) -> None:
        words = [f"digits/{number}" for number in (4, 7, 1, 9, 2, 8, 3, 6, 5, 0)]
        self.upload(project, filename, recording(words, seed))

    def _is_cut(self, root: str, filename: str) -> bool:
        sources = self.lead.call("GET", f"{root}/sources")["sources"]
        source = next(source for source in sources if source["filename"] == filename)
        assert source["state"] != "failed", source["failure"]
        return source["state"] == "ready"


@contextlib.contextmanager
def running_site(data: Path, options: list[str] | None = None, environment: dict[str, str] | None = None):
    with Server(data, options, environment) as visitor:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        yield Site(visitor, lead, data, options or [])
