"""Trains whisper-tiny on two voices, and compares its captions with faster-whisper's. Also captions music and noise."""

import argparse
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from huggingface_hub import snapshot_download

from common import report, require_binary, timed
from own_model_data import MUSIC_UNDER_SPEECH, Recording, Voice, without_speech
from own_model_project import BASE_MODEL, Captions, Project, served, wav
from own_model_scores import Scorer, paired_difference

LANGUAGES = ["fr", "it"]
SECONDS_OVER_MUSIC = 20
# How often each prompt is said in a row: a digit, "thank you" and a sentence.
REPEATED = {"digits/5": 6, "auth-thankyou": 5, "vm-nomore": 4}

Recordings = Mapping[str, Recording]


@dataclass(frozen=True)
class Outputs:
    """What Quorum and faster-whisper wrote with one model, by the name of the recording."""

    captions: Mapping[str, Captions]
    peer_texts: Mapping[str, str]


def faster_whisper(peer: Path, weights: Path, converted: Path, language: str, recordings: Recordings) -> dict[str, str]:
    """Converts a model as the README of its download says, and returns its transcripts."""
    if not converted.exists():
        copied = ["--copy_files", "tokenizer.json", "preprocessor_config.json"]
        timed([peer / "bin/ct2-transformers-converter", "--model", weights, "--output_dir", converted, *copied])
    missing = [converted / f"{name}.wav" for name in recordings if not (converted / f"{name}.txt").exists()]
    for file in missing:
        file.write_bytes(wav(recordings[file.stem]))
    if missing:
        timed([peer / "bin/python", Path(__file__).with_name("own_model_peer.py"), converted, language, *missing])
    return {name: (converted / f"{name}.txt").read_text() for name in recordings}


class Results:
    """Prints the tables of one voice."""

    def __init__(self, voice: Voice, base: Outputs, trained: Outputs):
        self._voice = voice
        self._scorer = Scorer(voice)
        self._models = {"base": base, "trained": trained}

    def report_test(self, result: Mapping[str, Any]) -> None:
        fields = ["clips", "leaked_clips", "words", "errors_before", "errors_after", "runaways_after", "outcome"]
        self._report("the training's own test", fields, [[result[field] for field in fields]])

    def report_comparison(self, title: str, recordings: Recordings) -> None:
        words = sum(len(self._scorer.words(recording.text)) for recording in recordings.values())
        rows, errors = [], {}
        for model, outputs in self._models.items():
            texts = {name: outputs.captions[name].text for name in recordings}
            errors[model], peer_errors = self._errors(recordings, texts), self._errors(recordings, outputs.peer_texts)
            rates = [f"{sum(each)} ({100 * sum(each) / words:.1f} %)" for each in (errors[model], peer_errors)]
            loops = [sum(self._scorer.loops(each[name]) for name in recordings) for each in (texts, outputs.peer_texts)]
            rows.append([model, *rates, paired_difference(errors[model], peer_errors, words), *loops])
        seconds = sum(recording.seconds for recording in recordings.values())
        header = ["model", "Quorum's errors", "faster-whisper's", "difference", "Quorum's loops", "faster-whisper's"]
        self._report(f"{title}, {seconds:.0f} s, {words} words", header, rows)
        print(f"  Quorum, trained minus base: {paired_difference(errors['trained'], errors['base'], words)}")

    def report_places(self, recordings: Recordings) -> None:
        rows = [
            [model, name, place["kind"], place["start"], place["end"], *self._at(place, recording, captions.text)]
            for model, outputs in self._models.items() for name, recording in recordings.items()
            for captions in [outputs.captions[name]] for place in captions.places]
        self._report("places to check", ["model", "file", "kind", "start", "end", "words there", "errors there"], rows)

    def report_repeats(self) -> None:
        rows = []
        for name, times in REPEATED.items():
            phrase = self._voice.script[name]
            rows.append([phrase, times, *(self._scorer.copies(phrase, text) for text in self._texts(Path(name).name))])
        self._report("copies of a repeated phrase", ["phrase", "spoken", *self._models], rows)

    def report_sounds(self, sounds: Recordings) -> None:
        rows = [[name, *(len(text.split()) for text in self._texts(name))] for name in sounds]
        self._report("words in the captions of music and noise", ["file", *self._models], rows)

    def report_mixtures(self, mixtures: Recordings) -> None:
        rows = []
        for name, recording in mixtures.items():
            errors = [sum(self._scorer.errors_by_utterance(recording, text)) for text in self._texts(name)]
            rows.append([name, len(self._scorer.words(recording.text)), *errors])
        self._report("errors in speech over music", ["file", "words", *self._models], rows)

    def _texts(self, name: str) -> list[str]:
        return [outputs.captions[name].text for outputs in self._models.values()]

    def _errors(self, recordings: Recordings, texts: Mapping[str, str]) -> list[int]:
        return [count for name in recordings for count in self._scorer.errors_by_passage(recordings[name], texts[name])]

    def _at(self, place: Mapping[str, Any], recording: Recording, text: str) -> tuple[int, int]:
        """Returns the numbers of words and of errors in the utterances that a place touches."""
        errors_by_utterance = self._scorer.errors_by_utterance(recording, text) if recording.utterances else []
        touched = [
            (len(self._scorer.words(utterance.text)), errors)
            for utterance, errors in zip(recording.utterances, errors_by_utterance, strict=True)
            if utterance.start < place["end"] and place["start"] < utterance.end]
        return sum(words for words, _ in touched), sum(errors for _, errors in touched)

    def _report(self, title: str, header: list[str], rows: Sequence[Sequence[object]]) -> None:
        report(f"{self._voice.language}: {title}", header, rows)


