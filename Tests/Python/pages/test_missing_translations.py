"""A text without a translation is shown in English, on the pages and in the server's messages."""

import json
import shutil

import pytest
from playwright.sync_api import expect

from support.page_bundle import STATIC
from support.site import running_site

# Calls the pages' functions for texts, on a German page.
READ_TEXTS = """async () => {
  const { hasMessage, t } = await import("/static/js/i18n/messages.js");
  const { sentenceView } = await import("/static/js/i18n/stored-messages.js");
  const sentence = (message) => sentenceView({ text: "", message }).innerHTML;
  return {
    counts: [1, 2].map((count) => t("test.rows", { count })),
    hasKeys: ["test.rows_other", "test.obsolete"].map(hasMessage),
    sentence: sentence('["add ", "--sheet", " to ", "a.xlsx", ""]'),
  };
}"""


def replace_texts(path, texts: dict[str, str]) -> None:
    path.write_text(json.dumps(json.loads(path.read_text()) | texts))


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """Has hardly any German."""
    folder = tmp_path_factory.mktemp("site")
    locales = shutil.copytree(STATIC, folder / "static", ignore=shutil.ignore_patterns("manual")) / "locales"
    german = {"login.title": "Anmelden", "test.rows_one": "eine Zeile", "test.obsolete": "veraltet"}
    (locales / "de.json").write_text(json.dumps(german))
    (locales / "messages/de.json").write_text("{}")
    replace_texts(locales / "en.json", {"test.rows_one": "one row", "test.rows_other": "{{count}} rows"})
    wordings = {"add {0} to {1}": "choose a sheet of {1}", "There is nothing at this address.": "No such page."}
    replace_texts(locales / "messages/en.json", wordings)
    with running_site(folder / "data", ["--static", str(folder / "static")]) as running:
        yield running


def test_a_page_shows_english_for_each_text_without_a_translation(site, new_page):
    page = new_page(site.base, locale="de-DE")
    page.goto("/login")
    expect(page.get_by_role("heading", name="Anmelden")).to_be_visible()
    expect(page.get_by_label("Password")).to_be_visible()
    assert page.evaluate(READ_TEXTS) == {
        "counts": ["eine Zeile", "2 rows"], "hasKeys": [True, False],
        "sentence": '<span lang="en" dir="ltr">Choose a sheet of a.xlsx</span>.'}


def test_the_server_words_a_message_without_a_translation_as_for_an_english_page(site):
    def refusal(path: str, language: str) -> str:
        with pytest.raises(AssertionError) as raised:
            site.lead.call("GET", path, headers={"Quorum-Language": language})
        return str(raised.value)

    assert "There is no project 999." in refusal("/api/v1/projects/999", "de")
    assert "No such page." in refusal("/static/gone.js", "de")
