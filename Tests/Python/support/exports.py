"""A data folder made as a user makes one: over HTTP, with recordings, people and a quorum."""

import hashlib
import json
import random
import subprocess
import urllib.error
import urllib.parse
import urllib.request
from dataclasses import dataclass, field
from pathlib import Path

from support.program import quorum_binary
from support.recordings import recording
from support.server import PASSWORD, Client, Server, wait_for

FORMATS = ["parquet", "webdataset", "jsonl"]
LABELS = ["even", "odd"]


@dataclass
class LabeledProject:
    """A project whose tasks are answered and whose version `v1` is frozen."""

    data: Path
    name: str
    digest: str
    # SHA-256 of an upload -> its bytes
    uploads: dict[str, bytes] = field(default_factory=dict)
    # SHA-256 of an upload -> what was said of it
    details: dict[str, dict[str, str]] = field(default_factory=dict)

    def export_command(self, format: str, out: Path, *options: str) -> list[str]:
        command = [quorum_binary(), "export", "--data", str(self.data), "--project", self.name, "--version", "v1"]
        return [*command, "--format", format, "--out", str(out), *options]

    def export(self, format: str, out: Path, *options: str) -> subprocess.CompletedProcess:
        command = self.export_command(format, out, *options)
        return subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)


def speech_uploads() -> list[tuple[str, bytes, dict[str, str]]]:
    """Six recordings of three groups; one file name would be unsafe as a path. No word recurs, so nothing leaks."""
    names = [*range(20), *range(20, 100, 10), "hundred"]
    names += [f"day-{day}" for day in range(7)] + [f"mon-{month}" for month in range(12)]
    uploads = []
    for index in range(6):
        words = [f"digits/{name}" for name in names[index::6]]
        name = "../../odd name é|.v2.wav" if index == 5 else f"digits-{index}.wav"
        details = {"group": f"speaker-{index % 3}", "language": "en", "licence": "CC BY-SA 3.0"}
        if index != 4:
            details["consent"] = "public release"
        uploads.append((name, recording(words, index), details))
    return uploads


def text_uploads() -> list[tuple[str, bytes, dict[str, str]]]:
    """Three texts of paragraphs long enough to be passages of their own."""
    uploads = []
    for index in range(3):
        generator = random.Random(index)
        paragraphs = []
        for number in range(8):
            words = [generator.choice(["ruhig", "laut", "née", "日本", "rain", "\"quoted\""]) for _ in range(60)]
            paragraphs.append(f"Paragraph {number} of text {index}: " + " ".join(words) + ".")
        uploads.append((f"text-{index}.txt", "\n\n".join(paragraphs).encode(), {"group": f"author-{index}"}))
    return uploads


def label_project(data: Path, project: dict, uploads, answer) -> LabeledProject:
    """Creates the project, uploads, lets three people answer everything, and freezes `v1`.

    `answer(task, person)` is what a person, 0 to 2, says of a task.
    """
    with Server(data) as visitor:
        token = (data / "setup-token").read_text().strip()
        admin_account = {"token": token, "name": "admin", "password": PASSWORD}
        admin = Client(visitor.base, visitor.call("POST", "/api/v1/setup", admin_account)["token"])
        created = admin.call("POST", "/api/v1/projects", project)
        root = f"/api/v1/projects/{created['id']}"
        result = LabeledProject(data=data, name=project["name"], digest="")
        for filename, content, details in uploads:
            query = urllib.parse.urlencode({"filename": filename, **details})
            admin.call("POST", f"{root}/sources?{query}", content, "application/octet-stream")
            sha256 = hashlib.sha256(content).hexdigest()
            result.uploads[sha256] = content
            result.details[sha256] = {"filename": filename, **details}
        wait_for(lambda: _all_chunked(admin, root), "the uploads to be chunked")
        for person in range(3):
            account = {"name": f"person-{person}", "password": PASSWORD, "role": "annotator"}
            admin.call("POST", "/api/v1/users", account)
        people = [visitor.log_in(f"person-{person}") for person in range(3)]
        for person, client in enumerate(people):
            _answer_everything(client, root, lambda task, person=person: answer(task, person))
        version = admin.call(
            "POST", f"{root}/versions", {"ratios": {"train": 0.5, "validation": 0.25, "test": 0.25}, "seed": 7}
        )
        result.digest = version["digest"]
        return result


def _all_chunked(admin: Client, root: str) -> bool:
    sources = admin.call("GET", f"{root}/sources")["sources"]
    failed = [source for source in sources if source["state"] == "failed"]
    assert not failed, failed
    return all(source["state"] == "ready" for source in sources)


def _answer_everything(client: Client, root: str, answer):
    while True:
        served = client.call("POST", f"{root}/assignments")
        if served is None:
            return
        path = f"/api/v1/assignments/{served['assignment']['id']}/annotation"
        client.call("POST", path, {"answer": answer(served["task"])})


def manifest_of(folder):
    return json.loads((folder / "manifest.json").read_bytes())


def lineage_of(folder):
    return [json.loads(line) for line in (folder / "lineage.jsonl").read_bytes().splitlines()]


def sha256_of(content):
    return hashlib.sha256(content).hexdigest()


def files_of(folder):
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
