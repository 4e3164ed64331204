"""Latency of answers while an erasure scrubs a large SQLite database, compared with a VACUUM of the same file."""

import argparse
import sqlite3
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import labeling_store as store
from common import report, require_binary, timed
from freezing import ADMIN, IDLE_SECONDS, latencies, post
from labeling import Server


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tasks", type=int, default=2_000_000)
    options = parser.parse_args()
    quorum = require_binary()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        database = store.SQLite(folder)
        with Server(folder, database.options):
            token = post("setup", ADMIN | {"token": (folder / "setup-token").read_text().strip()})["token"]
        store.add_project(database, options.tasks, 1)
        other = store.add_project(database, 50_000, 1)
        with Server(folder, database.options), ThreadPoolExecutor() as pool:
            post("users", {"name": "ada", "password": ADMIN["password"], "role": "member"}, token)
            rows = latencies("idle", other, pool.submit(time.sleep, IDLE_SECONDS).done)
            erasing = pool.submit(timed, [quorum, "erase", "--data", folder, "--user", "ada", "--yes"])
            rows += latencies("while scrubbing", other, erasing.done)
        assert not database.rows("SELECT 1 FROM page_scrub"), "the scrub did not finish"
        megabytes = (folder / "quorum.sqlite").stat().st_size / 1e6
        with closing(sqlite3.connect(folder / "quorum.sqlite")) as connection:
            assert connection.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
            start = time.perf_counter()
            connection.execute("VACUUM")
            vacuum = time.perf_counter() - start
        title = f"Scrubbing {megabytes:,.0f} MB took {erasing.result().wall:.1f} s; VACUUM blocks for {vacuum:.1f} s"
        report(title, ["request", "count", "median ms", "max ms"], rows)


if __name__ == "__main__":
    main()
