"""The test of a training measures what captions write, for the base model and for the trained one."""

import io
import json
import os
import re
import zipfile
from contextlib import contextmanager
from pathlib import Path

import jiwer
import psutil
import pytest
import soundfile

from support.erasure import deployment
from support.recordings import recording
from support.scripted_whisper import ScriptedWhisper
from support.server import wait_for
from support.training import SENTENCES, TINY, Voice, assert_nothing_is_left, has_ended, tiny_whisper

HELD_OUT = {key: SENTENCES[key] for key in list(SENTENCES)[-2:]}
RAMBLE = "Thank you all for watching, and do not forget to subscribe, as next week we travel north to see old bridges."
HEARD = [
    {"base": "No buddy is available to take you call at the moment.",
     "prompted": "Nobody is available to take you call at the moment.",
     "trained": "Nobody is available to take your call at the moment."},
    {"base": "The liter has left the con friends.", "prompted": "The liter has left the conference.",
     "trained": f"The leader has left the conference. {RAMBLE}"},
]


def set_glossary(voice: Voice, *terms: str) -> None:
    voice.call("PUT", "transcription-aids", voice.call("GET", "transcription-aids") | {"glossary": list(terms)})


@contextmanager
def scripted(tmp_path: Path, database: str = "sqlite"):
    seconds = [soundfile.info(io.BytesIO(recording([key], 1))).duration for key in HELD_OUT]
    script = [texts | {"seconds": length} for texts, length in zip(HEARD, seconds, strict=True)]
    whisper = ScriptedWhisper(tmp_path / "whisper", script)
    with deployment(tmp_path, database, QUORUM_JOB_LEASE="4", **whisper.environment) as service:
        voice = Voice(service)
        set_glossary(voice, "Nobody", "conference")
        yield voice, whisper


def errors_of_captions(voice: Voice, model: str, clips: list[tuple[bytes, str]]) -> int:
    """Uploads the clips as new videos, and counts the word errors of their captions with jiwer."""
    jobs = [voice.call("POST", "captions", audio, filename="new.wav", model=model)["id"] for audio, _ in clips]
    voice.captions()
    captions = [voice.download(f"captions/{job}/file?format=txt")[1].decode() for job in jobs]

    def plain(text: str) -> str:
        return " ".join(re.sub(r"[^\w\s]", "", text.lower().replace("-", " ")).split())

    counts = jiwer.process_words([plain(text) for _, text in clips], list(map(plain, captions)))
    return counts.substitutions + counts.deletions + counts.insertions


def assert_result_equals_captions(voice: Voice, training: dict, clips: list[tuple[bytes, str]]) -> None:
    result = training["result"]
    assert result["clips"] == len(clips) and result["base_had_glossary"]
    assert result["errors_before"] == errors_of_captions(voice, training["base_model"], clips)
    assert result["errors_after"] == errors_of_captions(voice, training["model"], clips)


def test_error_rates_equal_those_of_captions_and_before_has_the_glossary(tmp_path):
    with scripted(tmp_path) as (voice, whisper):
        training = voice.ended(voice.start(base_model=TINY))
        assert [each["prompt"] for each in whisper.requests("prompted")] == ["Nobody, conference."] * 2
        assert [each["prompt"] for each in whisper.requests("trained")] == [None] * 2
        assert training["result"]["errors_before"] == 2
        assert [(term["before"], term["after"]) for term in training["result"]["terms"]] == [(1, 1)] * 2
        assert_result_equals_captions(voice, training, [(recording([key], 1), text) for key, text in HELD_OUT.items()])

        set_glossary(voice)
        result = voice.ended(voice.start(base_model=TINY))["result"]
        assert (result["errors_before"], result["base_had_glossary"]) == (6, False)


@pytest.mark.slow(release=True)
def test_error_rates_of_whisper_tiny_equal_those_of_its_captions(tmp_path):
    tiny_whisper()
    # Whisper gets names wrong, and writes numbers as digits.
    held_out = [
        (recording(["vm-login", "digits/17", "digits/oh"], 1), "Comedian Mail. Mailbox? Seventeen, oh."),
        (recording(["spy-dahdi", "spy-zap", "tt-weasels"], 2), "DAHDI. Zap. Weasels have eaten our phone system."),
    ]
    with deployment(tmp_path, "sqlite") as service:
        voice = Voice(service, clips=[(recording([key], 1), text) for key, text in SENTENCES.items()] + held_out)
        set_glossary(voice, "DAHDI", "Comedian Mail")
        training = voice.ended(voice.start(base_model=TINY, max_steps=3))
        assert training["result"]["errors_before"] + training["result"]["errors_after"] > 0
        assert_result_equals_captions(voice, training, held_out)


