"""The words that somebody types into captions are shown while they are spoken."""

import io
import json
from pathlib import Path

import numpy
import pytest
import soundfile
import webvtt

from support.caption_studio import Studio
from support.erasure import deployment
from support.histories import speech_stand_in
from support.recordings import SOUNDS

RATE = 8000
PASSWORD = "agent-pass", "Please enter your password followed by the pound key."
ALONE = "conf-onlyperson", "You are currently the only person in this conference."


class Recording:
    """Announcements, and pauses of the given seconds. `spoken` has the start and the end of each announcement."""

    def __init__(self, *parts: tuple[str, str] | float):
        noise, samples, self.spoken = numpy.random.default_rng(1), numpy.zeros(0), []
        for part in parts:
            if isinstance(part, tuple):
                sound = soundfile.read(SOUNDS / f"{part[0]}.wav")[0]
                loud = (len(samples) + numpy.flatnonzero(abs(sound) > 0.03)) / RATE
                self.spoken.append((float(loud[0]), float(loud[-1])))
            else:
                sound = noise.normal(0, 0.0002, int(part * RATE))
            samples = numpy.concatenate([samples, sound])
        file = io.BytesIO()
        soundfile.write(file, samples, RATE, format="WAV")
        self.content, self.seconds = file.getvalue(), len(samples) / RATE


def evenly(text: str, start: float, end: float) -> list[tuple[str, float, float]]:
    edges = numpy.linspace(start, end, len(text.split()) + 1).tolist()
    return list(zip(text.split(), edges, edges[1:], strict=False))


def seconds(clock: str) -> float:
    return sum(float(part) * 60**power for power, part in enumerate(reversed(clock.split(":"))))


@pytest.fixture(scope="module")
def script(tmp_path_factory) -> Path:
    return tmp_path_factory.mktemp("script") / "script.json"


@pytest.fixture(scope="module")
def service(script, tmp_path_factory):
    folder = tmp_path_factory.mktemp("times")
    environment = speech_stand_in.install(folder / "python", speech_stand_in.hear_script)
    with deployment(folder, "sqlite", SCRIPT=str(script), **environment) as running:
        yield running


@pytest.fixture
def correct(service, script, request):
    def places_and_cues(recording: Recording, heard: list, typed: str) -> tuple[list[str], list[tuple[float, float]]]:
        script.write_text(json.dumps({"seconds": recording.seconds, "words": heard}))
        studio = Studio(service, request.node.name[-40:], chunking={"min": 60, "max": 120, "pause": 0.5})
        job = studio.caption(recording.content, keep_recording="true", language="en")
        assert studio.words(job) == [word for word, _, _ in heard]
        file = studio.correct(job)
        assert len(studio.answer_all(lambda _: typed)) == 1 and studio.words(job) == typed.split()
        cues = [(seconds(cue.start), seconds(cue.end)) for cue in webvtt.from_string(studio.text(job, "vtt"))]
        return [place["kind"] for place in file["places"]], cues

    return places_and_cues


def assert_on_speech(cues: list[tuple[float, float]], recording: Recording) -> None:
    """A cue may stay longer, so that it can be read."""
    assert [start for start, _ in cues] == pytest.approx([start for start, _ in recording.spoken], abs=0.3)
    assert all(-0.2 <= cue[1] - speech[1] <= 1 for cue, speech in zip(cues, recording.spoken, strict=True)), cues


def test_a_corrected_loop_loses_the_models_times(correct):
    recording = Recording(*[ALONE, 0.4] * 4)
    first, *_, last = recording.spoken
    heard = evenly(ALONE[1], *first) + evenly(" ".join([ALONE[1]] * 4), recording.spoken[2][0], last[1])
    places, cues = correct(recording, heard, " ".join([ALONE[1]] * 4))
    assert "repeats" in places
    assert_on_speech(cues, recording)


@pytest.mark.slow
def test_words_that_replace_the_whole_draft_stay_out_of_the_silence(correct):
    recording = Recording(8, ALONE, 1)
    _, cues = correct(recording, evenly("Ewer curry lonely parson", *recording.spoken[0]), ALONE[1])
    assert_on_speech(cues, recording)


@pytest.mark.slow
def test_a_text_that_is_too_long_for_its_speech_stays_out_of_the_silence(correct):
    recording = Recording(8, ALONE, 1)
    [(start, end)] = recording.spoken
    typed = " ".join(f"w{number:03}" for number in range(round((end - start) / 0.022 / 5)))
    _, cues = correct(recording, evenly("Ewer curry lonely parson", start, end), typed)
    assert cues[0][0] == pytest.approx(start, abs=0.3)


@pytest.mark.slow
def test_words_for_an_empty_draft_go_on_the_speech(correct):
    recording = Recording(4, ALONE, 3, PASSWORD, 2)
    _, cues = correct(recording, [], f"{ALONE[1]} {PASSWORD[1]}")
    assert_on_speech(cues, recording)


@pytest.mark.slow
def test_a_missed_sentence_goes_on_its_speech(correct):
    recording = Recording(ALONE, 2, PASSWORD, 2, ALONE)
    heard = evenly(ALONE[1], *recording.spoken[0]) + evenly(ALONE[1], *recording.spoken[2])
    places, cues = correct(recording, heard, f"{ALONE[1]} {PASSWORD[1]} {ALONE[1]}")
    assert places == ["missing_words"]
    assert_on_speech(cues, recording)


@pytest.mark.slow
def test_a_name_takes_the_time_of_all_words_that_it_replaces(correct):
    recording = Recording(1, ALONE, 2)
    [(start, end)] = recording.spoken
    heard = evenly("This is the inverse shield.", start, end)
    _, cues = correct(recording, heard, "This is the Inverashiel.")
    assert cues == [pytest.approx((start, end), abs=0.15)]
