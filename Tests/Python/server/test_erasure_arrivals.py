"""A speaker's name and words are erased however they arrived, and retention reaches the files in fields."""

import base64
import hashlib
import json
from pathlib import Path

import pytest

from support.cuts import bursts
from support.erasure import deployment
from support.form_imports import lines, zipped
from support.pictures import encoded, scene
from support.server import wait_for

pytestmark = pytest.mark.both_databases

NAME, WORDS = "Ysolde", "marzipan"
CAPTIONS = (
    f"WEBVTT\n\n00:00.000 --> 00:01.200\n<v {NAME}>I like {WORDS}.\n\n00:01.800 --> 00:03.000\n<v Tam>Good.\n").encode()
SPEECH = {"kind": "transcription", "labels": [], "chunking": {"min": 1, "max": 2.5, "pause": 0.3}}
TURNS = {"kind": "form", "labels": [], "form": {
    "fields": [{"name": "audio", "type": "audio"}],
    "questions": [{"name": "turns", "kind": "segments"}, {"name": "words", "kind": "transcription", "each": "turns"}]}}
PICTURES = {"kind": "form", "labels": [], "form": {
    "fields": [{"name": "image", "type": "image"}],
    "questions": [{"name": "pet", "kind": "classification", "labels": ["cat", "dog"]}]}}


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("arrivals"), request.param) as running:
        yield running


def tasks(service, root: str) -> list[dict]:
    return service.call("GET", f"{root}/task-search")["tasks"]


def picture(seed: int) -> str:
    return "data:image/png;base64," + base64.b64encode(encoded(scene(seed))).decode()


def is_stored(service, seed: int) -> bool:
    return any(service.data.glob(f"blobs/*/{hashlib.sha256(encoded(scene(seed))).hexdigest()}"))


def test_nothing_of_a_speaker_is_left_however_it_arrived(service):
    texts, talks = service.project("Texts"), service.project("Talks", **SPEECH)
    pictures = service.project("Pictures", **PICTURES)
    service.upload(texts, CAPTIONS, "visit.vtt")
    service.upload(texts, zipped({"inner.vtt": CAPTIONS.replace(b"Good", b"Fine")}), "captions.zip")
    service.load(texts, [{"text": f"More {WORDS}", "speaker": NAME}, {"text": "Yes.", "speaker": "Tam"}])
    service.load(texts, [{"text": f"Less {WORDS}", "Speaker": f"{NAME} "}], "other.jsonl")
    manifest = f"file_name,text,speaker\n{NAME}_1.wav,{WORDS},{NAME}\n{WORDS}.wav,missing,{NAME}\n"
    service.upload(talks, zipped({f"{NAME}_1.wav": bursts(1), "metadata.csv": manifest}), f"{NAME}.zip")
    service.upload(talks, CAPTIONS, "later.vtt", cut="speakers")
    rows = lines({"image": f"{NAME}.png", "group": NAME})
    service.upload(pictures, zipped({"rows.jsonl": rows, f"{NAME}.png": encoded(scene(1))}), "faces.zip")
    broken = zipped({f"{NAME}/rows.csv": f"image,note\n{WORDS}.png,x\n", "other.png": encoded(scene(2))})
    assert service.upload(pictures, broken, "broken.zip")["state"] == "failed"
    log = Path(service.server.log.name).read_text()
    assert "An import failed" in log and NAME not in log and WORDS not in log
    backup = service.back_up("before")

    for root in (texts, talks, pictures):
        service.erase(root, speaker=NAME)
    service.upload(talks, bursts(2), "later.wav")
    assert len(tasks(service, talks)) == 2
    service.assert_erased(f"{NAME}|{WORDS}")
    assert not is_stored(service, 1)
    copy = service.call("POST", f"{texts}/copies", {"name": "Others", "data": True})["id"]
    for root in (texts, f"/projects/{copy}"):
        assert sorted(task["chunk"]["text"] for task in tasks(service, root)) == ["Fine.", "Good.", "Yes."]
    service.restore(backup)
    service.assert_erased(f"{NAME}|{WORDS}")


@pytest.mark.slow
@pytest.mark.parametrize("settings", [SPEECH, TURNS], ids=["transcript", "turns"])
def test_a_speaker_is_erased_from_a_task_with_several_voices(service, settings):
    root = service.project(f"Shared {settings['kind']}", **settings)
    service.upload(root, bursts(2), "talk.wav", cut="whole")
    service.upload(root, CAPTIONS, "talk.vtt")
    assert len(tasks(service, root)) == 1
    assert service.erase(root, speaker=NAME)["chunks"] == 1
    service.assert_erased(f"{NAME}|{WORDS}")


def test_an_erasure_reaches_captions_that_were_uploaded_just_before(service):
    root = service.project("Hurried")
    service.call("POST", f"{root}/sources", CAPTIONS, filename="fresh.vtt")
    assert service.erase(root, speaker=NAME)["chunks"] == 1


def settled_pictures(service, name: str, seed: int) -> str:
    root = service.project(name, **PICTURES)
    service.load(root, [{"image": picture(seed), "annotator": "old", "pet": "cat"}], content="annotations")
    return root


def test_retention_deletes_the_files_in_fields_and_keeps_the_labels(service):
    root = settled_pictures(service, "Expiring", 3)
    service.load(root, [{"image": picture(4)}], "open.jsonl")
    version, backup = service.freeze(root), service.back_up("with pictures")
    service.call("PUT", f"{root}/storage/rules", {"retention": {"media_days": 0}})
    for restart in (service.restart, lambda: service.restore(backup)):
        restart()
        wait_for(lambda: not is_stored(service, 3), "retention")
        assert is_stored(service, 4)
        settled = tasks(service, root)[0]
        assert json.loads(settled["consensus"]["label"]) == {"pet": "cat"}
        with pytest.raises(AssertionError, match=": 404 "):
            service.call("GET", f"/tasks/{settled['id']}/fields/image/0")
        assert service.call("GET", version)["erased"] == 1
        service.quorum("media", "verify")


@pytest.mark.slow
def test_an_upgraded_project_keeps_those_files_until_a_manager_confirms(service):
    root, witness = settled_pictures(service, "Upgraded", 5), settled_pictures(service, "New", 6)
    service.sql("UPDATE project SET spares_field_files = 1 WHERE name = 'Upgraded'")
    for project in (root, witness):
        service.call("PUT", f"{project}/storage/rules", {"retention": {"media_days": 0}})
    service.restart()
    wait_for(lambda: not is_stored(service, 6), "retention")
    path = f"{root}/storage/retention/fields"
    assert is_stored(service, 5) and [due["erases"] for due in service.call("GET", path)["due"]] == ["fields"]
    with pytest.raises(AssertionError, match=": 409 "):
        service.call("POST", path, {"due": 0})
    service.call("POST", path, {"due": 1})
    service.restart()
    wait_for(lambda: not is_stored(service, 5), "retention")
    assert service.call("GET", path) == {"spared": False, "due": []}
