"""The catalogues of interface text are complete, and contain nothing that the pages do not use."""

import json
import re

import pytest

from support.program import REPOSITORY

STATIC = REPOSITORY / "static"
# The plural categories of Unicode CLDR.
PLURAL_FORMS = {"en": {"one", "other"}, "de": {"one", "other"}, "ar": {"zero", "one", "two", "few", "many", "other"}}
PLACEHOLDER = re.compile(r"\{\{(\w+)\}\}")


def catalogue(language):
    """Each message's texts by plural form. A message without plurals has the single form None."""
    messages = {}
    for key, text in json.loads((STATIC / "locales" / f"{language}.json").read_text()).items():
        name, _, form = key.rpartition("_")
        name, form = (name, form) if form in PLURAL_FORMS["ar"] else (key, None)
        if not key.startswith("sent."):
            messages.setdefault(name, {})[form] = text
    return messages


def placeholders(texts):
    return {name for text in texts.values() for name in PLACEHOLDER.findall(text)}


def literals(key, text):
    """A server message's fixed text. The server builds a `server.joined-` one from clauses that it writes apart."""
    parts = PLACEHOLDER.split(text)[::2]
    if not key.startswith("server.joined-"):
        return parts
    return [clause for part in parts for clause in re.split(r"[;,.] (?:not )?|\.$|^this is ", part)]


@pytest.fixture(scope="module")
def page_source():
    return "\n".join(path.read_text() for pattern in ("js/**/*.js", "**/*.html") for path in STATIC.glob(pattern))


@pytest.mark.parametrize("language", PLURAL_FORMS)
def test_every_message_is_translated_with_its_placeholders_and_plural_forms(language):
    english, translated = catalogue("en"), catalogue(language)
    assert set(translated) == set(english)
    for key, texts in translated.items():
        assert set(texts) == ({None} if None in english[key] else PLURAL_FORMS[language]), key
        assert placeholders(texts) == placeholders(english[key]), key
        assert all(texts.values()), key


def test_every_key_that_a_page_names_exists(page_source):
    named = re.findall(r'(?:\bt\(|\btNodes\(|\bdata-t(?:-[a-z-]+)?=)\s*"([^"]+)"', page_source)
    assert sorted(set(named) - set(catalogue("en"))) == []


def test_every_message_is_used(page_source):
    # A template literal such as `state.${state}` uses every key with its prefix.
    prefixes = ("server.", *re.findall(r"`([a-z-]+\.[\w.-]*)\$\{", page_source))
    assert [key for key in catalogue("en") if f'"{key}"' not in page_source and not key.startswith(prefixes)] == []


def test_every_translated_server_message_is_one_that_the_server_has():
    source = "\n".join(path.read_text() for path in (REPOSITORY / "Sources").rglob("*.swift"))
    # Join string literals that continue on the next line.
    source = re.sub(r'"\s*\+ "|\\\n\s*', "", source).replace('\\"', '"')
    english = json.loads((STATIC / "locales" / "en.json").read_text())
    sentences = {
        key: english.get(key.replace("server.", "sent.", 1), text)
        for key, text in english.items() if key.startswith("server.")
    }
    assert [key for key, text in sentences.items() if not all(part in source for part in literals(key, text))] == []


@pytest.mark.parametrize("language, words", [
    ("en", r"\b(drafts?|predictions?|spammer)\b"),
    ("de", r"entw[uü]rf|\bvorhersage\b|\bprüfer\b|spammer"),
    ("ar", r"مسود|\bتنبؤ"),
])
def test_one_thing_has_one_name_and_no_message_names_a_command_line_flag(language, words):
    texts = {key: PLACEHOLDER.sub("", " ".join(forms.values())) for key, forms in catalogue(language).items()}
    assert [key for key, text in texts.items() if re.search(words + "|--[a-z]", text, re.IGNORECASE)] == []


def test_the_pages_use_the_words_of_the_field():
    texts = {key: " ".join(forms.values()) for key, forms in catalogue("en").items() if not key.startswith("server.")}
    avoided = r"\b(expert|picture|data set|rewording|recogniser|flaw|final label)"
    assert [key for key, text in texts.items() if re.search(avoided, PLACEHOLDER.sub("", text), re.IGNORECASE)] == []
