"""Latency of answers and logins while another project freezes a large version, compared with an idle server."""

import argparse
import json
import statistics
import tempfile
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import labeling_store as store
from common import report, require_binary
from labeling import PORT, Server

ADMIN = {"name": "lead", "password": "long enough"}
IDLE_SECONDS = 5
ANSWERS_PER_LOGIN = 10


def post(path: str, body: dict[str, Any], token: str = "") -> Any:
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    request = urllib.request.Request(f"http://127.0.0.1:{PORT}/api/v1/{path}", json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request) as response:
        return json.load(response)


def add_settled_project(database: store.Database, labels: int) -> store.Project:
    project = store.add_project(database, labels, 1, agree=2, most=2)
    store.add_history(database, project, 1)
    database.run(
        f"""INSERT INTO consensus (task, label, answer_key, support, votes, method, decided_at)
            SELECT id, 'yes', 'yes', 1, 1, 'quorum', 0 FROM task WHERE project = {project.number}""",
        f"UPDATE task SET state = 'settled', wanted = 0 WHERE project = {project.number}",
    )
    return project


def milliseconds(action: Callable[[], object]) -> float:
    start = time.perf_counter()
    action()
    return (time.perf_counter() - start) * 1000


def latencies(phase: str, project: store.Project, is_over: Callable[[], bool]) -> list[list[object]]:
    def answer() -> None:
        served = post(f"projects/{project.number}/assignments", {}, project.tokens[0])
        post(f"assignments/{served['assignment']['id']}/annotation", {"answer": "yes"}, project.tokens[0])

    times: dict[str, list[float]] = {"label cycle": [], "login": []}
    while True:
        times["label cycle"] += [milliseconds(answer) for _ in range(ANSWERS_PER_LOGIN)]
        times["login"].append(milliseconds(lambda: post("session", ADMIN)))
        if is_over():
            return [[f"{name}, {phase}", len(ms), statistics.median(ms), max(ms)] for name, ms in times.items()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--labels", type=int, default=1_000_000)
    parser.add_argument("--database", help="URL of an empty PostgreSQL database; SQLite otherwise")
    options = parser.parse_args()
    require_binary()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        database: store.Database = store.Postgres(options.database) if options.database else store.SQLite(folder)
        with Server(folder, database.options):
            token = post("setup", ADMIN | {"token": (folder / "setup-token").read_text().strip()})["token"]
        large = add_settled_project(database, options.labels)
        other = store.add_project(database, 50_000, 1)
        with Server(folder, database.options), ThreadPoolExecutor() as pool:
            rows = latencies("idle", other, pool.submit(time.sleep, IDLE_SECONDS).done)
            start = time.perf_counter()
            freezing = pool.submit(post, f"projects/{large.number}/versions", {}, token)
            rows += latencies("while freezing", other, freezing.done)
            title = f"Freezing {freezing.result()['examples']:,} labels took {time.perf_counter() - start:.0f} s"
        report(title, ["request", "count", "median ms", "max ms"], rows)


if __name__ == "__main__":
    main()
