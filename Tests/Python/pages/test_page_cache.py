"""Browsers keep the files of the pages, and still get new ones."""

import gzip
import shutil
import urllib.request
from pathlib import PurePath
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.program import REPOSITORY
from support.server import wait_for
from support.site import running_site


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    shutil.copytree(REPOSITORY / "static", folder / "static")
    with running_site(folder / "data", ["--static", str(folder / "static")]) as running:
        yield running


def get(site, path, encoding="identity"):
    with urllib.request.urlopen(urllib.request.Request(site.base + path, None, {"Accept-Encoding": encoding})) as reply:
        return reply.headers, reply.read()


@pytest.mark.slow
def test_a_page_that_was_seen_asks_only_for_itself_and_its_data_until_a_file_changes(site, new_page):
    path = f"/projects/{site.create_project('Cached')['id']}"
    page = new_page(site.base, is_fresh=True)
    log_in(page, "lead", path)
    expect(page.get_by_role("heading", level=1)).to_have_text("This project has no tasks yet.")
    page.evaluate("document.fonts.ready")
    page.goto("/healthz")
    page.goto(path)
    expect(page.get_by_role("heading", level=1)).to_have_text("This project has no tasks yet.")
    sizes = page.evaluate("performance.getEntriesByType('resource').map((file) => [file.name, file.transferSize])")
    sent = [urlsplit(url).path for url, size in sizes if size > 0 and not url.endswith("favicon.svg")]
    assert {".css", ".js", ".json", ".woff2"} <= {PurePath(url).suffix for url, _ in sizes}
    assert [each for each in sent if not each.startswith("/api/")] == []

    before = get(site, path)[1]
    catalogue = site.data.parent / "static" / "locales" / "en.json"
    catalogue.write_text(catalogue.read_text().replace("This project has no tasks yet.", "A new release."))
    wait_for(lambda: get(site, path)[1] != before, "the server to notice the change")
    page.goto(path)
    expect(page.get_by_role("heading", level=1)).to_have_text("A new release.")


def test_files_are_compressed_on_request_and_an_outdated_address_is_not_kept(site):
    script = (REPOSITORY / "static" / "js" / "api.js").read_bytes()
    headers, content = get(site, "/static/@000000000000/js/api.js", "br, gzip;q=0.5")
    assert (headers["Cache-Control"], headers["Vary"]) == ("no-cache", "Accept-Encoding")
    assert gzip.decompress(content) == script
    assert get(site, "/static/js/api.js", "gzip;q=0")[1] == script
