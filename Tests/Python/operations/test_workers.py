"""Several workers on one database and data folder: what one was at when it was killed, another does, once."""

import os
import signal
import subprocess
from pathlib import Path

from support.program import quorum_binary
from support.recordings import recording
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, wait_for
from support.workers import Worker, done, jobs, stand_still, state

FILES = 4


def test_killed_worker_loses_and_doubles_nothing(tmp_path, database):
    data = tmp_path / "data"
    with Server(data, ["--workers", "0", *database]) as visitor:
        admin = lead(visitor, data)
        project = admin.call("POST", "/api/v1/projects", {
            "name": "Digits", "kind": "transcription", "policy": "1/1",
            "chunking": {"min": 0.3, "max": 1.5, "pause": 0.2},
        })["id"]
        root = f"/api/v1/projects/{project}"
        for number in range(FILES):
            content = recording([f"digits/{digit}" for digit in range(1, 7)], seed=number)
            admin.call("POST", f"{root}/sources?filename={number}.wav", content, "audio/wav")
        assert {job["state"] for job in admin.call("GET", f"{root}/jobs")["jobs"]} == {"queued"}

        with Worker(data, database) as first:
            child = wait_for(lambda: stand_still(first.child), "the worker to be at work")
            # Started any earlier, the other worker could take every job.
            with Worker(data, database, lease="60"):
                stop_in_the_middle(first, child)
                wait_for(lambda: all(done(job) for job in jobs(admin, root)), "the other worker to do all of it")
            attempts = sorted(job["attempt"] for job in jobs(admin, root))
            assert attempts == [1] * (FILES - 1) + [2]

        sources = admin.call("GET", f"{root}/sources")["sources"]
        assert [source["state"] for source in sources] == ["ready"] * FILES
        tasks = admin.call("GET", f"{root}/tasks?limit=500")["tasks"]
        chunks = [(task["chunk"]["source"], task["chunk"]["ordinal"]) for task in tasks]
        assert len(chunks) == len(set(chunks))
        for source in sources:
            ordinals = sorted(ordinal for number, ordinal in chunks if number == source["id"])
            assert ordinals == list(range(len(ordinals))) and ordinals


def test_servers_share_a_database(tmp_path, database):
    """The set-up, log-ins, wrong passwords and uploads of one server are known to the other. SQLite has one server."""
    data = tmp_path / "data"
    with Server(data, database) as visitor:
        if not database:
            other = subprocess.run(
                [quorum_binary(), "serve", "--data", str(data), "--port", "0"], capture_output=True, text=True,
                check=False, timeout=PATIENCE_SECONDS)
            assert other.returncode == 2 and "in use by another server" in other.stderr
            return
        with Server(data, database) as second:
            token = (data / "setup-token").read_text().strip()
            account = {"token": token, "name": "lead", "password": PASSWORD}
            admin = Client(second.base, visitor.call("POST", "/api/v1/setup", account)["token"])
            project = admin.call("POST", "/api/v1/projects", {
                "name": "Digits", "kind": "transcription", "policy": "1/1",
                "chunking": {"min": 0.3, "max": 1.5, "pause": 0.2},
            })["id"]
            root = f"/api/v1/projects/{project}"
            content = recording(["digits/1", "digits/2"], seed=1)
            admin.call("POST", f"{root}/sources?filename=a.wav", content, "audio/wav")
            wait_for(lambda: all(done(job) for job in jobs(admin, root)), "the chunks")
            statuses = [try_log_in((visitor, second)[number % 2]) for number in range(10)]
            assert statuses == [401] * 8 + [429] * 2


def stop_in_the_middle(worker: Worker, child: int):
    """Kills a worker with `kill -9` while the process of its job stands still, and so cannot end first."""
    worker.process.kill()
    worker.process.wait()
    os.kill(child, signal.SIGCONT)
    wait_for(lambda: state(child) in (None, "Z"), "the job's process to end with its worker")


def try_log_in(visitor: Client) -> int:
    try:
        visitor.call("POST", "/api/v1/session", {"name": "lead", "password": "a wrong password"})
    except AssertionError as refusal:
        return int(str(refusal).split(": ")[1].split()[0])
    return 201


def lead(visitor: Client, data: Path) -> Client:
    token = (data / "setup-token").read_text().strip()
    account = {"token": token, "name": "lead", "password": PASSWORD}
    return Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
