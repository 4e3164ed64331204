"""Captions, models and exports stay until something names them, and then they are gone. Every file is declared."""

import fnmatch
import functools
import hashlib
import json
import time
from pathlib import Path

from support.erasure import inventory
from support.histories.event import Event
from support.histories.model import Model
from support.histories.snapshot import Snapshot
from support.histories.stored import DAY, Caption, Stored, StoredExport
from support.server import files_below, wait_for


@functools.cache
def declared_files() -> dict[str, dict]:
    return {place: entry for place, entry in inventory().items() if entry["kind"] == "file"}


def hashes_in(folder: Path) -> dict[str, str]:
    return {
        str(path.relative_to(folder)): hashlib.sha256(path.read_bytes()).hexdigest() for path in files_below(folder)}


def captions_and_models_go_only_when_named(event: Event, model: Model) -> None:
    """Also keeps the record of them. An erasure takes what its preview counts."""
    stored, reply = model.stored, event.reply.json
    if event.succeeded("caption_file"):
        stored.captions[reply["id"]] = Caption(
            event.person.id, event.parameters["filename"], event.body, event.parameters.get("group"), event.time,
            event.parameters.get("keep_recording") == "true")
        stored.captioned_files.add(stored.captions[reply["id"]].sha256)
    elif event.succeeded("correct_captions"):
        stored.captions[reply["id"]].source = reply["source"]
    elif event.succeeded("delete_captions"):
        del stored.captions[event.parameters["job"]]
    elif event.succeeded("delete_trained_model"):
        stored.models.pop(event.parameters["job"], None)
    elif event.succeeded("accept_problem"):
        version = event.parameters["version"]
        stored.acceptances[version] = stored.acceptances.get(version, 0) + 1
    elif event.succeeded("erase_data"):
        captions, models = stored.erased_by(event.body, event.before)
        counts = [reply.get("captions", 0), reply.get("models", 0)]
        assert counts == [len(captions), len(models)], f"{reply} does not count captions {captions}, models {models}"
        if event.body["confirm"]:
            stored.captions = {job: each for job, each in stored.captions.items() if job not in captions}
    stored.captions = {
        job: each for job, each in stored.captions.items() if each.uploader not in model.erased_users}
    check_rows(stored, event.after, event.time)


def captions_have_the_labels_of_their_tasks(event: Event, model: Model) -> None:
    """Whoever downloads them has seen the labels that rest on other people's answers."""
    if not event.succeeded("download_captions") or event.parameters.get("format") != "txt":
        return
    source, text = event.after.captions[event.parameters["job"]].source, "".join(event.reply.content.decode().split())
    for task in event.after.tasks_in("settled"):
        if task.source != source or task.gold or task.private_flags or event.after.form:
            continue
        assert "".join(task.label.replace("[silence]", "").split()) in text, f"{task.label} is not in {text}"
        if any(vote.annotator != event.person.id for vote in task.votes):
            assert event.person.id in {row.account for row in task.readers}, f"task {task.id} was seen unnoticed"


def recordings_stay_only_when_chosen(event: Event, model: Model) -> None:
    """A kept recording stays with its finished captions, until retention is due or it becomes a source."""
    for job, caption in model.stored.captions.items():
        is_due = any(_is_due(caption.uploaded_at, each.media_days, event.time) for each in (event.before, event.after))
        is_handed_over = event.succeeded("correct_captions") and event.parameters["job"] == job
        caption.may_lack_recording |= is_due or is_handed_over
        is_wanted = caption.keeps_recording and event.after.captions[job].state == "done"
        if row := event.after.caption_recordings.get(job):
            assert is_wanted and row.sha256 == caption.sha256, f"{row} is kept for {caption}"
        else:
            assert not is_wanted or caption.may_lack_recording, f"the recording of {caption} is lost"


