"""Exact duplicates among long and short texts."""

import numpy
import polars

from .bench import Attempt, Bench, Contest, peer, require_equal, require_hash
from .columns import texts
from .report import Report
from .splits import shuffled

OPTIONS = ["--checks", "duplicates.exact", "--text", "text"]


class Documents:
    """Of 60 texts, three have a copy, one has a copy in upper case, and one a variant that must not count."""

    def __init__(self, bench: Bench, rows: int, median_words: int):
        prose = texts(numpy.random.default_rng(1), bench.scaled(rows), median_words)
        # Real texts have quotes and backslashes, which JSON escapes.
        originals = prose.str.replace(" of ", ' "of" ').str.replace(" to ", " \\to ").to_frame("text")
        text = polars.col("text")
        frame = shuffled([
            originals, originals.gather_every(20), originals.gather_every(60, 1).select(text.str.to_uppercase()),
            originals.gather_every(60, 2).select(text.str.head(-40) + "z" + text.str.tail(40))])
        self.path = bench.folder / "documents.jsonl"
        frame.write_ndjson(self.path)
        self.identical = set(frame["text"].is_duplicated().arg_true())
        self.equivalent = set(frame["text"].str.to_lowercase().is_duplicated().arg_true())

    def peers(self, with_hash: bool) -> dict[str, Attempt]:
        addition, options = (" and SHA-256", ["--hash"]) if with_hash else ("", [])
        return {name + addition: peer("count_copies", name, self.path, *options, count=len(self.identical))
                for name in ("DuckDB", "polars")}


def as_rows(bench: Bench, rows: int, median_words: int) -> Contest:
    documents = Documents(bench, rows, median_words)

    def attempt() -> float:
        cpu, flagged = bench.flag_rows(documents.path, *OPTIONS)
        identical = flagged.filter(kind="raw")
        require_equal("misjudged rows", set(flagged["position"]) ^ documents.equivalent, set())
        require_equal("misjudged identical rows", set(identical["position"]) ^ documents.identical, set())
        return cpu
    return Contest(attempt, documents.peers(with_hash=False))


def as_report(bench: Bench, rows: int, median_words: int) -> Contest:
    documents = Documents(bench, rows, median_words)

    def attempt() -> float:
        report = Report(bench, documents.path, *OPTIONS)
        for variant, planted in (("raw", documents.identical), ("normalised", documents.equivalent)):
            counts = report.entry("duplicates.exact", "splits", {"variant": variant})
            require_equal(f"{variant} duplicates", counts["rows"], len(planted))
        require_hash(documents.path, report.content["inputs"][0]["sha256"])
        return report.cpu
    return Contest(attempt, documents.peers(with_hash=True))
