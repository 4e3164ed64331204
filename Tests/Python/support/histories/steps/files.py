"""Making and deleting captions, trained models and stored exports."""

from datetime import timedelta

from support.histories.history import EXPERTS, LABELERS, MANAGERS, History, NothingToDo
from support.histories.laws import files, side_effects
from support.histories.steps import labeling, sources, step
from support.histories.steps.versions import RATIOS
from support.histories.stored import TrainedModel

REASON = "A history's data."
# The number that a training needs.
MIN_CLIPS = 5
EXPORTS = [
    {"format": "jsonl", "reason": REASON}, {"format": "jsonl", "fail_on": "none"},
    {"format": "parquet", "fail_on": "none"},
]


def upload_for_captions(history: History, filename: str, content: bytes, **options) -> int:
    """A history's recordings are tones, which a model gets only on request."""
    options = {"all_chunks": "true", "keep_recording": history.pick(["true", "false"])} | options
    return history.get(history.member(*MANAGERS), "caption_file", content, filename=filename, **options)["id"]


@step(1.2, "caption_file", "download_captions")
def caption_file(history: History):
    """It may have the sound or the name of one of the project's files, and may be written by a trained model."""
    number = next(history.numbers)
    known = [int(row.filename[:-4]) for row in history.state.rows["sources"] if row.filename[:-4].isdigit()]
    name, sound = (history.pick(known) if known and history.chance(0.3) else number for _ in range(2))
    options = {"group": history.pick(sources.SPEAKERS)} if history.chance(0.7) else {}
    if history.state.models and history.chance(0.5):
        training = history.get(history.admin, "get_training", job=history.pick(sorted(history.state.models)))
        options["model"] = training["model"]
    job = upload_for_captions(history, f"{name}.mp4", sources.recording(sound), **options)
    assert history.state.captions[job].state == "done", history.state.captions[job]
    assert b"heard" in history.call(history.admin, "download_captions", job=job).content
    if history.chance(0.3):
        lines = history.call(history.admin, "download_captions", job=job, max_line_length=10).content.splitlines()
        assert all(len(line) <= 10 or b"-->" in line for line in lines) and len(lines) > 3, lines


@step(0.3, "caption_file")
def abandon_captions(history: History):
    """They are deleted before their job has ended, or it fails."""
    content = history.pick([b"No sound.", sources.recording(next(history.numbers))])
    job = upload_for_captions(history, history.name("talk") + ".mp4", content, waits=history.chance(0.3))
    history.call(history.admin, "delete_captions", job=job)


@step(1, "correct_captions")
def correct_captions(history: History):
    """The body is the file again, another file, or nothing."""
    job = history.pick(history.state.captions)
    content = history.model.stored.captions[job].content
    body = history.pick([content, content, content, b"", sources.recording(next(history.numbers))])
    reply = history.call(history.member(*MANAGERS), "correct_captions", body, job=job)
    assert not reply.ok or body in (content, b""), "captions became the drafts of another recording"
    if reply.ok:
        for _ in range(2):
            labeling.answer_next_task(history, history.member(*LABELERS))


@step(1.5, "download_captions")
def download_corrected_captions(history: History):
    job = history.pick(row.id for row in history.state.captions.values() if row.source)
    history.call(history.member(*MANAGERS), "download_captions", job=job, format="txt")


@step(0.6)
def delete_captions(history: History):
    job = history.pick(history.state.captions)
    if history.call(history.member(*MANAGERS), "delete_captions", job=job).ok:
        assert history.call(history.admin, "download_captions", job=job).status == 404
        files.check_caption_recordings(history)


