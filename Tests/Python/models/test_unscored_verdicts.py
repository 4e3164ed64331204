"""Predictions without scores form one tier, which only the lowest threshold takes."""

import pytest

from support.active_learning import Desk, tickets
from support.planning import sqlite_team, team  # noqa: F401

# ruff: noqa: F811


def judged(site, error_rate: float, count: int = 600) -> Desk:
    desk = Desk(site, tickets(count, lambda topic, score: error_rate), model=None)
    rows = [{"task": task, "label": ticket.guess} for task, ticket in desk.tickets.items()]
    desk.send(rows, "verdicts", {"as": "predictions", "model": "m"})
    return desk


@pytest.mark.both_databases
def test_only_a_threshold_of_zero_accepts_them(team):
    desk = judged(team, 0, 30)
    rule = {"model": "m", "checked_share": 0}
    assert [desk.call("POST", "acceptances", rule | {"threshold": low})["accepted"] for low in (0.01, 0)] == [0, 30]


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_good_judge_is_offered_whole_and_keeps_its_bound(team):
    desk = judged(team, 0.01)
    desk.call("PUT", "sample", {})
    drawn = desk.complete_sample()
    rest = [ticket for task, ticket in desk.tickets.items() if task not in drawn]
    offer = desk.offer(0.08)
    assert offer["threshold"] == 0 and desk.accept(offer)["accepted"] == len(rest)
    assert sum(ticket.is_wrong for ticket in rest) <= offer["max_errors"]


@pytest.mark.slow
def test_a_bad_judge_is_offered_nothing(sqlite_team):
    desk = judged(sqlite_team, 0.3)
    desk.call("PUT", "sample", {})
    desk.complete_sample()
    offer = desk.offer(0.08)
    assert (offer["threshold"], offer["tasks"]) == (None, 0)
