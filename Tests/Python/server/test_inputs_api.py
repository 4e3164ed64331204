"""What the server keeps for the answer inputs: preferences, tags, known words and the sides of comparisons."""

import json
import sqlite3
import subprocess
import urllib.request
from contextlib import closing

import pytest

from support.answer_inputs import annotations, text_project
from support.program import quorum_binary
from support.server import PASSWORD, Client, Server, set_up_token
from support.site import Site

ANY = {"If-Match": "*"}
AIDS = {"tags": [], "speaker_tags": [], "glossary": [], "suggests_settled_words": True}


@pytest.fixture
def site(tmp_path, database):
    with Server(tmp_path / "data", database) as visitor:
        account = {"token": set_up_token(tmp_path / "data"), "name": "lead", "password": PASSWORD}
        lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
        site = Site(visitor, lead, tmp_path / "data")
        site.add_annotator("ann")
        site.people["ann"] = visitor.log_in("ann")
        yield site


def preference_count(site, database) -> int:
    """An erased account can no longer be asked for, so this reads the database."""
    query = "SELECT COUNT(*) FROM preference"
    if database:
        return int(subprocess.check_output(["psql", database[1], "--no-psqlrc", "-At", "--command", query]))
    with closing(sqlite3.connect(site.data / "quorum.sqlite")) as connection:
        return connection.execute(query).fetchone()[0]


def test_preferences_are_personal_limited_and_erased_with_the_account(site, database):
    ann, path = site.people["ann"], "/api/v1/preferences"
    keys = {"zoom-in": ["F13"], "camel_Case": []}
    ann.call("POST", path, {"preferences": {"keys": keys, "snippets": ["نعم\0"], "tab-plays": False}})
    ann.call("POST", path, {"preferences": {"tab-plays": None, "step": 1.5}})
    stored = {"preferences": {"keys": keys, "snippets": ["نعم\0"], "step": 1.5}}
    assert ann.call("GET", path) == stored
    assert site.lead.call("GET", path) == {"preferences": {}}
    with pytest.raises(AssertionError, match="422.*more than 16384 bytes"):
        ann.call("POST", path, {"preferences": {"step": 2, "long": "x" * 16_384}})
    with pytest.raises(AssertionError, match="422.*lower-case"):
        ann.call("POST", path, {"preferences": {"No name": 1}})
    assert ann.call("GET", path) == stored

    def quorum(*arguments):
        command = [quorum_binary(), *arguments, "--data", str(site.data), *database]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout

    assert "F13" in quorum("person", "--user", "ann")
    quorum("erase", "--user", "ann", "--yes")
    assert preference_count(site, database) == 0


@pytest.mark.slow
def test_tags_are_single_words_that_only_leads_change(site):
    path = f"/api/v1/projects/{site.create_project('Radio')['id']}/transcription-aids"
    ann = site.people["ann"]
    assert ann.call("GET", path) == AIDS
    request = urllib.request.Request(site.base + path, headers={"Authorization": f"Bearer {site.lead.token}"})
    with urllib.request.urlopen(request) as response:
        first_read = {"If-Match": response.headers["ETag"]}
    draft = AIDS | {"tags": [" noise", "[noise]", "", "ضَحِك"], "speaker_tags": ["S1"], "glossary": ["North Pier"]}
    site.lead.call("PUT", path, draft, headers=first_read)
    assert ann.call("GET", path) == draft | {"tags": ["[noise]", "[ضَحِك]"], "speaker_tags": ["[S1]"]}
    refusals = [
        (site.lead, AIDS, first_read, "412"),
        (ann, AIDS, ANY, "403"),
        (site.lead, AIDS | {"speaker_tags": ["speaker 1"]}, ANY, "422.*one word"),
        (site.lead, AIDS | {"tags": ["["]}, ANY, "422.*one word"),
        (site.lead, AIDS | {"glossary": ["two\nlines"]}, ANY, "422.*one line"),
        (site.lead, AIDS | {"glossary": [f"w{number}" for number in range(5_001)]}, ANY, "422.*at most 5000"),
    ]
    for client, body, headers, reason in refusals:
        with pytest.raises(AssertionError, match=reason):
            client.call("PUT", path, body, headers=headers)


@pytest.mark.slow
def test_only_words_of_several_settled_transcripts_are_suggested(site):
    project = site.create_project("Radio", policy="2/2", chunking={"min": 0.5, "max": 2, "pause": 0.2})
    root = f"/api/v1/projects/{project['id']}"
    for seed in range(2):
        site.upload_speech(project, f"{seed}.wav", seed)
    settled = ["golden a", "golden b", "golden c", "Kestrel, twice the", "the kestrel twice x", "the kestrel"]
    settled += ["copied"] * 3
    for answer in [*settled, "unsettled a", "unsettled b", "unsettled c"]:
        assert site.answer("ann", project, answer)
    site.people["lead"] = site.lead
    for answer in settled:
        assert site.answer("lead", project, answer)

    site.add_annotator("newcomer")
    newcomer = site.visitor.log_in("newcomer")

    def words(client=newcomer):
        return client.call("GET", f"{root}/words")["words"]

    assert words() == ["golden", "kestrel"]
    # Ann can still change these answers, and a word would tell her whether a guess matches the lead's.
    assert words(site.people["ann"]) == []
    tasks = site.lead.call("GET", f"{root}/tasks?state=settled&limit=3")["tasks"]
    gold = "".join(json.dumps({"task": task["id"], "label": task["consensus"]["label"]}) + "\n" for task in tasks)
    site.lead.call("POST", f"{root}/imports?filename=gold.jsonl&as=gold", gold.encode(), "application/octet-stream")
    assert words() == ["kestrel"]
    site.lead.call("PUT", f"{root}/transcription-aids", AIDS | {"suggests_settled_words": False}, headers=ANY)
    assert words() == []


@pytest.mark.slow
def test_sides_are_recorded_as_the_client_says_it_showed_them(site):
    rows = [{"a": f"a{number}", "b": "b"} for number in range(10)]
    project = text_project(site, "Pairs", rows, kind="pairwise", policy="2/2")
    path = f"/api/v1/projects/{project['id']}/assignments?take=10"

    def take(client):
        served = client.call("POST", path)
        return [served, *served["upcoming"]]

    def answer_path(lease):
        return f"/api/v1/assignments/{lease['assignment']['id']}/annotation"

    def sides(leases):
        return {lease["task"]["id"]: lease["task"]["swapped"] for lease in leases}

    ann = site.people["ann"]
    leases = take(ann)
    assert sides(leases) == sides(take(ann)) != sides(take(site.lead))
    swapped = [answer_path(lease) for lease in leases if lease["task"]["swapped"]]
    ann.call("POST", swapped[0], {"answer": "a", "swapped": True})
    ann.call("POST", swapped[1], {"answer": "a"})
    ann.call("POST", swapped[2], {"answer": "a"})
    ann.call("PUT", swapped[2], {"answer": "b", "swapped": True})
    stored = [(each["answer"], each["swapped"]) for each in annotations(site, project, 3)]
    assert stored == [("a", True), ("a", False), ("b", True)]

    mood = text_project(site, "Mood", ["fine"], kind="classification", labels=["good", "bad"])
    served = ann.call("POST", f"/api/v1/projects/{mood['id']}/assignments")
    assert "swapped" not in served["task"]
    with pytest.raises(AssertionError, match="422.*Only a comparison"):
        ann.call("POST", answer_path(served), {"answer": "good", "swapped": True})
