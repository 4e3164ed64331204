"""`quorum database move`: from SQLite to PostgreSQL, compared with what sqlite3 and psql read."""

import contextlib
import hashlib
import json
import os
import shutil
import signal
import sqlite3
import subprocess
import time
from pathlib import Path

import pytest

from support.erasure import Deployment, deployment
from support.histories.database import PostgreSQL
from support.histories.laws.backups import Backup
from support.histories.laws.files import hashes_in
from support.histories.run import FILE_WEIGHTS, draw_steps, finish, new_history
from support.older_data import older_data
from support.postgres import postgres_database
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.server import PATIENCE_SECONDS, Client, Server, files_below, wait_for
from support.webhooks import Receiver
from support.workers import Worker

# A running server writes these by itself.
RESTLESS = {"worker", "stored_size"}
FIXTURE_PASSWORD = "fixture-password"
AWKWARD_TEXTS = [
    "a\ttab", "a line\nbreak", "a return\r\nand\ralone", "a back\\slash, \\t, \\n and \\x41 as they are\\", "\\N",
    "before\n\\.\nafter", "\\.", "'single' and \"double\", $$dollars$$ and %s", "🦊 👩‍👩‍👧 𝔘 \ufeff \uffff \U0010ffff",
    "é and e\u0301, İ and ı, ß, العربية, 日本語", "bell\x07, backspace\x08, escape\x1b, feeds\x0b\x0c and \x7f \u2028",
    "NULL", "007", "1e5", "long " + "\\\t🦊 wörd\n" * 8_000 + "end",
]


def quorum(*arguments, code: int = 0) -> subprocess.CompletedProcess:
    command = [quorum_binary(), *map(str, arguments)]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS)
    assert done.returncode == code, done.stdout + done.stderr
    return done


def move(data: Path, url: str, *options) -> dict:
    return json.loads(quorum("database", "move", "--data", data, "--to", url, "--json", *options).stdout)


