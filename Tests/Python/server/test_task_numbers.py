"""Tasks are numbered from 1 in each project, while their IDs stay."""

import csv
import io
import json
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.cuts import bursts, download
from support.desk import Team
from support.erasure import deployment
from support.lifecycle import refusal
from support.older_data import older_data
from support.program import REPOSITORY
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


@pytest.mark.slow
def test_simultaneous_uploads_share_no_number(site_on_each_database):
    team = Team(site_on_each_database, [], 1)
    with ThreadPoolExecutor(6) as pool:
        list(pool.map(lambda n: team.site.upload(team.project, f"{n}.txt", f"Passage {n}.".encode()), range(6)))
    wait_for(lambda: len(numbers(team)) == 7, "the uploads to be cut")
    assert numbers(team) == list(range(1, 8))


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(tmp_path_factory, request):
    with deployment(tmp_path_factory.mktemp("numbers"), request.param) as service:
        yield service


@pytest.fixture(params=["sqlite", "postgres"])
def new_service(tmp_path, request):
    """Its first task gets the ID 1."""
    with deployment(tmp_path, request.param) as service:
        yield service


def add_notes(service, root: str, group: str, count: int) -> None:
    rows = [{"text": f"Note {number} of {group}", "group": group} for number in range(count)]
    service.load(root, rows, f"{group}.jsonl")


def tasks_of(service, root: str) -> dict[int, dict]:
    """By number."""
    return {task["number"]: task for task in service.call("GET", f"{root}/tasks", limit=500)["tasks"]}


@pytest.mark.slow
def test_number_is_not_reused_after_an_erasure_or_a_restore(service):
    root = service.project("Notes")
    add_notes(service, root, "a", 2)
    add_notes(service, root, "b", 2)
    service.erase(root, speaker="b")
    add_notes(service, root, "c", 1)
    assert list(tasks_of(service, root)) == [1, 2, 5]

    backup = service.back_up("backup")
    add_notes(service, root, "d", 3)
    if service.postgres:
        manual = (REPOSITORY / "docs/reference/operating/backup.md").read_text()
        psql = ["psql", service.postgres, "--no-psqlrc", "--set=ON_ERROR_STOP=1", "-At"]
        saved = subprocess.check_output(psql, input=re.search(r"<<'SQL'\n(.*)\nSQL", manual, re.DOTALL)[1], text=True)
    service.restore(backup)
    if service.postgres:
        subprocess.check_output(psql, input=saved, text=True)
    add_notes(service, root, "e", 1)
    assert list(tasks_of(service, root)) == [1, 2, 5, 9]


@pytest.mark.slow
def test_number_is_not_reused_after_cutting_again(service):
    root = service.project("Talk", kind="transcription", labels=[], chunking={"min": 1, "max": 2.5, "pause": 0.3})
    service.upload(root, bursts(3, rate=8000), "talk.wav")
    assert list(tasks_of(service, root)) == [1, 2, 3]
    captions = b"1\n00:00:00,000 --> 00:00:03,000\nOne and two\n\n2\n00:00:03,500 --> 00:00:05,000\nThree\n"
    service.call("POST", f"{root}/imports", captions, filename="talk.srt", cut="segments", **{"as": "predictions"})
    assert list(tasks_of(service, root)) == [4, 5]


@pytest.mark.slow
def test_import_takes_numbers_and_never_mistakes_one_for_an_id_in_silence(new_service):
    service = new_service
    pilot, root = service.project("Pilot"), service.project("Notes")
    for group in "abc":
        add_notes(service, pilot, group, 2)
        add_notes(service, root, group, 70)
    service.erase(root, speaker="b")
    tasks = tasks_of(service, root)

    def load(*rows: dict, **query) -> dict:
        return service.load(root, [{"annotator": "ada", "label": "dog"} | row for row in rows], "labels.jsonl",
                            "annotations", **query)

    assert load({"task_number": "#1"}, {"task_number": "141"})["notes"] == []
    load(*({"row": number} for number in tasks if number % 2), task_number_column="row")
    assert [number for number, task in tasks_of(service, root).items() if task["consensus"]] == list(tasks)[::2]
    for row, problem in [
        ({"task_number": 100}, "no task #100"), ({"task_number": "first"}, "not a task number"),
        ({"task": 1}, "a task has that number"), ({"task": tasks[20]["id"], "task_number": 22}, "number 20, not 22"),
    ]:
        with refusal(422, problem):
            load(row)

    for query in ({"dry_run": "true"}, {}):
        [note] = load({"task": 20}, **query)["notes"]
        assert "show as #18, not #20" in note
    assert load({"task": tasks[210]["id"]})["notes"] == load({"task": 20, "task_number": 18})["notes"] == []


@pytest.mark.slow
def test_downloads_have_the_number(service):
    add_notes(service, service.project("Pilot"), "a", 2)
    root = service.project("Downloaded")
    service.load(root, [{"text": "A note", "task_number": "ours"}])
    table, lines = (
        download(service.client(), f"/api/v1{root}/task-search/download?format={format}").decode("utf-8-sig")
        for format in ("csv", "jsonl"))
    [row] = csv.DictReader(io.StringIO(table))
    assert (row["task_number"], row["metadata.task_number"]) == ("1", "ours")
    assert int(row["task"]) == tasks_of(service, root)[1]["id"] > 1
    assert json.loads(lines)["task_number"] == 1


@pytest.mark.slow
def test_the_upgrade_numbers_the_tasks_of_each_project(tmp_path, database):
    with Server(older_data(63, tmp_path / "data", database), database) as visitor:
        lead = visitor.log_in("lead", "fixture-password")
        projects = lead.call("GET", "/api/v1/projects")["projects"]
        lists = [lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"] for project in projects]
    assert any(task["id"] != task["number"] for tasks in lists for task in tasks)
    for tasks in lists:
        assert [task["number"] for task in tasks] == list(range(1, len(tasks) + 1))
