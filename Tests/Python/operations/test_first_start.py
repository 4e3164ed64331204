"""A server's first start as users have it, without the templates and the cheap passwords of the other tests."""

import re
import sqlite3
from contextlib import closing

import pytest

from support.server import FULL_PASSWORD_COST, PASSWORD, Server, set_up_token


def set_up_and_log_in(visitor, data):
    visitor.call("POST", "/api/v1/setup", {"token": set_up_token(data), "name": "lead", "password": PASSWORD})
    return visitor.log_in("lead").call("GET", "/api/v1/session")["user"]["name"]


def test_on_sqlite_with_passwords_at_full_cost(tmp_path):
    data = tmp_path / "data"
    with Server(data, environment=FULL_PASSWORD_COST, from_template=False) as visitor:
        assert set_up_and_log_in(visitor, data) == "lead"
    assert data.stat().st_mode & 0o077 == 0
    with closing(sqlite3.connect(data / "quorum.sqlite")) as connection:
        assert re.findall(r"\$scrypt\$([^$]+)", "".join(connection.iterdump())) == ["ln=15,r=8,p=3"]


@pytest.mark.slow
def test_on_postgresql(tmp_path, blank_postgres):
    with Server(tmp_path / "data", ["--database", blank_postgres]) as visitor:
        assert set_up_and_log_in(visitor, tmp_path / "data") == "lead"
