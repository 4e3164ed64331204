"""The English catalogues have exactly the texts that are used, and each translation fits its English text.

Texts are translated once for each release, so only `make test-all` reports missing and obsolete translations.
"""

import json
import re
import runpy

import pytest

from support.program import REPOSITORY
from support.run_size import IS_WHOLE

STATIC = REPOSITORY / "static"
# The plural categories of Unicode CLDR.
PLURAL_FORMS = {"en": {"one", "other"}, "de": {"one", "other"}, "ar": {"zero", "one", "two", "few", "many", "other"}}
TRANSLATED = sorted(set(PLURAL_FORMS) - {"en"})
PLACEHOLDER = re.compile(r"\{\{(\w+)\}\}")
before_a_release = pytest.mark.skipif(not IS_WHOLE, reason="only a release needs every translation")


def catalogue(language):
    """Each message's texts by plural form. A message without plurals has the single form None."""
    messages = {}
    for key, text in json.loads((STATIC / "locales" / f"{language}.json").read_text()).items():
        name, _, form = key.rpartition("_")
        name, form = (name, form) if form in PLURAL_FORMS["ar"] else (key, None)
        messages.setdefault(name, {})[form] = text
    return messages


def server_catalogue(language):
    return json.loads((STATIC / "locales/messages" / f"{language}.json").read_text())


@pytest.fixture(scope="module")
def swift_messages():
    return runpy.run_path(REPOSITORY / "scripts/swift_messages.py")["find_messages"]()


def placeholders(texts):
    return {name for text in texts.values() for name in PLACEHOLDER.findall(text)}


@pytest.fixture(scope="module")
def page_source():
    return "\n".join(path.read_text() for pattern in ("js/**/*.js", "**/*.html") for path in STATIC.glob(pattern))


@pytest.mark.parametrize("language", PLURAL_FORMS)
def test_every_text_has_the_placeholders_of_its_english_text(language):
    english, translated = catalogue("en"), catalogue(language)
    for key in translated.keys() & english.keys():
        assert placeholders(translated[key]) == placeholders(english[key]), key
        assert all(translated[key].values()), key


@pytest.mark.parametrize("language", ["en", *(pytest.param(each, marks=before_a_release) for each in TRANSLATED)])
def test_every_text_is_translated_with_its_plural_forms_and_none_is_obsolete(language):
    english, translated = catalogue("en"), catalogue(language)
    assert set(translated) == set(english)
    for key, texts in translated.items():
        assert set(texts) == ({None} if None in english[key] else PLURAL_FORMS[language]), key


def test_every_key_that_a_page_names_exists(page_source):
    named = re.findall(r'(?:\bt\(|\btNodes\(|\bdata-t(?:-[a-z-]+)?=)\s*"([^"]+)"', page_source)
    assert sorted(set(named) - set(catalogue("en"))) == []


@pytest.mark.slow
def test_every_message_is_used(page_source):
    # A template literal such as `state.${state}` uses every key with its prefix.
    prefixes = tuple(re.findall(r"`([a-z-]+\.[\w.-]*)\$\{", page_source))
    quoted = set(page_source.split('"'))
    assert [key for key in catalogue("en") if key not in quoted and not key.startswith(prefixes)] == []


@pytest.mark.slow
@pytest.mark.parametrize("language", PLURAL_FORMS)
def test_every_message_of_the_server_has_its_arguments_but_not_its_options(language, swift_messages):
    translated = server_catalogue("en") | server_catalogue(language)
    for key, arguments in swift_messages.items():
        text = translated.get(key, key)
        used = {int(number) for number in re.findall(r"\{(\d+)\}", text)}
        options = {number for number, source in enumerate(arguments) if source.startswith("option")}
        grammar = {number for number, source in enumerate(arguments) if re.search(r"^plural:|^[^M]* \? \"", source)}
        assert used <= set(range(len(arguments))) - options, key
        # Advice about an option may go with it.
        assert options or used | grammar == set(range(len(arguments))), key


def test_no_english_wording_of_a_server_message_is_obsolete(swift_messages):
    assert set(server_catalogue("en")) <= set(swift_messages), "run scripts/swift_messages.py"


