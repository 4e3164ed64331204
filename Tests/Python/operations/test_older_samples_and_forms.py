"""Data of schema 81 with a grown form, open follow-ups, samples and accepted offers."""

import subprocess
from contextlib import contextmanager

import pytest

from support.older_data import assert_same_rows, older_data
from support.program import quorum_binary
from support.server import Client, Server

GROWN, SAMPLED, DISCARDED, ERASED = (f"/api/v1/projects/{number}" for number in range(3, 7))
# The fixture has no files, which a backup would miss. Its webhook must not be called, nor its leases run out.
CHANGES = """
    UPDATE source SET media_erased_at = 1 WHERE origin = 'upload';
    DELETE FROM webhook;
    UPDATE assignment SET expires_at = 2 * expires_at WHERE state = 'live'"""


def quorum(*arguments) -> None:
    done = subprocess.run([quorum_binary(), *map(str, arguments)], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


@contextmanager
def logins(data, database):
    with Server(data, database) as visitor:

        def log_in(name: str) -> Client:
            session = visitor.call("POST", "/api/v1/session", {"name": name, "password": "fixture-password"})
            return Client(visitor.base, session["token"])

        yield log_in


@pytest.mark.both_databases
def test_versions_keep_their_rows_and_the_follow_ups_can_be_finished(tmp_path, database):
    data = older_data(81, tmp_path / "data", database, CHANGES)
    with logins(data, database) as log_in:
        lead = log_in("lead")
        assert [lead.call("POST", f"{path}/versions", {})["name"] for path in (GROWN, SAMPLED)] == ["v2", "v1"]
        for person in map(log_in, ("ben", "ada", "chen")):
            while served := person.call("POST", f"{GROWN}/assignments"):
                assert served["task"]["questions"] == ["size"]
                path = f"/api/v1/assignments/{served['assignment']['id']}/annotation"
                person.call("POST", path, {"answer": {"size": "small"}})
        assert lead.call("GET", f"{GROWN}/counts")["tasks"]["settled"] == 6
    assert_same_rows(81, data, database, tmp_path)


def test_a_backup_restores_and_exports_the_same_rows(tmp_path):
    quorum("backup", "--data", older_data(81, tmp_path / "data", [], CHANGES), "--out", tmp_path / "backup")
    quorum("restore", "--from", tmp_path / "backup", "--data", tmp_path / "new", "--without-revocations")
    assert_same_rows(81, tmp_path / "new", [], tmp_path)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_draw_is_reconstructed_or_said_to_be_unknown(tmp_path, database):
    with logins(older_data(81, tmp_path / "data", database, CHANGES), database) as log_in:
        lead = log_in("lead")
        for path, lost in [(SAMPLED, 0), (DISCARDED, 3), (ERASED, 0)]:
            sample = lead.call("GET", f"{path}/sample")["sample"]
            [offer] = lead.call("GET", f"{path}/offers")["offers"]
            assert sample["tasks"] == offer["sample_size"] + lost
            assert sample["is_draw_known"] == (path != ERASED)
            assert offer["is_bound_lost"] == (path != SAMPLED)
            version = lead.call("POST", f"{path}/versions", {})
            assert version["test_origin"] == ("sample" if path == SAMPLED else "chosen")
        with pytest.raises(AssertionError, match="409.*did not record which tasks left"):
            lead.call("POST", f"{ERASED}/offers", {"model": "m", "budget": 0.5})
        lead.call("DELETE", f"{ERASED}/sample")
        assert lead.call("PUT", f"{ERASED}/sample", {})["sample"]["is_draw_known"]
