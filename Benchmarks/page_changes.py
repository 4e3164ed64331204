"""How long a change of page takes over a slow network with a warm cache, compared with another checkout."""

import argparse
import statistics
import tempfile
from pathlib import Path

from playwright.sync_api import Browser, sync_playwright

from common import ROOT, report, require_binary
from labeling import Server
from pages import ACCOUNT, BASE, build

PAGES = ["/", "/annotate/1", *(f"/projects/1{page}" for page in ["", "/tasks", "/sources", "/versions", "/settings"])]
QUIET_MS = 700
# The live feed never ends, and it makes the finished page repeat its requests.
REQUESTS = """() => [...new Map(performance.getEntriesByType("resource").toReversed().map((r) => [r.name, r])).values()]
  .filter(({ name }) => !/events|favicon/.test(name))
  .map(({ responseEnd, transferSize }) => [responseEnd, transferSize > 0])"""


def time_changes(browser: Browser, latency_ms: int, rounds: int) -> dict[str, tuple[float, int]]:
    """For each page, the median milliseconds until all of its data has arrived, and its requests to the server."""
    context = browser.new_context(base_url=BASE, viewport={"width": 1440, "height": 900})
    context.request.post("/api/v1/session", data=ACCOUNT, headers={"X-Quorum-Request": "1"})
    page = context.new_page()

    def load(path: str) -> tuple[float, int]:
        page.goto(path)
        while True:
            requests = page.evaluate(REQUESTS)
            page.wait_for_timeout(QUIET_MS)
            if len(page.evaluate(REQUESTS)) == len(requests):
                return max(end for end, _ in requests), 1 + sum(was_sent for _, was_sent in requests)

    for path in PAGES:
        load(path)
    conditions = {"offline": False, "latency": latency_ms, "downloadThroughput": -1, "uploadThroughput": -1}
    network = context.new_cdp_session(page)
    network.send("Network.enable")
    network.send("Network.emulateNetworkConditions", conditions)
    loads = [{path: load(path) for path in PAGES} for _ in range(rounds)]
    context.close()
    return {path: (statistics.median(each[path][0] for each in loads), loads[-1][path][1]) for path in PAGES}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", type=Path, help="a checkout with a release build, such as that of an earlier release")
    parser.add_argument("--latency", type=int, default=100, help="in milliseconds")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    programs = [(require_binary(), ROOT), (options.other / ".build/release/quorum", options.other)]
    results = []
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path="/usr/bin/chromium-headless-shell", args=["--no-sandbox"])
        for program, checkout in programs:
            with tempfile.TemporaryDirectory() as name:
                build(Path(name), 1000, program)
                with Server(Path(name), ["--static", str(checkout / "static")], program):
                    results.append(time_changes(browser, options.latency, options.rounds))
    ours, other = results
    rows = [[path, *ours[path], *other[path], ours[path][0] / other[path][0]] for path in PAGES]
    header = ["page", "ms", "requests", "other ms", "other requests", "ratio"]
    report(f"Page changes at {options.latency} ms latency", header, rows)


if __name__ == "__main__":
    main()