def psql(url: str, sql: str) -> str:
    command = ["psql", url, "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "-At"]
    done = subprocess.run(command, input=sql, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def sqlite(data: Path, sql: str, *parameters) -> list[tuple]:
    with contextlib.closing(sqlite3.connect(data / "quorum.sqlite")) as connection, connection:
        return connection.execute(sql, parameters).fetchall()


def in_order(rows) -> list[dict]:
    """JSON writes a whole number of a REAL column without a point."""

    def key(row: dict) -> str:
        return repr([(name, float(value), int(value)) if isinstance(value, int | float) else (name, value)
                     for name, value in sorted(row.items())])

    return sorted(rows, key=key)


def sqlite_tables(data: Path) -> dict[str, list[dict]]:
    with contextlib.closing(sqlite3.connect(data / "quorum.sqlite")) as connection:
        connection.row_factory = sqlite3.Row
        names = connection.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'")
        return {
            name: in_order(map(dict, connection.execute(f"SELECT * FROM {name}"))) for (name,) in names.fetchall()}


def table_names(url: str) -> list[str]:
    return psql(url, "SELECT tablename FROM pg_tables WHERE schemaname = current_schema ORDER BY 1").split()


def postgres_tables(url: str) -> dict[str, list[dict]]:
    names = table_names(url)
    # As text, psql would drop characters such as U+FFFF.
    query = "SELECT encode(convert_to(to_json(ARRAY(SELECT x FROM {} x))::text, 'UTF8'), 'hex');"
    lines = psql(url, "".join(map(query.format, names))).split()
    return {name: in_order(json.loads(bytes.fromhex(line))) for name, line in zip(names, lines, strict=True)}


def assert_equal_tables(found: dict, expected: dict, but: set[str] = frozenset()) -> None:
    assert found.keys() == expected.keys()
    for name in expected.keys() - RESTLESS - but:
        assert found[name] == expected[name], name


def migrated_copy(data: Path) -> Path:
    """Any command migrates. Nothing else opens the source, because closing it would fold its log in."""
    copy = shutil.copytree(data, data.with_name(data.name + "-copy"))
    quorum("audit", "verify", "--data", copy)
    return copy


def contents(folder: Path) -> dict[str, str]:
    return {str(path.relative_to(folder)): "folder" for path in folder.rglob("*")} | hashes_in(folder)


def move_and_compare(data: Path, url: str) -> Path:
    """Returns a migrated copy of the source."""
    copy, before = migrated_copy(data), contents(data)
    outcome = move(data, url)
    assert contents(data) == before
    expected = sqlite_tables(copy)
    assert_equal_tables(found := postgres_tables(url), expected)
    assert not outcome["already_moved"] and outcome["audit_events"] == len(expected["audit_event"])
    assert outcome["tables"] in (len(found), len(found) - 1) and outcome["rows"] > outcome["audit_events"]
    assert_no_id_is_given_twice(copy, url)
    return copy


def assert_no_id_is_given_twice(copy: Path, url: str) -> None:
    """SQLite remembers the highest ID that each table has ever had, even if that row is gone."""
    following = dict(line.split("|") for line in psql(url, """
        SELECT format('SELECT %L, last_value + is_called::int FROM %s', table_name,
            pg_get_serial_sequence(table_name, column_name))
        FROM information_schema.columns WHERE table_schema = current_schema AND is_identity = 'YES' \\gexec""").split())
    given = dict(sqlite(copy, "SELECT name, seq FROM sqlite_sequence"))
    assert "task" in given.keys() & following.keys()
    assert not [name for name in given.keys() & following.keys() if int(following[name]) <= given[name]]


def assert_same_exports(copy: Path, data: Path, url: str) -> int:
    """Returns how many versions were exported. The others lack their recordings, and must fail alike."""
    exported = 0
    versions = sqlite(copy, """
        SELECT v.project, v.name FROM version v JOIN project p ON p.id = v.project
        WHERE v.unfinished = 0 AND v.is_snapshot = 0 AND p.deleted_at IS NULL""")
    for project, version in versions:
        results = []
        for name, source in [("sqlite", ["--data", copy]), ("postgres", ["--data", data, "--database", url])]:
            out = copy.with_name(f"{name}-{project}-{version}")
            command = [quorum_binary(), "export", *source, "--project", str(project), "--version", version]
            command += ["--format", "parquet", "--columns", "all", "--fail-on", "none", "--out", out]
            done = subprocess.run(command, capture_output=True, check=False, timeout=PATIENCE_SECONDS)
            results.append((done.returncode, hashes_in(out)))
        assert results[0] == results[1], (project, version)
        exported += results[0][0] == 0
    return exported


def assert_work_goes_on(lead: Client, annotator: Client, root: str, label: str) -> None:
    """In a classification that one answer settles."""
    before = {task["id"]: task["number"] for task in lead.call("GET", f"{root}/task-search?limit=500")["tasks"]}
    rows = "id,text\n" + "".join(f"later{number},A quagga came after the move {number}.\n" for number in range(3))
    lead.call("POST", f"{root}/imports?filename=later.csv", rows.encode(), "text/csv")
    added = lead.call("GET", f"{root}/task-search?q=QUAGGA")["tasks"]
    assert len(added) == 3
    assert all(task["id"] > max(before) and task["number"] > max(before.values()) for task in added)
    while served := annotator.call("POST", f"{root}/assignments"):
        annotator.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": label})
    assert {task["state"] for task in lead.call("GET", f"{root}/task-search?q=quagga")["tasks"]} == {"settled"}
    assert lead.call("POST", f"{root}/versions", {})["examples"] >= 3
    assert lead.call("GET", "/api/v1/audit/verification")["is_intact"]


@pytest.mark.slow_variants("90")
@pytest.mark.parametrize(
    "schema", [22, *(pytest.param(schema, marks=pytest.mark.slow(release=True)) for schema in (44, 63, 81)), 90, 101])
def test_a_data_folder_of_a_release_moves(tmp_path, blank_postgres, schema):
    session, token = (hashlib.sha256(secret).hexdigest() for secret in (b"old-session", b"quorum_old"))
    with Receiver() as receiver:
        data = older_data(schema, tmp_path / "data", [], f"""
            UPDATE webhook SET url = '{receiver.url}';
            UPDATE api_token SET token_hash = '{token}', expires_at = {2**50};
            INSERT INTO session (token_hash, account, created_at, expires_at)
            VALUES ('{session}', 1, {time.time_ns() // 10**6}, {2**50})""")
        copy = move_and_compare(data, blank_postgres)
        assert assert_same_exports(copy, data, blank_postgres) >= {22: 1, 44: 1, 63: 2, 81: 6, 90: 1, 101: 3}[schema]
        with Server(data, ["--database", blank_postgres, "--private-webhooks"]) as visitor:
            root = "/api/v1/projects/2"
            assert Client(visitor.base, "quorum_old").call("GET", root)["name"] == "Reviews"
            lead, ada = Client(visitor.base, "old-session"), visitor.log_in("ada", FIXTURE_PASSWORD)
            assert len(lead.call("GET", f"{root}/task-search?q=review")["tasks"]) > 6
            lead.call("PUT", f"{root}/storage/rules", {}, headers={"If-Match": "*"})
            assert_work_goes_on(lead, ada, root, "good")
            receiver.wait(1)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(1, 8)))
