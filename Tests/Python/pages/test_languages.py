"""The pages follow the browser's language, also in what the server says."""

import json
import re

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.program import REPOSITORY


def catalogue(language):
    return json.loads((REPOSITORY / "static" / "locales" / "messages" / f"{language}.json").read_text())


@pytest.mark.slow_variants
@pytest.mark.parametrize(("locale", "direction"), [("de-CH", "ltr"), ("ar-EG", "rtl")])
def test_a_wrong_password_is_explained_in_the_language_of_the_browser(site, new_page, locale, direction):
    page = new_page(site.base, locale=locale)
    page.expected.append("401")
    page.goto("/login")
    expect(page.locator("html")).to_have_attribute("dir", direction)
    page.locator("#name").fill("lead")
    page.locator("#password").fill("not the password")
    page.keyboard.press("Enter")
    expect(page.get_by_role("alert")).to_be_visible()
    shown = page.get_by_role("alert").inner_text()
    assert shown in catalogue(locale[:2]).values() and shown not in catalogue("en").values()


@pytest.mark.slow
def test_an_error_about_a_row_is_translated_but_the_text_that_it_quotes_is_not(unbundled_site, new_page):
    site = unbundled_site
    project = site.create_project("Sprachen", kind="classification", labels=["ja", "nein"])
    page = new_page(site.base, locale="de-DE")
    page.expected.append("422")
    log_in(page, "lead", f"/projects/{project['id']}/sources")
    message = page.evaluate(
        """async (project) => {
          const { API } = await import("/static/js/api.js");
          const table = new Blob(["id,text,annotator,label\\n1,Hallo,ada,Log in first\\n"]);
          const path = `/projects/${project}/imports?filename=votes.csv&as=annotations`;
          return new API().upload(path, table, () => {}).catch((error) => error.message);
        }""", project["id"])
    assert message.startswith("votes.csv: Zeile ") and "Log in first" in message, message


@pytest.mark.slow
@pytest.mark.parametrize("name, content", [("notes.wav", b"No recording.\n"), ("noise.wav", bytes(range(256)) * 9)])
def test_a_file_that_cannot_be_read_is_explained_in_german_and_leaves_no_project(site, new_page, name, content):
    page = new_page(site.base, locale="de-DE")
    log_in(page, "lead", "/new")
    before = site.lead.call("GET", "/api/v1/projects")
    page.locator("input[type=file]").first.set_input_files({"name": name, "mimeType": "audio/wav", "buffer": content})
    page.locator("#settings button.primary").click()
    expect(page.get_by_role("link", name="Andere Dateien wählen")).to_be_visible()
    shown = page.locator("#outcome [role=alert]").inner_text()
    assert shown.startswith(name) and " Sie " in shown and not re.search(r"\b(it|the|not)\b|--", shown), shown
    assert site.lead.call("GET", "/api/v1/projects") == before


@pytest.mark.slow
def test_a_project_from_a_template_has_its_wording_in_the_language_of_the_page(site, new_page):
    page = new_page(site.base, locale="de-DE")
    log_in(page, "lead", "/new")
    page.locator("#gallery [value=moderate]").click()
    page.locator("#settings button.primary:visible").click()
    page.wait_for_url("**/annotate/*")
    expect(page.locator("#guidelines")).to_contain_text("Lesen Sie den Kommentar")
    page.get_by_role("radio", name="ja").click()
    expect(page.get_by_role("group", name="Gegen welche Regeln?")).to_contain_text("Beleidigung")
    expect(page.get_by_role("group", name="Wie schwer wiegt der Verstoß?")).to_contain_text("Leicht")
