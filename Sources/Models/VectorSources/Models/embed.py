"""Embeds texts for `LocalModel.swift`. `ModelRuntime/host.py` runs it."""

import base64
import importlib
import os
from collections.abc import Callable


def load(name: str, _on_download: object) -> Callable[[list[str]], list[str]]:
    os.environ.setdefault("HF_HUB_DISABLE_PROGRESS_BARS", "0" if os.isatty(2) else "1")
    try:
        model = importlib.import_module("sentence_transformers").SentenceTransformer(name, trust_remote_code=False)
    except OSError as error:
        if "model.safetensors" in str(error):
            raise OSError("it has no PyTorch weights, as repositories for ONNX do; use the original model") from error
        raise

    def embed(texts: list[str]) -> list[str]:
        # A multimodal model would open a bare text that looks like the path or URL of a picture.
        vectors = model.encode([{"text": text} for text in texts], show_progress_bar=False)
        return [base64.b64encode(vector.astype("f4").tobytes()).decode() for vector in vectors]

    return embed
