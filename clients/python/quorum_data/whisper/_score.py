"""Transcribes the test split of an export with each model, as `quorum predict` does for captions, and compares the
transcripts with `quorum evaluate`.

Other options, such as --html=FILE, are passed on to that command.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from ._export import LANGUAGE_HELP, Export
from ._transcripts import QUORUM, Clips


def main(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser("python -m quorum_data.whisper score", description=__doc__, allow_abbrev=False)
    parser.add_argument("export", help="the folder that `quorum export` wrote")
    parser.add_argument("models", nargs="+", help="models on the Hugging Face Hub, or folders; the baseline first")
    parser.add_argument("--language", help=LANGUAGE_HELP)
    parser.add_argument("--on", help="the split to score (default: test, or else validation)")
    parser.add_argument("--baseline-prompt", help="the first model's prompt, such as your names and terms")
    parser.add_argument("--all-chunks", action="store_true", help="also transcribe clips without speech, such as songs")
    options, others = parser.parse_known_args(arguments)
    export = Export(options.export)
    held_out = [name for name in ("test", "validation") if name in export.splits]
    split = options.on or next(iter(held_out), "test")
    command = [*QUORUM, "evaluate", options.export, f"--on={split}", "--missing=skip"]
    with tempfile.TemporaryDirectory() as folder:
        if split not in export.splits or not (clips := Clips(export, split, options.language, Path(folder))).files:
            sys.exit(f"error: {export.folder} has no {split} clips to score; label at least three recordings")
        for number, name in enumerate(options.models):
            _warn_if_trained_on(set(clips.files), name)
            scratch = Path(folder, str(number))
            scratch.mkdir()
            choices = ["--all-chunks"] if options.all_chunks else []
            if options.baseline_prompt and number == 0:
                choices.append(f"--prompt={options.baseline_prompt}")
            transcripts = clips.transcribe(name, choices, scratch)
            path = scratch.with_suffix(".jsonl")
            rows = [{"id": key, "prediction": text} for key, text in transcripts.items()]
            path.write_text("".join(json.dumps(row) + "\n" for row in rows))
            command += [str(path), f"--name={name}"]
        sys.stdout.flush()
        sys.exit(subprocess.run([*command, *others], check=False).returncode)


def _warn_if_trained_on(clips: set[str], name: str) -> None:
    steps = (json.loads(line) for log in Path(name).glob("steps-*.jsonl") for line in log.read_bytes().splitlines())
    if seen := clips.intersection(key for step in steps for key in step["ids"]):
        print(f"warning: {name} was trained on {len(seen)} of these clips, so its score is too good", file=sys.stderr)
