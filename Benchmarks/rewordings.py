"""`duplicates.semantic` on 100,000 and a million vectors with planted pairs, beside SemHash.

    rewordings.py [--vectors 1000000] [--peer-vectors 100000]    SemHash runs on the sizes up to --peer-vectors
    rewordings.py --embeddings FILE.npy                          The recall of the index on real embeddings
"""

import argparse
import json
import os
import tempfile
from pathlib import Path

import numpy as np

from common import Command, Run, report, timed
from measure_peers import environment, quorum

DIMENSION = 384
PAIRS = 2000
ROWS_PER_TOPIC = 200
# At its default threshold of 0.9, it could not find the less similar half of the pairs.
SEMHASH = """
import json, sys, numpy
from semhash import SemHash
vectors = numpy.load(sys.argv[1])
class Given:
    def encode(self, rows, **options):
        return vectors[[int(row) for row in rows]]
found = SemHash.from_records([str(row) for row in range(len(vectors))], model=Given()).self_deduplicate(threshold=0.8)
pairs = [{"row": int(each.record), "twin_row": int(each.duplicates[0][0])} for each in found.filtered]
json.dump({"checks": [{"examples": pairs}]}, open(sys.argv[2], "w"))
"""


def unit(vectors: np.ndarray) -> np.ndarray:
    vectors /= np.linalg.norm(vectors, axis=1, keepdims=True)
    return vectors


def planted(count: int) -> np.ndarray:
    """Vectors of one topic have a similarity of 0.2. Row `PAIRS + n` has one of 0.82 to 0.98 with row `n`."""
    dice = np.random.default_rng(count)
    topics = dice.standard_normal((count // ROWS_PER_TOPIC, DIMENSION), dtype=np.float32) / 2
    vectors = dice.standard_normal((count, DIMENSION), dtype=np.float32)
    vectors += topics[dice.integers(len(topics), size=count)]
    originals, noise = unit(vectors)[:PAIRS], dice.standard_normal((PAIRS, DIMENSION))
    noise = unit(noise - originals * (noise * originals).sum(axis=1, keepdims=True))
    similarity = dice.uniform(0.82, 0.98, (PAIRS, 1))
    vectors[PAIRS : 2 * PAIRS] = similarity * originals + np.sqrt(1 - similarity**2) * noise
    return vectors


def write(folder: Path, vectors: np.ndarray) -> Command:
    """Saves the vectors, and returns the command that lists their pairs."""
    (folder / "rows.csv").write_text("x\n" + "".join(f"{row}\n" for row in range(len(vectors))))
    np.save(folder / "vectors.npy", vectors)
    options = "--vectors", str(folder / "vectors.npy"), "--examples", str(len(vectors))
    return quorum(folder / "rows.csv", folder / "result.json", "duplicates.semantic", *options)


def take_pairs(folder: Path) -> set[frozenset[int]]:
    examples = json.loads((folder / "result.json").read_text())["checks"][0]["examples"]
    (folder / "result.json").unlink()
    return {frozenset((each["row"], each["twin_row"])) for each in examples}


def compare(folder: Path, count: int, with_peer: bool) -> Run:
    commands = {"Quorum": write(folder, planted(count))}
    if with_peer:
        cache = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache"))
        peer = environment(cache / "quorum-semhash", ["semhash==0.5.0"])
        commands["SemHash"] = [peer, "-c", SEMHASH, folder / "vectors.npy", folder / "result.json"]
    truth = {frozenset((row, PAIRS + row)) for row in range(PAIRS)}
    rows, runs = [], []
    for name, command in commands.items():
        runs.append(run := timed(command))
        found = take_pairs(folder)
        rows.append([name, run.wall, run.cpu, run.peak_mb, f"{len(found & truth) / PAIRS:.3f}", len(found - truth)])
    report(f"{count:,} vectors", ["tool", "wall s", "CPU s", "peak MB", "recall", "false pairs"], rows)
    return runs[0]


def exact_pairs(vectors: np.ndarray) -> set[frozenset[int]]:
    """Applies the manual's rule for long texts to all pairs. It assumes a mean similarity of at most 0.35."""
    nearest, outstanding = [], []
    for start in range(0, len(vectors), 1000):
        for row, scores in enumerate(vectors[start : start + 1000] @ vectors.T, start):
            scores[row] = -1
            nearest.append(scores.argmax())
            if scores[nearest[row]] >= 0.8:
                best = np.argpartition(-scores, range(8))[:8]
                limit = max(0.8, scores[best[4:]].clip(0).mean() + 0.2)
                outstanding += [(row, int(twin)) for twin in best[:4] if scores[twin] >= limit]
    return {frozenset((row, twin)) for row, twin in outstanding if nearest[twin] == row}


def recall(folder: Path, embeddings: Path) -> None:
    vectors = unit(np.unique(np.load(embeddings).astype(np.float32), axis=0))
    timed(write(folder, vectors))
    found, exact = take_pairs(folder), exact_pairs(vectors)
    row = [len(exact), f"{len(found & exact) / len(exact):.3f}", len(found - exact)]
    report(f"{len(vectors):,} embeddings", ["exact pairs", "recall", "other pairs"], [row])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--vectors", type=int, default=1_000_000)
    parser.add_argument("--peer-vectors", type=int, default=100_000)
    parser.add_argument("--embeddings", type=Path)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        if options.embeddings:
            return recall(Path(folder), options.embeddings)
        counts = options.vectors // 10, options.vectors
        tenth, whole = (compare(Path(folder), count, count <= options.peer_vectors) for count in counts)
    print(f"Ten times as many: {whole.wall / tenth.wall:.1f} times as long, {whole.cpu / tenth.cpu:.1f} times the CPU")


if __name__ == "__main__":
    main()
