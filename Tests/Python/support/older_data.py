"""Data folders as earlier releases left them. The file make.py beside them says what they hold."""

import gzip
import json
import shutil
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from support.program import REPOSITORY, quorum_binary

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


def assert_same_rows(schema: int, data: Path, database: list[str], folder: Path) -> None:
    """Exports the fixture's recorded versions into `folder`, and compares their rows with the release's export."""
    recorded = FIXTURES / f"schema-{schema}.{'postgres' if database else 'sqlite'}.rows.json.gz"
    for name, files in json.loads(gzip.decompress(recorded.read_bytes())).items():
        project, version = name.split("/")
        out = folder / f"{project}-{version}"
        command = [quorum_binary(), "export", "--data", data, *database, "--project", project, "--version", version,
                   "--format", "jsonl", "--columns", "annotators,soft-labels", "--fail-on", "none", "--out", out]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        assert files and {path.name: path.read_text() for path in out.glob("data/*.jsonl")} == files, name
