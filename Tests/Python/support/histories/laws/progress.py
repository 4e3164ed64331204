"""Work can always go on: no call fails, and no open task is unservable."""

import re
from pathlib import Path

from support.histories.api import Person, Reply
from support.histories.database import Row


def no_call_fails(reply: Reply) -> None:
    assert reply.status < 500, f"a call got {reply.status}: {reply.content}"
    # A history makes one call at a time.
    assert b"A version is being frozen" not in reply.content, "a freeze that has ended still blocks a call"


def no_failure_is_logged(log: Path) -> None:
    complaints = re.findall(r".*(?: error | critical |Maintenance task failed).*", log.read_text())
    assert not complaints, complaints


def open_tasks_are_served(history, newcomer: Person) -> dict[int, set[str]]:
    """Somebody new, who skips everything, gets each open task that is free. Returns the questions of those tasks."""
    free = {task.id for task in history.state.tasks_in("open") if _is_free(task, history.clock.now)}
    asked = {}
    while served := history.must(newcomer, "take_task"):
        assignment = served["assignment"]["id"]
        lease = history.model.leases[assignment]
        assert lease.task not in asked, f"task {lease.task} was served again after it was skipped"
        asked[lease.task] = lease.questions
        history.must(newcomer, "skip_task", assignment=assignment)
    stalled = [task for task in history.state.tasks_in("open") if task.id in free - asked.keys()]
    assert not stalled, f"open, but served to nobody: {stalled}"
    return {task: questions for task, questions in asked.items() if task in free}


def nobody_was_passed_over(history, asked: dict[int, set[str]]) -> None:
    """Once the team is served nothing more, each member must have a reason not to get the questions that are left."""
    for id, questions in asked.items():
        task = history.state.tasks[id]
        excused = {row.account for row in task.readers} | {task.uploader}
        for person in filter(history.state.may_label, history.state.roles.keys() - excused):
            known = history.model.questions_put_to(person, task, history.state.form)
            assert questions & known, f"user {person} is not served {task}"


def _is_free(task: Row, now: float) -> bool:
    is_held = any(row.state == "live" and row.expires_at > now * 1000 for row in task.assignments)
    return not (is_held or task.private_flags or task.allocation)
