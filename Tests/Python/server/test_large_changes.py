"""Changes that take several transactions have the result of one."""

import subprocess

from support.program import quorum_binary
from support.server import Server
from support.site import running_site


def two_speakers(count):
    return [{"id": n, "text": f"Text {n}", "group": "Ada" if n % 2 else "Bo"} for n in range(count)]


def test_an_erasure_of_many_tasks_has_one_tombstone_with_all_its_counts(crew):
    project = crew.texts(0, policy="1/1")
    project.load("items", [row | {"prediction": "cat", "model": "m"} for row in two_speakers(500)])
    project.load("annotations", [{"id": n, "annotator": "ann", "label": "cat"} for n in range(400)])
    project.freeze()
    expected = {"sources": 0, "chunks": 250, "answers": 200, "predictions": 250, "examples": 200}
    assert project.call("lead", "POST", "/erasures", {"speaker": "Ada", "confirm": True}).items() >= expected.items()
    [tombstone] = project.call("lead", "GET", "/erasures")["erasures"]
    assert tombstone.items() >= expected.items()
    assert project.call("lead", "GET", "/versions")["versions"][0]["erased"] == 200
    assert {task["group"] for task in project.call("lead", "GET", "/task-search?limit=500")["tasks"]} == {"Bo"}

    rest = project.call("lead", "POST", "/erasures", {"speaker": "Bo", "confirm": True})
    assert (rest["sources"], rest["chunks"], project.call("lead", "GET", "/sources")["sources"]) == (1, 250, [])


def test_a_restored_backup_loses_every_batch_of_an_erasure(tmp_path):
    data = tmp_path / "data"
    with running_site(data) as site:
        root = f"/api/v1/projects/{site.create_project('Two', kind='classification', labels=['a', 'b'])['id']}"
        table = "id,text,group\n" + "".join("{id},{text},{group}\n".format(**row) for row in two_speakers(500))
        site.lead.call("POST", f"{root}/imports?filename=rows.csv", table.encode(), "text/csv")
        subprocess.run([quorum_binary(), "backup", "--data", data, "--out", tmp_path / "backup"], check=True)
        site.lead.call("POST", f"{root}/erasures", {"speaker": "Ada", "confirm": True})
    restored = tmp_path / "restored"
    restore = ["restore", "--from", tmp_path / "backup", "--data", restored, "--old-data", data]
    subprocess.run([quorum_binary(), *restore], check=True)
    with Server(restored) as visitor:
        tasks = visitor.log_in("lead").call("GET", f"{root}/task-search?limit=500")["tasks"]
    assert [task["group"] for task in tasks] == ["Bo"] * 250


def test_an_allocation_takes_all_of_many_tasks(crew):
    project = crew.texts(0)
    project.load("items", two_speakers(10_010))
    terms = {"people": [crew.ids["ann"]], "basis": "group", "value": "Ada"}
    assert project.call("lead", "POST", "/allocations", terms)["tasks"]["open"] == 5005
