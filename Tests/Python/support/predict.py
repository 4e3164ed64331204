"""Runs `quorum predict`, and imports what it wrote."""

import json
import os
import subprocess
from pathlib import Path

from support.models import ModelServer, ProjectModel, Request
from support.program import quorum_binary
from support.server import PATIENCE_SECONDS

MOODS = ["happy", "sad"]


class Predict:
    """The command with one server and one output."""

    def __init__(self, server: ModelServer, folder: Path):
        self.server, self.out = server, folder / "predictions.jsonl"

    def command(self, *arguments) -> list[str]:
        model = ["--endpoint", self.server.url, "--model", "tiny", "--out", self.out]
        return [quorum_binary(), "predict", *map(str, [*model, *arguments])]

    def run(self, *arguments, **environment: str) -> subprocess.CompletedProcess:
        return subprocess.run(
            self.command(*arguments), capture_output=True, text=True, env=os.environ | environment,
            timeout=PATIENCE_SECONDS, check=False)

    def __call__(self, *arguments, status: int = 0, **environment: str) -> dict:
        """Returns the summary."""
        done = self.run(*arguments, "--json", **environment)
        assert done.returncode == status, done.stdout + done.stderr
        return json.loads(done.stdout)

    def start(self, *arguments) -> subprocess.Popen:
        return subprocess.Popen(self.command(*arguments, "--json"), stdout=subprocess.PIPE, text=True)

    @property
    def rows(self) -> list[dict]:
        return [json.loads(line) for line in self.out.read_bytes().splitlines()]


def counts(summary: dict) -> tuple:
    return summary["predicted"], summary["empty"], summary["failed"]


def project_options(site, project: dict) -> list[str]:
    return ["--data", str(site.data), *site.options, "--project", project["name"]]


def import_file(site, project: dict, path: Path, *options: str) -> dict:
    command = [quorum_binary(), "import", str(path), *project_options(site, project), "--json", *options]
    return json.loads(subprocess.run(command, capture_output=True, text=True, check=False).stdout)


def import_predictions(site, project: dict, path: Path, *options: str) -> dict:
    return import_file(site, project, path, "--as", "predictions", *options)


def prefilled_project(site, name: str, **settings) -> dict:
    return site.create_project(name, policy="1/1", dispatch={"prefill": True}, **settings)


def desk(site, project: dict) -> list[dict]:
    """The tasks with their suggestions, in the order in which they were created."""
    return sorted(ProjectModel(site.lead, project).desk(), key=lambda task: task["id"])


def asked(request: Request) -> str:
    return request.json["messages"][-1]["content"]


def chat_answer(**answer) -> dict:
    choice = {"message": {"content": json.dumps(answer)}, "finish_reason": "stop"}
    return {"choices": [choice], "usage": {"prompt_tokens": 100, "completion_tokens": 10}}


def judge_mood(request: Request) -> dict:
    return chat_answer(label="sad" if "rain" in asked(request) else "happy")