def check_rows(stored: Stored, state: Snapshot, now: float) -> None:
    """The record forgets captions that have expired, and models whose data is erased or has expired."""
    stored.captions = {
        job: each for job, each in stored.captions.items() if job in state.captions or not each.may_have_expired(now)}
    assert state.captions.keys() == stored.captions.keys(), f"{state.captions} instead of {stored.captions}"
    stored.models = {job: each for job, each in stored.models.items() if not each.has_lost_data(state)}
    trained = stored.models.keys() & {row.id for row in state.rows["trainings"] if row.state == "done"}
    assert state.models == trained, f"the models are {state.models} instead of {trained}"


def wait_for_deletion(history, kind: str) -> None:
    query = {"files": f"SELECT name FROM erasure_file WHERE kind = '{kind}'"}
    wait_for(lambda: not history.deployment.database.read(query, history.project)["files"], f"a {kind} to be deleted")


def check_model_files(history, stored: Stored, state: Snapshot) -> None:
    """A model has the files that it had when its training ended. No other training has any."""
    wait_for_deletion(history, "model")
    found = {row.id: hashes_in(history.data / "models" / str(row.id)) for row in state.rows["trainings"]}
    # Retention may have taken a model meanwhile.
    for job in state.models & Snapshot(history.deployment.database, history.project).models:
        model = stored.models[job]
        model.files = model.files or found[job]
        assert found[job] == model.files != {}, f"model {job} has {found[job]} instead of {model.files}"
    ended = {row.id for row in state.rows["trainings"] if row.state == "done"}
    assert not (left := [job for job in ended - state.models if found[job]]), f"the removed models {left} have files"


def check_caption_recordings(history) -> None:
    """A file that was uploaded for captions is stored for as long as captions or a source need it, and no longer."""

    def is_stored(sha256: str) -> bool:
        return (history.data / "blobs" / sha256[:2] / sha256).exists()

    def hashes(query: str) -> set[str]:
        return {row.sha256 for row in history.deployment.database.read({"rows": query}, history.project)["rows"]}

    uploads, kept = history.model.stored.captioned_files, "SELECT sha256 FROM caption_file"
    missing = {sha256 for sha256 in uploads if not is_stored(sha256)}
    assert not (lost := missing & hashes(kept)), f"the kept recordings {lost} are missing"
    unneeded = uploads - missing - hashes(f"{kept} UNION SELECT sha256 FROM source")
    wait_for(lambda: not any(map(is_stored, unneeded)), f"{unneeded} to be deleted")


def due_recordings_are_released(history) -> None:
    """Waits for that. The clock has just been put forward, which wakes the worker."""
    now = history.clock.now

    def due() -> list[int]:
        state = Snapshot(history.deployment.database, history.project)
        rows = state.caption_recordings.values()
        return [row.id for row in rows if _is_due(row.finished_at / 1000 + 60, state.media_days, now)]

    if history.state.caption_recordings:
        wait_for(lambda: not due(), "retention to release the kept recordings")


def export_inputs(history, version: str) -> tuple:
    model, tasks = history.model, history.state.tasks
    remaining = {task for task in model.examples[version] if task in tasks and tasks[task].has_content}
    return (
        remaining, model.erased_speakers, len(model.erased_users), history.state.settings.name,
        model.stored.acceptances.get(version), _judged_sample(history, version))


def _judged_sample(history, version: str) -> int:
    """The card of a version with a judge also changes if a drawn task is erased that is none of its examples."""
    query = "SELECT v.name FROM version_judge_sample x JOIN version v ON v.id = x.version WHERE v.project = :project"
    rows = history.deployment.database.read({"rows": query}, history.project)["rows"]
    return sum(row.name == version for row in rows)


def export_folder(history, key: tuple[str, str]) -> Path:
    version, name = key
    return history.data / "exports" / history.model.versions[version]["digest"] / name