def test_a_random_history_moves_and_goes_on(tmp_path, blank_postgres, seed):
    kind, weights = [
        ("form", {}), ("transcription", FILE_WEIGHTS), ("classification", FILE_WEIGHTS), ("span", {})][seed % 4]
    calls = quick_or_whole(80, 250)
    with new_history(tmp_path, "sqlite", kind, seed, has_recordings=bool(weights)) as history:
        draw_steps(history, calls, weights)
        history.call(history.admin, "freeze_version", {})
        history.call(history.admin, "freeze_version", {"judge": "m"})
        history.deployment.running.close()
        copy = move_and_compare(history.data, blank_postgres)
        assert_same_exports(copy, history.data, blank_postgres)
        # Everybody keeps their session and the tasks that they hold.
        history.move_to(blank_postgres)
        backup = Backup(history)
        draw_steps(history, calls // 2, weights)
        finish(history)
        if backup.project == history.project:
            backup.check_restoring(history)


def add_project(service: Deployment, texts: list[str]) -> str:
    """Ann has answered one task, which is frozen. Bo speaks in the last row, which has the highest IDs."""
    root = service.project("Pets", {"ann": "annotator"})
    rows = [{"id": f"row {number}", "text": text, "group": "Ada", "note": text} for number, text in enumerate(texts)]
    service.load(root, [*rows, {"id": "last", "text": "Bo's zebrafish", "group": "Bo"}])
    service.answer(root, "ann", "cat")
    service.freeze(root)
    return root


@contextlib.contextmanager
def serving(service: Deployment, url: str):
    """Starts a stopped server again, on PostgreSQL."""
    service.postgres, service.database = url, ["--database", url]
    with service.running:
        service.start()
        yield


def prepare(folder: Path, rows: int) -> Path:
    """The folders `data` and `backup` of a stopped server. Bo was erased after the backup."""
    with deployment(folder, "sqlite") as service:
        root = add_project(service, [f"A pet with the number {number}" for number in range(rows)])
        service.back_up("backup")
        service.erase(root, speaker="Bo")
    return folder


@pytest.fixture(scope="module")
def small(tmp_path_factory) -> Path:
    return prepare(tmp_path_factory.mktemp("small"), 30)


@pytest.fixture(scope="module")
def large(tmp_path_factory) -> Path:
    """Its rows fill several buffers, and take long enough for a kill to fall among them."""
    return prepare(tmp_path_factory.mktemp("large"), 2_000)


@pytest.fixture
def data(small, tmp_path) -> Path:
    return shutil.copytree(small / "data", tmp_path / "data")


@contextlib.contextmanager
def database_with(options: str):
    with postgres_database(migrated=False) as url:
        name = psql(url, "SELECT current_database()")
        cluster = os.environ["QUORUM_TEST_POSTGRES"]
        psql(cluster, f"DROP DATABASE {name}; CREATE DATABASE {name} TEMPLATE template0 {options}")
        yield url


@pytest.mark.slow
@pytest.mark.parametrize("options", [
    "", "LOCALE_PROVIDER icu ICU_LOCALE 'tr-TR' LOCALE 'C.utf8'"], ids=["plain locale", "Turkish locale"])
def test_awkward_texts_move_exactly(tmp_path, options):
    with database_with(options) as url, deployment(tmp_path, "sqlite") as service:
        root = add_project(service, AWKWARD_TEXTS)
        service.call("PATCH", root, {"guidelines": "".join(AWKWARD_TEXTS[:-1]).replace("\x07", "")[:110]})
        while service.answer(root, "ann", "dog"):
            pass
        service.freeze(root)
        service.erase(root, speaker="Bo")
        service.running.close()
        # The widest values of each type.
        sqlite(service.data, "UPDATE chunk SET confidence = 0.1 + 0.2, peak_dbfs = -5e-324, rms_dbfs = ?", -1.5e308)
        sqlite(service.data, "UPDATE project SET gold_secret = ?", -(2**63))
        sqlite(service.data, "UPDATE source SET licence = '', consent = ?", "\\\t🦊\n" * 100)
        # More than a batch of 4 MiB, in a column that exports do not repeat for every row.
        sqlite(service.data, "UPDATE source SET failure = ?", "\\\t🦊\n" * 650_000)
        sqlite(service.data, "UPDATE task SET item = ? WHERE id = 1", AWKWARD_TEXTS[3])
        copy = move_and_compare(service.data, url)
        assert {row["text"] for row in postgres_tables(url)["chunk"]} == set(AWKWARD_TEXTS)
        assert assert_same_exports(copy, service.data, url) == 2
        with serving(service, url):
            assert len(service.call("GET", f"{root}/task-search", q="日本語")["tasks"]) == 1
            assert_work_goes_on(service.client(), service.client("ann"), "/api/v1" + root, "cat")


@pytest.mark.slow
def test_answers_in_the_log_of_a_killed_server_move_too(tmp_path, blank_postgres):
    with deployment(tmp_path, "sqlite") as service:
        root = add_project(service, ["One", "Two", "Three"])
        token = service.call("POST", "/tokens", {"name": "nightly", "scopes": ["read"]})["token"]
        service.answer(root, "ann", "dog")
        service.kill()
        assert (service.data / "quorum.sqlite-wal").stat().st_size > 0
        move_and_compare(service.data, blank_postgres)
        assert psql(blank_postgres, "SELECT answer FROM annotation ORDER BY id").split() == ["cat", "dog"]
        with serving(service, blank_postgres):
            assert Client(service.visitor.base, token).call("GET", "/api/v1" + root)["name"] == "Pets"
            assert_work_goes_on(service.client(), service.client("ann"), "/api/v1" + root, "cat")


@pytest.mark.slow
def test_a_second_move_changes_nothing_and_says_so(data, blank_postgres):
    first = move(data, blank_postgres)
    moved = postgres_tables(blank_postgres)
    assert move(data, blank_postgres) == first | {"already_moved": True}
    assert "already" in quorum("database", "move", "--data", data, "--to", blank_postgres).stdout
    assert postgres_tables(blank_postgres) == moved


def test_the_outdated_sqlite_file_is_refused_once_postgresql_has_been_used(data, blank_postgres, tmp_path):
    move(data, blank_postgres)
    with Server(data, ["--database", blank_postgres]) as visitor:
        visitor.log_in("lead").call("POST", "/api/v1/projects", {"name": "New", "kind": "rating", "policy": "1/1"})
    for command in (["backup", "--out", tmp_path / "late"], ["erase", "--user", "ann", "--yes"], ["serve", "--port=0"]):
        assert "PostgreSQL" in quorum(*command, "--data", data, code=2).stderr
    assert "PostgreSQL" in quorum("project", "list", "--data", data, code=2).stderr
    quorum("database", "move", "--data", data, "--to", blank_postgres, code=2)
    assert psql(blank_postgres, "SELECT name FROM project ORDER BY id").split() == ["Pets", "New"]


def test_a_backup_moves_with_what_was_revoked_since(tmp_path, blank_postgres):
    with deployment(tmp_path, "sqlite") as service:
        root = add_project(service, ["One", "Two", "Three"])
        service.upload(root, b"Cy's okapi grazes in the forest.", "cy.txt", group="Cy")
        service.upload(root, b"Di's tapir swims in the river.", "di.txt", group="Di")
        tokens = [service.call("POST", "/tokens", {"name": name, "scopes": ["read"]}) for name in ("kept", "revoked")]
        backup = service.back_up("backup")
        for speaker in ("Bo", "Cy"):
            service.erase(root, speaker=speaker)
        service.call("DELETE", f"/tokens/{tokens[1]['id']}")
        service.load(root, [{"id": "lost", "text": "It came after the backup."}], "lost.jsonl")
        [lost] = service.call("GET", f"{root}/task-search", q="after the backup")["tasks"]
        service.running.close()
        old, service.data = service.data.rename(tmp_path / "old"), tmp_path / "new"
        sources = [contents(folder) for folder in (backup, old)]

        refusal = quorum("database", "move", "--from", backup, "--data", service.data, "--to", blank_postgres, code=2)
        assert "--without-revocations" in refusal.stderr and not table_names(blank_postgres)
        assert move(service.data, blank_postgres, "--from", backup, "--old-data", old)["revoked"]
        assert contents(backup) == sources[0]
        assert contents(old) == sources[1]
        assert not list(service.data.glob("quorum.sqlite*"))

        service.tokens.clear()
        with serving(service, blank_postgres):
            assert not files_below(service.data, "*.sqlite*")
            assert not service.places_with("zebrafish|okapi")
            assert service.files_with("tapir") and "0 missing" in service.quorum("media", "verify")
            kept, revoked = (Client(service.visitor.base, token["token"]) for token in tokens)
            assert kept.call("GET", "/api/v1" + root)["name"] == "Pets"
            with pytest.raises(AssertionError, match=": 401 "):
                revoked.call("GET", "/api/v1" + root)
            assert_work_goes_on(service.client(), service.client("ann"), "/api/v1" + root, "cat")
            added = service.call("GET", f"{root}/task-search", q="quagga")["tasks"]
            assert min(task["number"] for task in added) > lost["number"]


def test_a_backup_moves_as_it_is_without_the_revocations(large, tmp_path, blank_postgres):
    options = ["--from", large / "backup", "--old-data", tmp_path, "--without-revocations"]
    move(tmp_path / "new", blank_postgres, *options)
    quorum("restore", "--data", tmp_path / "restored", *options)
    assert_equal_tables(postgres_tables(blank_postgres), sqlite_tables(tmp_path / "restored"))


def has_tables(database: PostgreSQL) -> bool:
    return database.execute("SELECT 1 FROM pg_tables WHERE schemaname = current_schema") is not None


def kill_when(condition, command: list, scratch: Path) -> bool:
    """Returns whether it was still running. `condition` gets the seconds since its start."""
    start, environment = time.monotonic(), os.environ | {"TMPDIR": str(scratch)}
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, env=environment) as process:
        while process.poll() is None and not condition(time.monotonic() - start):
            time.sleep(0.005)
        process.kill()
    assert process.returncode in (0, -signal.SIGKILL)
    return process.returncode != 0


