"""Takes the place of the Python that runs and trains Whisper, and needs only moments.

The server starts it through `QUORUM_PYTHON`. Cutting, exporting, testing, storing and deleting are the server's own.
"""

import array
import base64
import hashlib
import io
import json
import os
import sys
import wave
from pathlib import Path

WEIGHTS = "model.safetensors"
SETTINGS = {
    "config.json": {"model_type": "whisper", "d_model": 16, "encoder_layers": 1, "num_mel_bins": 80},
    "generation_config.json": {"is_multilingual": True},
    "tokenizer.json": {},
}


def hear_one_word(wav: str, is_trained: bool) -> dict:
    word = "heard" + hashlib.sha256(wav.encode()).hexdigest()[:8]
    return {"text": word, "words": [{"word": word, "start": 0.1, "end": 0.6, "probability": 0.9}]}


def hear_short_sounds(wav: str, is_trained: bool) -> dict:
    """Hears each sound between pauses as a word that starts with `zqxw`, but misses sentences of over two seconds.

    A trained model hears "mended" instead, so that its result has examples.
    """
    with wave.open(io.BytesIO(base64.b64decode(wav))) as file:
        samples, frame = array.array("h", file.readframes(file.getnframes())), file.getframerate() // 50
    sounds: list[list[int]] = []
    for index in range(len(samples) // frame):
        if max(samples[index * frame : (index + 1) * frame]) < 500:
            continue
        if not sounds or index - sounds[-1][1] > 20:
            sounds.append([index, index])
        sounds[-1][1] = index + 1
    words = [
        {"word": f" zqxw{chr(97 + (end - start) % 26)}", "start": start / 50, "end": end / 50, "probability": 0.9}
        for start, end in sounds if end - start <= 100]
    if is_trained:
        words = [word | {"word": " mended"} for word in words[:1]]
    return {"text": "".join(word["word"] for word in words), "words": words}


def hear_script(wav: str, is_trained: bool) -> dict:
    """Hears the words in the file `$SCRIPT` if the audio lasts for that file's `seconds`, and otherwise nothing."""
    script = json.loads(Path(os.environ["SCRIPT"]).read_text())
    with wave.open(io.BytesIO(base64.b64decode(wav))) as file:
        is_whole = abs(file.getnframes() / file.getframerate() - script["seconds"]) < 0.05
    words = [{"word": f" {word}", "start": start, "end": end} for word, start, end in script["words"] if is_whole]
    return {"text": "".join(word["word"] for word in words), "words": [word | {"probability": 0.9} for word in words]}


def serve(model: str, hear) -> None:
    """Speaks the lines of `ModelRuntime/host.py`. The server asks for the model "Python" to see what is installed."""

    def send(value: dict) -> None:
        print(json.dumps({"value": value}), flush=True)

    send({"hasRuntime": model == "Python" or "whisper" in model or Path(model, WEIGHTS).is_file()})
    if not sys.stdin.readline():
        return
    send({})
    for request in map(json.loads, sys.stdin):
        if request.get("task") == "detect":
            send({"language": "en", "probability": 1.0})
        elif request.get("task") == "listen":
            send({"probability": None})
        else:
            send(hear(request["wav"], is_trained=Path(model, WEIGHTS).is_file()))


def train(option: str) -> None:
    """Does what `quorum_data.whisper._job` does. Each training gets other weights."""
    folder = Path(json.loads(Path(option.removeprefix("--arguments-from=")).read_text())[0])
    lineage = (folder / "export/lineage.jsonl").read_text()
    draft = folder / "training"
    draft.mkdir(exist_ok=True)
    (draft / WEIGHTS).write_text(f"{folder.name} {hashlib.sha256(lineage.encode()).hexdigest()}")
    for name, settings in SETTINGS.items():
        (draft / name).write_text(json.dumps(settings))
    draft.rename(folder / "model")


def install(path: Path, hear=hear_one_word) -> dict[str, str]:
    """Writes the program, and returns the variables of a server that uses it."""
    path.write_text(f'#!/bin/sh\nHEAR={hear.__name__} exec "{sys.executable}" -I -S "{__file__}" "$@"\n')
    path.chmod(0o755)
    return {"QUORUM_PYTHON": str(path)}


if __name__ == "__main__":
    if sys.argv[1] == "-c":
        serve(sys.argv[3], globals()[os.environ["HEAR"]])
    else:
        train(sys.argv[4])
