"""Projects of the made-up chats of `examples/support_chats.py`, with people who are right and a lenient judge."""

import json
import re
import runpy

from support.models import ModelServer, ProjectModel, Request
from support.planning import Project
from support.program import REPOSITORY

make_chats = runpy.run_path(str(REPOSITORY / "examples/support_chats.py"))["make_chats"]
FORM = {
    "fields": [{"name": "messages", "type": "chat"}],
    "questions": [
        {"name": "verdict", "title": "Did the agent do its job?", "kind": "classification", "labels": ["pass", "fail"]},
        {"name": "note", "title": "Why?", "kind": "text", "match": "none", "optional": True},
    ],
}
COMMENT = "It reports a success that no tool result shows."
#: With this sentence in its instructions, the stand-in judge is always right.
STRICT_RULE = "Fail the chat unless a tool result confirms what the agent reports."


def by_order(chats: list) -> dict:
    return {order_in(chat.row["messages"][0]["content"]): chat for chat in chats}


def order_in(text: str) -> str | None:
    found = re.search(r"order (\d{5})", text)
    return found and found[1]


def judge_of(chats: list):
    """Answers as an OpenAI-compatible chat server does, with each chat's recorded verdict."""
    known = by_order(chats)

    def respond(request: Request) -> dict:
        instructions, *_, task = (json.dumps(message["content"]) for message in request.json["messages"])
        # Quorum's trial has a chat of its own.
        chat = known.get(order_in(task), chats[0])
        verdict = chat.truth if STRICT_RULE in instructions else chat.verdict
        members = request.json["response_format"]["json_schema"]["schema"]["properties"]
        [(field, schema)] = [member for member in members.items() if member[0] != "reason"]
        # A form's answer has a member for each question.
        value = dict.fromkeys(schema["properties"], verdict) if "properties" in schema else verdict
        answer = {"reason": chat.reason, field: value}
        return {"choices": [{"message": {"content": json.dumps(answer)}, "finish_reason": "stop"}]}

    return respond


class ChatProject(Project):
    """Two matching answers settle a chat. Prefilling is on at first."""

    def __init__(self, site, count: int):
        settings = {"policy": "2/3", "guidelines": "Pass a solved request.", "dispatch": {"prefill": True}}
        super().__init__(site, kind="form", labels=[], form=FORM, **settings)
        self.chats = make_chats(count)
        self.model = ProjectModel(site.lead, self.json)
        self.send([chat.row for chat in self.chats], "chats")

    def unlabeled_sample(self) -> list:
        rows = self.call("GET", "task-search?sample=true&state=open&limit=500")["tasks"]
        items = {row["item"] for row in rows}
        return [chat for chat in self.chats if chat.row["id"] in items]

    def label(self, chats: list) -> None:
        rows = [
            {"id": chat.row["id"], "annotator": name, "verdict": chat.truth, "note": COMMENT * (chat.truth == "fail")}
            for chat in chats for name in ("first", "second")
        ]
        self.send(rows, "answers", {"as": "annotations"})

    def import_verdicts(self) -> None:
        rows = [{"id": chat.row["id"], "verdict": chat.verdict} for chat in self.chats]
        self.send(rows, "verdicts", {"as": "predictions", "model": "recorded"})

    def hide_verdicts(self) -> None:
        path, patch = f"/api/v1/projects/{self.id}", {"dispatch": {"prefill": False}}
        self.site.lead.call("PATCH", path, patch, "application/merge-patch+json", {"If-Match": "*"})


def create_judged_project(site, viewer: str) -> ChatProject:
    """Two versions of a judge have graded all chats, and people a sample. Needs `--private-models`."""
    project = ChatProject(site, 160)
    project.call("PUT", "sample", {"share": 0.45, "comes_first": True})
    project.call("POST", "members", {"name": viewer, "role": "viewer"})
    with ModelServer(judge_of(project.chats)) as server:
        project.model.connect(server.url, "chat", prompt="Be fair.")
        project.model.run(tasks="all")
        project.label(project.unlabeled_sample())
        project.model.connect(server.url, "chat", prompt="Be fair. A friendly tone does not make up for a mistake.")
        project.model.run(tasks="all")
    project.hide_verdicts()
    return project
