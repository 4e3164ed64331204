"""faster-whisper with its defaults, in its own environment: own_model_peer.py MODEL LANGUAGE RECORDING…

Writes each recording's transcript beside the converted model.
"""

import sys
from pathlib import Path

import ctranslate2
from faster_whisper import WhisperModel


def main(folder: str, language: str, *recordings: str) -> None:
    ctranslate2.set_random_seed(0)
    model = WhisperModel(folder)
    for recording in recordings:
        segments, _ = model.transcribe(recording, language=language)
        Path(folder, f"{Path(recording).stem}.txt").write_text("".join(segment.text for segment in segments))


if __name__ == "__main__":
    main(*sys.argv[1:])
