"""Simulated annotators who answer a project with drafts, more quickly and less carefully when they see one."""

import random
from dataclasses import dataclass, field

from support.cuts import bursts
from support.planning import Project
from support.server import wait_for

WORDS = ["north", "wind", "and", "the", "sun", "were", "disputing", "which", "was", "stronger"]
ONE_TONE_A_CHUNK = {"min": 0.5, "max": 2.5, "pause": 0.2}


@dataclass
class Item:
    truth: str
    draft: str
    score: float
    speaker: str
    # For each annotator: their answer, whether they saw the draft, and the seconds that they worked.
    answers: list[tuple[str, bool, float]] = field(default_factory=list)

    @property
    def is_held_out(self) -> bool:
        return not self.answers[0][1]


def reviews(count: int, seed: int = 1) -> dict[str, Item]:
    """Texts with the drafts of a model that is almost always right above a score of 0.8, and guesses below."""
    generator, items = random.Random(seed), {}
    for number in range(count):
        score = round(generator.uniform(0.5, 1) ** 0.6, 3)
        is_right = generator.random() < (0.998 if score > 0.8 else 0.45)
        truth, other = generator.sample(["good", "bad"], 2)
        items[f"Review {number}"] = Item(truth, truth if is_right else other, score, f"author {number % 3}")
    return items


def import_reviews(project: Project, items: dict[str, Item], model: str = "m1") -> None:
    rows = [
        {"id": text, "text": text, "group": item.speaker, "prediction": item.draft, "score": item.score}
        for text, item in items.items()]
    project.send(rows, "reviews", {"model": model})


def import_speech(project: Project, per_speaker: int) -> dict[str, Item]:
    """Uploads a recording each by two speakers, and imports drafts that understand the second one less well."""
    for extra, (speaker, language) in enumerate([("Ada", "en"), ("Bruno", "de")]):
        path = f"sources?filename={speaker}.wav&group={speaker}&language={language}"
        project.call("POST", path, bursts(per_speaker + extra, rate=8000), "audio/wav")
    wait_for(lambda: {source["state"] for source in project.call("GET", "sources")["sources"]} == {"ready"}, "chunks")
    speakers = {source["id"]: source["group"] for source in project.call("GET", "sources")["sources"]}
    generator, items = random.Random(2), {}
    for task in project.call("GET", "tasks?limit=500")["tasks"]:
        speaker = speakers[task["chunk"]["source"]]
        truth = generator.choices(WORDS, k=generator.randint(4, 12))
        rate = 0.1 if speaker == "Ada" else 0.3
        heard = [word if generator.random() > rate else generator.choice(["", "hm", f"{word} uh"]) for word in truth]
        draft = " ".join(" ".join(heard).split())
        items[task["id"]] = Item(" ".join(truth), draft, round(generator.random(), 3), speaker)
    rows = [{"task": task, "label": item.draft, "score": item.score} for task, item in items.items()]
    project.send(rows, "drafts", {"as": "predictions", "model": "tiny"})
    return items


def take(project: Project, name: str, count: int = 10) -> list[dict]:
    served = project.client(name).call("POST", f"/api/v1/projects/{project.id}/assignments?take={count}")
    return [served, *served.get("upcoming", [])] if served else []


def work(project: Project, name: str, items: dict, limit: int, trust: float = 0, breaks: int = 0) -> None:
    """Answers as the desk does, with ten tasks leased ahead. `items` is by text, or by ID for recordings.

    A draft is kept unseen with the probability `trust`. The times are then moved to when a person would have answered.
    """
    generator, client = random.Random(name), project.client(name)
    clock, times = 1_700_000_000_000, []
    while len(times) < limit and (batch := take(project, name, min(10, limit - len(times)))):
        leased = clock
        for served in batch:
            task = served["task"]
            item, sees_draft = items[task["chunk"].get("text") or task["id"]], "suggestion" in task
            answer = task["suggestion"] if sees_draft and generator.random() < trust else item.truth
            client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": answer})
            seconds = round(generator.lognormvariate(1.3 if sees_draft else 2.2, 0.3), 3)
            if breaks and len(times) % breaks == breaks - 1:
                seconds = generator.choice([400, 5000])
            item.answers.append((answer, sees_draft, seconds))
            clock += round(seconds * 1000)
            times.append(f"({served['assignment']['id']}, {leased}, {clock})")
    values = f"(VALUES {', '.join(times)}) AS v"
    project.site.sql(
        f"UPDATE assignment SET created_at = v.column2, expires_at = v.column3 FROM {values} WHERE id = v.column1")
    project.site.sql(f"UPDATE annotation SET submitted_at = v.column3 FROM {values} WHERE assignment = v.column1")
