"""Sessions with several servers on one host, whose ports share their cookies."""

import pytest
import requests
from playwright.sync_api import expect

from support.browser import log_out
from support.nginx import running_nginx
from support.server import PASSWORD, PATIENCE_SECONDS, Server
from support.site import running_site


@pytest.fixture(scope="module")
def neighbour(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("neighbour") / "data") as running:
        yield running


class CookieClient:
    def __init__(self):
        self.session = requests.Session()

    def log_in(self, base: str, name: str = "lead") -> None:
        self._call("POST", base, json={"name": name, "password": PASSWORD}).raise_for_status()

    def log_out(self, base: str) -> None:
        self._call("DELETE", base, headers={"X-Quorum-Request": "1"}).raise_for_status()

    def user(self, base: str) -> str | None:
        reply = self._call("GET", base)
        return None if reply.status_code == 401 else reply.json()["user"]["name"]

    def _call(self, method: str, base: str, **options):
        return self.session.request(method, f"{base}/api/v1/session", timeout=PATIENCE_SECONDS, **options)


def test_a_browser_stays_logged_in_to_two_servers_behind_proxies(site, neighbour, new_page):
    with running_nginx(site.base) as first, running_nginx(neighbour.base) as second:
        page = new_page(first, is_fresh=True)

        def statuses() -> list[int]:
            return [page.request.get(f"{base}/api/v1/session").status for base in (first, second)]

        for base in (first, second):
            page.goto(f"{base}/login")
            page.get_by_label("Name").fill("lead")
            page.get_by_label("Password").fill(PASSWORD)
            page.get_by_role("button", name="Log in").click()
            expect(page.locator("#account-menu")).to_be_visible()
        assert statuses() == [200, 200]
        page.goto(first)
        log_out(page)
        page.wait_for_url("**/login*")
        assert statuses() == [401, 200]
        page.close()


@pytest.mark.slow
def test_logging_out_leaves_the_other_server_alone(site, neighbour):
    client = CookieClient()
    client.log_in(site.base)
    client.log_in(neighbour.base)
    client.log_out(neighbour.base)
    assert (client.user(site.base), client.user(neighbour.base)) == ("lead", None)
    client.log_out(site.base)
    assert not client.session.cookies


def test_the_documented_cookie_is_enough(site):
    client = CookieClient()
    client.log_in(site.base)
    script = CookieClient()
    script.session.cookies["quorum_session"] = client.session.cookies["quorum_session"]
    assert script.user(site.base) == "lead"


@pytest.mark.slow
def test_replicas_share_logins_and_logouts(neighbour, postgres, tmp_path):
    options = ["--database", postgres]
    with running_site(tmp_path / "data", options) as first, Server(tmp_path / "data", options) as second:
        first.add_annotator("ann")
        client = CookieClient()
        client.log_in(first.base)
        client.log_in(neighbour.base)
        assert client.user(second.base) == "lead"
        client.log_in(second.base, "ann")
        assert client.user(first.base) == "ann"
        client.log_out(second.base)
        assert [client.user(server.base) for server in (first, second, neighbour)] == [None, None, "lead"]
