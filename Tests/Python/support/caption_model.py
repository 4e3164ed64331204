"""Takes the place of the Python that runs Whisper, and records each load of a model.

It hears English in everything. The language that a file states tells it how to behave.
"""

import base64
import io
import json
import os
import sys
import time
import wave
from pathlib import Path

# The model fails, writes nothing, or waits until it is released.
FAILING, MUTE, HELD = "fi", "la", "hu"
MARKER = "zqx"
WORDS_PER_SECOND = 2.5


class CaptionModel:
    def __init__(self, folder: Path):
        self.folder = folder / "stand-in"
        self.folder.mkdir()
        (self.folder / "loads").touch()
        program = self.folder / "python"
        program.write_text(f'#!/bin/sh\nexec "{sys.executable}" -I -S "{__file__}" "{self.folder}" "$3"\n')
        program.chmod(0o755)
        self.environment = {"QUORUM_PYTHON": str(program)}

    def _loads(self) -> list[list[str]]:
        return [line.split(" ", 1) for line in (self.folder / "loads").read_text().splitlines()]

    @property
    def loads(self) -> list[str]:
        """The name or folder of each model that was loaded."""
        return [model for _, model in self._loads()]

    @property
    def processes(self) -> list[int]:
        return [int(process) for process, _ in self._loads()]

    @property
    def is_held(self) -> bool:
        return (self.folder / "held").exists()

    def release(self) -> None:
        (self.folder / "released").touch()


def transcript(wav: str) -> dict:
    with wave.open(io.BytesIO(base64.b64decode(wav))) as file:
        seconds = file.getnframes() / file.getframerate()
    words = [
        {"word": f"{MARKER}{number}", "start": number / WORDS_PER_SECOND, "end": (number + 0.9) / WORDS_PER_SECOND,
         "probability": 0.9}
        for number in range(int(seconds * WORDS_PER_SECOND))]
    return {"text": " ".join(word["word"] for word in words), "words": words}


def serve(folder: Path, model: str) -> None:
    """Speaks the lines of `ModelRuntime/host.py`."""

    def send(**line) -> None:
        print(json.dumps(line), flush=True)

    parent = os.getppid()
    send(value={"hasRuntime": True})
    if not sys.stdin.readline():
        return
    with open(folder / "loads", "a") as loads:
        loads.write(f"{os.getpid()} {model}\n")
    send(value={})
    for request in map(json.loads, sys.stdin):
        language = request.get("language")
        while language == HELD and not (folder / "released").exists():
            (folder / "held").touch()
            if os.getppid() != parent:
                return
            time.sleep(0.02)
        if request.get("task") == "listen":
            send(value={"probability": None})
        elif request.get("task") == "detect":
            send(value={"language": "en", "probability": 1.0})
        elif language == FAILING:
            return send(error="the model failed; try another one")
        else:
            send(value={"text": "", "words": []} if language == MUTE else transcript(request["wav"]))


if __name__ == "__main__":
    serve(Path(sys.argv[1]), sys.argv[2])
