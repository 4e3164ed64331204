"""Nothing that a client was told is lost, and counters equal their rows."""

from collections import Counter

from support.histories.event import Event
from support.histories.model import MAX_LATE_ANSWERS, Model
from support.histories.snapshot import Snapshot, vote_of

MILLISECONDS_PER_PERIOD = 900_000


def only_erasure_removes_tasks(event: Event, model: Model) -> None:
    known = event.before.tasks.keys() & event.after.tasks.keys()
    assert known == model.tasks, f"tasks {known ^ model.tasks} should be erased, or should not"


def votes_are_the_acknowledged_answers(event: Event, model: Model) -> None:
    stored = {(vote.task, vote.annotator): vote.answer for vote in event.after.rows["votes"]}
    assert len(stored) == len(event.after.rows["votes"]), "somebody has two votes on a task"
    told = {key: answer for key, answer in model.votes.items() if key[0] in event.after.tasks}
    assert stored.keys() == told.keys(), f"the votes of these (task, person) differ: {stored.keys() ^ told.keys()}"
    for key, answer in told.items():
        assert answer == stored[key] or model.meaning(answer) == model.meaning(stored[key]), (key, answer, stored[key])


def uncounted_answers_are_kept(event: Event, model: Model) -> None:
    for key in model.retracted.keys() | model.late.keys():
        task, person = key
        if task not in event.after.tasks:
            continue
        kept = {model.meaning(row.answer) for row in event.after.tasks[task].uncounted if row.annotator == person}
        late = model.late[key] if len(model.late[key]) <= MAX_LATE_ANSWERS else []
        for answer in model.retracted[key] + late:
            assert model.meaning(answer) in kept, f"the record of task {task} lacks {answer} of person {person}"


def informed_votes_are_not_blind(event: Event, model: Model) -> None:
    if not event.succeeded("submit_answer", "correct_answer"):
        return
    task, person = model.leases[event.parameters["assignment"]].task, event.person.id
    earlier, vote = vote_of(event.before.tasks[task], person), vote_of(event.after.tasks[task], person)
    # Correcting the only answer needs no blindness, because its author has seen no other.
    is_harmless = earlier and earlier.id == vote.id and (
        earlier.answer == vote.answer or len(event.after.tasks[task].votes) == 1)
    if (task, person) in model.shown and not is_harmless:
        assert vote.knew_others, f"a blind vote on task {task} by somebody who was shown its answers"


def pauses_are_kept(event: Event, model: Model) -> None:
    assert model.paused <= event.after.paused, f"{model.paused - event.after.paused} should be paused"


def counters_equal_their_rows(event: Event, _: Model) -> None:
    check_counters(event.after)


def check_counters(state: Snapshot) -> None:
    rows = state.rows
    for task in state.tasks.values():
        answered = {row.id for row in task.assignments if row.state == "answered"}
        if task.state == "open":
            answered |= {vote.assignment for vote in task.votes if vote.annotator == task.second_look}
        assert answered == {vote.assignment for vote in task.votes}, task
        if not task.gold:
            assert task.answers == sum(vote.pause is None for vote in task.votes), task
            assert task.leases == sum(row.state == "live" for row in task.assignments), task
    answers = Counter((vote.annotator, vote.submitted_at // MILLISECONDS_PER_PERIOD) for vote in rows["votes"])
    assert answers == {(row.annotator, row.period): row.answers for row in rows["answer_tallies"]}, answers
    labeled = [task for task in rows["tasks"] if task.method not in (None, "gold")]
    labels = Counter(task.decided_at // MILLISECONDS_PER_PERIOD for task in labeled)
    assert labels == {row.period: row.labels for row in rows["label_tallies"] if row.labels}, labels
    assert all(0 <= row.bulk <= row.labels for row in rows["label_tallies"]), rows["label_tallies"]
    assert sum(row.labels for row in rows["training_tallies"]) == sum(task.method != "prediction" for task in labeled)
    assert all(row.answers >= 0 for row in rows["allocation_tallies"]), rows["allocation_tallies"]
