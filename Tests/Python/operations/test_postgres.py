"""A PostgreSQL behind a pooler, and one whose host says nothing any more."""

import os
import shutil
import socket
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from support.adversity import OwnPostgres
from support.program import quorum_binary
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, set_up_token, wait_for
from support.storage import free_ports


@pytest.fixture
def pooled(blank_postgres):
    """The URL of an empty database behind PgBouncer, which gives each transaction any of three sessions."""
    server = dict(option.split("=") for option in blank_postgres.partition("?")[2].split("&"))
    # Like PostgreSQL it refuses to run as root.
    user = "postgres" if os.getuid() == 0 else None
    with tempfile.TemporaryDirectory(prefix="quorum-pooler.") as name:
        folder = Path(name)
        (folder / "pgbouncer.ini").write_text("\n".join([
            "[databases]", f"* = host={server['host']} user={server['user']}",
            "[pgbouncer]", "listen_addr =", "listen_port = 6432", f"unix_socket_dir = {folder}",
            "auth_type = any", "pool_mode = transaction", "default_pool_size = 3"]))
        if user:
            shutil.chown(folder, user)
        with open(folder / "log", "wb") as log:
            process = subprocess.Popen(
                ["/usr/sbin/pgbouncer", folder / "pgbouncer.ini"], stdout=log, stderr=log, cwd="/", user=user,
                extra_groups=[] if user else None)
        try:
            wait_for((folder / ".s.PGSQL.6432").exists, "PgBouncer to start")
            yield blank_postgres.replace(server["host"], name) + "&port=6432"
        finally:
            process.terminate()
            process.wait(timeout=PATIENCE_SECONDS)


def test_people_label_through_a_pooler(pooled, tmp_path):
    """Statements are parsed in one session and run in another, in which others may stand under their names."""
    with Server(tmp_path / "data", ["--database", pooled]) as visitor:
        account = {"token": set_up_token(tmp_path / "data"), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        mood = {"name": "Mood", "kind": "classification", "labels": ["good", "bad"], "policy": "3/3"}
        root = f"/api/v1/projects/{lead.call('POST', '/api/v1/projects', mood)['id']}"
        rows = "text\n" + "".join(f"Review {number}\n" for number in range(20))
        lead.call("POST", f"{root}/imports?filename=a.csv", rows.encode(), "application/octet-stream")
        names = ["a", "b", "c"]
        for name in names:
            lead.call("POST", "/api/v1/users", {"name": name, "password": PASSWORD, "role": "annotator"})

        def label(name: str) -> int:
            person = visitor.log_in(name)
            count = 0
            while served := person.call("POST", f"{root}/assignments"):
                address = f"/api/v1/assignments/{served['assignment']['id']}/annotation"
                person.call("POST", address, {"answer": "good"})
                count += 1
            return count

        with ThreadPoolExecutor(len(names)) as people:
            assert list(people.map(label, names)) == [20, 20, 20]
        assert {task["state"] for task in lead.call("GET", f"{root}/tasks?limit=500")["tasks"]} == {"settled"}


def seconds_to_keepalive(port: int, at: int = 2) -> float | None:
    """The longest time until the system asks whether the other end of a connection to `port` is still there.

    `at` is the column of the port: 2 to look from the client's end, 1 from the server's.
    """
    timers = []
    for line in Path("/proc/net/tcp").read_text().splitlines()[1:]:
        fields = line.split()
        kind, _, due = fields[5].partition(":")
        if fields[at].endswith(f":{port:04X}") and kind == "02":
            timers.append(int(due, 16) / os.sysconf("SC_CLK_TCK"))
    return max(timers, default=None)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("options", "shortest", "longest"), [
    ("connect_timeout=2", 1, 10), ("connect_timeout=2&keepalives_idle=900", 800, 900)])
def test_a_silent_host_is_given_up(tmp_path, options, shortest, longest):
    """What the URL says counts."""

    def follows_the_url() -> bool:
        """A stall can make the right timers look wrong, but not the reverse, so one good attempt is enough."""
        with socket.create_server(("127.0.0.1", 0)) as silent:
            port = silent.getsockname()[1]
            command = [quorum_binary(), "serve", "--data", tmp_path / "data", "--port", "0", "--database",
                       f"postgresql://quorum@127.0.0.1:{port}/quorum?{options}"]
            begun = time.monotonic()
            process = subprocess.Popen(command, stderr=subprocess.PIPE, text=True)
            due = wait_for(lambda: seconds_to_keepalive(port) or process.poll(), "a connection")
            assert "PostgreSQL cannot be reached" in process.communicate(timeout=PATIENCE_SECONDS)[1]
            assert process.returncode != 0
            return shortest < due <= longest and time.monotonic() - begun < 8

    wait_for(follows_the_url, "the timers of the URL")


@pytest.mark.slow
def test_the_database_gives_up_a_silent_server(tmp_path):
    """Else the locks of a machine that lost its power would hold up all others."""
    [port] = free_ports(1)
    with OwnPostgres() as database:
        database.halt()
        database.environment["postgres_options"] = f"-c listen_addresses=127.0.0.1 -c port={port}"
        database.run()
        url = f"postgresql://quorum@127.0.0.1:{port}/postgres"
        with Server(tmp_path / "data", ["--database", url]):
            # A new connection has the system's timer until its first query, and none while data is in flight.
            wait_for(lambda: 0 < (seconds_to_keepalive(port, at=1) or 0) <= 10, "the database's short timers")
            assert wait_for(lambda: seconds_to_keepalive(port), "the server's keepalive timer") <= 10
