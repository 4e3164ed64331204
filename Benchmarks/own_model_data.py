"""The recordings of `own_model.py`, made of Debian's packages. No threshold of the decoder was chosen on them."""

import gzip
import random
import re
import subprocess
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

import numpy as np

from pause_truth import SOUNDS_ONLY, gain, normalised

RATE = 16_000
TRAINING_CLIPS = 35
CLIP_SECONDS = (15, 28)
LONG_RECORDING_SECONDS = 120
PAUSE_SECONDS = (0.3, 1.2)
SOUNDS = "usr/share/asterisk/sounds"
# A remark that is not spoken, or a letter that was lost to a wrong encoding.
FLAWED_TEXT = re.compile(r"[\[(<]|\w\? [a-z]|\w-\w+-\w+:")
# The package of another speaker of each language, and the pattern of its numbers, weekdays and months.
OTHER_SPEAKERS = {
    "fr": ("asterisk-prompt-fr-armelle", "digits/fr/{}.gsm"),
    "it": ("asterisk-prompt-it-menardi-wav", "it_IT_f_Menardi/digits/{}.wav"),
}
DATES = 20
MUSIC_SECONDS = 60
MUSIC = {
    "asc-music": ["frontiers.mp3", "machine_wars.mp3"],
    "singularity-music": ["Awakening.ogg", "Nebula.ogg"],
    "lincity-ng-data": ["01 - pronobozo - lincity.ogg", "02 - Robert van Herk - City Blues.ogg"],
}
NOISES = {"lincity-ng-data": ["Fire3.wav", "Farm2.wav", "TraficHigh2.wav", "SportsCroud1.wav"]}
MUSIC_UNDER_SPEECH = ["frontiers", "02 - Robert van Herk - City Blues"]
MUSIC_DECIBELS = -10


@dataclass(frozen=True)
class Prompt:
    text: str
    files: Sequence[Path]


@dataclass(frozen=True)
class Utterance:
    text: str
    start: float
    end: float


@dataclass(frozen=True)
class Recording:
    samples: np.ndarray
    utterances: list[Utterance]

    @property
    def seconds(self) -> float:
        return len(self.samples) / RATE

    @property
    def text(self) -> str:
        return " ".join(utterance.text for utterance in self.utterances)

    def beginning(self, seconds: float) -> "Recording":
        """Returns the whole utterances that start within the first seconds."""
        utterances = [utterance for utterance in self.utterances if utterance.start < seconds]
        return Recording(self.samples[: int((utterances[-1].end + PAUSE_SECONDS[0]) * RATE)], utterances)

    def over(self, music: "Recording") -> "Recording":
        level = np.sqrt(np.mean(self.samples**2)) * gain(MUSIC_DECIBELS)
        mixed = self.samples + level * normalised(music.samples[-len(self.samples) :])
        return Recording(mixed / max(1, np.abs(mixed).max()), self.utterances)


def unpacked(package: str, folder: Path) -> Path:
    """Downloads and extracts a package once, and returns the root of its files."""
    root = folder / "packages" / package
    if not (root / "usr").exists():
        root.mkdir(parents=True, exist_ok=True)
        subprocess.run(["apt-get", "download", package], cwd=root, check=True, capture_output=True)
        subprocess.run(["dpkg-deb", "--extract", *root.glob("*.deb"), root], check=True)
    return root


def decode(files: Sequence[Path]) -> None:
    """Writes each file's samples beside it. One ffmpeg takes all files, because its start costs more than a prompt."""
    files = [file for file in files if not file.with_suffix(".f32").exists()]
    inputs, outputs = [], []
    for index, file in enumerate(files):
        inputs += ["-i", str(file)]
        outputs += ["-map", f"{index}:a", "-ac", "1", "-ar", str(RATE), "-f", "f32le", str(file.with_suffix(".f32"))]
    if files:
        subprocess.run(["ffmpeg", "-v", "error", *inputs, *outputs], check=True)


def decoded(file: Path) -> np.ndarray:
    decode([file])
    return np.fromfile(file.with_suffix(".f32"), "float32")


