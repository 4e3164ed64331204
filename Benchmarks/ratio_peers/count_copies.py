"""Counts the rows whose text is repeated: count_copies.py DuckDB|polars FILE [--hash]"""

import hashlib
import os
import sys

import duckdb
import polars

from stopwatch import print_timed

DATABASE = duckdb.connect(config={"threads": len(os.sched_getaffinity(0))})


def count(tool: str, path: str, *options: str) -> int:
    if "--hash" in options:
        with open(path, "rb") as file:
            hashlib.file_digest(file, "sha256")
    if tool == "polars":
        return int(polars.read_ndjson(path)["text"].is_duplicated().sum())
    return int(DATABASE.execute(f"""
        WITH sizes AS (SELECT COUNT(*) AS size FROM read_ndjson('{path}') GROUP BY text)
        SELECT SUM(size) FROM sizes WHERE size > 1""").fetchall()[0][0])


if __name__ == "__main__":
    print_timed(lambda: count(*sys.argv[1:]))
