"""The pages and the Python client behind a real nginx that asks for a password or limits uploads."""

import contextlib
import hashlib

import pytest
import requests
from playwright.sync_api import Error as PlaywrightError
from playwright.sync_api import expect

from quorum_client import Client, Refusal
from support.browser import log_in, log_in_by_form, log_out
from support.nginx import BASIC_AUTH, running_nginx
from support.recordings import recording
from support.server import PASSWORD, PATIENCE_SECONDS

TABLE = b"text\n" + b"The battery lasts all day.\n" * 10_000


@pytest.fixture
def project(site, request) -> int:
    return site.create_project(request.node.name)["id"]


@pytest.fixture(scope="module")
def speech_file(tmp_path_factory):
    path = tmp_path_factory.mktemp("speech") / "digits.wav"
    path.write_bytes(recording([f"digits/{number % 10}" for number in range(20)], 1))
    assert path.stat().st_size > 250_000
    return path


def assert_arrived(site, project: int, content: bytes) -> None:
    direct = Client(site.base, site.lead.token)
    assert [source["sha256"] for source in direct.sources(project)] == [hashlib.sha256(content).hexdigest()]
    assert direct.api.get_storage(project).value["pending_bytes"] == 0


def answer_password_dialogs(page) -> list[str]:
    """Returns a list that collects the URLs for which the browser asks. Playwright's own credentials hide that."""
    urls = []
    devtools = page.context.new_cdp_session(page)

    def answer(event):
        urls.append(event["request"]["url"])
        response = {"response": "ProvideCredentials", "username": BASIC_AUTH[0], "password": BASIC_AUTH[1]}
        devtools.send("Fetch.continueWithAuth", {"requestId": event["requestId"], "authChallengeResponse": response})

    def proceed(event):
        # A navigation cancels the requests that are paused.
        with contextlib.suppress(PlaywrightError):
            devtools.send("Fetch.continueRequest", {"requestId": event["requestId"]})

    devtools.on("Fetch.authRequired", answer)
    devtools.on("Fetch.requestPaused", proceed)
    devtools.send("Fetch.enable", {"handleAuthRequests": True})
    return urls


def test_a_browser_asks_for_the_password_of_the_proxy_once(site, project, new_page, speech_file):
    with running_nginx(site.base, has_password=True) as proxy:
        page = new_page(proxy, is_fresh=True)
        page.expected += ["status of 403"]
        dialogs = answer_password_dialogs(page)
        sources = f"/projects/{project}/sources"
        page.goto(sources)
        page.wait_for_url("**/login?*")
        page.get_by_label("Name").fill("lead")
        page.get_by_label("Password").fill("a wrong password")
        page.get_by_role("button", name="Log in").click()
        expect(page.get_by_role("alert").filter(has_text="password")).to_be_visible()

        log_in_by_form(page, "lead", sources)
        page.locator("#files").set_input_files(speech_file)
        expect(page.locator("#upload-summary")).to_contain_text("1 file uploaded")
        assert_arrived(site, project, speech_file.read_bytes())
        log_out(page)
        page.wait_for_url("**/login*")
        assert dialogs == [proxy + sources]
        page.close()


