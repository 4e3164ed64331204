"""Exact duplicates among long texts."""

import numpy
import polars

from .bench import Attempt, Bench, Contest, peer, require_equal, require_hash
from .columns import texts
from .report import Report
from .splits import shuffled

OPTIONS = ["--checks", "duplicates.exact", "--text", "text"]


class Documents:
    """Of 60 texts, three have a copy, one has a copy in upper case, and one a variant that must not count."""

    def __init__(self, bench: Bench):
        originals = texts(numpy.random.default_rng(1), bench.scaled(120_000), 200).to_frame("text")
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


def as_rows(bench: Bench) -> Contest:
    documents = Documents(bench)

    def attempt() -> float:
        cpu, rows = bench.flag_rows(documents.path, *OPTIONS)
        require_equal("misjudged rows", set(rows["position"]) ^ documents.equivalent, set())
        require_equal("misjudged identical rows", set(rows.filter(kind="raw")["position"]) ^ documents.identical, set())
        return cpu
    return Contest(attempt, documents.peers(with_hash=False))


def as_report(bench: Bench) -> Contest:
    documents = Documents(bench)

    def attempt() -> float:
        report = Report(bench, documents.path, *OPTIONS)
        for variant, rows in (("raw", documents.identical), ("normalised", documents.equivalent)):
            counts = report.entry("duplicates.exact", "splits", {"variant": variant})
            require_equal(f"{variant} duplicates", counts["rows"], len(rows))
        require_hash(documents.path, report.content["inputs"][0]["sha256"])
        return report.cpu
    return Contest(attempt, documents.peers(with_hash=True))
