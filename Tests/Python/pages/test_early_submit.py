"""A form that is sent before the page's scripts have loaded must not put its fields into the address."""

import re

import pytest

from support.browser import hold_requests, log_in
from support.program import REPOSITORY
from support.server import PASSWORD

SECRET = "nobody-may-see-this"
# Fills and sends every form that has a field for a secret, also the hidden ones. Returns their number.
SEND_FORMS = """(secret) => {
  const forms = [...document.forms].filter((form) => form.querySelector("[name*=password], [name*=token], [name=url]"));
  for (const form of forms) {
    for (const input of form.querySelectorAll("input")) input.value = secret;
    form.requestSubmit();
  }
  return forms.length;
}"""


def without_scripts(page):
    """Returns the addresses that the page requests from now on."""
    addresses = []
    page.route("**/*.js", lambda route: route.fulfill(content_type="text/javascript", body=""))
    page.can_be_ready = False
    page.on("request", lambda request: addresses.append(request.url))
    return addresses


@pytest.mark.slow
def test_an_early_login_can_be_repeated_once_the_scripts_arrive(site, new_page):
    page = new_page(site.base)
    held = hold_requests(page, "**/login.js")
    page.goto("/login", wait_until="commit")
    page.locator("#name").fill("lead")
    page.locator("#password").fill(PASSWORD)
    page.locator("#password").press("Enter")
    assert page.evaluate("location.search") == ""

    held[0].continue_()
    page.get_by_role("button", name="Log in").click()
    page.wait_for_url(site.base + "/")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "path", ["/login", "/setup", "/invitation", "/password-reset", "/account", "/projects/1/people", "/webhooks/1"])
def test_no_form_with_a_secret_is_sent(site, new_page, path):
    page = new_page(site.base)
    addresses = without_scripts(page)
    log_in(page, "lead", path)
    assert page.evaluate(SEND_FORMS, SECRET) > 0
    page.evaluate("fetch('/healthz')")
    assert not [address for address in [page.url, *addresses] if SECRET in address]


def test_the_browser_refuses_to_send_any_other_form(site, new_page):
    page = new_page(site.base)
    page.expected.append("form-action")
    addresses = without_scripts(page)
    page.goto("/login")
    page.evaluate("document.forms[0].method = 'get'")
    with page.expect_console_message(lambda message: "form-action" in message.text):
        page.evaluate(SEND_FORMS, SECRET)
    assert not [address for address in [page.url, *addresses] if SECRET in address]


def test_every_form_with_a_password_is_inert_without_scripts():
    for path in (REPOSITORY / "static").rglob("*.html"):
        for form in re.findall(r"<form .*?</form>", path.read_text(), re.DOTALL):
            assert "password" not in form or 'method="dialog"' in form.partition(">")[0], path
