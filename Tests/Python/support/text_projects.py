"""Frozen text projects of every kind, with the texts and answers that went into them."""

import json
from dataclasses import dataclass, field
from pathlib import Path

from support.exports import LabeledProject
from support.server import PASSWORD, Client, Server

GUIDELINES = "Read the text, then answer."
# Not in alphabetical order, so that a sorted list gives the wrong indices.
CLASSES = ["spam", "=ham", 'não, "sei"']
ENTITIES = ["person", "place", "work of art"]

# Each text, with the parts that annotators mark in it.
MARKED_TEXTS = {
    'Zoë said, "see New York."': [("Zoë", "person"), ("see New", "person"), ("New York", "place")],
    "=1+1": [],
    "NA": [],
    "007": [("007", "person")],
    "first line\r\nSan\n\nJosé\tlast\u2028one": [("San\n\nJosé", "place")],
    "我住在北京。": [("北京", "place")],
    "سافر أحمد بالقاهرة": [("أحمد", "person"), ("القاهرة", "place")],
    "👩‍👩‍👧 #1 Rene\u0301e": [("Rene\u0301e", "person")],
    "Death in Venice Beach": [("Death in Venice", "work of art"), ("Venice", "place"), ("Venice Beach", "place")],
    "@Ann Bob; back\\slash": [("Ann", "person"), (" Bob", "person")],
    "-5 Berliners": [("Berlin", "place")],
    " +Rio Sol Mar ": [("Rio Sol", "place"), ("Sol Mar", "person")],
}
TEXTS = list(MARKED_TEXTS)


@dataclass
class TextProject(LabeledProject):
    """`items` are the imported rows, each with its winning `answer`. Every item is a group of its own."""

    items: list[dict] = field(default_factory=list)

    def paired(self, rows) -> list[tuple[dict, dict]]:
        """Each item with its exported row. Fails unless there is exactly one."""
        ordered = sorted(rows, key=lambda row: row["group"])
        assert [row["group"] for row in ordered] == [item["group"] for item in self.items]
        return list(zip(self.items, ordered, strict=True))


def exported(project: LabeledProject, format: str, out: Path, *options: str) -> Path:
    """Exports without the quality gate, which has its own tests."""
    done = project.export(format, out, "--fail-on", "none", *options)
    assert done.returncode == 0, done.stderr
    return out


def message(role: str, content: str) -> dict:
    return {"role": role, "content": content}


def freeze_text_projects(data: Path) -> dict[str, TextProject]:
    rows = list(enumerate(TEXTS))
    pairs = [
        {"text": text, "a": f"Yes: {text}", "b": f"No: {text}", "answer": ["a", "b", "b", "tie"][n % 4]}
        for n, text in rows
    ]
    projects = {
        "classification": ({"labels": CLASSES}, [{"text": text, "answer": CLASSES[n % 3]} for n, text in rows]),
        "multilabel": ({"labels": CLASSES}, [{"text": text, "answer": sorted(CLASSES[: n % 4])} for n, text in rows]),
        "rating": ({"scale": {"lowest": 1, "highest": 5}}, [{"text": text, "answer": n % 5 + 1} for n, text in rows]),
        "span": ({"labels": ENTITIES}, [{"text": text, "answer": _spans(text)} for text in TEXTS]),
        "pairwise": ({}, pairs),
        "conversation": ({"kind": "pairwise"}, _conversations()),
    }
    with Server(data) as visitor:
        account = {"token": (data / "setup-token").read_text().strip(), "name": "admin", "password": PASSWORD}
        admin = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        return {name: _freeze(admin, data, name, settings, items) for name, (settings, items) in projects.items()}


def _spans(text: str) -> list[dict]:
    return [
        {"start": text.index(part), "end": text.index(part) + len(part), "label": label}
        for part, label in MARKED_TEXTS[text]
    ]


def _conversations() -> list[dict]:
    """A ShareGPT prompt, two whole conversations, plain texts, and a pair without a prompt."""
    turns = [("system", "Be brief."), ("human", "Hi"), ("gpt", "Hello"), ("human", "2+2?")]
    blue, red = (json.dumps([message("user", "Sky?"), message("assistant", colour)]) for colour in ("Blue", "Red"))
    return [
        {"text": json.dumps([{"from": who, "value": text} for who, text in turns]), "a": "5", "b": "4", "answer": "b"},
        {"text": "Sky?", "a": blue, "b": red, "answer": "a"},
        {"text": "[1, 2]", "a": "A list", "b": "A set", "answer": "a"},
        {"text": "", "a": "Good", "b": "Bad", "answer": "a"},
    ]


def _freeze(admin: Client, data: Path, name: str, settings: dict, items: list[dict]) -> TextProject:
    project = {"name": name, "kind": name, "guidelines": GUIDELINES, "labels": [], "policy": "2/3"} | settings
    root = f"/api/v1/projects/{admin.call('POST', '/api/v1/projects', project)['id']}"
    answers = []
    for n, item in enumerate(items):
        item |= {"id": f"item-{n:02}", "group": f"group-{n:02}"}
        if n % 3:
            item |= {"views": 2**53 + n, "flagged": n % 2 == 0, "completion": f"draft {n}"}
        votes = {"ann": item["answer"], "bob": item["answer"]}
        if name == "classification" and n % 2:
            votes = {"cem": CLASSES[(n + 1) % 3]} | votes
        answers += [{"id": item["id"], "annotator": f"{who}-{name}", "label": vote} for who, vote in votes.items()]
    questions = [{key: value for key, value in item.items() if key != "answer"} for item in items]
    for role, table in (("items", questions), ("annotations", answers)):
        content = "".join(json.dumps(row) + "\n" for row in table).encode()
        admin.call("POST", f"{root}/imports?filename={role}.jsonl&as={role}", content, "application/octet-stream")
    ratios = {"train": 0.5, "validation": 0.25, "test": 0.25}
    version = admin.call("POST", f"{root}/versions", {"ratios": ratios, "seed": 7})
    return TextProject(data=data, name=name, digest=version["digest"], items=items)
