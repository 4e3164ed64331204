"""Training and replacing a spelling change neither the splits, nor the support, nor the retention of anything else."""

import re

from support.histories.event import Event
from support.histories.model import Model
from support.histories.snapshot import Snapshot

SNAPSHOT_SPLITS = """
    SELECT v.name, x.task, COALESCE(x.split, g.split) AS split FROM version_example x
    JOIN version_group g ON g.version = x.version AND g.group_name = x.group_name
    JOIN version v ON v.id = x.version WHERE v.project = :project AND v.is_snapshot = 1"""


def labels_keep_their_standing(event: Event, _: Model) -> None:
    """The time of a label starts retention, and its method and support decide which exports have it."""
    if event.respells or event.operation == "start_training":
        assert _standing(event.before) == _standing(event.after), (event.before.tasks, event.after.tasks)
        assert event.before.rows["listed_versions"] == event.after.rows["listed_versions"]


def respelling_keeps_who_was_right(event: Event, _: Model) -> None:
    if not event.respells:
        return
    for task in event.after.tasks.values():
        earlier = event.before.tasks[task.id]
        for old, new in zip(earlier.votes, task.votes, strict=True):
            if event.operation == "act_on_tasks":
                spelling = event.body["spelling"]
                respelled = re.sub(rf"\b{spelling['find']}\b", spelling["replacement"], old.answer)
                assert new.answer == (respelled if task.label != earlier.label else old.answer), (earlier, task)
                assert new.answer == task.label or old.answer != earlier.label, (earlier, task)
            else:
                assert new.answer == old.answer or task.label != earlier.label, (earlier, task)


def snapshots_are_no_parents(event: Event, _: Model) -> None:
    if event.succeeded("freeze_version"):
        version = event.reply.json
        assert not version["is_snapshot"], version
        assert version["parent"] in [None, *(row.name for row in event.after.rows["listed_versions"])], version


def only_listed_versions_start_retention(event: Event, model: Model) -> None:
    rules = event.before.rows["retention"] + event.after.rows["retention"]
    if not rules or any(rule.media_after != "frozen" for rule in rules) or event.operation == "erase_data":
        return
    frozen = {task for examples in model.examples.values() for task, rows in examples.items() if not rows[0].is_verdict}
    tasks = event.after.tasks.values()
    for source in {task.source for task in tasks if not task.has_content and _had_content(task.id, event.before)}:
        labeled = {task.id for task in tasks if task.source == source and task.label}
        is_frozen = any(task.source == source and task.id in frozen for task in tasks)
        assert is_frozen or not labeled, f"the recording of {labeled} has expired, but is in no version"


def check_training(history, training: dict) -> set[int]:
    """It has today's labels, and learns from nothing that the latest version with a test split holds out.

    Returns the tasks that it learns from.
    """
    rows = history.deployment.database.read({"rows": SNAPSHOT_SPLITS}, history.project)["rows"]
    splits = {row.task: row.split for row in rows if row.name == training["job"]["version"]}
    wanted = {
        task.id for task in history.state.tasks_in("settled")
        if task.has_content and not task.gold and not task.private_flags and task.method != "prediction"}
    assert wanted <= splits.keys(), f"the training lacks the labels of {wanted - splits.keys()}"
    for name, version in reversed(history.model.versions.items()):
        own = {task: parts[0].split for task, parts in history.model.examples[name].items() if task in splits}
        if "test" in own.values():
            learned = {task for task, split in own.items() if split != "train" and splits[task] == "train"}
            assert not learned, f"the training learns from {learned}, which {name} holds out"
        if version["filter"] is None:
            break
    return {task for task, split in splits.items() if split == "train"}


def _standing(state: Snapshot) -> dict[int, tuple]:
    return {
        task.id: (task.state, task.method, task.support, task.decided_at, [row.id for row in task.decisions])
        for task in state.tasks.values()}


def _had_content(task: int, state: Snapshot) -> bool:
    return task in state.tasks and bool(state.tasks[task].has_content)
