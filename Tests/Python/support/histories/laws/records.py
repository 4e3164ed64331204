"""Nothing that a client was told is lost, and counters equal their rows."""

from collections import Counter

from support.histories.event import Event
from support.histories.forms import voted_in
from support.histories.model import MAX_LATE_ANSWERS, Model
from support.histories.snapshot import Snapshot

MILLISECONDS_PER_PERIOD = 900_000


def only_erasure_removes_tasks(event: Event, model: Model) -> None:
    known = event.before.tasks.keys() & event.after.tasks.keys()
    assert known == model.tasks, f"tasks {known ^ model.tasks} should be erased, or should not"


def votes_are_the_acknowledged_answers(event: Event, model: Model) -> None:
    stored = {(vote.task, vote.annotator, vote.assignment): vote.answer for vote in event.after.rows["votes"]}
    cast = [(vote.task, vote.annotator, name) for vote in event.after.rows["votes"] for name in voted_in(vote.answer)]
    assert len(cast) == len(set(cast)), f"somebody has two votes on a question: {Counter(cast).most_common(1)}"
    told = {
        (task, person, assignment): answer for (task, person), answers in model.votes.items()
        for assignment, answer in answers.items() if task in event.after.tasks}
    assert stored.keys() == told.keys(), f"these (task, person, assignment) differ: {stored.keys() ^ told.keys()}"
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
            assert task.answers == len({vote.annotator for vote in task.votes if vote.pause is None}), task
            assert task.leases == sum(row.state == "live" for row in task.assignments), task
    answers = Counter((vote.annotator, vote.submitted_at // MILLISECONDS_PER_PERIOD) for vote in rows["votes"])
    assert answers == {(row.annotator, row.period): row.answers for row in rows["answer_tallies"]}, answers
    labeled = [task for task in rows["tasks"] if task.method not in (None, "gold")]
    labels = Counter(task.decided_at // MILLISECONDS_PER_PERIOD for task in labeled)
    assert labels == {row.period: row.labels for row in rows["label_tallies"] if row.labels}, labels
    assert all(0 <= row.bulk <= row.labels for row in rows["label_tallies"]), rows["label_tallies"]
    assert sum(row.labels for row in rows["training_tallies"]) == sum(task.method != "prediction" for task in labeled)
    assert all(row.answers >= 0 for row in rows["allocation_tallies"]), rows["allocation_tallies"]