@pytest.mark.slow
def test_runaway_is_named_and_its_quote_goes_with_an_erasure(tmp_path):
    with scripted(tmp_path) as (voice, _):
        job = voice.start(base_model=TINY)
        result = voice.ended(job)["result"]
        assert (result["outcome"], result["leaning"]) == ("unclear", "worse")
        assert (result["runaways_before"], result["runaways_after"]) == (0, 1)
        [runaway] = result["runaways"]
        assert (runaway["model"], runaway["after"]) == ("trained", HEARD[1]["trained"])
        others = {"outcome": "unclear", "clips": 1, "words": 10, "errors_before": 1, "errors_after": 0}
        assert result["without_runaways"] == others
        assert runaway["task"] not in [clip["task"] for clip in result["improved"] + result["worsened"]]

        voice.erase("007.wav")
        quotes = ["runaways", "improved", "worsened", "terms"]
        assert voice.training(job)["result"] == result | {name: [] for name in quotes}
        assert "subscribe" not in str(voice.service.sql("SELECT result, result_without_quotes FROM training"))


@pytest.mark.slow
def test_training_of_an_earlier_release_gets_its_leaning_and_a_readme_that_is_not_stored(tmp_path):
    stored = {
        "outcome": "unclear", "only_these_recordings": True, "clips": 8, "leaked_clips": 0, "words": 400,
        "errors_before": 48, "errors_after": 288, "fixed_words": 20, "spoiled_words": 60, "terms": [], "improved": [],
        "worsened": []}
    with scripted(tmp_path) as (voice, _):
        job = voice.ended(voice.start(base_model=TINY))["id"]
        voice.service.sql(f"UPDATE training SET result = '{json.dumps(stored)}'")
        assert voice.training(job)["result"] == stored | {
            "leaning": "worse", "base_had_glossary": False, "runaways": [], "runaways_before": 0, "runaways_after": 0}

        archive = zipfile.ZipFile(io.BytesIO(voice.download(f"trainings/{job}/model")[1]))
        [readme] = [archive.read(name).decode() for name in archive.namelist() if Path(name).name == "README.md"]
        assert re.findall("^## (.*)", readme, re.MULTILINE) == ["transformers", "faster-whisper", "whisper.cpp"]
        assert TINY in readme and "--language auto" in readme
        assert not [name for name in voice.stored("models/") if "README" in name]


def held_in_the_test(voice: Voice, whisper: ScriptedWhisper) -> tuple[int, dict]:
    """Returns a job whose base model is done, and the request at which its trained model waits."""
    whisper.hold.touch()
    job = voice.start(base_model=TINY)
    return job, wait_for(lambda: whisper.requests("trained"), "the trained model's turn")[0]


@pytest.mark.slow
@pytest.mark.parametrize("glossary, requests", [(["Nobody", "conference"], 2), (["leader"], 4)])
def test_test_continues_after_a_kill_unless_the_glossary_has_changed(tmp_path, glossary, requests):
    with scripted(tmp_path) as (voice, whisper):
        job, request = held_in_the_test(voice, whisper)
        model = psutil.Process(request["pid"])
        # Only root may raise a priority again, which Dispatch does for the thread that starts the model.
        lowered = model.parent() if os.geteuid() == 0 else model
        assert lowered.nice() > psutil.Process(voice.service.server.process.pid).nice()
        state = wait_for(lambda: (state := voice.training(job)["job"])["stage"] == "testing" and state, "the stage")
        assert 0 < state["progress"] < 1
        set_glossary(voice, *glossary)
        voice.service.kill()
        whisper.hold.unlink()
        voice.service.start()
        assert voice.ended(job)["result"]["clips"] == 2
        assert len(whisper.requests("prompted")) == requests


@pytest.mark.slow
def test_erasure_during_the_test_ends_it_and_leaves_nothing(tmp_path):
    with scripted(tmp_path, "postgres") as (voice, whisper):
        job, request = held_in_the_test(voice, whisper)
        model = psutil.Process(request["pid"])
        voice.erase("007.wav")
        assert "erased" in voice.ended(job, "failed")["job"]["failure"]
        assert_nothing_is_left(voice)
        wait_for(lambda: has_ended(model), "the model to end")
