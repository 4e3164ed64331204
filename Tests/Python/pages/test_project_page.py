"""The progress page in a real browser: what it says, the next step, and where it leads."""

from datetime import date, timedelta

import pytest
from playwright.sync_api import expect

from support.browser import log_in, start_session
from support.planning import DAY, NAMES, Project, sqlite_team  # noqa: F401

# ruff: noqa: F811


@pytest.fixture
def page(sqlite_team, new_page):
    page = new_page(sqlite_team.base)
    start_session(page, "lead")
    return page


def expect_step(page, project: Project, title: str, address: str) -> None:
    page.goto(f"/projects/{project.id}")
    step = page.locator("#next-step li").first
    expect(step.get_by_role("heading")).to_have_text(title)
    expect(step.get_by_role("link")).to_have_attribute("href", address.format(project.id))


def test_a_project_says_its_next_step_from_empty_to_settled(sqlite_team, page):
    project = Project(sqlite_team, policy="2/2")
    expect_step(page, project, "Add something to label", "/projects/{}/sources")
    project.add("t", 2)
    expect_step(page, project, "2 open tasks wait for answers", "/annotate/{}")
    project.work("ann")
    project.work("ben", lambda text: "bad" if text == "t 0" else "good")
    expect_step(page, project, "1 contested task waits for a reviewer", "/projects/{}/review?show=contested")

    settled = Project(sqlite_team)
    settled.add("t", 2)
    settled.work("ann")
    expect_step(page, settled, "Export your labels", "/projects/{}/export")
    expect(page.get_by_role("heading", level=1)).to_have_text("All 2 tasks are settled.")


@pytest.mark.slow(release=True)
def test_a_project_that_lacks_people_says_so(sqlite_team, page):
    project = Project(sqlite_team, policy="4/7")
    project.add("t", 1)
    for name in NAMES:
        project.work(name, "bad" if name == "ann" else "good")
    expect_step(page, project, "1 task needs another person", "/projects/{}/people")
    project.call("DELETE", f"members/{project.ids['ann']}")
    expect_step(page, project, "The quorum needs one more person", "/projects/{}/people")
    for name in NAMES[1:]:
        project.call("DELETE", f"members/{project.ids[name]}")
    expect_step(page, project, "The tasks need people", "/projects/{}/people")


@pytest.mark.slow
def test_the_forecast_is_shown_and_who_needs_a_look_leads_to_their_answers(sqlite_team, page):
    project = Project(sqlite_team, policy="2/3")
    project.add("t", 48)
    for name, answer in ("dora", "bad"), ("ann", "good"), ("ben", "good"):
        project.work(name, answer, limit=24)
    own = f"task IN {project.tasks_sql}"
    sqlite_team.sql(f"UPDATE consensus SET decided_at = decided_at - task % 4 * {DAY} WHERE {own}")
    page.goto(f"/projects/{project.id}")
    expect(page.get_by_role("heading", level=1)).to_contain_text("24 of 48 tasks are settled.")
    expect(page.locator("#timeline h2")).to_contain_text("At this pace, you finish around")
    expect(page.get_by_role("img", name="rising to 24 of 48 today")).to_be_visible()
    expect(page.locator("#timeline")).to_contain_text("about 6 tasks a day so far")
    expect(page.locator("#team")).to_contain_text("doraHas lately matched the labels much less often")
    expect(page.locator("#label-counts li")).to_have_text("good24")
    page.get_by_role("button", name="Get an invite link").click()
    expect(page.locator("#secret")).to_contain_text("/invitation#")
    page.get_by_role("link", name="See why").click()
    expect(page.locator("#people li").first).to_contain_text("dora 24 answers0%")
    expect(page.get_by_role("link", name="See the answers: dora")).to_have_attribute(
        "href", f"/projects/{project.id}/tasks?annotator={project.ids['dora']}")
    expect(page.locator("#disagreements li")).to_have_text("bad or good24")


@pytest.mark.slow
def test_a_failed_cancel_is_reported_and_can_be_retried(sqlite_team, new_page):
    site = sqlite_team
    page = new_page(site.base)
    page.expected.append("500")
    jobs = [{"id": 1, "kind": "chunk", "source": 1, "state": "running"}]
    page.route(lambda url: "/jobs?state=running" in url, lambda route: route.fulfill(json={"jobs": jobs}))
    page.route("**/jobs/1", lambda route: route.fulfill(status=500, json={"detail": "The database is down."}))
    log_in(page, "lead", f"/projects/{Project(site).id}/sources")
    cancel = page.get_by_role("button", name="Cancel: Cutting")
    cancel.click()
    expect(page.locator(".toast")).to_contain_text("The database is down.")

    page.route("**/jobs/1", lambda route: (jobs.clear(), route.fulfill(status=204)))
    cancel.click()
    expect(page.locator("#jobs")).to_be_hidden()


