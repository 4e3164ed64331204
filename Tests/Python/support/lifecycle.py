"""A server on either database, and small projects of labeled texts, for the tests of whole projects and of labels."""

import json
import subprocess
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from support.program import quorum_binary
from support.server import PASSWORD, Client, Server, set_up_token
from support.site import Site


@contextmanager
def running_site(data: Path, options: list[str]):
    with Server(data, options) as visitor:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        yield Site(visitor, Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"]), data)


def quorum(*arguments) -> subprocess.CompletedProcess:
    command = [quorum_binary(), *map(str, arguments)]
    return subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)


def refusal(status: int, text: str = ""):
    """Expects the block's request to fail."""
    return pytest.raises(AssertionError, match=rf": {status} .*{text}")


@dataclass
class Project:
    """A project, as one user calls it."""

    client: Client
    id: int

    @classmethod
    def create(cls, site: Site, name: str, labels: list[str], **settings) -> "Project":
        created = site.create_project(name, **{"kind": "classification", "labels": labels} | settings)
        return cls(site.lead, created["id"])

    def call(self, method: str, path: str = "", *body):
        return self.client.call(method, f"/api/v1/projects/{self.id}{path}", *body)

    def add(self, content: str, rows: list[dict]) -> None:
        """Imports rows that have the id of an item."""
        lines = "".join(json.dumps({"text": f"Text of {row['id']}"} | row) + "\n" for row in rows)
        self.call("POST", f"/imports?filename=rows.jsonl&as={content}", lines.encode(), "application/octet-stream")

    def add_answers(self, **answers: list) -> None:
        """Imports each item's answers, by one person after another."""
        self.add("annotations", [
            {"id": item, "annotator": f"voter-{self.id}-{number}", "label": label}
            for item, labels in answers.items() for number, label in enumerate(labels)
        ])

    def tasks(self) -> dict[str, dict]:
        tasks = self.call("GET", "/tasks")["tasks"]
        return {task["chunk"]["text"].removeprefix("Text of "): task for task in tasks}

    def outcomes(self) -> dict[str, str]:
        """Each item's label, or its state if it has none."""
        return {item: (task["consensus"] or {}).get("label", task["state"]) for item, task in self.tasks().items()}

    def change_labels(self, action: str, labels: list[str], **fields) -> dict:
        return self.call("POST", "/label-changes", {"action": action, "labels": labels, "confirm": True} | fields)

    def freeze(self) -> dict:
        return self.call("POST", "/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
