"""A page says that it is ready once it has drawn itself and has no request open."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import PATIENCE, hold_requests, log_in
from support.desk import Team
from support.page_bundle import STATIC

# Notes what the desk shows at the moment when it first says that it is ready.
NOTE_FIRST_READY = """new MutationObserver(() => {
  if (!document.documentElement.hasAttribute("data-ready")) return;
  const text = document.querySelector(".passage")?.textContent;
  window.firstReady ??= [text, document.getElementById("answer-form").hidden];
}).observe(document, { subtree: true, attributeFilter: ["data-ready"] });"""


def is_ready(page) -> bool:
    return page.locator("html[data-ready]").count() == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_bundled", [True, False])
def test_the_desk_is_not_ready_before_it_shows_its_task_even_if_the_clock_stands_still(request, new_page, is_bundled):
    team = Team(request.getfixturevalue("site" if is_bundled else "unbundled_site"), ["ada"], tasks=1)
    page = new_page(team.site.base, is_fresh=True)
    page.clock.pause_at(page.evaluate("Date.now()") + PATIENCE)
    page.add_init_script(NOTE_FIRST_READY)
    log_in(page, "ada", f"/annotate/{team.id}")
    assert page.evaluate("firstReady") == ["Text 0", False]


@pytest.mark.slow
def test_a_page_is_not_ready_while_a_request_is_open(site, new_page):
    page = new_page(site.base)
    page.expected.append("ERR_FAILED")
    page.goto("/login")
    assert is_ready(page)
    held = hold_requests(page, "**/api/v1/session")
    page.get_by_label("Name").fill("lead")
    page.get_by_label("Password").fill("any password")
    with page.expect_request("**/api/v1/session"):
        page.keyboard.press("Enter")
    assert not is_ready(page)
    held[0].abort()
    expect(page.locator("html")).to_have_attribute("data-ready", "")
    assert "cannot be reached" in page.get_by_role("alert").inner_text()


@pytest.mark.slow
def test_a_page_that_redirects_is_never_ready(site, new_page):
    page = new_page(site.base)
    page.expected.append("401")
    page.goto("/account")
    assert "/login" in page.url


def test_no_script_makes_a_request_that_is_not_tracked():
    call = re.compile(r"(?<![\w.#])fetch\((?!.*\) \{$)", re.MULTILINE)
    assert [path.name for path in STATIC.glob("js/**/*.js") if call.search(path.read_text())] == ["readiness.js"]
