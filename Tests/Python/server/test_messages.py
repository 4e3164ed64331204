"""A message keeps its arguments apart from its wording, on the way through child processes and the database."""

import json
import re

import pytest

from support.erasure import deployment

GERMAN = {"Quorum-Language": "de"}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("messages"), "sqlite") as site:
        yield site


def problem(site, *arguments, **options):
    with pytest.raises(AssertionError) as refusal:
        site.call(*arguments, **options)
    return json.loads(re.search(r"\{.*", str(refusal.value))[0])


def test_an_error_has_a_code_and_stays_in_english_unless_a_page_asks(site):
    english = problem(site, "GET", "/projects/999")
    assert english["code"] == "not_found"
    for headers in {"Accept-Language": "de"}, {"Quorum-Language": "fr"}, {"Quorum-Language": "../de"}:
        assert problem(site, "GET", "/projects/999", headers=headers) == english
    german = problem(site, "GET", "/projects/999", headers=GERMAN)
    assert "Projekt" in german["detail"] and german | {"detail": english["detail"]} == english
    assert problem(site, "PUT", "/projects", {})["code"] == "method_not_allowed"


@pytest.mark.slow
def test_an_error_from_a_reader_is_translated_in_all_its_parts(site):
    call = ("POST", site.project("Broken") + "/imports", b'{"text": "one"}\n{"text" "two"}\n')
    assert problem(site, *call, filename="a.jsonl")["detail"] == "a.jsonl: line 2 (row 2), byte 9: expected a colon"
    german = problem(site, *call, filename="a.jsonl", headers=GERMAN)["detail"]
    assert german.startswith("a.jsonl: Dateizeile 2") and "Doppelpunkt" in german and "expected" not in german


@pytest.mark.slow
@pytest.mark.parametrize("name", ["{1} {0}.wav", '["a"].wav', "empty"])
def test_a_stored_failure_is_read_in_any_language_and_its_file_name_stays_as_it_is(site, name):
    root = site.project(f"Stored {name}", kind="transcription", labels=[])
    english = site.upload(root, b"This is no recording.\n", name)["failure"]
    (german,) = (source["failure"] for source in site.call("GET", f"{root}/sources", headers=GERMAN)["sources"])
    assert english.startswith(f"{name}: it contains text") and german.startswith(f"{name}: ") and "enthält" in german

    site.sql("UPDATE source SET failure = 'As an earlier release {0} stored it.'")
    (source,) = site.call("GET", f"{root}/sources", headers=GERMAN)["sources"]
    assert source["failure"] == "As an earlier release {0} stored it."


def test_erasure_finds_a_name_that_is_escaped_in_a_stored_message(site):
    root, name = site.project("Escaped"), 'Jo "Jay" Marsh'
    site.load(root, [{"text": "hers", "group": name}, {"text": "another", "group": "other"}], "escaped.jsonl")
    site.sql(f"UPDATE source SET warnings = '{json.dumps(['left out: ', name, ''])}' WHERE filename = 'escaped.jsonl'")
    assert "source.warnings" in site.columns_with("Marsh")
    site.erase(root, speaker=name)
    assert "source.warnings" not in site.columns_with("Marsh")
