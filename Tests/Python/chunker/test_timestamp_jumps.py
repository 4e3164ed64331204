"""A chunk ends where the timestamps jump, so that its words keep their times."""

import subprocess

import numpy
import pytest

from support.cuts import move_end
from support.erasure import deployment
from support.lifecycle import refusal
from support.media_files import RATE, cut, joined, matroska, silence, speech
from support.models import ModelServer
from support.predict import Predict

TALK = speech("vm-intro", "agent-pass", "conf-onlyperson", "vm-newpassword")


def bounds(chunks: list[dict]) -> list[tuple[int, int]]:
    return [(chunk["start_sample"], chunk["end_sample"]) for chunk in chunks]


def hidden_seconds(chunk: dict) -> float:
    """By how much the chunk's last word would be early."""
    return chunk["end"] - chunk["start"] - len(chunk["samples"]) / RATE


@pytest.mark.parametrize("jobs", ["--jobs=1", "--jobs=2"])
def test_a_chunk_ends_at_each_jump_and_no_sample_is_lost(tmp_path, jobs):
    source = matroska(tmp_path / "a.mkv", TALK, delay="gte(T,3)*8+gte(T,11)*0.3")
    _, chunks = cut(source, jobs)
    starts = {chunk["start_sample"]: chunk["start"] for chunk in chunks}
    assert (starts[3 * RATE], starts[11 * RATE]) == pytest.approx((11, 19.3), abs=0.002)
    assert max(map(hidden_seconds, chunks)) < 0.002
    assert numpy.array_equal(joined(chunks), TALK)


@pytest.mark.slow
def test_jumps_in_a_long_recording_keep_the_limits_of_length(tmp_path):
    talk = numpy.tile(TALK, 520 * RATE // len(TALK))
    _, chunks = cut(matroska(tmp_path / "a.mkv", talk, delay="floor(T/40)*2"), "--max=10")
    assert set(range(0, len(talk), 40 * RATE)) <= {chunk["start_sample"] for chunk in chunks}
    assert all(2 * RATE <= len(chunk["samples"]) <= 10 * RATE for chunk in chunks[:-1])
    assert numpy.array_equal(joined(chunks), talk)


@pytest.mark.slow
@pytest.mark.parametrize("delay", ["0.008*sin(T*40)+0.008", "gte(T,7)*0.07"], ids=["jitter", "one small step"])
def test_tiny_shifts_cut_nothing(tmp_path, delay):
    _, plain = cut(matroska(tmp_path / "plain.mkv", TALK), "--max=10", out="plain")
    _, shifted = cut(matroska(tmp_path / "shifted.mkv", TALK, delay=delay), "--max=10")
    assert bounds(shifted) == bounds(plain)


@pytest.mark.slow
@pytest.mark.parametrize("rate", [16000, 22050, 44100, 48000])
def test_an_mp3_starts_at_zero_although_its_container_rounds_the_start(tmp_path, rate):
    source = matroska(tmp_path / "a.mkv", TALK[:3 * RATE])
    subprocess.run(["ffmpeg", "-v", "error", "-i", source, "-ar", str(rate), tmp_path / "a.mp3"], check=True)
    _, chunks = cut(tmp_path / "a.mp3")
    assert chunks[0]["start"] == 0


@pytest.mark.slow
def test_small_jumps_cut_once_they_add_up(tmp_path):
    _, chunks = cut(matroska(tmp_path / "a.mkv", TALK, delay="floor(T/2)*0.06"))
    assert len(chunks) > 2 and max(map(hidden_seconds, chunks)) <= 0.1


@pytest.mark.slow
def test_thousands_of_jumps_give_a_chunk_a_second_and_few_warnings(tmp_path):
    talk = numpy.tile(TALK, 8)[: 120 * RATE]
    report, chunks = cut(matroska(tmp_path / "a.mkv", talk, delay="floor(T*25)*0.2"))
    assert len(chunks) <= 121 and numpy.array_equal(joined(chunks), talk)
    assert len(report["warnings"]) < 15 and any("2999 times" in warning for warning in report["warnings"])


@pytest.mark.slow
def test_speech_after_a_burst_of_jumps_starts_on_time(tmp_path):
    source = matroska(tmp_path / "a.mkv", TALK, delay="clip(floor((T-5)*50),0,20)*0.4")
    last = cut(source)[1][-1]
    assert (last["start_sample"], last["start"]) == (round(5.4 * RATE), pytest.approx(13.4, abs=0.002))


@pytest.mark.slow
def test_no_window_of_a_model_spans_a_jump(tmp_path):
    sentence = numpy.concatenate([speech("agent-pass"), silence(2)])[: 5 * RATE]
    source = matroska(tmp_path / "a.mkv", numpy.tile(sentence, 2), delay="gte(T,5)*8")
    with ModelServer(lambda _: {"text": "Please enter your password followed by the pound key."}) as server:
        predict = Predict(server, tmp_path)
        predict.out = tmp_path / "a.srt"
        cues = predict(source, "--window=30")["cues"]
    assert len(server.requests) == 2
    assert [cue["start"] for cue in cues] == pytest.approx([0, 13], abs=0.4)


@pytest.mark.slow
def test_an_upload_has_a_task_on_each_side_of_a_jump_and_that_cut_stays(tmp_path):
    source = matroska(tmp_path / "a.mkv", TALK[: 12 * RATE], delay="gte(T,6)*8")
    with deployment(tmp_path, "sqlite") as service:
        root = service.project("Stream", kind="transcription", labels=[])
        service.upload(root, source.read_bytes(), "a.mkv")
        tasks = service.call("GET", f"{root}/tasks")["tasks"]
        with refusal(409, "missing at this cut"):
            move_end(service.client(), tasks[0], RATE)
    chunks = [task["chunk"] for task in tasks]
    assert [time for chunk in chunks for time in (chunk["start"], chunk["end"])] == pytest.approx([0, 6, 14, 20])
