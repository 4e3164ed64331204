"""Each question of a form settles by its own vote, and a task gets exactly the answers that it needs."""

import json
from collections import defaultdict
from dataclasses import dataclass

from support.histories.database import Row
from support.histories.event import Event
from support.histories.forms import covered, is_asked
from support.histories.model import Model
from support.histories.snapshot import Snapshot, standing_decisions


@dataclass
class Outcome:
    state: str
    value: object = None
    wanted: int = 0


def no_task_settles_in_fewer_answers_than_it_wanted(event: Event, model: Model) -> None:
    if not event.succeeded("submit_answer") or event.before.paused != event.after.paused:
        return
    for earlier in event.before.tasks_in("open"):
        task = event.after.tasks[earlier.id]
        if task.method == "form-quorum":
            assert task.answers - earlier.answers >= earlier.wanted, (earlier, task)


def no_task_gets_a_surplus_answer(event: Event, model: Model) -> None:
    """A task is decided as soon as its answers allow, and until then wants no more than its neediest question."""
    for task in event.after.tasks.values() if event.after.form else []:
        earlier = event.before.tasks.get(task.id)
        has_opinions = any(decision.action != "more_votes" for decision in standing_decisions(task))
        if task.state in ("open", "contested") and not has_opinions:
            outcome = _replay(task, event.after, model)
            assert (task.state, task.wanted) == (outcome.state, outcome.wanted), (task, outcome, event.after.settings)
        elif task.method == "form-quorum" and earlier and earlier.state == "open" and earlier.votes != task.votes:
            outcome = _replay(task, event.after, model)
            assert Outcome("settled", json.loads(task.label)) == outcome, (task, outcome, event.after.settings)


def quorum(question: dict, task: Row, project: Snapshot) -> int:
    return question.get("agree", project.settings.agree) + task.extra_agree


def vote(task: Row, limit: int, project: Snapshot, model: Model) -> tuple[dict, dict[str, Outcome]]:
    """The values that have settled, and the outcome of each active question, which may get `limit` answers."""
    by_person = defaultdict(dict)
    for row in task.votes:
        if row.pause is None:
            by_person[row.annotator] |= dict.fromkeys(covered(row.answer, project.form)) | model.values(row.answer)
    first = next(iter(by_person.values()), None)
    label = {}
    outcomes = {}
    for question in project.form["questions"]:
        name, spans = question["name"], question.get("each")
        stays_blank = question.get("earlier_tasks") == "blank" and first and name not in first
        if question["match"] == "none" or question.get("retired") or stays_blank or not is_asked(question, label):
            continue
        answers = [answer for answer in by_person.values() if name in answer]
        agree = quorum(question, task, project)
        remaining = limit - len(answers)
        values = [
            answer[name] for answer in answers if is_asked(question, answer) and answer.get(spans) == label.get(spans)]
        outcome = _ballot([value is not None for value in values], agree, remaining)
        if outcome.value or None not in values:
            outcome = _ballot([value for value in values if value is not None], agree, remaining)
            if outcome.state == "settled":
                label[name] = outcome.value
        outcomes[name] = outcome
    return label, outcomes


def _replay(task: Row, project: Snapshot, model: Model) -> Outcome:
    label, outcomes = vote(task, task.max_answers, project, model)
    if not task.answers and any(question["match"] == "verify" for question in project.form["questions"]):
        return Outcome("open", wanted=1)
    if wanted := max(outcome.wanted for outcome in outcomes.values()):
        return Outcome("open", wanted=wanted)
    return Outcome("contested") if Outcome("contested") in outcomes.values() else Outcome("settled", label)


def _ballot(values: list, agree: int, remaining: int) -> Outcome:
    for place, value in enumerate(values):
        if values[: place + 1].count(value) >= agree:
            return Outcome("settled", value)
    missing = agree - max(map(values.count, values), default=0)
    return Outcome("open", wanted=missing) if missing <= remaining else Outcome("contested")
