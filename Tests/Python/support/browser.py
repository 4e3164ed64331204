"""Helpers for tests of the pages: logging in, and checking that a page is accessible and fits its window."""

import os
from importlib.resources import files
from urllib.parse import urlsplit

from support.server import PASSWORD, PATIENCE_SECONDS

AXE = files("axe_playwright_python").joinpath("axe.min.js").read_text()
# Playwright counts in milliseconds.
PATIENCE = int(os.environ.get("QUORUM_TEST_PATIENCE", PATIENCE_SECONDS * 1000))
WIDE = {"width": 1440, "height": 900}
NARROW = {"width": 360, "height": 740}

# Matches once the page is ready (static/js/readiness.js), and in any document that has none of Quorum's scripts.
READY = "html[data-ready] > body, html:not(:has(script[src^='/static/'])) > body"

FIND_VIOLATIONS = """async () => {
  // To preload style sheets, axe writes inline styles, which the content security policy reports.
  const { violations } = await axe.run({ resultTypes: ["violations"], preload: { assets: ["media"] } });
  return violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target}`));
}"""

# Measures every visible word. Text may extend past a container that scrolls or that truncates it on purpose.
FIND_LAYOUT_FAULTS = """() => {
  const faults = new Set();
  const root = document.documentElement;
  if (root.scrollWidth > root.clientWidth) faults.add(`the page is ${root.scrollWidth} px wide`);
  const clipBox = (start) => {
    for (let box = start; box !== root; box = box.parentElement) {
      const { overflowX, textOverflow } = getComputedStyle(box);
      if (["auto", "scroll"].includes(overflowX) || textOverflow === "ellipsis") return null;
      if (overflowX !== "visible") return box.getBoundingClientRect();
    }
    return root.getBoundingClientRect();
  };
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const parent = node.parentElement;
    if (!parent.checkVisibility() || parent.closest(".visually-hidden, .one-line, textarea, select")) continue;
    const clip = clipBox(parent);
    for (const word of node.data.matchAll(/[\\p{sc=Latin}\\p{sc=Arabic}\\p{N}]{2,30}/gu)) {
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      const boxes = [...range.getClientRects()].filter((box) => box.width > 0);
      if (boxes.some((box) => box.top >= boxes[0].top + boxes[0].height / 2)) faults.add(`broken: ${word[0]}`);
      const isOutside = (box) => box.left < clip.left - 1 || box.right > clip.right + 1;
      if (clip && boxes.some(isOutside)) faults.add(`cut off: ${word[0]}`);
    }
  }
  return [...faults];
}"""


def start_session(page, name: str) -> None:
    """Logs the page's browser in, without loading a page."""
    response = page.context.request.post(
        "/api/v1/session", data={"name": name, "password": PASSWORD}, headers={"X-Quorum-Request": "1"})
    assert response.ok, response.text()


def log_in(page, name: str, destination: str) -> None:
    start_session(page, name)
    page.goto(destination)


def log_in_by_form(page, name: str, destination: str) -> None:
    page.goto(f"/login?next={destination}")
    page.get_by_label("Name").fill(name)
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Log in").click()
    page.wait_for_url(lambda url: urlsplit(url).path == destination)
    wait_until_ready(page)


def log_out(page) -> None:
    page.locator("#account-menu").click()
    page.get_by_role("button", name="Log out").click()


def go_to(page, place: str, tab: str = "") -> None:
    """Follows the navigation of a project."""
    with page.expect_navigation():
        page.get_by_role("navigation", name="Project").get_by_role("link", name=place).click()
    wait_until_ready(page)
    if tab:
        with page.expect_navigation():
            page.get_by_role("navigation", name=place).get_by_role("link", name=tab, exact=True).click()
        wait_until_ready(page)


def open_finding(page, name: str):
    finding = page.get_by_role("article", name=name, exact=True)
    finding.locator("summary").first.click()
    return finding


def more_actions(page, name: str) -> None:
    """Chooses from the menu of the Tasks page."""
    wait_until_ready(page)
    page.get_by_role("button", name="More actions").click()
    page.locator("#tools .menu").get_by_role("button", name=name).click()


def filter_by_label(page, label: str) -> None:
    page.get_by_role("button", name="Filter", exact=True).click()
    page.get_by_role("dialog").get_by_label("Label", exact=True).select_option(label)
    page.get_by_role("button", name="Apply").click()


def faults_of(page) -> list[str]:
    """What axe-core objects to on the page as it is now, and the words that are broken or cut off."""
    if page.evaluate("typeof axe") == "undefined":
        page.evaluate(AXE)
    return page.evaluate(FIND_VIOLATIONS) + layout_faults_of(page)


def layout_faults_of(page) -> list[str]:
    return page.evaluate(FIND_LAYOUT_FAULTS)


def wait_until_ready(page) -> None:
    """Waits until the page has drawn itself and has no request open, unless `page.can_be_ready` is false."""
    if page.can_be_ready:
        page.locator(READY).wait_for(state="attached")


def turn_off_autoplay(page) -> None:
    """Takes effect with the next load. A page redraws on every frame while it plays audio."""
    page.add_init_script("localStorage['quorum.player'] ??= JSON.stringify({autoplay: false})")


def hold_requests(page, pattern: str) -> list:
    """Returns the routes of the requests that match, which stay open until the test answers them."""
    routes = []
    page.route(pattern, lambda route, _request: routes.append(route))
    page.can_be_ready = False
    return routes


def act_like_a_person(page) -> None:
    """Makes `goto` and `reload` return when the page is ready, and the keyboard wait for that before it types.

    `keyboard.press` also pauses before it repeats a key that answers or skips. The pages take a quicker repeat for an
    accident, so a test would otherwise pass only on a slow machine.
    """
    press, type_text, last_key = page.keyboard.press, page.keyboard.type, None

    def paced_press(key: str, **options) -> None:
        nonlocal last_key
        wait_until_ready(page)
        name = key.rpartition("+")[2]
        if name == last_key and (name.isdigit() or name in ("Enter", "Escape")):
            page.wait_for_timeout(520 if name == "Escape" else 220)
        last_key = name
        press(key, **options)

    def type_when_ready(text: str, **options) -> None:
        wait_until_ready(page)
        type_text(text, **options)

    def until_ready(navigate):
        def navigate_and_wait(*arguments, **options):
            response = navigate(*arguments, **options)
            wait_until_ready(page)
            return response

        return navigate_and_wait

    page.can_be_ready = True
    page.keyboard.press, page.keyboard.type = paced_press, type_when_ready
    page.goto, page.reload = until_ready(page.goto), until_ready(page.reload)
