"""Long operations take effect in the order in which they were acknowledged.

With batches of one task, a request leaves most of its operation unfinished.
"""

import json
import os
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.cuts import download
from support.erasure import deployment
from support.histories.interleaving import run_interleaved
from support.run_size import quick_or_whole
from support.server import wait_for

pytestmark = pytest.mark.both_databases

TASKS = 24


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("operations"), request.param, QUORUM_MAX_BATCH="1") as running:
        yield running


@pytest.fixture(scope="module")
def reference(tmp_path_factory):
    """A server that finishes each of these small operations within its request."""
    with deployment(tmp_path_factory.mktemp("reference"), "sqlite") as running:
        yield running


class Project:
    def __init__(self, service, name: str):
        self.service, self.root = service, service.project(name[-60:])
        groups = ["Wilhelmina"] * (TASKS // 2) + ["Other"] * (TASKS // 2)
        service.load(self.root, [{"id": n, "text": f"row {n}", "group": group} for n, group in enumerate(groups)])
        self.last = self.tasks()[-1]["id"]

    def call(self, method: str, path: str, body=None, **query):
        return self.service.call(method, self.root + path, body, **query)

    def act(self, action: str, **fields) -> int:
        selection = {} if "tasks" in fields else {"filter": {}}
        return self.call("POST", "/task-actions", {"action": action} | selection | fields)["id"]

    def finish(self) -> None:
        wait_for(lambda: not self.service.sql("SELECT 1 FROM operation"), "the operations")

    def tasks(self) -> list[dict]:
        return self.call("GET", "/task-search", limit=500)["tasks"]

    def results(self) -> list[str]:
        self.finish()
        return [task["consensus"]["label"] if task["consensus"] else task["state"] for task in self.tasks()]


@pytest.fixture
def project(service, request) -> Project:
    return Project(service, request.node.name)


@pytest.mark.slow
def test_a_download_has_the_results_of_earlier_actions(project):
    project.act("discard")
    assert b"row" not in download(project.service.client(), f"/api/v1{project.root}/task-search/download?format=table")


def test_a_version_has_the_results_of_earlier_actions(project):
    project.act("label", label="cat")
    project.act("discard", filter={"group": "Other"})
    assert project.call("POST", "/versions", {})["examples"] == TASKS // 2


@pytest.mark.slow
def test_a_later_label_wins(project):
    project.act("label", label="cat")
    project.act("label", label="dog", tasks=[project.last])
    assert project.results() == ["cat"] * (TASKS - 1) + ["dog"]


def test_an_erasure_does_not_stop_an_action(project):
    project.act("label", label="cat")
    project.service.erase(project.root, speaker="Wilhelmina")
    assert project.results() == ["cat"] * (TASKS // 2)


@pytest.mark.slow
def test_a_discard_during_an_undo_stays(project):
    action = project.act("discard")
    project.finish()
    project.call("DELETE", f"/task-actions/{action}")
    project.act("discard", tasks=[project.last])
    assert project.results() == ["open"] * (TASKS - 1) + ["discarded"]


@pytest.mark.slow
def test_an_undo_that_came_too_early_can_be_repeated(project):
    first, second = (project.act("label", label=label) for label in ("cat", "dog"))
    for action in (first, second, first):
        project.call("DELETE", f"/task-actions/{action}")
    assert project.results() == ["open"] * TASKS
    with pytest.raises(AssertionError, match=": 409 "):
        project.call("DELETE", f"/task-actions/{first}")


@pytest.mark.slow
def test_a_form_goes_on_growing_after_a_crash_while_people_label(service):
    root = service.project("Growing", {"ann": "annotator"})
    service.load(root, [{"id": n, "text": f"row {n}"} for n in range(101)])
    service.load(root, [{"id": n, "annotator": "x", "label": "cat"} for n in range(100)], "x.jsonl", "annotations")
    held = service.call("POST", f"{root}/assignments", by="ann")
    form = service.call("GET", root)["form"]
    form["questions"].append({"name": "size", "kind": "rating", "earlier_tasks": "ask"})
    with ThreadPoolExecutor(1) as pool:
        request = pool.submit(service.call, "PATCH", root, {"form": form})
        while not request.done() and not service.sql("SELECT 1 FROM operation WHERE kind = 'deciding'"):
            pass
        service.kill()
    assert service.sql("SELECT 1 FROM operation WHERE kind = 'deciding'")
    service.start()
    service.call("POST", f"/assignments/{held['assignment']['id']}/annotation", {"answer": "dog"}, by="ann")
    wait_for(lambda: not service.sql("SELECT 1 FROM operation"), "the operations")
    while service.answer(root, "ann", '{"size": 2}'):
        pass
    tasks = service.call("GET", f"{root}/task-search", limit=500)["tasks"]
    assert [json.loads(task["consensus"]["label"]) for task in tasks] == [
        {"label": label, "size": 2} for label in ["cat"] * 100 + ["dog"]]


def test_an_interrupted_erasure_withholds_its_tasks_and_finishes_by_itself(service):
    root = service.project("Interrupted")
    service.load(root, [{"text": f"row {n}", "group": "Ottoline" if n < 60 else "Other"} for n in range(61)])
    service.call("POST", f"{root}/task-actions", {"action": "serve_again", "filter": {}})
    service.interrupt_erasure(root, speaker="Ottoline")
    assert service.sql("SELECT speaker FROM operation WHERE kind = 'erasure'") == [("Ottoline",)]
    service.start()
    assert service.call("POST", f"{root}/assignments")["task"]["chunk"]["text"] == "row 60"
    assert len(service.call("GET", f"{root}/task-search")["tasks"]) == 1
    [erasure] = wait_for(lambda: service.call("GET", f"{root}/erasures")["erasures"], "the erasure")
    assert erasure["chunks"] == 60
    subject = root.replace("/projects/", "project ")
    [(detail,)] = service.sql(f"SELECT detail FROM audit_event WHERE action = 'data.erased' AND subject = '{subject}'")
    assert " 60 chunks" in detail
    service.assert_erased("Ottoline")


def test_an_erasure_reaches_a_text_that_arrives_after_its_last_search(tmp_path):
    with deployment(tmp_path, "sqlite") as site:
        root = site.project("Arriving")
        site.load(root, [{"text": "early", "group": "Peregrine"}, {"text": "kept", "group": "Other"}])
        # The trigger stands in for an import that commits between the search and the deletion.
        site.sql("""
            CREATE TRIGGER arrive AFTER UPDATE OF erasure ON chunk WHEN NEW.text = 'early' BEGIN
                INSERT INTO chunk (source, ordinal, first_unit, end_unit, text, group_name)
                VALUES (NEW.source, 9, 0, 4, 'late', NEW.group_name);
            END""")
        site.erase(root, speaker="Peregrine")
        assert site.call("GET", f"{root}/erasures")["erasures"][0]["chunks"] == 2
        assert site.sql("SELECT text FROM chunk") == [("kept",)]


@pytest.mark.slow
def test_an_action_that_was_never_acknowledged_is_removed(project):
    action = project.act("serve_again", tasks=[project.last])
    project.service.sql(f"UPDATE task_action SET state = 'selecting', created_at = 0 WHERE id = {action}")
    project.service.restart()
    wait_for(lambda: not project.service.sql(f"SELECT 1 FROM task_action WHERE id = {action}"), "maintenance")


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(int(os.environ.get("QUORUM_INTERLEAVED_SEEDS", quick_or_whole(2, 40)))))
def test_an_interleaved_history_ends_like_one_that_waits(service, reference, seed):
    assert run_interleaved(service, reference, seed, steps=quick_or_whole(40, 100)) > 0
