"""Taking, answering and changing tasks."""

from datetime import timedelta

from support.histories.api import Person
from support.histories.history import LABELERS, History
from support.histories.snapshot import lease_state
from support.histories.steps import step

# Each ends something: a minute for maintenance, leases and the time to undo, spot checks, retention, reservations.
DURATIONS = [timedelta(seconds=seconds) for seconds in (170, 170, 700, 700, 700, 2_000, 100_000, 100_000, 350_000)]


def labeler(history: History) -> Person:
    return history.member(*(("annotator",) if history.chance(0.25) else LABELERS))


def lease(history: History, *states: str) -> tuple[Person, int, int]:
    """The person, assignment and task of a recent lease that is usually in one of the states."""
    tasks = history.state.tasks
    is_any = history.chance(0.15)
    leases = [
        (assignment, lease) for assignment, lease in history.model.leases.items()
        if is_any or lease.task in tasks and lease_state(tasks[lease.task], assignment) in states]
    assignment, chosen = history.pick_about(leases[-history.pick([10, 100]):], lambda entry: entry[1].task)
    return history.person(chosen.person), assignment, chosen.task


def answer_next_task(history: History, person: Person, accuracy: float = 0.65) -> bool:
    """What was served a moment ago accepts an answer, be it the suggestion or a gold task's label."""
    reply = history.call(person, "take_task")
    if reply.status != 200:
        return False
    task = reply.json["task"]
    if task["audio"]:
        history.must(person, "get_task_audio", task=task["id"])
    takes_suggestion = task.get("suggestion") and accuracy < 1 and history.chance(0.5)
    assignment = reply.json["assignment"]["id"]
    draft = task["suggestion"] if takes_suggestion else None
    answer = history.answer_as_served(assignment, accuracy=accuracy, may_be_outdated=False, draft=draft)
    body = {"answer": answer, "task": task["id"]} | ({"swapped": True} if task.get("swapped") else {})
    history.must(person, "submit_answer", body, assignment=assignment)
    return True


@step(110, "take_task", "submit_answer")
def work(history: History):
    answer_next_task(history, labeler(history))


@step(50)
def take_task(history: History):
    history.call(labeler(history), "take_task", take=history.pick([1, 2, 3, 5]))


@step(60)
def submit_answer(history: History):
    person, assignment, _ = lease(history, *history.pick([["live"], ["live"], ["expired", "skipped"]]))
    body = {"answer": history.answer_as_served(assignment), "take": history.pick([0, 0, 1, 3])}
    history.call(person, "submit_answer", body, assignment=assignment)


@step(10, "submit_answer")
def answer_held_task(history: History):
    """An answer to the questions that were served is valid, however the form has changed since."""
    person, assignment, _ = lease(history, "live")
    body = {"answer": history.answer_as_served(assignment, may_be_outdated=False)}
    reply = history.call(person, "submit_answer", body, assignment=assignment)
    assert reply.status != 422 or assignment in history.model.committed, f"a held answer is invalid: {reply.content}"


@step(8, "submit_answer")
def repeat_answer(history: History):
    """As a browser does whose response was lost, even if the answer has been returned since."""
    person, assignment, task = lease(history, "answered", "live")
    model, key = history.model, (task, person.id)
    answer = model.votes[key].get(assignment) or history.pick(model.retracted.get(key, []))
    history.call(person, "submit_answer", {"answer": answer}, assignment=assignment)


@step(25)
def correct_answer(history: History):
    person, assignment, _ = lease(history, "answered")
    body = {"answer": history.answer_as_served(assignment, accuracy=0.4)}
    history.call(person, "correct_answer", body, assignment=assignment)


@step(20)
def withdraw_answer(history: History):
    person, assignment, _ = lease(history, "answered")
    history.call(person, "withdraw_answer", assignment=assignment)


@step(12)
def skip_task(history: History):
    person, assignment, _ = lease(history, "live")
    history.call(person, "skip_task", assignment=assignment)


@step(20)
def renew_lease(history: History):
    person, assignment, _ = lease(history, "live", "expired", "skipped")
    history.call(person, "renew_lease", assignment=assignment)


@step(5)
def claim_suggestion(history: History):
    person, assignment, _ = lease(history, "live")
    history.call(person, "claim_suggestion", assignment=assignment)


@step(5)
def commit_answers(history: History):
    """The whole answer follows, since any other could now be refused."""
    person, assignment, _ = lease(history, "live")
    body = {"answer": history.answer_as_served(assignment, accuracy=1, may_be_outdated=False)}
    history.get(person, "commit_answers", body, assignment=assignment)
    history.model.committed.add(assignment)
    history.call(person, "submit_answer", body, assignment=assignment)


@step(12)
def release_tasks(history: History):
    person, assignment, _ = lease(history, "live")
    history.call(person, "release_tasks", {"keep": [assignment] if history.chance(0.3) else []})


def _is_hidden(task, person: Person) -> bool:
    """Only those who flagged it may still see a task that is withheld, or was discarded, as private."""
    is_private = bool(task.private_flags or task.state == "discarded" and task.private_flaggers)
    return is_private and all(flag.author != person.id for flag in task.private_flaggers)


def read_remarks(history: History, person: Person) -> list[dict]:
    """Every remark reaches its author, with the task or on the desk, unless the task is hidden from them."""
    history.get(person, "take_task", take=10)
    remarks = history.must(person, "get_desk", limit=50)["remarks"]
    visible = {task.id for task in history.state.tasks.values() if not _is_hidden(task, person)}
    assert {remark["task"]["id"] for remark in remarks} <= visible, f"a private task is on the desk: {remarks}"
    missing = [key for key in history.model.remarks if key[1] == person.id and key[0] in visible]
    assert not missing, f"the remarks for these (task, person) are lost: {missing}"
    return remarks


@step(8)
def dismiss_remark(history: History):
    _, author = history.pick(history.model.remarks)
    person = history.person(author)
    history.call(person, "dismiss_remark", remark=history.pick(read_remarks(history, person))["id"])


@step(12, "get_counts")
def pass_time(history: History):
    history.pass_time(history.pick(DURATIONS))


@step(5)
def flag_task(history: History):
    person, _, task = lease(history, "live", "answered")
    reason = history.pick(["cut", "overlap", "language", "private", "private", "question", "other"])
    history.call(person, "flag_task", {"reason": reason, "note": "Please look."}, task=task)
