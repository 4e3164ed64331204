"""The export benchmark's gate: its time beside that of decoding, and its memory for many hours."""

import base64
import copy
import random
import shutil
import sqlite3
import struct
from contextlib import closing
from pathlib import Path

import soundfile

from common import Run, best, cpu_seconds, report
from export_data import ClipPool, FrozenProject, frozen_project
from labeling_store import SQLite

FRAMES_PER_SECOND = 62.5
TARGET_MB = 300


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
    return [floor, first, first / floor, again, again / floor]


def measure_gate(work: Path, out: Path, seconds: int, rounds: int) -> None:
    rows = []
    for length, rate in [(4, 16_000), (15, 16_000), (15, 44_100)]:
        pool = ClipPool(work / f"clips-gate-{length}-{rate}", seconds // length, length, rate)
        project = frozen_project(work / f"data-gate-{length}-{rate}", pool, len(pool.paths))
        rows.append([f"{len(pool.paths):,} of {length} s, {rate:,} Hz", *gate_times(project, out, pool, rounds)])
    report("CPU seconds that the gate adds to an export (floor: decoding with libsndfile)",
           ["distinct clips", "floor", "first time", "ratio (target 2)", "again", "ratio (target 0.1)"], rows)


def with_random_profiles(folder: Path, sample: FrozenProject, pool: ClipPool, clips: int) -> FrozenProject:
    """A project whose clips are links to the sample's one file, each with a kept profile of its own."""
    links = copy.copy(pool)
    links.folder = folder / "clips"
    links.folder.mkdir(parents=True)
    links.paths = [links.folder / f"{index}.flac" for index in range(clips)]
    for path in links.paths:
        path.symlink_to(pool.paths[0])
    project = frozen_project(folder / "data", links, clips)

    [(stamp, real)] = SQLite(sample.data).rows("SELECT stamp, profile FROM chunk_profile LIMIT 1")
    frames, generator = int(pool.seconds * FRAMES_PER_SECOND), random.Random(0)
    # As in AudioProfile+Bytes.swift: length and levels, then digest, words and activity.
    start = struct.pack("<q", 5 * frames) + base64.b64decode(str(real))[8:96]
    with closing(sqlite3.connect(SQLite(project.data).path)) as database, database:
        database.executemany("INSERT INTO chunk_profile VALUES (?, ?, ?)", (
            (chunk, stamp, base64.b64encode(start + generator.randbytes(32 + 4 * frames) + b"\1" * frames).decode())
            for chunk in range(1, clips + 1)))
    return project


def measure_gate_memory(work: Path, hours: int, clip_seconds: int) -> None:
    pool = ClipPool(work / "clips-gate-memory", 1, clip_seconds)
    # A short file keeps the exports small.
    soundfile.write(pool.paths[0], soundfile.read(pool.paths[0], frames=800)[0], pool.rate)
    sample = frozen_project(work / "data-gate-sample", pool, 500)
    export(sample, work / "sample", 1)
    rows = []
    for size in (hours / 10, hours):
        folder, clips = work / "gate-memory", round(size * 3600 / clip_seconds)
        run = export(with_random_profiles(folder, sample, pool, clips), folder / "out", 1)
        shutil.rmtree(folder)
        rows.append([f"{size:,g}", f"{clips:,}", run.cpu, round(run.peak_mb), run.peak_mb / TARGET_MB])
    report(f"An export whose gate has kept random fingerprints of {clip_seconds} s (target {TARGET_MB} MB for 1,000 h)",
           ["hours", "clips", "CPU seconds", "peak MB", "of target"], rows)
