"""Projects that grade chats. A model made up the chats."""

import json
import subprocess
from pathlib import Path

from support.exports import LabeledProject
from support.forms import FormTeam, choice
from support.gate import sentence
from support.site import Site

VERDICT = choice("verdict", title="Did the agent do its job?", labels=["pass", "fail"])
CHAT = [{"name": "messages", "type": "chat"}]
TOOLS = [{"type": "function", "function": {"name": "find_order", "parameters": {"type": "object"}}}]
ONLY_TRAIN = {"train": 1, "validation": 0, "test": 0}


def turn(role: str, content: str) -> dict:
    return {"role": role, "content": content}


def agent_run(order: int, reply: str, call_id: str = "call1") -> list[dict]:
    """A chat about an order, in which the agent calls a tool before its reply."""
    call = {"id": call_id, "type": "function", "function": {"name": "find_order", "arguments": {"order": order}}}
    return [
        turn("system", "Help with orders."),
        turn("user", sentence(("order", order))) | {"name": "customer"},
        turn("assistant", "") | {"tool_calls": [call]},
        turn("tool", f"Order {order} has shipped.") | {"tool_call_id": call_id, "name": "find_order"},
        turn("assistant", reply),
    ]


def telltale_replies(count: int) -> list[dict]:
    """That many passing and failing rows each. One word of the response gives the verdict away."""
    return [
        {"prompt": "Can you help?", "response": f"{word} {n}", "verdict": verdict}
        for n in range(count) for word, verdict in (("Gladly", "pass"), ("Sorry", "fail"))]


def rows_of(folder: Path, split: str = "*") -> list[dict]:
    files = sorted(folder.glob(f"data/{split}.jsonl"))
    return [json.loads(line) for file in files for line in file.read_bytes().splitlines()]


class Graded(FormTeam):
    """A project whose rows have their own answers. A row with `judge` has only that verdict of a model."""

    def __init__(self, site: Site, rows: list[dict], fields=CHAT, questions=(VERDICT,)):
        super().__init__(site, list(questions), (), fields, "1/1")
        rows = [{"id": f"t{number}"} | row for number, row in enumerate(rows)]
        if labeled := [row for row in rows if "judge" not in row]:
            self.import_rows(labeled, "&as=annotations&author=ann")
        if judged := [row | {"verdict": row["judge"]} for row in rows if "judge" in row]:
            self.import_rows(judged, "&as=predictions&model=judge")

    def export(self, format: str, out: Path, *options: str) -> subprocess.CompletedProcess:
        return LabeledProject(self.site.data, str(self.id), "").export(format, out, *options, *self.site.options)

    def freeze(self, **options) -> "Graded":
        self.call("lead", "POST", f"{self.path}/versions", {"ratios": ONLY_TRAIN} | options)
        return self

    def rows(self, format: str, out: Path, *options: str) -> list[dict]:
        result = self.export(format, out, *options)
        assert result.returncode == 0, result.stderr
        return rows_of(out)
