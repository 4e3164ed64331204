"""Pictures and recordings in a form's fields, from their import to their erasure."""

import ctypes
import fcntl
import hashlib
import os
import subprocess
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.form_imports import EmptyForm, lines, zipped
from support.forms import choice
from support.pictures import encoded, scene
from support.program import quorum_binary
from support.recordings import recording
from support.s3_server import MEDIA, Service, admin
from support.server import Client, Server, files_below, wait_for


def download(client: Client, path: str) -> tuple[str, bytes]:
    request = urllib.request.Request(client.base + path, headers={"Authorization": f"Bearer {client.token}"})
    with urllib.request.urlopen(request) as response:
        return response.headers["Content-Type"], response.read()


def is_stored(folder, content: bytes) -> bool:
    return any(files_below(folder, hashlib.sha256(content).hexdigest()))


def openings_of(path: str):
    """A stream that has something to read once a process has opened the file."""
    libc, in_open = ctypes.CDLL(None), 0x20
    events = libc.inotify_init1(os.O_NONBLOCK | os.O_CLOEXEC)
    assert libc.inotify_add_watch(events, os.fsencode(path), in_open) >= 0
    return os.fdopen(events, "rb", buffering=0)


def test_pictures_are_served_counted_copied_and_erased(site_on_each_database):
    site = site_on_each_database
    form = EmptyForm(site, ask="text", photos="image[]")
    own, shared = encoded(scene(1)), encoded(scene(2), "JPEG")
    table = lines({"ask": "a", "photos": ["p/1.png", "2.png"], "group": "Ada"}, {"ask": "b", "photos": ["p/2.png"]})
    form.load(zipped({"rows.jsonl": table, "p/1.png": own, "p/2.png": shared}), "set.zip")
    form.take("ann", 2)
    urls = form.fields()[0]["photos"]
    assert [download(site.people["ann"], url) for url in urls] == [("image/png", own), ("image/jpeg", shared)]
    with pytest.raises(urllib.error.HTTPError, match=r"40[34]"):
        download(site.people["bob"], urls[0])

    form.call("lead", "POST", f"{form.path}/erasures", {"speaker": "Ada", "confirm": True})
    wait_for(lambda: not is_stored(site.data, own), "the erasure")
    assert is_stored(site.data, shared)
    copy = "/projects/{id}".format(**form.call("lead", "POST", f"{form.path}/copies", {"name": "Copy", "data": True}))
    wait_for(lambda: form.call("lead", "GET", f"{copy}/tasks")["tasks"], "the copy")
    for project in (form.path, copy):
        assert form.call("lead", "GET", f"{project}/storage")["bytes"] == len(shared)
        [source] = form.call("lead", "GET", f"{project}/sources")["sources"]
        form.call("lead", "POST", f"{project}/erasures", {"source": source["id"], "confirm": True})
    wait_for(lambda: not is_stored(site.data, shared), "the erasure")


def test_only_pictures_that_came_with_the_table_and_fit_the_quota_are_taken(site, tmp_path):
    form = EmptyForm(site, photo="image")
    picture, outside = encoded(scene(3)), tmp_path / "outside.png"
    outside.write_bytes(picture)
    site.lead.call("PUT", f"/api/v1{form.path}/storage/quota", {"bytes": 5000}, headers={"If-Match": "*"})
    stored = {"key": "blobs/00/" + "0" * 64, "name": "a.png", "type": "image/png"}
    for cell, message in [(str(outside), "missing"), (stored, "missing"), ("b.png", "not a PNG"), ("a.png", "quota")]:
        with pytest.raises(AssertionError, match=message):
            form.load(zipped({"rows.jsonl": lines({"photo": cell}), "a.png": picture, "b.png": "<svg/>"}), "set.zip")
    assert not is_stored(site.data, picture)


@pytest.mark.slow
def test_a_folder_of_pictures_is_imported_and_backed_up(site, tmp_path):
    pictures = [encoded(scene(seed), "WEBP") for seed in (4, 5)]
    for folder, picture in zip(["cats", "dogs"], pictures, strict=True):
        (tmp_path / "set" / folder).mkdir(parents=True)
        (tmp_path / "set" / folder / "1.webp").write_bytes(picture)
    form = EmptyForm(site, photo="image")
    form.run("import", tmp_path / "set")
    assert [download(site.lead, fields["photo"])[1] for fields in form.fields()] == pictures
    subprocess.run([quorum_binary(), "backup", "--data", site.data, "--out", tmp_path / "backup"], check=True)
    assert is_stored(tmp_path / "backup", pictures[0])


