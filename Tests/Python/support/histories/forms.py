"""Random forms, and answers to them."""

import json
import random
import string

# The question of a project of one kind. It keeps this name when the project becomes a form.
ONLY_QUESTION = "label"
# The first question of a drawn form. Its labels are renamed, merged and retired.
RELABELED = "animal"
# By name: the settings, and the values that people give. All are matched whole, so that the laws can replay the vote.
QUESTIONS = {
    "size": ({"kind": "rating", "match": "answer"}, [1, 2, 3]),
    "tags": ({"kind": "multilabel", "labels": ["old", "wild"], "match": "answer"}, [[], ["old"], ["old", "wild"]]),
    "marks": (
        {"kind": "span", "labels": ["name"], "match": "answer"},
        [[{"start": 0, "end": end, "label": "name"}] for end in (3, 5)]),
    "sure": ({"kind": "classification", "labels": ["yes", "no"], "each": "marks"}, [["yes"], ["no"]]),
    "sound": ({"kind": "text", "match": "answer"}, ["Woof!", "Miaow", "Yip"]),
    "story": ({"kind": "text", "match": "verify"}, ["It ran.", "It slept."]),
    "remark": ({"kind": "text", "match": "none"}, ["Hard.", "Easy."]),
}


def draw(chance: random.Random) -> dict:
    questions = {RELABELED: {"kind": "classification", "labels": ["cat", "dog", "fox"]}}
    for name, (settings, _) in QUESTIONS.items():
        if chance.random() < 0.35 or "each" in settings and settings["each"] not in questions:
            continue
        conditions = [(RELABELED, ["cat", "dog"]), ("size", ["1", "2"])]
        when = {parent: values for parent, values in conditions if parent in questions and chance.random() < 0.35}
        questions[name] = settings | ({} if "each" in settings else {"when": when, "optional": chance.random() < 0.3})
        if name != "remark" and chance.random() < 0.15:
            questions[name]["agree"] = 1
    return {"fields": [{"name": "text"}], "questions": [{"name": name} | rest for name, rest in questions.items()]}


def draw_addition(chance: random.Random, number: int) -> dict:
    """A question to add. Its name is one of `QUESTIONS`, followed by the number."""
    name = chance.choice(["size", "size", "tags", "sound", "remark"])
    question = QUESTIONS[name][0] | {"name": f"{name}{number}"}
    if is_comment(name):
        return question | {"optional": True}
    earlier_tasks = chance.choice(["ask", "ask", "ask", "blank"])
    return question | {"optional": chance.random() < 0.2, "earlier_tasks": earlier_tasks}


def names(form: dict | None) -> list[str]:
    return [question["name"] for question in form["questions"]] if form else [ONLY_QUESTION]


def retired(form: dict | None) -> set[str]:
    return {question["name"] for question in form["questions"] if question.get("retired")} if form else set()


def added(form: dict | None) -> list[dict]:
    return [question for question in form["questions"] if "earlier_tasks" in question] if form else []


def retirable(form: dict | None) -> list[dict]:
    """The questions after the first on which no other depends."""
    questions = form["questions"][1:] if form else []
    parents = {parent for question in questions for parent in [question.get("each"), *question.get("when", {})]}
    return [question for question in questions if question["name"] not in parents]


def is_comment(name: str) -> bool:
    return name.startswith("remark")


def comment_by(person: int) -> str:
    return f"A comment by user {person}."


def is_asked(question: dict, values: dict) -> bool:
    return ("each" not in question or question["each"] in values) and all(
        str(values.get(parent)) in listed for parent, listed in question.get("when", {}).items())


def answer(
    form: dict, labels: list[str], number: int, questions: set[str] | None = None, draft: str | None = None,
) -> str:
    """Neighbouring numbers agree on some questions.

    It answers the `questions`, by default all that are not retired. Only required values are added to a `draft`.
    """
    questions = questions or set(names(form)) - retired(form)
    values = {names(form)[0]: labels[number // 2 % len(labels)]} | values_in(draft or "{}")
    for question in form["questions"][1:]:
        name = question["name"]
        chance = random.Random(f"{name} {number}")
        if is_asked(question, values) and not (question.get("optional") and (draft or chance.random() < 0.4)):
            values.setdefault(name, chance.choice(QUESTIONS[name.rstrip(string.digits)][1]))
    return json.dumps({name: value for name, value in values.items() if name in questions})


def signed(text: str, person: int) -> str:
    """The answer with comments that name their author."""
    comments = {name: comment_by(person) for name in values_in(text) if is_comment(name)}
    return json.dumps(values_in(text) | comments) if comments else text


def values_in(text: str) -> dict:
    """An answer of any kind, by question and without blanks."""
    values = json.loads(text) if text.startswith("{") else {ONLY_QUESTION: text}
    return {name: value for name, value in values.items() if value is not None}


def voted_in(text: str) -> set[str]:
    return {name for name in values_in(text) if not is_comment(name)}


def covered(stored: str, form: dict | None) -> set[str]:
    """The questions that the author of a stored answer was asked. The original ones are only asked together."""
    mentioned = set(json.loads(stored)) if form else set()
    originals = set(names(form)) - {question["name"] for question in added(form)}
    return mentioned | originals if not mentioned or mentioned & originals else mentioned


def without(questions: set[str], text: str) -> str:
    if not questions:
        return text
    return json.dumps({name: value for name, value in values_in(text).items() if name not in questions})


def labels_in(text: str) -> set[str]:
    return {value for name, value in values_in(text).items() if name in (ONLY_QUESTION, RELABELED)}


def renamed(values: dict, current_name) -> dict:
    return values | {name: current_name(values[name]) for name in values.keys() & {ONLY_QUESTION, RELABELED}}


def meaning(text: str, current_name) -> str:
    """The values that are voted on, under the labels' current names."""
    values = {name: value for name, value in values_in(text).items() if not is_comment(name)}
    return json.dumps(renamed(values, current_name), sort_keys=True)
