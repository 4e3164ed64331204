"""`quorum chunk` keeps a recording whole, cuts it at given segments or channel by channel, and reads NIST SPHERE."""

import io
import json
import subprocess
from pathlib import Path

import numpy
import pytest
import soundfile

from support.calls import RATE, call_samples, prompt, rttm, turns, wav
from support.program import quorum_binary


def run(folder: Path, name: str, content: bytes, *options) -> subprocess.CompletedProcess:
    (folder / name).write_bytes(content)
    command = [quorum_binary(), "chunk", name, "--out", "out", *map(str, options)]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


def chunk(folder: Path, name: str, content: bytes, *options) -> tuple[list[dict], dict]:
    """The records, each with its samples, and the source's report."""
    done = run(folder, name, content, *options)
    assert done.returncode == 0, done.stderr
    records = [json.loads(line) for line in (folder / "out/chunks.jsonl").read_text().splitlines()]
    for record in records:
        record["samples"] = soundfile.read(folder / "out" / record["path"], dtype="int16")[0]
    return records, json.loads((folder / "out/source.json").read_text())


def assert_true_to(samples: numpy.ndarray, records: list[dict]) -> None:
    for record in records:
        assert numpy.array_equal(
            record["samples"], samples[record["start_sample"]:record["end_sample"], record["channel"]])


def test_a_whole_recording_is_one_chunk_whatever_the_maximum(tmp_path):
    samples = call_samples()[:, 0]
    [record], _ = chunk(tmp_path, "side.wav", wav(samples), "--whole", "--min", 1, "--max", 2)
    assert numpy.array_equal(record["samples"], samples)


@pytest.mark.parametrize("echo", [0, 0.02])
def test_each_side_of_a_call_is_cut_at_its_own_turns(tmp_path, echo):
    samples = call_samples(echo)
    records, report = chunk(tmp_path, "call.wav", wav(samples), "--channels", "split")
    assert [record["channel"] for record in records] == [0, 1, 0, 1]
    assert_true_to(samples, records)
    for record, (_, _, start, end) in zip(records, turns(), strict=True):
        assert record["start"] <= start + 0.15 and record["end"] >= end - 0.3
        if not echo:
            assert record["start"] >= start - 0.5 and record["end"] < end + 0.5 and record["speech_ratio"] > 0.5
    for channel in (0, 1):
        spans = sorted((span["start_sample"], span["end_sample"])
                       for span in records + report["dropped"] if span["channel"] == channel)
        assert [start for start, _ in spans] + [len(samples)] == [0] + [end for _, end in spans]


@pytest.mark.slow
def test_a_silent_channel_is_left_out_with_a_warning(tmp_path):
    records, report = chunk(tmp_path, "call.wav", wav(call_samples() * numpy.int16([1, 0])), "--channels", "split")
    assert {record["channel"] for record in records} == {0}
    assert any("channel 1 has no speech" in warning for warning in report["warnings"])


@pytest.mark.slow
def test_turns_go_to_the_channel_of_their_speaker(tmp_path):
    samples = call_samples(0.1)
    (tmp_path / "call.rttm").write_text(rttm())
    records, _ = chunk(tmp_path, "call.wav", wav(samples), "--channels", "split", "--at", "call.rttm")
    assert [(record["channel"], record["speaker"], record["start"]) for record in records] == [
        turn[:3] for turn in turns()]
    assert_true_to(samples, records)


@pytest.mark.slow
def test_speakers_who_share_both_channels_keep_the_mix(tmp_path):
    mix = call_samples().sum(axis=1, dtype="int16") // 2
    (tmp_path / "call.rttm").write_text(rttm())
    records, _ = chunk(tmp_path, "call.wav", wav(numpy.c_[mix, mix]), "--channels", "split", "--at", "call.rttm")
    assert [record.get("channel") for record in records] == [None] * 4


def test_gaps_and_segments_without_audio_are_reported(tmp_path):
    samples = call_samples()[:, 0]
    times = [("01,000", "03,000"), ("02,500", "04,000"), ("14,000", "16,000"), ("20,000", "21,000")]
    (tmp_path / "side.srt").write_text("".join(
        f"{number}\n00:00:{start} --> 00:00:{end}\nCue {number}\n\n" for number, (start, end) in enumerate(times, 1)))
    records, report = chunk(tmp_path, "side.wav", wav(samples), "--at", "side.srt")
    assert [(record["segment"], record["start"], record["end"]) for record in records] == [
        (0, 1, 3), (1, 2.5, 4), (2, 14, 15)]
    assert numpy.array_equal(records[1]["samples"], samples[int(2.5 * RATE):4 * RATE])
    assert [(span["start"], span["end"]) for span in report["dropped"]] == [(0, 1), (4, 14)]
    assert any("1 of 4 segments" in warning for warning in report["warnings"])


@pytest.mark.slow
def test_a_file_about_several_recordings_must_name_this_one(tmp_path):
    (tmp_path / "all.rttm").write_text(rttm("first") + rttm("second").replace("Ada", "Cy"))
    done = run(tmp_path, "third.wav", wav(call_samples()), "--at", "all.rttm")
    assert done.returncode != 0 and "third.wav" in done.stderr
    records, _ = chunk(tmp_path, "second.wav", wav(call_samples()), "--at", "all.rttm")
    assert [record["speaker"] for record in records] == ["Cy", "Bo", "Cy", "Bo"]


def sphere(samples: numpy.ndarray, subtype: str, endian: str = "FILE") -> bytes:
    target = io.BytesIO()
    soundfile.write(target, samples, RATE, format="NIST", subtype=subtype, endian=endian)
    return target.getvalue()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("subtype", "endian"), [("PCM_16", "LITTLE"), ("PCM_16", "BIG"), ("ULAW", "FILE"), ("ALAW", "FILE")])
def test_sphere_is_decoded_as_libsndfile_does(tmp_path, subtype, endian):
    content = sphere(call_samples(), subtype, endian)
    records, _ = chunk(tmp_path, "CALL.WAV", content, "--channels", "split", "--whole", "--detector", "energy")
    assert [len(record["samples"]) for record in records] == [15 * RATE] * 2
    assert_true_to(soundfile.read(io.BytesIO(content), dtype="int16")[0], records)


def test_shortened_mu_law_is_refused_with_the_way_out(tmp_path):
    content = sphere(prompt("vm-goodbye"), "ULAW")
    header = content[:1024].replace(b"-s4 ulaw", b"-s27 ulaw,embedded-shorten-v2.00")[:1024]
    done = run(tmp_path, "call.sph", header + content[1024:])
    assert done.returncode != 0 and "sph2pipe" in done.stderr


@pytest.mark.slow
def test_the_audio_checks_read_sphere(tmp_path):
    for split, names in [("train", ["vm-tomakecall", "conf-onlyperson"]), ("test", ["conf-onlyperson"])]:
        (tmp_path / "data" / split).mkdir(parents=True)
        for name in names:
            (tmp_path / "data" / split / f"{name}.sph").write_bytes(sphere(prompt(name), "PCM_16", "BIG"))
    command = [quorum_binary(), "measure", "data", "--checks", "leakage.audio", "--json", "report.json"]
    subprocess.run(command, cwd=tmp_path, capture_output=True, check=False)
    verdicts = {check["id"]: check["verdict"] for check in json.loads((tmp_path / "report.json").read_text())["checks"]}
    assert verdicts["leakage.audio"] == "fail"
