"""A page shows its frame at once, and shows no control on which a click would be lost."""

import pytest

from support.browser import hold_requests, log_in
from support.run_size import quick_or_whole

PATHS = ["/", "/new", "/annotate/1", "/check", "/account", "/audit", "/webhooks/1"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", quick_or_whole(PATHS[:3], PATHS))
def test_no_control_shows_before_the_session_is_known(site, new_page, path):
    page = new_page(site.base)
    hold_requests(page, "**/api/v1/**")
    with page.expect_request("**/api/v1/session"):
        log_in(page, "lead", path)
    assert page.locator(":is(button, input, select, textarea):visible").count() == 0


@pytest.mark.slow
def test_the_frame_needs_no_script(site, new_page):
    page = new_page(site.base)
    page.route("**/*.js", lambda route: route.fulfill(content_type="text/javascript", body=""))
    page.can_be_ready = False
    for path in ("/annotate/1", "/projects/1"):
        page.goto(path)
        assert page.locator("#header").evaluate("(bar) => getComputedStyle(bar, '::before').content") == '"Quorum"'
