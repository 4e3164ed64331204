"""Tasks that are reserved for people or for a skill, and how they return to the pool."""

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.planning import Project, sqlite_team, team  # noqa: F401

# ruff: noqa: F811


def texts(prefix: str, *bounds: int) -> list[str]:
    return [f"{prefix} {number}" for number in range(*bounds)]


def state_of(project: Project) -> str:
    return project.call("GET", "allocations")["allocations"][0]["state"]


@pytest.mark.parametrize("basis", ["source", "language", "group", "column"])
def test_reserved_tasks_go_to_their_people_first_and_to_nobody_else(team, basis):
    project = Project(team)
    project.add("pool", 3, year=2020)
    project.add("mine", 2, language="de", group="Ida", year=2021)
    source = next(each for each in project.call("GET", "sources")["sources"] if each["filename"] == "mine.jsonl")
    value = {"source": str(source["id"]), "language": "DE", "group": "Ida", "column": "2021"}[basis]
    made = project.allocate("ann", basis=basis, value=value, column="year" if basis == "column" else None)
    assert (made["state"], made["tasks"]["open"]) == ("active", 2)

    assert project.work("ann", limit=1) == ["mine 0"]
    assert project.work("ben") == texts("pool", 3)
    assert project.work("ann") == ["mine 1"]
    [done] = project.call("GET", "allocations")["allocations"]
    assert (done["state"], done["tasks"]["settled"], done["people"][0]["answers"]) == ("done", 2, 2)


@pytest.mark.slow
def test_later_tasks_are_reserved_up_to_the_number(team):
    project = Project(team)
    project.add("early", 2)
    project.allocate("ann", max_tasks=3)
    project.add("late", 3)
    assert project.work("ben") == texts("late", 1, 3)
    assert project.work("ann") == [*texts("early", 2), "late 0"]


@pytest.mark.slow
def test_a_later_upload_is_reserved(team):
    project = Project(team)
    project.allocate("ann", basis="group", value="letter.txt")
    team.upload(project.json, "letter.txt", b"Dear all, the harbour is closed today.")
    assert project.work("ben") == []
    assert len(project.work("ann")) == 1


def test_a_task_opens_to_others_once_its_people_cannot_reach_the_quorum(team):
    project = Project(team, policy="2/3")
    project.add("t", 20)
    project.allocate("ann", "ben")
    assert len(project.work("ann")) == 20
    # This moves Cem's cursor past the tasks that wait for Ben.
    assert project.work("cem") == []
    project.work("ben", lambda text: "bad" if text == "t 1" else "good", limit=2)
    assert project.work("cem") == ["t 1"]

    project.call("DELETE", f"members/{project.ids['ben']}")
    assert project.work("cem") == texts("t", 2, 20)


@pytest.mark.slow
def test_a_task_opens_to_others_once_its_last_person_has_viewed_its_answers(team):
    project = Project(team, policy="2/3")
    project.call("PUT", f"members/{project.ids['ben']}", {"role": "reviewer"}, "application/json", {"If-Match": "*"})
    project.add("t", 17)
    project.allocate("ann", "ben")
    project.work("ann")
    assert project.work("cem") == []
    project.client("ben").call("GET", f"/api/v1/projects/{project.id}/tasks?limit=1")
    assert project.work("cem") == ["t 0"]


@pytest.mark.slow
def test_the_list_of_projects_counts_what_serving_gives(team):
    project = Project(team)
    project.add("t", 5)
    project.allocate("ann", quota=2, max_tasks=4)

    def pending(name: str) -> tuple[str, int]:
        projects = project.client(name).call("GET", "/api/v1/work")["projects"]
        [work] = [each for each in projects if each["project"] == project.id]
        return work["labeling"], work["tasks"]

    assert (pending("ann"), pending("ben")) == (("ready", 3), ("ready", 1))
    assert len(project.work("ben")) == 1
    assert pending("ben") == ("waiting", 0)
    project.work("ann", limit=2)
    assert pending("ben") == ("ready", 2)


@pytest.mark.slow
def test_the_rest_returns_when_the_quota_is_filled(team):
    project = Project(team)
    project.add("t", 6)
    project.allocate("ann", "ben", quota=2)
    assert project.work("ann") == texts("t", 2)
    assert project.work("cem") == []
    project.work("ben", limit=2)
    assert state_of(project) == "returned"
    assert project.work("cem") == texts("t", 4, 6)


