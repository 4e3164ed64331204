"""Makes files with several audio streams or with jumping timestamps, and cuts them."""

import io
import json
import subprocess
from pathlib import Path

import numpy
import soundfile

from support.program import quorum_binary
from support.recordings import recording

RATE = 8000


def speech(*prompts: str) -> numpy.ndarray:
    """Recorded sentences, each followed by a pause of 0.6 seconds."""
    return soundfile.read(io.BytesIO(recording(list(prompts), 1)), dtype="int16")[0]


def silence(seconds: float) -> numpy.ndarray:
    return numpy.zeros(round(seconds * RATE), "int16")


def matroska(path: Path, *streams: numpy.ndarray, delay: str = "0", options=()) -> Path:
    """Writes each array as a lossless stream in packets of 20 ms, which are late by `delay` seconds at the time `T`."""
    inputs, maps = [], []
    for index, samples in enumerate(streams):
        source = path.parent / f".{index}.wav"
        soundfile.write(source, samples, RATE)
        inputs += ["-i", source]
        maps += ["-map", str(index)]
    # The millisecond keeps rounding from moving a step by a packet.
    times = f"asetpts='PTS+({delay.replace('T', '(T+0.001)')})/TB'"
    encoding = ["-af", f"asetnsamples={RATE // 50}:p=0,{times}", "-c:a", "pcm_s16le"]
    subprocess.run(["ffmpeg", "-v", "error", *inputs, *maps, *encoding, *options, path], check=True)
    for index in range(len(streams)):
        (path.parent / f".{index}.wav").unlink()
    return path


def cut(source: Path, *options: str, out: str = "chunks") -> tuple[dict, list[dict]]:
    """Returns the source's report and its chunks, each with its `samples`."""
    folder = source.parent / out
    done = subprocess.run(
        [quorum_binary(), "chunk", source, "--out", folder, *options], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    chunks = [json.loads(line) for line in (folder / "chunks.jsonl").read_text().splitlines()]
    for chunk in chunks:
        chunk["samples"] = soundfile.read(folder / chunk["path"], dtype="int16")[0]
    return json.loads((folder / "source.json").read_text()), chunks


def joined(chunks: list[dict]) -> numpy.ndarray:
    return numpy.concatenate([chunk["samples"] for chunk in chunks])
