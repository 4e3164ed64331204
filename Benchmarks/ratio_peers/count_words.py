"""Counts the distinct words in a folder of JSON Lines: count_words.py FOLDER TEXT_EXPRESSION"""

import os
import sys

import duckdb

from stopwatch import print_timed

DATABASE = duckdb.connect(config={"threads": len(os.sched_getaffinity(0))})


def count(folder: str, expression: str) -> int:
    return int(DATABASE.execute(f"""
        WITH cells AS (SELECT {expression} AS cell FROM read_ndjson('{folder}/*.jsonl')),
             words AS (SELECT unnest(split(lower(cell), ' ')) AS word FROM cells)
        SELECT COUNT(DISTINCT word) FROM words""").fetchall()[0][0])


if __name__ == "__main__":
    print_timed(lambda: count(*sys.argv[1:]))
