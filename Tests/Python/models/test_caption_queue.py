"""Caption jobs with a stand-in for Whisper: their warnings, the uploader's choices, and the model that they share."""

import hashlib
import io
import json
import os
import signal
import subprocess
import uuid
import zipfile
from dataclasses import dataclass
from pathlib import Path

import pytest
import webvtt

from support.audio_tables import ffmpeg
from support.caption_model import FAILING, HELD, MARKER, MUTE, CaptionModel
from support.erasure import deployment
from support.lifecycle import quorum, refusal
from support.program import quorum_binary
from support.recordings import recording
from support.server import wait_for
from support.training import SENTENCES, TINY, Voice
from support.workers import LEASE, state

BASE = "openai/whisper-base"
DAY = 86_400_000


class Captions(Voice):
    def __init__(self, service, name: str = "Talks"):
        super().__init__(service, name, clips=[])

    def add(self, content: bytes, filename: str = "talk.wav", **query) -> int:
        return self.call("POST", "captions", content, filename=filename, **{"model": TINY} | query)["id"]

    def finished(self, content: bytes, filename: str = "talk.wav", **query) -> dict:
        job = self.add(content, filename, **query)
        return next(file for file in self.captions() if file["id"] == job)

    def states(self) -> list[str]:
        return [file["job"]["state"] for file in self.captions()]

    def text(self, job: int, query: str = "") -> str:
        return self.download(f"captions/{job}/file?{query}")[1].decode()

    def cues(self, job: int, query: str = "") -> list[webvtt.Caption]:
        return list(webvtt.from_string(self.text(job, f"format=vtt&{query}")))


def speech(seed: int = 1, sentences: int = 1) -> bytes:
    return recording(list(SENTENCES)[:sentences], seed)


def blob(content: bytes) -> str:
    digest = hashlib.sha256(content).hexdigest()
    return f"blobs/{digest[:2]}/{digest}"


def made(folder: Path, name: str, *options: str) -> bytes:
    """What FFmpeg makes of some speech."""
    (folder / "speech.wav").write_bytes(speech(sentences=3))
    return ffmpeg(folder / "speech.wav", folder / name, *options).read_bytes()


@pytest.fixture(scope="module")
def screen(tmp_path_factory) -> bytes:
    """A screen recording. The computer's sound, which is silent, comes before the microphone."""
    return made(
        tmp_path_factory.mktemp("screen"), "screen.mkv", "-filter_complex", "[0]volume=0[desktop]",
        "-map", "[desktop]", "-map", "0", "-c:a", "flac", "-metadata:s:a:1", f"title={MARKER} microphone",
        "-metadata:s:a:1", "language=eng")


@pytest.fixture
def model(tmp_path) -> CaptionModel:
    return CaptionModel(tmp_path)


@pytest.fixture(params=["sqlite", "postgres"])
def service(request, tmp_path, model):
    with deployment(tmp_path, request.param, QUORUM_JOB_LEASE=LEASE, **model.environment) as running:
        yield running


