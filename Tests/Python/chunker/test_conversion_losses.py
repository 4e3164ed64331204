"""Chunking warns exactly when sound of a lossless source is lost."""

import subprocess

import numpy
import pytest
import soundfile

from support.program import quorum_binary

RATE = 16_000
TONE = numpy.sin(numpy.arange(RATE) / 7)


def chunk(path, *options):
    out = path.with_suffix("")
    done = subprocess.run([quorum_binary(), "chunk", path, "--out", out, "--whole", *options],
                          capture_output=True, text=True, check=True)
    return done.stdout, max(abs(soundfile.read(file)[0]).max() for file in out.rglob("*.flac"))


@pytest.mark.parametrize(("name", "channels", "spoken", "is_lost"), [
    ("a.wav", 3, 2, True), ("a.wav", 4, 3, False), ("a.wav", 6, 3, True), ("a.flac", 3, 2, False),
    ("a.flac", 8, 3, True)])
def test_a_channel_that_the_mix_omits_is_named(tmp_path, name, channels, spoken, is_lost):
    samples = numpy.zeros((RATE, channels))
    samples[:, spoken] = TONE / 2
    for prefix in ("mixed-", "chosen-"):
        soundfile.write(tmp_path / (prefix + name), samples, RATE)
    messages, peak = chunk(tmp_path / f"mixed-{name}")
    assert (peak == 0) == is_lost == (f"channel {spoken} (counted from 0)" in messages)
    messages, peak = chunk(tmp_path / f"chosen-{name}", "--channels", str(spoken))
    assert peak > 0.4 and "subwoofer" not in messages


@pytest.mark.parametrize("subtype", ["FLOAT", "DOUBLE"])
def test_clipped_floats_are_reported(tmp_path, subtype):
    for name, gain in ("full.wav", 1), ("loud.wav", 2.5):
        soundfile.write(tmp_path / name, gain * TONE, RATE, subtype=subtype)
    assert "full scale" not in chunk(tmp_path / "full.wav")[0]
    assert "2.5 times full scale" in chunk(tmp_path / "loud.wav")[0]
