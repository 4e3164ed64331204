"""Recordings whose words are known: real sentences, joined with pauses and a little room noise."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

import numpy
import soundfile

import sentences
from quorum_client import Client

RATE = 8000
SEED = 20
# Seconds between two sentences.
PAUSE = (0.7, 1.1)
NOISE_DBFS = -62
# The announcements are studio recordings, in which a model leaves people almost nothing to correct.
LINE_NOISE_DBFS = -35
# What is said, and its samples.
Clip = tuple[str, numpy.ndarray]


@dataclass(frozen=True)
class Sentence:
    """What is said, and where it is spoken, in seconds."""

    text: str
    start: float
    end: float


@dataclass(frozen=True)
class Recording:
    path: Path
    sentences: list[Sentence]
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
        """The words of the sentences that are mostly spoken in this span."""
        spoken = (each.text for each in self.sentences if start <= (each.start + each.end) / 2 < end)
        return " ".join(spoken).split()


def sittings(folder: Path, count: int = 10) -> tuple[list[Recording], Recording]:
    """Writes `count` recordings that share no sentence, the last as a video. Also returns the planted leak: an MP3 that
    repeats one sentence of each.
    """
    folder.mkdir(parents=True)
    random = numpy.random.default_rng(SEED)
    clips = _shuffled(sentences.distinct(), random)
    names = [f"sitting-{number:02}.{'mp4' if number == count else 'wav'}" for number in range(1, count + 1)]
    recordings = [_record(folder / name, clips[index::count], NOISE_DBFS, random) for index, name in enumerate(names)]
    return recordings, _record(folder / "highlights.mp3", clips[:count], NOISE_DBFS, random)


def noisy_line(folder: Path, left_over: int = 10) -> tuple[Recording, Recording]:
    """Writes sentences on a noisy line: a long recording, and one of `left_over` other sentences."""
    random = numpy.random.default_rng(SEED)
    clips = _shuffled(sentences.for_model(), random)
    return (
        _record(folder / "announcements-1.wav", clips[left_over:], LINE_NOISE_DBFS, random),
        _record(folder / "announcements-2.wav", clips[:left_over], LINE_NOISE_DBFS, random),
    )


def _shuffled(texts: dict[Path, str], random: numpy.random.Generator) -> list[Clip]:
    clips = [(text, _trimmed(path)) for path, text in texts.items()]
    return [clips[index] for index in random.permutation(len(clips))]


def _record(path: Path, clips: list[Clip], noise_dbfs: float, random: numpy.random.Generator) -> Recording:
    parts = [numpy.zeros(RATE // 2, "float32")]
    spoken = []
    for text, samples in clips:
        start = sum(map(len, parts))
        spoken.append(Sentence(text, start / RATE, (start + len(samples)) / RATE))
        parts += [samples, numpy.zeros(int(random.uniform(*PAUSE) * RATE), "float32")]
    speech = numpy.concatenate(parts)
    noise = random.normal(0, 10 ** (noise_dbfs / 20), len(speech)).astype("float32")
    _write(path, numpy.clip(speech + noise, -1, 1))
    return Recording(path, spoken, len(speech) / RATE)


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
