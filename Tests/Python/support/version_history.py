"""A project with two versions that differ in every way."""

import json
import subprocess
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from support.program import quorum_binary
from support.server import PASSWORD, Client, Server, set_up_token

ROOT = "/api/v1/projects/1"
MARKUP = "<img src=x>\x1b[31m"


@dataclass
class History:
    """Items 1 to 12 are tasks 1 to 12. From v1 to v2, 10 is relabeled, 11 is removed and 12 is added.

    v1 has only a train split, and v2 moves two of the four authors to test. Ada and Ben vote on everything except 12.
    """

    lead: Client
    data: Path
    database: list[str]

    def run(self, *arguments) -> subprocess.CompletedProcess:
        command = [quorum_binary(), *arguments, "--project", "Mood", "--data", self.data, *self.database]
        return subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)

    def output(self, *arguments) -> str:
        done = self.run(*arguments)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def export(self, version: str, out: Path, *options: str) -> Path:
        self.output("export", "--version", version, "--format", "jsonl", "--out", out, "--fail-on", "none", *options)
        return out

    def get(self, path: str):
        return self.lead.call("GET", ROOT + path)


@contextmanager
def two_versions(folder: Path, database: list[str]):
    data = folder / "data"
    with Server(data, database) as visitor:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        history = History(lead, data, database)

        def import_votes(filename, votes):
            rows = [
                {"id": f"item-{item}", "text": f"Review {item} {MARKUP}", "group": f"author-{item % 4}",
                 "annotator": annotator, "label": label}
                for item, annotator, label in votes
            ]
            (folder / filename).write_text("".join(json.dumps(row) + "\n" for row in rows))
            history.output("import", folder / filename, "--as", "annotations")

        def decide(task, label):
            lead.call("POST", f"/api/v1/tasks/{task}/adjudication", {"action": "decide", "label": label})

        project = {"name": "Mood", "kind": "classification", "labels": ["glad", "sad"], "policy": "2/2"}
        lead.call("POST", "/api/v1/projects", project)
        import_votes("first.jsonl", [
            (item, name, "sad" if name == "ben" and item >= 10 else "glad")
            for item in range(1, 12) for name in ["ada", "ben"]
        ])
        decide(10, "glad")
        decide(11, "glad")
        lead.call("POST", f"{ROOT}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
        for decision in history.get("/adjudications")["adjudications"]:
            lead.call("DELETE", f"/api/v1/adjudications/{decision['id']}")
        decide(10, "sad")
        import_votes("second.jsonl", [(12, "chen", "sad"), (12, "dara", "sad")])
        lead.call("POST", f"{ROOT}/versions", {"ratios": {"train": 0.5, "validation": 0, "test": 0.5}})
        yield history