def joined(prompts: Iterable[Prompt], dice: random.Random) -> Recording:
    parts, utterances, start = [], [], 0.0
    for prompt in prompts:
        samples = np.concatenate([decoded(file) for file in prompt.files])
        pause = np.zeros(int(dice.uniform(*PAUSE_SECONDS) * RATE), "float32")
        parts += [samples, pause]
        utterances.append(Utterance(prompt.text, start, start + len(samples) / RATE))
        start += (len(samples) + len(pause)) / RATE
    return Recording(np.concatenate(parts), utterances)


def script(language: str, folder: Path) -> dict[str, str]:
    """Returns the published text of each of Asterisk's prompts, by its name."""
    [file] = unpacked(f"asterisk-core-sounds-{language}", folder).rglob("core-sounds-*.txt.gz")
    lines = (line.partition(": ") for line in gzip.decompress(file.read_bytes()).decode().splitlines())
    return {name: text.strip() for name, _, text in lines if text.strip()}


class Voice:
    """One speaker's prompts, divided at random into long recordings to score and clips to train on."""

    def __init__(self, language: str, folder: Path):
        self.language = language
        self.script = script(language, folder)
        self._folder = folder
        [self._sounds] = (unpacked(f"asterisk-core-sounds-{language}-g722", folder) / SOUNDS).iterdir()
        self._dice = random.Random(language)
        self._unused = self._sentences()
        self._dice.shuffle(self._unused)
        decode([prompt.files[0] for prompt in self._unused])
        self.long_recordings = [self._take(LONG_RECORDING_SECONDS, 2 * LONG_RECORDING_SECONDS) for _ in range(2)]
        self.clips = [self._take(*CLIP_SECONDS) for _ in range(TRAINING_CLIPS)]

    def prompt(self, name: str) -> Prompt:
        return Prompt(self.script[name], [self._sounds / f"{name}.g722"])

    def dates_by_other_speaker(self) -> Recording:
        """The other speakers have no published script, but the names of their files give the words of a date."""
        package, pattern = OTHER_SPEAKERS[self.language]
        sounds, dice = unpacked(package, self._folder) / SOUNDS, random.Random(package)
        dates = [(f"day-{dice.randrange(7)}", dice.randint(2, 20), f"mon-{dice.randrange(12)}") for _ in range(DATES)]
        texts = [" ".join(self.script[f"digits/{word}"] for word in date) for date in dates]
        files = [[sounds / pattern.format(word) for word in date] for date in dates]
        prompts = list(map(Prompt, texts, files))
        decode(sorted({file for prompt in prompts for file in prompt.files}))
        return joined(prompts, dice)

    def repeating(self, name: str, times: int) -> Recording:
        """Returns one prompt several times in a row, between two sentences."""
        prompts = [self.prompt("agent-loginok"), *[self.prompt(name)] * times, self.prompt("vm-goodbye")]
        return joined(prompts, random.Random(name))

    def _sentences(self) -> list[Prompt]:
        """Returns the prompts of three or more words that fit into a clip, one for each text."""
        prompts = (self.prompt(name) for name in self.script if name not in SOUNDS_ONLY)
        return list({
            prompt.text.lower(): prompt for prompt in prompts
            if len(prompt.text.split()) >= 3 and not FLAWED_TEXT.search(prompt.text) and prompt.files[0].is_file()
            and self._seconds(prompt) < CLIP_SECONDS[1] - PAUSE_SECONDS[1]
        }.values())

    def _take(self, min_seconds: float, max_seconds: float) -> Recording:
        """Joins the next unused prompts that fit."""
        taken: list[Prompt] = []
        for prompt in list(self._unused):
            speech = sum(map(self._seconds, taken))
            if speech + len(taken) * PAUSE_SECONDS[0] >= min_seconds:
                break
            if speech + self._seconds(prompt) + (len(taken) + 1) * PAUSE_SECONDS[1] <= max_seconds:
                taken.append(prompt)
                self._unused.remove(prompt)
        return joined(taken, self._dice)

    @staticmethod
    def _seconds(prompt: Prompt) -> float:
        # G.722 has 64 kbit/s and no header.
        return prompt.files[0].stat().st_size / 8000


def without_speech(folder: Path) -> dict[str, Recording]:
    """Returns the music and the noises, by their names."""
    files = [
        next(unpacked(package, folder).rglob(name))
        for package, names in [*MUSIC.items(), *NOISES.items()] for name in names]
    return {file.stem: Recording(decoded(file)[: MUSIC_SECONDS * RATE].clip(-1, 1), []) for file in files}
