"""Searching a large project for words, with and without the text index."""

import argparse
import itertools
import random
import tempfile
import time
from pathlib import Path

import labeling_store as store
from common import report, require_binary
from labeling import Server
from pages import call, median_seconds

PHRASES = 20_011
SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]
SEARCHES = {"a word in ten tasks": "zebrafish", "a part of it": "ebraf", "a word in no task": "quagga",
            "a frequent word": "message"}


def fill(database: store.Database, tasks: int) -> store.Project:
    """Texts of 17 words, drawn by Zipf's law from 50,000."""
    chance = random.Random(1)
    words = ["".join(chance.choices(SYLLABLES, k=chance.randint(1, 4))) for _ in range(50_000)]
    weights = list(itertools.accumulate(1 / rank for rank in range(1, len(words) + 1)))
    phrases = (f"({n}, '{' '.join(chance.choices(words, cum_weights=weights, k=8))}')" for n in range(PHRASES))
    project = store.add_project(database, tasks, 1)
    database.run(
        "CREATE TEMP TABLE phrase (id INTEGER PRIMARY KEY, words TEXT)",
        f"INSERT INTO phrase VALUES {', '.join(phrases)}",
        f"""UPDATE chunk SET text = CASE ordinal % {tasks // 10} WHEN 7 THEN 'Zebrafish ' ELSE 'Message ' END
            || (SELECT words FROM phrase WHERE id = ordinal % {PHRASES}) || ' '
            || (SELECT words FROM phrase WHERE id = (ordinal / {PHRASES} + ordinal * 5) % {PHRASES})""",
        "UPDATE membership SET role = 'owner'")
    return project


def measure(project: store.Project, path: str) -> tuple[float, object]:
    def search() -> object:
        return call(f"/projects/{project.number}/task-search{path}", project.tokens[0])

    return median_seconds(search, 3), search()


def wait_for_index(database: store.Database) -> None:
    while True:
        [(segments, built)] = database.rows("SELECT COUNT(*), COUNT(pages) FROM text_segment")
        if 0 < segments == built:
            return
        time.sleep(1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tasks", type=int, default=1_000_000)
    parser.add_argument("--database", help="URL of an empty PostgreSQL database; SQLite otherwise")
    options = parser.parse_args()
    if options.tasks < 10_000:
        parser.error("--tasks must be at least 10000, because small projects have no index")
    require_binary()
    paths = {f"{name}, {part}": f"{path}?q={text}"
             for name, text in SEARCHES.items() for part, path in [("page", ""), ("counts", "/counts")]}
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        database: store.Database = store.Postgres(options.database) if options.database else store.SQLite(folder)
        with Server(folder, database.options):
            pass
        project = fill(database, options.tasks)
        with Server(folder, database.options) as server:
            start = time.perf_counter()
            wait_for_index(database)
            seconds = time.perf_counter() - start
            [(size,)] = database.rows("SELECT SUM(LENGTH(masks)) FROM text_filter")
            print(f"Index: {size / 1e6:.0f} MB in {seconds:.0f} s, with {server.cpu / seconds:.1%} of a core")
            indexed = {name: measure(project, path) for name, path in paths.items()}
            rows = []
            for name, (with_index, found) in indexed.items():
                database.run("UPDATE text_segment SET pages = NULL")
                scan, expected = measure(project, paths[name])
                if found != expected:
                    raise SystemExit(f"the index changes the result of {name}")
                rows.append([name, scan * 1000, with_index * 1000, scan / with_index])
        report(f"Searching {options.tasks:,} tasks", ["search", "scan ms", "index ms", "speedup"], rows)


if __name__ == "__main__":
    main()
