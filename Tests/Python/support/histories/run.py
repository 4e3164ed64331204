"""Runs a history from an empty server to the point where no work is left."""

import contextlib
from collections import Counter
from datetime import timedelta
from pathlib import Path

from support.histories.api import Person
from support.histories.deployment import running_deployment
from support.histories.history import History, NothingToDo
from support.histories.kinds import WITH_RECORDINGS
from support.histories.laws import judges, progress
from support.histories.laws.backups import Backup
from support.histories.laws.exports import export_changes_only_by_erasure
from support.histories.laws.files import check_files, stored_files_verify
from support.histories.steps import (  # noqa: F401 (importing a module adds its steps)
    STEPS,
    accounts,
    cuts,
    data_checks,
    files,
    growth,
    labeling,
    lifecycle,
    members,
    models,
    reading,
    review,
    samples,
    settings,
    sources,
    versions,
    webhooks,
)
from support.models import ModelServer

DRAWN_OPERATIONS = {operation for step in STEPS for operation in step.operations}
TEAM = ["annotator", "annotator", "annotator", "annotator", "reviewer", "reviewer", "manager"]
MIN_OPEN_TASKS = 4
# Longer than any lease or reservation of a returned answer.
LONG_WAIT = timedelta(days=4)
# A growing history gives these steps other weights, so that they all meet in one project.
GROWING_WEIGHTS = {
    growth.add_question: 20,
    growth.retire_or_restore_question: 12,
    growth.change_earlier_tasks: 4,
    labeling.work: 260,
    labeling.answer_held_task: 40,
    labeling.correct_answer: 45,
    labeling.withdraw_answer: 30,
    labeling.flag_task: 8,
    review.return_answer: 30,
    review.act_on_tasks: 25,
    review.apply_group_action: 5,
    review.handle_flag: 8,
    reading.read_task: 20,
    reading.read_tasks: 10,
    members.pause_member: 10,
    members.create_allocation: 2,
    settings.update_project: 12,
    sources.import_file: 14,
    samples.disturb_sample: 4,
    samples.accept_within_budget: 5,
    samples.accept_earlier_offer: 2,
    accounts.erase_and_replace_user: 3,
    accounts.show_tasks_to_newcomer: 3,
    versions.crash_while_freezing: 3,
    versions.freeze_and_export: 3,
    versions.freeze_with_judge: 6,
    lifecycle.copy_project: 0,
}
# A history of transcripts draws these more often, because they do nothing in the others.
SPEECH_WEIGHTS = {
    files.start_training: 12, files.delete_trained_model: 6, review.replace_spelling: 25, versions.freeze_version: 12,
    files.caption_file: 8, files.correct_captions: 10, files.download_corrected_captions: 20,
}
# A history about stored files makes and removes them so often that they meet erasures, and the backup has some.
FILE_WEIGHTS = {
    files.caption_file: 110,
    files.correct_captions: 45,
    files.download_corrected_captions: 45,
    files.abandon_captions: 12,
    files.delete_captions: 25,
    files.start_training: 60,
    files.delete_trained_model: 25,
    files.export_version: 25,
    files.delete_export: 30,
    files.let_exports_expire: 12,
    sources.upload_source: 25,
    sources.erase_data: 45,
    sources.set_storage_rules: 10,
    accounts.erase_and_replace_user: 6,
    versions.freeze_version: 15,
    lifecycle.copy_project: 0,
}


