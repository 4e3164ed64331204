"""Trains whisper-tiny on two voices, and compares its captions with faster-whisper's. Also captions music and noise."""

import argparse
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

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
class Model:
    title: str
    name: str
    weights: Path


def faster_whisper(programs: Path, model: Model, language: str, recordings: Recordings, folder: Path) -> dict[str, str]:
    """Converts the model as the README of its download says, and returns its transcripts."""
    converted = folder / f"faster-whisper-{language}-{model.title}"
    if not converted.exists():
        copied = ["--copy_files", "tokenizer.json", "preprocessor_config.json"]
        timed([programs / "ct2-transformers-converter", "--model", model.weights, "--output_dir", converted, *copied])
    missing = [converted / f"{name}.wav" for name in recordings if not (converted / f"{name}.txt").exists()]
    for file in missing:
        file.write_bytes(wav(recordings[file.stem]))
    if missing:
        timed([programs / "python", Path(__file__).with_name("own_model_peer.py"), converted, language, *missing])
    return {name: (converted / f"{name}.txt").read_text() for name in recordings}


class Trial:
    """The base model and the trained model of one voice."""

    def __init__(self, project: Project, voice: Voice, folder: Path):
        self._project, self._voice, self._folder = project, voice, folder
        self._scorer = Scorer(voice)
        self._training = project.train()
        base = snapshot_download(BASE_MODEL, allow_patterns=["*.json", "*.txt", "model.safetensors"])
        trained = project.download_model(self._training, folder / f"model-{voice.language}")
        self._models = [Model("base", BASE_MODEL, Path(base)), Model("trained", self._training["model"], trained)]

    def report_test(self) -> None:
        fields = ["clips", "leaked_clips", "words", "errors_before", "errors_after", "runaways_after", "outcome"]
        report(f"{self._voice.language}: the training's own test", fields, [[self._training["result"][f] for f in fields]])

    def compare(self, title: str, recordings: Recordings, peer_programs: Path) -> None:
        scorer = self._scorer
        words = sum(len(scorer.words(recording.text)) for recording in recordings.values())
        rows, places, errors_by_model = [], [], []
        for model in self._models:
            captions = self._project.caption(recordings, model.name)
            texts = {name: each.text for name, each in captions.items()}
            peer_texts = faster_whisper(peer_programs, model, self._voice.language, recordings, self._folder)
            errors, peer_errors = self._errors(recordings, texts), self._errors(recordings, peer_texts)
            loops = [sum(map(scorer.loops, each.values())) for each in (texts, peer_texts)]
            rates = [f"{sum(each)} ({100 * sum(each) / words:.1f} %)" for each in (errors, peer_errors)]
            rows.append([model.title, *rates, paired_difference(errors, peer_errors, words), *loops])
            places += [
                [model.title, name, *row] for name in recordings for row in self._places(recordings[name], captions[name])]
            errors_by_model.append(errors)
        seconds = sum(recording.seconds for recording in recordings.values())
        header = ["model", "Quorum's errors", "faster-whisper's", "difference", "Quorum's loops", "faster-whisper's"]
        report(f"{self._voice.language}: {title}, {seconds:.0f} s, {words} words", header, rows)
        print(f"  Quorum, trained - base: {paired_difference(errors_by_model[1], errors_by_model[0], words)}")
        report("Places to check", ["model", "file", "kind", "start", "end", "words", "errors"], places)

    def report_music(self) -> None:
        sounds = without_speech(self._folder)
        speech = self._voice.long_recordings[0].beginning(SECONDS_OVER_MUSIC)
        mixtures = {"no music": speech} | {f"over {name}": speech.over(sounds[name]) for name in MUSIC_UNDER_SPEECH}
        captions = [self._project.caption(sounds | mixtures, model.name) for model in self._models]
        header = ["file", *(model.title for model in self._models)]
        rows = [[name, *(len(self._scorer.words(each[name].text)) for each in captions)] for name in sounds]
        report(f"{self._voice.language}: words in the captions of music and noise", header, rows)
        rows = [
            [name, *(sum(self._scorer.errors_by_utterance(speech, each[name].text)) for each in captions)]
            for name in mixtures]
        report(f"{self._voice.language}: errors in {len(self._scorer.words(speech.text))} words", header, rows)

    def report_repeats(self) -> None:
        recordings = {Path(name).name: self._voice.repeating(name, times) for name, times in REPEATED.items()}
        captions = [self._project.caption(recordings, model.name) for model in self._models]
        rows = []
        for name, times in REPEATED.items():
            phrase = self._voice.script[name]
            rows.append([phrase, times, *(self._scorer.copies(phrase, each[Path(name).name].text) for each in captions)])
        header = ["phrase", "spoken", *(model.title for model in self._models)]
        report(f"{self._voice.language}: copies of a repeated phrase", header, rows)

    def _errors(self, recordings: Recordings, texts: Mapping[str, str]) -> list[int]:
        return [count for name in recordings for count in self._scorer.errors_by_passage(recordings[name], texts[name])]

    def _places(self, recording: Recording, captions: Captions) -> list[Sequence[object]]:
        """Returns each place to check, with the words and the errors of the utterances that it touches."""
        errors = self._scorer.errors_by_utterance(recording, captions.text)
        rows: list[Sequence[object]] = []
        for place in captions.places:
            touched = [
                (len(self._scorer.words(utterance.text)), count)
                for utterance, count in zip(recording.utterances, errors, strict=True)
                if utterance.start < place["end"] and place["start"] < utterance.end]
            counts = [sum(words for words, _ in touched), sum(count for _, count in touched)]
            rows.append([place["kind"], place["start"], place["end"], *counts])
        return rows


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="keeps the data and the models; a second run continues there")
    parser.add_argument("--peer", type=Path, required=True, help="a virtual environment with faster-whisper")
    parser.add_argument("--languages", nargs="+", choices=LANGUAGES, default=LANGUAGES)
    options = parser.parse_args()
    os.environ["QUORUM"] = str(require_binary())
    folder = options.folder.resolve()
    for language in options.languages:
        voice = Voice(language, folder)
        with served(folder / f"server-{language}") as client:
            trial = Trial(Project(client, voice), voice, folder)
            trial.report_test()
            long_recordings = {f"long-{number}": each for number, each in enumerate(voice.long_recordings)}
            trial.compare("the same voice", long_recordings, options.peer / "bin")
            trial.compare("another voice", {"dates": voice.dates_by_other_speaker()}, options.peer / "bin")
            trial.report_repeats()
            if language == LANGUAGES[0]:
                trial.report_music()


if __name__ == "__main__":
    main()
