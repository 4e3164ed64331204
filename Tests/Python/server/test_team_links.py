"""One invitation for several annotators, each of whom a manager approves."""

import itertools
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.desk import Team
from support.server import PASSWORD, Client

_numbers = itertools.count()


@pytest.fixture
def team(site_on_each_database):
    return Team(site_on_each_database, ["ann"], 1)


def invite(team, **settings) -> dict:
    return team.call("lead", "POST", f"{team.path}/invitations", {"role": "annotator"} | settings)


def join(team, link: dict) -> Client:
    account = {"token": link["token"], "name": f"guest{next(_numbers)}", "password": PASSWORD}
    return Client(team.site.base, Client(team.site.base).call("POST", "/api/v1/invitation/account", account)["token"])


def waiting(team) -> list[int]:
    return [request["user"] for request in team.call("lead", "GET", f"{team.path}/join-requests")["requests"]]


@pytest.mark.parametrize("approved", [True, False])
def test_only_approval_gives_access(team, approved):
    guest = join(team, invite(team, uses=2))
    [user] = waiting(team)
    decision = ("POST", f"/api/v1{team.path}/join-requests/{user}", {"approved": approved})
    for refused in [("GET", f"/api/v1{team.path}"), ("POST", f"/api/v1{team.path}/assignments"), decision]:
        with pytest.raises(AssertionError, match=": 404"):
            guest.call(*refused)
    with pytest.raises(AssertionError, match=": 403"):
        team.site.people["ann"].call(*decision)
    team.site.lead.call(*decision)
    assert [each["role"] for each in guest.call("GET", "/api/v1/projects")["projects"]] == ["annotator"] * approved
    assert waiting(team) == guest.call("GET", "/api/v1/join-requests")["requests"] == []
    with pytest.raises(AssertionError, match="not waiting"):
        team.site.lead.call(*decision)


def test_a_link_is_used_no_more_often_than_it_allows(team):
    link = invite(team, uses=3)
    with ThreadPoolExecutor(5) as pool:
        failures = [attempt.exception() for attempt in [pool.submit(join, team, link) for _ in range(5)]]
    assert failures.count(None) == len(waiting(team)) == 3


def test_asking_twice_takes_one_use_and_a_revoked_link_has_none(team):
    link = invite(team, uses=3)
    with pytest.raises(AssertionError, match="already asked"):
        join(team, link).call("POST", "/api/v1/invitation/membership", {"token": link["token"]})
    assert team.call("lead", "GET", f"{team.path}/invitations")["invitations"][0]["uses_left"] == 2
    team.call("lead", "DELETE", f"{team.path}/invitations/{link['id']}")
    with pytest.raises(AssertionError, match="revoked"):
        join(team, link)


@pytest.mark.parametrize("settings", [{"uses": 0}, {"uses": 1001}, {"uses": 2, "role": "reviewer"}])
def test_a_link_is_for_a_limited_number_of_annotators(team, settings):
    with pytest.raises(AssertionError, match="422.*A team link"):
        invite(team, **settings)
