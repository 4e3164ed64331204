"""The project page's section links and job list, in a real browser."""

import pytest
from playwright.sync_api import expect

from browser_support import log_in


@pytest.fixture(scope="module")
def path(site):
    return f"/projects/{site.create_project('Digits')['id']}"


def test_an_unknown_fragment_opens_the_first_section(site, path, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/account")
    page.goto(f"{path}#unknown")
    expect(page.locator("#figures > *").first).to_be_visible()

    # The skip link's fragment is not a section either, but it keeps the current one.
    page.get_by_role("link", name="Sources", exact=True).click()
    expect(page.locator("#sources")).to_be_visible()
    page.get_by_role("link", name="Skip to the content").press("Enter")
    page.wait_for_url("**/*#main")
    expect(page.locator("#sources")).to_be_visible()


def test_a_failed_cancel_is_reported_and_can_be_retried(site, path, new_page):
    page = new_page(site.base)
    page.expected.append("500")
    jobs = [{"id": 1, "kind": "chunk", "source": 1, "state": "running"}]
    page.route(lambda url: "/jobs?state=running" in url, lambda route: route.fulfill(json={"jobs": jobs}))
    page.route("**/jobs/1", lambda route: route.fulfill(status=500, json={"detail": "The database is down."}))
    log_in(page, "lead", path)
    cancel = page.get_by_role("button", name="Cancel: Chunking source 1")
    cancel.click()
    expect(page.locator("#notice")).to_contain_text("The database is down.")

    page.route("**/jobs/1", lambda route: route.fulfill(status=204))
    cancel.click()
    expect(page.locator("#notice")).to_be_empty()
