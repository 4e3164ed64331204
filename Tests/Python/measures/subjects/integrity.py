"""Planted faults for the checks of integrity and of labels."""

import datetime
from random import Random

from support.planted import completions
from support.shapes import examples, save, split_options
from support.sound_datasets import customer, words
from support.subject_case import Case


def saved(rows, *options):
    return lambda folder: [save(rows(), folder / "data.jsonl"), *options]


def changed(rows, positions, **cells):
    return [row | cells if position in positions else row for position, row in enumerate(rows)]


def customers(count=400, seed=1):
    random = Random(seed)
    scored = (customer(random) for _ in range(count))
    return [
        {"age": row["age"], "fee": float(row["fee"]), "visits": row["visits"], "town": row["town"],
         "outcome": "left" if score > 0.3 else "stayed"}
        for row, score in scored
    ]


def garbled_late():
    """The damage lies beyond the length of a quote."""
    random = Random(1)
    rows = [{"text": " ".join(words(random, 70, 80)) + "."} for _ in range(60)]
    return changed(rows, [7], text=rows[7]["text"] + " It was a cafÃ© by the sea.")


def lettered_choices():
    rows = [row | {"answer": "ABCD"[row["answer"]]} for row in examples("choices", 40, 1)]
    return changed(rows, [7], answer="G")


def odd_batch():
    rows = customers(1000)
    return [row | {"fee": round(10 * row["fee"], 2)} if 600 <= index < 750 else row for index, row in enumerate(rows)]


def stuck_sensor():
    random, start = Random(1), datetime.date(2024, 1, 1)
    rows = [{"date": str(start + datetime.timedelta(day)), "heat": round(random.gauss(20, 2), 1)} for day in range(300)]
    return changed(rows, range(100, 140), heat=33.3)


def conflicting_labels():
    rows = examples("text", 60, 1)
    return changed(rows, [3], label="urgent") + [rows[3] | {"label": "routine"}]


def shifted_completions():
    rows = completions(400)
    return rows[:200] + [rows[row] | {"completion": rows[row + 1]["completion"]} for row in range(200, 399)]


def swapped_classes(folder):
    other = {"left": "stayed", "stayed": "left"}
    test = [row | {"outcome": other[row["outcome"]]} for row in customers(200, seed=2)]
    return [*split_options(folder, customers(600), test), "--label", "outcome"]


def contradicted_labels():
    rows = 50 * [
        {"label": "heron", "prob_heron": 0.95, "prob_stork": 0.05},
        {"label": "stork", "prob_heron": 0.05, "prob_stork": 0.95},
    ]
    return changed(rows, range(0, 40, 2), label="stork")


def votes(accuracies):
    def rows():
        random = Random(1)
        truths = random.choices("abc", k=150)
        return [
            {"task": task, "worker": worker, "label": truth if random.random() < accuracy else random.choice("abc")}
            for task, truth in enumerate(truths) for worker, accuracy in accuracies.items()
        ]

    return saved(rows)


def answered(text):
    return saved(lambda: changed(completions(400), range(3, 400, 12), completion=text))


CASES = [
    Case("integrity.values", saved(garbled_late), "Ã©", "defect"),
    Case("integrity.values", saved(lambda: changed(customers(), [5, 9], town="ASH")), "ASH", "observation"),
    Case("integrity.numbers", saved(lambda: changed(customers(), range(10), age=-999)), "-999", "defect"),
    Case("integrity.outliers", saved(lambda: changed(customers(), [7], fee=31415.9)), "31415.9", "observation"),
    Case("integrity.examples", saved(lettered_choices), "'G'", "defect"),
    Case("integrity.texts", answered("I am sorry, but I cannot help with this request."), "I am sorry", "defect"),
    Case("integrity.minority", answered("[deleted]"), "[deleted]", "defect"),
    Case("integrity.blocks", saved(odd_batch, "--label", "outcome"), "fee", "defect"),
    Case("integrity.series", saved(stuck_sensor), "33.3", "observation"),
    Case("labels.conflicts", saved(conflicting_labels), "urgent", "defect"),
    Case("labels.alignment", saved(shifted_completions), "completion", "defect"),
    Case("labels.baseline", swapped_classes, "stayed", "defect"),
    Case("labels.errors", saved(contradicted_labels), "heron", "observation"),
    Case("labels.agreement", votes({"w1": 0.1, "w2": 0.1, "w3": 0.1}), "150", "defect"),
    Case("labels.workers", votes({"w1": 0.95, "w2": 0.95, "w3": 0.95, "clicker": 0}), "clicker", "observation"),
]
