"""Small projects with known tasks, for the tests of the task search and its page."""

import json
import urllib.parse
import urllib.request

from support.server import PATIENCE_SECONDS, Client

# Item ID, text, group, imported columns, and the answers of ann, bob and cem in turn.
ROWS = [
    ("a", "Die Größe der Äpfel", "kim", {"year": 2019, "site": "Oslo", "ok": True}, ["ham", "ham"]),
    ("b", "100% sure_thing", "kim", {"year": 2021, "site": "bergen"}, ["spam", "ham", "spam"]),
    ("c", "Привет, МИР [1*]", "lee", {"year": 2020, 'say "hi"': "x\u0001y"}, ["spam", "spam"]),
    ("d", "=SUM(A1) the quick brown fox jumps over the lazy dog", "max", {"site": "Oslo"}, ["ham", "ham"]),
    ("e", "nobody agrees on this", "lee", {"year": 900, "ok": False}, ["ham", "spam", "secret"]),
    ("f", "one answer so far", "max", {"year": 2021}, ["secret"]),
    ("g", "a fox, and no answer", "noa", {}, []),
]
PEOPLE = ["ann", "bob", "cem"]


class Tasks:
    """A project's task search, as one user sees it."""

    def __init__(self, client: Client, project: int):
        self.client = client
        self.id = project
        self.root = f"/api/v1/projects/{project}"

    def get(self, path: str = "", **query):
        return self.client.call("GET", f"{self.root}/task-search{path}?{query_string(query)}")

    def items(self, **query) -> str:
        """The item IDs of the matches, joined."""
        return "".join(task["item"] for task in self.get(**query)["tasks"])

    def row(self, item: str, **query) -> dict:
        (task,) = self.get(q=f"#{item}", **query)["tasks"]
        return task

    def download(self, **query) -> str:
        url = f"{self.client.base}{self.root}/task-search/download?{query_string(query)}"
        request = urllib.request.Request(url, headers={"Authorization": f"Bearer {self.client.token}"})
        with urllib.request.urlopen(request, timeout=PATIENCE_SECONDS) as response:
            return response.read().decode("utf-8-sig")

    def add(self, role: str, rows: list[dict], filename: str = "") -> None:
        content = "".join(json.dumps(row) + "\n" for row in rows).encode()
        path = f"{self.root}/imports?filename={filename or role}.jsonl&as={role}"
        self.client.call("POST", path, content, "application/octet-stream")

    def served_texts(self) -> set[str]:
        """The texts of all tasks that the user is still asked. This skips them."""
        texts = set()
        while served := self.client.call("POST", f"{self.root}/assignments"):
            texts.add(served["task"]["chunk"]["text"])
            self.client.call("DELETE", f"/api/v1/assignments/{served['assignment']['id']}")
        return texts


def query_string(query: dict) -> str:
    return urllib.parse.urlencode({key: json.dumps(value) if isinstance(value, list | bool) else value
                                   for key, value in query.items()})


def create(lead: Client, name: str, **settings) -> Tasks:
    project = {"name": name, "kind": "classification", "guidelines": "Choose.", "policy": "2/3",
               "labels": ["ham", "spam", "secret"]}
    return Tasks(lead, lead.call("POST", "/api/v1/projects", project | settings)["id"])


def create_messages(lead: Client, name: str) -> Tasks:
    """`ROWS` from two files. The answers to the nth row are from the nth of March 2024."""
    tasks = create(lead, name)
    items = [{"id": item, "text": text, "group": group} | columns for item, text, group, columns, _ in ROWS]
    tasks.add("items", items[:4], "older")
    tasks.add("items", items[4:], "newer")
    tasks.add("annotations", [
        {"id": item, "annotator": f"{person}-{name}", "label": answer, "at": f"2024-03-0{day}T12:00:00Z"}
        for day, (item, *_, answers) in enumerate(ROWS, 1) for person, answer in zip(PEOPLE, answers, strict=False)])
    return tasks
