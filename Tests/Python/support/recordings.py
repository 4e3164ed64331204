"""Recordings of real speech."""

import io
from pathlib import Path

import numpy
import soundfile

SOUNDS = Path("/usr/share/asterisk/sounds/en_US_f_Allison")


def recording(words: list[str], seed: int, voice: Path = SOUNDS) -> bytes:
    """A WAV file of words with pauses of faint noise, 8 kHz as the words were recorded."""
    noise = numpy.random.default_rng(seed)
    parts = []
    for word in words:
        samples, rate = soundfile.read(voice / f"{word}.wav", dtype="int16")
        assert rate == 8000
        parts += [samples, noise.integers(-6, 7, size=4800, dtype="int16")]
    target = io.BytesIO()
    soundfile.write(target, numpy.concatenate(parts), 8000, format="WAV", subtype="PCM_16")
    return target.getvalue()
