"""The shortest histories that once broke a law of `support/histories/laws`. The laws make the assertions."""

import json

import pytest

from support.histories import forms, kinds
from support.histories.api import Person
from support.histories.history import History
from support.histories.laws.exports import export_changes_only_by_erasure
from support.histories.run import finish, new_history
from support.histories.steps import accounts, growth, labeling, samples, sources, versions

SIZE = forms.QUESTIONS["size"][0] | {"name": "size", "earlier_tasks": "ask"}
COMMENT = forms.QUESTIONS["remark"][0] | {"name": "remark", "optional": True}
TASK = 1


@pytest.fixture
def history(tmp_path):
    """A classification with one task."""
    with new_history(tmp_path, "sqlite", "classification", seed=1) as history:
        history.must(history.admin, "update_project", {"policy": "2/3", "adjudication": {"experts": 1}})
        add_tasks(history, 1)
        yield history


def add_tasks(history: History, count: int) -> None:
    numbers = [next(history.numbers) for _ in range(count)]
    sources.import_rows(history, "items", [
        kinds.item(history.kind, number) | {"id": f"item{number}", "group": f"Speaker {number}"} for number in numbers])


def team(history: History, role: str) -> list[Person]:
    return [person for person in history.people if history.state.roles[person.id] == role]


def answer(history: History, person: Person, value: str | dict) -> int:
    """Returns the assignment."""
    assignment = history.must(person, "take_task")["assignment"]["id"]
    text = value if isinstance(value, str) else json.dumps(value)
    history.must(person, "submit_answer", {"answer": text}, assignment=assignment)
    return assignment


def vote(history: History, *values: str | dict) -> list[int]:
    """The annotators answer in turn."""
    return [answer(history, person, value) for person, value in zip(team(history, "annotator"), values, strict=False)]


def test_no_call_fails_when_a_follow_up_on_a_full_task_is_corrected(history):
    vote(history, "cat", "dog", "cat")
    growth.change_question(history, SIZE)
    assignments = vote(history, {"size": 1}, {"size": 2}, {"size": 3})
    history.must(team(history, "annotator")[2], "correct_answer", {"answer": '{"size": 1}'}, assignment=assignments[2])


def test_no_call_fails_after_a_crash_while_freezing(history):
    assignments = vote(history, "cat", "cat")
    versions.crash_while_freezing(history)
    history.must(team(history, "annotator")[0], "correct_answer", {"answer": "dog"}, assignment=assignments[0])


def test_a_task_is_served_after_an_answer_was_sent_back_during_its_follow_up(history):
    vote(history, "cat", "cat")
    growth.change_question(history, SIZE)
    author = team(history, "annotator")[0]
    history.must(author, "take_task")
    history.must(history.admin, "return_answer", {"remark": "Sure?"}, annotation=history.state.tasks[TASK].votes[0].id)
    while labeling.answer_next_task(history, author, accuracy=1):
        pass
    accounts.show_tasks_to_newcomer(history)
    finish(history)


def test_a_held_answer_is_accepted_after_an_original_question_was_restored(history):
    growth.change_question(history, SIZE)
    vote(history, {"label": "cat", "size": 1})
    growth.change_question(history, {"name": "size", "retired": True})
    author = team(history, "annotator")[1]
    assignment = history.must(author, "take_task")["assignment"]["id"]
    growth.change_question(history, {"name": "size", "retired": False})
    history.must(author, "submit_answer", {"answer": '{"label": "cat"}'}, assignment=assignment)


def test_a_reader_casts_no_blind_vote_after_a_question_was_added(history):
    reader = team(history, "reviewer")[0]
    vote(history, "cat", "cat")
    history.must(reader, "get_task", task=TASK)
    growth.change_question(history, SIZE)
    vote(history, {"size": 1}, {"size": 1})
    history.must(history.admin, "act_on_tasks", {"action": "more_votes", "votes": 1, "tasks": [TASK]})
    labeling.answer_next_task(history, reader)


def test_a_reviewer_who_changes_a_follow_up_is_not_blind(history):
    reviewer = team(history, "reviewer")[0]
    vote(history, "cat")
    answer(history, reviewer, "cat")
    growth.change_question(history, SIZE)
    vote(history, {"size": 1})
    assignment = answer(history, reviewer, {"size": 2})
    history.must(reviewer, "correct_answer", {"answer": '{"size": 1}'}, assignment=assignment)
    export_changes_only_by_erasure(history, history.must(history.admin, "freeze_version", {})["name"])


def test_an_export_keeps_the_votes_of_a_user_who_is_erased_after_a_comment_box_was_added(history):
    vote(history, "cat", "cat")
    history.must(history.admin, "freeze_version", {})
    growth.change_question(history, COMMENT)
    accounts.erase(history, team(history, "annotator")[0])


def draw(history: History) -> list[int]:
    add_tasks(history, 29)
    return history.must(history.admin, "draw_sample", {"share": 0.5, "unit": "task"})["sample"]["undecided"]


def test_a_bound_counts_drawn_tasks_that_are_flagged_discarded_gold_or_erased(history):
    flagged, discarded, gold, erased, *_ = draw(history)
    history.must(history.admin, "flag_task", {"reason": "private"}, task=flagged)
    history.must(history.admin, "act_on_tasks", {"action": "discard", "tasks": [discarded]})
    sources.import_rows(history, "gold", [{"task": gold, "label": "cat"}])
    history.must(history.admin, "erase_data", {"speaker": history.state.tasks[erased].speaker, "confirm": True})
    samples.ask_for_offer(history, budget=0.9)


def test_a_bound_ends_when_a_drawn_task_is_corrected(history):
    task = draw(history)[0]
    offer = samples.ask_for_offer(history, budget=0.9)
    label = history.state.tasks[task].label
    correction = {"label": "dog" if label == "cat" else "cat", "replaces": label}
    history.must(history.admin, "correct_label", correction, task=task)
    history.call(history.admin, "accept_offer", {}, offer=offer["id"])
