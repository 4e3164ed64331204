"""Setting the language of files after their upload."""

import pytest

from support.exports import lineage_of
from support.review import refused
from support.transcribed import Transcribed, tones


@pytest.fixture
def project(site_on_each_database):
    rows = [{"text": "eins", "language": "de"}, {"text": "two"}, {"text": "three"}]
    return Transcribed(site_on_each_database).add_clips(rows)


def set_language(project, language: str, **conditions) -> int:
    return project.call("POST", "source-language", {"language": language} | conditions)["changed"]


def test_conditions_choose_the_files(project, site_on_each_database):
    def listed(field):
        return [source[field] for source in project.call("GET", "sources")["sources"]]

    other = Transcribed(site_on_each_database).add_clips([{"text": "four"}])
    assert project.call("GET", "source-search")["recordings_without_language"] == 2
    assert set_language(project, "fr", q="1.WAV") == 1
    assert set_language(project, "hi", only_missing=True) == 1
    assert set_language(project, "es", sources=[]) == set_language(project, "es", q="%") == 0
    with refused(422, "no source"):
        set_language(other, "es", sources=listed("id"))
    with refused(422, "language"):
        set_language(project, " ")
    assert listed("language") == ["de", "fr", "hi"]
    assert set_language(project, "hi", sources=listed("id")[1:]) == 1
    assert set_language(project, "en") == 3
    assert [each.call("GET", "source-search")["recordings_without_language"] for each in (project, other)] == [0, 1]


@pytest.mark.slow
def test_each_version_keeps_its_languages(project):
    first = project.version()
    set_language(project, "xx", only_missing=True)
    set_language(project, "fr", q="1.wav")
    second = project.version()
    set_language(project, "hi")
    third = project.version()
    for version, expected in (first, ["de", None, None]), (second, ["de", "fr", "xx"]), (third, ["hi"] * 3):
        assert [row["source"]["language"] for row in lineage_of(project.exported("jsonl", version))] == expected
    for number, language in enumerate(["de", "fr", "xx"]):
        set_language(project, language, q=f"{number}.wav")
    assert project.version()["name"] == second["name"]


@pytest.mark.slow
def test_a_required_skill_follows_the_language(site_on_each_database):
    project = Transcribed(site_on_each_database)
    site_on_each_database.upload({"id": project.id}, "talk.wav", tones())
    project.call("POST", "allocations", {"basis": "language", "value": "ar", "skill": "Arabic", "permanent": True})
    set_language(project, "ar")
    assert project.call("POST", "assignments") is None
    set_language(project, "en")
    assert project.call("POST", "assignments")["task"]["language"] == "en"
