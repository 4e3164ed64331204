"""Changing a project's settings and labels."""

from support.histories import forms
from support.histories.history import MANAGERS, History
from support.histories.steps import step


def random_settings(history: History) -> dict:
    """The settings that can change at any time."""
    pick = history.pick
    return {
        "policy": pick(["1/1", "2/2", "2/2", "2/3", "2/3", "2/4", "3/4"]),
        "adjudication": {"experts": pick([1, 1, 2])},
        "dispatch": {
            "order": pick(["sequential", "random", "entropy"]), "seed": pick([1, 2]),
            "own_uploads": history.chance(0.7), "prefill": history.chance(0.7), "holdout": pick([0, 0, 0.3]),
        },
        "gold": {
            "rate": pick([0, 0.2, 0.4]), "feedback": history.chance(0.4), "min_accuracy": pick([None, 0.5]),
            "min_answers": 2,
        },
    }


@step(6)
def update_project(history: History):
    patch = dict(history.some(random_settings(history).items(), 2))
    history.call(history.member(*MANAGERS), "update_project", patch)


@step(7)
def change_labels(history: History):
    if not history.state.labels and history.chance(0.9):
        return
    labels = history.state.labels or ["none"]
    changes = [
        {"action": "add", "labels": [history.name("label")]},
        {"action": "reorder", "labels": history.random.sample(labels, len(labels))},
        {"action": "rename", "labels": [history.pick(labels)], "to": history.name("label")},
        {"action": "restore", "labels": history.model.retired[-1:] or ["none"]},
    ]
    if len(labels) > 2:
        merged = history.random.sample(labels, 2)
        changes += [{"action": "retire", "labels": merged[:1]}] * 2
        changes += [{"action": "merge", "labels": merged, "to": history.pick([merged[0], history.name("label")])}]
    question = {"question": forms.names(history.state.form)[0]} if history.state.form else {}
    manager = history.member(*MANAGERS)
    history.call(manager, "change_labels", history.pick(changes) | question | {"confirm": history.chance(0.9)})


@step(0.5)
def set_transcription_aids(history: History):
    aids = {"glossary": [history.name("term")], "speaker_tags": [], "tags": [], "suggests_settled_words": True}
    history.call(history.member(*MANAGERS), "set_transcription_aids", aids)
