"""What the Dockerfile, the compose file and the systemd unit say is tried out, as far as it goes without Docker."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import urllib.request
import venv
from pathlib import Path
from urllib.parse import quote, urlsplit

import pytest
import yaml

from support.adversity import OwnPostgres
from support.program import REPOSITORY, quorum_binary
from support.publish import LoopbackService, Response
from support.recordings import recording
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, set_up_token, wait_for
from support.storage import free_ports

DOCKERFILE = (REPOSITORY / "Dockerfile").read_text()
IMAGE_VARIABLES = dict(
    pair.split("=", 1) for pair in shlex.split(re.search(r"^ENV (.*)", DOCKERFILE.replace("\\\n", ""), re.M)[1]))
COMPOSE = yaml.safe_load((REPOSITORY / "compose.yaml").read_text())
UNIT = REPOSITORY / "deploy" / "quorum.service"


def test_hadolint_finds_nothing():
    hadolint = Path(sys.executable).with_name("hadolint")
    done = subprocess.run([hadolint, REPOSITORY / "Dockerfile"], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (0, "")


def test_systemd_takes_the_unit(tmp_path):
    if not shutil.which("systemd-analyze"):
        pytest.skip("systemd-analyze is part of Debian's package systemd")
    unit = tmp_path / UNIT.name
    unit.write_text(UNIT.read_text().replace("/usr/local/bin/quorum", quorum_binary()))
    done = subprocess.run(
        ["systemd-analyze", "verify", "--man=no", unit], capture_output=True, text=True, check=False)
    own = [line for line in done.stderr.splitlines() if UNIT.name in line]
    assert own == []


def test_the_unit_allows_gpus_and_no_other_devices():
    settings = re.findall(r"^\w+=.*", UNIT.read_text(), re.MULTILINE)
    assert {"DevicePolicy=closed", "DeviceAllow=char-nvidia* rw"} <= set(settings)
    assert not any(setting.startswith("PrivateDevices=") for setting in settings)


def test_compose_builds_the_image_once_and_never_pulls_it():
    users = {name: service for name, service in COMPOSE["services"].items() if service["image"] == "quorum"}
    assert [name for name, service in users.items() if "build" in service] == ["server"]
    assert [service["pull_policy"] for service in users.values()] == ["never", "never"]
    assert "server" in users["worker"]["depends_on"]


def test_compose_waits_for_the_database_that_listens_on_the_network():
    assert "--host=127.0.0.1" in COMPOSE["services"]["database"]["healthcheck"]["test"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", ["server", "worker"])
def test_containers_can_spill_to_disk(name):
    service = COMPOSE["services"][name]
    assert service["environment"]["TMPDIR"] == "/var/tmp" and "/var/tmp" in service["volumes"]


def test_health_checks_bypass_a_proxy(monkeypatch):
    with LoopbackService(lambda _: Response()) as server, LoopbackService(lambda _: Response(status=502)) as proxy:
        monkeypatch.setenv("http_proxy", proxy.url)
        monkeypatch.setenv("no_proxy", "storage")
        assert is_healthy(urlsplit(server.url).port)
    assert COMPOSE["services"]["storage"]["environment"]["http_proxy"] == ""


@pytest.mark.slow
@pytest.mark.parametrize("variables, command", [
    (IMAGE_VARIABLES, "docker build --build-arg EXTRA=models --tag quorum ."),
    (COMPOSE["services"]["worker"]["environment"], "QUORUM_EXTRA=models docker compose up --build --detach"),
])
def test_a_container_without_models_says_how_to_build_one_with_them(tmp_path, monkeypatch, variables, command):
    assert "\nARG EXTRA=" in DOCKERFILE
    assert COMPOSE["services"]["server"]["build"]["args"] == {"EXTRA": "${QUORUM_EXTRA:-}"}
    venv.create(tmp_path / "bare", symlinks=True)
    monkeypatch.setenv("QUORUM_PYTHON", str(tmp_path / "bare/bin/python"))
    monkeypatch.setenv("QUORUM_INSTALL_COMMAND", variables["QUORUM_INSTALL_COMMAND"])
    monkeypatch.setenv("QUORUM_CACHE", str(tmp_path / "cache"))
    measure = [quorum_binary(), "measure", REPOSITORY / "examples/reviews.csv", "--embed", "team/model"]
    done = subprocess.run(measure, capture_output=True, text=True, check=False)
    assert command in " ".join(done.stderr.split()) and "pip install" not in done.stderr


def test_the_image_gets_its_extra_from_the_wheel_and_refuses_an_unknown_one():
    """`echo` stands in for pip."""
    install = [REPOSITORY / "packaging/install-extra.sh", "echo", "a.whl"]
    torch, extra = subprocess.check_output([*install, "training"], text=True).splitlines()
    assert "torch==" in torch and extra.endswith("--constraint Tests/requirements.txt a.whl[training]")
    assert subprocess.run([*install, "model"], capture_output=True, check=False).returncode == 1


@pytest.mark.slow
def test_what_compose_starts_works_together(postgres, tmp_path):
    """The commands of all but the database with their environment; the worker cuts what the server takes."""
    [port] = free_ports(1)
    storage, endpoint = start_storage(tmp_path / "storage")
    changes = {
        "QUORUM_DATA": str(tmp_path / "data"), "QUORUM_HOST": "127.0.0.1", "QUORUM_PORT": str(port),
        "QUORUM_DATABASE": postgres, "AWS_ENDPOINT_URL": endpoint,
        "AWS_SECRET_ACCESS_KEY": PASSWORD,
    }
    running = [start(service, changes) for service in ("server", "worker")]
    try:
        base = f"http://127.0.0.1:{port}"
        wait_for(lambda: is_healthy(port), "the health check of the image")
        account = {"token": set_up_token(tmp_path / "data"), "name": "lead", "password": PASSWORD}
        lead = Client(base, Client(base).call("POST", "/api/v1/setup", account)["token"])
        project = lead.call("POST", "/api/v1/projects", {"name": "P", "kind": "transcription", "policy": "1/1"})
        root = f"/api/v1/projects/{project['id']}/sources"
        lead.call("POST", f"{root}?filename=a.wav", recording(["digits/3"], 3), "application/octet-stream")
        wait_for(lambda: lead.call("GET", root)["sources"][0]["state"] == "ready", "the worker to cut it")
        assert not any((tmp_path / "data" / "blobs").iterdir())
        with urllib.request.urlopen(base + "/login", timeout=PATIENCE_SECONDS) as page:
            assert b"Quorum" in page.read()
    finally:
        for process in running:
            process.terminate()
        codes = [process.wait(timeout=PATIENCE_SECONDS) for process in running]
        storage.kill()
        storage.wait(timeout=PATIENCE_SECONDS)
    assert codes == [0, 0]


@pytest.mark.slow
def test_any_password_of_the_database_will_do(tmp_path):
    """Compose puts it where libpq reads it; the server's own processes get it too."""
    password = "a/b@c%2F:d?e#f 'g\" h&i=j"
    told = {name: value.replace("${QUORUM_DB_PASSWORD:?choose one}", password)
            for name, value in COMPOSE["services"]["server"]["environment"].items()
            if name == "QUORUM_DATABASE" or "QUORUM_DB_PASSWORD" in value}
    with OwnPostgres() as database:
        in_quotes = "'" + password.replace("'", "''") + "'"
        for statement in ("CREATE DATABASE quorum", f"ALTER ROLE quorum PASSWORD {in_quotes}"):
            subprocess.run(["psql", database.url, "--quiet", f"--command={statement}"], check=True)
        folder = Path(database.environment["postgres_folder"])
        (folder / "data" / "pg_hba.conf").write_text("local all all scram-sha-256\n")
        database.halt()
        database.run()
        told["QUORUM_DATABASE"] = told["QUORUM_DATABASE"].replace("@database/", f"@{quote(str(folder), safe='')}/")
        with Server(tmp_path / "data", environment=told) as visitor:
            account = {"token": set_up_token(tmp_path / "data"), "name": "lead", "password": PASSWORD}
            lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
            mood = {"name": "Mood", "kind": "classification", "labels": ["good", "bad"], "policy": "1/1"}
            address = f"/api/v1/projects/{lead.call('POST', '/api/v1/projects', mood)['id']}/imports?filename=a.csv"
            assert lead.call("POST", address, b"id,text\n1,Hello\n", "application/octet-stream")["items"] == 1


