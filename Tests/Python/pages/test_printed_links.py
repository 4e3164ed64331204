"""The links that the command line prints work as they are."""

import contextlib
import os
import subprocess

import pytest

from support.page_bundle import pages_environment
from support.program import quorum_binary
from support.server import PASSWORD, PATIENCE_SECONDS


@contextlib.contextmanager
def setup_link(folder, *options):
    command = [quorum_binary(), "serve", "--port", "0", *options]
    environment = os.environ | pages_environment()
    with subprocess.Popen(command, cwd=folder, env=environment, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield next(line.split()[-1] for line in server.stdout if line.startswith("Set-up link: "))
        finally:
            server.terminate()


def test_the_setup_link_is_all_that_a_new_server_needs(chromium, tmp_path):
    with setup_link(tmp_path) as link, chromium.new_context() as context:
        page = context.new_page()
        page.goto(link)
        page.fill("[name=name]", "lead")
        page.fill("[name=password]", PASSWORD)
        page.keyboard.press("Enter")
        page.locator("#account-menu").wait_for()
    assert (tmp_path / "quorum-data/quorum.sqlite").exists()


@pytest.mark.slow
def test_the_setup_link_uses_the_public_url(tmp_path):
    with setup_link(tmp_path, "--public-url", "https://quorum.example.org/") as link:
        token = (tmp_path / "quorum-data/setup-token").read_text().strip()
        assert link == f"https://quorum.example.org/setup?token={token}"


@pytest.mark.slow
def test_a_public_url_that_cannot_be_used_gets_a_warning(tmp_path, capfd):
    with setup_link(tmp_path, "--public-url", "quorum.example.org") as link:
        assert link.startswith("http://127.0.0.1:")
    assert "--public-url is ignored" in capfd.readouterr().err


@pytest.mark.parametrize(("arguments", "location"), [
    ("serve --port 0", "QUORUM_PUBLIC_URL"),
    ("serve --port 0 --public-url https://example.org/quorum/", "--public-url"),
    ("user invite --data data --project 1 --role annotator --by lead --public-url https://example.org/quorum",
     "--public-url"),
])
def test_a_public_url_with_a_path_is_refused(tmp_path, arguments, location):
    refused = subprocess.run(
        [quorum_binary(), *arguments.split()], env=os.environ | {"QUORUM_PUBLIC_URL": "https://example.org/quorum"},
        cwd=tmp_path, capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS)
    assert refused.returncode == 2
    assert f"{location} has the path /quorum" in refused.stderr and "own host name or port" in refused.stderr
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
def test_an_invitation_uses_the_public_url(site):
    site.create_project("Calls")
    invite = [quorum_binary(), "user", "invite", "--data", site.data, "--project", "Calls", "--role", "annotator"]
    invite += ["--by", "lead", "--public-url"]
    assert subprocess.check_output([*invite, site.base], text=True).startswith(f"{site.base}/invitation#")
    refused = subprocess.run([*invite, "quorum.example.org"], capture_output=True, text=True, check=False)
    assert refused.returncode == 2 and "such as https://" in refused.stderr
