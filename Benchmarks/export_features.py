"""The export benchmark's features, beside `transformers` on one thread: the kernels alone, and from FLAC to tar."""

import io
import shutil
import subprocess
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import datasets
import numpy
import soundfile
import soxr
import torch
import transformers
import webdataset

from common import ROOT, Command, best, cpu_seconds, report, timed
from export_data import ClipPool, frozen_project, speech

RATE = 16_000
CLIP_SECONDS = 30
KINDS = ["whisper-80", "whisper-128", "wav2vec2"]


def extractor_of(kind: str) -> Any:
    if kind == "wav2vec2":
        return transformers.Wav2Vec2FeatureExtractor()
    return transformers.WhisperFeatureExtractor(feature_size=int(kind.removeprefix("whisper-")))


def extract(extractor: Any, samples: Any) -> Any:
    return extractor(samples, sampling_rate=RATE)[extractor.model_input_names[0]][0]


def measure_kernels(work: Path) -> None:
    torch.set_num_threads(1)
    program, source, result = work / "kernels", work / "samples.f32", work / "features.f32"
    compiler: Command = ["swiftc", "-O", "-wmo", "-swift-version", "6", "-package-name", "quorum", "-o", program,
                         ROOT / "Benchmarks/features/main.swift",
                         *ROOT.glob("Sources/Algorithms/AudioFeatures/Kernels/*.swift")]
    subprocess.run(compiler, check=True)
    samples = speech(RATE, CLIP_SECONDS).astype(numpy.float32) / 32768
    samples.tofile(source)
    rows = []
    for kind in KINDS:
        ours = float(timed([program, kind, source, result]).output)
        extractor = extractor_of(kind)
        peers = {"NumPy": partial(extract, extractor, samples)} if kind == "wav2vec2" else {
            "PyTorch": partial(extractor._torch_extract_fbank_features, samples[None]),
            "NumPy": partial(extractor._np_extract_fbank_features, samples[None], "cpu"),
        }
        for backend, peer in peers.items():
            theirs = cpu_seconds(peer, rounds=20)
            difference = numpy.abs(numpy.fromfile(result, numpy.float32) - peer().ravel()).max()
            rows.append([f"{kind}, {backend}", f"{CLIP_SECONDS / ours:,.0f}", f"{CLIP_SECONDS / theirs:,.0f}",
                         theirs / ours, f"{difference:.1e}"])
    report("Feature kernels on 30 s of speech, times real time per core",
           ["features, peer's backend", "Quorum", "transformers", "ratio", "max difference"], rows)


def decode_with_datasets(content: bytes) -> Any:
    return datasets.Audio(sampling_rate=RATE).decode_example({"bytes": content, "path": None})["array"]


def decode_with_soundfile(content: bytes) -> Any:
    samples, rate = soundfile.read(io.BytesIO(content), dtype="float32")
    return samples if rate == RATE else soxr.resample(samples, rate, RATE)


def export_with_peers(clips: list[Path], kind: str, dtype: str, target: Path, decode: Callable[[bytes], Any]) -> None:
    extractor = extractor_of(kind)
    with webdataset.TarWriter(str(target)) as writer:
        for clip in clips:
            content = clip.read_bytes()
            samples = decode(content)
            writer.write({"__key__": clip.stem, "flac": content, "npy": extract(extractor, samples).astype(dtype)})


def measure_end_to_end(work: Path, out: Path, clips: int, rounds: int) -> None:
    torch.set_num_threads(1)
    cases = {RATE: [("whisper-80", "float32"), ("whisper-128", "float16"), ("wav2vec2", "float32")],
             44_100: [("whisper-80", "float32")], 48_000: [("whisper-80", "float32")]}
    rows = []
    for rate, features in cases.items():
        pool = ClipPool(work / f"clips-{rate}", min(clips, 20), CLIP_SECONDS, rate)
        project = frozen_project(work / f"data-{rate}", pool, clips)
        for kind, dtype in features:
            run = best(project.export("webdataset", out, "--features", kind, "--dtype", dtype), rounds,
                       before=lambda: shutil.rmtree(out, ignore_errors=True), by="cpu")
            peers = partial(export_with_peers, pool.paths, kind, dtype, out / "peer.tar")
            # The extra round absorbs the peers' lazy imports.
            seconds = min(cpu_seconds(partial(peers, decode), rounds + 1)
                          for decode in (decode_with_datasets, decode_with_soundfile))
            ours, theirs = clips * CLIP_SECONDS / run.cpu, len(pool.paths) * CLIP_SECONDS / seconds
            rows.append([f"{kind}, {dtype}, from {rate:,} Hz", f"{ours:,.0f}", f"{theirs:,.0f}", ours / theirs,
                         f"{clips * CLIP_SECONDS / run.wall:,.0f}", round(run.peak_mb)])
    report(f"Features of {clips:,} FLAC clips of 30 s into a tar, times real time per core "
           "(peers: the faster of datasets and soundfile with soxr, then transformers and webdataset)",
           ["features", "Quorum", "peers", "ratio", "Quorum on all cores", "peak MB"], rows)
