"""The captions of typed transcripts start with the real speech."""

import gzip
import io
import itertools
import random
import re
from pathlib import Path
from typing import NamedTuple

import numpy
import soundfile

from support.paused_speech import RATE
from support.recordings import SOUNDS
from support.timed_talks import Talk, cues_of

SCRIPT = Path("/usr/share/doc/asterisk-core-sounds-en/core-sounds-en.txt.gz")


class Recording(NamedTuple):
    name: str
    audio: bytes
    text: str
    # By the number of a sentence's first word: the second at which its speech starts.
    starts: dict[int, float]


def sentences(voice: Path, script: Path) -> list[tuple[numpy.ndarray, str]]:
    """The announcements that are one sentence of at least four words, in a random order."""
    with gzip.open(script, "rt", encoding="utf-8", errors="replace") as file:
        texts = dict(re.findall(r"^([\w-]+): ((?:[^\s\[(<.!?]+ ){3,}[^\s\[(<.!?]+\.) *$", file.read(), re.MULTILINE))
    found = [(soundfile.read(path)[0], text[0].upper() + text[1:]) for name, text in sorted(texts.items())
             if (path := voice / f"{name}.wav").exists()]
    random.Random(1).shuffle(found)
    return found


def joined(spoken: list[tuple[numpy.ndarray, str]], seed: int) -> Recording:
    """Joins sentences with pauses of 0.2 to 3 seconds."""
    chance = numpy.random.default_rng(seed)
    parts, starts, words = [], {}, 0
    for samples, text in spoken:
        parts.append(chance.normal(0, 0.0005, int(chance.uniform(0.2, 3) * RATE)))
        starts[words] = (sum(map(len, parts)) + int(numpy.argmax(abs(samples) > 0.03))) / RATE
        parts.append(samples)
        words += len(text.split())
    file = io.BytesIO()
    soundfile.write(file, numpy.concatenate(parts), RATE, format="WAV")
    return Recording(f"from-{seed}", file.getvalue(), " ".join(text for _, text in spoken), starts)


def start_errors(recording: Recording, cues: list[tuple[float, float, str]]) -> list[float]:
    """For each cue that begins with a sentence, how far it is from that sentence's speech."""
    assert " ".join(text for _, _, text in cues).split() == recording.text.split()
    first_words = itertools.accumulate((len(text.split()) for _, _, text in cues), initial=0)
    return [
        abs(cue[0] - recording.starts[word]) for cue, word in zip(cues, first_words, strict=False)
        if word in recording.starts]


def test_nineteen_of_twenty_cues_start_within_half_a_second(site, tmp_path):
    spoken = sentences(SOUNDS, SCRIPT)
    recordings = [joined(spoken[first:first + 5], seed=first) for first in range(0, len(spoken), 5)]
    first, *others = recordings
    talk = Talk(site, tmp_path, first.audio, f"{first.name}.wav", chunking={"min": 60, "max": 120, "pause": 0.5})
    for recording in others:
        site.upload(talk.project, f"{recording.name}.wav", recording.audio, group="Ann")
    assert len(talk.tasks) == len(recordings)
    done = talk.correct(*(recording.text for recording in recordings)).run("srt", "--style", "captions")
    assert done.returncode == 0, done.stderr

    errors = [
        error for recording in recordings
        for error in start_errors(recording, cues_of(talk.out / f"captions/{recording.name}.srt"))]
    assert len(errors) >= 80 and numpy.mean(numpy.array(errors) <= 0.5) >= 0.95, sorted(errors)[-10:]