@pytest.mark.slow
def test_the_label_of_a_finished_chart_is_clear_of_its_line(sqlite_team, page):
    project = Project(sqlite_team)
    project.add("t", 2)
    project.work("ann")
    page.goto(f"/projects/{project.id}")
    label, drawing = (page.locator(f".growth > {part}").bounding_box() for part in (".now", "svg"))
    assert label["y"] + label["height"] <= drawing["y"]


@pytest.mark.slow
def test_a_new_project_has_no_chart_before_two_settled_tasks_and_then_no_pace(sqlite_team, page):
    project = Project(sqlite_team)
    project.add("t", 30)
    project.work("ann", limit=1)
    page.goto(f"/projects/{project.id}")
    expect(page.get_by_role("heading", level=1)).to_contain_text("1 of 30")
    expect(page.locator("#timeline")).to_be_hidden()
    project.work("ann", limit=24)
    page.reload()
    expect(page.locator("#timeline h2")).to_contain_text("25 tasks were settled in the first")
    expect(page.locator("#timeline p")).to_have_text("It is too early to say when you will finish.")


@pytest.mark.slow
@pytest.mark.parametrize("age, steps", [(59, 60), (69, 10)])
def test_the_chart_of_a_stalled_project_has_days_or_weeks_from_its_first_answer(sqlite_team, page, age, steps):
    project = Project(sqlite_team)
    today = date(2026, 12, 31)
    days = [{"date": str(today - timedelta(ago)), "settled": 5} for ago in (age - 2, 20)]
    first = today - timedelta(age)
    tasks = {"settled": 10, "open": 7, "contested": 1, "discarded": 0}
    timeline = project.call("GET", "timeline") | {"today": str(today), "days": days, "tasks": tasks, "pace": 0}
    timeline["started_at"] = f"{first}T12:00:00Z"
    page.route("**/timeline?*", lambda route: route.fulfill(json=timeline))
    page.goto(f"/projects/{project.id}")
    expect(page.locator("#timeline h2")).to_contain_text("Nothing has been settled since December 11")
    expect(page.locator("#timeline p")).to_have_text("8 tasks are left.")
    expect(page.locator(".growth .below").first).to_contain_text(f"{first:%b} {first.day}")
    assert page.locator(".growth .trend").get_attribute("d").count("L") == steps


@pytest.mark.slow
@pytest.mark.parametrize("now, left, title, axis, steps", [
    ("09:25", 8, "in the first 5 minutes", ["2:51 PM", "Now"], 5),
    ("10:20", 8, "in the first 60 minutes", ["2:51 PM", "Now"], 60),
    ("10:21", 8, "in the first 2 hours", ["2 PM", "Now"], 2),
    ("16:00", 0, "in the first 4 minutes", ["2:51 PM", "2:55 PM"], 4),
])
def test_the_chart_of_a_young_project_has_local_minutes_or_hours(sqlite_team, new_page, now, left, title, axis, steps):
    project = Project(sqlite_team)
    timeline = project.call("GET", "timeline") | {
        "today": "2026-12-31", "now": f"2026-12-31T{now}:30Z", "started_at": "2026-12-31T09:21:10Z",
        "days": [{"date": "2026-12-31", "settled": 10}], "moment_minutes": 1,
        "moments": [{"at": f"2026-12-31T09:{minute}:00Z", "settled": 5} for minute in (22, 24)],
        "tasks": {"settled": 10, "open": left, "contested": 0, "discarded": 0}}
    page = new_page(sqlite_team.base, timezone_id="Asia/Kolkata")
    page.route("**/timeline?*", lambda route: route.fulfill(json=timeline))
    log_in(page, "lead", f"/projects/{project.id}")
    expect(page.locator("#timeline h2")).to_have_text(f"10 tasks were settled {title}.")
    expect(page.locator(".growth .below:not(.minor)")).to_have_text(axis)
    assert page.locator(".growth .trend").get_attribute("d").count("L") == steps
