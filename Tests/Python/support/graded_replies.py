"""Made-up replies with a known truth and a lenient judge, for the tests of the corrected figures."""

import random
import re

from support.erasure import Deployment
from support.models import ModelServer, ProjectModel
from support.predict import asked, chat_answer
from support.task_search import Tasks

TOPICS = ["refund", "delivery", "assembly"]


def replies(count: int, seed: int = 1) -> list[dict]:
    """Refunds fail most often. The judge passes half of the failures. Five replies have the rare topic `gift`."""
    generator, rows = random.Random(seed), []
    for number in range(count):
        topic = "gift" if number < 5 else TOPICS[number % 3]
        truth = "pass" if generator.random() < (0.4 if topic == "refund" else 0.8) else "fail"
        verdict = "pass" if generator.random() < (0.95 if truth == "pass" else 0.5) else "fail"
        rows.append({"id": f"r{number}", "topic": topic, "truth": {"label": truth}, "verdict": {"label": verdict}})
    return rows


class Graded:
    """A project of rows that each have a `truth` and a `verdict` by question. Their other members are imported."""

    def __init__(self, service: Deployment, name: str, rows: list[dict], model: str | None = "judge", **settings):
        self.service, self.rows = service, {}
        if "form" in settings:
            settings = {"kind": "form", "labels": None} | settings
        people = {"ann": "annotator", "ben": "annotator"}
        self.root = service.project(name, people, **{"labels": ["pass", "fail"]} | settings)
        self.id = int(self.root.rpartition("/")[2])
        # The secret decides which tasks are drawn.
        service.sql(f"UPDATE project SET gold_secret = 1 WHERE id = {self.id}")
        self.add(rows, model)
        self.search = Tasks(service.client(), self.id)

    def add(self, rows: list[dict], model: str | None = None) -> None:
        """Imports the rows, and their verdicts too if a model is named."""
        self.rows |= {row["id"]: row for row in rows}
        columns = [{name: value for name, value in row.items() if name not in ("truth", "verdict")} for row in rows]
        items = [row | {"text": f"Reply {row['id']}"} for row in columns]
        if model:
            judged = [row | self._verdict(row["id"], model) for row in items]
            self.service.load(self.root, judged, content="predictions")
        else:
            self.service.load(self.root, items)

    def _verdict(self, item: str, model: str) -> dict:
        return {"id": item, "model": model, "reason": f"Reason {item}"} | self.rows[item]["verdict"]

    def call(self, method: str, path: str, body=None, **query):
        return self.service.call(method, f"{self.root}/{path}", body, **query)

    def judge(self, model: str, items=None) -> None:
        self.service.load(self.root, [self._verdict(item, model) for item in items or self.rows], content="predictions")

    def label(self, items, by: str = "ann", truth=lambda row: row["truth"]) -> None:
        answers = [{"id": item, "annotator": by} | truth(self.rows[item]) for item in items]
        self.service.load(self.root, answers, content="annotations")

    def tasks(self, **query) -> list[dict]:
        page = self.search.get(limit=500, **query)
        return page["tasks"] + (self.tasks(**query | {"after": page["next"]}) if page["next"] else [])

    def items(self, **query) -> list[str]:
        return [task["item"] for task in self.tasks(**query)]

    def draw(self, share: float, **options) -> list[str]:
        """Returns the items of the sample that wait for a label."""
        self.call("PUT", "sample", {"share": share, "comes_first": True} | options)
        return self.items(sample=True, state="open")

    def serve(self, count: int, by: str = "ann") -> list[dict]:
        """Answers the next tasks truthfully, and returns them as they were served."""
        tasks = []
        while len(tasks) < count and (served := self.call("POST", "assignments", by=by)):
            tasks.append(served["task"])
            answer = self.rows[served["task"]["chunk"]["text"].split()[1]]["truth"]["label"]
            path = f"/assignments/{served['assignment']['id']}/annotation"
            self.service.call("POST", path, {"answer": answer}, by=by)
        return tasks

    def figures(self, **query) -> dict:
        return self.call("GET", "model/figures", **query)

    def share(self, side: str, answer="pass", items=None, question: str = "label") -> float:
        """The share of an answer in the `truth` or the `verdict` of the rows that have that question."""
        values = [self.rows[item][side][question] for item in items or self.rows if question in self.rows[item][side]]
        return values.count(answer) / len(values)

    def answer_as_judge(self, request) -> dict:
        row = self.rows[re.search(r"Reply (r\d+)", asked(request))[1]]
        return chat_answer(reason=f"Reason {row['id']}", **row["verdict"])

    def run_judge(self, server: ModelServer, prompt: str, tasks: str = "all", **settings) -> None:
        model = ProjectModel(self.service.client(), {"id": self.id})
        model.connect(server.url, "chat", prompt=prompt, automatic=False, limits={"concurrency": 8}, **settings)
        assert model.run(tasks=tasks)["state"] == "done"


def covers(estimate: dict, truth: float) -> bool:
    return estimate["interval"]["low"] <= truth <= estimate["interval"]["high"]


def width(estimate: dict) -> float:
    return estimate["interval"]["high"] - estimate["interval"]["low"]


def pass_rate(figures: dict) -> dict:
    return figures["shares"][0]["corrected"]
