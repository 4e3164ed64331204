"""The inbox lists all that waits for a reviewer, and shows nobody's answer."""

import json

import pytest

from support.forms import FormTeam, choice
from support.review import Project, Team, refused
from support.server import PASSWORD

pytestmark = pytest.mark.both_databases
STORM = "A gale is expected in the sound before noon, and the ferry stays in the harbour"


@pytest.fixture(scope="module")
def team(site_on_each_database):
    return Team.of(site_on_each_database)


def listed(project: Project, query: str = "", by=None) -> list[tuple[str, str]]:
    items, cursor = [], ""
    while cursor is not None:
        page = project.call("GET", f"/inbox?limit=2&after={cursor}&{query}", by=by)
        items += [(item["kind"], item["chunk"]["text"]) for item in page["items"]]
        cursor = page["next"]
    return items


def test_it_lists_each_kind_in_pages(team):
    project = team.project()
    project.import_answers({"one": "ab", "two": "abc", "three": "bc", "sure": "aa", "certain": "aa"})
    project.import_rows("items", [{"text": f"{STORM}{mark}"} for mark in ".!?"])
    project.call("POST", "/groups", {"basis": "text"})
    project.call("PUT", "/spot-checks/share", {"share": 1})
    flag = team.rae.call("POST", f"/api/v1/tasks/{project.tasks()[3]['id']}/flags", {"reason": "other", "note": "Odd"})

    *items, (last_kind, checked) = listed(project, by=team.rae)
    contested = [("contested", text) for text in ("one", "two", "three")]
    assert items == [("flag", "sure"), *contested, ("group", f"{STORM}.")] and last_kind == "spot_check"
    page = project.call("GET", "/inbox", by=team.rae)
    assert page["counts"] == {"flag": 1, "contested": 3, "group": 1, "spot_check": 2}
    assert (page["items"][0]["reason"], page["items"][4]["tasks"]) == ("other", 3)
    assert project.call("GET", f"/flags/{page['items'][0]['id']}") == flag
    assert listed(project, "annotator=Reader+2") == [("contested", "two")] and listed(project, "annotator=nobody") == []
    [(_, other)] = listed(project, f"kind=spot_check&skip={page['items'][5]['task']}", by=team.rae)
    assert {checked, other} == {"sure", "certain"}
    leased = project.call("POST", "/spot-checks/leases", {}, by=team.rae)["checks"]
    assert leased[0]["task"]["chunk"]["text"] == checked
    assert project.call("GET", "/inbox", by=team.sam)["counts"]["spot_check"] == 0
    with refused(422, "cursor"):
        project.call("GET", "/inbox?after=7")


@pytest.mark.slow
def test_a_task_leaves_only_the_inbox_of_the_first_of_two_reviewers(team):
    project = team.project(adjudication={"experts": 2})
    project.import_answers({"one": "ab"})
    team.rae.call("POST", f"/api/v1/tasks/{project.tasks()[0]['id']}/adjudication", {"action": "decide", "label": "a"})
    assert (listed(project, by=team.rae), listed(project, by=team.sam)) == ([], [("contested", "one")])


@pytest.mark.slow
def test_a_group_is_finished_once_its_tasks_have_labels(team):
    project = team.project()
    project.import_rows("items", [{"text": f"{STORM}{mark}"} for mark in ".!"])
    [group] = project.call("POST", "/groups", {"basis": "text"})["groups"]
    assert listed(project, "kind=group&settled=true") == []
    for action in ({"action": "confirm"}, {"action": "settle", "label": "a"}):
        revision = project.call("GET", f"/groups/{group}")["group"]["revision"]
        project.call("POST", f"/groups/{group}/acts", action | {"revision": revision})
    assert (listed(project), listed(project, "kind=group&settled=true")) == ([], [("group", f"{STORM}.")])


@pytest.mark.slow
def test_a_reviewer_who_has_read_the_list_can_still_answer_its_tasks(site_on_each_database):
    team = FormTeam(site_on_each_database, [choice("safe"), choice("kind")], policy="2/2")
    labels = team.call("lead", "GET", team.path)["form"]["questions"][0]["labels"]
    task = team.vote(*({"safe": labels[0], "kind": label} for label in labels[:2]))

    def inbox(query: str) -> list[dict]:
        return team.call("lead", "GET", f"{team.path}/inbox?{query}")["items"]

    assert (inbox("question=safe"), [item["task"] for item in inbox("question=kind")]) == ([], [task["id"]])
    with refused(422, "no question"):
        inbox("question=tone")
    team.call("lead", "POST", "/users", {"name": "blind", "password": PASSWORD, "role": "member"})
    team.call("lead", "POST", f"{team.path}/members", {"name": "blind", "role": "reviewer"})
    client = team.site.visitor.log_in("blind")
    [item] = client.call("GET", f"/api/v1{team.path}/inbox")["items"]
    assert not any(json.dumps(label) in json.dumps(item) for label in labels)
    team.call("lead", "POST", f"/tasks/{task['id']}/adjudication", {"action": "more_votes"})
    assert client.call("POST", f"/api/v1{team.path}/assignments")["task"]["id"] == task["id"]
