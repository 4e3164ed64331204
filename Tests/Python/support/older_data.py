"""Data folders as earlier releases left them. The file make.py beside them says what they hold."""

import gzip
import shutil
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from support.program import REPOSITORY

FIXTURES = REPOSITORY / "Tests/Swift/store/LabelStoreTests/Fixtures"


def older_data(schema: int, data: Path, database: list[str], changes: str = "") -> Path:
    """Creates the folder, loads its database and runs the SQL in `changes`.

    `database` is the fixture of that name: the options for PostgreSQL, or none for SQLite.
    """
    data.mkdir()
    if database:
        dump = gzip.decompress((FIXTURES / f"schema-{schema}.postgres.sql.gz").read_bytes())
        for script in (b"DROP SCHEMA public CASCADE; CREATE SCHEMA public", dump, changes.encode()):
            command = ["psql", database[1], "--no-psqlrc", "--set=ON_ERROR_STOP=1"]
            subprocess.run(command, input=script, check=True, capture_output=True)
    else:
        file = shutil.copy(FIXTURES / f"schema-{schema}.sqlite", data / "quorum.sqlite")
        with closing(sqlite3.connect(file)) as connection:
            connection.executescript("PRAGMA journal_mode = WAL;" + changes)
    return data
