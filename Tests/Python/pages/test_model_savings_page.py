"""The Model page says what drafts save, and warns of too much trust in them."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, hold_requests, log_in
from support.planning import Project, sqlite_team  # noqa: F401
from support.savings import import_reviews, reviews, work

# ruff: noqa: F811


@pytest.fixture(scope="module")
def project(sqlite_team):
    """The model is right on four in five reviews, and `ann` keeps every draft."""
    project, items = Project(sqlite_team, dispatch={"prefill": True, "holdout": 0.3}), reviews(900)
    import_reviews(project, items, "<b>m1</b>")
    rows = [{"id": text, "annotator": "ben", "label": item.truth} for text, item in list(items.items())[:400]]
    project.send(rows, "answers", {"as": "annotations"})
    work(project, "ann", items, 200, trust=1)
    return project


def open_savings(new_page, project: Project, name: str = "lead", **options):
    page = new_page(project.site.base, **options)
    log_in(page, name, f"/projects/{project.id}/model")
    expect(page.locator("#savings h2")).to_be_visible()
    return page, page.locator("#savings")


@pytest.mark.slow
def test_it_warns_of_trust_and_of_an_accuracy_that_is_not_representative(project, new_page):
    page, savings = open_savings(new_page, project, viewport=WIDE)
    expect(savings.locator("h2")).to_have_text(re.compile(r"A suggestion saves \W?[3-7]\.\d sec\W? per answer\."))
    expect(savings).to_contain_text("<b>m1</b>")
    expect(savings.locator(".notice.warn")).to_contain_text("better where people saw its suggestion")
    expect(savings).to_contain_text("Not representative")
    assert faults_of(page) == []


@pytest.mark.slow(release=True)
def test_a_viewer_reads_it_in_arabic_on_a_phone_but_cannot_draw_a_sample(project, new_page):
    project.call("PUT", f"members/{project.ids['dora']}", {"role": "viewer"}, "application/json", {"If-Match": "*"})
    page, savings = open_savings(new_page, project, "dora", viewport=NARROW, locale="ar", color_scheme="dark")

    expect(savings.locator("table")).to_have_count(2)
    expect(page.locator("#sample button")).to_have_count(0)
    assert faults_of(page) == []


def test_the_holdout_is_turned_off_and_versions_are_chosen(sqlite_team, new_page):
    project = Project(sqlite_team, dispatch={"prefill": True, "holdout": 0.25})
    import_reviews(project, reviews(3), "old")
    project.send([{"id": "Review 0", "label": "good"}], "new", {"as": "predictions", "model": "new"})
    page, savings = open_savings(new_page, project)
    expect(savings.get_by_label("Model version")).to_have_value("new")
    savings.get_by_label("Model version").select_option("old")
    expect(savings.get_by_label("Model version")).to_have_value("old")

    page.get_by_role("button", name="Show every suggestion").click()
    expect(page.get_by_role("button", name="Show every suggestion")).to_have_count(0)
    assert project.site.lead.call("GET", f"/api/v1/projects/{project.id}")["dispatch"]["holdout"] == 0


@pytest.mark.slow(release=True)
def test_a_large_project_shows_a_sample_while_all_of_it_is_measured(sqlite_team, new_page):
    project = Project(sqlite_team)
    import_reviews(project, reviews(5001))
    page = new_page(project.site.base)
    hold_requests(page, "**/model/report")
    log_in(page, "lead", f"/projects/{project.id}/model")
    savings = page.locator("#savings")
    expect(savings).to_contain_text("This is a sample of 2,000 tasks")

    page.unroute("**/model/report")
    expect(savings).not_to_contain_text("This is a sample")
