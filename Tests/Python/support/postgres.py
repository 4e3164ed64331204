"""Databases on the PostgreSQL cluster of the test run."""

import contextlib
import functools
import os
import subprocess
import tempfile
import uuid
from pathlib import Path

import pytest

from support.server import UNCLAIM, Server


@contextlib.contextmanager
def postgres_database(migrated: bool = True):
    """The URL of a new database without data. Its tables come from a template, which is quicker than migrating."""
    if not os.environ.get("QUORUM_TEST_POSTGRES"):
        pytest.skip("scripts/test.sh starts PostgreSQL and names it in QUORUM_TEST_POSTGRES")
    name = _create(_template() if migrated else "template1")
    yield _url(name)
    _run("postgres", f"DROP DATABASE {name} WITH (FORCE)")


@functools.cache
def _template() -> str:
    """It is deleted with the cluster."""
    name = _create("template1")
    with tempfile.TemporaryDirectory() as folder, Server(Path(folder, "data"), ["--database", _url(name)]):
        pass
    _run(name, UNCLAIM)
    return name


def _create(template: str) -> str:
    name = "quorum_" + uuid.uuid4().hex
    _run("postgres", f"CREATE DATABASE {name} TEMPLATE {template} STRATEGY file_copy")
    return name


def _url(name: str) -> str:
    return os.environ["QUORUM_TEST_POSTGRES"].replace("///postgres?", f"///{name}?")


def _run(name: str, sql: str) -> None:
    subprocess.run(["psql", _url(name), "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "-c", sql], check=True)