@pytest.mark.slow
@pytest.mark.parametrize("source", ["folder", "backup"])
def test_a_move_that_is_killed_can_be_repeated(large, tmp_path, source):
    """It is killed after shares of its usual time, and as soon as others can see its tables."""
    data = shutil.copytree(large / "data", tmp_path / "data")
    before, scratch = contents(data), tmp_path / "scratch"
    scratch.mkdir()

    def command(url: str) -> list:
        shutil.rmtree(tmp_path / "new", ignore_errors=True)
        backup = ["--from", large / "backup", "--old-data", data, "--data", tmp_path / "new"]
        return [quorum_binary(), "database", "move", "--to", url, *(backup if source == "backup" else ["--data", data])]

    with postgres_database(migrated=False) as url:
        start = time.monotonic()
        assert not kill_when(lambda _: False, command(url), scratch)
        seconds, expected = time.monotonic() - start, postgres_tables(url)
    # Applying the log again takes place at another time.
    timed = {"audit_event", "audit_head", "erasure", "revocation"} if source == "backup" else set()
    assert len(expected["task"]) == 2_000
    kills = 0
    for share in [*quick_or_whole([0.3, 0.7], [step / 12 for step in range(1, 12)]), None]:
        with postgres_database(migrated=False) as url, contextlib.closing(PostgreSQL(url)) as target:
            arguments = command(url)
            kills += kill_when(
                lambda elapsed, target=target, share=share: elapsed > share * seconds if share else has_tables(target),
                arguments, scratch)
            assert contents(data) == before
            if left := postgres_tables(url):
                assert_equal_tables(left, expected, but=timed)
            assert not kill_when(lambda _: False, arguments, scratch)
            assert_equal_tables(postgres_tables(url), expected, but=timed)
            if source == "backup":
                quorum("audit", "verify", "--data", tmp_path / "new", "--database", url)
            # The restored folder keeps one until its server starts.
            copies = {path.parent for path in files_below(tmp_path, "*.sqlite*")} - {data, tmp_path / "new/tmp"}
            assert not copies, "the killed move has left a copy of the database"
    assert kills > 0


