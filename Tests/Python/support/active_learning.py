"""Made-up tickets, a model of known quality, and an annotator who is always right."""

import math
import random
from dataclasses import dataclass

from scipy.stats import beta

from support.planning import Project
from support.server import wait_for

TOPICS = ["billing", "delivery", "login", "refund"]


@dataclass
class Ticket:
    text: str
    truth: str
    guess: str
    score: float
    group: str | None = None

    @property
    def is_wrong(self) -> bool:
        return self.guess != self.truth


def tickets(count: int, chance_of_error=lambda topic, score: 1 - score, seed: int = 1) -> list[Ticket]:
    """Sorted by topic. Most of a ticket's words are its topic's."""
    generator, rows = random.Random(seed), []
    for number in range(count):
        topic, score = TOPICS[number * len(TOPICS) // count], round(1 - 0.6 * generator.random() ** 3, 6)
        other = generator.choice([name for name in TOPICS if name != topic])
        stems = generator.choices([topic, other, "please"], [3, 1, 4], k=8)
        text = " ".join(f"{stem}{generator.randrange(25)}" for stem in stems) + f" ticket{seed}x{number}"
        rows.append(Ticket(text, topic, other if generator.random() < chance_of_error(topic, score) else topic, score))
    return rows


class Desk(Project):
    """A project of tickets. `tickets` has them by the ID of their task."""

    def __init__(self, site, rows: list[Ticket], model: str | None = "m", **settings):
        super().__init__(site, **{"labels": TOPICS} | settings)
        # The secret decides which tasks are drawn.
        site.sql(f"UPDATE project SET gold_secret = 1 WHERE id = {self.id}")
        self.tickets: dict[int, Ticket] = {}
        self.load(rows, model)

    def load(self, rows: list[Ticket], model: str | None = "m") -> None:
        table = [
            {"id": row.text, "text": row.text}
            | ({"group": row.group} if row.group else {})
            | ({"prediction": self.answer(row.guess), "score": row.score, "model": model} if model else {})
            for row in rows
        ]
        self.send(table, f"tickets-{len(self.tickets)}")
        first = self.call("GET", f"task-search?limit=1&q={rows[0].text.split()[-1]}")
        self.tickets |= dict(enumerate(rows, first["tasks"][0]["id"]))

    def answer(self, topic: str):
        return topic

    @property
    def sample(self) -> dict:
        return self.call("GET", "sample")["sample"]

    def serve(self, count: int, name: str = "ann") -> list[dict]:
        """Answers the next tasks, and returns them as they were served."""
        client, tasks = self.client(name), []
        while len(tasks) < count and (served := client.call("POST", f"/api/v1/projects/{self.id}/assignments")):
            tasks.append(served["task"])
            answer = {"answer": self.answer(self.tickets[served["task"]["id"]].truth)}
            client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", answer)
        return tasks

    def label(self, tasks, topic=lambda ticket: ticket.truth) -> None:
        rows = [{"task": task, "annotator": "ben", "label": self.answer(topic(self.tickets[task]))} for task in tasks]
        self.send(rows, "answers", {"as": "annotations"})

    def complete_sample(self, topic=lambda ticket: ticket.truth) -> list[int]:
        """Labels the rest of the sample, and returns those tasks."""
        tasks = []
        while undecided := self.sample["undecided"]:
            self.label(undecided, topic)
            tasks += undecided
        return tasks

    def report(self) -> dict:
        return self.call("GET", "model/report")["models"][0]

    def offer(self, budget: float = 0.05, model: str = "m", **options) -> dict:
        return self.call("POST", "offers", {"model": model, "budget": budget} | options)

    def accept(self, offer: dict, **options) -> dict:
        return self.call("POST", f"offers/{offer['id']}/acceptances", options)

    def trained(self) -> dict:
        wait_for(lambda: not self.call("GET", "classifier")["classifier"]["is_training"], "the training to end")
        return self.call("GET", "classifier")["classifier"]


def reference_threshold(sample: list[Ticket], share: float, risk: float) -> float:
    """Allows as many errors as SciPy's Clopper-Pearson bound does, and takes what scores above the next one."""
    size = len(sample)
    allowed = max(count for count in range(size) if beta.ppf(1 - risk, count + 1, size - count) <= share)
    errors = sorted((ticket.score for ticket in sample if ticket.is_wrong), reverse=True)
    return math.nextafter(errors[allowed], 2) if allowed < len(errors) else 0
