"""Loads Whisper, and transcribes or aligns for `WhisperProcess.swift`. `ModelRuntime/host.py` runs it."""

import base64
import io
import wave
from collections.abc import Callable
from dataclasses import asdict
from pathlib import Path
from typing import Any

import numpy
from huggingface_hub import hf_hub_download, try_to_load_from_cache
from tqdm import tqdm
from transformers import logging

from whisper_folder import read_folder
from whisper_model import Whisper, text_of

# Only data is fetched: no code, and no pickled weights.
WEIGHTS = "model.safetensors"
SETTINGS = [
    "config.json", "generation_config.json", "preprocessor_config.json", "tokenizer.json", "tokenizer_config.json",
    "added_tokens.json", "special_tokens_map.json", "normalizer.json", "vocab.json", "merges.txt",
]


def download(name: str, on_download: Callable[[float], None]) -> Path:
    """Returns the model's folder in Hugging Face's cache. Only the first use needs the network."""
    cached = [try_to_load_from_cache(name, file) for file in [WEIGHTS, *SETTINGS]]
    if all(isinstance(path, str) for path in cached):
        return Path(str(cached[0])).parent

    class Progress(tqdm):  # type: ignore[type-arg]
        def __init__(self, **options: Any) -> None:
            super().__init__(**options | {"file": io.StringIO(), "mininterval": 0.5, "miniters": 1, "disable": False})

        def display(self, *_: object, **__: object) -> None:
            if self.total and self.n < self.total:
                on_download(self.n / self.total)

        def update_transfer(self, *_: object, **__: object) -> None:
            """Without this, Xet downloads make a second bar for the compressed bytes."""

        set_transfer_postfix_str = update_transfer

    on_download(0)
    for file in SETTINGS:
        hf_hub_download(name, file)
    weights = hf_hub_download(name, WEIGHTS, tqdm_class=Progress)
    on_download(1)
    return Path(weights).parent


def load(name: str, on_download: Callable[[float], None]) -> Callable[[dict[str, Any]], dict[str, object]]:
    logging.set_verbosity_error()
    logging.disable_progress_bar()
    is_folder = Path(name).is_absolute()
    whisper = Whisper(*read_folder(Path(name))) if is_folder else Whisper.load(str(download(name, on_download)))

    def known(language: str | None) -> str | None:
        return language if language in whisper.languages else None

    def transcribe(request: dict[str, Any]) -> dict[str, object]:
        with wave.open(io.BytesIO(base64.b64decode(request["wav"]))) as file:
            samples = numpy.frombuffer(file.readframes(file.getnframes()), "<i2").astype(numpy.float32)
        samples /= 1 << 15
        if request.get("task") == "detect":
            detected, probability = whisper.detect_language(samples)
            return {"language": detected, "probability": probability}
        if request.get("task") == "listen":
            # Tuning on speech alone teaches a model that somebody always speaks.
            return {"probability": None if is_folder or whisper.tuned_language else whisper.speech_probability(samples)}
        language = known(request.get("language")) or whisper.tuned_language or known(request.get("detected"))
        if "passages" in request:
            segments = [each for passage in request["passages"] for each in whisper.align(samples, language, **passage)]
        else:
            segments = whisper.transcribe(samples, language, request.get("prompt"))
        return {
            "text": text_of(segments),
            "words": [asdict(word) for segment in segments for word in segment.words],
            "repeats": [{"start": each.runaway[0], "end": each.runaway[1]} for each in segments if each.runaway],
        }

    return transcribe
