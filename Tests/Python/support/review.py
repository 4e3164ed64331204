"""A lead with two reviewers, and projects whose tasks are imported with their answers."""

import json
from dataclasses import dataclass
from itertools import count
from pathlib import Path

import pytest

from support.server import PASSWORD, Client
from support.site import Site

NUMBERS = count(1)


@dataclass
class Project:
    """A classification with the labels a, b and c, which two equal answers settle and two different ones contest."""

    lead: Client
    id: int
    name: str

    @classmethod
    def create(cls, lead: Client, reviewers=(), **changes) -> "Project":
        name = f"Letters {next(NUMBERS)}"
        draft = {"name": name, "kind": "classification", "labels": ["a", "b", "c"], "policy": "2/2"}
        project = cls(lead, lead.call("POST", "/api/v1/projects", draft | changes)["id"], name)
        for reviewer in reviewers:
            project.call("POST", "/members", {"name": reviewer, "role": "reviewer"})
        return project

    def call(self, method: str, path: str, body=None, by: Client | None = None):
        return (by or self.lead).call(method, f"/api/v1/projects/{self.id}{path}", body)

    def import_rows(self, kind: str, rows: list[dict]) -> None:
        path = f"/api/v1/projects/{self.id}/imports?filename={kind}-{next(NUMBERS)}.jsonl&as={kind}"
        self.lead.call("POST", path, "\n".join(map(json.dumps, rows)).encode(), "application/octet-stream")

    def import_answers(self, answers: dict[str, str]) -> None:
        """Each key is a text, and each letter of its value is one annotator's answer."""
        self.import_rows("annotations", [
            {"id": text, "text": text, "annotator": f"reader {index}", "label": label}
            for text, labels in answers.items() for index, label in enumerate(labels)
        ])

    def tasks(self) -> list[dict]:
        return self.call("GET", "/tasks?limit=500")["tasks"]

    def label(self, task: int) -> tuple[str, str] | None:
        consensus = next(each["consensus"] for each in self.tasks() if each["id"] == task)
        return consensus and (consensus["label"], consensus["method"])


@dataclass
class Team:
    lead: Client
    rae: Client
    sam: Client
    data: Path
    database: list[str]

    @classmethod
    def of(cls, site: Site) -> "Team":
        for name in ("rae", "sam"):
            site.lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "member"})
        return cls(site.lead, site.visitor.log_in("rae"), site.visitor.log_in("sam"), site.data, site.options)

    def project(self, **changes) -> Project:
        return Project.create(self.lead, ["rae", "sam"], **changes)


def refused(status: int, reason: str):
    return pytest.raises(AssertionError, match=f": {status} .*{reason}")
