"""How long each page of a large project takes to load in Chromium, and how long the main task searches take.

A page counts as loaded when each address that it requests has been answered once. The database is SQLite.
"""

import argparse
import json
import statistics
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Request, sync_playwright

import pages_data
from common import QUORUM, ROOT, report, require_binary
from labeling import PORT, Server

BASE = f"http://127.0.0.1:{PORT}"
ACCOUNT = {"name": "lead", "password": "correct horse battery staple"}
PROJECT_PAGES = ["", "/tasks", "/review?show=contested", "/quality", "/sources", "/export", "/people",
                 "/settings"]
PAGES = ["/", *(f"/projects/1{page}" for page in PROJECT_PAGES),
         *(f"/{page}/1" for page in ["annotate", "webhooks"])]
SEARCHES: dict[str, dict[str, str]] = {
    "everything": {},
    "a frequent word": {"q": "refund"},
    "a word that no task has": {"q": "zebra"},
    "the same in Cyrillic": {"q": "зебра"},
    "a label": {"label": "praise"},
    "contested": {"state": "contested"},
    "the last file": {"source": str(pages_data.FILES)},
    "a speaker": {"group": "customer-17"},
    "a person": {"annotator": "4"},
    "low agreement": {"max_agreement": "70"},
    "answered since yesterday": {"since": time.strftime("%Y-%m-%d", time.gmtime(time.time() - 86_400))},
    "an imported column": {"columns": json.dumps([{"name": "ticket", "equals": "100500"}])},
    **{f"sorted by {key}": {"sort": key, "order": "desc"}
       for key in ["text", "label", "state", "source", "group", "annotator", "agreement", "answered"]},
    "sorted by an imported column": {"sort_column": "minutes"},
}
# A page that has sent no request for this long has finished loading.
QUIET_SECONDS = 0.5


def call(path: str, token: str = "", body: object = None) -> Any:
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(f"{BASE}/api/v1{path}", data, headers), timeout=120) as response:
        return json.load(response)


def bundled_pages(parent: Path) -> list[str]:
    """Bundles the pages as for the wheel, and returns the options with which a server serves them."""
    subprocess.run([ROOT / "scripts/bundle-pages.sh", parent / "pages"], check=True)
    return ["--static", str(parent / "pages")]


def build(folder: Path, tasks: int, program: Path = QUORUM) -> None:
    with Server(folder, [], program):
        token = call("/setup", body=ACCOUNT | {"token": (folder / "setup-token").read_text().strip()})["token"]
        call("/projects", token, {"name": "Support messages", "kind": "classification", "policy": "2/3",
                                  "guidelines": "What is the message about?", "labels": pages_data.LABELS})
    pages_data.fill(folder, tasks)


def median_seconds(action: Callable[[], object], rounds: int) -> float:
    times = []
    for _ in range(rounds):
        start = time.perf_counter()
        action()
        times.append(time.perf_counter() - start)
    return statistics.median(times)


def time_search(query: dict[str, str], token: str, rounds: int) -> list[object]:
    def get(path: str, **more: str) -> Any:
        return call(f"/projects/1/task-search{path}?{urllib.parse.urlencode(query | more)}", token)

    after = get("")["next"]
    return [median_seconds(lambda: get(""), rounds),
            median_seconds(lambda: get("", after=after), rounds) if after else "",
            "" if any(key.startswith("sort") for key in query) else median_seconds(lambda: get("/counts"), rounds)]


def load_seconds(browser: Browser, session: Any, path: str) -> float:
    """Opens a page with an empty cache."""
    context = browser.new_context(base_url=BASE, storage_state=session, viewport={"width": 1440, "height": 900})
    page = context.new_page()
    pending: set[Request] = set()
    requested: set[str] = set()
    start = end = time.perf_counter()

    def begin(request: Request) -> None:
        # The live feed never ends, and it makes the finished page repeat its requests.
        if request.url not in requested and not urllib.parse.urlsplit(request.url).path.endswith("/events"):
            pending.add(request)
        requested.add(request.url)

    def finish(request: Request) -> None:
        nonlocal end
        if request in pending:
            pending.remove(request)
            end = time.perf_counter()

    page.on("request", begin)
    page.on("requestfinished", finish)
    page.on("requestfailed", finish)
    response = page.goto(path)
    if response is None or not response.ok:
        raise SystemExit(f"{path} did not load")
    while pending or time.perf_counter() - end < QUIET_SECONDS:
        page.wait_for_timeout(20)
    context.close()
    return end - start


def time_pages(rounds: int) -> list[list[object]]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])
        context = browser.new_context(base_url=BASE)
        context.request.post("/api/v1/session", data=ACCOUNT, headers={"X-Quorum-Request": "1"})
        session = context.storage_state()
        times = {path: [load_seconds(browser, session, path) for _ in range(rounds)] for path in PAGES}
        return [[path, each[0], statistics.median(each)] for path, each in times.items()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tasks", type=int, default=1_000_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--data", type=Path, help="keep the data in this folder, and reuse it if it exists")
    parser.add_argument("--only", choices=["pages", "searches"])
    options = parser.parse_args()
    require_binary()
    with tempfile.TemporaryDirectory() as temporary:
        folder = options.data or Path(temporary) / "data"
        if not folder.exists():
            build(folder, options.tasks)
        with Server(folder, bundled_pages(Path(temporary))):
            token = call("/session", body=ACCOUNT)["token"]
            size = f"{sum(call('/projects/1/task-search/counts', token)['counts'].values()):,} tasks"
            if options.only != "searches":
                report(f"Pages, {size}", ["page", "first s", "median s"], time_pages(options.rounds))
            if options.only != "pages":
                rows = [[name, *time_search(query, token, options.rounds)] for name, query in SEARCHES.items()]
                report(f"Searches, {size}", ["search", "first page s", "next page s", "counts s"], rows)


if __name__ == "__main__":
    main()
