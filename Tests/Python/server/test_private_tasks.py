"""A task flagged as private goes nowhere until an expert has decided, and annotators learn nothing by the way."""

import json

import pytest

from support.crew import Project
from support.cuts import download
from support.form_imports import zipped
from support.pictures import encoded, scene
from support.server import wait_for

pytestmark = pytest.mark.both_databases


def flag(project: Project, served: dict, name: str = "ann") -> int:
    return project.crew.call(name, "POST", f"/tasks/{served['task']['id']}/flags", {"reason": "private"})["id"]


def copied_chunks(project: Project) -> list[dict]:
    copy = project.call("lead", "POST", "/copies", {"name": f"Copy of {project.id}", "data": True})["id"]
    tasks = wait_for(lambda: project.crew.call("lead", "GET", f"/projects/{copy}/tasks")["tasks"], "the copy")
    return [task["chunk"] for task in tasks]


def test_labeling_all_matches_leaves_a_private_task(crew):
    project = crew.texts(3)
    flag(project, project.take("ann"))
    action = project.call("rae", "POST", "/task-actions", {"action": "label", "label": "cat", "filter": {}})
    assert [(entry["reason"], entry["count"]) for entry in action["unchanged"]] == [("withheld", 1)]
    assert [task["state"] for task in project.tasks()] == ["open", "settled", "settled"]


def test_settling_a_group_leaves_a_private_task(crew):
    project = crew.texts(3, columns={"text": "The very same words"})
    project.call("rae", "POST", "/groups", {"basis": "text"})
    flag(project, {"task": project.tasks()[0]}, "rae")
    for act in ({"action": "confirm"}, {"action": "settle", "label": "cat"}):
        [group] = (entry["group"] for entry in project.call("rae", "GET", "/groups")["groups"])
        project.call("rae", "POST", f"/groups/{group['id']}/acts", act | {"revision": group["revision"]})
    assert [task["state"] for task in project.tasks()] == ["open", "settled", "settled"]


def test_accepting_predictions_leaves_a_private_task(crew):
    project = crew.texts(2, columns={"prediction": "cat", "score": 0.9, "model": "m"})
    flag(project, {"task": project.tasks()[0]}, "rae")
    assert project.accept_predictions()["accepted"] == 1


def test_a_settled_task_enters_no_version_until_its_flag_is_resolved(crew):
    project = crew.texts(2, "1/1")
    raised = flag(project, project.answer("ann", "cat"))
    with pytest.raises(AssertionError, match="409 .*flagged as private"):
        project.freeze()
    project.answer("ann", "dog")
    version = project.call("lead", "POST", "/versions", {})
    assert version["examples"] == 1
    assert version["notes"] == ["Tasks that were left out because they are flagged as private: 1."]
    project.call("rae", "PUT", f"/flags/{raised}/resolution")
    assert project.call("lead", "POST", "/versions", {})["examples"] == 2


def test_a_copy_has_neither_flagged_texts_nor_those_discarded_for_it(crew):
    project = crew.texts(4)
    flagged, discarded, merely_discarded, _ = project.tasks()
    for task in (flagged, discarded):
        flag(project, {"task": task}, "rae")
    both = [discarded["id"], merely_discarded["id"]]
    project.call("rae", "POST", "/task-actions", {"action": "discard", "tasks": both})
    assert [chunk["text"] for chunk in copied_chunks(project)] == ["Text 2", "Text 3"]


def test_a_copy_of_a_recording_lacks_its_private_part(crew):
    project = crew.recording(3, "2/3")
    first, second, third = project.tasks()
    flag(project, {"task": second}, "rae")
    starts = [task["chunk"]["start"] for task in (first, third)]
    assert [chunk["start"] for chunk in copied_chunks(project)] == pytest.approx(starts, abs=0.001)


def test_cutting_a_copy_again_does_not_bring_the_private_part_back(crew):
    project = crew.recording(3, "2/3")
    flag(project, {"task": project.tasks()[1]}, "rae")
    for _ in range(2):
        project.id = project.call("lead", "POST", "/copies", {"name": f"Copy of {project.id}", "data": True})["id"]
        chunks = [task["chunk"] for task in wait_for(project.tasks, "the copy")]
        assert len(chunks) == 2
    path = "/imports?filename=tones.vtt&as=predictions&cut=segments&model=m"
    with pytest.raises(AssertionError, match="cut"):
        project.call("lead", "POST", path, b"WEBVTT\n\n00:00.000 --> 00:04.000\nAll of it\n", content_type="text/vtt")
    assert [task["chunk"] for task in project.tasks()] == chunks


def test_a_cut_does_not_move_into_a_private_task(crew):
    project = crew.recording(2, "2/3")
    first, second = project.tasks()
    flag(project, {"task": second}, "rae")
    with pytest.raises(AssertionError, match="409 .*flagged as private"):
        crew.call("lead", "POST", f"/tasks/{first['id']}/cut", {"edge": "end", "sample": 32_000})


def test_a_download_lacks_a_private_task(crew):
    project = crew.texts(2)
    flag(project, {"task": project.tasks()[0]}, "rae")
    for format in ("table", "csv", "jsonl"):
        content = download(crew.site.lead, f"/api/v1/projects/{project.id}/task-search/download?format={format}")
        assert b"Text 1" in content and b"Text 0" not in content, format


def test_the_desk_forgets_a_task_that_somebody_else_flagged(crew):
    project = crew.texts(1)
    project.answer("bob", "cat")
    assert "Text 0" in json.dumps(project.call("bob", "GET", "/desk"))
    flag(project, project.take("ann"))
    assert "Text 0" not in json.dumps(project.call("bob", "GET", "/desk"))


def test_annotators_never_get_the_name_of_a_picture(crew):
    question = {"name": "origin", "kind": "classification", "labels": ["camera", "model"]}
    form = {"fields": [{"name": "image", "type": "image"}], "questions": [question]}
    project = Project(crew, kind="form", labels=[], form=form)
    archive = zipped({"generated_7.png": encoded(scene(1))})
    project.call("lead", "POST", "/imports?filename=set.zip", archive, content_type="application/octet-stream")
    served = project.answer("ann", {"origin": "model"})
    flag(project, served)
    assert "generated" not in json.dumps([served, *(project.call("ann", "GET", path) for path in ("/desk", "/flags"))])
    assert "generated" in json.dumps(project.tasks())


@pytest.mark.parametrize("way", ["count", "discard", "none"])
def test_whoever_filters_by_a_label_has_seen_it(crew, way):
    project = crew.texts(1, "1/3")
    task = project.answer("ann", "cat")["task"]["id"]
    if way == "discard":
        action = project.call("rae", "POST", "/task-actions", {"action": "discard", "filter": {"label": "cat"}})
        project.call("rae", "DELETE", f"/task-actions/{action['id']}")
    else:
        project.call("rae", "GET", "/task-search/counts" + ("?label=dog" if way == "count" else ""))
    project.call("lead", "POST", "/task-actions", {"action": "more_votes", "tasks": [task]})
    assert (project.take("rae") is not None) == (way == "none")