def run_history(
    folder: Path, engine: str, kind: str, seed: int, calls: int, grows: bool = False, weights: dict | None = None,
) -> Counter[str]:
    """Returns how often each operation succeeded. Only a classification of texts or a form `grows`."""
    weights = weights or (GROWING_WEIGHTS if grows else SPEECH_WEIGHTS if kind == "transcription" else {})
    with new_history(folder, engine, kind, seed, has_recordings=kind in WITH_RECORDINGS and not grows) as history:
        draw_steps(history, calls // 2, weights)
        backup = _back_up_and_export(history)
        draw_steps(history, calls - calls // 2, weights)
        if backup.project != history.project:
            backup = _back_up_and_export(history)
        finish(history)
        backup.check_restoring(history)
    return history.successes


@contextlib.contextmanager
def new_history(folder: Path, engine: str, kind: str, seed: int, has_recordings: bool = False):
    """A server with an empty project and its team. A failure in the block lists the last calls."""
    with (
        running_deployment(folder, engine) as deployment,
        ModelServer(lambda request: models.respond(history, request)) as peer,
    ):
        history = History(deployment, peer, seed, kind, has_recordings)
        try:
            _begin(history)
            yield history
        except Exception as error:
            error.add_note(f"Seed {seed}, {kind} on {engine}. The last calls:\n" + "\n".join(history.journal))
            raise


def _begin(history: History) -> None:
    admin = Person("admin")
    account = {"name": admin.name, "password": admin.password, "token": history.deployment.setup_token}
    session = history.must(None, "create_first_admin", account)
    admin.id, admin.token = session["user"]["id"], session["token"]
    history.people.append(admin)
    history.turn_to(lifecycle.new_project(history)["id"])
    for role in TEAM:
        accounts.hire(history, role)
    history.must(admin, "set_storage_rules", {"retention": {"media_days": 1}})
    history.must(admin, "set_spot_check_share", {"share": 0.7})


def draw_steps(history: History, count: int, other_weights: dict) -> None:
    """Draws until `count` calls are made. Each history favours other steps, so that rare ones also meet."""
    weights = [other_weights.get(step.run, step.weight) * history.pick([0.5, 1, 1, 3]) for step in STEPS]
    end = history.calls + count
    while history.calls < end:
        project = history.state.settings
        with contextlib.suppress(NothingToDo):
            if project.archived_at or project.deleted_at:
                is_due, step = history.chance(0.25), lifecycle.reopen_project
            else:
                is_due, step = len(history.state.tasks_in("open")) < MIN_OPEN_TASKS, sources.add_tasks
            (step if is_due else history.random.choices(STEPS, weights)[0].run)(history)


def _back_up_and_export(history: History) -> Backup:
    """The end of the history exports the same versions again, and restores this backup."""
    lifecycle.reopen_project(history)
    history.call(history.admin, "freeze_version", {"ratios": versions.RATIOS[0], "seed": 1})
    for version in list(history.model.versions)[-3:]:
        export_changes_only_by_erasure(history, version, history.pick(["jsonl", "parquet", "webdataset"]))
    return Backup(history)


def finish(history: History) -> None:
    lifecycle.reopen_project(history)
    admin, state = history.admin, history.state
    for person in history.people:
        if state.may_label(person.id) and any(author == person.id for _, author in history.model.remarks):
            labeling.read_remarks(history, person)
    # This comes before the wait, in which recordings expire.
    for version, format in list(history.model.exports):
        export_changes_only_by_erasure(history, version, format)
    history.pass_time(LONG_WAIT)
    while sum(labeling.answer_next_task(history, person, accuracy=1) for person in history.people):
        pass
    left = history.state.tasks_in("open")
    timeline = history.must(admin, "get_timeline")
    stuck = timeline["stuck_tasks"] + timeline["withheld_tasks"]
    assert stuck == len(left), f"{stuck} tasks are said to be stuck or withheld, but nobody is served {left}"

    tasks = [task for task in history.state.tasks.values() if not task.replaced_at and not task.gold]
    assert +Counter(timeline["tasks"]) == Counter(task.state for task in tasks), timeline
    history.check_versions()
    for name, version in history.model.versions.items():
        assert history.must(admin, "get_version", version=name)["digest"] == version["digest"]
    check_files(history)
    stored_files_verify(history.deployment)
    audit = history.must(admin, "verify_audit_log")
    assert audit["is_intact"], audit
    progress.nobody_was_passed_over(history, accounts.show_tasks_to_newcomer(history))
    judges.no_webhook_carries_a_reason(history.peer.requests)
    progress.no_failure_is_logged(history.deployment.log)
