"""The answers that active learning and an error budget save on Banking77, through the API, with a simulated annotator.

    active_learning.py [--clones FOLDER] [--seeds 3]

Chosen labels are compared with random ones by training scikit-learn's logistic regression on each, and scoring it on
the dataset's own test split.
"""

import argparse
import random
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import numpy
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression

from common import ROOT, report, require_binary
from labeling import PORT, Server
from planted_faults.public import PublicDataset

sys.path.insert(0, str(ROOT / "clients" / "python"))
sys.path.insert(0, str(ROOT / "examples"))

from simulate_labeling import Simulation

from quorum_client import Client

# Casanueva et al. 2020, CC BY 4.0.
BANKING = PublicDataset(
    "banking77",
    "PolyAI-LDN/task-specific-datasets",
    "57ec275d8078af65b7731c2a98be812d844a6d6b",
    "banking_data/train.csv",
    "text",
    ["category"],
)
CLONES = ROOT / ".build/public-datasets"
POOL = 6000
RANDOM_LABELS = 2000
SIZES = [1250, 1400, 1550, 1650, 1800, 2000]
BUDGET = 0.05


class Judge:
    """Scores a set of labeled texts by the classifier that it trains."""

    def __init__(self, truth: dict[str, str], test: dict[str, str]) -> None:
        self.truth, self.labels = truth, list(test.values())
        self.words = TfidfVectorizer(ngram_range=(1, 2), min_df=2, sublinear_tf=True).fit(truth)
        self.test = self.words.transform(test)

    def accuracy(self, texts: list[str]) -> float:
        model = LogisticRegression(C=20, tol=1e-3).fit(
            self.words.transform(texts), [self.truth[text] for text in texts]
        )
        return float(model.score(self.test, self.labels))


@contextmanager
def lead_of_a_new_server() -> Iterator[Client]:
    require_binary()
    with tempfile.TemporaryDirectory() as folder, Server(Path(folder), []):
        token = (Path(folder) / "setup-token").read_text().strip()
        yield Client(f"http://127.0.0.1:{PORT}", progress=False).set_up(token, "lead", "long enough")


def simulate(client: Client, truth: dict[str, str], seed: int) -> tuple[list[str], list[object]]:
    """Returns the texts that the model chose, in order, and the figures of a project that stops after 2,000 of them."""
    run = Simulation(client, f"Banking77 {seed}", truth)
    client.api.start_classifier(run.project, {"features": "words"})
    run.complete_sample()
    sample = len(run.answered)
    run.answer(SIZES[-1])
    offer, errors = run.accept(BUDGET)
    remaining = len(truth) - len(run.answered)
    spent = len(truth) - offer["tasks"]
    figures = [
        seed,
        sample,
        offer["tasks"],
        offer["tasks"] / remaining,
        errors,
        offer["max_errors"],
        spent,
        spent / len(truth),
    ]
    return run.answered[sample:], figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clones", type=Path, default=CLONES)
    parser.add_argument("--seeds", type=int, default=3)
    options = parser.parse_args()
    train, test = (
        {row["text"].strip(): row["category"] for row in dataset.rows(options.clones)}
        for dataset in (BANKING, replace(BANKING, path="banking_data/test.csv"))
    )
    chosen, baseline, projects = [], [], []
    with lead_of_a_new_server() as client:
        for seed in range(options.seeds):
            generator = random.Random(seed)
            # Sorted by label, as the published file is.
            truth = dict(sorted(generator.sample(list(train.items()), POOL), key=lambda item: item[1]))
            texts, figures = simulate(client, truth, seed)
            judge = Judge(truth, test)
            chosen.append([judge.accuracy(texts[:size]) for size in SIZES])
            baseline += [judge.accuracy(generator.sample(list(truth), RANDOM_LABELS)) for _ in range(2)]
            projects.append(figures)
    curve, target = numpy.mean(chosen, axis=0), numpy.mean(baseline)
    rows = [[f"{size} chosen", 100 * accuracy] for size, accuracy in zip(SIZES, curve, strict=True)]
    report("Accuracy of scikit-learn's classifier", ["labels", "%"], [*rows, [f"{RANDOM_LABELS} random", 100 * target]])
    needed = numpy.interp(target, numpy.maximum.accumulate(curve), SIZES, right=numpy.inf)
    print(f"\nAt most {needed:.0f} chosen labels match {RANDOM_LABELS} random ones.")
    header = ["seed", "sample", "by the model", "of the remaining", "wrong", "bound", "all answers", f"of {POOL}"]
    report(f"A budget of {BUDGET:.0%} after {SIZES[-1]} chosen labels; people label the rest", header, projects)


if __name__ == "__main__":
    main()