@pytest.fixture
def talks(service) -> Captions:
    return Captions(service)


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def shared_service(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("shared")
    with deployment(folder, request.param, **CaptionModel(folder).environment) as running:
        yield running


@pytest.fixture
def project(shared_service) -> Captions:
    """For tests that neither watch the model's process, nor stop the server, nor search its files."""
    return Captions(shared_service, uuid.uuid4().hex)


# Warnings and tracks


@dataclass
class Commanded:
    """A file, and what `quorum predict` makes of it."""

    path: Path
    language: str
    expected_warning: str | None
    summary: dict
    captions: str


@pytest.fixture(scope="module")
def commanded(tmp_path_factory, screen) -> list[Commanded]:
    folder = tmp_path_factory.mktemp("commanded")
    environment = os.environ | CaptionModel(folder).environment
    mp3 = bytearray(made(folder, "whole.mp3"))
    mp3[4000:6000] = bytes(range(250)) * 8
    cases = {
        "clean.wav": (speech(1, sentences=2), "en", None),
        "truncated.wav": (speech(1, sentences=2)[:-30_000], "en", "corrupt"),
        "damaged.mp3": (bytes(mp3), "en", "damaged"),
        "jump.mkv": (made(folder, "made.mkv", "-af", "asetpts='PTS+gte(T,5)*8/TB'", "-c:a", "aac"), "en", "jump"),
        "screen.mkv": (screen, "en", "2 audio streams"),
        "silent.wav": (made(folder, "made.wav", "-af", "volume=0"), "en", "no speech was found"),
        "german.wav": (speech(2), "de", "sounds like en"),
        "klingon.wav": (speech(3), "tlh", "does not know the language tlh"),
        "unheard.wav": (speech(4, sentences=2), MUTE, "heard no speech"),
    }
    results = []
    for name, (content, language, expected) in cases.items():
        (path := folder / name).write_bytes(content)
        command = [quorum_binary(), "predict", path, "--model", TINY, "--language", language, "--json"]
        summary = json.loads(subprocess.check_output([*command, "--out", f"{path}.srt"], env=environment))
        results.append(Commanded(path, language, expected, summary, Path(f"{path}.srt").read_text()))
    return results


def test_a_job_has_every_warning_that_the_command_gives_for_its_file(project, commanded):
    for case in commanded:
        project.add(case.path.read_bytes(), case.path.name, language=case.language)
    files = project.captions()
    for case, file in zip(commanded, files, strict=True):
        name, summary, expected = case.path.name, case.summary, case.expected_warning
        assert file["job"]["state"] == "done", file
        # A page gets the same problem, with a remedy that names no option.
        problems = [warning["message"].partition(";")[0] for warning in summary["warnings"]]
        assert [warning.partition(";")[0] for warning in file["warnings"]] == problems, name
        assert any(expected in warning for warning in file["warnings"]) if expected else not file["warnings"], file
        assert file["places"] == [{key: place[key] for key in ("kind", "start", "end")} for place in summary["places"]]
        assert project.text(file["id"]) == case.captions, name
    assert {place["kind"] for place in files[-1]["places"]} == {"missing_words"} and not files[0]["places"]

    shown = {}
    for language in ("en", "de", "ar"):
        listed = project.call("GET", "captions", headers={"Quorum-Language": language})["captions"]
        shown[language] = [warning for file in listed for warning in file["warnings"]]
    for translations in zip(*shown.values(), strict=True):
        assert len(set(translations)) == 3 and "--" not in "".join(translations), translations
    assert str(project.service.folder) not in json.dumps(files)


@pytest.mark.slow
def test_the_track_with_speech_is_taken_unless_the_uploader_chooses_one(project, screen):
    found = project.finished(screen, "screen.mkv")
    desktop, microphone = found["tracks"]
    assert (found["track"], desktop["index"], desktop["speech_seconds"]) == (1, 0, 0) and found["cues"]
    assert (microphone["title"], microphone["language"]) == (f"{MARKER} microphone", "eng")
    assert microphone["speech_seconds"] > 5

    chosen = project.finished(screen, "screen.mkv", track=0)
    assert (chosen["track"], chosen["cues"], chosen["tracks"]) == (0, 0, found["tracks"])
    absent = project.finished(screen, "screen.mkv", track=2)["job"]
    assert absent["state"] == "failed" and "stream" in absent["failure"]
    assert project.finished(speech())["tracks"] == []
    for query in ({"track": -1}, {"keep_recording": "yes"}, {"all_chunks": 1}):
        with refusal(422, *query):
            project.add(screen, **query)


@pytest.mark.slow
def test_a_file_without_speech_is_transcribed_only_on_request(tmp_path, project):
    tone = made(tmp_path, "tone.wav", "-af", "aeval=0.3*sin(2*PI*440*t)")
    assert project.finished(tone)["cues"] == 0
    forced = project.finished(tone, all_chunks="true")
    assert forced["all_chunks"] and MARKER in project.text(forced["id"])


# The length of lines


@pytest.mark.slow
def test_lines_are_divided_at_download_as_the_command_divides_them(tmp_path, model, project):
    (path := tmp_path / "talk.wav").write_bytes(speech(sentences=4))
    job = project.finished(path.read_bytes())["id"]
    default = project.text(job)
    for extension, length, lines in [("srt", 12, 1), ("vtt", 80, 3)]:
        out = tmp_path / f"talk.{extension}"
        limits = ["--max-line-length", str(length), "--max-lines", str(lines)]
        subprocess.run(
            [quorum_binary(), "predict", path, "--model", TINY, "--out", out, *limits], check=True,
            env=os.environ | model.environment)
        query = f"max_line_length={length}&max_lines={lines}"
        assert project.text(job, f"format={extension}&{query}") == out.read_text()
        assert project.text(job, f"format={extension}") != out.read_text()
        assert all(len(cue.lines) <= lines and max(map(len, cue.lines)) <= length for cue in project.cues(job, query))
        archive = zipfile.ZipFile(io.BytesIO(project.download(f"caption-archive?format={extension}&{query}")[1]))
        assert [archive.read(name) for name in archive.namelist()] == [out.read_bytes()]
    assert project.text(job, "format=txt&max_line_length=12").split() == project.text(job, "format=txt").split()
    assert project.text(job, "max_lines=2") == default == project.text(job)
    for field, value in [("max_line_length", 9), ("max_lines", 5)]:
        with refusal(422, field):
            project.call("GET", f"captions/{job}/file", **{field: value})


@pytest.mark.slow
def test_captions_of_earlier_releases_are_divided_from_their_cues(project):
    job = project.finished(speech())["id"]
    cues = [
        {"start": 1.5, "end": 6.25, "text": "Nobody is available to take\nyour call at the moment."},
        {"start": 6.25, "end": 7, "text": "Goodbye."}, {"start": 9, "end": 12, "text": "今日は晴れです\n明日は雨です"}]
    project.service.sql(
        f"""UPDATE caption_file SET cues = '{json.dumps(cues)}', transcript = NULL, places = NULL, warnings = NULL,
                                    tracks = NULL, track = NULL WHERE job = {job}""")
    [file] = project.captions()
    assert (file["warnings"], file["places"], file["tracks"], file["track"]) == ([], [], [], None)
    assert [cue.text for cue in project.cues(job)] == [cue["text"] for cue in cues]

    assert [(cue.start, cue.end, cue.text) for cue in project.cues(job, "max_line_length=60")] == [
        ("00:00:01.500", "00:00:06.250", "Nobody is available to take your call at the moment."),
        ("00:00:06.250", "00:00:07.000", "Goodbye."), ("00:00:09.000", "00:00:12.000", "今日は晴れです明日は雨です")]
    *parts, _, _ = project.cues(job, "max_line_length=20&max_lines=1")
    assert " ".join(cue.text for cue in parts).split() == cues[0]["text"].split()
    assert max(len(cue.text) for cue in parts) <= 20
    assert (parts[0].start, parts[-1].end) == ("00:00:01.500", "00:00:06.250")


# One loaded model


def hold(talks: Captions, model: CaptionModel, **query) -> int:
    """Adds a file at which the worker stays until the model is released."""
    job = talks.add(speech(99), language=HELD, **query)
    wait_for(lambda: model.is_held, "the model to get the file")
    return job


def assert_unloaded(talks: Captions, model: CaptionModel) -> None:
    wait_for(lambda: all(state(process) in (None, "Z") for process in model.processes), "the models to end")
    wait_for(lambda: not talks.stored("tmp/"), "the temporary files to be deleted")


@pytest.mark.slow
def test_waiting_files_load_their_model_once_while_projects_take_turns(model, talks):
    others = Captions(talks.service, "Others")
    first = hold(talks, model)
    own = [talks.add(speech(2), language="de"), talks.add(b"No sound."), talks.add(speech(3, sentences=3))]
    foreign = [others.add(speech(seed)) for seed in (4, 5)]
    model.release()
    assert (talks.states(), others.states()) == (["done", "done", "failed", "done"], ["done", "done"])
    assert model.loads == [TINY]
    order = [int(job) for (job,) in talks.service.sql("SELECT id FROM job ORDER BY started_at")]
    assert order in ([first, foreign[0], own[0], foreign[1], *own[1:]],
                     [first, own[0], foreign[0], own[1], foreign[1], own[2]])
    # Nothing of one file shows in the next.
    _, german, _, longer = talks.captions()
    assert len(german["warnings"]) == 1 and not longer["warnings"] and longer["cues"] > german["cues"]
    assert_unloaded(talks, model)


@pytest.mark.slow
def test_another_model_replaces_the_loaded_one(model, talks):
    hold(talks, model)
    for seed, name in enumerate([TINY, BASE, BASE]):
        talks.add(speech(seed), model=name)
    model.release()
    assert talks.states() == ["done"] * 4 and model.loads == [TINY, BASE]
    assert_unloaded(talks, model)


@pytest.mark.slow
def test_a_files_audio_is_gone_while_its_model_transcribes_the_next(model, talks):
    content = speech(1)
    talks.add(content)
    held = hold(talks, model)
    assert model.loads == [TINY]
    sounds = {name for name, stored in talks.service.files().items() if stored[:4] in (b"RIFF", b"fLaC")}
    assert {name for name in sounds if not name.startswith(f"tmp/resumable-{held}/")} == {blob(speech(99))}
    model.release()


@pytest.mark.slow
@pytest.mark.parametrize("mishap", ["cancel", "model error", "model killed"])
def test_a_mishap_ends_only_its_own_file_and_keeps_nothing(model, talks, mishap):
    held = hold(talks, model, keep_recording="true")
    if mishap == "model error":
        talks.add(speech(1), language=FAILING, keep_recording="true")
    talks.add(speech(2)), talks.add(speech(3))
    if mishap == "cancel":
        talks.call("DELETE", f"jobs/{held}")
    elif mishap == "model killed":
        os.kill(model.processes[0], signal.SIGKILL)
    else:
        model.release()
    *_, ended, second, third = talks.captions()
    assert ended["job"]["state"] == ("cancelled" if mishap == "cancel" else "failed") and not ended["keeps_recording"]
    assert second["cues"] and third["cues"] and model.loads == [TINY, TINY]
    kept = {blob(speech(99))} if mishap == "model error" else set()
    talks.service.restart()
    wait_for(lambda: talks.stored("blobs/") == kept, "the uploads to be deleted")
    assert_unloaded(talks, model)


@pytest.mark.slow
@pytest.mark.parametrize("stop", ["kill", "restart"])
def test_files_continue_after_their_server_stops(model, talks, screen, stop):
    talks.add(screen, "screen.mkv", language=HELD)
    wait_for(lambda: model.is_held, "the model to get the file")
    talks.add(speech())
    if stop == "kill":
        talks.service.kill()
    else:
        talks.service.running.close()
    wait_for(lambda: state(model.processes[0]) in (None, "Z"), "the model to end")
    model.release()
    talks.service.start()
    resumed, _ = talks.captions()
    assert talks.states() == ["done", "done"] and resumed["track"] == 1
    assert all(part in " ".join(resumed["warnings"]) for part in ("2 audio streams", "sounds like en"))


# Kept recordings


def verify(service) -> dict:
    return json.loads(quorum("media", "verify", "--json", "--data", service.data, *service.database).stdout)


@pytest.mark.slow
def test_a_recording_stays_only_if_chosen_and_is_stored_like_an_upload(service, talks):
    kept, other = speech(1), speech(2)
    assert not talks.finished(other)["keeps_recording"]
    file = talks.finished(kept, keep_recording="true")
    # A job with the same recording ends without taking it along.
    talks.finished(kept)
    assert file["keeps_recording"] and service.stored(talks.root)["caption_uploads"] == len(kept)
    wait_for(lambda: talks.stored("blobs/") == {blob(kept)}, "the other recording to be deleted")
    talks.call("PUT", "storage/quota", {"bytes": len(kept) + len(other) - 1})
    with refusal(413, f"uses {len(kept)} of"):
        talks.add(other)

    service.restore(service.back_up("backup"))
    assert talks.captions()[1]["keeps_recording"] and (service.data / blob(kept)).read_bytes() == kept
    (service.data / blob(kept)).unlink()
    assert verify(service)["missing"] == [blob(kept)]
    service.restart()
    assert not talks.captions()[1]["keeps_recording"] and MARKER in talks.text(file["id"])
    talks.add(other)


@pytest.mark.slow
@pytest.mark.parametrize("way", ["delete", "expire", "erase speaker", "erase uploader", "purge"])
def test_a_kept_recording_and_all_findings_go_with_their_captions(service, screen, way):
    talks = Captions(service)
    service.project("Other", {"ada": "manager"})
    talks.call("POST", "members", {"name": "ada", "role": "manager"})
    query = {"filename": "screen.mkv", "language": "de", "group": "Bo", "keep_recording": "true"}
    job = service.call("POST", f"{talks.root}/captions", screen, by="ada", **query)["id"]
    assert talks.captions()[0]["keeps_recording"]
    assert {"caption_file.transcript", "caption_file.tracks"} <= service.columns_with(MARKER)
    assert talks.stored("blobs/") <= service.files_with(MARKER) and talks.stored("blobs/")
    backup = service.back_up("backup")
    {
        "delete": lambda: talks.call("DELETE", f"captions/{job}"),
        "expire": lambda: service.sql(f"UPDATE job SET finished_at = finished_at - {31 * DAY}"),
        "erase speaker": lambda: service.erase(talks.root, speaker="Bo"),
        "erase uploader": lambda: service.quorum("erase", "--user", "ada", "--yes"),
        "purge": lambda: service.purge(talks.root),
    }[way]()
    service.assert_erased(MARKER)
    service.restore(backup)
    service.assert_erased(MARKER)


@pytest.mark.slow
def test_retention_deletes_a_kept_recording_and_leaves_its_captions(service, talks):
    old, recent, elsewhere = speech(1), speech(2), speech(3)
    job = talks.add(old, keep_recording="true")
    Captions(service, "Without a rule").finished(elsewhere, keep_recording="true")
    assert talks.states() == ["done"]
    service.sql(f"UPDATE job SET finished_at = finished_at - {2 * DAY}")
    talks.finished(recent, keep_recording="true")
    service.sql(f"UPDATE job SET finished_at = finished_at - {6 * DAY}")
    talks.call("PUT", "storage/rules", {"retention": {"media_days": 7}})
    service.restart()
    wait_for(lambda: talks.stored("blobs/") == {blob(recent), blob(elsewhere)}, "retention")
    assert [file["keeps_recording"] for file in talks.captions()] == [False, True] and MARKER in talks.text(job)