def export_has_the_same_bytes_again(history, job: dict, request: dict, requested_at: float) -> tuple[str, str]:
    """Records an export whose job is done, and returns its version and its name."""
    exports, key = history.model.stored.exports, (job["version"], job["export_name"])
    export = StoredExport(
        request, export_inputs(history, key[0]), hashes_in(export_folder(history, key)), requested_at,
        history.clock.now, {job["id"]})
    assert "manifest.json" in export.files, f"the export {key} is not stored"
    if (earlier := exports.get(key)) and earlier.inputs == export.inputs:
        changed = {path for path, _ in earlier.files.items() ^ export.files.items()}
        assert not changed, f"the export {key} has other bytes in {changed}"
    if earlier and not earlier.is_deleted:
        export.written_at, export.jobs = earlier.written_at, export.jobs | earlier.jobs
    exports[key] = export
    return key


def _is_due(since: float, days: int | None, now: float) -> bool:
    return days is not None and now - since >= days * DAY


def _listed_exports(history) -> dict[tuple[str, str], dict]:
    reply = history.api.call(history.admin, "list_stored_exports", project=history.project)
    assert reply.ok, reply.content
    return {(export["version"], export["name"]): export for export in reply.json["exports"]}


def notice_expired_exports(history, days: int | None) -> None:
    """A worker may apply the rule at any moment while it holds."""
    stored, now = history.model.stored, history.clock.now
    for key, export in stored.exports.items():
        is_due = not export.is_deleted and _is_due(export.written_at, days, now)
        if is_due and not (export_folder(history, key) / "manifest.json").exists():
            if export.inputs == export_inputs(history, key[0]):
                stored.delete_export(key)
            export.is_deleted = True


def due_exports_are_deleted(history) -> None:
    """Waits for that. The clock has just been put forward, which wakes the worker."""
    now, days = history.clock.now, history.state.export_days
    due = [key for key, export in history.model.stored.exports.items() if _is_due(export.requested_at, days, now)]
    if not history.state.settings.deleted_at:
        wait_for(lambda: not any(files_below(export_folder(history, key)) for key in due), f"{due} to be deleted")
    notice_expired_exports(history, days)


def exports_stay_until_deleted(history) -> None:
    if history.state.settings.deleted_at:
        return
    stored, listed = history.model.stored, _listed_exports(history)
    assert listed.keys() <= stored.exports.keys(), listed
    for key, export in stored.exports.items():
        folder = export_folder(history, key)
        if export.is_deleted:
            assert key not in listed and not files_below(folder), f"the deleted export {key} is there"
        elif not _is_due(export.written_at, history.state.export_days, history.clock.now):
            if export.inputs != export_inputs(history, key[0]):
                continue
            assert key in listed and hashes_in(folder) == export.files, f"the export {key} is lost or changed"
            sizes = [path.stat().st_size for path in files_below(folder)]
            assert [listed[key]["files"], listed[key]["bytes"]] == [len(sizes), sum(sizes)], listed[key]
    check_deleted_results(history, stored)


def check_deleted_results(history, stored: Stored) -> None:
    jobs = history.api.call(history.admin, "list_jobs", project=history.project).json["jobs"]
    offered = [job for job in jobs if job["id"] in stored.deleted_results and job["result"]]
    assert not offered, f"these jobs offer an export that was deleted: {offered}"


def every_file_is_declared(data: Path) -> None:
    names = [str(path.relative_to(data)) for path in files_below(data)]
    unknown = [name for name in names if not any(fnmatch.fnmatch(name, place) for place in declared_files())]
    assert not unknown, f"quorum inventory does not declare {unknown}"


def stored_files_verify(deployment) -> dict:
    """Returns the survey. One that overlaps with retention can miss a file that has just expired."""
    deadline = time.monotonic() + 120
    while True:
        revision = deployment.database.revision()
        done = deployment.quorum("media", "verify", "--json", check=False)
        if done.returncode == 0 or deployment.database.revision() == revision or time.monotonic() > deadline:
            break
    assert done.returncode == 0, done.stdout + done.stderr
    survey = json.loads(done.stdout)
    assert not survey["unknown"], survey
    return survey


def check_files(history) -> None:
    check_model_files(history, history.model.stored, history.state)
    check_caption_recordings(history)
    exports_stay_until_deleted(history)
    every_file_is_declared(history.data)
