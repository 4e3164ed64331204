"""A random share of settled labels goes to reviewers, which gives an error rate with its interval."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from scipy.stats import binomtest

from support.review import Project, Team, refused


@pytest.fixture(scope="module")
def team(site_on_each_database):
    return Team.of(site_on_each_database)


def lease(project: Project, reviewer, skip=()) -> list[int]:
    checks = project.call("POST", "/spot-checks/leases", {"skip": list(skip)}, by=reviewer)["checks"]
    return [check["task"]["id"] for check in checks]


def record(reviewer, task: int, correction: str | None = None) -> dict:
    draft = {"label": "a"} | ({"correction": {"label": correction}} if correction else {})
    return reviewer.call("POST", f"/api/v1/tasks/{task}/spot-check", draft)


def set_share(project: Project, share: float) -> int:
    return project.call("PUT", "/spot-checks/share", {"share": share})["waiting"]


def serving_order(project: Project) -> list[int]:
    """Skips through the whole sample, which leaves nothing checked or reserved."""
    order = []
    while leased := lease(project, project.lead, order):
        order += leased
    return order


def settled(team, count: int) -> Project:
    project = team.project()
    project.import_answers({f"text {number}": "aa" for number in range(count)})
    return project


@pytest.mark.slow
def test_the_sample_is_random_stable_and_only_grows_with_the_share(team):
    project = settled(team, 200)
    assert lease(project, team.rae) == []
    waiting = set_share(project, 0.15)
    small = serving_order(project)
    # The binomial distribution leaves this range less than once in a million runs.
    assert 7 <= len(small) == waiting <= 60
    set_share(project, 0.3)
    large = serving_order(project)
    assert large[:len(small)] == small and len(large) > len(small)
    assert large != sorted(large)
    set_share(project, 0)
    assert set_share(project, 0.15) == waiting
    with refused(422, "from 0 to 1"):
        set_share(project, 1.5)


@pytest.mark.slow
def test_tasks_join_the_sample_when_they_settle_and_gold_never_does(team):
    project = team.project()
    assert set_share(project, 1) == 0
    project.import_answers({"settled": "aa", "contested": "ab"})
    project.import_rows("gold", [{"id": "known", "text": "known", "label": "a"}])
    first, second, _ = (task["id"] for task in project.tasks())
    assert serving_order(project) == [first]
    team.rae.call("POST", f"/api/v1/tasks/{second}/adjudication", {"action": "decide", "label": "a"})
    assert sorted(serving_order(project)) == [first, second]


@pytest.mark.slow
def test_reviewers_who_work_at_once_never_get_the_same_task(team):
    project = settled(team, 24)
    set_share(project, 1)

    def work(reviewer) -> list[int]:
        done = []
        while leased := lease(project, reviewer):
            done += [record(reviewer, task)["task"] for task in leased]
        return done

    with ThreadPoolExecutor() as pool:
        done = [task for tasks in pool.map(work, [team.lead, team.rae, team.sam]) for task in tasks]
    assert sorted(done) == [task["id"] for task in project.tasks()]


def test_nobody_checks_their_own_work_unless_there_is_nobody_else(team):
    project = Project.create(team.lead, ["rae"], policy="1/1")
    project.import_rows("items", [{"id": "1", "text": "one"}])
    assignment = project.call("POST", "/assignments", by=team.rae)["assignment"]["id"]
    team.rae.call("POST", f"/api/v1/assignments/{assignment}/annotation", {"answer": "a"})
    set_share(project, 1)
    assert [check["is_own_work"] for check in project.call("POST", "/spot-checks/leases", {})["checks"]] == [False]
    [task] = serving_order(project)
    project.call("POST", "/members", {"name": "sam", "role": "reviewer"})
    assert lease(project, team.rae) == []

    for expert, replaces, label in [(team.sam, "a", "b"), (team.lead, "b", "a")]:
        expert.call("POST", f"/api/v1/tasks/{task}/corrections", {"replaces": replaces, "label": label})
    [check] = project.call("POST", "/spot-checks/leases", {}, by=team.rae)["checks"]
    assert check["is_own_work"]


def test_the_error_rate_has_a_wilson_interval_for_each_origin(team):
    project = settled(team, 10)
    project.import_answers({"first dispute": "ab", "second dispute": "ab"})
    ids = [task["id"] for task in project.tasks()]
    for task in ids[10:]:
        team.lead.call("POST", f"/api/v1/tasks/{task}/adjudication", {"action": "decide", "label": "a"})
    set_share(project, 1)
    wrong = {ids[0], ids[1], ids[10]}
    while leased := lease(project, team.rae):
        for task in leased:
            record(team.rae, task, "c" if task in wrong else None)

    results = project.call("GET", "/spot-checks")
    rates = results["by_origin"] | {"total": results["total"]}
    assert rates.keys() == {"total", "quorum", "expert"}
    for name, errors, checked in [("total", 3, 12), ("quorum", 2, 10), ("expert", 1, 2)]:
        low, high = binomtest(errors, checked).proportion_ci(method="wilson")
        expected = {"errors": errors, "checked": checked, "rate": errors / checked, "low": low, "high": high}
        assert rates[name] == pytest.approx(expected, abs=1e-4)
    assert {error["task"] for error in results["recent_errors"]} == wrong
    assert project.label(ids[0]) == ("c", "adjudicated")
    set_share(project, 0)
    assert project.call("GET", "/spot-checks")["total"] == results["total"]


@pytest.mark.slow
def test_a_check_is_undone_with_its_correction_from_either_side(team):
    project = settled(team, 1)
    set_share(project, 1)
    [task] = lease(project, team.rae)
    with refused(409, "not waiting for your spot check"):
        record(team.sam, task)
    with refused(422, "already has this label"):
        record(team.rae, task, "a")
    record(team.rae, task, "b")
    assert team.rae.call("DELETE", f"/api/v1/tasks/{task}/spot-check")["total"] is None
    assert project.label(task) == ("a", "quorum")
    assert lease(project, team.sam) == []

    record(team.rae, task, "c")
    history = team.lead.call("GET", f"/api/v1/tasks/{task}/decisions")
    assert (history["spot_check"]["reviewer"], history["spot_check"]["is_error"]) == ("rae", True)
    team.lead.call("DELETE", f"/api/v1/adjudications/{history['decisions'][-1]['decision']['id']}")
    assert project.call("GET", "/spot-checks")["total"] is None
    assert lease(project, team.sam) == [task]
