"""Training a speech model through the API."""

import json
import urllib.request
from contextlib import suppress
from pathlib import Path

import psutil
import pytest

from support.corpora import zipped
from support.recordings import recording
from support.server import PATIENCE_SECONDS, wait_for

TINY = "openai/whisper-tiny"
# From the speaker's script.
SENTENCES = {
    "agent-pass": "Please enter your password followed by the pound key.",
    "dir-nomatch": "No directory entries match your search.",
    "tt-monkeysintro": "They have been carried away by monkeys.",
    "feature-not-avail-line": "That feature is not available on this line.",
    "vm-msgforwarded": "Your message has been successfully forwarded.",
    "queue-callswaiting": "Waiting to speak with a representative.",
    "vm-nobodyavail": "Nobody is available to take your call at the moment.",
    "conf-leaderhasleft": "The leader has left the conference.",
}
# A training loads PyTorch three times, and gives way to the other tests.
TRAINING_PATIENCE = 5 * PATIENCE_SECONDS


def tiny_whisper() -> Path:
    from huggingface_hub import snapshot_download

    try:
        return Path(snapshot_download(TINY, allow_patterns=["*.json", "*.txt", "model.safetensors"]))
    except OSError as error:
        pytest.skip(f"{TINY} cannot be downloaded from Hugging Face: {error}")


def save_toy_whisper(folder: Path) -> Path:
    """A Whisper with random weights, which takes a training step in a moment."""
    from transformers import GenerationConfig, WhisperConfig, WhisperForConditionalGeneration, WhisperProcessor

    tiny = tiny_whisper()
    sizes = {"layers": 1, "attention_heads": 1, "ffn_dim": 16}
    shape = {f"{part}_{name}": size for part in ("encoder", "decoder") for name, size in sizes.items()}
    model = WhisperForConditionalGeneration(WhisperConfig.from_pretrained(tiny, d_model=16, **shape))
    model.generation_config = GenerationConfig.from_pretrained(tiny, max_length=12, alignment_heads=[[0, 0]])
    model.generation_config.suppress_tokens += range(model.generation_config.no_timestamps_token_id, 51865)
    model.save_pretrained(folder)
    WhisperProcessor.from_pretrained(tiny).save_pretrained(folder)
    return folder


class Voice:
    """A project of a `Deployment` with clips of one speaker. The last fifth of them are held out."""

    def __init__(self, service, name: str = "Voice", clips: list[tuple[bytes, str]] | None = None, **settings):
        self.service = service
        self.root = service.project(name, **{"kind": "transcription", "labels": []} | settings)
        if clips is None:
            clips = [(recording([key], 1), text) for key, text in SENTENCES.items()]
        files = {f"{number:03}.wav": audio for number, (audio, _) in enumerate(clips)}
        rows = [{"file_name": file, "text": text, "group": "me"} for file, (_, text) in zip(files, clips, strict=True)]
        if rows:
            archive = zipped(files | {"metadata.jsonl": "\n".join(map(json.dumps, rows))})
            self.call("POST", "imports", archive, filename="clips.zip", **{"as": "annotations"})

    def call(self, method: str, path: str, body=None, **query):
        return self.service.call(method, f"{self.root}/{path}", body, **query)

    def start(self, **options) -> int:
        return self.call("POST", "trainings", {"base_model": "toy"} | options)["id"]

    def training(self, job: int) -> dict:
        return self.call("GET", f"trainings/{job}")

    def ended(self, job: int, state: str = "done", seconds: float = TRAINING_PATIENCE) -> dict:
        wait_for(lambda: self.training(job)["job"]["state"] not in ("queued", "running"), "the training", seconds)
        training = self.training(job)
        assert training["job"]["state"] == state, (training, Path(self.service.server.log.name).read_text())
        return training

    def captions(self) -> list[dict]:
        """Waits for all of their jobs."""

        def ended() -> list[dict] | None:
            files = self.call("GET", "captions")["captions"]
            return None if any(file["job"]["state"] in ("queued", "running") for file in files) else files

        return wait_for(ended, "the captions", TRAINING_PATIENCE)

    def erase(self, filename: str) -> None:
        [source] = [each["id"] for each in self.call("GET", "sources")["sources"] if each["filename"] == filename]
        self.service.erase(self.root, source=source)

    def download(self, path: str) -> tuple[str, bytes]:
        """The Content-Disposition and the body."""
        client = self.service.client()
        request = urllib.request.Request(
            f"{client.base}/api/v1{self.root}/{path}", headers={"Authorization": f"Bearer {client.token}"})
        with urllib.request.urlopen(request, timeout=PATIENCE_SECONDS) as response:
            return response.headers["Content-Disposition"], response.read()

    def stored(self, prefix: str) -> set[str]:
        return {name for name in self.service.files() if name.startswith(prefix)}


def has_ended(process: psutil.Process) -> bool:
    with suppress(psutil.NoSuchProcess):
        return process.status() == psutil.STATUS_ZOMBIE
    return True


def assert_nothing_is_left(voice: Voice) -> None:
    wait_for(lambda: not voice.stored("tmp/") and not voice.stored("models/"), "the clean-up")
