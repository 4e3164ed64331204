"""What the quorum made of the answers, beside what was really said."""

import jiwer

from labeling import Ears
from people import NOTHING
from quorum_client import Consensus, Task
from stages import note
from text import normalised


def truth(ears: Ears, task: Task) -> str:
    return normalised(" ".join(ears.words(task["id"])) or NOTHING)


def show(tasks: list[Task], ears: Ears, most: int) -> None:
    """Prints counts, cost and accuracy, and the votes on the most disputed task that settled correctly."""
    settled = [task for task in tasks if task["state"] == "settled"]
    right = [task for task in settled if normalised(_consensus(task)["label"]) == truth(ears, task)]
    single = [normalised(vote["answer"]) == truth(ears, task) for task in tasks for vote in task["annotations"]]
    note(
        f"{len(settled)} of {len(tasks)} tasks settled, with {len(single) / len(tasks):.1f} answers each instead of "
        f"{most}; {len(tasks) - len(settled)} left for a reviewer"
    )
    note(
        f"exactly right: {100 * len(right) / len(settled):.0f} % of the labels, "
        f"{100 * sum(single) / len(single):.0f} % of single answers"
    )
    disputed = min(right, key=lambda task: (_consensus(task)["agreement"], len(task["annotations"]), truth(ears, task)))
    for vote in disputed["annotations"]:
        note(f"  {vote['annotator']:8}{vote['answer']}")
    note(f"  {'label':8}{_consensus(disputed)['label']}")


def show_word_errors(tasks: list[Task], ears: Ears, drafts: dict[int, str]) -> None:
    """Prints the word error rate of the suggestions, and of the labels that people made with and without them."""
    labels = {task["id"]: _consensus(task)["label"] for task in tasks if task["state"] == "settled"}
    said = {task["id"]: truth(ears, task) for task in tasks}
    rows = {
        "before people: the model's suggestions": drafts,
        "after people: labels from suggestions": {task: labels[task] for task in labels if task in drafts},
        "labels typed without a suggestion": {task: labels[task] for task in labels if task not in drafts},
    }
    for title, texts in rows.items():
        if texts:
            counts = jiwer.process_words([said[task] for task in texts], [normalised(text) for text in texts.values()])
            errors = counts.substitutions + counts.deletions + counts.insertions
            words = counts.substitutions + counts.deletions + counts.hits
            note(f"{title:40}{100 * counts.wer:5.1f} % word errors ({errors} of {words})")
    for task in [task for task in labels if task in drafts and normalised(drafts[task]) != said[task]][:1]:
        note(f"  {'model':8}{drafts[task]}")
        note(f"  {'label':8}{labels[task]}")


def _consensus(task: Task) -> Consensus:
    """That of a settled task, which has one."""
    assert task["consensus"]
    return task["consensus"]
