"""What the quorum made of the answers, beside what was really said."""

import collections

import jiwer

from labeling import Ears
from people import NOTHING
from quorum_client import Consensus, Task
from text import normalised


def truth(ears: Ears, task: Task) -> str:
    return normalised(" ".join(ears.words(task["id"])) or NOTHING)


def show(tasks: list[Task], ears: Ears, most: int) -> None:
    """Prints counts, cost and accuracy, and a task of each kind with its votes."""
    settled = [task for task in tasks if task["state"] == "settled"]
    contested = [task for task in tasks if task["state"] == "contested"]
    answers = sum(len(task["annotations"]) for task in tasks)
    right = [task for task in settled if normalised(_consensus(task)["label"]) == truth(ears, task)]
    single = [normalised(vote["answer"]) == truth(ears, task) for task in tasks for vote in task["annotations"]]
    counts = collections.Counter(len(task["annotations"]) for task in tasks)

    print(f"      {len(settled)} settled, {len(contested)} contested of {len(tasks)} tasks")
    print(
        f"      {answers / len(tasks):.2f} answers a task on average; asking everyone would take {most} "
        f"({100 - 100 * answers / len(tasks) / most:.0f} % saved)"
    )
    print("      answers a task: " + ", ".join(f"{count}: {counts[count]}" for count in sorted(counts)))
    print(
        f"      {len(right)} of {len(settled)} labels are what was said ({100 * len(right) / len(settled):.1f} %); "
        f"of single answers {100 * sum(single) / len(single):.1f} % are"
    )
    for task in _examples(settled, contested, right):
        _show_votes(task, ears)


def show_word_errors(tasks: list[Task], ears: Ears, drafts: dict[int, str]) -> None:
    """Prints the word error rate of the drafts, and of the labels that people made with and without them."""
    labels = {task["id"]: _consensus(task)["label"] for task in tasks if task["state"] == "settled"}
    said = {task["id"]: truth(ears, task) for task in tasks}
    rows = {
        "before people: the model's drafts": drafts,
        "after people: labels from those drafts": {task: labels[task] for task in labels if task in drafts},
        "labels typed without a draft": {task: labels[task] for task in labels if task not in drafts},
    }
    for title, texts in rows.items():
        if texts:
            counts = jiwer.process_words([said[task] for task in texts], [normalised(text) for text in texts.values()])
            errors = counts.substitutions + counts.deletions + counts.insertions
            words = counts.substitutions + counts.deletions + counts.hits
            print(f"      {title:40}{100 * counts.wer:5.1f} %  ({errors} of {words} words, {len(texts)} tasks)")
    if len(labels) < len(tasks):
        print(f"      without a label, waiting for an expert: {len(tasks) - len(labels)} of {len(tasks)} tasks")
    for task in [task for task in labels if task in drafts and normalised(drafts[task]) != said[task]][:2]:
        print(f"      said: {said[task]}\n         draft: {drafts[task]}\n         label: {labels[task]}")


def _consensus(task: Task) -> Consensus:
    """That of a settled task, which has one."""
    assert task["consensus"]
    return task["consensus"]


def _examples(settled: list[Task], contested: list[Task], right: list[Task]) -> list[Task]:
    """A unanimous task, the most disputed one that settled rightly, one that settled wrongly, a contested one."""
    rightly = {task["id"] for task in right}
    wrong = [task for task in settled if task["id"] not in rightly]
    unanimous = [task for task in right if _consensus(task)["agreement"] == 1]
    disputed = sorted(right, key=lambda task: _consensus(task)["agreement"])
    return unanimous[:1] + disputed[:1] + wrong[:1] + contested[:1]


def _show_votes(task: Task, ears: Ears) -> None:
    chunk = task["chunk"]
    consensus = task["consensus"]
    outcome = f'"{consensus["label"]}" by {consensus["support"]} of {consensus["votes"]}' if consensus else "no quorum"
    said = truth(ears, task)
    print(f"      {chunk['filename']} {chunk['start']:.2f}-{chunk['end']:.2f} s, said: {said} -> {outcome}")
    votes = ", ".join(f'{vote["annotator"]} "{vote["answer"]}"' for vote in task["annotations"])
    print(f"         {votes}")
