"""The texts that are offered for verification reveal neither a colleague's other answers nor which tasks are gold."""

import json

import pytest

from support.crew import Project
from support.form_imports import zipped
from support.gallery import ANSWERS, GALLERY, JOBS


def job_project(crew, job: str, rows: int = 1, **settings) -> Project:
    form = json.loads((GALLERY / f"{job}.json").read_text())["form"]
    project = Project(crew, kind="form", labels=[], form=form, policy="2/3", **settings)
    table = "".join((GALLERY / f"{job}.jsonl").read_text().splitlines(keepends=True)[:rows])
    files = {"rows.jsonl": table} | {path.name: path.read_bytes() for path in GALLERY.iterdir() if path.name in table}
    project.call("lead", "POST", "/imports?filename=job.zip", zipped(files), content_type="application/octet-stream")
    return project


def commit(project: Project, name: str, served: dict, answer: dict) -> dict:
    return project.crew.call(name, "POST", f"/assignments/{served['assignment']['id']}/drafts", {"answer": answer})


def other_answer(job: str) -> dict:
    """Another answer to the first row. A text that everybody verifies stays, because showing it is its purpose."""
    first = ANSWERS[job][0]
    changes = {
        "post-edit": {"adequacy": 5}, "write-reply": {}, "rank-replies": {"ranking": [[3], [2], [1], [0]]},
        "rate-chat": {"helpful": [1, 1]}, "intent-slots": {"slots": []}, "relations": {"relations": []},
        "check-agent": {"verdict": "fail"}, "sound-events": {"events": []}, "speaker-turns": {"words": ["No.", "Yes."]}}
    return first | changes[job] if job in changes else ANSWERS[job][1]


@pytest.mark.slow
@pytest.mark.parametrize("job", JOBS)
def test_what_a_person_is_served_does_not_depend_on_a_colleagues_answer(crew, job):
    project = job_project(crew, job)
    earlier = project.answer("ann", ANSWERS[job][0])

    def seen():
        return project.take("bob")["task"], project.call("bob", "GET", "/desk")

    before = seen()
    project.send("ann", "PUT", earlier, other_answer(job))
    assert seen() == before


@pytest.mark.both_databases
def test_a_conditional_text_is_offered_once_the_condition_is_committed(crew):
    project = job_project(crew, "check-caption")
    written = {"accurate": "no", "rewritten": "A red boat."}
    project.answer("ann", written)
    served = project.take("bob")
    assert served["task"]["deferred_drafts"] == ["rewritten"] and "red boat" not in json.dumps(served)
    assert f"POST /api/v1/assignments/{served['assignment']['id']}/drafts" in served["task"]["notice"]
    with pytest.raises(AssertionError, match=": 422 "):
        commit(project, "bob", served, {})
    assert commit(project, "bob", served, {"accurate": "no"})["drafts"] == {"rewritten": ["A red boat."]}
    again = project.take("bob")["task"]
    assert again["drafts"] == {"rewritten": ["A red boat."]} and "notice" not in again
    with pytest.raises(AssertionError, match="only your own text"):
        commit(project, "bob", served, {"accurate": "yes"})
    with pytest.raises(AssertionError, match="only your own text"):
        project.send("bob", "POST", served, {"accurate": "yes"})
    project.send("bob", "POST", served, written)
    with pytest.raises(AssertionError, match="only your own text"):
        project.send("bob", "PUT", served, {"accurate": "yes"})
    assert json.loads(project.tasks()[0]["consensus"]["label"]) == written


@pytest.mark.slow
def test_a_commitment_follows_a_renamed_label_and_opens_only_its_own_texts(crew):
    project = job_project(crew, "check-caption")
    project.answer("ann", {"accurate": "no", "rewritten": "A red boat."})
    served = project.take("bob")
    assert commit(project, "bob", served, {"accurate": "yes"})["drafts"] == {"rewritten": []}
    change = {"action": "rename", "question": "accurate", "labels": ["yes"], "to": "right", "confirm": True}
    project.call("lead", "POST", "/label-changes", change)
    assert project.send("bob", "POST", served, {"accurate": "right"})["annotation"]


@pytest.mark.both_databases
def test_gold_is_served_like_any_other_task(crew):
    project = job_project(crew, "post-edit", rows=3, gold={"rate": 0.5})
    project.load("gold", [{"task": project.tasks()[0]["id"], "adequacy": 5}])
    for name in ("ann", "bob"):
        while served := project.take(name):
            assert (served["task"]["drafts"], served["task"]["deferred_drafts"]) == ({"edited": []}, ["edited"])
            project.send(name, "POST", served, {"adequacy": 5, "edited": "Better."})
    assert [task["state"] for task in project.tasks()] == ["settled"] * 3
