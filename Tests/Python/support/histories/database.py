"""Reading a running server's database, quickly enough to do so after every call.

`read` runs named queries on one snapshot. They may use `:project`. `revision` changes whenever the data does.
"""

import ctypes
import json
import sqlite3
from pathlib import Path
from types import SimpleNamespace as Row


class SQLite:
    def __init__(self, path: Path):
        self.connection = sqlite3.connect(path, timeout=60, isolation_level=None)

    def execute(self, sql: str) -> None:
        self.connection.execute(sql)

    def revision(self) -> int:
        return self.connection.execute("PRAGMA data_version").fetchone()[0]

    def read(self, queries: dict[str, str], project: int) -> dict[str, list[Row]]:
        self.execute("BEGIN")
        results = {}
        for name, sql in queries.items():
            cursor = self.connection.execute(sql, {"project": project})
            columns = [column[0] for column in cursor.description]
            results[name] = [Row(**dict(zip(columns, values, strict=True))) for values in cursor]
        self.execute("COMMIT")
        return results

    def close(self) -> None:
        self.connection.close()


class PostgreSQL:
    """Calls libpq, because starting psql takes longer than a step of a history."""

    def __init__(self, url: str):
        self.libpq = ctypes.CDLL("libpq.so.5")
        self.libpq.PQconnectdb.restype = self.libpq.PQexec.restype = ctypes.c_void_p
        self.libpq.PQgetvalue.restype = self.libpq.PQerrorMessage.restype = ctypes.c_char_p
        self.connection = ctypes.c_void_p(self.libpq.PQconnectdb(url.encode()))
        self.statements: dict[tuple[str, ...], str] = {}
        self.execute("SET plan_cache_mode = force_generic_plan; SET jit = off")

    def execute(self, sql: str) -> bytes | None:
        """Returns the first value of the result, if there is one."""
        result = ctypes.c_void_p(self.libpq.PQexec(self.connection, sql.encode()))
        error = self.libpq.PQerrorMessage(self.connection)
        assert not error, error.decode()
        value = self.libpq.PQgetvalue(result, 0, 0) if self.libpq.PQntuples(result) else None
        self.libpq.PQclear(result)
        return value

    def revision(self) -> bytes:
        return self.execute("SELECT pg_current_snapshot()")

    def read(self, queries: dict[str, str], project: int) -> dict[str, list[Row]]:
        key = tuple(queries.values())
        if key not in self.statements:
            self.statements[key] = f"read_{len(self.statements)}"
            lists = ", ".join(f"(SELECT COALESCE(json_agg(r), '[]') FROM ({sql}) r)" for sql in key)
            lists = lists.replace(":project", "$1")
            self.execute(f"PREPARE {self.statements[key]} (bigint) AS SELECT json_build_array({lists})")
        results = self.execute(f"EXECUTE {self.statements[key]} ({project})")
        return dict(zip(queries, json.loads(results, object_hook=lambda fields: Row(**fields)), strict=True))

    def close(self) -> None:
        self.libpq.PQfinish(self.connection)
