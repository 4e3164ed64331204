"""Captions of uploaded files that do not become tasks."""

import io
import urllib.parse
import zipfile

import pytest
import webvtt

from support.erasure import deployment
from support.lifecycle import refusal
from support.recordings import recording
from support.server import wait_for
from support.training import TINY, Voice, tiny_whisper


@pytest.mark.slow
def test_files_get_captions_under_their_own_names_and_are_deleted(tmp_path):
    tiny_whisper()
    with deployment(tmp_path, "postgres") as service:
        voice = Voice(service, clips=[])
        speech = recording(["conf-leaderhasleft"], 1)
        for name, content in [("Урок 2.wav", speech), ("../Урок 2.mp4", speech), ("notes.mp4", b"Not a recording.")]:
            voice.call("POST", "captions", content, filename=name, model=TINY)
        first, _, broken = voice.captions()
        assert broken["job"]["state"] == "failed" and str(tmp_path) not in broken["job"]["failure"]
        assert not voice.call("GET", "sources")["sources"]

        disposition, srt = voice.download(f"captions/{first['id']}/file")
        assert disposition.isascii() and urllib.parse.unquote(disposition).endswith("''Урок 2.srt")
        assert srt.startswith(b"1\n00:00:00,") and b"left the conference" in srt
        archive = zipfile.ZipFile(io.BytesIO(voice.download("caption-archive?format=vtt")[1]))
        assert [name.count("/") for name in set(archive.namelist())] == [1, 1]
        assert "conference" in webvtt.from_string(archive.read(archive.namelist()[0]).decode())[0].text

        voice.call("DELETE", f"captions/{first['id']}")
        with refusal(404, "no job"):
            voice.call("GET", f"captions/{first['id']}/file")
        wait_for(lambda: not voice.stored("blobs/") and not voice.stored("tmp/"), "the uploads to be deleted")
        service.sql("UPDATE job SET finished_at = 0")
        service.restart()
        wait_for(lambda: not voice.call("GET", "captions")["captions"], "the captions to expire")


@pytest.mark.slow(release=True)
def test_the_latest_captions_of_a_video_get_its_name(tmp_path):
    tiny_whisper()
    with deployment(tmp_path, "sqlite") as service:
        voice = Voice(service, clips=[])
        for prompt in ["agent-pass", "conf-leaderhasleft"]:
            voice.call("POST", "captions", recording([prompt], 1), filename="talk.wav", model=TINY)
        voice.captions()
        archive = zipfile.ZipFile(io.BytesIO(voice.download("caption-archive")[1]))
        texts = {name.partition("/")[2]: archive.read(name) for name in archive.namelist()}
        assert b"conference" in texts["talk.srt"] and b"password" in texts["talk (2).srt"]


def test_a_waiting_file_survives_a_kill_but_not_the_erasure_of_its_possible_speaker(tmp_path):
    with deployment(tmp_path, "sqlite", QUORUM_WORKERS="0") as service:
        voice = Voice(service)
        voice.call("POST", "captions", b"zqxmarker", filename="zqxmarker.mp4")
        service.kill()
        service.start()
        assert any(name.startswith("blobs/") for name in service.files_with("zqxmarker"))
        voice.erase("000.wav")
        assert voice.call("GET", "jobs")["jobs"][0]["state"] == "queued"
        service.erase(voice.root, speaker="me")
        assert voice.call("GET", "jobs")["jobs"][0]["state"] == "cancelled"
        service.assert_erased("zqxmarker")
