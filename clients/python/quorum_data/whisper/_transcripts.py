"""Transcribes clips with `quorum predict`, the code that writes suggestions and captions."""

import hashlib
import json
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from typing import Any

from huggingface_hub import snapshot_download

from ._export import Export

QUORUM = [sys.executable, "-m", "quorum_data"]
#: Only data is fetched: no code, and no pickled weights.
MODEL_FILES = ["*.json", "*.txt", "model.safetensors", "model-*-of-*.safetensors"]
GENERATION = "generation_config.json"


class Clips:
    """The clips of a split as files, in a folder for each language."""

    def __init__(self, export: Export, split: str, language: str | None, folder: Path) -> None:
        """`language` overrides the languages of the clips."""
        self._folder = folder
        #: The language and the SHA-256 of each clip, by its ID.
        self.files: dict[str, tuple[str | None, str]] = {}
        for key, audio in export.recordings(split):
            code, sha256 = self.files[key] = (language or export.languages[key], hashlib.sha256(audio).hexdigest())
            self._files_in(code).mkdir(exist_ok=True)
            (self._files_in(code) / f"{sha256}.flac").write_bytes(audio)

    def transcribe(self, name: str, options: list[str], scratch: Path) -> dict[str, str]:
        """Returns a model's transcript of each clip, by its ID. `options` are those of `quorum predict`."""
        model = _model_folder(name, scratch / "model")
        stand_ins = json.loads((model / GENERATION).read_bytes()).get("stand_in_languages", {})
        chunks = defaultdict(list)
        for code in dict.fromkeys(code for code, _ in self.files.values()):
            if stand_in := stand_ins.get(code or "und"):
                which = f"in {code}" if code else "without a language"
                print(f"{name}: using {stand_in} for the clips {which}, as in training; --language chooses another")
            language = [f"--language={stand_in or code}"] if stand_in or code else []
            arguments = [f"--model={model}", *language, *options]
            for row in _predict(self._files_in(code), scratch / f"{code}.jsonl", arguments):
                chunks[code, row["source_sha256"]].append((row["start"], row["label"]))
        return {key: " ".join(text for _, text in sorted(chunks[file]) if text) for key, file in self.files.items()}

    def _files_in(self, language: str | None) -> Path:
        return self._folder / f"clips-{language or 'und'}"


def _predict(recordings: Path, out: Path, options: list[str]) -> list[dict[str, Any]]:
    done = subprocess.run(
        [*QUORUM, "predict", str(recordings), f"--out={out}", *options], stdout=subprocess.PIPE, text=True, check=False
    )
    if done.returncode:
        print(done.stdout, end="", file=sys.stderr)
        sys.exit(done.returncode)
    return [json.loads(line) for line in out.read_bytes().splitlines()]


def _model_folder(name: str, links: Path) -> Path:
    """Returns a folder that `quorum predict` takes. That command downloads only a few models itself."""
    try:
        folder = Path(name if Path(name).is_dir() else snapshot_download(name, allow_patterns=MODEL_FILES)).resolve()
        config, generation = (json.loads((folder / file).read_bytes()) for file in ("config.json", GENERATION))
    except (OSError, ValueError) as error:
        sys.exit(f"error: cannot load the model {name}: {error}")
    if generation.get("alignment_heads") or "decoder_layers" not in config:
        return folder
    # Many tuned models do not say which heads follow the speech. The last layer's are good enough for a score.
    heads = [[config["decoder_layers"] - 1, head] for head in range(config["decoder_attention_heads"])]
    links.mkdir()
    (links / GENERATION).write_text(json.dumps(generation | {"alignment_heads": heads}))
    for file in folder.iterdir():
        if file.name != GENERATION:
            (links / file.name).symlink_to(file)
    return links
