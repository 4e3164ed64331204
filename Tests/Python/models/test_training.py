"""Training Whisper on a project's recordings, as a job of the server."""

import gzip
import io
import json
import os
import random
import re
import venv
import zipfile
from collections import Counter
from contextlib import suppress
from pathlib import Path

import psutil
import pytest
import soundfile

from support.adversity import SmallDisk
from support.erasure import deployment
from support.lifecycle import refusal
from support.models import ProjectModel
from support.recordings import SOUNDS, recording
from support.server import wait_for
from support.training import (
    SENTENCES,
    TINY,
    TRAINING_PATIENCE,
    Voice,
    assert_nothing_is_left,
    has_ended,
    save_toy_whisper,
    tiny_whisper,
)

ENDLESS = 1_000_000
FRENCH = SOUNDS.with_name("fr_CA_f_June")


@pytest.fixture(scope="module")
def toy(tmp_path_factory) -> dict[str, str]:
    """The environment of a server that has the model `toy`, and one slot for other jobs."""
    folder = save_toy_whisper(tmp_path_factory.mktemp("models") / "toy")
    return {"QUORUM_WHISPER_MODELS": str(folder), "QUORUM_WORKERS": "1", "QUORUM_JOB_LEASE": "8"}


def steps_of(voice: Voice, job: int) -> list[dict]:
    with suppress(FileNotFoundError):
        log = (voice.service.data / f"tmp/resumable-{job}/training/steps-0.jsonl").read_text()
        return [json.loads(line) for line in log.split("\n")[:-1]]
    return []


def trainer_after(steps: int, voice: Voice, job: int) -> psutil.Process:
    def has_taken_them() -> bool:
        assert (state := voice.training(job)["job"])["state"] in ("queued", "running"), state
        return len(steps_of(voice, job)) >= steps

    wait_for(has_taken_them, f"{steps} steps", TRAINING_PATIENCE)
    [trainer] = [child for child in psutil.Process(voice.service.server.process.pid).children()
                 if "quorum_data.whisper._job" in child.cmdline()]
    return trainer


@pytest.mark.slow
def test_a_model_is_traced_backed_up_and_erased_with_its_data(tmp_path, toy):
    with deployment(tmp_path, "sqlite", **toy) as service:
        voice = Voice(service)
        aids = {"tags": [], "speaker_tags": [], "glossary": ["the conference", "kiln"], "suggests_settled_words": False}
        voice.call("PUT", "transcription-aids", aids)
        job = voice.start(max_steps=2, learning_rate=0)
        training = voice.ended(job)
        result = training["result"]
        assert result["outcome"] == "unclear" and result["errors_before"] == result["errors_after"]
        assert (result["clips"], result["words"], result["only_these_recordings"]) == (2, 16, True)
        assert [(term["term"], term["count"]) for term in result["terms"]] == [("the conference", 1)]

        def models_with(filename: str) -> list[dict]:
            return voice.call("GET", "lineage", source=filename)["versions"][0]["models"]

        assert models_with("000.wav") == [{"name": training["model"], "matches": 1}] and not models_with("007.wav")
        assert voice.call("GET", "model/local")["models"][-1]["training"] == job
        model = {"api": "transcriptions", "name": training["model"]}
        voice.call("PUT", "model", model)
        other = Voice(service, "Other", [])
        with refusal(422, "cannot run this model"):
            other.call("PUT", "model", model)
        with refusal(404, "no job"):
            other.call("GET", f"trainings/{job}/model")

        service.restore(service.back_up("first"))
        backup = service.back_up("second")
        archive = zipfile.ZipFile(io.BytesIO(voice.download(f"trainings/{job}/model")[1]))
        files = {Path(name).name: archive.read(name) for name in archive.namelist()}
        assert {Path(name).suffix for name in files} == {".json", ".md", ".txt", ".safetensors"}
        assert json.loads(files["quorum.json"])["version"] == "v1"

        voice.erase("007.wav")
        kept = voice.training(job)
        assert kept["model"] and kept["result"]["words"] == 16 and not kept["result"]["terms"]
        voice.erase("000.wav")
        assert_nothing_is_left(voice)
        service.restore(backup)
        assert voice.training(job)["removed"] == "erased" and voice.call("GET", "model")["model"] is None
        assert_nothing_is_left(voice)


