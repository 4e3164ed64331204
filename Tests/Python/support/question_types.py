"""Every type of question, with random true answers and the errors of substance that can be planted in them."""

import io
import random
from collections.abc import Callable
from dataclasses import dataclass, field

import numpy
import soundfile

from support.agent_runs import RUN, delivery

COLOURS = ["red", "green", "blue", "grey"]
LEAVES = ["Warm/Red", "Warm/Orange", "Cold/Blue", "Cold/Green"]
WORDS = 8
SECONDS = 8
TEXT = [{"name": "text"}]
REPLIES = [*TEXT, {"name": "replies", "list": True}]
AUDIO = [{"name": "audio", "type": "audio"}]


@dataclass
class QuestionType:
    """The last of `questions` is the one under test, and is called `q`."""

    questions: list[dict]
    truth: Callable[[random.Random], object]
    errors: list[Callable]
    # The formats that take the question, besides those that take every form.
    formats: str = ""
    # What `quorum consensus` must be told about its votes.
    voting: str = ""
    fields: list[dict] = field(default_factory=lambda: TEXT)
    # The answers to the questions before it.
    given: dict = field(default_factory=dict)

    @property
    def settings(self) -> dict:
        return self.questions[-1]

    def row(self, number: int) -> dict:
        chance = random.Random(number)
        values = {"text": words(chance), "replies": [words(chance) for _ in range(4)], "a": words(chance),
                  "b": words(chance), "audio": f"{number}.wav", "run": delivery(words(chance))}
        return {each["name"]: values[each["name"]] for each in self.fields}

    def files(self, count: int) -> dict[str, bytes] | None:
        return {f"{number}.wav": noise(number) for number in range(count)} if self.fields == AUDIO else None


def words(chance: random.Random) -> str:
    """Each has five letters, so word n starts at 6 n."""
    return " ".join("".join(chance.choices("aeioulmnrst", k=5)) for _ in range(WORDS))


def noise(seed: int) -> bytes:
    file = io.BytesIO()
    soundfile.write(file, numpy.random.default_rng(seed).normal(0, 0.1, 8000 * SECONDS), 8000, format="WAV")
    return file.getvalue()


def ask(kind: str, **settings) -> list[dict]:
    return [{"name": "q", "kind": kind} | settings]


def following(choices: list) -> Callable:
    return lambda value: choices[(choices.index(value) + 1) % len(choices)]


def span(word: int, label: str) -> dict:
    return {"start": 6 * word, "end": 6 * word + 5, "label": label}


def spans(chance: random.Random) -> list[dict]:
    """The last word is never marked."""
    return [span(word, chance.choice(COLOURS)) for word in sorted(chance.sample(range(WORDS - 1), 5))]


def segments(track: str, names: list[str]) -> Callable:
    """One long segment and a short one on another track, so that losing that one leaves a close resemblance."""

    def truth(chance: random.Random) -> list[dict]:
        end = chance.randrange(4500, 5500, 10)
        return [{"start": 0, "end": end, track: names[0]}, {"start": end + 200, "end": end + 900, track: names[1]}]

    return truth


def segment_errors(track: str) -> list[Callable]:
    return [
        without_last, lambda both: [both[0], both[1] | {track: both[0][track]}],
        lambda both: [*both, both[0] | {"start": 7400, "end": 7900}],
        lambda both: [both[0] | {"start": 900}, both[1]]]


def links(chance: random.Random) -> list[dict]:
    return [{"from": start, "to": start + 1, "label": chance.choice(COLOURS)} for start in range(4)]


def without_last(parts: list) -> list:
    return parts[:-1]


def relabeled(parts: list[dict]) -> list[dict]:
    return [*parts[:-1], parts[-1] | {"label": following(COLOURS)(parts[-1]["label"])}]


def subset(choices: list) -> Callable:
    """The last choice is never in it."""
    return lambda chance: sorted(chance.sample(choices[:-1], 2))


def set_errors(choices: list) -> list[Callable]:
    return [without_last, lambda chosen: sorted([*chosen, choices[-1]])]


TEXT_ERRORS = [lambda text: text[6:], lambda text: text + " extra", lambda text: "other" + text[5:]]
SPEECH_FORMATS = "nemo nemo-tarred kaldi ljspeech common-voice lhotse-shar srt webvtt textgrid eaf ctm"
SEGMENT_FORMATS = "rttm lhotse-shar srt webvtt textgrid eaf"
POSITIONS = [0, 1, 2, 3]

