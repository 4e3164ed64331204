"""A task's state and label follow from its counted answers and its decisions.

Where whole answers must match, the quorum is replayed. Where parts are voted on, only bounds are checked here; the
tests of consensus compare those rules with other implementations. `questions.py` replays the vote on a form.
"""

from collections import Counter

from support.histories import kinds
from support.histories.database import Row
from support.histories.event import Event
from support.histories.model import Model
from support.histories.snapshot import Snapshot, standing_decisions

DISCARD = object()


def verdicts_follow_from_their_history(event: Event, model: Model) -> None:
    before, after = event.before, event.after
    are_rules_same = (before.settings, before.paused) == (after.settings, after.paused)
    for task in after.tasks.values():
        earlier = before.tasks.get(task.id)
        if earlier == task and are_rules_same:
            continue
        check_state(task, after, model)
        if earlier and _has_label_back(earlier, task, model):
            continue
        if earlier and earlier.state in ("settled", "discarded"):
            _check_decided_before(earlier, task, event, model)
        elif task.state in ("settled", "discarded"):
            _check_newly_decided(task, event, model)


def check_state(task: Row, state: Snapshot, model: Model) -> None:
    """What must hold for a task, however it came about."""
    assert (task.state == "settled") == (task.label is not None), task
    if task.replaced_at:
        assert task.state == "discarded", task
    elif task.state in ("open", "contested"):
        _check_undecided(task, state, model)
    else:
        _check_basis(task, state, model)
    assert task.extra_agree == sum(decision.extra_agree for decision in standing_decisions(task)), task


def _has_label_back(earlier: Row, task: Row, model: Model) -> bool:
    """Whether an undone discard or request for votes has restored the label that it replaced."""
    standing = {decision.id for decision in standing_decisions(task)}
    return bool(task.label) and any(
        row.replaced and model.meaning(row.replaced) == model.meaning(task.label)
        for row in standing_decisions(earlier) if row.id not in standing and not row.is_correction)


def _has_replaced(task: Row, action: str) -> bool:
    return any(decision.replaced and decision.action == action for decision in standing_decisions(task))


def _counted(task: Row, model: Model) -> list:
    return [model.meaning(vote.answer) for vote in task.votes if vote.pause is None]


def _opinions(task: Row, model: Model) -> list:
    return [
        DISCARD if decision.action == "discard" else model.meaning(decision.label)
        for decision in standing_decisions(task) if decision.action != "more_votes"]


def _corrections(task: Row) -> list[Row]:
    return [decision for decision in standing_decisions(task) if decision.is_correction]


def _first_to_reach(count: int, values: list):
    """The first value to occur that often, or None."""
    return next((value for place, value in enumerate(values) if values[: place + 1].count(value) >= count), None)


def _check_undecided(task: Row, state: Snapshot, model: Model) -> None:
    settings, answers, opinions = state.settings, _counted(task, model), _opinions(task, model)
    assert task.has_content and not task.gold, task
    assert not task.accepted or _has_replaced(task, "more_votes"), task
    assert all((vote.pause is not None) == (vote.annotator in state.paused) for vote in task.votes), task
    allowed = settings.max_answers + sum(decision.votes or 0 for decision in standing_decisions(task))
    assert task.max_answers == max(allowed, len(answers) + task.leases), (task, settings)
    if opinions:
        assert task.state == "contested" and _first_to_reach(settings.experts, opinions) is None, (task, settings)
        return
    if settings.form:
        return
    best = max(Counter(answers).values(), default=0)
    agree = settings.agree + task.extra_agree
    is_empty_set_ahead = settings.match_rule == "label" and answers.count(frozenset()) == best
    if (settings.match_rule == "overlap" or is_empty_set_ahead) and len(answers) - best >= agree:
        # The other answers can vote a span in or out, so even a quorum of equal ones may not resemble the result.
        # Likewise they can vote that some label applies, and then a quorum of empty sets does not settle the task.
        # But equal answers that reached their quorum before that many others had come must have settled the task.
        assert _first_to_reach(agree, answers[: 2 * agree - 1]) is None, (task, settings)
        assert task.state == "contested" or len(answers) < task.max_answers, (task, settings)
        return
    assert best < agree, (task, settings)
    if best + task.max_answers - len(answers) >= agree:
        assert task.state == "open", (task, settings)
    elif settings.match_rule == "answer" or len(answers) == task.max_answers:
        assert task.state == "contested", (task, settings)


