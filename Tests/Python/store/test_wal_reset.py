"""SQLite's WAL-reset bug cannot lose a write: docs/explanation/decisions/0029-wal-reset.md."""

import fcntl
import os
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from support.program import REPOSITORY
from support.server import wait_for

LAYER = REPOSITORY / "Sources/Native/CSQLiteSettings"
COMMITTED = ["during the checkpoint", "after the checkpoint"]
# https://www.sqlite.org/walformat.html#wal_locks
CHECKPOINT_LOCK_OFFSET = 121
CHECKPOINT = "import sqlite3, sys; print(*sqlite3.connect(sys.argv[1]).execute('PRAGMA wal_checkpoint').fetchone())"


@pytest.fixture(scope="module")
def race(tmp_path_factory):
    """Forces the race with the system's library, and returns that library's version and the rows that survive."""
    folder = tmp_path_factory.mktemp("race")
    sources = [Path(__file__).with_name("wal_reset_race.c"), *LAYER.glob("*.c")]
    subprocess.run(["gcc", f"-I{LAYER}/include", *sources, "-lsqlite3", "-o", folder / "race"], check=True)

    def run(mode: str) -> tuple[tuple[int, ...], list[str]]:
        output = subprocess.check_output([folder / "race", folder / f"{mode}.sqlite", mode], text=True)
        version, outcome, *rows = output.splitlines()
        assert outcome == "interrupted"
        with closing(sqlite3.connect(folder / f"{mode}.sqlite")) as database:
            assert mode == "plain" or database.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
        return tuple(map(int, version.split("."))), rows

    return run


def test_the_forced_race_loses_a_commit_without_quorums_locking(race):
    version, rows = race("plain")
    if rows == COMMITTED and version >= (3, 44, 6):
        pytest.skip("this SQLite has the fix")
    assert rows == COMMITTED[:1]


def test_the_forced_race_loses_nothing_with_it(race):
    assert race("guarded")[1] == COMMITTED


def test_a_server_does_not_reset_the_log_while_another_process_checkpoints(site):
    database = site.data / "quorum.sqlite"

    def salt() -> bytes:
        """It changes with each reset of the log."""
        with open(f"{database}-wal", "rb") as log:
            return log.read(24)[16:]

    def is_log_copied() -> bool:
        # Closing a connection in this process would release the lock below.
        busy, frames, copied = subprocess.check_output([sys.executable, "-c", CHECKPOINT, database]).split()
        return busy == b"0" and frames == copied

    def write_resets_log(is_checkpointing: bool) -> bool:
        wait_for(is_log_copied, "a complete checkpoint")
        with open(f"{database}-shm", "r+b") as index:
            if is_checkpointing:
                fcntl.lockf(index, fcntl.LOCK_EX, 1, CHECKPOINT_LOCK_OFFSET)
            before = salt()
            site.create_project(os.urandom(8).hex())
            return salt() != before

    wait_for(lambda: write_resets_log(is_checkpointing=False), "a reset of the log")
    assert not any(write_resets_log(is_checkpointing=True) for _ in range(5))
