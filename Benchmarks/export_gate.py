"""The export benchmark's gate: its time beside that of decoding, and its growth and memory for many hours."""

import base64
import copy
import shutil
import sqlite3
import struct
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import numpy
import soundfile
from numpy.typing import NDArray

from common import Run, best, cpu_seconds, report
from export_data import ClipPool, FrozenProject, frozen_project
from labeling_store import SQLite

FRAMES_PER_SECOND = 62.5
# As in AudioProfile+Bytes.swift: the length and levels, the digest, then each frame's word, then its activity.
DIGEST_START, WORDS_START = 96, 128
PIECE_FRAMES = 12


def export(project: FrozenProject, out: Path, rounds: int, *, gate: bool = True, forget: bool = False) -> Run:
    def prepare() -> None:
        shutil.rmtree(out, ignore_errors=True)
        if forget:
            SQLite(project.data).run("DELETE FROM chunk_profile")

    return best(project.export("webdataset", out, gate=gate), rounds, before=prepare, by="cpu")


def gate_times(project: FrozenProject, out: Path, pool: ClipPool, rounds: int) -> list[float]:
    def decode() -> None:
        for path in pool.paths:
            soundfile.read(path, dtype="float32")

    floor, plain = cpu_seconds(decode, rounds), export(project, out, rounds, gate=False).cpu
    first, again = (export(project, out, rounds, forget=forget).cpu - plain for forget in (True, False))
    return [floor, first, first / floor, again, again / floor, again / first]


def measure_gate(work: Path, out: Path, seconds: int, rounds: int) -> None:
    rows = []
    for length, rate in [(4, 16_000), (15, 16_000), (15, 44_100)]:
        pool = ClipPool(work / f"clips-gate-{length}-{rate}", seconds // length, length, rate)
        project = frozen_project(work / f"data-gate-{length}-{rate}", pool, len(pool.paths))
        rows.append([f"{len(pool.paths):,} of {length} s, {rate:,} Hz", *gate_times(project, out, pool, rounds)])
    report("CPU seconds that the gate adds to an export (floor: decoding with libsndfile)",
           ["distinct clips", "floor", "first time", "ratio", "again", "of floor", "of first"],
           rows)


def imitations(profiles: list[bytes], frames: int) -> Iterator[bytes]:
    """Unrelated profiles without end: short pieces of real fingerprints, with one bit in 16 flipped.

    Made from an hour, two frames have the same word at least as often as in 20 hours of speech (6 in 10^8), and the
    bits around them are as similar. Uniform words would meet 250 times less often.
    """
    generator = numpy.random.default_rng(0)
    real = numpy.concatenate([active_words(profile) for profile in profiles])
    pieces = numpy.lib.stride_tricks.sliding_window_view(real, PIECE_FRAMES)
    start = struct.pack("<q", 5 * frames) + profiles[0][8:DIGEST_START]
    while True:
        chosen = pieces[generator.integers(len(pieces), size=(100, frames // PIECE_FRAMES + 1))]
        clips = chosen.reshape(len(chosen), -1)[:, :frames]
        flips = numpy.bitwise_and.reduce(generator.integers(2**32, size=(4, *clips.shape), dtype=numpy.uint32))
        for words in clips ^ flips:
            yield start + generator.bytes(WORDS_START - DIGEST_START) + words.tobytes() + b"\1" * frames


def active_words(profile: bytes) -> NDArray[numpy.uint32]:
    frames = (len(profile) - WORDS_START) // 5
    words = numpy.frombuffer(profile, numpy.uint32, frames, WORDS_START)
    return numpy.compress(numpy.frombuffer(profile[-frames:], bool), words)


def kept_profiles(folder: Path, pool: ClipPool) -> dict[str, bytes]:
    """The profiles that the gate keeps of a pool's clips, by stamp."""
    project = frozen_project(folder / "data", pool, max(500, len(pool.paths)))
    export(project, folder / "out", 1)
    rows = SQLite(project.data).rows("SELECT stamp, profile FROM chunk_profile ORDER BY chunk")
    return {str(stamp): base64.b64decode(str(profile)) for stamp, profile in rows}


def with_profiles(folder: Path, pool: ClipPool, clips: int, stamp: str, profiles: Iterator[bytes]) -> FrozenProject:
    """A project whose clips are links to the pool's one file, each with a kept profile of its own."""
    links = copy.copy(pool)
    links.folder = folder / "clips"
    links.folder.mkdir(parents=True)
    links.paths = [links.folder / f"{index}.flac" for index in range(clips)]
    for path in links.paths:
        path.symlink_to(pool.paths[0])
    project = frozen_project(folder / "data", links, clips)
    with closing(sqlite3.connect(SQLite(project.data).path)) as database, database:
        database.executemany("INSERT INTO chunk_profile VALUES (?, ?, ?)", (
            (chunk, stamp, base64.b64encode(next(profiles)).decode()) for chunk in range(1, clips + 1)))
    return project


def measure_gate_memory(work: Path, hours: int, clip_seconds: int) -> None:
    pool = ClipPool(work / "clips-gate-memory", 1, clip_seconds)
    # A short file keeps the exports small.
    soundfile.write(pool.paths[0], soundfile.read(pool.paths[0], frames=800)[0], pool.rate)
    [stamp] = kept_profiles(work / "gate-stamp", pool)
    real = kept_profiles(work / "gate-speech", ClipPool(work / "clips-gate-speech", 120, 30))
    profiles = imitations(list(real.values()), int(clip_seconds * FRAMES_PER_SECOND))
    rows, previous = [], None
    for size, rounds in [(hours / 100, 3), (hours / 10, 1), (hours, 1)]:
        folder, clips = work / "gate-memory", round(size * 3600 / clip_seconds)
        project = with_profiles(folder, pool, clips, stamp, profiles)
        plain, run = (export(project, folder / "out", rounds, gate=gate) for gate in (False, True))
        shutil.rmtree(folder)
        added = run.cpu - plain.cpu
        rows.append([f"{size:,g}", f"{clips:,}", added, added / previous if previous else "", round(run.peak_mb)])
        previous = added
    report(f"A gate that has kept the fingerprints of clips of {clip_seconds} s, as skewed as those of speech",
           ["hours", "clips", "CPU seconds of the gate", "growth", "peak MB of the export"], rows)
