"""The CPU time of the other benchmarks' commands as a ratio to another build's. The two builds take turns."""

import argparse
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import soundfile

import chunking
from common import Command, report, require_binary, timed
from consensus import write_votes
from planted import generate

RECORDING_SECONDS = 900


def workloads(folder: Path, out: Path) -> Iterator[tuple[str, Command]]:
    """Writes the inputs, and yields each command's arguments. They write only into `out`."""
    measure: Command = ["measure", "--json", out / "report.json", "--fail-on", "none", "--checks"]

    def splits(schema: str, rows: int, format: str) -> Command:
        (train, _), (test, _), _ = generate(schema, folder, rows, format).values()
        return ["--train", train, "--test", test]

    texts = [*splits("texts", 120_000, "jsonl"), "--text", "text"]
    yield "exact overlap", [*measure, "leakage.exact_overlap", *texts]
    yield "near duplicates", [*measure, "duplicates.near", *texts]
    yield "words", [*measure, "stats.text", *texts]
    yield "nearby numbers", [*measure, "leakage.exact_overlap", *splits("numbers", 1_000_000, "parquet")]
    write_votes(folder / "votes.csv")
    yield "consensus", ["consensus", folder / "votes.csv", "--out", out / "labels.csv", "--method", "dawid-skene"]
    soundfile.write(folder / "talk.wav", np.clip(chunking.recording(RECORDING_SECONDS), -1, 1), chunking.RATE)
    yield "chunking", ["chunk", folder / "talk.wav", "--out", out / "chunks", "--jobs", "1", "--detector", "energy"]


def cpu_seconds(program: Path, arguments: Command, out: Path) -> float:
    out.mkdir()
    run = timed([program, *arguments])
    shutil.rmtree(out)
    return run.cpu


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", type=Path, help="the other build's program")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    programs, rows = (require_binary(), options.other), []
    with tempfile.TemporaryDirectory() as name:
        out = Path(name, "out")
        for title, arguments in workloads(Path(name), out):
            turns = [[cpu_seconds(program, arguments, out) for program in programs] for _ in range(options.rounds)]
            own, other = map(min, zip(*turns, strict=True))
            rows.append([title, own, other, own / other])
    report("CPU seconds, the best of each", ["workload", "this build", "other", "ratio"], rows)


if __name__ == "__main__":
    main()
