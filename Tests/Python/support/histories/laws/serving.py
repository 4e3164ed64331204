"""A task is only handed to somebody who may answer it and can."""

from datetime import datetime

from support.histories import forms, kinds
from support.histories.database import Row
from support.histories.event import Event
from support.histories.model import Model
from support.histories.snapshot import lease_state


def served_tasks_can_be_answered(event: Event, model: Model) -> None:
    asked = [(served["task"]["id"], name) for served in event.served for name in event.questions_of(served)]
    assert len(asked) == len(set(asked)), f"a question was served twice: {asked}"
    for served in event.served:
        task = event.after.tasks[served["task"]["id"]]
        _check_lease(task, served["assignment"]["id"], event.questions_of(served), event, model)
    if event.succeeded("renew_lease"):
        assignment = event.parameters["assignment"]
        lease = model.leases[assignment]
        _check_lease(event.after.tasks[lease.task], assignment, lease.questions, event, model)


def suggestions_are_valid_answers(event: Event, model: Model) -> None:
    suggestions = {served["assignment"]["id"]: served["task"].get("suggestion") for served in event.served}
    if event.succeeded("claim_suggestion"):
        suggestions[event.parameters["assignment"]] = event.reply.json.get("suggestion")
    for assignment, suggestion in suggestions.items():
        # An answer may use a label that was retired after its task was served.
        earlier = model.leases[assignment].labels if assignment in model.leases else []
        labels = {*event.after.labels, *map(model.current_name, earlier)}
        assert not suggestion or kinds.labels_in(model.kind, suggestion) <= labels, f"{suggestion} is suggested"


def spot_checks_have_content(event: Event, _: Model) -> None:
    if event.succeeded("lease_spot_checks"):
        for check in event.reply.json["checks"]:
            task = event.before.tasks[check["task"]["id"]]
            assert task.has_content and task.state == "settled" and not task.gold, task


def _check_lease(task: Row, assignment: int, questions: set[str], event: Event, model: Model) -> None:
    person, earlier = event.person.id, event.before.tasks[task.id]
    assert event.after.may_label(person) and person not in model.paused, f"served to somebody paused: {task}"
    assert not task.private_flags, f"served although it is flagged as private: {task}"
    is_second_look = task.second_look == person
    answered = {name for vote in task.votes if vote.annotator == person for name in forms.voted_in(vote.answer)}
    if event.operation == "renew_lease":
        # An answer to some of its questions may have been imported since it was served.
        questions = questions - answered
    assert is_second_look or not all(map(forms.is_comment, questions)), f"nothing is left to ask: {task}"
    assert is_second_look or not questions & answered, f"asked {questions & answered} again: {task}"
    # Whoever withdrew an answer may give another even if the others have settled the task, which then has no leases.
    is_return = event.operation == "renew_lease" and task.state == "settled" and model.retracted.get((task.id, person))
    assert is_return or lease_state(task, assignment) == "live", task
    assert earlier.has_content and not task.replaced_at, f"served without its content: {task}"
    assert is_second_look or not questions & model.shown[task.id, person], f"served to a reader of its answers: {task}"
    if task.gold:
        assert kinds.labels_in(model.kind, task.label) <= set(event.after.labels), f"a retired gold label: {task}"
    elif event.operation != "renew_lease":
        assert task.state == "open", task
    required = [
        allocation["skill"] for allocation in model.allocations.values()
        if allocation["permanent"] and _is_running(allocation, event) and _matches(allocation, task)]
    assert not required or set(required) & set(model.skills[person]), f"served without one of {required}: {task}"
    # Tasks that somebody holds stay with them when the allocations or the settings change.
    if lease_state(earlier, assignment) != "live" and not is_return:
        assert event.after.settings.own_uploads or task.uploader != person, f"served to its uploader: {task}"
        if not task.gold:
            _check_allocation(task, event, model)


def _is_running(allocation: dict, event: Event) -> bool:
    due = allocation["due_at"]
    return not allocation["ended_at"] and (not due or event.time < datetime.fromisoformat(due).timestamp())


def _matches(allocation: dict, task: Row) -> bool:
    values = {"any": None, "source": str(task.source), "group": task.speaker}
    if allocation["basis"] in values:
        return values[allocation["basis"]] == allocation["value"]
    return task.allocation == allocation["id"]


def _check_allocation(task: Row, event: Event, model: Model) -> None:
    """Somebody else only gets a reserved task if none of its people can take it."""
    allocation = model.allocations.get(task.allocation)
    if not allocation or not _is_running(allocation, event):
        return
    tallies = event.after.rows["allocation_tallies"]
    given = {row.account: row.answers for row in tallies if row.allocation == task.allocation}
    people = [
        person for person in event.after.roles
        if event.after.may_label(person)
        and (person in allocation["named"] or allocation["skill"] in model.skills[person])]
    if event.person.id in people:
        return
    waiting = [
        person for person in people
        if given.get(person, 0) < (allocation["quota"] or float("inf"))
        and all(row.state == "expired" for row in task.assignments if row.annotator == person)
        and person not in {row.account for row in task.readers}
        and (event.after.settings.own_uploads or task.uploader != person)]
    assert not waiting, f"served although it is reserved for {waiting}: {task}"
