"""Valid calls whose work grows with their input, at ten times the usual size or at their stated limits."""

import io
import json
import math
import random
import string
import struct
import time
import wave
from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

PASSWORD = "long enough"
PEOPLE = 7


class Call:
    """A request. Its body is encoded in advance, so that encoding does not delay the threads that measure."""

    def __init__(self, method: str, path: str, token: str = "", body: object = None, /, **query: object):
        self.method = method
        self.path = path
        self.target = ("" if path.startswith("/") else "/api/v1/") + path + ("?" + urlencode(query) if query else "")
        self.content = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        self.headers = {
            "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json",
            "If-Match": "*",
        } | ({"Authorization": f"Bearer {token}"} if token else {})


def tones(count: int) -> bytes:
    """A recording that is cut into this many chunks of three seconds."""
    tone = b"".join(struct.pack("<h", int(9000 * math.sin(sample / 3))) for sample in range(16_000))
    file = io.BytesIO()
    with wave.open(file, "wb") as recording:
        recording.setparams((1, 2, 8000, 0, "NONE", ""))
        recording.writeframes((tone + bytes(16_000)) * count)
    return file.getvalue()


def table(rows: list[dict[str, Any]]) -> bytes:
    return "".join(json.dumps(row) + "\n" for row in rows).encode()


