"""Progress over time, the forecast, what each person did, and who needs a look."""

from datetime import UTC, date, datetime, timedelta

import pytest

from support.planning import DAY, NAMES, Project, team  # noqa: F401

# ruff: noqa: F811


def milliseconds(text: str) -> int:
    return int(datetime.fromisoformat(text).timestamp() * 1000)


def concerns_of(project: Project) -> dict[str, list[dict]]:
    return {each["name"]: each["concerns"] for each in project.call("GET", "activity")["people"] if each["concerns"]}


def test_days_are_those_of_the_callers_time_zone(team):
    project = Project(team)
    project.add("t", 3)
    project.work("ann")
    # Midnight in Kathmandu is at 18:15 UTC.
    before = milliseconds("2020-03-01T18:14:00Z")
    team.sql(f"UPDATE consensus SET decided_at = {before} + task % 3 * 60000 WHERE task IN {project.tasks_sql}")
    assert project.call("GET", "timeline")["days"] == [{"date": "2020-03-01", "settled": 3}]
    assert project.call("GET", "timeline?time_zone=Asia/Kathmandu")["days"] == [
        {"date": "2020-03-01", "settled": 1}, {"date": "2020-03-02", "settled": 2}]
    with pytest.raises(AssertionError, match="422 .*Europe/Berlin"):
        project.call("GET", "timeline?time_zone=Harbour")


@pytest.mark.slow
@pytest.mark.parametrize(("gap", "minutes", "starts"), [
    (1, 1, ["10:07", "10:08", "10:09"]), (40, 15, ["10:00", "10:45", "11:15"]), (31 * 60, None, None),
])
def test_a_young_project_has_finer_steps_than_days(team, gap, minutes, starts):
    project = Project(team)
    project.add("t", 3)
    assert project.call("GET", "timeline")["started_at"] is None
    project.work("ann")
    time = f"{milliseconds('2020-03-01T10:07:30Z')} + CAST(task % 3 AS BIGINT) * {gap * 60_000}"
    team.sql(f"UPDATE consensus SET decided_at = {time} WHERE task IN {project.tasks_sql}")
    team.sql(f"UPDATE annotation SET submitted_at = {time} WHERE task IN {project.tasks_sql}")
    timeline = project.call("GET", "timeline")
    moments = timeline["moments"] and [(moment["at"][11:16], moment["settled"]) for moment in timeline["moments"]]
    assert (timeline["moment_minutes"], moments) == (minutes, starts and [(start, 1) for start in starts])
    assert timeline["started_at"].startswith("2020-03-01T10:07" if minutes == 1 else "2020-03-01T10:00")


@pytest.mark.slow
def test_the_finish_is_estimated_once_people_have_worked_for_some_days(team):
    project = Project(team)
    project.add("t", 96)
    project.work("ann", limit=36)
    timeline = project.call("GET", "timeline")
    assert (timeline["pace"], timeline["previous_pace"], timeline["finish"]) == (36, None, None)

    team.sql(f"UPDATE consensus SET decided_at = decided_at - task % 6 * {DAY} WHERE task IN {project.tasks_sql}")
    team.sql(f"UPDATE annotation SET submitted_at = submitted_at - task % 6 * {DAY} WHERE task IN {project.tasks_sql}")
    timeline = project.call("GET", "timeline")
    finish = timeline["finish"]
    assert timeline["pace"] == 6 and [day["settled"] for day in timeline["days"]] == [6] * 6
    assert date.fromisoformat(finish["expected"]) == date.fromisoformat(timeline["today"]) + timedelta(days=10)
    assert timeline["today"] < finish["earliest"] < finish["expected"] < finish["latest"]
    [ann] = project.call("GET", "activity?days=7")["people"]
    assert (ann["answers"], ann["by_day"]) == (36, [0] + [6] * 6)


@pytest.mark.slow
def test_accepted_predictions_count_as_settled_but_not_as_pace_and_can_be_undone(team):
    project = Project(team)
    project.add("t", 5, {"model": "m"}, prediction="good", score=0.9)
    accepted = project.call("POST", "acceptances", {"model": "m", "threshold": 0.5, "checked_share": 0})
    timeline = project.call("GET", "timeline")
    assert ([day["settled"] for day in timeline["days"]], timeline["pace"]) == ([5], None)
    project.call("DELETE", f"acceptances/{accepted['id']}")
    assert project.call("GET", "timeline")["days"] == []


