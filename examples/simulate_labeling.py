"""Runs Quorum's active learning loop on a table whose labels are known, with a simulated annotator.

The annotator answers with the table's label, at once and without mistakes. See docs/tutorials/active-learning.md.
"""

import argparse
import csv
import io
import os
import time
from pathlib import Path
from typing import Any

from quorum_client import Client


class Simulation:
    """A new project with the texts of `truth`, and an annotator who knows their labels."""

    def __init__(self, client: Client, name: str, truth: dict[str, str]) -> None:
        self.client, self.truth = client, truth
        #: The texts that the annotator has answered, in order.
        self.answered: list[str] = []
        self.project = client.create_project(
            {
                "name": name,
                "kind": "classification",
                "labels": sorted(set(truth.values())),
                "policy": "1/1",
                "guidelines": "A simulated annotator gave these answers, from the labels of an existing dataset.",
            }
        )["id"]
        table = io.StringIO()
        csv.writer(table).writerows([["text"], *([text] for text in truth)])
        client.api.import_file(self.project, table.getvalue().encode(), filename="texts.csv")

    def answer(self, count: int) -> None:
        """Answers the next tasks. It waits for each training, as a person is much slower than the model."""
        for _ in range(count):
            served: Any = self.client.take(self.project)
            if served is None:
                return
            self.answered.append(served["task"]["chunk"]["text"])
            self.client.answer(served, self.truth[self.answered[-1]])
            if len(self.answered) % 10 == 0:
                self.classifier()

    def classifier(self) -> Any:
        while (state := self.client.api.get_classifier(self.project)["classifier"]) and state["is_training"]:
            time.sleep(0.1)
        return state

    def complete_sample(self) -> None:
        sample: Any = self.client.api.draw_sample(self.project, {"comes_first": True})["sample"]
        self.answer(sample["open"])

    def accept(self, budget: float) -> tuple[Any, int]:
        """Lets the model label what the budget allows. Returns the offer, and how many of its labels are wrong."""
        api = self.client.api
        offer = api.create_offer(self.project, {"model": self.classifier()["model"], "budget": budget})
        if offer["tasks"] > 0:
            api.accept_offer(self.project, offer["id"], {})
        tasks: Any = api.iter_tasks(self.project, state="settled")
        return offer, sum(task["consensus"]["label"] != self.truth[task["chunk"]["text"]] for task in tasks)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "table", type=Path, help="a CSV file with a text in the first column and its label in the second"
    )
    parser.add_argument("--url", default="http://127.0.0.1:8080")
    parser.add_argument("--answers", type=int, default=2000, help="answers before the rest of the sample is labeled")
    parser.add_argument("--budget", type=float, default=0.05)
    options = parser.parse_args()
    with options.table.open(newline="", encoding="utf-8-sig") as file:
        truth = {row[0].strip(): row[1] for row in list(csv.reader(file))[1:]}
    client = Client(options.url, os.environ["QUORUM_TOKEN"])
    run = Simulation(client, f"{options.table.stem}, simulated at {time.strftime('%H:%M:%S')}", truth)

    client.api.start_classifier(run.project, {"features": "words"})
    run.answer(options.answers)
    run.complete_sample()
    state = run.classifier()
    if state["model"] is None:
        parser.exit(1, "The model has too few labels to learn from; give more --answers or a longer table.\n")
    for point in state["curve"]:
        print(f"{point['labels']:6} labels: {point['accuracy']['share']['value']:.0%} right on the sample")

    offer, errors = run.accept(options.budget)
    print(f"The simulated annotator gave {len(run.answered)} answers, {offer['sample_size']} of them for the sample.")
    print(f"The model labeled {offer['tasks']} of the {len(truth) - len(run.answered)} open tasks.")
    print(f"At most {offer['max_errors']} of those were promised to be wrong, and {errors} are.")
    version = client.api.freeze_version(run.project, {})
    print(f"Froze {version['name']}; validation and test: {version['test_origin']}.")


if __name__ == "__main__":
    main()
