"""Commands on a data folder that an earlier release left."""

import json
import re
import signal
import sqlite3
import subprocess
import time
from contextlib import closing
from pathlib import Path

import pytest

from support.exports import lineage_of
from support.older_data import older_data
from support.program import quorum_binary
from support.server import Client, Server, wait_for

# The fixtures have no files, which a backup would miss.
WITHOUT_FILES = "UPDATE source SET media_erased_at = 1"


def quorum(*arguments):
    return subprocess.run([quorum_binary(), *map(str, arguments)], capture_output=True, text=True, check=False)


def export(data, out, *options):
    return ["export", "--data", data, "--project", "Reviews", "--version", "v1", "--format", "jsonl",
            "--fail-on", "none", "--out", out, *options]


def dump(folder):
    with closing(sqlite3.connect(folder / "quorum.sqlite")) as connection:
        return list(connection.iterdump())


@pytest.fixture
def data(tmp_path):
    return older_data(22, tmp_path / "data", [])


@pytest.mark.parametrize("schema", [22, 44, 63])
def test_a_command_migrates_once_and_says_so(tmp_path, schema):
    data = older_data(schema, tmp_path / "data", [])
    done = quorum(*export(data, tmp_path / "out", "--json"))
    assert done.returncode == 0 and f"migrated {data} from schema {schema} to" in done.stderr, done.stderr
    assert json.loads(done.stdout)["splits"] and len(lineage_of(tmp_path / "out")) == 5
    again = quorum("audit", "verify", "--data", data)
    assert (again.returncode, again.stderr) == (0, "")


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_new_database_has_the_schema_of_a_migrated_one(tmp_path, database):
    """Later migrations find constraints by their names and texts, which must not depend on a database's age."""

    def definitions(data) -> list[str]:
        with Server(data, [*database, "--workers", "0"]):
            pass
        if database:
            command = ["pg_dump", "--schema-only", "--no-owner", "--no-comments", "--no-privileges", database[1]]
            script = subprocess.check_output(command, text=True)
            return [line for line in script.splitlines() if line and not line.startswith(("\\", "--"))]
        with closing(sqlite3.connect(data / "quorum.sqlite")) as connection:
            rows = connection.execute("SELECT sql FROM sqlite_master WHERE sql IS NOT NULL ORDER BY name").fetchall()
        return [re.sub(r'[\s"]', "", sql) for (sql,) in rows]

    (tmp_path / "new").mkdir()
    new = definitions(tmp_path / "new")
    assert len(new) > 200 and new == definitions(older_data(22, tmp_path / "old", database, "DELETE FROM webhook"))


def test_commands_that_start_together_all_succeed(data, tmp_path):
    commands = [[quorum_binary(), *map(str, export(data, tmp_path / f"out-{number}"))] for number in range(3)]
    running = [subprocess.Popen(command, stderr=subprocess.PIPE, text=True) for command in commands]
    errors = [process.communicate()[1] for process in running]
    assert [process.returncode for process in running] == [0, 0, 0], errors


def test_a_command_waits_for_a_migration_that_outlasts_the_databases_timeout(data, tmp_path):
    def start(name):
        command = [quorum_binary(), *map(str, export(data, tmp_path / name))]
        return subprocess.Popen(command, stderr=subprocess.PIPE, text=True)

    first = start("first")
    # Only a migration locks the whole file, at the bytes that SQLite keeps for that, and for more than a moment.
    inode = (data / "quorum.sqlite").stat().st_ino
    lock = re.compile(rf"POSIX +ADVISORY +WRITE {first.pid} \S+:{inode} \d+ 1073742335")
    sightings = 0
    while sightings < 30:
        assert first.poll() is None, "the migration was missed"
        sightings = sightings + 1 if lock.search(Path("/proc/locks").read_text()) else 0
        time.sleep(0.002)
    first.send_signal(signal.SIGSTOP)
    second = start("second")
    with pytest.raises(subprocess.TimeoutExpired):
        try:
            second.wait(12)
        finally:
            first.send_signal(signal.SIGCONT)
    errors = [process.communicate()[1] for process in (first, second)]
    assert (first.returncode, second.returncode) == (0, 0), errors
    assert ["migrated" in text for text in errors] == [True, False]


