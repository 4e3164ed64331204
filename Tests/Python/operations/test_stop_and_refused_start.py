"""A clean stop leaves the whole database in one file, and a refused start leaves nothing."""

import shutil
import socket
import sqlite3
import subprocess
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from support.erasure import deployment
from support.program import quorum_binary
from support.server import PATIENCE_SECONDS


def quorum(*arguments) -> subprocess.CompletedProcess:
    command = [quorum_binary(), *map(str, arguments)]
    return subprocess.run(command, capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS)


def refused_start(data: Path, *options, port: int = 0) -> str:
    """Returns the message."""
    before = set(data.parent.rglob("*"))
    done = quorum("serve", "--data", data, "--port", port, *options)
    assert done.returncode == 2 and done.stdout == "", done
    assert set(data.parent.rglob("*")) == before
    return done.stderr


@contextmanager
def worker(data: Path, words: str):
    """Enters once the worker has printed the words."""
    command = [quorum_binary(), "worker", "--data", data]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        try:
            assert any(words in line for line in process.stdout)
            yield
        finally:
            process.terminate()
            process.communicate()


@pytest.mark.parametrize("last", ["server", "worker", "command"])
def test_database_file_is_complete_whichever_process_closes_last(tmp_path, last):
    rows = [{"id": number, "text": f"Note {number}"} for number in range(20)]
    with deployment(tmp_path, "sqlite") as service:
        root = service.project("Notes")
        if last == "worker":
            with worker(service.data, "running jobs"):
                service.load(root, rows)
                service.running.close()
        elif last == "server":
            service.load(root, rows)
        else:
            service.kill()
            (tmp_path / "notes.csv").write_text("text\n" + "".join(f"{row['text']}\n" for row in rows))
            service.quorum("import", tmp_path / "notes.csv", "--project", "Notes")
    assert [path.name for path in service.data.glob("quorum.sqlite*")] == ["quorum.sqlite"]
    with closing(sqlite3.connect(shutil.copy(service.data / "quorum.sqlite", tmp_path / "copy.sqlite"))) as copy:
        assert copy.execute("SELECT COUNT(*) FROM task").fetchone() == (20,)


@pytest.mark.slow
def test_forgotten_database_option_creates_no_database(tmp_path):
    with deployment(tmp_path, "postgres") as service:
        service.upload(service.project("Notes"), b"One note.", "notes.txt")
    message = refused_start(service.data)
    assert "--database" in message and "claim" not in message
    with worker(service.data, "has no database"):
        assert not list(service.data.glob("quorum.sqlite*"))
    assert quorum("backup", "--data", service.data, "--out", tmp_path / "backup").returncode == 2


@pytest.mark.slow
def test_wrong_database_option_names_the_folders_own_database(tmp_path, postgres):
    with deployment(tmp_path, "sqlite") as service:
        service.project("Notes")
    assert "leave out --database" in refused_start(service.data, "--database", postgres)
    psql = ["psql", postgres, "--no-psqlrc", "-Atc"]
    subprocess.run([*psql, "DROP SCHEMA public CASCADE; CREATE SCHEMA public"], check=True, capture_output=True)
    assert "leave out --database" in refused_start(service.data, "--database", postgres)
    assert subprocess.check_output([*psql, "SELECT COUNT(*) FROM pg_tables WHERE schemaname = 'public'"]) == b"0\n"


@pytest.mark.slow
def test_empty_database_of_an_earlier_refusal_is_neither_served_nor_backed_up(tmp_path):
    with deployment(tmp_path, "sqlite") as service:
        pass
    with closing(sqlite3.connect(service.data / "quorum.sqlite")) as database:
        database.executescript("DELETE FROM media_mark; DELETE FROM session; DELETE FROM account")
    assert "--database" in refused_start(service.data)
    backup = quorum("backup", "--data", service.data, "--out", tmp_path / "backup")
    assert backup.returncode == 2 and "is empty" in backup.stderr and not (tmp_path / "backup").exists()


def test_refused_first_start_creates_no_folder(tmp_path):
    data = tmp_path / "data"
    with socket.create_server(("127.0.0.1", 0)) as other:
        assert "in use by another program" in refused_start(data, port=other.getsockname()[1])
    assert "database" in refused_start(data, "--database", f"postgresql:///quorum?host={tmp_path}")


def test_damaged_revocation_log_is_refused_before_a_database_is_created(tmp_path):
    (tmp_path / "data/revocations").mkdir(parents=True)
    for name in ("README.txt", "00000000000001-a"):
        (tmp_path / "data/revocations" / name).write_text("no entry")
    assert "is damaged" in refused_start(tmp_path / "data")
