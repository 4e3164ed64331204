"""Compares a JSON report with what is known of its input."""

import json
from pathlib import Path
from typing import Any

import polars

from .bench import Bench, WrongResult, require_equal, require_near
from .splits import Splits

SAMPLE_ROWS = 100_000


class Report:
    """One run of `quorum measure --json`."""

    def __init__(self, bench: Bench, *arguments: str | Path):
        path = bench.folder / "report.json"
        self.cpu = bench.run("measure", *arguments, "--fail-on", "none", "--json", path).cpu
        self.content = json.loads(path.read_text())
        self.checks = {check["id"]: check for check in self.content["checks"] if check["verdict"] != "skipped"}
        path.unlink()

    def entry(self, check: str, listing: str, having: dict[str, str] | None = None) -> Any:
        """The first matching entry of a list among a check's values."""
        for entry in self.checks[check]["values"][listing]:
            if (having or {}).items() <= entry.items():
                return entry
        raise WrongResult(f"{check} has no {listing} with {having}")

    def require_checks(self, *names: str) -> None:
        require_equal("skipped checks", sorted(set(names) - set(self.checks)), [])

    def require_profile(self, frame: polars.DataFrame) -> None:
        profiles = {each["name"]: each for each in self.entry("stats.columns", "splits")["columns"]}
        for column in frame:
            profile, cells = profiles[column.name], column.drop_nulls()
            require_equal(f"missing cells in {column.name}", profile["missing"], column.null_count())
            require_equal(f"distinct cells in {column.name}", profile["distinct"], cells.n_unique())
            if column.dtype.is_numeric():
                figures = profile | {"median": profile["quantiles"]["0.5"]}
                for name in ("min", "median", "mean", "max"):
                    exact = getattr(cells, name)()
                    require_near(f"the {name} of {column.name}", figures[name], exact, 1e-9 + 1e-6 * abs(exact))

    def require_word_counts(self, texts: polars.Series) -> None:
        counts = self.entry("stats.text", "splits")
        require_equal("characters", counts["characters"], texts.str.len_chars().sum())
        frequent = {each["text"]: each["count"] for each in counts["top"]["1"]}
        require_equal("uses of 'the'", frequent["the"], texts.str.count_matches(r"(?i)\bthe\b").sum())

    def require_exact_copies(self, splits: Splits) -> None:
        for split, planted in (("train", splits.copies), ("test", 0)):
            copies = self.entry("duplicates.exact", "splits", {"split": split, "variant": "raw"})
            require_equal(f"copies in {split}", copies["surplus_rows"], planted)
        leaks = self.entry("leakage.exact_overlap", "pairs", {"from": "test", "variant": "raw"})
        require_equal("leaks", leaks["rows"], splits.leaks)

    def require_near_copies(self, splits: Splits) -> None:
        """The search is approximate, and its counts include the exact copies."""
        copies = self.entry("duplicates.near", "splits", {"split": "train"})["surplus_rows"]
        leaks = self.entry("leakage.near_overlap", "pairs", {"from": "test"})["rows"]
        require_near("the share of near copies found", copies / (2 * splits.copies), 1, 0.02)
        require_near("the share of near leaks found", leaks / (2 * splits.leaks), 1, 0.02)

    def require_emails(self, planted: int) -> None:
        kinds = [kind for column in self.checks["privacy.pii"]["values"]["columns"] for kind in column["found"]]
        require_equal("rows with an email", sum(each["rows"] for each in kinds if each["kind"] == "email"), planted)

    def require_correlation(self, frame: polars.DataFrame, a: str, b: str) -> None:
        pair = self.entry("pairs.correlation", "pairs", {"a": a, "b": b, "kind": "pearson"})
        require_near(f"the correlation of {a} and {b}", pair["value"], frame.select(polars.corr(a, b)).item(), 0.02)

    def require_full_samples(self, rows: int) -> None:
        for check in ("integrity.outliers", "leakage.target", "pairs.correlation"):
            if (sampled := self.checks[check]["values"]["rows"]) < min(rows, SAMPLE_ROWS):
                raise WrongResult(f"{check} looked at only {sampled} rows")
