"""Tasks are numbered from 1 in each project, while their IDs stay."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from support.desk import Team
from support.older_data import older_data
from support.server import Server, wait_for

pytestmark = pytest.mark.both_databases


def numbers(team: Team, query: str = "") -> list[int]:
    return [row["number"] for row in team.call("lead", "GET", f"{team.path}/task-search?{query}")["tasks"]]


def test_numbers_run_through_imports_outlast_an_erasure_and_are_found(site_on_each_database):
    other, team = (Team(site_on_each_database, [], 0) for _ in range(2))
    for group in "xyz":
        for each in (other, team):
            each.import_table(f"text,group\nOne {group},{group}\nTwo {group},{group}\n", f"filename={group}.csv")
    assert numbers(team) == numbers(other) == [1, 2, 3, 4, 5, 6]
    team.call("lead", "POST", f"{team.path}/erasures", {"speaker": "y", "confirm": True})
    found = [numbers(team, f"q=%23{number}&by_number=true") for number in range(1, 8)]
    assert found == [[1], [2], [], [], [5], [6], []]
    last, foreign = team.tasks()[-1]["id"], other.tasks()[0]["id"]
    assert numbers(team, f"q={last}") == numbers(team, "q=6&by_number=true") == [6]
    assert team.call("lead", "GET", f"{team.path}/task-numbers?tasks={last},{foreign}") == {"numbers": {str(last): 6}}
    copy = team.call("lead", "POST", f"{team.path}/copies", {"name": "Copy", "data": True})
    copied = team.call("lead", "GET", f"/projects/{copy['id']}/tasks")["tasks"]
    assert [task["number"] for task in copied] == [1, 2, 3, 4]


def test_simultaneous_uploads_share_no_number(site_on_each_database):
    team = Team(site_on_each_database, [], 1)
    with ThreadPoolExecutor(6) as pool:
        list(pool.map(lambda n: team.site.upload(team.project, f"{n}.txt", f"Passage {n}.".encode()), range(6)))
    wait_for(lambda: len(numbers(team)) == 7, "the uploads to be cut")
    assert numbers(team) == list(range(1, 8))


def test_the_upgrade_numbers_the_tasks_of_each_project(tmp_path, database):
    with Server(older_data(63, tmp_path / "data", database), database) as visitor:
        lead = visitor.log_in("lead", "fixture-password")
        projects = lead.call("GET", "/api/v1/projects")["projects"]
        lists = [lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"] for project in projects]
    assert any(task["id"] != task["number"] for tasks in lists for task in tasks)
    for tasks in lists:
        assert [task["number"] for task in tasks] == list(range(1, len(tasks) + 1))
