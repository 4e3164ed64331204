"""What was erased and revoked after a backup is taken away from whatever is restored of it."""

import contextlib
import json
import os
import pty
import shutil
import sqlite3
import subprocess
from pathlib import Path

import pytest

from support.program import quorum_binary
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, set_up_token, wait_for
from support.site import Site

PEOPLE = ["ada", "ben", "cleo", "dan"]


def quorum(*arguments: str, code: int = 0, **options) -> subprocess.CompletedProcess:
    done = subprocess.run(
        [quorum_binary(), *map(str, arguments)], capture_output=True, text=True, timeout=120, check=False, **options)
    assert done.returncode == code, done.stdout + done.stderr
    return done


def open_site(visitor: Client, data: Path) -> Site:
    account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
    return Site(visitor, Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"]), data)


def status(call) -> int:
    """Of an answer that refuses."""
    with pytest.raises(AssertionError) as refusal:
        call()
    return int(str(refusal.value).split(": ")[1].split()[0])


@pytest.fixture(scope="module")
def service(tmp_path_factory):
    """(data folder, its backup, secrets that were good then, what went since)."""
    folder = tmp_path_factory.mktemp("erased")
    data, backup = folder / "data", folder / "backup"
    with Server(data) as visitor:
        site = open_site(visitor, data)
        for name in PEOPLE:
            site.add_annotator(name)
        project = site.create_project("Calls", policy="1/1")
        root = f"/api/v1/projects/{project['id']}"
        for number, name in enumerate(["Ada Lovelace.wav", "Ben.wav"]):
            site.upload_speech(project, name, seed=number)
        rows = "id,text,group\n1,Said by Eve Adams,Eve\n2,Said by Eve Adams too,Eve\n3,Said by Finn,Finn\n"
        texts = site.create_project("Texts", kind="classification", labels=["x", "y"], policy="1/1")
        site.lead.call("POST", f"/api/v1/projects/{texts['id']}/imports?filename=rows.csv", rows.encode(), "text/csv")
        token = site.lead.call("POST", "/api/v1/tokens", {"name": "ci", "scopes": ["read"], "days": 9})
        invitation = site.lead.call("POST", f"{root}/invitations", {"role": "annotator"})
        session = visitor.log_in("dan")
        quorum("backup", "--data", data, "--out", backup)

        users = {user["name"]: user["id"] for user in site.lead.call("GET", "/api/v1/users")}
        site.lead.call("POST", f"{root}/erasures", {"speaker": "Ada Lovelace.wav", "confirm": True})
        site.lead.call("POST", f"/api/v1/projects/{texts['id']}/erasures", {"speaker": "Eve", "confirm": True})
        site.lead.call("DELETE", f"{root}/members/{users['dan']}")
        site.lead.call("DELETE", f"/api/v1/tokens/{token['id']}")
        site.lead.call("DELETE", f"{root}/invitations/{invitation['id']}")
        quorum("erase", "--data", data, "--user", "ada", "--yes")
        quorum("user", "disable", "--data", data, "--user", "ben")
        quorum("user", "reset", "--data", data, "--user", "cleo", "--keep-access")
    return data, backup, {"token": token["token"], "session": session.token}


def traces(data: Path) -> list[Path]:
    """Files in which somebody who was erased is named."""
    return [path for path in data.rglob("*") if path.is_file()
            if any(name in path.read_bytes() for name in (b"Lovelace", b"Eve Adams"))]


def check(restored: Path, secrets: dict[str, str]) -> None:
    """Nothing of what went is there, the rest is."""
    assert traces(restored) == []
    with Server(restored) as visitor:
        for name in ("ada", "ben", "cleo"):
            assert status(lambda name=name: visitor.log_in(name)) == 401
        for secret in secrets.values():
            assert status(lambda secret=secret: Client(visitor.base, secret).call("GET", "/api/v1/projects")) == 401
        lead = visitor.log_in("lead")
        projects = {project["name"]: f"/api/v1/projects/{project['id']}"
                    for project in lead.call("GET", "/api/v1/projects")["projects"]}
        root = projects["Calls"]
        assert [source["filename"] for source in lead.call("GET", f"{root}/sources")["sources"]] == ["Ben.wav"]
        assert len(lead.call("GET", f"{projects['Texts']}/tasks")["tasks"]) == 1
        members = {member["name"] for member in lead.call("GET", f"{root}/members")["members"]}
        assert members >= {"ben", "cleo"} and not members & {"ada", "dan"}
        assert lead.call("GET", f"{root}/invitations")["invitations"] == []
        visitor.log_in("dan")
        events = lead.call("GET", "/api/v1/audit?limit=50")["events"]
        assert "revocations.applied" in [event["action"] for event in events]
        assert lead.call("GET", "/api/v1/audit/verification")["is_intact"]
    quorum("media", "verify", "--data", restored)


def test_what_went_since_the_backup_goes_again(service, tmp_path):
    data, backup, secrets = service
    restored = tmp_path / "restored"
    done = json.loads(quorum("restore", "--from", backup, "--data", restored, "--json").stdout)
    assert done["revoked"] == {
        "source": 1, "chunks": 1, "account": 1, "access": 1, "password": 1, "member": 1, "token": 1, "invitation": 1,
        "session": 1}
    check(restored, secrets)
    # The restored folder has the list too: the same backup is restored once more, of it.
    again = tmp_path / "again"
    said = quorum("restore", "--from", backup, "--data", again, "--old-data", restored).stdout
    assert "Erased or revoked again" in said and "files: 1" in said
    check(again, secrets)


@pytest.mark.slow
def test_names_are_neither_in_the_list_nor_left_in_the_service(service):
    data, backup, _ = service
    assert traces(backup) and traces(data) == []
    entries = [path for path in (data / "revocations").iterdir() if path.name != "README.txt"]
    assert len(entries) >= 8
    for path in entries:
        words = path.read_text().split()
        assert words[0] == "quorum.revocation/1"
        known = "until source speaker chunks account access password member token invitation session".split()
        assert all(word in known or word.lstrip("@~").replace("-", "").isdigit() for word in words[1:]), words


def test_a_lost_list_is_asked_for(service, tmp_path):
    data, backup, secrets = service
    # As where the disk with the data folder is gone, or the folder was moved aside.
    description = json.loads((backup / "backup.json").read_text())
    copy = shutil.copytree(backup, tmp_path / "backup")
    (copy / "backup.json").write_text(json.dumps(description | {"original": str(tmp_path / "gone")}))
    restored = tmp_path / "restored"
    refused = quorum("restore", "--from", copy, "--data", restored, code=2)
    assert "--old-data" in refused.stderr and "--without-revocations" in refused.stderr
    assert not restored.exists()
    assert ask(copy, restored, "n") == 2 and not restored.exists()
    assert ask(copy, restored, "y") == 0
    quorum("restore", "--from", copy, "--data", tmp_path / "without", "--without-revocations")
    with Server(tmp_path / "without") as visitor:
        visitor.log_in("ada")
        assert status(lambda: Client(visitor.base, secrets["session"]).call("GET", "/api/v1/projects")) == 401
    # It turns up later.
    shutil.copytree(data / "revocations", tmp_path / "without" / "revocations", dirs_exist_ok=True)
    with Server(tmp_path / "without"):
        wait_for(lambda: not list((tmp_path / "without" / "media").glob("1/1-1/*")), "the erased files to be removed")
    check(tmp_path / "without", secrets)
    # The list alone will do, as somebody may have copied it elsewhere.
    shutil.copytree(data / "revocations", tmp_path / "list" / "revocations")
    quorum("restore", "--from", copy, "--data", tmp_path / "with", "--old-data", tmp_path / "list")
    check(tmp_path / "with", secrets)
    # Older versions kept no list, and noted no folder.
    del description["original"]
    (copy / "backup.json").write_text(json.dumps(description))
    assert "warning: " in quorum("restore", "--from", copy, "--data", tmp_path / "old").stderr


def ask(backup: Path, restored: Path, answer: str) -> int:
    """Restores at a terminal, where somebody answers."""
    leader, terminal = pty.openpty()
    process = subprocess.Popen(
        [quorum_binary(), "restore", "--from", str(backup), "--data", str(restored)], stdin=terminal, stdout=terminal,
        stderr=terminal)
    os.close(terminal)
    said = b""
    while b"[y/N]" not in said:
        said += os.read(leader, 1000)
    os.write(leader, answer.encode() + b"\n")
    code = process.wait(timeout=PATIENCE_SECONDS)
    os.close(leader)
    return code


@pytest.mark.slow
def test_an_erasure_that_was_told_is_in_the_list(tmp_path):
    data, backup = tmp_path / "data", tmp_path / "backup"
    server = Server(data)
    with server as visitor:
        site = open_site(visitor, data)
        project = site.create_project("Calls")
        root = f"/api/v1/projects/{project['id']}"
        for number, name in enumerate(["Ada", "Ben"]):
            site.upload_speech(project, name, seed=number)
        quorum("backup", "--data", data, "--out", backup)
        site.lead.call("POST", f"{root}/erasures", {"speaker": "Ada", "confirm": True})
        # The next cannot be listed, and the server says so.
        os.rename(data / "revocations", data / "aside")
        (data / "revocations").write_text("in the way")
        with pytest.raises(AssertionError, match="503 .*The change was applied"):
            site.lead.call("POST", f"{root}/erasures", {"speaker": "Ben", "confirm": True})
        server.process.kill()
        server.process.wait()
    (data / "revocations").unlink()
    os.rename(data / "aside", data / "revocations")
    quorum("restore", "--from", backup, "--data", tmp_path / "first")
    with Server(tmp_path / "first") as visitor:
        sources = visitor.log_in("lead").call("GET", f"{root}/sources")["sources"]
        assert [source["filename"] for source in sources] == ["Ben"]
    with Server(data):
        pass
    quorum("restore", "--from", backup, "--data", tmp_path / "second")
    with Server(tmp_path / "second") as visitor:
        assert visitor.log_in("lead").call("GET", f"{root}/sources")["sources"] == []


@pytest.mark.slow
def test_files_in_a_storage_have_their_list_there(storage, tmp_path):
    """The backup is of the database alone, which names a recording that is gone."""
    data, backup, restored = tmp_path / "data", tmp_path / "backup", tmp_path / "restored"
    environment = os.environ | storage.environment
    with Server(data, ["--media", "s3://quorum/restored"], storage.environment) as visitor:
        site = open_site(visitor, data)
        project = site.create_project("Calls")
        for number, name in enumerate(["Ada", "Ben"]):
            site.upload_speech(project, name, seed=number)
        quorum("backup", "--data", data, "--out", backup, env=environment)
        site.lead.call("POST", f"/api/v1/projects/{project['id']}/erasures", {"speaker": "Ada", "confirm": True})
    shutil.rmtree(data)
    done = json.loads(quorum("restore", "--from", backup, "--data", restored, "--json", env=environment).stdout)
    assert done["revoked"] == {"source": 1, "session": 1}
    with contextlib.closing(sqlite3.connect(restored / "quorum.sqlite")) as database:
        assert database.execute("SELECT filename FROM source").fetchall() == [("Ben",)]


@pytest.mark.slow
def test_a_server_finds_a_restored_postgres(tmp_path, postgres):
    data, dump = tmp_path / "data", tmp_path / "dump.sql"
    options = ["--database", postgres]
    with Server(data, options) as visitor:
        site = open_site(visitor, data)
        site.add_annotator("ada")
        project = site.create_project("Calls")
        root = f"/api/v1/projects/{project['id']}"
        for number, name in enumerate(["Ada", "Ben"]):
            site.upload_speech(project, name, seed=number)
        with open(dump, "w") as out:
            subprocess.run(
                ["pg_dump", "--clean", "--if-exists", postgres], stdout=out, check=True, timeout=PATIENCE_SECONDS)
        site.lead.call("POST", f"{root}/erasures", {"speaker": "Ada", "confirm": True})
        quorum("erase", "--data", data, *options, "--user", "ada", "--yes")
    psql = ["psql", postgres, "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", f"--file={dump}"]
    subprocess.run(psql, check=True, timeout=PATIENCE_SECONDS, stdout=subprocess.DEVNULL)
    for start in range(2):
        with Server(data, options) as visitor:
            lead = visitor.log_in("lead")
            assert [source["filename"] for source in lead.call("GET", f"{root}/sources")["sources"]] == ["Ben"]
            assert status(lambda visitor=visitor: visitor.log_in("ada")) == 401
            events = [event["action"] for event in lead.call("GET", "/api/v1/audit?limit=50")["events"]]
            assert events.count("revocations.applied") == 1
        log = (tmp_path / "data.log").read_text()
        assert ("The database is older than the revocation log" in log) == (start == 0)
