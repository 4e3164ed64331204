"""The default report on chats and on short labeled texts."""

from pathlib import Path

import numpy
import polars

from .bench import Attempt, Bench, Contest, peer
from .columns import categories, texts
from .report import Report
from .splits import Splits, divide

EMAILS = 40


def with_emails(cells: polars.Series) -> polars.Series:
    """Changes rows from the first third on, which `divide` does not copy."""
    rows = [len(cells) // 3 + offset for offset in range(EMAILS)]
    return cells.scatter(rows, [f"Ask mira.holt{row}@fernmail.net about it. {cells[row]}" for row in rows])


def checked_report(bench: Bench, folder: Path, splits: Splits) -> Report:
    report = Report(bench, folder)
    report.require_checks("content.unsafe", "drift.vocabulary", "leakage.ngram", "stats.columns", "stats.perplexity",
                          "stats.text", "stats.zipf")
    report.require_exact_copies(splits)
    report.require_near_copies(splits)
    report.require_emails(EMAILS)
    return report


def word_counter(folder: Path, sql: str, cells: polars.Series) -> dict[str, Attempt]:
    """The floor, in which `sql` selects `cells` from the files."""
    distinct = cells.str.to_lowercase().str.split(" ").explode().n_unique()
    return {"DuckDB counting words": peer("count_words", folder, sql, count=distinct)}


def chats(bench: Bench) -> Contest:
    random, rows, folder = numpy.random.default_rng(3), bench.scaled(60_000), bench.folder / "chats"
    turns = polars.DataFrame({
        "user0": texts(random, rows, 25),
        "assistant0": with_emails(texts(random, rows, 100)).str.replace(r"\. ", ".\n\n"),
        "user1": texts(random, rows, 14),
        "assistant1": texts(random, rows, 95)})
    messages = polars.concat_list([polars.struct(role=polars.lit(name[:-1]), content=name) for name in turns.columns])
    edited = turns.with_columns(polars.col("assistant1") + " Goodbye.")
    splits = divide(turns.select(messages=messages), edited.select(messages=messages))
    splits.write(folder, "jsonl")

    def attempt() -> float:
        report = checked_report(bench, folder, splits)
        report.require_checks("integrity.examples", "leakage.parts")
        return report.cpu
    contents = splits.train.vstack(splits.test)["messages"].explode().struct["content"]
    return Contest(attempt, word_counter(folder, "unnest(messages).content", contents))


def short(bench: Bench) -> Contest:
    random, rows, folder = numpy.random.default_rng(4), bench.scaled(500_000), bench.folder / "short"
    frame = polars.DataFrame({"text": with_emails(texts(random, rows, 18)), "label": categories(random, rows, 5)})
    splits = divide(frame, frame.with_columns(polars.col("text") + "?"))
    splits.write(folder, "jsonl")

    def attempt() -> float:
        report = checked_report(bench, folder, splits)
        report.require_checks("labels.baseline", "labels.conflicts", "stats.labels")
        report.require_word_counts(splits.train["text"])
        return report.cpu
    return Contest(attempt, word_counter(folder, "text", splits.train.vstack(splits.test)["text"]))
