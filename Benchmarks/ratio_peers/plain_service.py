"""The least that a durable labeling service does in SQLite. Its tables are not Quorum's, whose cost is being measured.

    plain_service.py import TASKS | export TASKS EXPORT_FOLDER | cycle TASKS CYCLES
"""

import csv
import json
import sqlite3
import sys
import tempfile
from contextlib import closing
from itertools import islice
from pathlib import Path

from hashed_copy import join_files
from stopwatch import print_timed

SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = FULL;
CREATE TABLE item (id INTEGER PRIMARY KEY, name TEXT UNIQUE, content TEXT, stage INTEGER);
CREATE INDEX queue ON item (stage, id);
CREATE TABLE vote (id INTEGER PRIMARY KEY, item INTEGER, person TEXT, label TEXT, time INTEGER, UNIQUE (item, person));
"""
ADD_VOTE = "INSERT INTO vote VALUES (NULL, ?, ?, ?, 1800000000000)"
OPEN, LEASED, SETTLED = range(3)
# As in `quorum import`, and about as in a server with 32 clients.
ROWS_PER_COMMIT, CYCLES_PER_COMMIT = 4000, 16


def import_tasks(database: sqlite3.Connection, path: str) -> int:
    insert = f"INSERT INTO item VALUES (NULL, ?, ?, {OPEN})"
    with open(path, encoding="utf-8", newline="") as file:
        rows = islice(csv.reader(file), 1, None)
        while database.executemany(insert, islice(rows, ROWS_PER_COMMIT)).rowcount > 0:
            database.commit()
    database.commit()
    return database.total_changes


def export(database: sqlite3.Connection, folder: Path) -> int:
    """Reads every row, and writes the bytes that Quorum has encoded."""
    join_files(list(folder.rglob("*.jsonl")))
    return sum(1 for query in ("SELECT * FROM item", "SELECT * FROM vote") for _ in database.execute(query))


def label(database: sqlite3.Connection, cycles: int) -> int:
    first_open = f"SELECT id, content FROM item WHERE stage = {OPEN} ORDER BY id LIMIT 1"
    move = "UPDATE item SET stage = ? WHERE id = ?"
    for first in range(0, cycles, CYCLES_PER_COMMIT):
        with database:
            for person in range(min(CYCLES_PER_COMMIT, cycles - first)):
                [(item, content)] = database.execute(first_open)
                database.execute(move, (LEASED, item))
                message = json.dumps({"item": item, "content": content, "label": "yes"})
                database.execute(ADD_VOTE, (item, person, json.loads(message)["label"]))
                database.execute(move, (SETTLED, item))
    return int(database.execute(f"SELECT COUNT(*) FROM item WHERE stage = {SETTLED}").fetchone()[0])


def main() -> None:
    with tempfile.TemporaryDirectory() as folder, closing(sqlite3.connect(Path(folder, "plain.sqlite"))) as database:
        database.executescript(SCHEMA)
        match sys.argv[1:]:
            case ["import", tasks]:
                print_timed(lambda: import_tasks(database, tasks))
            case ["export", tasks, exported]:
                items = range(1, import_tasks(database, tasks) + 1)
                database.executemany(ADD_VOTE, ((item, f"person-{n}", "yes") for item in items for n in range(3)))
                database.commit()
                print_timed(lambda: export(database, Path(exported)))
            case ["cycle", tasks, cycles]:
                import_tasks(database, tasks)
                print_timed(lambda: label(database, int(cycles)))
            case _:
                sys.exit(__doc__)


if __name__ == "__main__":
    main()