def start_storage(folder: Path) -> tuple[subprocess.Popen, str]:
    """The storage of the compose file, elsewhere; and its address, once it takes files."""
    described = COMPOSE["services"]["storage"]
    own = described["environment"]
    given = COMPOSE["services"]["server"]["environment"]
    assert all(own[name] == given[name] for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"))
    assert given["AWS_ENDPOINT_URL"] == "http://storage:8333"
    folder.mkdir()
    places = {"-dir": folder, "-ip": "127.0.0.1", "-ip.bind": "127.0.0.1"}
    command = [f"{name}={places[name]}" if (name := word.partition("=")[0]) in places else word
               for word in described["command"]]
    parts = ["master.port", "master.port.grpc", "volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc",
             "admin.port", "admin.port.grpc", "s3.port.grpc", "s3.port"]
    ports = dict(zip(parts, free_ports(len(parts)), strict=True))
    command += [f"-{part}={port}" for part, port in ports.items()] + ["-s3.port.iceberg=0", "-s3.port.lance=0"]
    weed = Path(sys.executable).with_name("weed")
    with open(folder / "log", "wb") as log:
        process = subprocess.Popen(
            [weed, *command], env=os.environ | own | {"AWS_SECRET_ACCESS_KEY": PASSWORD}, stdout=log, stderr=log,
            cwd=folder)
    wait_for(lambda: answers(f"http://127.0.0.1:{ports['s3.port']}/healthz"), "the storage's health check")
    return process, f"http://127.0.0.1:{ports['s3.port']}"


def answers(address: str) -> bool:
    try:
        with urllib.request.urlopen(address, timeout=5):
            return True
    except OSError:
        return False


def start(service: str, changes: dict[str, str]) -> subprocess.Popen:
    """A service of the compose file, with what a test has to put elsewhere."""
    described = COMPOSE["services"][service]
    own = described["environment"]
    assert set(changes) <= set(IMAGE_VARIABLES) | set(own)
    environment = {key: value for key, value in os.environ.items() if not key.startswith("QUORUM_")}
    environment |= IMAGE_VARIABLES | own | changes
    assert re.search(r'^ENTRYPOINT \["/usr/local/bin/quorum"\]$', DOCKERFILE, re.MULTILINE)
    return subprocess.Popen([quorum_binary(), *described["command"]], env=environment, cwd=REPOSITORY)


def is_healthy(port: int) -> bool:
    words = re.search(r"HEALTHCHECK.*?CMD (\[.*?\])", DOCKERFILE, re.DOTALL).group(1)
    command = [word.replace(":8080/", f":{port}/") for word in yaml.safe_load(words)]
    return subprocess.run(command, capture_output=True, check=False).returncode == 0


@pytest.mark.parametrize("address", [
    "host=127.0.0.1 port=1 user=u password=geheim", "postgres//u:geheim@127.0.0.1/x", "postgres://u:geheim@[bad/x",
    "postgres://u:geheim%zz@127.0.0.1/x", "postgres://u:x@geheim@127.0.0.1:1/x", "postgres://u:geheim/x@127.0.0.1:1/x",
    "postgres://u:x@127.0.0.1:1/x?password=geheim", "postgres://u:geheim@127.0.0.1:1/x",
])
def test_no_address_of_a_database_shows_its_password(tmp_path, address):
    command = [quorum_binary(), "serve", "--data", str(tmp_path / "data"), "--port", "0", "--database", address]
    shown = subprocess.run(
        [*command, "--print-config"], capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS)
    refused = subprocess.run(command, capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS)
    assert refused.returncode != 0 and refused.stderr
    for done in (shown, refused):
        assert "geheim" not in done.stdout + done.stderr
