"""A page shows no control that it cannot handle yet, because a click on it would be lost."""

import pytest

from support.browser import log_in
from support.run_size import quick_or_whole

PATHS = ["/", "/new", "/annotate/1", "/check", "/account", "/audit", "/webhooks/1"]


@pytest.mark.parametrize("path", quick_or_whole(PATHS[:3], PATHS))
def test_no_control_shows_before_the_session_is_known(site, new_page, path):
    page = new_page(site.base)
    page.route("**/api/v1/**", lambda _: None)
    with page.expect_request("**/api/v1/session"):
        log_in(page, "lead", path)
    assert page.locator(":is(button, input, select, textarea):visible").count() == 0
