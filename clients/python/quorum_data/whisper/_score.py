"""Transcribes the test split of an export with each model, and compares the transcripts with `quorum evaluate`.

Other options, such as --html=FILE, are passed on to that command.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch
from transformers import logging

from ._export import Export
from ._model import LANGUAGE_HELP, Whisper


def main(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser("python -m quorum_data.whisper score", description=__doc__, allow_abbrev=False)
    parser.add_argument("export", help="the folder that `quorum export` wrote")
    parser.add_argument("models", nargs="+", help="models on the Hugging Face Hub, or folders; the baseline first")
    parser.add_argument("--language", help=LANGUAGE_HELP)
    parser.add_argument("--on", help="the split to score (default: test, or else validation)")
    options, others = parser.parse_known_args(arguments)
    logging.set_verbosity_error()
    export = Export(options.export)
    held_out = [name for name in ("test", "validation") if name in export.splits]
    split = options.on or next(iter(held_out), "test")
    if split not in export.splits or not (clips := export.clips(split)):
        sys.exit(f"error: {export.folder} has no {split} clips to score; label at least three recordings")
    command = [sys.executable, "-m", "quorum_data", "evaluate", options.export, f"--on={split}", "--missing=skip"]
    with tempfile.TemporaryDirectory() as folder:
        for number, name in enumerate(options.models):
            _warn_if_trained_on(clips, name)
            path = Path(folder, f"{number}.jsonl")
            whisper = Whisper(name, export, options.language)
            write_transcripts(whisper, clips, whisper.languages(clips), path)
            command += [str(path), f"--name={name}"]
        sys.stdout.flush()
        sys.exit(subprocess.run([*command, *others], check=False).returncode)


def _warn_if_trained_on(clips: Any, name: str) -> None:
    steps = (json.loads(line) for log in Path(name).glob("steps-*.jsonl") for line in log.read_bytes().splitlines())
    if seen := set(clips["id"]).intersection(key for step in steps for key in step["ids"]):
        print(f"warning: {name} was trained on {len(seen)} of these clips, so its score is too good", file=sys.stderr)


def write_transcripts(
    whisper: Whisper, clips: Any, languages: dict[str, str], path: Path, on_clip: Callable[[], None] = lambda: None
) -> None:
    whisper.model.to("cuda" if torch.cuda.is_available() else "cpu")
    with path.open("w") as file:
        for clip in clips:
            text = whisper.transcribe(clip, languages[clip["id"]])
            print(json.dumps({"id": clip["id"], "prediction": text}), file=file)
            on_clip()
