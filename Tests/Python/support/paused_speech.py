"""Real sentences between pauses and music, with the times at which they start."""

import io

import numpy
import soundfile

from support.recordings import SOUNDS

RATE = 8000
SENTENCES = {
    "agent-pass": "Please enter your password followed by the pound key.",
    "conf-leaderhasleft": "The leader has left the conference.",
    "dir-nomatch": "No directory entries match your search.",
}
TEXT = " ".join(SENTENCES.values())


def paused_speech(*pauses: float, music: float = 0) -> tuple[bytes, list[float]]:
    """A WAV file with `music` seconds of chords and then a sentence after each pause, and the sentences' starts."""
    time = numpy.arange(int(music * RATE)) / RATE
    parts = [0.1 * sum(numpy.sin(2 * numpy.pi * pitch * time) for pitch in (440, 554, 659)) * (1 - time % 1)]
    starts = []
    for name, pause in zip(SENTENCES, pauses, strict=False):
        parts.append(numpy.zeros(int(pause * RATE)))
        samples = soundfile.read(SOUNDS / f"{name}.wav")[0]
        starts.append((sum(map(len, parts)) + int(numpy.argmax(abs(samples) > 0.03))) / RATE)
        parts.append(samples)
    file = io.BytesIO()
    soundfile.write(file, numpy.concatenate([*parts, numpy.zeros(RATE)]), RATE, format="WAV")
    return file.getvalue(), starts