def train(history: History, is_cancelled: bool = False) -> int:
    """It freezes a snapshot. All recordings of a history sound the same, so the gate needs a reason."""
    if history.kind != "transcription":
        raise NothingToDo
    if tasks := [task.id for task in history.state.tasks_in("open")][:MIN_CLIPS]:
        action = {"action": "label", "label": history.answer(tasks[0]), "tasks": tasks}
        for expert in (history.admin, history.member("reviewer")):
            history.call(expert, "act_on_tasks", action)
    training = history.get(history.member(*MANAGERS), "start_training", {"reason": REASON}, waits=False)
    job = training["id"]
    history.model.stored.models[job] = TrainedModel(side_effects.check_training(history, training))
    if is_cancelled:
        history.call(history.admin, "cancel_job", job=job)
    listed = [version["name"] for version in history.get(history.admin, "list_versions")["versions"]]
    assert training["job"]["version"] not in listed, listed
    [row] = [row for row in history.state.rows["trainings"] if row.id == job]
    # Retention may have taken its recordings meanwhile.
    has_lost_data = not all(history.state.tasks[task].has_content for task in history.state.tasks)
    assert row.state == "done" or is_cancelled or has_lost_data, row
    files.check_files(history)
    return job


@step(2)
def start_training(history: History):
    train(history, is_cancelled=history.chance(0.5))


@step(1)
def delete_trained_model(history: History):
    job = history.pick(sorted(history.state.models))
    if history.call(history.member(*MANAGERS), "delete_trained_model", job=job).ok:
        assert history.call(history.admin, "download_trained_model", job=job).status == 404
        files.check_files(history)


def store_export(history: History, version: str, request: dict) -> tuple[str, str]:
    """Returns its version and its name. The step ends if the version cannot be exported like this."""
    requested_at = history.clock.now
    job = history.get(history.member(*MANAGERS), "export_version", request, version=version)
    [job] = [each for each in history.get(history.admin, "list_jobs")["jobs"] if each["id"] == job["id"]]
    if job["state"] != "done":
        raise NothingToDo
    return files.export_has_the_same_bytes_again(history, job, request, requested_at)


def _some_export(history: History) -> tuple[str, str]:
    exports = history.model.stored.exports
    stored = [key for key in exports if (files.export_folder(history, key) / "manifest.json").exists()]
    if stored and history.chance(0.8):
        return history.pick(stored)
    if not history.model.versions:
        history.get(history.admin, "freeze_version", {"ratios": RATIOS[0], "seed": 1})
    return store_export(history, history.pick(history.model.versions), history.pick(EXPORTS))


def export_again(history: History, key: tuple[str, str]) -> None:
    export = history.model.stored.exports[key]
    try:
        store_export(history, key[0], export.request)
    except NothingToDo:
        has_changed = export.inputs != files.export_inputs(history, key[0])
        assert has_changed or "export_version" in history.journal[-1], f"the export {key} cannot be made again"


@step(0.4, "export_version", "get_export_archive")
def export_version(history: History):
    version, name = store_export(history, history.pick(history.model.versions), history.pick(EXPORTS))
    history.call(history.member(*EXPERTS), "get_export_archive", version=version, format=name)


def delete_stored_export(history: History, key: tuple[str, str]) -> None:
    version, name = key
    lineage = history.get(history.admin, "list_exports", version=version)
    history.get(history.member(*MANAGERS), "delete_export", version=version, format=name)
    history.model.stored.delete_export(key)
    assert history.call(history.admin, "delete_export", version=version, format=name).status == 404
    assert len(history.must(history.admin, "list_exports", version=version)["exports"]) == len(lineage["exports"])
    files.check_files(history)


@step(0.4, "delete_export", "list_stored_exports")
def delete_export(history: History):
    key = _some_export(history)
    delete_stored_export(history, key)
    history.call(history.member(*EXPERTS), "list_stored_exports")
    if history.chance(0.6):
        export_again(history, key)


@step(0.15, "set_storage_rules")
def let_exports_expire(history: History):
    key = _some_export(history)
    sources.set_retention(history, {"export_days": 1})
    history.pass_time(timedelta(hours=history.pick([20, 25, 25])))
    files.check_files(history)
    if history.chance(0.6):
        export_again(history, key)
