"""A project's own question, its labels' descriptions and the words at its scale's ends."""

import pytest

from support.models import ModelServer, ProjectModel
from support.review import Project, refused
from support.site import running_site

WORDING = {"question": "Which letter?", "label_descriptions": {"a": "The first", "b": "The second"}}


def patch(project: Project, changes: dict, etag: str = "*") -> dict:
    path = f"/api/v1/projects/{project.id}"
    return project.lead.call("PATCH", path, changes, "application/merge-patch+json", {"If-Match": etag})


def change(project: Project, action: str, labels: list[str], **more) -> dict:
    project.call("POST", "/label-changes", {"action": action, "labels": labels, "confirm": True} | more)
    return project.call("GET", "")["label_descriptions"]


def test_descriptions_follow_their_labels_and_are_copied(site_on_each_database):
    labels = ["a", "b", "c", "camelCase", "snake_case"]
    project = Project.create(site_on_each_database.lead, labels=labels, **WORDING)
    patch(project, {"label_descriptions": {"camelCase": "Humps", "snake_case": "Flat"}})
    assert change(project, "merge", ["camelCase", "snake_case"], to="c")["c"] == "Humps; Flat"
    assert change(project, "rename", ["a"], to="alpha") == {"alpha": "The first", "b": "The second", "c": "Humps; Flat"}
    assert "b" not in change(project, "retire", ["b"])
    patch(project, {"label_descriptions": {"c": None}})
    kept = {"alpha": "The first", "b": "The second"}
    assert change(project, "restore", ["b"]) == kept
    copy = project.call("POST", "/copies", {"name": f"Copy of {project.name}"})
    assert (copy["question"], copy["label_descriptions"]) == ("Which letter?", kept)
    assert patch(project, {"labels": ["b", "d"]})["label_descriptions"] == {"b": "The second"}
    assert "Which letter" not in str(project.lead.call("GET", "/api/v1/audit"))


@pytest.mark.slow
def test_wording_is_no_part_of_a_version(site_on_each_database):
    project = Project.create(site_on_each_database.lead)
    project.import_answers({"one": "aa", "two": "bb"})
    frozen = project.call("POST", "/versions", {})
    assert patch(project, WORDING).items() >= WORDING.items()
    assert project.call("POST", "/versions", {})["digest"] == frozen["digest"]


@pytest.mark.slow
@pytest.mark.parametrize("changes, reason", [
    ({"question": "x" * 301}, "at most 300"),
    ({"label_descriptions": {"z": "Last"}}, "not a label"),
    ({"label_descriptions": {"a": "two\nlines"}}, "line break"),
    ({"scale_ends": {"lowest": "Bad"}}, "has no scale"),
])
def test_bad_wording_is_refused(site, changes, reason):
    with refused(422, reason):
        patch(Project.create(site.lead), changes)


@pytest.mark.slow
def test_a_chat_model_reads_the_wording(tmp_path):
    reply = {"choices": [{"message": {"content": '{"label": "a", "rating": 1}'}, "finish_reason": "stop"}]}
    rating = {"kind": "rating", "labels": [], "scale_ends": {"highest": "Perfect"}, "guidelines": "Be fair."}
    with running_site(tmp_path / "data", ["--private-models"]) as site, ModelServer(lambda _: reply) as server:
        for settings, expected in [
            (WORDING, "Which letter?\n\n- a: The first\n- b: The second"), (rating, "- 5: Perfect\n\nBe fair."),
        ]:
            project = Project.create(site.lead, **settings)
            project.import_rows("items", [{"text": "one"}])
            model = ProjectModel(site.lead, {"id": project.id})
            model.connect(server.url, api="chat")
            model.run()
            assert expected in server.requests[-1].json["messages"][0]["content"]
