"""The pages choose their inputs by answer shape."""

import pytest
from playwright.sync_api import expect

from support.answer_inputs import answers, open_desk, press
from support.browser import log_in
from support.kinds import KEYS, KINDS, uploads

NAMES = {"multilabel": "Multi-label", "rating": "Rating", "span": "Spans", "pairwise": "Comparison"}
#: The keys that decide for the first answer in `KINDS`.
DECIDING_KEYS = {"multilabel": "a", "rating": "2", "span": "a", "pairwise": "2"}


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("kind", KINDS)
def test_the_new_project_form_shows_the_fields_of_the_shape(site, new_page, kind):
    labels = KINDS[kind]["project"].get("labels", [])
    page = new_page(site.base)
    log_in(page, "lead", "/")
    page.get_by_role("link", name="New project").click()
    page.get_by_role("button", name="Start without files").click()
    page.locator("#new-project-name").fill(f"New {kind}")
    page.get_by_label("Kind of answer").select_option(label=NAMES[kind])
    expect(page.get_by_label("Labels, one per line")).to_be_visible(visible=bool(labels))
    if labels:
        page.get_by_label("Labels, one per line").fill("\n".join(labels))
    page.get_by_role("button", name="Create the project").click()
    expect(page.locator("#project-name")).to_have_text(f"New {kind}")
    kinds = {project["name"]: project["kind"] for project in site.lead.call("GET", "/api/v1/projects")["projects"]}
    assert kinds[f"New {kind}"] == kind


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("kind", KINDS)
def test_an_expert_decides_a_contested_task(site, new_page, kind):
    project = site.create_project(f"Contested {kind}", kind=kind, policy="2/2", **KINDS[kind]["project"])
    site.upload(project, *uploads(kind)[0])
    for index, answer in enumerate(KINDS[kind]["answers"][:2]):
        site.add_annotator(f"{kind}-{index}")
        assert site.answer(f"{kind}-{index}", project, answer)
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}/review?show=contested")
    expect(page.locator(".answer-input .dots").first).to_be_attached()
    page.keyboard.press(DECIDING_KEYS[kind])
    page.get_by_role("button", name="Decide").click()
    expect(page.locator(".toast")).to_contain_text("is settled.")
    [settled] = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks?state=settled")["tasks"]
    assert settled["consensus"]["label"] == settled["annotations"][0]["answer"]


def test_an_unknown_kind_with_a_known_shape_can_be_labeled(site, new_page):
    project = site.create_project("Tags", kind="multilabel", policy="1/1", **KINDS["multilabel"]["project"])
    site.upload(project, *uploads("multilabel")[0])
    path = f"/api/v1/projects/{project['id']}"
    page = new_page(site.base)
    page.route(f"**{path}", lambda route: route.fulfill(json=project | {"kind": "tagging"}))
    open_desk(page, project, "lead")
    keys, answer = KEYS["multilabel"]
    press(page, *keys)
    assert answers(site, project, 1) == [answer]
