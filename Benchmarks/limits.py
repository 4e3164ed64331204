"""How long /healthz and another project's answer take while each call gets its largest input."""

import argparse
import http.client
import json
import os
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import labeling_store as store
from common import report, require_binary
from labeling import PORT, Server
from limits_calls import PASSWORD, Call, Scenario, table
from limits_oversized import oversized_calls

GOAL_MS = 250
PAUSE_SECONDS = 0.02
PARTS = ["tenfold", "limit", "oversized", "learning"]


def send(call: Call) -> tuple[int, bytes]:
    connection = http.client.HTTPConnection("127.0.0.1", PORT, timeout=1800)
    try:
        connection.request(call.method, call.target, call.content, call.headers)
        response = connection.getresponse()
        return response.status, response.read()
    except ConnectionError:
        # The server may refuse a request and hang up before all of it is sent.
        return 0, b""
    finally:
        connection.close()


def result(call: Call, reply: tuple[int, bytes] | None = None) -> Any:
    """The JSON of a call that must succeed."""
    status, content = reply or send(call)
    if not 200 <= status < 300:
        sys.exit(f"{call.method} {call.target[:200]} answered {status}: {content[:500]!r}")
    return json.loads(content) if content[:1] == b"{" and "/download" not in call.path else None


@dataclass
class Row:
    statuses: set[int] = field(default_factory=set)
    milliseconds: list[float] = field(default_factory=lambda: [0, 0, 0, 0])


class Bystanders:
    """A health check and an annotator in a project of their own, who keep calling while something else is sent."""

    def __init__(self, server: Server, project: store.Project):
        self.server = server
        self.project = project
        self.rows: dict[str, Row] = {}

    def check_health(self) -> None:
        result(Call("GET", "/healthz"))

    def answer(self) -> None:
        token = self.project.tokens[0]
        served = self.insist(Call("POST", f"projects/{self.project.number}/assignments", token))
        self.insist(Call("POST", f"assignments/{served['assignment']['id']}/annotation", token, {"answer": "yes"}))

    def insist(self, call: Call) -> Any:
        """Repeats a call while the database is busy, as the labeling page does."""
        while (reply := send(call))[0] == 503:
            time.sleep(PAUSE_SECONDS)
        return result(call, reply)

    def watch(self, name: str, call: Call, is_busy: Callable[[], bool] = lambda: False) -> tuple[int, bytes]:
        """Sends a call, waits while `is_busy`, and keeps the worst figures under its name."""
        is_over = threading.Event()

        def slowest(action: Callable[[], None]) -> float:
            worst = 0.0
            while True:
                start = time.perf_counter()
                action()
                worst = max(worst, time.perf_counter() - start)
                if is_over.wait(PAUSE_SECONDS):
                    return worst

        copies = len(os.sched_getaffinity(0)) if call.method == "GET" else 1
        with ThreadPoolExecutor(copies + 2) as pool:
            start, cpu = time.perf_counter(), self.server.cpu
            sending = [pool.submit(send, call) for _ in range(copies)]
            probes = [pool.submit(slowest, action) for action in (self.check_health, self.answer)]
            try:
                replies = [each.result() for each in sending]
                while is_busy():
                    time.sleep(0.5)
            finally:
                is_over.set()
            seconds = [time.perf_counter() - start, self.server.cpu - cpu, *(probe.result() for probe in probes)]
        row = self.rows.setdefault(name, Row())
        row.statuses |= {status for status, _ in replies}
        row.milliseconds = [max(old, 1000 * new) for old, new in zip(row.milliseconds, seconds, strict=True)]
        return replies[0]

    def measure(self, name: str, call: Call) -> Any:
        return result(call, self.watch(name, call))

    def report(self, part: str) -> list[str]:
        """Prints the rows so far, and returns the names of those that miss the goal or made the server fail."""
        rows, self.rows = self.rows, {}
        header = ["call", "status", "ms", "CPU ms", "/healthz ms", "other answer ms"]
        report(part, header, [
            [name, ",".join(map(str, sorted(row.statuses))), *map(round, row.milliseconds)]
            for name, row in rows.items()
        ])
        sys.stdout.flush()
        return [
            f"{name} ({part})" for name, row in rows.items()
            if max(row.milliseconds[2:]) >= GOAL_MS or 500 in row.statuses
        ]


def learn(bystanders: Bystanders, lead: str, project: int, tasks: range) -> None:
    """The built-in model learns from 100,000 labels and reorders the other tasks, twice. Then an offer is accepted."""
    root = f"projects/{project}"

    def label(ids: Sequence[int]) -> None:
        rows = [{"task": task, "annotator": "voter", "label": "no" if task % 97 == 0 else "yes"} for task in ids]
        result(Call("POST", f"{root}/imports", lead, table(rows), filename="votes.jsonl", **{"as": "annotations"}))

    def classifier() -> Any:
        return result(Call("GET", f"{root}/classifier", lead))["classifier"]

    bystanders.measure("draw_sample", Call("PUT", f"{root}/sample", lead, {"unit": "task"}))
    while undecided := result(Call("GET", f"{root}/sample", lead))["sample"]["undecided"]:
        label(undecided)
    for name, ids in [("first training", tasks[:99_990]), ("retraining", tasks[99_990:100_000])]:
        label(ids)
        start = Call("PUT", f"{root}/classifier", lead, {"features": "words"})
        result(start, bystanders.watch(name, start, lambda: classifier()["is_training"]))
    request = {"model": classifier()["model"], "budget": 0.05}
    offer = bystanders.measure("create_offer", Call("POST", f"{root}/offers", lead, request))
    bystanders.measure("accept_offer", Call("POST", f"{root}/offers/{offer['id']}/acceptances", lead, {}))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=PARTS)
    parser.add_argument("--database", help="URL of an empty PostgreSQL database; SQLite otherwise")
    options = parser.parse_args()
    require_binary()
    missed = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        database: store.Database = store.Postgres(options.database) if options.database else store.SQLite(folder)
        with Server(folder, database.options):
            account = {"name": "lead", "password": PASSWORD, "token": (folder / "setup-token").read_text().strip()}
            lead = result(Call("POST", "setup", "", account))["token"]
        other = store.add_project(database, 100_000, 1)
        parts = [options.only] if options.only else PARTS
        large = store.add_project(database, 1_000_000 if "learning" in parts else 1, 1).number
        [(first, last)] = database.rows(f"SELECT MIN(id), MAX(id) FROM task WHERE project = {large}")
        with Server(folder, database.options) as server:
            bystanders = Bystanders(server, other)
            for part in parts:
                scenario = Scenario(part, lead, result, bystanders.measure)
                if part == "oversized":
                    document = result(Call("GET", "/openapi.json"))
                    for operation, call in oversized_calls(document, lead, scenario.identifiers()):
                        bystanders.watch(operation, call)
                elif part == "learning":
                    learn(bystanders, lead, large, range(first, last + 1))
                else:
                    scenario.run()
                missed += bystanders.report(part)
    if missed:
        sys.exit(f"\nFailed, or held up others for {GOAL_MS} ms or more: {', '.join(missed)}")
    print(f"\nNo call held up others for {GOAL_MS} ms.")


if __name__ == "__main__":
    main()
