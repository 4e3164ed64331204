"""Exports beside webdataset, datasets and transformers: features, shard throughput, the gate and peak memory."""

import argparse
import shutil
import sys
import tempfile
from functools import partial
from pathlib import Path

from common import ROOT, best, report, require_binary, timed
from export_data import ClipPool, frozen_project
from export_features import measure_end_to_end, measure_kernels
from export_gate import measure_gate, measure_gate_memory

PARTS = ["kernels", "features", "shards", "gate", "gate-memory", "memory"]
FORMATS = ["webdataset", "parquet"]
PEERS = {"floor": "floor: read, SHA-256 and write on one thread", "webdataset": "webdataset, no hashes",
         "datasets": "datasets, no hashes"}


def remove(folder: Path) -> None:
    shutil.rmtree(folder, ignore_errors=True)


def megabytes(folder: Path) -> float:
    return sum(path.stat().st_size for path in folder.rglob("*") if path.is_file()) / 1e6


def require_space(folder: Path, gigabytes: float, remedy: str) -> None:
    needed = 1.2 * gigabytes
    if shutil.disk_usage(folder).free < needed * 1e9:
        sys.exit(f"{folder} needs {needed:.1f} GB of free space; {remedy}")


def measure_shards(work: Path, out: Path, pool: ClipPool, gigabytes: float, rounds: int) -> None:
    clips = pool.clips_for(gigabytes)
    project = frozen_project(work / f"data-shards-{pool.seconds}", pool, clips)
    results = {}
    for form in FORMATS:
        run = best(project.export(form, out), rounds, before=partial(remove, out))
        results[f"Quorum, {form}"] = (run.wall, f"{run.cpu / gigabytes:.2f}", run.peak_mb)
    for name, title in PEERS.items():
        run = best([sys.executable, ROOT / "Benchmarks/export_peers.py", name, project.listing, out], rounds,
                   before=partial(remove, out))
        results[title] = (float(run.output.split()[-1]), "", run.peak_mb)
    floor = results[PEERS["floor"]][0]
    report(f"{clips:,} clips of {pool.seconds} s ({gigabytes:g} GB) in the page cache",
           ["writer", "MB/s of audio", "of floor", "CPU seconds per GB", "peak MB"],
           [[name, f"{gigabytes * 1000 / seconds:,.0f}", floor / seconds, cpu, round(peak)]
            for name, (seconds, cpu, peak) in results.items()])


def measure_memory(work: Path, pool: ClipPool, gigabytes: float) -> None:
    clips, out = pool.clips_for(gigabytes), work / "large"
    project = frozen_project(work / "data-memory", pool, clips)
    rows = []
    for form in FORMATS:
        run = timed(project.export(form, out))
        written = megabytes(out)
        remove(out)
        rows.append([form, round(run.peak_mb), written / 1000, run.wall, run.cpu])
    report(f"{clips:,} clips ({gigabytes:g} GB) synced to disk, without the gate",
           ["format", "peak MB", "GB written", "seconds", "CPU seconds"], rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS, help="the parts to run")
    parser.add_argument("--feature-clips", type=int, default=200, help="clips of 30 s to compute features of")
    parser.add_argument("--distinct-clips", type=int, default=900,
                        help="clips of 4 s that the gate checks and the larger tests repeat")
    parser.add_argument("--gate-hours", type=int, default=1000, help="audio for the gate's memory test")
    parser.add_argument("--gate-clip-seconds", type=int, default=30, help="the length of that test's clips")
    parser.add_argument("--shard-gb", type=float, default=1, help="audio for the throughput test")
    parser.add_argument("--memory-gb", type=float, default=20, help="audio for the memory test, written to $TMPDIR")
    parser.add_argument("--rounds", type=int, default=3, help="repetitions, of which the fastest counts")
    parser.add_argument("--tmpfs", type=Path, default=Path("/dev/shm"),
                        help="where timed output goes, because Quorum syncs its files and the peers do not")
    options = parser.parse_args()
    require_binary()
    require_space(options.tmpfs, options.shard_gb, "lower --shard-gb or choose another --tmpfs")
    if "memory" in options.only:
        require_space(Path(tempfile.gettempdir()), options.memory_gb, "lower --memory-gb or set TMPDIR")
    with tempfile.TemporaryDirectory() as on_disk, tempfile.TemporaryDirectory(dir=options.tmpfs) as in_memory:
        work, out = Path(on_disk), Path(in_memory) / "export"
        pool = ClipPool(work / "clips", options.distinct_clips, seconds=4)
        if "kernels" in options.only:
            measure_kernels(work)
        if "features" in options.only:
            measure_end_to_end(work, out, options.feature_clips, options.rounds)
        if "shards" in options.only:
            for each in (pool, ClipPool(work / "long-clips", options.distinct_clips, seconds=30)):
                measure_shards(work, out, each, options.shard_gb, options.rounds)
        if "gate" in options.only:
            measure_gate(work, out, options.distinct_clips * pool.seconds, options.rounds)
        if "gate-memory" in options.only:
            measure_gate_memory(work, options.gate_hours, options.gate_clip_seconds)
        if "memory" in options.only:
            measure_memory(work, pool, options.memory_gb)


if __name__ == "__main__":
    main()
