"""Large writes leave neither database in a state that slows down what follows."""

import contextlib
import itertools
import sqlite3

import pytest

from support.erasure import deployment
from support.server import wait_for

MIB = 1 << 20


def swell_log(site):
    log = site.data / "quorum.sqlite-wal"
    with contextlib.closing(sqlite3.connect(site.data / "quorum.sqlite", isolation_level=None)) as database:
        database.execute("PRAGMA wal_autocheckpoint = 0")
        database.execute(f"CREATE TABLE ballast AS SELECT ZEROBLOB({80 * MIB}) AS bytes")
    assert log.stat().st_size > 80 * MIB
    return log


@pytest.mark.slow_variants
@pytest.mark.parametrize("stops", [True, False])
def test_a_swollen_write_ahead_log_shrinks(tmp_path, stops):
    with deployment(tmp_path, "sqlite") as site:
        log = swell_log(site)
        if stops:
            site.running.close()
        else:
            names = (f"Project {number}" for number in itertools.count())
            sizes = []

            def write():
                site.project(next(names))
                sizes.append(log.stat().st_size / MIB)
                return sizes[-1] <= 32

            wait_for(write, "the log to shrink")
            assert any(32 < size < 80 for size in sizes), "one commit waited for all of the space to be freed"

        assert not log.exists() or log.stat().st_size <= 32 * MIB
        assert site.sql(f"SELECT 1 FROM ballast WHERE LENGTH(bytes) = {80 * MIB}")


@pytest.mark.slow
def test_a_large_import_refreshes_the_statistics_of_postgresql(tmp_path):
    with deployment(tmp_path, "postgres") as site:
        site.sql("ALTER TABLE task SET (autovacuum_enabled = false)")
        root, known = site.project("Large"), "SELECT 1 FROM pg_stats WHERE tablename = 'task'"
        site.load(root, [{"text": "a few"}])
        assert not site.sql(known)

        site.load(root, [{"text": f"one of many: {number}"} for number in range(2000)], "many.jsonl")
        assert site.sql(known)


@pytest.mark.slow
def test_postgresql_serves_a_task_without_reading_every_chunk(tmp_path):
    with deployment(tmp_path, "postgres") as site:
        def scanned_chunks():
            # A connection reports its statistics when it ends.
            site.running.close()
            connected = "SELECT 1 FROM pg_stat_activity WHERE datname = current_catalog AND application_name = 'quorum'"
            wait_for(lambda: not site.sql(connected), "the connections to end")
            return int(site.sql("SELECT seq_tup_read FROM pg_stat_user_tables WHERE relname = 'chunk'")[0][0])

        root = site.project("Large", {"ann": "annotator"})
        site.load(root, [{"text": f"one of many: {number}"} for number in range(2000)])
        site.sql("ANALYZE")
        before = scanned_chunks()
        site.start()
        assert all(site.answer(root, "ann", "cat") for _ in range(10))
        assert scanned_chunks() - before < 3 * 2000
