"""Tone letters and U+02BC are letters, so they count in a vote, also among answers from before the upgrade."""

import subprocess

import pandas
import pytest

from support.consensus import COLUMNS, consensus
from support.exports import lineage_of
from support.older_data import older_data
from support.program import quorum_binary
from support.server import Server


def voted(folder, *answers):
    votes = pandas.DataFrame([("word", f"w{number}", text) for number, text in enumerate(answers)], columns=COLUMNS)
    labels, _ = consensus(votes, folder, "--method", "rover")
    return labels.iloc[0]


@pytest.mark.parametrize(("one", "two"), [
    ("ma˥ li˥", "ma˩ li˧"), ("le na tak", "le naʼ takʼ"), ("ʼa ti", "a ti"), ("bɜd", "bɜ˞d"), ("ma꜀", "ma꜁"),
    ("ot", "o‘t"), ("גירפה", "ג׳ירפה"),
])
def test_two_votes_beat_one(tmp_path, one, two):
    result = voted(tmp_path, one, two, two)
    assert (result["label"], result["support"]) == (two, 2)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("one", "other"), [("isnʼt", "isn't"), ("´so´ ˝to˝ `say`", "so to say")])
def test_apostrophes_and_accents_that_are_typed_as_quotes_still_match(tmp_path, one, other):
    assert voted(tmp_path, one, other, "quite another thing")["support"] == 2


@pytest.mark.slow
@pytest.mark.both_databases
def test_the_upgrade_corrects_open_tasks_and_leaves_settled_ones(tmp_path, database):
    data = older_data(63, tmp_path / "data", database)
    with Server(data, database) as visitor:
        lead, ben, chen = (visitor.log_in(name, "fixture-password") for name in ("lead", "ben", "chen"))
        roots = {project["name"]: f"/api/v1/projects/{project['id']}"
                 for project in lead.call("GET", "/api/v1/projects")["projects"]}

        def state_after(person, project, answer):
            served = person.call("POST", f"{roots[project]}/assignments")["assignment"]["id"]
            person.call("POST", f"/api/v1/assignments/{served}/annotation", {"answer": answer})
            return lead.call("GET", f"{roots[project]}/tasks")["tasks"][0]["state"]

        assert state_after(ben, "Open transcript", "ma") == "open"
        assert state_after(chen, "Open transcript", "ma˥") == "settled"
        assert state_after(ben, "Open form", {"ipa": "ma"}) == "open"
        assert state_after(chen, "Open form", {"ipa": "ma˥"}) == "settled"
        again = {"ratios": {"train": 1, "validation": 0, "test": 0}}
        assert lead.call("POST", f"{roots['Settled form']}/versions", again)["name"] == "v1"
    export = ["export", "--data", data, *database, "--project", "Settled form", "--version", "v1", "--format", "jsonl"]
    subprocess.run([quorum_binary(), *export, "--out", tmp_path / "out"], check=True, capture_output=True)
    assert [line["consensus"]["label"] for line in lineage_of(tmp_path / "out")] == ['{"ipa":"ma˥"}']
