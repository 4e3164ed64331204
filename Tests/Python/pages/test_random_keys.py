"""Seeded random keys answer every shape on every screen, and what is stored must be what the screen showed.

On the way, no key that scrolls may change the answer, and a text field must get every character that is typed into it.
"""

import json
import random
from itertools import product

import pytest

from support.browser import log_in
from support.desk import Team
from support.forms import FormTeam
from support.question_types import LEAVES, TYPES, noise
from support.run_size import quick_or_whole
from support.server import wait_for
from support.shown_answers import WATCH_CANVASES, Sight

SCREENS = ["labeling", "contested", "spot check", "similar tasks", "dialog of Tasks"]
PLAIN = ["classification", "multilabel", "rating", "span", "pairwise", "transcription"]
# An opinion has the input of a rating, and is never contested.
SHAPES = [name for name in TYPES if name != "opinion"] + [f"plain {name}" for name in PLAIN]
SAMPLE = [
    ("labeling", "pairwise", 1), ("contested", "span", 1), ("spot check", "ranking", 1),
    ("similar tasks", "plain multilabel", 1), ("dialog of Tasks", "short text", 1), ("labeling", "calls", 1)]
# Their small errors still leave a result.
OPPOSITES = {"tree": [lambda path: LEAVES[LEAVES.index(path) - 2]], "ranking": [lambda order: order[::-1]]}
COMMENT = {"name": "comment", "kind": "text", "match": "none", "optional": True}

SCROLLING = ["Space", "Shift+Space", "ArrowDown", "ArrowUp", "PageDown", "PageUp"]
ANSWERING = [*"1122334", "0", *"aabc", "/", "ArrowRight", "Alt+n"]
CORRECTING = ["ArrowLeft", "Shift+ArrowRight", "Delete", "Control+z", "Alt+b"]
OWN_KEYS = {
    "ranking": ["Shift+ArrowDown", "Shift+ArrowUp", "="],
    "calls": ["Alt+u"],
    "span": ["ArrowRight"] * 4,
    "relations": ["ArrowRight"] * 6,
    "segments": ["i", "o", "o", *["Shift+ArrowRight"] * 6],
}
TYPING = [*"abce120/'?", "Space", "ArrowLeft", "Escape", "Escape"]
SEARCHING = ["e", "Backspace", "Backspace", "Backspace"]
SUBMITTING = ["Enter", "Control+Enter"]
FREE_STEPS, MAX_STEPS = 40, 200

# The pages call `fetch` before the next key can arrive, so the test need not wait to know that nothing was sent.
WATCH_REQUESTS = r"""{
  const send = fetch;
  fetch = (address, options) => {
    window.hasSent ||= options?.method === "POST" && /\/(adjudication|spot-check|acts|task-actions)$/.test(address);
    return send(address, options);
  };
}"""
STATE = """(task) => {
  const field = document.activeElement;
  return {
    is_submitted: window.hasSent || !document.querySelector(`#answer-form[data-task='${task}']:not([hidden])`),
    field: field.matches("textarea") && [field.value, field.selectionStart, field.selectionEnd],
    is_searching: field.matches("input.input") && field.value !== "",
  };
}"""


class Project(FormTeam):
    """Two tasks with the same text, which two equal answers settle. A form also has a comment."""

    def __init__(self, site, shape: str):
        self.type = TYPES[shape.removeprefix("plain ")]
        self.errors = OPPOSITES.get(shape, self.type.errors)
        self.question, self.is_plain = self.type.settings, shape.startswith("plain ")
        if self.is_plain:
            settings = {"kind": self.question["kind"], "labels": self.question.get("labels", [])}
            Team.__init__(self, site, ["ann"], 0, "2/2", **settings)
        else:
            super().__init__(site, [*self.type.questions, COMMENT], (), self.type.fields, "2/2")
        if self.is_plain and self.type.files(1):
            site.upload_speech(self.project)
        elif self.type.files(1):
            rows = "".join(json.dumps(self.type.row(number)) + "\n" for number in range(2))
            self.upload({"0.wav": noise(0), "1.wav": noise(1), "metadata.jsonl": rows})
        else:
            self.import_rows([self.type.row(0) | {"id": number} for number in range(2)])

    def add_votes(self, *values) -> None:
        answers = [{"label": value} if self.is_plain else self.type.given | {"q": value} for value in values]
        self.import_rows([
            {"task": task["id"], "annotator": f"reader {number}"} | answer
            for task in self.tasks()[:2] for number, answer in enumerate(answers)], "&as=annotations")

    def prepare(self, screen: str, chance: random.Random) -> tuple[str, str]:
        """Gives the tasks the votes that bring them to this screen. Returns who works there, and its address."""
        truth = self.type.truth(chance)
        if screen == "labeling":
            return "ann", f"/annotate/{self.id}"
        if screen == "spot check":
            self.add_votes(truth, truth)
            self.call("lead", "PUT", f"{self.path}/spot-checks/share", {"share": 1})
            return "lead", f"{self.path}/review?show=spot-checks&check={self.tasks()[0]['id']}"
        if screen == "similar tasks":
            self.add_votes(truth)
            self.call("lead", "POST", f"{self.path}/groups", {"basis": "answer"})
            [entry] = self.call("lead", "GET", f"{self.path}/groups")["groups"]
            return "lead", f"{self.path}/review?show=similar&group={entry['group']['id']}"
        self.add_votes(truth, chance.choice(self.errors)(truth))
        return "lead", f"{self.path}/review?show=contested" if screen == "contested" else f"{self.path}/tasks#review"

    def stored(self, screen: str, task_id: int) -> tuple[dict, str] | None:
        """The task's answers by question, and the comment or note that came with them, once they have arrived."""
        if screen == "spot check" and self.call("lead", "GET", f"{self.path}/spot-checks")["total"] is None:
            return None
        task = self.call("lead", "GET", f"/tasks/{task_id}")
        if screen == "labeling":
            return task["annotations"] and self._read(task["annotations"][0]["answer"], None)
        decisions = self.call("lead", "GET", f"{self.path}/adjudications")["adjudications"]
        return task["consensus"] and self._read(task["consensus"]["label"], decisions[0]["note"] if decisions else "")

    def _read(self, stored: str, note: str | None) -> tuple[dict, str]:
        is_json = self.question["kind"] in ("multilabel", "rating", "span")
        answers = {"q": json.loads(stored) if is_json else stored} if self.is_plain else json.loads(stored)
        return answers, answers.get("comment", "") if note is None else note


