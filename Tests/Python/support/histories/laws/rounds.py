"""In a form that has grown, what has settled stays, and each other question has the whole quorum to itself.

A label can then have values from several times, quorums and experts, so these laws take the place of `verdicts.py`.
"""

from support.histories import forms
from support.histories.database import Row
from support.histories.event import Event
from support.histories.laws import questions, verdicts
from support.histories.model import Model
from support.histories.snapshot import Snapshot, lease_state, standing_decisions


def settled_questions_are_not_asked_again(event: Event, model: Model) -> None:
    for served in event.served:
        task = event.before.tasks[served["task"]["id"]]
        if task.second_look != event.person.id and lease_state(task, served["assignment"]["id"]) != "live":
            again = event.questions_of(served) & model.settled.kept[task.id].keys()
            assert not again, f"{again} had settled, but is asked again: {task}"


def values_follow_from_their_history(event: Event, model: Model) -> None:
    before, after = event.before, event.after
    for task in after.tasks.values():
        earlier = before.tasks.get(task.id)
        if earlier == task and (before.settings, before.paused) == (after.settings, after.paused):
            continue
        check_state(task, after, model)
        if not earlier or event.succeeded("change_labels"):
            continue
        if earlier.state in ("settled", "discarded") and (task.state, task.label) != (earlier.state, earlier.label):
            has_reason = before.form != after.form or verdicts.inputs(earlier) != verdicts.inputs(task)
            assert has_reason, f"changed without a reason: {earlier} became {task}"
        if task.label and task.method not in ("gold", "prediction"):
            _check_new_values(task, after, model)


def check_state(task: Row, state: Snapshot, model: Model) -> None:
    """What must hold for a task, however it came about."""
    if task.state == "discarded" or task.method in ("gold", "prediction"):
        verdicts.check_state(task, state, model)
    elif task.state == "settled":
        _check_label(task, state, model)
    else:
        _check_undecided(task, state, model)


def _decided(task: Row, model: Model) -> list[dict]:
    return [model.values(row.label) for row in standing_decisions(task) if row.action == "decide"]


def _check_label(task: Row, state: Snapshot, model: Model) -> None:
    label = model.values(task.label)
    assert model.settled.kept[task.id].items() <= label.items(), f"{model.settled.kept[task.id]} had settled: {task}"
    given = _decided(task, model) + [model.values(vote.answer) for vote in task.votes]
    for name, value in label.items():
        assert any(answer.get(name) == value for answer in given), f"nobody stands behind {name} of {task}"
    for question in forms.added(state.form):
        if question["earlier_tasks"] == "ask" and not question.get("retired") and not question.get("optional"):
            assert question["name"] in label, f"settled without {question['name']}: {task}"
    if corrections := [row for row in standing_decisions(task) if row.is_correction]:
        latest = [row for row in standing_decisions(task) if row.action == "decide" and row.id >= corrections[-1].id]
        assert any(model.values(row.label).items() <= label.items() for row in latest), f"a correction is lost: {task}"


def _check_new_values(task: Row, state: Snapshot, model: Model) -> None:
    counted = [model.values(vote.answer) for vote in task.votes if vote.annotator not in state.paused]
    known = _decided(task, model) + [model.values(label) for label in model.settled.former_labels[task.id]]
    for question in state.form["questions"]:
        name = question["name"]
        value = model.values(task.label).get(name)
        if value is not None and all(label.get(name) != value for label in known):
            support = sum(answer.get(name) == value for answer in counted)
            assert support >= questions.quorum(question, task, state), f"{name} has no quorum: {task}"


def _check_undecided(task: Row, state: Snapshot, model: Model) -> None:
    assert task.label is None and not task.gold and (task.wanted > 0) == (task.state == "open"), task
    if not model.settled.former_labels[task.id]:
        assert all((vote.pause is not None) == (vote.annotator in state.paused) for vote in task.votes), task
    decisions = standing_decisions(task)
    if any(decision.action != "more_votes" for decision in decisions):
        return
    limit = state.settings.max_answers + sum(decision.votes or 0 for decision in decisions)
    _, outcomes = questions.vote(task, limit, state, model)
    states = {outcome.state for name, outcome in outcomes.items() if name not in model.settled.kept[task.id]}
    assert states - {"settled"}, f"every question has its quorum: {task}"
    assert task.state == "open" or "contested" in states, f"contested before a question ran out of answers: {task}"
