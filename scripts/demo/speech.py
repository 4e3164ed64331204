"""Recordings whose words are known: real spoken words joined with gaps of known length and a little room noise."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

import numpy
import soundfile

import sentences
import vocabulary
from quorum_client import Client

RATE = 8000
SEED = 20
# Seconds between two words of a phrase and between two phrases. Only the latter is a pause to cut at.
GAP_IN_PHRASE = 0.12
GAP_BETWEEN_PHRASES = (0.7, 1.1)
NOISE_DBFS = -62
# The announcements are studio recordings, in which a model leaves people almost nothing to correct.
LINE_NOISE_DBFS = -35
# What is said, and its samples.
Clip = tuple[str, numpy.ndarray]


@dataclass(frozen=True)
class Word:
    """A word, or the whole sentence of an announcement, and where it is spoken, in seconds."""

    text: str
    start: float
    end: float


@dataclass(frozen=True)
class Recording:
    path: Path
    words: list[Word]
    seconds: float

    @property
    def group(self) -> str:
        """All recordings have one speaker; what keeps the splits apart is the sitting."""
        return self.path.stem

    def upload(self, client: Client, project: int) -> None:
        client.upload(
            project, self.path, group=self.group, language="en", licence="CC BY-SA 3.0",
            consent="published by the speaker's client under this licence",
        )

    def words_between(self, start: float, end: float) -> list[str]:
        """The words most of which are spoken in this span."""
        spoken = (word.text for word in self.words if start <= (word.start + word.end) / 2 < end)
        return " ".join(spoken).split()


def record(folder: Path, count: int = 12, phrases: int = 28) -> list[Recording]:
    """Writes `count` recordings of `phrases` phrases each: WAV, but for one MP3, and a shorter MP4 with a picture."""
    folder.mkdir(parents=True)
    random = numpy.random.default_rng(SEED)
    clips = [(word, _trimmed(path)) for path, word in vocabulary.files().items()]
    recordings = []
    for number in range(1, count + 1):
        name = f"sitting-{number:02}"
        extension = {count - 1: "mp3", count: "mp4"}.get(number, "wav")
        length = phrases // 3 if extension == "mp4" else phrases
        samples, words = _joined(_phrases(clips, length, random), NOISE_DBFS, random)
        path = folder / f"{name}.{extension}"
        _write(path, samples)
        recordings.append(Recording(path, words, len(samples) / RATE))
    return recordings


def announcements(folder: Path, left_over: int = 10) -> tuple[Recording, Recording]:
    """Writes whole sentences on a noisy line: a long recording, and one of `left_over` other sentences."""
    random = numpy.random.default_rng(SEED)
    clips = [(text, _trimmed(path)) for path, text in sentences.spoken().items()]
    phrases = [[clips[index]] for index in random.permutation(len(clips))]

    def write(name: str, phrases: list[list[Clip]]) -> Recording:
        samples, words = _joined(phrases, LINE_NOISE_DBFS, random)
        _write(folder / name, samples)
        return Recording(folder / name, words, len(samples) / RATE)

    return write("announcements-1.wav", phrases[left_over:]), write("announcements-2.wav", phrases[:left_over])


def _phrases(clips: list[Clip], count: int, random: numpy.random.Generator) -> list[list[Clip]]:
    """Phrases of one or two words; every word comes before one comes again."""
    order: list[int] = []
    phrases = []
    for _ in range(count):
        size = int(random.integers(1, 3))
        while len(order) < size:
            order += list(random.permutation(len(clips)))
        phrases.append([clips[order.pop()] for _ in range(size)])
    return phrases


def _joined(
    phrases: list[list[Clip]], noise_dbfs: float, random: numpy.random.Generator
) -> tuple[numpy.ndarray, list[Word]]:
    parts: list[numpy.ndarray] = []
    words: list[Word] = []
    position = 0

    def append(samples: numpy.ndarray) -> None:
        nonlocal position
        parts.append(samples)
        position += len(samples)

    def silence(seconds: float) -> None:
        append(numpy.zeros(int(seconds * RATE), "float32"))

    silence(0.5)
    for phrase in phrases:
        for index, (text, samples) in enumerate(phrase):
            if index > 0:
                silence(GAP_IN_PHRASE)
            words.append(Word(text, position / RATE, (position + len(samples)) / RATE))
            append(samples)
        silence(random.uniform(*GAP_BETWEEN_PHRASES))
    speech = numpy.concatenate(parts)
    noise = random.normal(0, 10 ** (noise_dbfs / 20), len(speech)).astype("float32")
    return numpy.clip(speech + noise, -1, 1), words


def _trimmed(path: Path) -> numpy.ndarray:
    """A clip without the silence around it, so that the gaps are as long as said."""
    samples, rate = soundfile.read(path, dtype="float32")
    if rate != RATE or samples.ndim != 1:
        raise ValueError(f"{path}: it has {rate} Hz and {samples.ndim} channels; expected {RATE} Hz, mono")
    loud = numpy.flatnonzero(numpy.abs(samples) > 0.01 * numpy.abs(samples).max())
    margin = RATE // 50
    clip: numpy.ndarray = samples[max(0, loud[0] - margin) : loud[-1] + margin]
    return clip


def _write(path: Path, samples: numpy.ndarray) -> None:
    if path.suffix == ".wav":
        soundfile.write(path, samples, RATE, subtype="PCM_16")
        return
    wav = path.with_suffix(".source.wav")
    soundfile.write(wav, samples, RATE, subtype="PCM_16")
    picture = ["-f", "lavfi", "-i", "testsrc=size=160x120:rate=5", "-shortest", "-pix_fmt", "yuv420p"]
    options = ["-b:a", "32k"] if path.suffix == ".mp3" else [*picture, "-c:a", "aac", "-b:a", "32k"]
    command = ["ffmpeg", "-v", "error", "-bitexact", "-i", str(wav), *options, str(path)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"ffmpeg cannot write {path.name}: {done.stderr.strip()}")
    wav.unlink()