@pytest.mark.slow
@pytest.mark.parametrize("main", ["text", "audio"])
def test_a_form_with_files_comes_back_from_its_export(site, tmp_path, main):
    questions = [choice("good"), {"name": "note", "kind": "text", "match": "none"}]
    types = {"clip": main, "said": "text", "photo": "image", "others": "audio[]"}
    files = {"1.wav": recording(["digits/1"], 1), "2.wav": recording(["digits/2"], 2), "a.png": encoded(scene(6))}
    row = {"clip": "1.wav", "said": '["one",  1]', "photo": "a.png", "others": ["2.wav"], "good": "no", "note": "Hm"}
    form = EmptyForm(site, questions, **types)
    form.load(zipped(files | {"rows.jsonl": lines(row | {"annotator": "ann"})}), "set.zip", "annotations")
    form.call("lead", "POST", f"{form.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    for name in ("jsonl", "parquet"):
        form.run("export", "--version", "v1", "--format", name, "--fail-on", "none", "--out", tmp_path / name)
        again = EmptyForm(site, questions, **types)
        again.run("import", tmp_path / name)
        [fields] = again.fields()
        assert (fields["said"], again.answers()) == (row["said"], [{"good": "no"}])
        assert download(site.lead, fields["photo"]) == ("image/png", files["a.png"])
        assert download(site.lead, fields["others"][0]) == ("audio/wav", files["2.wav"])


@pytest.mark.slow
def test_answers_never_go_to_a_recording_with_other_fields(site):
    form = EmptyForm(site, audio="audio", said="text")
    clip = {"1.wav": recording(["digits/1"], 3)}
    form.load(zipped(clip | {"metadata.csv": "file_name,transcription\n1.wav,one\n"}), "set.zip")
    done = form.load(zipped(clip | {"metadata.csv": "file_name,said,good\n1.wav,won,no\n"}), "set.zip", "annotations")
    assert "already has a task with other fields" in done["left_out"][0]
    assert ([fields["said"] for fields in form.fields()], form.answers()) == (["one"], [])


@pytest.mark.slow
@pytest.mark.parametrize("main", ["text", "audio"])
def test_files_need_an_allowed_type_whatever_their_name(site, main):
    form = EmptyForm(site, clip=main, photo="image")
    site.lead.call("PUT", f"/api/v1{form.path}/storage/rules", {"types": ["wav", "jpg"]}, headers={"If-Match": "*"})
    files = {"rows.jsonl": lines({"clip": "1.wav", "photo": "a.jpg"}), "1.wav": recording(["digits/1"], 4)}
    with pytest.raises(AssertionError, match="image/png, which the project does not accept"):
        form.load(zipped(files | {"a.jpg": encoded(scene(7))}), "set.zip")
    assert form.load(zipped(files | {"a.jpg": encoded(scene(7), "JPEG")}), "set.zip")["items"] == 1


def test_a_file_that_is_erased_while_its_corpus_is_cut_is_stored_again(site):
    form = EmptyForm(site, clip="audio", photo="image")
    clip, picture = recording(["digits/1"], 5), encoded(scene(8))
    files = {"rows.jsonl": lines({"clip": "1.wav", "photo": "a.png"}), "1.wav": clip, "a.png": picture}
    digest = hashlib.sha256(picture).hexdigest()
    # The recording's lock holds the import between storing the picture and recording it.
    with ThreadPoolExecutor() as pool, (site.data / "locks" / hashlib.sha256(clip).hexdigest()[:2]).open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with openings_of(lock.name) as openings:
            importing = pool.submit(form.load, zipped(files), "set.zip")
            wait_for(lambda: openings.read(4096), "the import to try the recording's lock")
        (site.data / "blobs" / digest[:2] / digest).unlink()
    assert importing.result()["items"] == 1
    assert download(site.lead, form.fields()[0]["photo"])[1] == picture


@pytest.mark.slow
def test_a_picture_in_s3_is_served_and_goes_with_its_purged_project(storage, tmp_path):
    picture = encoded(scene(9))
    with Server(tmp_path / "data", ["--media", MEDIA], storage.environment) as visitor:
        service = Service(visitor.base, admin(visitor, tmp_path / "data"), tmp_path / "data", storage)
        call, name = service.lead.call, {"name": "Photos"}
        form = {"fields": [{"name": "photo", "type": "image"}], "questions": [choice("good")]}
        project = call("POST", "/api/v1/projects", name | {"form": form, "policy": "1/1"})
        root = "/api/v1/projects/{id}".format(**project)
        call("POST", f"{root}/imports?filename=set.zip", zipped({"a.png": picture}), "application/octet-stream")
        [task] = call("GET", f"{root}/tasks")["tasks"]
        assert download(service.lead, task["chunk"]["fields"]["photo"])[1] == picture
        assert [key[-64:] for key in service.keys("blobs/")] == [hashlib.sha256(picture).hexdigest()]
        call("POST", f"{root}/deletion", name)
        call("POST", root.replace("/projects", "/deleted-projects") + "/purge", name)
    # Housekeeping runs when a server starts.
    with Server(tmp_path / "data", ["--media", MEDIA], storage.environment):
        wait_for(lambda: not service.keys("blobs/"), "the purge")
