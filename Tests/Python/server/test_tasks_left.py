"""How many tasks are left for a person."""

import pytest

from support.desk import Team


def left(team: Team, name: str) -> tuple[int, int | None]:
    bounds = team.call(name, "GET", f"{team.path}/tasks-left")
    return bounds["min"], bounds["max"]


def test_held_tasks_count_and_answered_ones_do_not(site_on_each_database):
    team = Team(site_on_each_database, ["ada", "ben"], tasks=5, policy="2/2")
    team.answer("ada", "cat")
    team.take("ada", 2)
    assert (left(team, "ada"), left(team, "ben")) == ((4, 4), (5, 5))


@pytest.mark.slow
def test_an_annotator_cannot_count_out_gold_tasks(site):
    team = Team(site, ["ada"], tasks=5, gold={"rate": 0.5})
    assert (left(team, "ada"), left(team, "lead")) == ((1, 99), (5, 5))
    team = Team(site, ["ada"], tasks=234)
    assert (left(team, "ada"), left(team, "lead")) == ((200, 299), (234, 234))


@pytest.mark.slow(release=True)
def test_counting_stops_in_a_large_project(site):
    assert left(Team(site, ["ada"], tasks=10_050), "lead") == (10_000, None)