def assert_refused(data: Path, url: str, *words: str) -> None:
    tables = postgres_tables(url)
    done = quorum("database", "move", "--data", data, "--to", url, code=2)
    assert all(word in done.stderr for word in words), done.stderr
    assert postgres_tables(url) == tables


def test_a_running_server_or_worker_is_refused(data, blank_postgres):
    with Server(data):
        assert_refused(data, blank_postgres, "server")
    sqlite(data, "DELETE FROM worker")
    with Worker(data, []):
        wait_for(lambda: sqlite(data, "SELECT 1 FROM worker"), "the worker")
        assert_refused(data, blank_postgres, "worker")
    move(data, blank_postgres)


def test_a_target_with_data_is_refused(data, tmp_path):
    (tmp_path / "other").mkdir()
    with deployment(tmp_path / "other", "postgres") as other:
        other.project("Theirs")
        other.running.close()
        assert_refused(data, other.postgres, "empty")


def test_a_target_with_foreign_tables_is_refused(data, blank_postgres):
    psql(blank_postgres, "CREATE TABLE invoice (total INTEGER)")
    assert_refused(data, blank_postgres, "invoice")


@pytest.mark.parametrize("encoding", ["LATIN1", "SQL_ASCII"])
def test_a_target_that_is_not_utf8_is_refused(data, encoding):
    with database_with(f"ENCODING '{encoding}'") as url:
        assert_refused(data, url, "UTF")


@pytest.mark.slow
@pytest.mark.parametrize("change", [
    "UPDATE audit_event SET detail = 'nothing' WHERE sequence = 3",
    "DELETE FROM audit_event WHERE sequence = (SELECT MAX(sequence) FROM audit_event)",
], ids=["changed", "shortened"])
def test_a_modified_audit_log_is_refused(data, blank_postgres, change):
    sqlite(data, change)
    assert_refused(data, blank_postgres, "audit")
