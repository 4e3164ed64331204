"""Stored files that have changed or cannot be written, and a database that cannot hold all letters."""

import base64
import json
import subprocess

import pytest

from support.adversity import SmallDisk
from support.cuts import bursts
from support.erasure import deployment
from support.form_imports import lines, zipped
from support.pictures import encoded, scene
from support.postgres import postgres_database
from support.server import Server

pytestmark = pytest.mark.both_databases


@pytest.fixture(params=["sqlite", "postgres"])
def service(request, tmp_path):
    with deployment(tmp_path, request.param) as running:
        yield running


def picture_project(service) -> str:
    question = {"name": "pet", "kind": "classification", "labels": ["cat", "dog"]}
    form = {"fields": [{"name": "image", "type": "image"}], "questions": [question]}
    return service.project("Pictures", kind="form", labels=[], form=form)


def assert_found(service, version: str, file) -> None:
    key = str(file.relative_to(service.data))
    with pytest.raises(AssertionError, match=f"damaged: {key}"):
        service.quorum("media", "verify")
    service.quorum("media", "verify", "--quick")
    assert "has changed since it was stored" in service.export(version)["failure"]
    if not service.postgres:
        with pytest.raises(AssertionError, match=f"{key} has changed"):
            service.back_up("backup")
        service.quorum("backup", "--out", service.folder / "anyway", "--allow-damaged")


@pytest.mark.parametrize("arrival", ["upload", "import", "older release"])
def test_a_chunk_that_was_replaced_by_another(service, arrival):
    root = service.project("Talks", chunking={"min": 1, "max": 2.5, "pause": 0.3})
    if arrival == "import":
        (service.folder / "talk.wav").write_bytes(bursts(2))
        service.quorum("import", service.folder / "talk.wav", "--project", "Talks")
    else:
        service.upload(root, bursts(2), "talk.wav")
    if arrival == "older release":
        service.sql("UPDATE chunk SET media_sha256 = NULL")
        assert "2 chunks have no recorded hash" in service.quorum("media", "verify")
        service.quorum("media", "verify", "--record")
    assert json.loads(service.quorum("media", "verify", "--json"))["unrecorded"] == 0
    service.call("POST", f"{root}/task-actions", {"action": "label", "label": "cat", "filter": {}})
    first, second = service.data.glob("media/**/*.flac")
    first.write_bytes(second.read_bytes())
    assert_found(service, service.freeze(root), first)


@pytest.mark.slow
def test_a_picture_with_one_other_byte(service):
    root = picture_project(service)
    service.call("POST", f"{root}/imports", zipped({"one.png": encoded(scene(1))}), filename="set.zip")
    service.answer(root, "lead", {"pet": "cat"})
    [file] = service.data.glob("blobs/*/*")
    file.write_bytes(file.read_bytes()[:-1] + b"!")
    assert_found(service, service.freeze(root), file)


@pytest.mark.slow
def test_an_import_that_fills_the_disk_gets_507(tmp_path):
    picture = encoded(scene(1)) + bytes(9_000_000)
    table = lines({"image": "data:image/png;base64," + base64.b64encode(picture).decode()}).encode()
    with SmallDisk(tmp_path / "disk", "20m") as disk, deployment(disk.place, "sqlite") as service:
        root = picture_project(service)
        # The upload fits, but not what is made of it.
        for name, content in {"rows.jsonl": table, "set.zip": zipped({"one.png": picture + bytes(3_000_000)})}.items():
            with pytest.raises(AssertionError, match=": 507 "):
                service.call("POST", f"{root}/imports", content, filename=name)


@pytest.mark.slow
def test_the_server_warns_of_a_database_that_is_not_utf8(tmp_path):
    with postgres_database(migrated=False) as url:
        psql = ["psql", url, "--no-psqlrc", "-Atc"]
        name = subprocess.check_output([*psql, "SELECT current_database()"], text=True).strip()
        create = f"CREATE DATABASE {name}_ascii ENCODING 'SQL_ASCII' LOCALE 'C' TEMPLATE template0"
        subprocess.run([*psql, create], check=True)
        with Server(tmp_path / "data", ["--database", url.replace(name, f"{name}_ascii")]):
            log = (tmp_path / "data.log").read_text()
        subprocess.run([*psql, f"DROP DATABASE {name}_ascii WITH (FORCE)"], check=True)
    assert "not UTF-8" in log and "createdb --encoding=UTF8" in log
