"""What a move leaves behind is not mistaken for the service: its old revocation log, and its old SQLite file."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from support import backups
from support.erasure import Deployment, deployment
from support.lifecycle import quorum
from support.postgres import postgres_database
from support.program import quorum_binary
from support.stored_files import quorum as run


def with_two_speakers(service: Deployment) -> str:
    root = service.project("Notes", {"bob": "annotator"})
    service.load(root, [{"text": f"Said by {name}", "group": name} for name in ("Ada", "Bo")])
    return root


def records_of(speaker: str, data: Path) -> int:
    return len(quorum("person", "--data", data, "--speaker", speaker).stdout.splitlines())


def test_a_restore_reads_the_log_where_the_files_have_moved(tmp_path, storage):
    with deployment(tmp_path, "sqlite", **storage.environment) as service:
        with_two_speakers(service)
        backup = service.back_up("backup")
    assert "No erasure reaches" in service.quorum("media", "move", "--to", "s3://quorum/moved")
    service.quorum("erase", "--speaker", "Ada", "--project", "Notes", "--yes")

    restore = ["restore", "--from", str(backup), "--data"]
    assert "missing from s3://quorum/moved" in run(*restore, str(tmp_path / "a"), code=2).stderr
    assert "log in s3://quorum/moved" in run(*restore, str(tmp_path / "b"), environment=storage.environment).stdout
    assert records_of("Ada", tmp_path / "b") == 0 < records_of("Bo", tmp_path / "b")
    (service.data / "quorum.sqlite").unlink()
    assert "is missing" in run(*restore, str(tmp_path / "c"), environment=storage.environment, code=2).stderr


def test_losing_the_log_is_said_to_bring_erased_data_back(tmp_path):
    with deployment(tmp_path, "postgres") as service:
        service.running.close()
        shutil.rmtree(service.data / "revocations")
        assert "is back" in quorum("media", "claim", "--yes", "--data", service.data, *service.database).stderr
        service.start()
        assert "is back" in Path(service.server.log.name).read_text()


@pytest.fixture
def moved(tmp_path):
    """A stopped service whose database has just been moved, and the options for the new one."""
    with postgres_database(migrated=False) as url, deployment(tmp_path, "sqlite") as service:
        service.labeled_version(with_two_speakers(service))
        service.running.close()
        service.quorum("database", "move", "--to", url)
        yield service, ["--database", url]
        service.running.close()


@pytest.mark.slow
def test_commands_refuse_the_sqlite_file_once_postgresql_is_in_use(moved, tmp_path):
    service, database = moved
    service.database = database
    service.start()
    commands = [
        ["user", "disable", "--user", "bob"], ["erase", "--user", "bob", "--yes"], ["media", "verify"],
        ["backup", "--out", tmp_path / "backup"], ["serve", "--port", "0"]]
    service.running.close()
    for command in commands:
        done = quorum(*command, "--data", service.data)
        assert done.returncode == 2 and "is outdated" in done.stderr, command
    export = ["export", "--project", "Notes", "--version", "v1", "--format", "jsonl", "--fail-on", "none", "--json"]
    done = quorum(*export, "--out", tmp_path / "out", "--data", service.data)
    assert "is outdated" in done.stderr and json.loads(done.stdout) and done.returncode == 0


@pytest.mark.slow
def test_answers_given_on_sqlite_after_the_move_are_not_left_behind(moved):
    service, database = moved
    service.restart()
    service.running.close()
    command = [quorum_binary(), "serve", "--port", "0", "--data", service.data, *database]
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 2 and "run quorum database move again" in done.stderr


@pytest.mark.slow
def test_an_import_into_sqlite_after_the_move_is_not_left_behind(moved, tmp_path):
    service, database = moved
    (tmp_path / "late.csv").write_text("text\nA late row\n")
    service.quorum("import", tmp_path / "late.csv", "--project", "Notes")
    done = quorum("serve", "--port", "0", "--data", service.data, *database)
    assert done.returncode == 2 and "run quorum database move again" in done.stderr
    (service.data / "quorum.sqlite").unlink()
    service.database = database
    service.start()


def test_the_claim_after_a_restore_erases_again_before_any_server_starts(tmp_path):
    with deployment(tmp_path, "postgres") as service:
        root = with_two_speakers(service)
        backup = service.back_up("backup")
        service.erase(root, speaker="Ada")
        service.running.close()
        backups.restore(service.quorum, service.postgres, backup, service.data)
        assert service.sql("SELECT group_name FROM chunk") == [("Bo",)]