def test_the_client_sends_its_token_beside_the_password_of_the_proxy(site, project, speech_file):
    with running_nginx(site.base, has_password=True) as proxy:
        lead = Client(proxy, basic_auth=BASIC_AUTH).log_in("lead", PASSWORD)
        lead.upload(project, speech_file, resumable=True)
        reader = lead.with_token(lead.api.create_token({"name": "reader", "scopes": ["read"]})["token"])
        assert reader.project(project)["id"] == project
        with pytest.raises(Refusal, match="403 This API token lacks the scope"):
            reader.upload(project, b"Text", filename="a.txt")
        for token in (None, "wrong"):
            with pytest.raises(Refusal, match="401 Log in first"):
                Client(proxy, token, basic_auth=BASIC_AUTH).projects()
        for basic_auth in (None, ("team", "wrong")):
            with pytest.raises(Refusal, match=r"401 The proxy .* basic_auth="):
                Client(proxy, lead.token, basic_auth=basic_auth).projects()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("headers", "status"), [
    ({"Authorization": "Basic YTpi", "X-Quorum-Request": "1"}, 204),
    ({"Authorization": "Negotiate YTpi", "X-Quorum-Request": "1"}, 204),
    ({"Authorization": "Basic YTpi"}, 403),
    ({"Authorization": "Bearer wrong", "X-Quorum-Request": "1"}, 401),
    ({"Authorization": "Bearer", "X-Quorum-Request": "1"}, 401),
    ({"X-Quorum-Token": "wrong", "X-Quorum-Request": "1"}, 401),
])
def test_a_cookie_counts_only_without_a_token_and_with_the_csrf_header(site, headers, status):
    cookies = {"quorum_session": site.visitor.log_in("lead").token}
    reply = requests.delete(f"{site.base}/api/v1/session", headers=headers, cookies=cookies, timeout=PATIENCE_SECONDS)
    assert reply.status_code == status


@pytest.mark.slow
def test_the_page_sends_chunks_that_fit(site, project, new_page, speech_file):
    with running_nginx(site.base, max_body="100k") as proxy:
        page = new_page(proxy)
        page.expected += ["status of 413"]
        log_in(page, "lead", f"/projects/{project}/sources")
        page.locator("#files").set_input_files(speech_file)
        expect(page.locator("#upload-summary")).to_contain_text("1 file uploaded")
        assert_arrived(site, project, speech_file.read_bytes())
        page.close()


@pytest.mark.slow
def test_the_page_says_what_to_change_if_nothing_fits(site, project, new_page, speech_file):
    with running_nginx(site.base, max_body="10k") as proxy:
        page = new_page(proxy)
        page.expected += ["status of 413"]
        log_in(page, "lead", f"/projects/{project}/sources")
        page.locator("#files").set_input_files(speech_file)
        expect(page.locator("#upload-list")).to_contain_text("client_max_body_size")
        page.goto("/new")
        page.locator("input[type=file]").set_input_files({"name": "a.csv", "mimeType": "text/csv", "buffer": TABLE})
        expect(page.locator("main")).to_contain_text("client_max_body_size")
        page.close()


@pytest.mark.slow
@pytest.mark.parametrize("resumable", [False, True])
def test_the_client_sends_pieces_that_fit(site, project, speech_file, resumable):
    with running_nginx(site.base, max_body="100k") as proxy:
        Client(proxy, site.lead.token, retries=0).upload(project, speech_file, resumable=resumable)
    assert_arrived(site, project, speech_file.read_bytes())


@pytest.mark.slow
def test_the_client_says_what_to_change_if_nothing_fits(site, project, speech_file):
    # By default, nginx reads a refused body for 30 seconds before it closes the connection.
    with running_nginx(site.base, max_body="10k", extra="lingering_time 0;") as proxy:
        client = Client(proxy, site.lead.token, retries=0)
        with pytest.raises(Refusal, match=r"413 .*client_max_body_size"):
            client.upload(project, speech_file)
        assert client.api.get_storage(project).value["pending_bytes"] == 0
        with pytest.raises(Refusal, match=r"413 .*client_max_body_size"):
            client.api.import_file(project, TABLE * 100, filename="a.csv")


@pytest.mark.slow
def test_a_full_quota_is_not_blamed_on_the_proxy(site, project, speech_file):
    with running_nginx(site.base, max_body="100k") as proxy:
        client = Client(proxy, site.lead.token)
        client.api.set_quota(project, {"bytes": 1000}, if_match="*")
        with pytest.raises(Refusal) as refused:
            client.upload(project, speech_file)
    assert refused.value.code == "quota_full"