def _check_basis(task: Row, state: Snapshot, model: Model) -> None:
    """Whatever decided the task still stands."""
    if task.state == "discarded":
        assert not task.has_content or DISCARD in _opinions(task, model), task
        return
    label = model.meaning(task.label)
    assert not kinds.labels_in(model.kind, task.label) & model.successors.keys(), task
    assert (task.method == "gold") == bool(task.gold), task
    if task.gold:
        assert label == model.meaning(task.gold_answers[-1].answer), task
    elif corrections := _corrections(task):
        assert (task.method, label) == ("adjudicated", model.meaning(corrections[-1].label)), task
    elif task.method == "adjudicated":
        assert label in _opinions(task, model), task
    elif task.method == "prediction":
        assert [label] == [model.meaning(row.label) for row in task.accepted], task
    elif state.settings.match_rule == "answer" and not state.form:
        assert 1 <= task.support <= _counted(task, model).count(label), task
    else:
        assert 1 <= task.support <= len(_counted(task, model)), task


def _check_newly_decided(task: Row, event: Event, model: Model) -> None:
    settings, opinions = event.after.settings, _opinions(task, model)
    if task.replaced_at or task.gold or _corrections(task) or task.state == "discarded" and not task.has_content:
        return
    # One expert can discard a settled task.
    if _has_replaced(task, "discard"):
        assert task.state == "discarded", task
        return
    outcome = DISCARD if task.state == "discarded" else model.meaning(task.label)
    if task.method == "prediction":
        assert event.operation in ("accept_predictions", "accept_offer") and not _counted(task, model), task
        assert kinds.labels_in(model.kind, task.label) <= set(event.after.labels), f"a retired label: {task}"
    elif opinions:
        assert outcome == _first_to_reach(settings.experts, opinions), (task, settings)
    else:
        answers = _counted(task, model)
        assert len(answers) >= settings.agree + task.extra_agree, (task, settings)
        assert not any(vote.pause is None and vote.annotator in event.after.paused for vote in task.votes), task
        if settings.match_rule == "answer" and not settings.form or len(set(answers)) == 1:
            assert outcome == _first_to_reach(settings.agree + task.extra_agree, answers), (task, settings)


def _check_decided_before(earlier: Row, task: Row, event: Event, model: Model) -> None:
    """A decision stays until something that it rests on changes."""
    if event.succeeded("change_labels") or event.respells:
        assert task.state == earlier.state, (earlier, task)
        return
    undone = [row for row in _corrections(earlier) if row.id not in {row.id for row in _corrections(task)}]
    if undone and task.label and undone[0].replaced_method == "prediction" and not task.accepted:
        # Its acceptance has been undone meanwhile, so the answers decide.
        _check_newly_decided(task, event, model)
    elif undone and task.label and not task.gold:
        assert model.meaning(task.label) == model.meaning(model.replaced_labels[undone[0].id]), (earlier, task)
    elif (task.state, task.label) != (earlier.state, earlier.label):
        assert inputs(earlier) != inputs(task), f"changed without a reason: {earlier} became {task}"
        if task.state in ("settled", "discarded"):
            _check_newly_decided(task, event, model)


def inputs(task: Row) -> tuple:
    votes = [(vote.id, vote.answer) for vote in task.votes]
    return votes, task.decisions, task.gold_answers, task.accepted, task.replaced_at