def test_what_keeps_a_training_from_starting_is_said(tmp_path):
    venv.create(tmp_path / "bare", symlinks=True)
    with deployment(tmp_path, "sqlite", QUORUM_PYTHON=str(tmp_path / "bare/bin/python")) as service:
        def assert_refused(root: str, obstacle: str, words: str) -> None:
            assert service.call("GET", f"{root}/training-plan")["obstacle"] == obstacle
            with refusal(409, words):
                service.call("POST", f"{root}/trainings", {})

        voice = Voice(service)
        assert_refused(voice.root, "not_installed", "bare/bin/python -m pip install")
        assert voice.call("GET", "training-plan")["install_command"].endswith("'quorum-data[training]'")
        assert_refused(service.project("Texts"), "not_speech", "transcribes recordings")
        assert_refused(Voice(service, "Empty", []).root, "too_little", "too little speech")
        for field, value in [("base_model", "someone/else"), ("epochs", 0), ("learning_rate", -1)]:
            with refusal(422, field):
                voice.call("POST", "trainings", {field: value})
        with refusal(409, "pip install"):
            voice.call("POST", "captions", b"sound", filename="a.wav")
        service.environment["QUORUM_NO_TRAINING"] = "true"
        service.restart()
        assert_refused(voice.root, "turned_off", "turned training off")


@pytest.mark.slow
def test_trainings_take_turns_hold_nothing_up_and_end_with_an_erasure(tmp_path, toy):
    with deployment(tmp_path, "postgres", **toy) as service:
        voice = Voice(service)
        other = Voice(service, "Other")
        job = voice.start(max_steps=ENDLESS)
        waiting = other.start()
        with refusal(409, "already training"):
            voice.start()
        trainer = trainer_after(4, voice, job)
        assert service.upload(voice.root, recording(["digits/1", "digits/2"], 1), "new.wav")["state"] == "ready"
        assert service.answer(voice.root, "lead", "one two")
        assert service.export(service.freeze(voice.root))["state"] == "done"
        assert voice.training(job)["remaining_seconds"] > 0
        assert other.call("DELETE", f"jobs/{waiting}")["attempt"] == 0

        voice.erase("000.wav")
        assert "erased" in voice.ended(job, "failed")["job"]["failure"]
        assert_nothing_is_left(voice)
        assert has_ended(trainer)


@pytest.mark.slow(release=True)
def test_a_training_resumes_after_a_kill_and_a_restart_until_it_is_cancelled(tmp_path, toy):
    with deployment(tmp_path, "sqlite", **toy) as service:
        voice = Voice(service)
        job = voice.start(max_steps=ENDLESS)
        trainer = trainer_after(5, voice, job)
        service.kill()
        wait_for(lambda: has_ended(trainer), "the trainer to end with its server")
        # The mark is lost if the first step is ever taken again.
        log = service.data / f"tmp/resumable-{job}/training/steps-0.jsonl"
        log.write_text(log.read_text().replace("{", '{"mark": true, ', 1))
        service.start()
        trainer_after(len(steps_of(voice, job)) + 6, voice, job)
        service.restart()
        trainer_after(len(steps_of(voice, job)) + 6, voice, job)

        steps = steps_of(voice, job)
        assert steps[0]["mark"] and [step["step"] for step in steps] == list(range(len(steps)))
        for epoch in range(steps[-1]["epoch"]):
            uses = Counter(key for step in steps if step["epoch"] == epoch for key in step["ids"])
            assert list(uses.values()) == [1] * 6
        voice.call("DELETE", f"jobs/{job}")
        assert_nothing_is_left(voice)


@pytest.mark.slow(release=True)
def test_a_lack_of_space_or_memory_is_said(tmp_path, toy):
    with SmallDisk(tmp_path / "disk", "400m") as disk, deployment(disk.place, "sqlite", **toy) as service:
        voice = Voice(service)
        assert "about 2 GB" in voice.ended(voice.start(base_model=TINY), "failed")["job"]["failure"]

        job = voice.start(max_steps=ENDLESS)
        trainer_after(1, voice, job)
        filler = disk.fill()
        assert "disk is too full" in voice.ended(job, "failed")["job"]["failure"]
        os.remove(filler)

        job = voice.start(max_steps=ENDLESS)
        # As the kernel does when memory runs out.
        trainer_after(1, voice, job).kill()
        assert "too little memory" in voice.ended(job, "failed")["job"]["failure"]
        assert_nothing_is_left(voice)
        assert voice.call("GET", "training-plan")["clips"] == len(SENTENCES)


