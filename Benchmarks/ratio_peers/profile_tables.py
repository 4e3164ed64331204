"""Summarises each column and counts its values: profile_tables.py FILE..."""

import sys

import polars

from stopwatch import print_timed


def distinct_values(path: str) -> int:
    frame = polars.read_csv(path, null_values="NA") if path.endswith(".csv") else polars.read_parquet(path)
    frame.describe()
    return sum(len(column.value_counts()) for column in frame)


if __name__ == "__main__":
    print_timed(lambda: sum(map(distinct_values, sys.argv[1:])))
