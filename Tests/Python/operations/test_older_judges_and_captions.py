"""Data of schema 101 with a judge's versions and verdicts, corrected captions, snapshots and a deleted export."""

import urllib.request

import pytest

from support.older_data import assert_same_rows, older_data
from support.server import Client, Server

TRAINED, ONLY_TRAINED, JUDGED, CAPTIONED, MARKED = (f"/api/v1/projects/{number}" for number in (3, 4, 7, 8, 9))


def assert_judge_is_whole(lead: Client) -> None:
    versions = lead.call("GET", f"{JUDGED}/model/versions")["versions"]
    assert [(each["model"], each["is_in_use"]) for each in versions] == [("grader#2", True), ("grader", False)]
    assert versions[1]["prompt"] == "Be fair."
    figures = lead.call("GET", f"{JUDGED}/model/figures")
    assert (figures["model"], figures["basis"], figures["judged"]) == ("grader#2", "sample", 120)
    assert figures["matched"] == figures["compared"] == figures["sample"]["drawn"] > 30
    assert (figures["shares"][0]["answer"], figures["shares"][0]["judge"]) == ("pass", 0.7)
    [frozen] = lead.call("GET", f"{JUDGED}/versions")["versions"]
    assert lead.call("POST", f"{JUDGED}/versions", {"judge": "grader#2"})["digest"] == frozen["digest"]


def assert_captions_can_be_corrected(lead: Client) -> None:
    [file] = lead.call("GET", f"{CAPTIONED}/captions")["captions"]
    assert (file["filename"], file["group"], file["licence"]) == ("talk.wav", "Ada", "CC0-1.0")
    assert (file["tasks"], [place["kind"] for place in file["places"]]) == ({"all": 4, "settled": 1}, ["missing_words"])

    def text() -> str:
        url = f"{lead.base}{CAPTIONED}/captions/{file['id']}/file?format=txt"
        request = urllib.request.Request(url, headers={"Authorization": f"Bearer {lead.token}"})
        with urllib.request.urlopen(request) as response:
            return " ".join(response.read().decode().split())

    assert "Please enter your password." in text() and "zqxw" in text()
    served = lead.call("POST", f"{CAPTIONED}/assignments")
    lead.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": "Second correction."})
    assert "Please enter your password." in text() and "Second correction." in text()


def assert_marks_and_export_records_are_kept(lead: Client) -> None:
    assert [task["state"] for task in lead.call("GET", f"{MARKED}/tasks")["tasks"]] == ["contested", "settled"]
    assert lead.call("GET", f"{MARKED}/exports")["exports"] == []
    assert [each["format"] for each in lead.call("GET", f"{MARKED}/versions/v1/exports")["exports"]] == ["jsonl"]
    assert lead.call("GET", f"{MARKED}/storage")["retention"]["export_days"] == 30


def assert_snapshots_and_spellings_are_kept(lead: Client) -> None:
    versions = lead.call("GET", f"{TRAINED}/versions")["versions"]
    assert [(version["name"], version["parent"]) for version in versions] == [("v1", None), ("v3", "v1")]
    assert lead.call("GET", f"{ONLY_TRAINED}/versions/v1")["is_snapshot"]
    labels = [task["consensus"] for task in lead.call("GET", f"{TRAINED}/tasks")["tasks"]]
    assert [(each["label"], each["support"]) for each in labels] == [(f"Catherine says {n}", 2) for n in range(6)]


@pytest.mark.both_databases
def test_judges_captions_and_versions_open_whole_and_work_goes_on(tmp_path, database):
    """The fixture's webhook must not be called."""
    data = older_data(101, tmp_path / "data", database, "DELETE FROM webhook")
    with Server(data, [*database, "--workers", "0"]) as visitor:
        lead = visitor.log_in("lead", "fixture-password")
        assert_judge_is_whole(lead)
        assert_captions_can_be_corrected(lead)
        assert_marks_and_export_records_are_kept(lead)
        assert_snapshots_and_spellings_are_kept(lead)
        assert lead.call("GET", "/api/v1/audit/verification")["is_intact"]
    assert_same_rows(101, data, database, tmp_path)
