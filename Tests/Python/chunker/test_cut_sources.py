"""Projects with recordings that are kept whole, cut at segments or cut by channel, from uploads and from imports."""

import base64
import json

import numpy
import pytest
from praatio import textgrid

from support.calls import RATE, call_samples, prompt, rttm, turns, wav
from support.cuts import download, samples_of
from support.erasure import Deployment, deployment
from support.server import wait_for

SAMPLES = call_samples()
CALL = wav(SAMPLES)


@pytest.fixture(scope="module", params=[
    "sqlite", "postgres", pytest.param("sqlite and s3", marks=pytest.mark.slow(release=True))])
def service(request, tmp_path_factory):
    storage = request.getfixturevalue("storage") if "s3" in request.param else None
    with deployment(tmp_path_factory.mktemp("cuts"), request.param.split()[0], storage) as running:
        yield running


@pytest.fixture
def root(service, request) -> str:
    return service.project(request.node.name, {"ann": "annotator"}, kind="transcription", labels=[])


def tasks_of(service: Deployment, root: str) -> list[dict]:
    tasks = service.call("GET", f"{root}/tasks", limit=500)["tasks"]
    return [task for task in tasks if task["state"] != "discarded"]


def voices(tasks: list[dict]) -> list[tuple]:
    return [(task["chunk"].get("channel"), task["chunk"].get("speaker"), task["chunk"]["start"]) for task in tasks]


def assert_true_to_the_call(service: Deployment, tasks: list[dict]) -> None:
    for task in tasks:
        chunk = task["chunk"]
        heard = samples_of(download(service.client(), f"/api/v1/tasks/{task['id']}/audio")) >> 16
        start, end = (round(chunk[edge] * RATE) for edge in ("start", "end"))
        assert numpy.array_equal(heard, SAMPLES[start:end, chunk["channel"]])


def copy_of(service: Deployment, root: str) -> str:
    copy = f"/projects/{service.call('POST', f'{root}/copies', {'name': f'Copy of {root}', 'data': True})['id']}"
    wait_for(lambda: all(source["state"] == "ready" for source in service.call("GET", f"{copy}/sources")["sources"]),
             "the copy")
    return copy


def load(service: Deployment, root: str, path, *options) -> dict:
    return json.loads(service.quorum("import", path, "--project", root.rpartition("/")[2], "--json", *options))


def manifest(folder, rows: list[dict]):
    path = folder / "manifest.jsonl"
    path.write_text("".join(json.dumps({"text": "Hello"} | row) + "\n" for row in rows))
    return path


@pytest.mark.slow
def test_a_call_gives_tasks_of_one_side_each_which_stay_in_one_split(service, root, tmp_path):
    source = service.upload(root, CALL, "call.wav", channels="split")
    assert (source["cut"], source["channels"]) == ("pauses", "split")
    tasks = tasks_of(service, root)
    assert [task["chunk"]["channel"] for task in tasks] == [0, 1, 0, 1]
    assert_true_to_the_call(service, tasks)
    assert voices(tasks_of(service, copy_of(service, root))) == voices(tasks)

    while service.answer(root, "ann", "Hello"):
        pass
    service.freeze(root, ratios={"train": 0.5, "validation": 0, "test": 0.5})
    for name in ("jsonl", "textgrid"):
        service.quorum("export", "--project", root.rpartition("/")[2], "--version", "v1", "--format", name,
                       "--fail-on", "none", "--out", tmp_path / name)
    [shard] = [path for path in (tmp_path / "jsonl").rglob("*.jsonl") if path.name != "lineage.jsonl"]
    rows = sorted((json.loads(line) for line in shard.read_text().splitlines()), key=lambda row: row["start"])
    assert [(row["channel"], row["speaker"][-3:]) for row in rows] == [(0, "-c0"), (1, "-c1")] * 2
    [grid] = (tmp_path / "textgrid").rglob("*.TextGrid")
    tiers = textgrid.openTextgrid(str(grid), includeEmptyIntervals=False).tiers
    assert [[entry.start for entry in tier.entries] for tier in tiers] == [
        [row["start"] for row in rows[side::2]] for side in (0, 1)]


@pytest.mark.slow
def test_context_and_moved_cuts_stay_on_their_channel(service, request):
    chunking = {"min": 0.5, "max": 2, "pause": 0.3}
    root = service.project(request.node.name, kind="transcription", labels=[], chunking=chunking)
    service.upload(root, CALL, "call.wav", channels="split")
    tasks = tasks_of(service, root)
    # Both sides speak here, and this side's turn is too long for one chunk.
    task = next(task for task in tasks if task["chunk"]["channel"] == 0 and task["chunk"]["start"] > 6)
    after = service.call("GET", f"/tasks/{task['id']}/context")["after"]
    heard = samples_of(download(service.client(), after["audio"])) >> 16
    assert numpy.array_equal(heard, SAMPLES[after["start_sample"]:][:len(heard), 0])
    service.call("POST", f"/tasks/{task['id']}/cut", {"edge": "end", "sample": after["start_sample"] + 400})
    new = [each for each in tasks_of(service, root) if each["id"] > tasks[-1]["id"]]
    assert [each["chunk"]["channel"] for each in new] == [0, 0]
    assert_true_to_the_call(service, new)


