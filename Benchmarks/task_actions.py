"""Latency of answers and logins while an action changes all tasks of a large project, and while it is undone."""

import argparse
import json
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import labeling_store as store
from common import report, require_binary
from freezing import ADMIN, IDLE_SECONDS, add_settled_project, latencies, post
from labeling import PORT, Server

POLL_SECONDS = 1


def call(method: str, path: str, token: str) -> Any:
    url, headers = f"http://127.0.0.1:{PORT}/api/v1/{path}", {"Authorization": f"Bearer {token}"}
    with urllib.request.urlopen(urllib.request.Request(url, headers=headers, method=method)) as response:
        return json.load(response)


def finish(action: Any, path: str, token: str) -> Any:
    while action["state"] in ("applying", "undoing"):
        time.sleep(POLL_SECONDS)
        action = call("GET", f"{path}/{action['id']}", token)
    return action


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tasks", type=int, default=1_000_000)
    parser.add_argument("--action", choices=["discard", "label"], default="discard")
    parser.add_argument("--database", help="URL of an empty PostgreSQL database; SQLite otherwise")
    options = parser.parse_args()
    require_binary()
    request: Any = {"action": options.action, "filter": {}} | ({"label": "no"} if options.action == "label" else {})
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        database: store.Database = store.Postgres(options.database) if options.database else store.SQLite(folder)
        with Server(folder, database.options):
            token = post("setup", ADMIN | {"token": (folder / "setup-token").read_text().strip()})["token"]
        path = f"projects/{add_settled_project(database, options.tasks).number}/task-actions"
        other = store.add_project(database, max(options.tasks // 5, 5_000), 1)
        with Server(folder, database.options), ThreadPoolExecutor() as pool:
            rows = latencies("idle", other, pool.submit(time.sleep, IDLE_SECONDS).done)
            start = time.perf_counter()
            acting = pool.submit(lambda: finish(post(path, request, token), path, token))
            rows += latencies("during the action", other, acting.done)
            action, middle = acting.result(), time.perf_counter()
            undoing = pool.submit(lambda: finish(call("DELETE", f"{path}/{action['id']}", token), path, token))
            rows += latencies("during its undo", other, undoing.done)
            title = (
                f"{options.action}: {action['changed']:,} tasks in {middle - start:.0f} s, "
                f"{undoing.result()['undone']:,} undone in {time.perf_counter() - middle:.0f} s"
            )
        report(title, ["request", "count", "median ms", "max ms"], rows)


if __name__ == "__main__":
    main()
