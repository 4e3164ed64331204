"""What differs between the kinds of task: settings, content and answers."""

import json
import random
import string

from support.histories import forms

# The match rule that votes on parts of an answer, for the kinds that have one.
KINDS = {
    "classification": None, "transcription": "word", "multilabel": "label", "rating": "median", "span": "overlap",
    "pairwise": None, "form": None,
}
WITH_LABELS = {"classification", "multilabel", "span"}
WITH_RECORDINGS = {"classification", "transcription", "multilabel", "rating"}
TRANSCRIPTS = ["red green blue", "red green", "red white blue", "cats sleep"]
# Similar texts make groups, and every span fits into each of them.
TEXTS = ["The parcel arrived on time", "Nobody answered the telephone", "It rained for the whole week"]


def item(kind: str, number: int) -> dict:
    """Every other text has no near duplicates, so that nothing may move its group to another split."""
    chance = random.Random(number)
    words = " ".join("".join(chance.choices(string.ascii_lowercase, k=5)) for _ in range(5))
    text = f"{TEXTS[number % len(TEXTS)] if number % 2 else words} {number}."
    return {"text": text} | ({"a": "Yes.", "b": "No."} if kind == "pairwise" else {})


def has_near_duplicates(text: str | None) -> bool:
    return any(common in (text or "") for common in TEXTS)


def answer(kind: str, labels: list[str], number: int, form: dict | None) -> str:
    """One of a few answers, as the API takes it. Consecutive numbers give different ones."""
    match kind:
        case "classification":
            return labels[number % len(labels)]
        case "transcription":
            return TRANSCRIPTS[number % len(TRANSCRIPTS)]
        case "multilabel":
            return json.dumps([label for place, label in enumerate(labels) if number >> place & 1])
        case "rating":
            return str(1 + number % 5)
        case "span":
            return json.dumps([{"start": 0, "end": 3 + number % 4, "label": labels[number % len(labels)]}])
        case "pairwise":
            return ["a", "b", "tie"][number % 3]
        case "form":
            return forms.answer(form, labels, number)


def labels_in(kind: str, text: str) -> set[str]:
    """The project's labels that an answer uses."""
    match kind:
        case "classification":
            return {text}
        case "multilabel":
            return set(json.loads(text))
        case "span":
            return {span["label"] for span in json.loads(text)}
        case "form":
            return forms.labels_in(text)
    return set()


def meaning(kind: str, text: str, current_name):
    """A value that is equal for equal answers, however they are written and whatever their labels were called."""
    match kind:
        case "classification":
            return current_name(text)
        case "multilabel":
            return frozenset(map(current_name, json.loads(text)))
        case "span":
            return frozenset((span["start"], span["end"], current_name(span["label"])) for span in json.loads(text))
        case "form":
            return forms.meaning(text, current_name)
    return text


def chat_answer(kind: str, fields: list[str], text: str) -> str:
    """An answer as a chat model gives it."""
    if kind == "form":
        return json.dumps({name: json.loads(text).get(name) if name != "marks" else [] for name in fields})
    [field] = fields
    value = [] if kind == "span" else json.loads(text) if kind in ("multilabel", "rating") else text
    return json.dumps({field: value})