@pytest.mark.slow(release=True)
def test_leaked_speech_stops_the_training_or_is_not_scored_and_the_model_works_from_s3(tmp_path, toy, storage):
    keys = [*SENTENCES, "agent-pass"]
    with deployment(tmp_path, "postgres", storage, **toy) as service:
        voice = Voice(service, clips=[(recording([key], seed), SENTENCES[key]) for seed, key in enumerate(keys)])
        assert voice.ended(voice.start(), "failed")["job"]["gate"]["failures"]
        training = voice.ended(voice.start(max_steps=2, reason="The same opening."))
        assert (training["result"]["clips"], training["result"]["leaked_clips"]) == (1, 1)

        voice.call("PUT", "model", {"api": "transcriptions", "name": training["model"]})
        voice.call("POST", "captions", recording(["vm-goodbye"], 1), filename="new.wav")
        assert [(file["model"], file["job"]["state"]) for file in voice.captions()] == [(training["model"], "done")]
        voice.call("DELETE", f"trainings/{training['id']}/model")
        assert voice.training(training["id"])["removed"] == "deleted"
        assert_nothing_is_left(voice)


@pytest.mark.slow(release=True)
def test_one_recording_in_a_form_is_enough_and_its_model_makes_suggestions(tmp_path, toy):
    form = {
        "fields": [{"name": "audio", "type": "audio"}],
        "questions": [
            {"name": "words", "kind": "transcription"},
            {"name": "noise", "kind": "classification", "labels": ["yes", "no"]}],
    }
    with deployment(tmp_path, "sqlite", **toy) as service:
        voice = Voice(service, clips=[], kind="form", form=form, chunking={"min": 1, "max": 4.5, "pause": 0.5})
        service.upload(voice.root, recording(list(SENTENCES), 1), "talk.wav")
        for text in list(SENTENCES.values())[:6]:
            service.answer(voice.root, "lead", json.dumps({"words": text, "noise": "no"}))
        training = voice.ended(voice.start(max_steps=2))
        assert training["result"]["clips"] == 1

        model = ProjectModel(service.client(), service.call("GET", voice.root))
        model.connect("", name=training["model"])
        run = model.run()
        assert (run["state"], run["model"]) == ("done", training["model"])
        service.purge(voice.root)
        service.restart()
        assert_nothing_is_left(voice)


def announcements() -> list[tuple[bytes, str]]:
    """One speaker's French telephone announcements in a random order, joined into clips of up to 29 seconds."""
    with gzip.open("/usr/share/doc/asterisk-core-sounds-fr/core-sounds-fr.txt.gz", "rt", encoding="utf-8") as file:
        # Brackets describe tones and silence.
        script = dict(re.findall(r"^([\w/-]+): ([^\[(<\n]+)$", file.read(), re.MULTILINE))
    seconds = {key: soundfile.info(path).duration + 0.6 for key in script if (path := FRENCH / f"{key}.wav").exists()}
    clips: list[list[str]] = [[]]
    for key in random.Random(1).sample(sorted(seconds), len(seconds)):
        if sum(seconds[each] for each in [*clips[-1], key]) > 29:
            clips.append([])
        clips[-1].append(key)
    return [
        (recording(keys, seed, FRENCH), " ".join(script[key] for key in keys))
        for seed, keys in enumerate(clips) if keys]


@pytest.mark.slow(release=True)
def test_twenty_minutes_of_one_voice_make_whisper_tiny_clearly_better(tmp_path):
    tiny_whisper()
    with deployment(tmp_path, "sqlite") as service:
        voice = Voice(service, clips=announcements())
        assert voice.call("GET", "training-plan")["seconds"] > 20 * 60
        result = voice.ended(voice.start(base_model=TINY, reason="Some share a phrase."), seconds=3600)["result"]
        assert result["outcome"] == "better" and result["errors_after"] < 0.8 * result["errors_before"], result
        assert result["fixed_words"] > result["spoiled_words"] and result["improved"]
        assert result["worsened"] or result["runaways"] or not result["spoiled_words"]