def next_key(chance: random.Random, state: dict, question: dict, step: int) -> str:
    """The first steps edit freely, and the later ones lead to the end."""
    if state["is_searching"]:
        return chance.choice(SEARCHING)
    if state["field"]:
        return chance.choice(TYPING + (SUBMITTING if step >= FREE_STEPS else []))
    others = SCROLLING + CORRECTING if step < FREE_STEPS else SUBMITTING
    own = OWN_KEYS.get("calls" if question.get("calls") else question["kind"], [])
    return chance.choice(ANSWERING + own + others)


def press_until_submitted(page, chance: random.Random, project: Project, shown: int, chunk: dict) -> Sight:
    """Returns what the screen showed before the key that submitted."""

    def answers(sight: Sight) -> list:
        return [sight.answer(question, chunk) for question in project.type.questions]

    state = page.evaluate(STATE, shown)
    for step in range(MAX_STEPS):
        key, field = next_key(chance, state, project.question, step), state["field"]
        print(key, end=" ")
        before = Sight(page) if key in SCROLLING + SUBMITTING or (key.isdigit() and project.is_plain) else None
        page.keyboard.press(key)
        state = page.evaluate(STATE, shown)
        if state["is_submitted"]:
            if key not in SUBMITTING:
                assert key.isdigit() and project.is_plain and "/annotate/" in page.url, "only a whole answer submits"
                before.press(key)
            return before
        character = " " if key == "Space" else key
        if field and len(character) == 1:
            text, start, end = field
            assert state["field"][0] == text[:start] + character + text[end:]
        elif key in SCROLLING:
            assert answers(Sight(page)) == answers(before)
    pytest.fail(f"{MAX_STEPS} keys did not submit: {page.locator('#answer-problem').text_content()}")


def as_shown(question: dict, answers: dict, chunk: dict):
    """A stored answer, as far as the screen can show it."""
    value = answers.get(question["name"], [])
    match question["kind"]:
        case "span":
            return sorted((span["start"], span["end"], span["label"]) for span in value)
        case "multilabel":
            return sorted(value)
        case "ranking":
            return [sorted(tier) for tier in value]
        case "relations":
            words = [chunk["fields"]["text"][span["start"]:span["end"]] for span in answers[question["on"]]]
            return sorted((words[link["from"]], words[link["to"]], link["label"]) for link in value)
        case "segments":
            rows = sorted([each.get("speaker") or each["label"], each["start"], each["end"]] for each in value)
            return [[track, *(pytest.approx(time / 1000, abs=0.02) for time in times)] for track, *times in rows]
    return value


def same_words(value):
    return value.split() if isinstance(value, str) else value


@pytest.mark.slow_variants
@pytest.mark.parametrize("screen, shape, seed", quick_or_whole(SAMPLE, list(product(SCREENS, SHAPES, [1]))))
def test_what_is_stored_is_what_the_screen_showed(site, new_page, screen, shape, seed):
    chance = random.Random(f"{screen} {shape} {seed}")
    project = Project(site, shape)
    person, address = project.prepare(screen, chance)
    page = new_page(site.base, viewport={"width": 1366, "height": 640})
    page.add_init_script(WATCH_CANVASES + WATCH_REQUESTS)
    log_in(page, person, address)
    shown = int(page.locator("#answer-form").get_attribute("data-task"))
    # A group's texts are listed, and none of them is the screen's task.
    task = next(each for each in project.tasks() if shown in (each["id"], 0))

    sight = press_until_submitted(page, chance, project, shown, task["chunk"])

    answers, note = wait_for(lambda: project.stored(screen, task["id"]), "the answer")
    for question in project.type.questions:
        seen = sight.answer(question, task["chunk"])
        assert same_words(seen) == same_words(as_shown(question, answers, task["chunk"]))
    assert sight.note.split() == note.split()