TYPES = {
    "classification": QuestionType(
        ask("classification", labels=COLOURS),
        lambda chance: chance.choice(COLOURS),
        [following(COLOURS)],
        "sklearn chat",
    ),
    "tree": QuestionType(
        ask("classification", labels=LEAVES, match="path"),
        lambda chance: chance.choice(LEAVES),
        [following(LEAVES), lambda path: path.partition("/")[0]],
        "sklearn chat",
        "--match path",
    ),
    "option": QuestionType(
        ask("classification", options="replies"),
        lambda chance: chance.choice(POSITIONS),
        [following(POSITIONS)],
        "chat",
        "--kind classification",
        REPLIES,
    ),
    "multilabel": QuestionType(ask("multilabel", labels=COLOURS), subset(COLOURS), set_errors(COLOURS), "sklearn chat"),
    "options": QuestionType(
        ask("multilabel", options="replies"), subset(POSITIONS), set_errors(POSITIONS), "chat", fields=REPLIES
    ),
    "rating": QuestionType(
        ask("rating", tolerance=0),
        lambda chance: chance.randint(1, 5),
        [lambda rating: rating % 5 + 1],
        "sklearn chat",
        "--kind rating",
    ),
    "opinion": QuestionType(
        ask("rating", tolerance=4),
        lambda chance: chance.randint(1, 5),
        [lambda rating: (rating + 1) % 5 + 1],
        "sklearn chat",
        "--kind rating",
    ),
    "span": QuestionType(
        ask("span", labels=COLOURS, title="Which words are colours?"),
        spans,
        [without_last, relabeled, lambda all: [*all, span(WORDS - 1, "red")]],
        "conll chat squad",
    ),
    "pairwise": QuestionType(
        ask("pairwise", options=["a", "b"]),
        lambda chance: chance.choice("ab"),
        [following(["a", "b"]), lambda _: "tie"],
        "sklearn chat preference",
        fields=[*TEXT, {"name": "a"}, {"name": "b"}],
    ),
    "ranking": QuestionType(
        ask("ranking", options="replies"),
        lambda chance: [[each] for each in chance.sample(POSITIONS, 4)],
        [lambda order: [order[1], order[0], *order[2:]], lambda order: [sorted(order[0] + order[1]), *order[2:]]],
        "chat preference",
        "--method copeland",
        REPLIES,
    ),
    "relations": QuestionType(
        [{"name": "names", "kind": "span", "labels": ["name"]}, *ask("relations", on="names", labels=COLOURS)],
        links,
        [without_last, relabeled, lambda all: [*all, {"from": 4, "to": 0, "label": "red"}]],
        given={"names": [span(word, "name") for word in range(5)]},
    ),
    "each": QuestionType(
        ask("classification", labels=COLOURS, each="replies"),
        lambda chance: chance.choices(COLOURS, k=4),
        [lambda all: [following(COLOURS)(all[0]), *all[1:]]],
        voting="--kind each",
        fields=REPLIES,
    ),
    "calls": QuestionType(
        ask("classification", labels=COLOURS, each="run", calls=True),
        lambda chance: chance.choices(COLOURS, k=4),
        [lambda all: [*all[:-1], following(COLOURS)(all[-1])]],
        voting="--kind each",
        fields=RUN,
    ),
    "short text": QuestionType(ask("text", match="answer"), words, TEXT_ERRORS, "chat", "--method rover"),
    "edited text": QuestionType(
        ask("text", match="word", prefill="text"), words, TEXT_ERRORS, "chat preference", "--method rover"
    ),
    "transcription": QuestionType(ask("transcription"), words, TEXT_ERRORS, SPEECH_FORMATS, "--method rover", AUDIO),
    "speakers": QuestionType(
        ask("segments"), segments("speaker", ["S1", "S2"]), segment_errors("speaker"), SEGMENT_FORMATS, fields=AUDIO
    ),
    "events": QuestionType(
        ask("segments", labels=COLOURS),
        segments("label", COLOURS),
        segment_errors("label"),
        SEGMENT_FORMATS + " audioset",
        fields=AUDIO,
    ),
}
# A verified text is right if a quorum accepts it, and a comment has no vote, so neither has a truth to compare with.
UNSCORED_MATCHES = {"verify", "none"}
