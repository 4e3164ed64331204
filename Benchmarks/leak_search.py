"""The recall and CPU time of `leakage.neighbours` by the size of train, beside rensa and DuckDB's word count.

Quorum's time is that of the whole command, with reading the files and listing the rows.
Exits with 1 if a target is missed.
"""

import argparse
import json
import math
import os
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import numpy
import polars
from numpy.random import Generator

from common import report, require_binary, timed
from ratio_workloads.bench import PEERS, Bench
from ratio_workloads.columns import running_words, texts

TEST_ROWS, LEAKED_ROWS, MEDIAN_WORDS = 2000, 60, 20
ROWS_PER_BLOCK = 500_000
MIN_RECALL = 0.95
#: Below this many training rows, starting the program takes a large part of its time.
MIN_TIMED_ROWS, MAX_RATIO = 200_000, 1.5
#: Ten times the rows may take this many times the CPU.
MAX_GROWTH = 12


@dataclass(frozen=True)
class Result:
    rows: int
    found: int
    others: int
    seconds: float
    duckdb_seconds: float
    rensa_found: int
    rensa_seconds: float


def edited(text: str, way: int, random: Generator) -> str:
    """Replaces one word or 15 % of the words, cuts off the first 30 %, or adds six words in front."""
    words = text.split()
    fresh = running_words().gather(random.integers(len(running_words()), size=len(words) + 6)).to_list()
    if way == 2:
        return " ".join(words[len(words) * 3 // 10 :])
    if way == 3:
        return " ".join(fresh[:6] + words)
    for place in random.choice(len(words), max(2, round(0.15 * len(words))) if way else 1, replace=False):
        words[place] = fresh[place]
    return " ".join(words)


def write(folder: Path, rows: int) -> None:
    """The first test rows have their copies in the last rows of train."""
    random = numpy.random.default_rng(7)
    test = texts(random, TEST_ROWS, MEDIAN_WORDS)
    copies = [edited(text, row % 4, random) for row, text in enumerate(test[:LEAKED_ROWS])]
    folder.mkdir()
    polars.DataFrame({"text": test}).write_ndjson(folder / "test.jsonl")
    with open(folder / "train.jsonl", "wb") as file:
        for start in range(LEAKED_ROWS, rows, ROWS_PER_BLOCK):
            polars.DataFrame({"text": texts(random, min(ROWS_PER_BLOCK, rows - start), MEDIAN_WORDS)}).write_ndjson(
                file
            )
        polars.DataFrame({"text": copies}).write_ndjson(file)


def peer(script: str, *arguments: str | Path, rounds: int) -> tuple[int, float]:
    """Returns a peer's count and its least CPU time."""
    command = [sys.executable, PEERS / f"{script}.py", *arguments]
    results = [json.loads(timed(command).output.splitlines()[-1]) for _ in range(rounds)]
    return results[0]["count"], min(result["seconds"] for result in results)


def measure(rows: int, rounds: int) -> Result:
    with tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp")) as name:
        bench, data = Bench(require_binary(), Path(name), 1), Path(name) / "data"
        write(data, rows)
        runs = [bench.flag_rows(data, "--checks", "leakage.neighbours") for _ in range(rounds)]
        listed = runs[0][1].filter(polars.col("split") == "test")["position"]
        found = int((listed < LEAKED_ROWS).sum())
        return Result(
            rows,
            found,
            len(listed) - found,
            min(seconds for seconds, _ in runs),
            peer("count_words", data, "text", rounds=rounds)[1],
            *peer("find_near_copies", data, str(LEAKED_ROWS), rounds=1),
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, nargs="+", default=[5000, 200_000, 5_000_000], help="training rows")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    results = [measure(rows, options.rounds) for rows in sorted(options.rows)]
    report(
        f"{LEAKED_ROWS} edited copies among {TEST_ROWS:,} test rows",
        ["training rows", "found", "other rows", "CPU s", "DuckDB, s", "ratio", "rensa found", "rensa, s"],
        [
            [
                f"{each.rows:,}",
                each.found,
                each.others,
                each.seconds,
                each.duckdb_seconds,
                each.seconds / each.duckdb_seconds,
                each.rensa_found,
                each.rensa_seconds,
            ]
            for each in results
        ],
    )
    misses = [f"the recall at {each.rows:,} rows" for each in results if each.found < MIN_RECALL * LEAKED_ROWS]
    large = [each for each in results if each.rows >= MIN_TIMED_ROWS]
    misses += [f"the time at {each.rows:,} rows" for each in large if each.seconds > MAX_RATIO * each.duckdb_seconds]
    if len(large) > 1:
        growth = (large[-1].seconds / large[0].seconds) ** (1 / math.log10(large[-1].rows / large[0].rows))
        print(f"Ten times the rows take {growth:.1f} times the CPU.")
        misses += ["the growth"] if growth > MAX_GROWTH else []
    if misses:
        sys.exit("Missed: " + ", ".join(misses))


if __name__ == "__main__":
    main()
