"""The shortest histories that once broke a law of `support/histories/laws`. The laws make the assertions."""

import json
from datetime import timedelta

import pytest

from support.histories import forms, kinds
from support.histories.api import Person
from support.histories.history import History
from support.histories.laws.backups import Backup
from support.histories.laws.exports import export_changes_only_by_erasure
from support.histories.run import finish, new_history
from support.histories.steps import accounts, files, growth, labeling, samples, sources, versions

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


@pytest.mark.parametrize("engine", ["sqlite", "postgres"])
def test_verdicts_of_a_version_survive_erasure_relabeling_and_a_restore(tmp_path, engine):
    with new_history(tmp_path, engine, "classification", seed=1) as history:
        admin = history.admin
        history.must(admin, "update_project", {"adjudication": {"experts": 1}})
        add_tasks(history, 16)
        history.must(admin, "draw_sample", {"share": 0.5, "unit": "task"})
        samples.ask_for_offer(history, 0.9)
        versions.freeze_with_judge(history)
        versions.export_kept_rows(history, "v1")
        backup = Backup(history)
        for task in (history.state.tasks[min(history.model.draw.tasks)], history.state.tasks_in("open")[0]):
            sources.erase(history, {"speaker": task.speaker})
        history.must(admin, "change_labels", {"action": "rename", "labels": ["cat"], "to": "lion", "confirm": True})
        versions.export_kept_rows(history, "v1")
        finish(history)
        backup.check_restoring(history)


@pytest.mark.slow
def test_verdict_in_a_version_does_not_start_retention(tmp_path):
    with new_history(tmp_path, "sqlite", "classification", seed=1, has_recordings=True) as history:
        admin = history.admin
        history.must(admin, "update_project", {"adjudication": {"experts": 1}})
        sources.set_retention(history, {"media_days": 1, "media_after": "frozen"})
        history.must(admin, "upload_source", sources.recording(1), filename="1.wav")
        tasks = list(history.state.tasks)
        sources.import_rows(history, "predictions", [{"task": task, "label": "cat", "model": "m"} for task in tasks])
        history.must(admin, "freeze_version", {"judge": "m"})
        history.must(admin, "act_on_tasks", {"action": "label", "label": "dog", "tasks": tasks})
        history.pass_time(timedelta(hours=25))
        assert {(task.label, task.has_content) for task in history.state.tasks.values()} == {("dog", True)}


@pytest.mark.slow
def test_no_call_fails_when_a_follow_up_on_a_full_task_is_corrected(history):
    vote(history, "cat", "dog", "cat")
    growth.change_question(history, SIZE)
    assignments = vote(history, {"size": 1}, {"size": 2}, {"size": 3})
    history.must(team(history, "annotator")[2], "correct_answer", {"answer": '{"size": 1}'}, assignment=assignments[2])


@pytest.mark.slow
def test_no_call_fails_when_a_disputed_task_no_longer_asks_its_follow_up(history):
    history.must(history.admin, "update_project", {"policy": "2/2"})
    _, author, newcomer, last = team(history, "annotator")
    _, original = vote(history, "cat", "cat")
    growth.change_question(history, SIZE)
    follow_up = history.must(author, "take_task")["assignment"]["id"]
    answer(history, newcomer, {"size": 1})
    history.must(author, "correct_answer", {"answer": '{"label": "dog"}'}, assignment=original)
    history.must(author, "submit_answer", {"answer": '{"size": 1}'}, assignment=follow_up)
    growth.change_question(history, {"name": "size", "earlier_tasks": "blank"})
    history.must(last, "take_task")


@pytest.mark.slow
def test_no_call_fails_after_a_crash_while_freezing(history):
    assignments = vote(history, "cat", "cat")
    versions.crash_while_freezing(history)
    history.must(team(history, "annotator")[0], "correct_answer", {"answer": "dog"}, assignment=assignments[0])


@pytest.mark.slow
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


@pytest.mark.slow
def test_an_export_keeps_the_votes_of_a_user_who_is_erased_after_a_comment_box_was_added(history):
    vote(history, "cat", "cat")
    history.must(history.admin, "freeze_version", {})
    growth.change_question(history, COMMENT)
    accounts.erase(history, team(history, "annotator")[0])


def draw(history: History) -> list[int]:
    add_tasks(history, 29)
    return history.must(history.admin, "draw_sample", {"share": 0.5, "unit": "task"})["sample"]["undecided"]


@pytest.mark.slow
def test_a_bound_counts_drawn_tasks_that_are_flagged_discarded_gold_or_erased(history):
    flagged, discarded, gold, erased, *_ = draw(history)
    history.must(history.admin, "flag_task", {"reason": "private"}, task=flagged)
    history.must(history.admin, "act_on_tasks", {"action": "discard", "tasks": [discarded]})
    sources.import_rows(history, "gold", [{"task": gold, "label": "cat"}])
    history.must(history.admin, "erase_data", {"speaker": history.state.tasks[erased].speaker, "confirm": True})
    samples.ask_for_offer(history, budget=0.9)


@pytest.mark.slow
def test_a_bound_ends_when_a_drawn_task_is_corrected(history):
    task = draw(history)[0]
    offer = samples.ask_for_offer(history, budget=0.9)
    label = history.state.tasks[task].label
    correction = {"label": "dog" if label == "cat" else "cat", "replaces": label}
    history.must(history.admin, "correct_label", correction, task=task)
    history.call(history.admin, "accept_offer", {}, offer=offer["id"])


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("engine", ["sqlite", "postgres"])
def test_a_restore_brings_back_only_the_captions_and_models_that_were_kept(tmp_path, engine):
    with new_history(tmp_path, engine, "transcription", seed=1, has_recordings=True) as history:
        admin = history.admin

        def upload(number: int, group: str) -> int:
            sound = sources.recording(number)
            return history.must(admin, "upload_source", sound, filename=f"{number}.wav", group=group)["id"]

        def caption(filename: str, sound: int, **group: str) -> int:
            return history.must(admin, "caption_file", sources.recording(sound), filename=filename, **group)["id"]

        history.must(admin, "set_storage_rules", {})
        _, bos = upload(101, "Ada"), upload(102, "Bo")
        kept_model, deleted_model = files.train(history), files.train(history)
        # The last file is held out, so only the third model learns from Bo's.
        upload(103, "Ada")
        files.train(history)
        kept, deleted = caption("kept.mp4", 104, group="Di"), caption("deleted.mp4", 105, group="Di")
        caption("102.mp4", 106, group="Di"), caption("same sound.mp4", 102, group="Di")
        unnamed, eds = caption("unnamed.mp4", 107), caption("ed.mp4", 108, group="Ed")
        version = history.must(admin, "freeze_version", {"filter": {"group": "Ada"}})["name"]
        first, second, _ = (files.store_export(history, version, request) for request in files.EXPORTS)
        backup = Backup(history)

        history.must(admin, "delete_captions", job=deleted)
        history.must(admin, "delete_trained_model", job=deleted_model)
        files.delete_stored_export(history, first)
        files.export_again(history, first)
        sources.erase(history, {"source": bos})
        assert (history.state.captions.keys(), history.state.models) == ({kept, unnamed, eds}, {kept_model})
        sources.erase(history, {"speaker": "Ed"})
        assert history.state.captions.keys() == {kept}
        sources.set_retention(history, {"export_days": 1})
        history.pass_time(timedelta(hours=25))
        assert history.must(admin, "list_stored_exports")["exports"] == []
        files.export_again(history, second)
        backup.check_restoring(history)
