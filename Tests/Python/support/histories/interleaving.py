"""Runs one seeded history twice: on a server whose operations are still unfinished at the next call and which is killed
now and then, and on one that finishes each operation at once. Replies, versions, copies and tasks must be the same."""

import itertools
import random
import re

from support.erasure import Deployment

# Annotators answer the first tasks. No action touches these, because answers do not wait for operations.
ANSWERED_TASKS = 12
SPEAKERS = ["Ada", "Bo", "Cy", "Di"]
_numbers = itertools.count(1)


class Side:
    """The history on one server. Each step returns what must be equal on the other."""

    def __init__(self, service: Deployment, seed: int, is_killed: bool):
        self.service, self.random, self.is_killed = service, random.Random(seed), is_killed
        self.labels, self.items = ["cat", "dog", "fox"], itertools.count()
        self.root = service.project(f"Interleaved {next(_numbers)}", {"ann": "annotator"}, labels=self.labels)
        self.actions, self.copies, self.answers, self.overlaps = [], [], 0, 0
        service.load(self.root, [{"id": f"own {n}", "text": "answered", "group": "ann"} for n in range(ANSWERED_TASKS)])
        self.ids: dict[str, int] = {}
        self.add_items(24)

    def step(self):
        weights = {
            self.act_on_many: 8, self.act_on_one: 8, self.undo: 8, self.correct: 8, self.rename: 2, self.freeze: 2,
            self.copy: 1, self.erase: 1, self.add_items: 0.5, self.answer: 8, self.read: 8, self.restart: 0.2}
        [step] = self.random.choices(list(weights), list(weights.values()))
        try:
            return step.__name__, step()
        except AssertionError as error:
            return step.__name__, re.search(r": (4\d\d) ", str(error))[1]

    def call(self, method: str, path: str, body=None, **query):
        reply = self.service.call(method, self.root + path, body, **query)
        self.overlaps += reply.get("state") in ("applying", "undoing")
        return reply

    def add_items(self, count: int = 6):
        rows = [{"id": next(self.items), "text": "bulk", "group": self.random.choice(SPEAKERS)} for _ in range(count)]
        self.service.load(self.root, rows)
        self.ids = {task["item"]: task["id"] for task in self.call("GET", "/task-search", q="bulk", limit=500)["tasks"]}
        return sorted(self.ids)

    def task(self) -> int:
        return self.ids[self.random.choice(sorted(self.ids))]

    def act(self, selection: dict):
        label = {"action": "label", "label": self.random.choice(self.labels)}
        action = self.random.choice([label] * 9 + [{"action": "discard"}])
        self.actions.append(self.call("POST", "/task-actions", action | selection)["id"])

    def act_on_many(self):
        narrower = [{}, {}, {"group": self.random.choice(SPEAKERS)}, {"label": self.random.choice(self.labels)}]
        self.act({"filter": {"q": "bulk"} | self.random.choice(narrower)})

    def act_on_one(self):
        self.act({"tasks": [self.task()]})

    def undo(self):
        if self.actions:
            self.call("DELETE", f"/task-actions/{self.random.choice(self.actions[-3:])}")

    def correct(self):
        seen, label = self.random.sample(self.labels, 2)
        self.service.call("POST", f"/tasks/{self.task()}/corrections", {"label": label, "replaces": seen})

    def rename(self):
        index, name = self.random.randrange(3), f"pet {next(self.items)}"
        change = {"action": "rename", "labels": [self.labels[index]], "to": name, "confirm": True}
        self.call("POST", "/label-changes", change)
        self.labels[index] = name

    def freeze(self):
        version = self.call("POST", "/versions", {})
        return version["examples"], sorted(self.service.sql(
            "SELECT t.item, e.label FROM version_example e JOIN task t ON t.id = e.task "
            f"JOIN version v ON v.id = e.version WHERE v.digest = '{version['digest']}'"))

    def copy(self):
        self.copies.append(self.call("POST", "/copies", {"name": f"Copy {next(_numbers)}", "data": True})["id"])

    def erase(self):
        speaker, is_interrupted = self.random.choice(SPEAKERS), self.random.random() < 0.2
        if not self.call("GET", "/task-search", group=speaker)["tasks"]:
            return
        if is_interrupted and self.is_killed:
            self.service.interrupt_erasure(self.root, speaker=speaker)
            self.service.start()
        else:
            self.service.erase(self.root, speaker=speaker)

    def answer(self):
        if self.answers < ANSWERED_TASKS:
            self.answers += 1
            return self.service.answer(self.root, "ann", self.random.choice(self.labels))["task"]["chunk"]["text"]
        return self.read()

    def read(self):
        """Only the number of tasks is the same while an operation runs."""
        return sum(self.call("GET", "/task-search/counts")["counts"].values())

    def restart(self):
        if self.is_killed:
            self.service.kill()
            self.service.start()

    def result(self):
        # An import waits for all operations.
        self.add_items(1)
        tasks = [
            [(task["item"], task["state"], (task["consensus"] or {}).get("label"))
             for task in self.service.call("GET", f"{root}/task-search", limit=500)["tasks"]]
            for root in [self.root, *(f"/projects/{copy}" for copy in self.copies)]]
        erasures = self.call("GET", "/erasures")["erasures"]
        return tasks, [(erasure["chunks"], erasure["examples"]) for erasure in erasures]


def run_interleaved(service: Deployment, reference: Deployment, seed: int, steps: int) -> int:
    """Returns how many requests left their operation unfinished."""
    interleaved, ordered = Side(service, seed, is_killed=True), Side(reference, seed, is_killed=False)
    story = []
    for _ in range(steps):
        found, expected = interleaved.step(), ordered.step()
        story.append(expected[0])
        assert found == expected, f"seed {seed}: {found} instead of {expected} after {story}"
    found, expected = interleaved.result(), ordered.result()
    assert found == expected, f"seed {seed}: {found} instead of {expected} after {story}"
    assert ordered.overlaps == 0
    return interleaved.overlaps