def test_a_database_that_another_process_has_open_is_left_alone(data, tmp_path):
    before = dump(data)
    with closing(sqlite3.connect(data / "quorum.sqlite")) as idle:
        idle.execute("SELECT * FROM project").fetchall()
        done = quorum(*export(data, tmp_path / "out"))
    assert done.returncode == 2 and "another process has it open" in done.stderr
    assert f"quorum serve --data {data}" in done.stderr
    assert dump(data) == before


def test_a_migration_that_fails_changes_nothing(tmp_path):
    data = older_data(22, tmp_path / "data", [], "CREATE TABLE relabeled_prediction (taken INTEGER)")
    before = dump(data)
    done = quorum(*export(data, tmp_path / "out"))
    assert done.returncode == 2 and "failed and was undone" in done.stderr, done.stderr
    assert dump(data) == before


@pytest.mark.parametrize("command", [
    "import items.csv --project Reviews --dry-run", "import items.csv --project Reviews --preview", "erase --user ada",
    "media claim",
])
def test_a_dry_run_names_the_command_that_migrates(data, tmp_path, monkeypatch, command):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "items.csv").write_text("id,text\nnew,Another review.\n")
    before = dump(data)
    done = quorum(*command.split(), "--data", data)
    assert done.returncode == 2 and f"quorum serve --data {data}" in done.stderr, done.stderr
    assert dump(data) == before


def test_a_backup_keeps_the_older_schema_and_restores(tmp_path):
    data = older_data(22, tmp_path / "data", [], WITHOUT_FILES)
    before = dump(data)
    done = quorum("backup", "--data", data, "--out", tmp_path / "backup")
    assert done.returncode == 0, done.stderr
    assert sorted(path.name for path in (tmp_path / "backup").iterdir()) == ["backup.json", "quorum.sqlite"]
    done = quorum("restore", "--from", tmp_path / "backup", "--data", tmp_path / "new", "--without-revocations")
    assert done.returncode == 0, done.stderr
    assert "Reviews" in quorum("project", "list", "--data", tmp_path / "new").stdout
    assert dump(data) == dump(tmp_path / "backup") == before


def test_postgresql_is_left_to_the_server(tmp_path, postgres):
    options = ["--database", postgres]
    done = quorum(*export(older_data(22, tmp_path / "data", options), tmp_path / "out", *options))
    assert done.returncode == 2 and "schema 22" in done.stderr and "quorum serve --data" in done.stderr
    assert postgres not in done.stderr


def test_a_newer_database_is_refused(tmp_path):
    data = older_data(44, tmp_path / "data", [], "INSERT INTO schema_version VALUES (1000)")
    done = quorum(*export(data, tmp_path / "out"))
    assert done.returncode == 2 and "made by a newer Quorum" in done.stderr


@pytest.mark.both_databases
@pytest.mark.parametrize("command", ["serve --port 0", "project list"])
def test_a_database_from_before_the_first_release_is_refused(tmp_path, database, command):
    data = older_data(22, tmp_path / "data", database, "DELETE FROM schema_version WHERE version = 22")
    before = None if database else dump(data)
    done = quorum(*command.split(), "--data", data, *database)
    assert done.returncode != 0 and "older than Quorum's first release (schema 21," in done.stderr, done.stderr
    assert "release 1.3.0" in done.stderr
    assert database or dump(data) == before


def test_an_upgrade_finishes_a_bulk_action_and_spares_the_files_of_forms(tmp_path, database):
    changes = """
        UPDATE project SET form = REPLACE(form, '"text"}],', '"text"},{"name":"photo","type":"image"}],') WHERE id = 4;
        INSERT INTO task_action (project, expert, action, label, note, state, created_at)
        VALUES (1, 1, 'discard', '', '', 'applying', 1);
        INSERT INTO task_action_item (task_action, task, outcome) SELECT MAX(id), 4, 'pending' FROM task_action"""
    with Server(older_data(63, tmp_path / "data", database, changes), database) as visitor:
        session = visitor.call("POST", "/api/v1/session", {"name": "lead", "password": "fixture-password"})
        lead = Client(visitor.base, session["token"])
        wait_for(lambda: lead.call("GET", "/api/v1/tasks/4")["state"] == "discarded", "the action")
        assert lead.call("GET", "/api/v1/projects/4/storage/retention/fields")["spared"]
