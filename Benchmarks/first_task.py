"""How long the labeling page takes to show its frame and its first task, with an empty cache and 100 ms of latency."""

import argparse
import statistics
import tempfile
from pathlib import Path

from playwright.sync_api import Browser, sync_playwright

from common import QUORUM
from labeling import Server
from pages import ACCOUNT, BASE, build, bundled_pages

NETWORK = {"offline": False, "latency": 100, "downloadThroughput": -1, "uploadThroughput": -1}
FIGURES = """() => {
  const [paint] = performance.getEntriesByName("first-contentful-paint");
  const files = performance.getEntriesByType("resource").filter(({ name }) => name.includes("/static/"));
  const isShown = paint && document.querySelector("#answer-form:not([hidden])");
  return isShown && { "frame, ms": paint.startTime, "first task, ms": performance.now(), files: files.length };
}"""


def visit(browser: Browser) -> dict[str, float]:
    with browser.new_context(base_url=BASE) as context:
        context.request.post("/api/v1/session", data=ACCOUNT, headers={"X-Quorum-Request": "1"})
        page = context.new_page()
        session = context.new_cdp_session(page)
        session.send("Network.enable")
        session.send("Network.emulateNetworkConditions", NETWORK)
        page.goto("/annotate/1", wait_until="commit")
        return dict(page.wait_for_function(FIGURES).json_value())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", type=Path, default=QUORUM)
    parser.add_argument("--rounds", type=int, default=7)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name, sync_playwright() as playwright:
        build(Path(name, "data"), 1000, options.program)
        with Server(Path(name, "data"), bundled_pages(Path(name)), options.program):
            browser = playwright.chromium.launch(executable_path="/usr/bin/chromium")
            visits = [visit(browser) for _ in range(options.rounds)]
    for figure in visits[0]:
        values = [each[figure] for each in visits]
        print(f"{figure}: {statistics.median(values):.0f} ({min(values):.0f} to {max(values):.0f})")


if __name__ == "__main__":
    main()