class Scenario:
    """`prepare` sends a call that only sets the stage, and `measure` one that gets a row in the report."""

    def __init__(self, part: str, lead: str, prepare: Callable[[Call], Any], measure: Callable[[str, Call], Any]):
        self.part, self.lead, self.prepare, self.measure = part, lead, prepare, measure
        self.random = random.Random(1)
        self.vocabulary = [self.letters(self.random.randint(2, 7)) for _ in range(2000)]
        self.people: dict[str, str] = {}

    def size(self, usual: int, limit: int | None = None) -> int:
        limit = limit or 20 * usual
        return limit if self.part == "limit" else min(10 * usual, limit)

    def letters(self, count: int) -> str:
        return "".join(self.random.choices(string.ascii_lowercase, k=count))

    def text(self, length: int) -> str:
        return " ".join(self.random.choices(self.vocabulary, k=length // 3 + 1))[: length - 1] + "x"

    def names(self, count: int, length: int) -> list[str]:
        return [f"{number}{self.letters(length)}"[:length] for number in range(count)]

    def send(self, name: str, method: str, path: str, body: object = None, **query: object) -> Any:
        return self.measure(name, Call(method, path, self.lead, body, **query))

    def project(self, name: str, kind: str, policy: str, **settings: object) -> str:
        draft = {"name": f"{name}, {self.part}", "kind": kind, "policy": policy} | settings
        root = f"projects/{self.send('create_project', 'POST', 'projects', draft)['id']}"
        for person in self.people:
            self.prepare(Call("POST", f"{root}/members", self.lead, {"name": person, "role": "annotator"}))
        return root

    def wait(self, path: str, key: str) -> None:
        while any(each["state"] not in ("ready", "done", "failed") for each in self.get(path)[key]):
            time.sleep(0.2)

    def get(self, path: str) -> Any:
        return self.prepare(Call("GET", path, self.lead))

    def answer(self, name: str, root: str, token: str, answer: object) -> Any:
        if served := self.measure("take_task", Call("POST", f"{root}/assignments", token, take=10)):
            path = f"assignments/{served['assignment']['id']}/annotation"
            self.measure(f"submit_answer, {name}", Call("POST", path, token, {"answer": answer}))
        return served

    def read(self, name: str, root: str) -> None:
        """The calls that read many of a project's tasks or answers."""
        for path in ("tasks", "task-search"):
            self.send(f"GET {path}, {name}", "GET", f"{root}/{path}", limit=self.size(50, 500))
        for path in ("quality", "activity", "task-search/download"):
            self.send(f"GET {path}, {name}", "GET", f"{root}/{path}")

    def run(self) -> None:
        self.accounts()
        self.transcripts()
        self.parts()
        self.items()
        self.expansions()
        self.votes()

    def expansions(self) -> None:
        """Markdown and trees that are far larger than their bytes."""
        wide = "|a" * 500 + "\n" + "|-" * 500 + "\n" + "x\n" * 1000
        links = f"[a]: /{'x' * 2000}\n\n{'[a] ' * 500}"
        for name, text in [("tables", wide), ("links", links), ("prose", self.text(4000))]:
            self.send(f"render_markdown, {name}", "POST", "markdown", {"texts": [text] * self.size(4, 190)})
        labels = [f"{number}/{'a/' * 140}z" for number in range(self.size(3, 70))]
        question = {"name": "topic", "kind": "classification", "match": "path", "labels": labels}
        form = {"fields": [{"name": "text"}], "questions": [question]}
        self.send("read_form, deep tree", "POST", "forms", {"source": json.dumps(form)})

    def votes(self) -> None:
        """Coreference, in which every pair of a group is voted on."""
        count = self.size(20, 500)
        questions = [
            {"name": "mentions", "kind": "span", "labels": ["m"]},
            {"name": "same", "kind": "relations", "on": "mentions", "symmetric": True, "transitive": True}]
        root = self.project("coreference", "form", "3/3", form={"fields": [{"name": "text"}], "questions": questions})
        self.prepare(Call("POST", f"{root}/imports", self.lead, table([{"text": "it " * count}]), filename="it.jsonl"))
        mentions = [{"start": 3 * number, "end": 3 * number + 2, "label": "m"} for number in range(count)]
        links = [{"from": number, "to": number + 1} for number in range(count - 1)]
        for token in list(self.people.values())[:3]:
            self.answer("coreference", root, token, {"mentions": mentions, "same": links})

    def accounts(self) -> None:
        password = self.letters(self.size(16, 1024))
        for number in range(PEOPLE):
            account = {"name": f"{self.part}-{number}", "password": password}
            self.send("create_user", "POST", "users", account | {"role": "member"})
            self.people[account["name"]] = self.send("create_session", "POST", "session", account)["token"]
        value = [0] * self.size(100, 8000)
        self.send("change_preferences", "POST", "preferences", {"preferences": {"keys": value}})
        self.send("get_preferences", "GET", "preferences")

    def transcripts(self) -> None:
        length = self.size(410, 10_000)
        spoken = self.text(length).split()

        def heard() -> str:
            words = (self.random.choice(self.vocabulary) if self.random.random() < 0.1 else word for word in spoken)
            return " ".join(words)[:length]

        styles: dict[str, Callable[[], str]] = {
            "transcripts that agree": heard,
            "unrelated transcripts": lambda: self.text(length),
            "one-letter words": lambda: " ".join(self.letters(length // 2)),
            "one long word": lambda: self.letters(length),
        }
        for name, write in styles.items():
            root = self.project(name, "transcription", f"4/{PEOPLE}", chunking={"min": 1, "max": 4, "pause": 0.2})
            self.send("upload_source", "POST", f"{root}/sources", tones(10), filename="tones.wav")
            self.wait(f"{root}/sources", "sources")
            for token in self.people.values():
                while self.answer(name, root, token, write()):
                    pass
            self.read(name, root)
        task = self.get(f"{root}/tasks?limit=1")["tasks"][0]["id"]
        note = self.text(self.size(100, 2000))
        self.send("flag_task", "POST", f"tasks/{task}/flags", {"reason": "other", "note": note})
        decision = {"action": "decide", "label": heard(), "note": note}
        self.send("adjudicate_task", "POST", f"tasks/{task}/adjudication", decision)
        correction = {"label": heard(), "replaces": decision["label"], "note": note}
        self.send("correct_label", "POST", f"tasks/{task}/corrections", correction)
        terms = self.names(self.size(100, 5000), 60)
        aids = {"glossary": terms, "tags": [], "speaker_tags": [], "suggests_settled_words": True}
        self.send("set_transcription_aids", "PUT", f"{root}/transcription-aids", aids)
        self.send("look_up_recording", "POST", f"{root}/lookups/recording", tones(self.size(10, 199)))
        self.send("upload_source", "POST", f"{root}/sources", tones(self.size(20)), filename="long.wav")
        self.wait(f"{root}/sources", "sources")

    def parts(self) -> None:
        """Answers that are sets of labels or spans."""
        labels = self.names(self.size(10, 1000), 90)
        count = self.size(5, 1000)
        answers: dict[str, Callable[[], object]] = {
            "multilabel": lambda: self.random.sample(labels, len(labels) * 9 // 10),
            "span": lambda: [
                {"start": start, "end": 5000 + start + self.random.randrange(9), "label": "name"}
                for start in self.random.sample(range(2000), count)
            ],
        }
        for kind, write in answers.items():
            root = self.project(kind, kind, f"4/{PEOPLE}", labels=labels if kind == "multilabel" else ["name"])
            rows = table([{"text": self.text(10_000)} for _ in range(3)])
            self.prepare(Call("POST", f"{root}/imports", self.lead, rows, filename="items.jsonl"))
            for token in self.people.values():
                while self.answer(kind, root, token, write()):
                    pass
            self.read(kind, root)

    def items(self) -> None:
        labels = self.names(self.size(10, 999), 100)
        root = self.project("items", "classification", "1/1", labels=labels)
        # Brackets and emphasis that never close are the hardest Markdown to parse.
        for guidelines in (self.text(100_000), "[*a " * 25_000):
            self.send("update_project", "PATCH", root, {"guidelines": guidelines[: self.size(3000, 100_000)]})
        rows = [{"id": row, "text": self.text(100), "group": f"g{row % 50}"} for row in range(self.size(10_000))]
        items = table([row | {"prediction": labels[0], "score": self.random.random()} for row in rows])
        self.send("preview_import", "POST", f"{root}/import-previews", items, filename="items.jsonl")
        self.send("import_file, items", "POST", f"{root}/imports", items, filename="items.jsonl", model="m")
        votes = table([{"id": row["id"], "annotator": f"voter-{self.part}", "label": labels[1]} for row in rows[::2]])
        query = {"filename": "votes.jsonl", "as": "annotations"}
        self.send("import_file, answers", "POST", f"{root}/imports", votes, **query)
        long = table([{"id": f"long-{number}", "text": self.text(self.size(1000, 1_000_000))} for number in range(10)])
        self.send("import_file, long texts", "POST", f"{root}/imports", long, filename="long.jsonl")
        self.read("items", root)
        self.send("search_tasks", "GET", f"{root}/task-search", q=self.text(self.size(10, 200)), sort="text")
        self.send("look_up_text", "POST", f"{root}/lookups/text", {"text": self.text(self.size(200, 20_000))})
        self.send("propose_groups", "POST", f"{root}/groups", {"basis": "text"})
        self.send("accept_predictions", "POST", f"{root}/acceptances", {"model": "m", "threshold": 0.5})
        self.send("create_allocation", "POST", f"{root}/allocations", {"people": self.members(root)})
        skills = {"skills": self.names(self.size(3, 50), 50)}
        self.send("set_skills", "PUT", f"{root}/members/{self.members(root)[0]}/skills", skills)
        self.send("freeze_version", "POST", f"{root}/versions", {})
        self.send("copy_project", "POST", f"{root}/copies", {"name": f"copy, {self.part}", "data": True})
        self.send("erase_data", "POST", f"{root}/erasures", {"speaker": "g1", "confirm": True})
        renaming = {"action": "rename", "labels": [labels[1]], "to": "renamed", "confirm": True}
        self.send("change_labels", "POST", f"{root}/label-changes", renaming)

    def members(self, root: str) -> list[int]:
        members = self.get(f"{root}/members")["members"]
        return [member["id"] for member in members if member["name"] in self.people]

    def identifiers(self) -> dict[str, object]:
        """Values for the parameters in paths, from a small project."""
        root = self.project("small", "classification", "1/1", labels=["x", "y"])
        rows = table([{"text": "one"}, {"text": "two"}, {"text": "three"}])
        self.prepare(Call("POST", f"{root}/imports", self.lead, rows, filename="items.jsonl"))
        self.answer("small", root, self.lead, "x")
        self.prepare(Call("POST", f"{root}/versions", self.lead, {}))
        served = self.prepare(Call("POST", f"{root}/assignments", self.lead))
        return {
            "project": root.removeprefix("projects/"), "task": served["task"]["id"], "version": "v1",
            "assignment": served["assignment"]["id"], "user": self.get("session")["user"]["id"],
        }
