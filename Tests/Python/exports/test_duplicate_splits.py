"""Freezing keeps near duplicates in one split, so that the gate has nothing to stop."""

import json

import pytest

from support.gate import Project, items, sentence

COPIES = {
    "equal": lambda text: text,
    "case": str.upper,
    "edited": lambda text: text + " thanks",
    "contained": lambda text: f"{sentence(text)} {text} {sentence([text])}",
}


def pairs(copy) -> list[dict]:
    texts = [" ".join(sentence((number, part)) for part in range(3)) for number in range(15)]
    return [{"text": text, "label": "yes"} for text in texts + [copy(text) for text in texts]]


@pytest.mark.slow_variants
@pytest.mark.parametrize("copy", COPIES)
def test_copies_share_a_split(site, copy):
    project = Project(site.lead, site.data).add_items(pairs(COPIES[copy]))
    version = project.call("POST", "versions", {})

    assert version["examples"] == 30 and project.export()["state"] == "done"
    assert project.call("POST", "versions", {})["name"] == "v1"


@pytest.mark.slow
def test_chats_and_forms_are_compared_as_the_gate_reads_them(site):
    rows = pairs(COPIES["edited"])
    chats = [row | {"text": json.dumps([{"role": "user", "content": row["text"]}])} for row in rows]
    chat = Project(site.lead, site.data).add_items(chats)
    grown = Project(site.lead, site.data).add_items(rows)
    form = site.lead.call("GET", grown.root)["form"]
    form["questions"].append({"name": "note", "kind": "text", "match": "none", "optional": True})
    site.lead.call("PATCH", grown.root, {"form": form}, "application/merge-patch+json", {"If-Match": "*"})

    assert [project.freeze().export()["failure"] for project in (chat, grown)] == [None, None]


def test_a_copy_without_a_split_follows_the_imported_one(site):
    rows = pairs(COPIES["edited"])
    for number, row in enumerate(rows[:15]):
        row["split"] = "test" if number < 5 else "train"
    project = Project(site.lead, site.data).add_items(rows)
    project.call("POST", "versions", {"keep_splits": True})

    assert project.export()["failure"] is None


def test_copies_that_connect_all_groups_are_reported(site):
    project = Project(site.lead, site.data).add_items(items(leaks=True))

    assert "cannot stay in one split" in project.call("POST", "versions", {})["notes"][0]
