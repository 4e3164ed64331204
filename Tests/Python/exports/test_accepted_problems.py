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


@pytest.mark.slow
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


@pytest.mark.slow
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


@pytest.mark.slow
def test_cleaned_files_are_checked_with_the_same_decisions(site):
    check = DataCheck(site.lead, {"all.csv": as_csv(TRAIN)})

    def remaining() -> list[str]:
        return [problem["id"] for problem in check.run(check_cleaned=True)["outcome"]["remaining"]]

    assert "labels.conflicts" in remaining()
    site.lead.call("POST", f"{check.root}/accepted-problems", COPIES | {"problem": "labels.conflicts"})
    assert "labels.conflicts" not in remaining()
    assert "no check 'nothing'" in check.run(drop=["nothing"])["failure"]


@pytest.mark.slow
def test_cleaning_on_the_page_keeps_accepted_duplicates(site):
    rows = [[str(number), sentence(number % 40), "yes" if number % 2 else "no", ""] for number in range(60)]
    check = DataCheck(site.lead, {"all.csv": as_csv(rows)})
    assert check.run()["outcome"]["cleaned"]["dropped"] == 20
    site.lead.call("POST", f"{check.root}/accepted-problems", COPIES | {"problem": "duplicates.rows"})
    assert check.run()["outcome"]["cleaned"]["dropped"] == 0
    assert check.run(drop=["duplicates.exact"])["outcome"]["cleaned"]["dropped"] == 20


def effects_of(state: dict) -> dict:
    return {(each["check"], each["split"]): (each["dropped"], each["moved"], each["respelled"])
            for each in state["outcome"]["cleaned"]["effects"]}


@pytest.mark.slow
def test_cleaning_says_what_it_does_for_each_check_and_leaves_what_is_accepted(site):
    rows = [[str(number), sentence(number), ["no", "yes"][number % 2], ""] for number in range(100)]
    repeats = [[str(100 + number), *rows[number][1:]] for number in range(10)]
    faulty = [["200", "", "no", ""], ["201", "", "no", ""], ["202", sentence(202), "No", ""]]
    test = [[str(300 + at), sentence(number), ["no", "yes"][number % 2], ""]
            for at, number in enumerate([0, 1, 2, *range(400, 420)])]
    check = DataCheck(site.lead, {"train.csv": as_csv(rows + repeats + faulty), "test.csv": as_csv(test)})
    expected = {
        ("stats.text", "train"): (2, 0, 0), ("integrity.values", "train"): (0, 0, 1),
        ("duplicates.exact", "train"): (10, 0, 0), ("leakage.exact_overlap", "test"): (3, 0, 0)}
    assert effects_of(check.run(drop_empty=True, unify_labels=True)) == expected

    def accept(found_by: str) -> dict:
        problem = next(each for each in check.report()["problems"] if found_by in each["checks"])
        return effects_of(check.accept(problem["id"], "It is meant to be so."))

    del expected["integrity.values", "train"]
    assert accept("integrity.values") == expected
    # The second empty row is still a duplicate, which nobody has accepted.
    del expected["stats.text", "train"]
    assert accept("stats.text") == expected | {("duplicates.exact", "train"): (11, 0, 0)}
    # The rows that leak are among the accepted duplicates.
    assert accept("duplicates.exact") == {("leakage.exact_overlap", "test"): (3, 0, 0)}


@pytest.mark.slow
def test_only_the_violations_of_rules_that_are_not_accepted_are_dropped(site):
    settings = b"""
        columns: {id: {max: 29}}
        accept: [{check: rules.range, column: id, splits: [test], reason: Test has other numbers.}]
    """
    train = [*TRAIN[:30], ["50", sentence(50), "no", ""]]
    check = DataCheck(site.lead, {"train.csv": as_csv(train), "test.csv": as_csv(TEST[2:])})
    check.add("quorum.yaml", settings)
    for choice in {"drop_violations": True}, {"drop_unless_accepted": ["rules.range"]}:
        assert effects_of(check.run(settings_file="quorum.yaml", **choice)) == {("rules.range", "train"): (1, 0, 0)}
    assert check.run(settings_file="quorum.yaml", drop=["rules.range"])["outcome"]["not_cleaned"] == "nothing_left"


@pytest.mark.slow
def test_accepted_labels_do_not_go_to_people(site):
    check = DataCheck(site.lead, {"all.csv": as_csv(TRAIN)})
    assert check.run()["outcome"]["doubted_rows"] == 2
    assert check.accept("labels.conflicts", "Both are right.")["outcome"]["doubted_rows"] == 0