@pytest.mark.slow
def test_a_resumable_upload_can_stay_whole(service, root):
    fields = {"filename": "call.wav", "cut": "whole"}
    metadata = ",".join(f"{name} {base64.b64encode(text.encode()).decode()}" for name, text in fields.items())
    tus = {"Tus-Resumable": "1.0.0"}
    headers = tus | {"Upload-Length": str(len(CALL)), "Upload-Metadata": metadata}
    service.call("POST", f"{root}/uploads", headers=headers)
    [(upload,)] = service.sql("SELECT MAX(id) FROM upload")
    service.client().call("PATCH", f"/api/v1{root}/uploads/{upload}", CALL, "application/offset+octet-stream",
                          tus | {"Upload-Offset": "0"})
    [task] = wait_for(lambda: tasks_of(service, root), "the task")
    assert task["chunk"]["duration"] == 15


def test_cutting_again_replaces_tasks_leases_and_files(service, root):
    service.upload(root, CALL, "call.wav")
    old = tasks_of(service, root)
    served = service.call("POST", f"{root}/assignments", by="ann")
    service.load(root, [{"task": old[0]["id"], "label": "draft"}], content="predictions", model="m")
    service.call("POST", f"{root}/imports", rttm().encode(), filename="call.rttm")
    tasks = tasks_of(service, root)
    assert voices(tasks) == [turn[:3] for turn in turns()] and tasks[0]["id"] > old[-1]["id"]
    assert_true_to_the_call(service, tasks)
    assert voices(tasks_of(service, copy_of(service, root))) == voices(tasks)
    with pytest.raises(AssertionError, match="404"):
        service.call("POST", f"/assignments/{served['assignment']['id']}/annotation", {"answer": "Late"}, by="ann")

    assert service.answer(root, "ann", "Hello")["task"]["id"] == tasks[0]["id"]
    service.call("POST", f"{root}/imports", rttm().encode(), filename="call.rttm")
    with pytest.raises(AssertionError, match="422"):
        service.call("POST", f"{root}/imports", rttm().replace("0.500", "0.200").encode(), filename="call.rttm")
    assert [task["id"] for task in tasks_of(service, root)] == [task["id"] for task in tasks]


def test_erasing_one_speaker_of_a_call_deletes_their_chunks_and_the_recording(service, root):
    call = CALL + b"only here"
    source = service.upload(root, call, "call.wav")
    service.call("POST", f"{root}/imports", rttm().encode(), filename="call.rttm")
    assert service.erase(root, speaker="Ada")["chunks"] == 2
    tasks = tasks_of(service, root)
    assert [task["chunk"]["speaker"] for task in tasks] == ["Bo", "Bo"]
    assert_true_to_the_call(service, tasks)
    files = service.files()
    assert call not in files.values()
    assert sum(name.startswith(f"media/{source['id']}/") and name.endswith(".flac") for name in files) == 2
    assert tasks_of(service, copy_of(service, root)) == []


@pytest.mark.slow
def test_a_recording_is_imported_once(service, root, tmp_path):
    for name in ("call.wav", "same.wav"):
        (tmp_path / name).write_bytes(CALL)
    assert load(service, root, tmp_path / "call.wav", "--channels", "split")["items"] == 4
    again = load(service, root, tmp_path / "same.wav")
    assert (again["items"], again["items_present"]) == (0, 4)
    assert "call.wav" in again["notes"][0] and "another way" in again["notes"][1]
    assert_true_to_the_call(service, tasks_of(service, root))


@pytest.mark.slow
def test_clips_are_tasks_even_if_identical_or_uploaded_before(service, root, tmp_path):
    clips = {"first.wav": wav(SAMPLES[:, 0]), "second.wav": wav(prompt("vm-goodbye")), "broken.wav": bytes(99)}
    clips["twin.wav"] = clips["second.wav"]
    for name, content in clips.items():
        (tmp_path / name).write_bytes(content)
    service.upload(root, clips["first.wav"], "first.wav")
    path = manifest(tmp_path, [
        {"audio_filepath": name, "duration": 15 if name == "first.wav" else 1, "speaker": name[:-4]} for name in clips])
    assert "broken.wav" in " ".join(load(service, root, path)["left_out"])
    tasks = tasks_of(service, root)
    assert sorted((task["chunk"]["speaker"], task["chunk"]["duration"]) for task in tasks) == [
        ("first", 15), ("second", 0.865), ("twin", 0.865)]
    assert load(service, root, path)["items_present"] == 3
    assert tasks_of(service, root) == tasks


@pytest.mark.slow
def test_a_recording_gets_the_segments_that_it_lacks(service, root, tmp_path):
    (tmp_path / "long.wav").write_bytes(wav(SAMPLES[:, 0]))
    for offsets in ([7, 0.5], [0.5, 11]):
        load(service, root, manifest(tmp_path, [
            {"audio_filepath": "long.wav", "offset": offset, "duration": 2, "speaker": f"at {offset}"}
            for offset in offsets]))
    tasks = tasks_of(service, root)
    assert voices(tasks) == [(None, f"at {offset}", offset) for offset in (0.5, 7, 11)]
    assert len(service.call("GET", f"{root}/sources")["sources"]) == 1
