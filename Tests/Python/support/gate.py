"""Small frozen projects with and without leakage, for the tests of the quality gate."""

import json
import random
import string
import uuid
from pathlib import Path

from support.exports import LabeledProject
from support.recordings import recording
from support.server import Client, wait_for

REASON = 'The <b>jingle</b> opens "every" episode'


def sentence(seed: object) -> str:
    generator = random.Random(str(seed))
    return " ".join("".join(generator.choices(string.ascii_lowercase, k=6)) for _ in range(12))


def items(*, leaks: bool, count: int = 6) -> list[dict]:
    """Labeled texts of the groups ada and ben. With `leaks`, they share two."""
    return [
        {"text": sentence(row if leaks and row < 2 else (group, row)), "group": group, "label": ["no", "yes"][row % 2]}
        for group in ("ada", "ben")
        for row in range(count)
    ]


class Project:
    """A project on a running server, where by default one answer settles a task."""

    def __init__(self, lead: Client, data: Path, kind: str = "classification", policy="1/1", labels=("no", "yes")):
        self.lead = lead
        draft = {"name": uuid.uuid4().hex, "kind": kind, "policy": policy, "chunking": {"min": 2, "max": 9, "pause": 1}}
        choices = {"labels": list(labels)} if kind == "classification" else {}
        self.id = lead.call("POST", "/api/v1/projects", draft | choices)["id"]
        self.root = f"/api/v1/projects/{self.id}"
        self.frozen = LabeledProject(data, draft["name"], digest="")

    def call(self, method: str, path: str, body=None):
        return self.lead.call(method, f"{self.root}/{path}", body)

    def add_items(self, rows: list[dict]) -> "Project":
        unlabeled = [{name: value for name, value in row.items() if name != "label"} for row in rows]
        self._import("items", unlabeled)
        return self.add_answers("cy", [row["label"] for row in rows])

    def add_answers(self, annotator: str, labels: list[str]) -> "Project":
        self._import("annotations", [{"annotator": annotator, "label": label} for label in labels])
        return self

    def add_speech(self, *, leaks: bool, digits: int = 4) -> "Project":
        """Adds one recording each of ada and ben, with the same answer. With `leaks`, only their noise differs."""
        for index, group in enumerate(("ada", "ben")):
            words = [f"digits/{digit if leaks else digit + 4 * index}" for digit in range(digits)]
            self._send(f"sources?filename={group}.wav&group={group}", recording(words, index))
        wait_for(lambda: all(each["state"] == "ready" for each in self.call("GET", "sources")["sources"]), "chunks")
        while served := self.call("POST", "assignments"):
            self.lead.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": "yes"})
        return self

    def freeze(self) -> "Project":
        ratios = {"train": 0.5, "validation": 0, "test": 0.5}
        self.frozen.digest = self.call("POST", "versions", {"ratios": ratios})["digest"]
        return self

    @property
    def stored_exports(self) -> Path:
        return self.frozen.data / "exports" / self.frozen.digest

    def export(self, format: str = "jsonl", **options) -> dict:
        """Runs an export job to its end."""
        return self.ended(self.call("POST", "versions/v1/exports", {"format": format, **options}))

    def ended(self, job: dict) -> dict:
        def poll():
            [found] = [each for each in self.call("GET", "jobs")["jobs"] if each["id"] == job["id"]]
            return found["state"] not in ("queued", "running") and found

        return wait_for(poll, "the job to end")

    def _import(self, kind: str, table: list[dict]) -> None:
        lines = "".join(json.dumps(row | {"id": f"item-{index}"}) + "\n" for index, row in enumerate(table))
        self._send(f"imports?filename={kind}.jsonl&as={kind}", lines.encode())

    def _send(self, path: str, content: bytes) -> None:
        self.lead.call("POST", f"{self.root}/{path}", content, "application/octet-stream")
