"""Renaming, merging and retiring labels, through the API and on the labels page."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.lifecycle import Project, quorum, refusal, running_site
from support.server import wait_for

ANIMALS = ["cat", "kitten", "dog", "bird"]


def animals(site, name: str) -> Project:
    """Has tasks in every state, and labels from the quorum, an expert, a model and a gold answer."""
    project = Project.create(site, name, ANIMALS)
    project.add_answers(
        agreed=["kitten", "kitten"], open=["cat", "kitten"], contested=["cat", "kitten", "dog"],
        expert=["kitten", "dog", "bird"], other=["dog", "dog"])
    decision = {"action": "decide", "label": "kitten"}
    site.lead.call("POST", f"/api/v1/tasks/{project.tasks()['expert']['id']}/adjudication", decision)
    project.add("predictions", [{"id": "model", "label": "kitten", "score": 0.99, "model": "m"}])
    project.call("POST", "/acceptances", {"model": "m", "threshold": 0.9, "checked_share": 0})
    project.add("gold", [{"id": "gold", "label": "kitten"}])
    return project


def exported(site, database, project: Project, version: str, out, format: str = "jsonl") -> dict[str, bytes]:
    done = quorum(
        "export", "--data", site.data, *database, "--project", project.id, "--version", version, "--format", format,
        "--fail-on", "none", "--out", out)
    assert done.returncode == 0, done.stdout + done.stderr
    return {str(path.relative_to(out)): path.read_bytes() for path in out.rglob("*") if path.is_file()}


def test_a_merge_is_previewed_decides_anew_and_leaves_versions_alone(tmp_path, database):
    with running_site(tmp_path / "data", database) as site:
        project = animals(site, "Animals")
        first = project.freeze()
        before, export = project.outcomes(), exported(site, database, project, "v1", tmp_path / "before")
        assert (before["open"], before["contested"], before["model"]) == ("open", "contested", "kitten")

        preview = project.change_labels("merge", ["cat", "kitten"], to="cat", confirm=False)
        assert preview == {
            "state": "preview", "answers": 5, "labels": 4, "predictions": 1, "gold": 1, "settling": 2, "overturned": 0,
            "estimated": False}
        assert project.outcomes() == before and project.call("GET")["labels"] == ANIMALS

        assert project.change_labels("merge", ["cat", "kitten"], to="cat") == preview | {"state": "done"}
        assert project.outcomes() == dict.fromkeys(before, "cat") | {"other": "dog"}
        project.change_labels("rename", ["cat"], to="feline")
        assert project.call("GET")["labels"] == ["feline", "dog", "bird"]
        assert project.call("GET", "/labels")["labels"][0] == {
            "name": "feline", "retired": False, "former_names": ["cat", "kitten"], "answers": 7, "tasks": 5}

        assert exported(site, database, project, "v1", tmp_path / "after") == export
        assert project.call("GET", "/versions/v1")["digest"] == first["digest"] != project.freeze()["digest"]
        lineage = [content for name, content in export.items() if "lineage" in name]
        assert lineage and all(b"kitten" in content for content in lineage)
        second = exported(site, database, project, "v2", tmp_path / "v2")
        assert not any(b"kitten" in content for content in second.values())


@pytest.mark.slow
def test_a_large_project_is_relabeled_in_the_background(tmp_path, database):
    with running_site(tmp_path / "data", database) as site:
        project = Project.create(site, "Large", ANIMALS)
        project.add("items", [{"id": f"item-{number}"} for number in range(5200)])
        project.add_answers(**{"item-0": ["cat", "kitten"], "item-5199": ["cat", "kitten"]})
        # The request does 5,000 tasks at most, so only the background work can reach the last item.
        project.change_labels("merge", ["kitten"], to="cat")
        wait_for(lambda: not project.call("GET", "/labels")["applying"], "the merge to be applied")
        assert project.freeze()["examples"] == 2


def test_label_sets_and_spans_are_merged_without_duplicates(site):
    sets = Project.create(site, "Sets", ANIMALS, kind="multilabel")
    sets.add_answers(both=[["cat", "kitten"]] * 2, split=[["cat", "dog"], ["dog", "kitten"], ["dog"]])
    assert sets.outcomes()["split"] == '["dog"]'
    assert sets.change_labels("merge", ["cat", "kitten"], to="feline")["overturned"] == 1
    assert sets.outcomes() == {"both": '["feline"]', "split": '["dog","feline"]'}

    def marked(*labels):
        return [{"start": 0, "end": 4, "label": label} for label in labels]

    spans = Project.create(site, "Spans", ANIMALS, kind="span")
    spans.add_answers(both=[marked("cat", "kitten")] * 2, open=[marked("cat"), marked("kitten")])
    assert spans.change_labels("merge", ["cat", "kitten"], to="cat")["settling"] == 1
    assert [json.loads(label) for label in spans.outcomes().values()] == [marked("cat")] * 2


def test_a_settled_task_stays_settled_under_a_stricter_quorum(site):
    project = Project.create(site, "Stricter", ANIMALS)
    project.add_answers(one=["kitten", "kitten"])
    site.lead.call(
        "PATCH", f"/api/v1/projects/{project.id}", {"policy": "4/7"}, "application/merge-patch+json", {"If-Match": "*"})
    project.change_labels("merge", ["kitten"], to="cat")
    assert project.outcomes() == {"one": "cat"}


@pytest.mark.slow
def test_undoing_a_correction_gives_the_earlier_label_its_present_name(site):
    project = Project.create(site, "Corrected", ANIMALS)
    project.add_answers(one=["kitten", "kitten"])
    draft = {"replaces": "kitten", "label": "dog"}
    correction = site.lead.call("POST", f"/api/v1/tasks/{project.tasks()['one']['id']}/corrections", draft)
    project.change_labels("rename", ["kitten"], to="young cat")
    site.lead.call("DELETE", f"/api/v1/adjudications/{correction['adjudication']['id']}")
    assert project.outcomes() == {"one": "young cat"}


@pytest.mark.slow
def test_answers_on_their_way_and_imports_may_use_former_labels(site, tmp_path):
    project = Project.create(site, "On its way", ANIMALS, policy="1/1")
    project.add("items", [{"id": item} for item in ("a", "b", "c")])

    def take():
        path = f"/api/v1/assignments/{project.call('POST', '/assignments')['assignment']['id']}/annotation"
        return lambda answer: site.lead.call("POST", path, {"answer": answer})

    answer = take()
    project.change_labels("rename", ["kitten"], to="young cat")
    answer("kitten")
    answer = take()
    project.change_labels("retire", ["bird", "dog"])
    answer("bird")
    with refusal(422, "choose one of: cat, young cat"):
        take()("bird")
    project.add_answers(d=["kitten"], e=["bird"])
    assert project.outcomes() == {"a": "young cat", "b": "bird", "c": "open", "d": "young cat", "e": "bird"}

    # The version has the retired label that occurs, but not the other one.
    project.freeze()
    card = exported(site, [], project, "v1", tmp_path / "out", "webdataset")["README.md"].decode()
    assert "2 is `bird`" in card and "`dog`" not in card
    project.change_labels("restore", ["dog"])
    project.change_labels("add", ["kitten"])
    project.change_labels("reorder", ["kitten", "dog", "cat", "young cat"])
    assert project.call("GET")["labels"] == ["kitten", "dog", "cat", "young cat"]
    project.add_answers(f=["kitten"])
    assert project.outcomes()["f"] == "kitten"


@pytest.mark.slow
def test_impossible_changes_say_what_is_wrong(site):
    project = Project.create(site, "Impossible", ANIMALS)
    project.change_labels("retire", ["bird"])
    for action, labels, fields, message in [
        ("rename", ["cow"], {"to": "ox"}, "is not a label of this project"),
        ("rename", ["cat"], {"to": "dog"}, "already has the label"),
        ("rename", ["cat"], {}, "new name is missing"),
        ("add", ["bird"], {}, "bring it back instead"),
        ("add", ["a\nb"], {}, "line break"),
        ("merge", ["cat"], {"to": "cat"}, "at least two"),
        ("merge", ["cat", "kitten", "dog"], {"to": "pet"}, "would leave 1"),
        ("retire", ["cat", "dog"], {}, "would leave 1"),
        ("reorder", ["dog", "cat"], {}, "every current label once"),
    ]:
        with refusal(422, message):
            project.change_labels(action, labels, **fields)
    assert project.call("GET")["labels"] == ["cat", "kitten", "dog"]
    with refusal(422, "has no labels"):
        Project(site.lead, site.create_project("Speech")["id"]).change_labels("add", ["cat"])


@pytest.fixture
def labels_page(site, new_page, request):
    project = animals(site, request.node.name)
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/settings#labels")
    expect(page.locator("#label-usage")).to_contain_text("Annotators choose from 4 labels.")
    return project, page


@pytest.mark.slow
def test_labels_are_merged_on_the_page_after_a_preview(labels_page):
    project, page = labels_page
    expect(page.get_by_role("row", name="Select kitten").get_by_role("cell").nth(1)).to_have_text("3")
    for label in ("cat", "kitten"):
        page.get_by_label(f"Select {label}").check()
    page.get_by_role("button", name="Merge selected").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.locator("dd")).to_have_text(["7", "4", "1", "1", "2", "0"])
    dialog.get_by_label("Name of the merged label").fill("dog")
    dialog.get_by_role("button", name="Merge labels").click()
    expect(dialog.get_by_role("alert")).to_contain_text("is another label")
    dialog.get_by_label("Name of the merged label").fill("<b>feline")
    dialog.get_by_role("button", name="Merge labels").click()
    expect(page.get_by_role("rowheader").first).to_have_text("<b>feline formerly cat and kitten")
    assert project.outcomes()["contested"] == "<b>feline"


@pytest.mark.slow(release=True)
def test_labels_are_added_moved_renamed_and_retired_with_undo(labels_page):
    project, page = labels_page
    names = page.locator("#current .said")
    page.get_by_role("button", name="Move bird up").press("Enter")
    page.keyboard.press("Enter")
    page.get_by_label("New labels").fill("fish\nfrog")
    page.get_by_role("button", name="Add labels").click()
    order = ["cat", "bird", "kitten", "dog", "fish", "frog"]
    expect(names).to_have_text(order)

    page.get_by_role("button", name="Rename dog").click()
    page.get_by_label("New name").fill("hound")
    page.keyboard.press("Enter")
    expect(names.nth(3)).to_have_text("hound")
    page.get_by_role("button", name="Undo", exact=True).click()
    expect(names).to_have_text(order)

    page.get_by_role("button", name="Retire bird").click()
    page.get_by_role("dialog").get_by_role("button", name="Retire").click()
    expect(page.get_by_role("button", name="Bring back bird")).to_be_visible()
    page.get_by_role("button", name="Undo", exact=True).click()
    expect(names).to_have_text(order)
    assert project.call("GET")["labels"] == order
