"""Takes the place of the Python that runs Whisper, and hears what a test tells it to.

The folder of the script has `script.json`, and gets a line in `requests.jsonl` for each transcription. While a file
`hold` is there, the trained model does not answer.
"""

import base64
import io
import json
import os
import sys
import time
import wave
from pathlib import Path


class ScriptedWhisper:
    def __init__(self, folder: Path, script: list[dict]):
        """Each entry of `script` has a clip's `seconds`, and its text for `base`, `prompted` and `trained`."""
        self.folder = folder
        self.hold = folder / "hold"
        folder.mkdir()
        (folder / "script.json").write_text(json.dumps(script))
        (folder / "requests.jsonl").touch()
        program = folder / "python"
        program.write_text(f'#!/bin/sh\nexec "{sys.executable}" -I -S "{__file__}" "{folder}" "$@"\n')
        program.chmod(0o755)
        self.environment = {"QUORUM_PYTHON": str(program)}

    def requests(self, listener: str) -> list[dict]:
        lines = (self.folder / "requests.jsonl").read_text().split("\n")[:-1]
        return [request for request in map(json.loads, lines) if request["listener"] == listener]


def serve(folder: Path, model: str) -> None:
    """Speaks the lines of `ModelRuntime/host.py`."""

    def send(value: dict) -> None:
        print(json.dumps({"value": value}), flush=True)

    send({"hasRuntime": True})
    if not sys.stdin.readline():
        return
    send({})
    for request in map(json.loads, sys.stdin):
        replies = {"detect": {"language": "en", "probability": 1.0}, "listen": {"probability": None}}
        send(replies.get(request.get("task")) or transcribe(folder, model, request))


def transcribe(folder: Path, model: str, request: dict) -> dict:
    with wave.open(io.BytesIO(base64.b64decode(request["wav"]))) as file:
        seconds = file.getnframes() / file.getframerate()
    listener = "trained" if Path(model).is_absolute() else "prompted" if request.get("prompt") else "base"
    with (folder / "requests.jsonl").open("a") as log:
        entry = {"listener": listener, "prompt": request.get("prompt"), "pid": os.getpid()}
        print(json.dumps(entry), file=log)
    parent = os.getppid()
    while listener == "trained" and (folder / "hold").exists() and os.getppid() == parent:
        time.sleep(0.05)
    script = json.loads((folder / "script.json").read_text())
    text = next((clip[listener] for clip in script if abs(clip["seconds"] - seconds) < 0.01), "")
    step = seconds / max(1, len(text.split()))
    words = [
        {"word": word, "start": number * step, "end": (number + 1) * step, "probability": 0.9}
        for number, word in enumerate(text.split())]
    return {"text": text, "words": words}


if __name__ == "__main__":
    if sys.argv[2] == "-c":
        serve(Path(sys.argv[1]), sys.argv[4])
    else:
        stand_in = Path(__file__).parent / "histories/speech_stand_in.py"
        os.execv(sys.executable, [sys.executable, "-I", "-S", stand_in, *sys.argv[2:]])
