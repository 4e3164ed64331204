"""Data with what measures look for planted in it, the same on every run: texts with duplicates, a table to profile."""

import json
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import numpy

from common import require_binary, timed

SCHEMAS = Path(__file__).parent / "schemas"
LEVELS = (0.95, 0.9, 0.85, 0.8, 0.7, 0.5)


def shingles(words: list[str], length: int = 5) -> set[tuple[str, ...]]:
    return {tuple(words[place:place + length]) for place in range(max(1, len(words) - length + 1))}


def jaccard(a: list[str], b: list[str]) -> float:
    ours, theirs = shingles(a), shingles(b)
    return len(ours & theirs) / len(ours | theirs)


def changed(text: list[str], level: float, vocabulary: list[str], random: numpy.random.Generator) -> list[str]:
    """The text with as many words replaced as bring its Jaccard index down to `level`."""
    copy = list(text)
    for place in random.permutation(len(text)):
        if jaccard(text, copy) <= level:
            break
        copy[place] = vocabulary[random.integers(len(vocabulary))]
    return copy


class Corpus:
    """`documents` texts of 25 words and more; a fifth as many more are copies of some: equal, changed by words until a
    Jaccard index of 5-word shingles is reached, or standing whole in a longer text. `quorum generate` plants only one
    level of similarity, and no contained texts."""

    def __init__(self, documents: int, seed: int = 7):
        random = numpy.random.default_rng(seed)
        vocabulary = ["".join(random.choice(list("abcdefghijklmnopqrstuvwxyz"), random.integers(2, 11)))
                      for _ in range(60_000)]
        lengths = numpy.exp(random.normal(4.9, 0.6, documents)).clip(25, 1200).astype(int)
        draws = numpy.minimum(random.zipf(1.15, lengths.sum()) - 1, 59_999)
        words = numpy.array(vocabulary)[draws].tolist()
        ends = lengths.cumsum().tolist()
        self.texts = [words[end - length:end] for end, length in zip(ends, lengths.tolist(), strict=True)]
        self.near: dict[tuple[int, int], float] = {}
        self.contained: set[tuple[int, int]] = set()
        sources = iter(random.permutation([place for place in range(documents) if lengths[place] >= 60]).tolist())
        for _ in range(documents // 20):
            self._plant(next(sources), lambda text: text)
        for level in LEVELS:
            for _ in range(documents // 50):
                self._plant(next(sources), partial(changed, level=level, vocabulary=vocabulary, random=random))
        for _ in range(documents // 50):
            inner, before, after = next(sources), next(sources), next(sources)
            self.contained |= {(place, len(self.texts)) for place in (inner, before, after)}
            self.texts.append(self.texts[before] + self.texts[inner] + self.texts[after])

    def _plant(self, source: int, change: Callable[[list[str]], list[str]]) -> None:
        copy = change(self.texts[source])
        self.near[source, len(self.texts)] = jaccard(self.texts[source], copy)
        self.texts.append(copy)

    def write(self, path: Path) -> None:
        with open(path, "w") as file:
            for number, text in enumerate(self.texts):
                file.write(json.dumps({"id": number, "text": " ".join(text)}) + "\n")

    def judge(self, pairs: set[tuple[int, int]]) -> tuple[float, float, float]:
        """Recall and precision at a Jaccard index of 0.8, and recall of contained texts."""
        wanted = {pair for pair, value in self.near.items() if value >= 0.8}
        right = sum(jaccard(self.texts[a], self.texts[b]) >= 0.8 for a, b in pairs - self.contained)
        return (len(wanted & pairs) / len(wanted), right / max(1, len(pairs - self.contained)),
                len(self.contained & pairs) / len(self.contained))


def generate(schema: str, folder: Path, rows: int, format: str = "parquet") -> dict[str, tuple[Path, int]]:
    """Runs `quorum generate` on a schema in schemas/. Returns the file and the rows of each split, and of the truth."""
    run = timed([require_binary(), "generate", SCHEMAS / f"{schema}.yaml", "--out", folder / schema, "--json",
                 "--rows", str(rows), "--format", format])
    files = json.loads(run.output)["files"]
    return {file["table"]: (folder / schema / file["path"], file["rows"]) for file in files}


def table(path: Path, rows: int) -> None:
    """The table to profile, as Parquet with a column of timestamps."""
    import pandas
    with tempfile.TemporaryDirectory() as folder:
        frame = pandas.read_parquet(generate("profile", Path(folder), rows)["data"][0])
    frame.assign(date=pandas.to_datetime(frame["date"])).to_parquet(path)
