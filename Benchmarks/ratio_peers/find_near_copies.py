"""Counts the first test texts for which rensa finds a near copy in train: find_near_copies.py FOLDER ROWS

It compares the sets of word pairs at a Jaccard similarity of a third, which equals Quorum's similarity of a half.
"""

import json
import re
import sys
from collections.abc import Iterator

from rensa import RMinHash, RMinHashLSH

from stopwatch import print_timed

PERMUTATIONS, BANDS, THRESHOLD = 128, 32, 1 / 3
WORD = re.compile(r"\w+")


def sketches(path: str) -> Iterator[RMinHash]:
    with open(path, encoding="utf-8") as file:
        for line in file:
            words = ["", *WORD.findall(json.loads(line)["text"].lower()), ""]
            sketch = RMinHash(num_perm=PERMUTATIONS, seed=42)
            sketch.update([f"{first} {second}" for first, second in zip(words, words[1:], strict=False)])
            yield sketch


def count(folder: str, rows: str) -> int:
    index, test = RMinHashLSH(threshold=THRESHOLD, num_perm=PERMUTATIONS, num_bands=BANDS), []
    for number, sketch in enumerate(sketches(f"{folder}/test.jsonl")):
        index.insert(number, sketch)
        test.append(sketch)
    found: set[int] = set()
    for sketch in sketches(f"{folder}/train.jsonl"):
        found.update(number for number in index.query(sketch) if sketch.jaccard(test[number]) >= THRESHOLD)
    return sum(number < int(rows) for number in found)


if __name__ == "__main__":
    print_timed(lambda: count(*sys.argv[1:]))
