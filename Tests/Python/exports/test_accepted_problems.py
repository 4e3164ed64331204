"""A problem that is accepted with a reason leaves the report, passes the gate, and is named on the dataset card."""

import pytest

from support.data_checks import TEST, TRAIN, DataCheck, as_csv
from support.erasure import deployment
from support.gate import REASON, Project, items, sentence
from support.lifecycle import refusal

COPIES = {"problem": "leakage.copies", "reason": REASON}
ACCEPTED = "versions/v1/accepted-problems"


def problems(project: Project, version: str = "v1") -> list[str]:
    assert project.ended(project.call("GET", "jobs")["jobs"][0])["state"] == "done"
    return [problem["id"] for problem in project.call("GET", f"versions/{version}/report.json")["problems"]]


def measured(lead, data) -> Project:
    project = Project(lead, data).add_items(items(leaks=True)).freeze()
    with refusal(409, "check the data first"):
        project.call("POST", ACCEPTED, COPIES)
    project.call("POST", "versions/v1/report")
    assert "leakage.copies" in problems(project)
    return project


@pytest.mark.both_databases
def test_an_accepted_leak_passes_the_gate_until_it_is_reopened(site_on_each_database):
    site = site_on_each_database
    project = measured(site.lead, site.data)
    assert project.export()["state"] == "failed"
    for wrong in ({"reason": " "}, {"reason": "a\nb"}, {"problem": "leakage.audio"}, {"splits": ["validation"]}):
        with refusal(422):
            project.call("POST", ACCEPTED, COPIES | wrong)

    accepted = project.call("POST", ACCEPTED, COPIES)
    assert "leakage.copies" not in problems(project)
    assert project.call("GET", ACCEPTED)["problems"] == [accepted] and accepted["author"] == "lead"
    job = project.export()
    assert job["state"] == "done" and [each["reason"] for each in job["gate"]["accepted"]] == [REASON]
    card = (project.stored_exports / "jsonl/README.md").read_text()
    assert "Copies across splits, in 2 of 6 test rows" in card and "jingle" in card and " <b>" not in card

    project.call("DELETE", f"{ACCEPTED}/{accepted['id']}")
    assert "leakage.copies" in problems(project)
    assert project.export()["state"] == "failed"
    events = site.lead.call("GET", "/api/v1/audit")["events"]
    assert {"problem.accepted", "problem.reopened"} <= {event["action"] for event in events}
    assert "jingle" not in str(events)


def test_a_decision_survives_a_restart_but_no_erasure_and_is_for_one_version(tmp_path):
    with deployment(tmp_path, "sqlite") as service:
        project = measured(service.client(), tmp_path)
        project.call("POST", ACCEPTED, COPIES)
        assert "leakage.copies" not in problems(project)
        service.restart()
        project.lead = service.client()
        assert project.export()["state"] == "done"

        last = max(task["id"] for task in project.call("GET", "task-search")["tasks"])
        project.call("POST", "task-actions", {"action": "discard", "tasks": [last]})
        project.freeze().call("POST", "versions/v2/report")
        assert "leakage.copies" in problems(project, "v2")

        project.call("POST", "erasures", {"speaker": "ben", "confirm": True})
        assert project.call("GET", ACCEPTED)["problems"] == []
        service.assert_erased("jingle")


def test_an_accepted_leak_of_uploaded_files_returns_when_it_grows(site):
    check = DataCheck(site.lead, {"train.csv": as_csv(TRAIN), "test.csv": as_csv(TEST)})

    def verdict() -> str:
        check.run()
        return site.lead.call("GET", f"{check.root}/results/report.json")["verdict"]

    assert verdict() == "fail"
    site.lead.call("POST", f"{check.root}/accepted-problems", COPIES)
    assert verdict() == "warn"
    check.add("test-2.csv", as_csv([["200", sentence(8), "no", ""]]))
    check.names.append("test-2.csv")
    assert verdict() == "fail"


def test_cleaned_files_are_checked_with_the_same_decisions(site):
    check = DataCheck(site.lead, {"all.csv": as_csv(TRAIN)})

    def remaining() -> list[str]:
        return [problem["id"] for problem in check.run(check_cleaned=True)["outcome"]["remaining"]]

    assert "labels.conflicts" in remaining()
    site.lead.call("POST", f"{check.root}/accepted-problems", COPIES | {"problem": "labels.conflicts"})
    assert "labels.conflicts" not in remaining()
    assert "no check 'nothing'" in check.run(drop=["nothing"])["failure"]


def test_cleaning_on_the_page_keeps_accepted_duplicates(site):
    rows = [[str(number), sentence(number % 40), "yes" if number % 2 else "no", ""] for number in range(60)]
    check = DataCheck(site.lead, {"all.csv": as_csv(rows)})
    assert check.run()["outcome"]["cleaned"]["dropped"] == 20
    site.lead.call("POST", f"{check.root}/accepted-problems", COPIES | {"problem": "duplicates.rows"})
    assert check.run()["outcome"]["cleaned"]["dropped"] == 0
    assert check.run(drop=["duplicates.exact"])["outcome"]["cleaned"]["dropped"] == 20