@pytest.mark.slow
@before_a_release
@pytest.mark.parametrize("language", TRANSLATED)
def test_every_message_of_the_server_is_translated_and_none_is_obsolete(language, swift_messages):
    assert set(server_catalogue(language)) == set(swift_messages), "run scripts/swift_messages.py"


def templates():
    return [json.loads(path.read_text()) for path in STATIC.glob("gallery/*.json")]


def gallery_catalogue(language):
    return json.loads((STATIC / f"locales/gallery/{language}.json").read_text())


@pytest.mark.parametrize("language", TRANSLATED)
def test_the_translated_labels_of_a_template_stay_distinct(language):
    translated = gallery_catalogue(language)
    for template in templates():
        for labels in (question.get("labels", []) for question in template["form"]["questions"]):
            assert len({translated.get(label, label) for label in labels}) == len(labels), labels


@pytest.mark.slow
@before_a_release
@pytest.mark.parametrize("language", TRANSLATED)
def test_the_wording_of_every_template_is_translated_and_none_is_obsolete(language):
    wording = set()
    for template in templates():
        wording.add(template["guidelines"])
        for part in template["form"]["fields"] + template["form"]["questions"]:
            described = part.get("scale_ends", {}) | part.get("label_descriptions", {})
            wording.update([part["title"], *part.get("labels", []), *described.values()])
    assert set(gallery_catalogue(language)) == wording


def test_the_messages_that_a_page_recognises_are_the_servers(page_source, swift_messages):
    calls = re.findall(r"\bserverMessage\(\s*([\"'].*?),?\s*\)[;,]", page_source, re.DOTALL)
    named = {"".join(text for _, text in re.findall(r"([\"'])(.*?)\1", call)) for call in calls}
    assert named and named <= set(swift_messages)


def test_a_message_names_a_flag_only_through_its_option(swift_messages):
    of_other_commands = r"\b(tar|zstd|quorum) .*"
    assert [key for key in swift_messages if re.search(r"--[a-z]", re.sub(of_other_commands, "", key))] == []


@pytest.mark.parametrize("language, words", [
    ("en", r"\b(drafts?|predictions?|spammer)\b"),
    ("de", r"entw[uü]rf|\bvorhersage\b|\bprüfer\b|spammer"),
    ("ar", r"مسود|\bتنبؤ"),
])
def test_one_thing_has_one_name_and_no_message_names_a_command_line_flag(language, words):
    texts = {key: PLACEHOLDER.sub("", " ".join(forms.values())) for key, forms in catalogue(language).items()}
    # What is quoted names a column or a field.
    texts |= {key: re.sub(r"[\"'„«].*?[\"'“»]", "", text) for key, text in server_catalogue(language).items()}
    assert [key for key, text in texts.items() if re.search(words + "|--[a-z]", text, re.IGNORECASE)] == []


def test_arabic_has_one_noun_for_label_and_keeps_the_other_for_tag():
    english, tag = catalogue("en"), r"\b[وبلف]?(ال|ل)?وسو?م(ها)?\b"
    keys = [key for key, forms in catalogue("ar").items() if re.search(tag, " ".join(forms.values()))]
    assert [key for key in keys if "label" in " ".join(english.get(key, {}).values()).lower()] == []


def test_the_pages_use_the_words_of_the_field():
    texts = {key: " ".join(forms.values()) for key, forms in catalogue("en").items()}
    avoided = r"\b(expert|picture|data set|rewording|reworded t|recogniser|flaw|final label|ask again|settle the g)"
    assert [key for key, text in texts.items() if re.search(avoided, PLACEHOLDER.sub("", text), re.IGNORECASE)] == []


@pytest.mark.slow
def test_every_default_kind_of_error_has_a_message(site):
    for kind, labels in [("transcription", []), ("classification", ["a", "b"]), ("multilabel", ["a"]), ("rating", []),
                         ("span", ["a"]), ("pairwise", [])]:
        kinds = site.create_project(kind, kind=kind, labels=labels)["adjudication"]["error_kinds"]
        assert {"review.error." + name.replace(" ", "-") for name in kinds} <= set(catalogue("en"))