@pytest.mark.slow
def test_the_counts_follow_corrected_and_withdrawn_answers(team):
    project = Project(team)
    project.add("t", 3)
    project.allocate("ann")
    project.work("ann", limit=1)
    ann = project.client("ann")
    served = ann.call("POST", f"/api/v1/projects/{project.id}/assignments")
    answer = f"/api/v1/assignments/{served['assignment']['id']}/annotation"

    def counts() -> set[int]:
        timeline = project.call("GET", "timeline")
        [person] = project.call("GET", "activity")["people"]
        [allocation] = project.call("GET", "allocations")["allocations"]
        settled = sum(day["settled"] for day in timeline["days"])
        return {settled, timeline["pace"], person["answers"], sum(person["by_day"]), allocation["people"][0]["answers"]}

    ann.call("POST", answer, {"answer": "good"})
    ann.call("PUT", answer, {"answer": "bad"})
    assert counts() == {2}
    ann.call("DELETE", answer)
    assert counts() == {1}


@pytest.mark.slow
def test_tasks_that_everybody_has_answered_are_stuck(team):
    project = Project(team, policy="4/7")
    project.add("t", 2)
    for name in NAMES[:3]:
        project.work(name)
    assert project.call("GET", "timeline")["stuck_tasks"] == 0
    project.work("dora", lambda text: "bad" if text == "t 0" else "good")
    timeline = project.call("GET", "timeline")
    assert (timeline["workers"], timeline["stuck_tasks"]) == (4, 1)


@pytest.mark.slow
def test_low_agreement_is_marked_only_once_there_are_enough_answers(team):
    project = Project(team, policy="2/3")
    project.add("t", 3)

    def work():
        project.work("dora", "bad")
        project.work("ann")
        project.work("ben")

    work()
    assert concerns_of(project) == {}
    project.add("more", 9)
    work()
    [concern] = [each for each in concerns_of(project)["dora"] if each["code"] == "low_agreement"]
    assert concern == {"code": "low_agreement", "value": 0, "answers": 12, "others": {"low": 1, "high": 1}}
    assert project.call("GET", "activity")["disagreements"] == [{"first": "bad", "second": "good", "tasks": 12}]


@pytest.mark.slow
def test_who_is_much_faster_has_stopped_or_is_paused_is_marked(team):
    project = Project(team)
    project.add("t", 50)
    now = int(datetime.now(UTC).timestamp() * 1000)
    for name, seconds, days_ago in ("ann", 10, 0), ("ben", 12, 0), ("cem", 1, 0), ("dora", 11, 6):
        project.work(name, limit=12)
        own = f"annotator = {project.ids[name]} AND task IN {project.tasks_sql}"
        start = f"{now - days_ago * DAY} - task % 1000 * 60000"
        team.sql(f"UPDATE assignment SET created_at = {start} WHERE {own}")
        team.sql(f"UPDATE annotation SET submitted_at = {start} + {seconds * 1000} WHERE {own}")
    project.call("POST", f"members/{project.ids['ben']}/pause")
    concerns = concerns_of(project)
    assert {name: [each["code"] for each in found] for name, found in concerns.items()} == {
        "ben": ["paused"], "cem": ["faster_than_others"], "dora": ["stopped"]}
    assert (concerns["cem"][0]["value"], concerns["cem"][0]["others"]) == (1, {"low": 10, "high": 12})


@pytest.mark.slow
def test_failing_gold_is_marked(team):
    project = Project(team, gold={"rate": 1, "feedback": False, "min_answers": 10})
    project.add("gold", 10, {"as": "gold"}, label="good")
    project.work("ann", "bad")
    assert concerns_of(project) == {"ann": [{"code": "fails_gold", "value": 0, "answers": 10}]}
    assert project.call("GET", "timeline")["days"] == []


@pytest.mark.slow
def test_hasty_transcripts_are_marked_and_misheard_words_are_paired(team):
    project = Project(team, kind="transcription", labels=[], policy="2/3")
    for seed in 1, 2, 3, 4:
        team.upload_speech(project.json, f"{seed}.wav", seed)
    count = len(project.work("ann", "berth fifteen is free now"))
    project.work("ben", "Berth fifty is free")
    assert [each["code"] for each in concerns_of(project)["ann"]] == ["faster_than_recording"]
    assert project.call("GET", "activity")["disagreements"] == [{"first": "fifteen", "second": "fifty", "tasks": count}]


@pytest.mark.slow
def test_the_quality_of_a_large_project_comes_from_a_stated_sample(team):
    project = Project(team)
    project.add("t", 3, {"model": "m"}, prediction="good")
    project.work("ann")
    assert "sample" not in project.call("GET", "quality?extent=sample")
    project.add("more", 5000)
    quality = project.call("GET", "quality?extent=sample")
    assert quality["sample"] == {"tasks": 3, "answers_per_person": 3, "people": 1}
    assert (quality["annotators"][0]["answers"], quality["models"][0]["labels"]["matched"]) == (3, 3)
    assert "sample" not in project.call("GET", "quality")
