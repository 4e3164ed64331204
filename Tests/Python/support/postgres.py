"""Databases on the PostgreSQL cluster of the test run."""

import contextlib
import os
import subprocess
import uuid

import pytest


@contextlib.contextmanager
def postgres_database():
    server = os.environ.get("QUORUM_TEST_POSTGRES")
    if not server:
        pytest.skip("scripts/test.sh starts PostgreSQL and names it in QUORUM_TEST_POSTGRES")
    name = "quorum_" + uuid.uuid4().hex
    psql = ["psql", server, "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1"]
    subprocess.run([*psql, f"--command=CREATE DATABASE {name}"], check=True)
    yield server.replace("///postgres?", f"///{name}?")
    subprocess.run([*psql, f"--command=DROP DATABASE {name} WITH (FORCE)"], check=True)
