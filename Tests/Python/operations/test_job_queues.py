"""Whose job runs next, and how an operator sees that none does."""

import re
from pathlib import Path

import pytest
import yaml

from support.erasure import Deployment, deployment
from support.older_data import older_data
from support.program import REPOSITORY
from support.server import Server, wait_for
from support.workers import Worker


@pytest.fixture(params=["sqlite", "postgres"])
def service(request, tmp_path):
    with deployment(tmp_path, request.param, QUORUM_WORKERS="0") as running:
        yield running


def jobs(service: Deployment, *roots: str) -> list[dict]:
    return [job for root in roots for job in service.call("GET", f"{root}/jobs")["jobs"]]


def test_projects_take_turns_for_captions_in_the_order_of_the_places_shown(service):
    roots = [service.project(name) for name in "ABC"]
    names = {}
    for root, letter, count in zip(roots, "ABC", (4, 1, 2), strict=True):
        for number in range(1, count + 1):
            name = f"{letter}{number}"
            names[service.call("POST", f"{root}/captions", name.encode(), filename=f"{name}.wav")["id"]] = name
    expected = ["A1", "B1", "C1", "A2", "C2", "A3", "A4"]
    assert {job["place"]: names[job["id"]] for job in jobs(service, *roots)} == dict(enumerate(expected, 1))

    with Worker(service.data, service.database):
        wait_for(lambda: all(job["state"] == "failed" for job in jobs(service, *roots)), "the files without sound")
    assert [names[int(job)] for (job,) in service.sql("SELECT id FROM job ORDER BY started_at")] == expected
    assert not any(job["place"] for job in jobs(service, *roots))


@pytest.mark.slow
def test_waiting_without_a_worker_shows_in_jobs_and_gauges(service):
    root, other = service.project("First"), service.project("Second")
    for project in (root, other):
        service.call("POST", f"{project}/sources", b"A sentence.", filename="a.txt")
    service.sql("UPDATE job SET created_at = created_at - 3600000")
    assert [(job["place"], job["waits_for_worker"]) for job in jobs(service, root, other)] == [(1, True), (2, True)]
    gauges = service.gauges()
    assert gauges["quorum_workers"] == 0 and 3600 <= gauges['quorum_oldest_job_age_seconds{kind="chunk"}'] < 4000
    assert 0 < gauges["quorum_disk_free_bytes"] <= gauges["quorum_disk_size_bytes"] and gauges["quorum_database_bytes"]
    alerts = yaml.safe_load((REPOSITORY / "deploy/alerts.yml").read_text())["groups"][0]["rules"]
    used = {name for alert in alerts for name in re.findall(r"quorum_\w+", alert["expr"])}
    assert used <= {name.partition("{")[0] for name in gauges}

    with Worker(service.data, [*service.database, "--no-training"]):
        wait_for(lambda: all(job["state"] == "done" for job in jobs(service, root, other)), "the worker")
        assert service.call("GET", "/workers") == {"live": 1, "unserved_kinds": ["train"]}
        assert service.gauges()['quorum_oldest_job_age_seconds{kind="chunk"}'] == 0
    assert service.call("GET", "/workers")["live"] == 0

    with Worker(service.data, service.database) as worker:
        wait_for(lambda: service.gauges()['quorum_job_workers{kind="train"}'] == 1, "its heartbeat")
        worker.process.kill()
    service.sql("UPDATE worker SET seen_at = seen_at - 61000")
    assert service.call("GET", "/workers")["live"] == 0


@pytest.mark.slow
def test_a_server_logs_the_start_and_end_of_a_migration(tmp_path, database):
    server = Server(older_data(90, tmp_path / "data", database), database)
    for expected in (["Migrating", "Migrated"], []):
        with server:
            assert re.findall(r"from=90 .*(Migrat\w+) the database", Path(server.log.name).read_text()) == expected
