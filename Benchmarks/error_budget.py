"""How often a model's errors exceed the error budget, in replays of Banking77 through the API.

    error_budget.py [--clones FOLDER] [--replays 200]

Each replay is a new project, so it has another random sample. A simulated annotator labels that without mistakes.
"""

import argparse
import json
import random
import uuid
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Literal

import numpy
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression

from active_learning import BANKING, CLONES, lead_of_a_new_server
from common import report
from quorum_client import Client, Refusal

TASKS = 2000
MODELS = 5
BUDGET = 0.05
GROUP_SIZE = 4
LOST_SHARE = 0.02


@dataclass
class Item:
    truth: str
    #: The label and the score of each model.
    predictions: list[tuple[str, float]]


class Replay:
    """A new project with the items and a complete sample."""

    def __init__(self, client: Client, items: list[Item], models: int = 1, group_size: int = 1) -> None:
        self.api, self.items = client.api, items
        labels = sorted({item.truth for item in items})
        self.project = client.create_project(
            {"name": uuid.uuid4().hex, "kind": "classification", "labels": labels, "policy": "1/1"}
        )["id"]
        self.send("items", ({"text": f"{row}", "group": f"g{row // group_size}"} for row in range(len(items))))
        self.first = self.api.list_tasks(self.project, limit=1)["tasks"][0]["id"]
        for model in range(models):
            columns = (item.predictions[model] for item in items)
            self.send(
                "predictions",
                (
                    {"task": task, "model": f"m{model}", "label": label, "score": score}
                    for task, (label, score) in enumerate(columns, self.first)
                ),
            )
        self.sample: set[int] = set()
        state: Any = self.api.draw_sample(self.project, {"share": 0.25} if group_size > 1 else {})
        while tasks := state["sample"]["undecided"]:
            self.sample.update(tasks)
            answers = ({"task": task, "annotator": "simulated", "label": self.truth(task)} for task in tasks)
            self.send("annotations", answers)
            state = self.api.get_sample(self.project)

    def truth(self, task: int) -> str:
        return self.items[task - self.first].truth

    def send(self, role: Literal["items", "predictions", "annotations"], rows: Iterable[dict[str, Any]]) -> None:
        self.api.import_file(self.project, "\n".join(map(json.dumps, rows)).encode(), filename="rows.jsonl", as_=role)

    def offer(self, model: int, budget: float = BUDGET) -> Any:
        try:
            return self.api.create_offer(self.project, {"model": f"m{model}", "budget": budget})
        except Refusal as refusal:
            if refusal.field != "budget":
                raise
            return {"tasks": 0}

    def accept(self, offer: Any) -> None:
        if offer["tasks"] > 0:
            self.api.accept_offer(self.project, offer["id"], {})

    def outcome(self) -> tuple[int, int]:
        """How many tasks a model labeled, and how many of those are wrong."""
        tasks: Any = list(self.api.iter_tasks(self.project, state="settled"))
        wrong = sum(task["consensus"]["label"] != self.truth(task["id"]) for task in tasks)
        return len(tasks) - len(self.sample), wrong


def sorted_file(client: Client, items: list[Item]) -> Replay:
    replay = Replay(client, sorted(items, key=lambda item: item.truth))
    replay.accept(replay.offer(0))
    return replay


def clustered_errors(client: Client, items: list[Item]) -> Replay:
    """The worst case: a group's tasks are all right or all wrong, with almost the same score."""
    ordered = sorted(items, key=lambda item: (item.predictions[0][0] == item.truth, item.predictions[0][1]))
    replay = Replay(client, ordered, group_size=GROUP_SIZE)
    replay.accept(replay.offer(0))
    return replay


def best_offer(client: Client, items: list[Item]) -> Replay:
    replay = Replay(client, items, MODELS)
    replay.accept(max(map(replay.offer, range(MODELS)), key=lambda offer: offer["tasks"]))
    return replay


def every_offer(client: Client, items: list[Item]) -> Replay:
    replay = Replay(client, items, 2)
    replay.accept(replay.offer(0, BUDGET / 2))
    replay.accept(replay.offer(1))
    return replay


def erased_tasks(client: Client, items: list[Item]) -> Replay:
    """The costliest way to lose tasks, because their scores go with them."""
    replay = Replay(client, items)
    for task in random.sample(sorted(replay.sample), round(LOST_SHARE * len(replay.sample))):
        client.api.erase_data(replay.project, {"speaker": f"g{task - replay.first}", "confirm": True})
        replay.sample.remove(task)
    replay.accept(replay.offer(0))
    return replay


HABITS: dict[str, Callable[[Client, list[Item]], Replay]] = {
    "a file sorted by label": sorted_file,
    f"errors in groups of {GROUP_SIZE}": clustered_errors,
    f"the best of {MODELS} models' offers": best_offer,
    "half the budget, then the rest with another model": every_offer,
    f"erased {LOST_SHARE:.0%} of the sample": erased_tasks,
}


def predicted_items(clones: Path) -> list[Item]:
    """The models are equally good, so that luck decides which of them looks best on a sample."""
    generator, rows = random.Random(0), BANKING.rows(clones)
    generator.shuffle(rows)
    features = TfidfVectorizer(sublinear_tf=True).fit_transform(row["text"] for row in rows)
    items = [Item(row["category"], []) for row in rows[:TASKS]]
    for _ in range(MODELS):
        known = generator.sample(range(TASKS, len(rows)), 2000)
        model = LogisticRegression(C=20, tol=1e-3).fit(features[known], [rows[row]["category"] for row in known])
        for item, chances in zip(items, model.predict_proba(features[:TASKS]), strict=True):
            item.predictions.append((str(model.classes_[chances.argmax()]), float(chances.max())))
    return items


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clones", type=Path, default=CLONES)
    parser.add_argument("--replays", type=int, default=200)
    options = parser.parse_args()
    items, rows = predicted_items(options.clones), []
    for name, habit in HABITS.items():
        with lead_of_a_new_server() as client:
            labeled, wrong = numpy.transpose([habit(client, items).outcome() for _ in range(options.replays)]) / TASKS
        rows.append([name, 100 * labeled.mean(), 100 * wrong.mean(), int((wrong > BUDGET).sum())])
    header = ["the lead has", "% by a model", "% wrong", f"over budget, of {options.replays}"]
    report(f"A budget of {BUDGET:.0%} on {TASKS} tasks", header, rows)


if __name__ == "__main__":
    main()