@pytest.mark.slow
def test_tasks_return_at_the_due_time_and_can_be_reserved_again(team):
    project = Project(team)
    project.add("t", 3)
    made = project.allocate("ann", due_at="2999-01-01T00:00:00Z")
    assert project.work("ben") == []
    team.sql(f"UPDATE allocation SET due_at = created_at WHERE id = {made['id']}")
    assert state_of(project) == "overdue"
    assert project.work("ben", limit=1) == ["t 0"]
    assert project.allocate("cem")["tasks"]["open"] == 2
    assert project.work("ben") == []


@pytest.mark.slow
def test_tasks_are_in_the_pool_while_their_person_is_paused_or_the_allocation_is_ended(team):
    project = Project(team)
    project.add("t", 4)
    made = project.allocate("ann")
    for path, undo in (f"members/{project.ids['ann']}/pause", "POST"), (f"allocations/{made['id']}/end", "PUT"):
        project.call(undo, path)
        assert len(project.work("ben", limit=1)) == 1
        project.call("DELETE", path)
        assert project.work("ben") == []


@pytest.mark.slow
def test_a_required_skill_holds_even_for_gold_and_when_nobody_has_it(team):
    project = Project(team, policy="2/3", gold={"rate": 1, "feedback": False, "min_answers": 10})
    project.add("arabic", 2, language="ar")
    project.add("gold", 1, {"as": "gold"}, language="ar", label="good")
    assert project.allocate(basis="language", value="ar", skill="Arabic", permanent=True)["state"] == "blocked"
    assert project.work("ben") == []

    project.set_skills("ann", " ARABIC ")
    assert sorted(project.work("ann")) == [*texts("arabic", 2), "gold 0"]
    assert project.work("ben") == []
    assert project.call("GET", "timeline")["stuck_tasks"] == 2
    project.set_skills("ben", "arabic", "german")
    assert len(project.work("ben")) == 3


def test_erasing_a_speaker_removes_their_name_from_allocations(team):
    project = Project(team)
    project.add("t", 2, group="Ida Example")
    project.allocate("ann", basis="group", value="Ida Example")
    project.work("ann", limit=1)
    project.call("POST", "erasures", {"speaker": "Ida Example", "confirm": True})
    [allocation] = project.call("GET", "allocations")["allocations"]
    assert (allocation["state"], allocation["value"], allocation["people"][0]["answers"]) == ("ended", "", 0)
    assert project.call("GET", "timeline")["days"] == []
    assert project.call("GET", "activity")["people"] == []


def test_invalid_terms_are_refused_with_their_field(team):
    project = Project(team)
    for terms, field in [
        ({}, "people"),
        ({"people": [9999]}, "people"),
        ({"people": [project.ids["ann"]], "skill": "x"}, "people"),
        ({"skill": "x", "basis": "language"}, "value"),
        ({"skill": "x", "basis": "source", "value": "nine"}, "value"),
        ({"skill": "x", "quota": 0}, "quota"),
        ({"skill": "x", "due_at": "2001-01-01T00:00:00Z"}, "due_at"),
        ({"skill": "x", "permanent": True, "quota": 5}, "permanent"),
    ]:
        with pytest.raises(AssertionError, match=f'422 .*"field": ?"{field}"'):
            project.allocate(**terms)
    assert project.call("GET", "allocations")["allocations"] == []


@pytest.mark.slow
def test_a_lead_gives_a_skill_reserves_tasks_for_it_and_ends_that(sqlite_team, new_page):
    project = Project(sqlite_team)
    project.add("arabic", 3, language="ar")
    page = new_page(sqlite_team.base)
    log_in(page, "lead", f"/projects/{project.id}/people#allocations")
    expect(page.locator("#reserved")).to_contain_text("Everybody takes tasks from one pool")
    page.get_by_label("Skills of ann").fill("Arabic, medical terms")
    page.keyboard.press("Enter")
    expect(page.get_by_label("Skills of ann")).to_have_value("arabic, medical terms")

    page.get_by_role("button", name="Reserve tasks").click()
    page.get_by_label("Which tasks").select_option("language")
    page.get_by_label("Language", exact=True).fill("ar")
    page.get_by_label("For whom").select_option("skill")
    page.get_by_label("Skill", exact=True).fill("arabic")
    page.get_by_label("Answers per person").fill("2")
    page.get_by_role("button", name="Reserve", exact=True).click()
    expect(page.locator("#reserved")).to_contain_text("3 open tasks are reserved")
    assert project.work("ben") == []
    project.work("ann", limit=1)
    expect(page.locator("#allocations")).to_contain_text("1 of 2")

    page.get_by_role("button", name="End: Tasks in the language ar").click()
    expect(page.locator("#allocations")).to_contain_text("Ended")
    page.get_by_role("button", name="Undo").click()
    expect(page.locator("#reserved")).to_contain_text("2 open tasks are reserved")
