"""API requests with extreme or repeated values."""

import pytest

from support.api_imports import send, tasks_of


@pytest.fixture
def project(site, request):
    return site.create_project(request.node.name, kind="classification", labels=["good", "bad"], policy="2/2")


def test_a_group_listed_twice_is_merged_once(site, project):
    send(site, project, "items.csv", b"id,text\n1,Cold food\n2,Cold food!\n3,We will return\n4,We will return!\n")
    groups = f"/api/v1/projects/{project['id']}/groups"
    first, second = site.lead.call("POST", groups, {"basis": "text"})["groups"]
    merge = {"action": "merge", "revision": 0, "groups": [second, second]}
    assert site.lead.call("POST", f"{groups}/{first}/acts", merge)["group"]["tasks"] == 4


@pytest.mark.slow
def test_new_annotator_names_ignore_case(site, project):
    votes = b"text,label,annotator\nA,good,Ann\nB,bad,ann\n"
    counts = send(site, project, "votes.csv", votes, **{"as": "annotations"})
    assert (counts["people"], counts["annotations"]) == (1, 2)


@pytest.mark.slow
def test_a_huge_number_of_extra_votes_is_rejected(site, project):
    send(site, project, "votes.csv", b"text,label,annotator\nA,good,bob\nA,bad,cem\n", **{"as": "annotations"})
    (task,) = tasks_of(site, project)
    with pytest.raises(AssertionError, match=r"422 .*ask for fewer"):
        site.lead.call("POST", f"/api/v1/tasks/{task['id']}/adjudication", {"action": "more_votes", "votes": 2**63 - 1})