def measure(voice: Voice, sounds: Recordings, peer: Path, folder: Path) -> None:
    long_recordings = {f"long-{number}": recording for number, recording in enumerate(voice.long_recordings)}
    other_voice = {"dates": voice.dates_by_other_speaker()}
    repeats = {Path(name).name: voice.repeating(name, times) for name, times in REPEATED.items()}
    passage = voice.long_recordings[0].beginning(SECONDS_OVER_MUSIC)
    mixtures = {"no music": passage} | {f"over {name}": passage.over(sounds[name]) for name in MUSIC_UNDER_SPEECH}
    compared = long_recordings | other_voice
    speech = compared | repeats | mixtures

    with served(folder / f"server-{voice.language}") as client:
        project = Project(client, voice)
        training = project.train()
        weights = {
            BASE_MODEL: Path(snapshot_download(BASE_MODEL, allow_patterns=["*.json", "*.txt", "model.safetensors"])),
            training["model"]: project.download_model(training, folder / f"model-{voice.language}"),
        }
        captions = {model: project.caption({**speech, **sounds}, model) for model in weights}
    outputs = []
    for model, source in weights.items():
        converted = folder / f"converted-{voice.language}-{Path(model).name}"
        outputs.append(Outputs(captions[model], faster_whisper(peer, source, converted, voice.language, compared)))

    results = Results(voice, *outputs)
    results.report_test(training["result"])
    results.report_comparison("the same voice", long_recordings)
    results.report_comparison("another voice", other_voice)
    results.report_repeats()
    results.report_mixtures(mixtures)
    results.report_places({**speech, **sounds})
    results.report_sounds(sounds)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="keeps the data and the models; a second run continues there")
    parser.add_argument("--peer", type=Path, required=True, help="a virtual environment with faster-whisper")
    parser.add_argument("--languages", nargs="+", choices=LANGUAGES, default=LANGUAGES)
    options = parser.parse_args()
    os.environ["QUORUM"] = str(require_binary())
    folder = options.folder.resolve()
    sounds = without_speech(folder)
    for language in options.languages:
        measure(Voice(language, folder), sounds, options.peer, folder)


if __name__ == "__main__":
    main()
