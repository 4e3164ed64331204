"""A drawn task counts in the bound and the split, whatever becomes of it."""

import pytest

from support.active_learning import TOPICS, Desk, reference_threshold, tickets
from support.planning import Project, sqlite_team, team  # noqa: F401
from support.recordings import recording
from support.run_size import quick_or_whole

# ruff: noqa: F811


def drawn_desk(site, rows, group_size: int = 1) -> Desk:
    for number, ticket in enumerate(rows):
        ticket.group = f"customer {ticket.text.split()[-1] if group_size == 1 else number // group_size}"
    desk = Desk(site, rows)
    desk.call("PUT", "sample", {"share": 0.25, "unit": "group"})
    return desk


def discard(desk: Desk, tasks: list[int]) -> dict:
    return desk.call("POST", "task-actions", {"action": "discard", "tasks": tasks})


def flag(desk: Desk, tasks: list[int]) -> None:
    for task in tasks:
        desk.site.lead.call("POST", f"/api/v1/tasks/{task}/flags", {"reason": "private"})


def erase(desk: Desk, tasks: list[int]) -> None:
    for group in {desk.tickets[task].group for task in tasks}:
        desk.call("POST", "erasures", {"speaker": group, "confirm": True})


def make_gold(desk: Desk, tasks: list[int]) -> None:
    desk.send([{"task": task, "label": desk.tickets[task].truth} for task in tasks], "gold", {"as": "gold"})


def counts(gaps: list[dict]) -> dict[str, int]:
    return {gap["reason"]: gap["count"] for gap in gaps}


@pytest.mark.slow_variants
@pytest.mark.both_databases
@pytest.mark.parametrize(("lose", "reason"), [(discard, "discarded"), (flag, "withheld"), (erase, "deleted")])
def test_lost_tasks_are_errors_and_missing_until_a_new_sample_is_drawn(team, lose, reason):
    desk = drawn_desk(team, tickets(300))
    drawn = desk.sample["undecided"]
    lose(desk, drawn[:4])
    desk.complete_sample()
    gaps = [{"reason": reason, "count": 4, "tasks": [] if lose is erase else drawn[:4]}]
    assert (desk.sample["tasks"], desk.sample["lost"], desk.sample["is_representative"]) == (len(drawn), gaps, False)

    for task in drawn[:4]:
        desk.tickets[task].guess = ""
        if lose is erase:
            desk.tickets[task].score = 1
    offer = desk.offer(0.2)
    share = 0.2 * offer["project_tasks"] / 300
    assert offer["sample_size"] == len(drawn)
    assert offer["threshold"] == reference_threshold([desk.tickets[task] for task in drawn], share, 0.025)
    version = desk.call("POST", "versions", {})
    assert (version["test_origin"], version["missing_from_sample"]) == ("chosen", gaps)

    assert desk.call("PUT", "sample", {"share": 0.26})["sample"]["lost"] == gaps
    desk.call("DELETE", "sample")
    desk.call("PUT", "sample", {"share": 0.5})
    desk.complete_sample()
    assert desk.sample["lost"] == [] and desk.call("POST", "versions", {"seed": 2})["test_origin"] == "sample"


@pytest.mark.slow
def test_two_percent_may_be_missing_and_an_undo_brings_tasks_back(sqlite_team):
    desk = drawn_desk(sqlite_team, tickets(500))
    drawn = desk.complete_sample()
    discard(desk, drawn[: len(drawn) // 50])
    assert desk.call("POST", "versions", {})["test_origin"] == "sample"
    action = discard(desk, drawn[-1:])
    assert desk.call("POST", "versions", {})["test_origin"] == "chosen"
    desk.call("DELETE", f"task-actions/{action['id']}")
    assert desk.call("POST", "versions", {})["test_origin"] == "sample"


def test_erased_groups_can_use_up_the_budget(team):
    desk = drawn_desk(team, tickets(400, lambda *_: 0), group_size=2)
    erase(desk, desk.complete_sample()[:16])
    with pytest.raises(AssertionError, match="409.*has lost 16 tasks"):
        desk.offer(0.2)


@pytest.mark.slow
def test_gold_keeps_its_place_and_new_gold_does_not_join(team):
    desk = drawn_desk(team, tickets(300))
    drawn = desk.complete_sample()
    make_gold(desk, drawn[:5])
    desk.send([{"id": row.text, "text": row.text, "label": row.truth} for row in tickets(40, seed=2)], "new",
              {"as": "gold"})

    assert desk.offer(0.2)["sample_size"] == len(drawn) and desk.sample["is_representative"]
    version = desk.call("POST", "versions", {})
    assert (version["test_origin"], counts(version["missing_from_sample"])) == ("chosen", {"omitted": 5})
    assert desk.call("POST", "versions", {"include_gold": True})["test_origin"] == "sample"


@pytest.mark.slow
@pytest.mark.both_databases
def test_recordings_are_lost_to_new_cuts_and_retention(team):
    project = Project(team, kind="transcription", labels=[], chunking={"min": 0.5, "max": 1.5, "pause": 0.2})
    team.upload(project.json, "digits.wav", recording([f"digits/{digit}" for digit in range(10)], 0))
    project.call("PUT", "sample", {"share": 0.5, "unit": "task"})
    # No call draws every task.
    team.sql(f"UPDATE task SET sample = 1 WHERE project = {project.id}")
    team.sql(f"UPDATE random_sample SET share = 1 WHERE project = {project.id}")
    first = project.call("GET", "sample")["sample"]["tasks"]

    turns = "".join(f"SPEAKER digits 1 {start} 2 <NA> <NA> Ada <NA> <NA>\n" for start in (0, 2, 4))
    project.call("POST", "imports?filename=digits.rttm&cut=segments", turns.encode(), "application/octet-stream")
    task = project.call("GET", "sample")["sample"]["undecided"][0]
    cut = team.lead.call("GET", f"/api/v1/tasks/{task}/context")["after"]["start_sample"]
    team.lead.call("POST", f"/api/v1/tasks/{task}/cut", {"edge": "end", "sample": cut + 2000})
    team.sql(f"UPDATE source SET media_erased_at = 1 WHERE project = {project.id}")

    assert counts(project.call("GET", "sample")["sample"]["lost"]) == {"deleted": first, "replaced": 2, "expired": 3}


def correct(desk: Desk, tasks: list[int]) -> dict:
    return desk.call("POST", "task-actions", {"action": "label", "label": TOPICS[-1], "tasks": tasks})


def reopen(desk: Desk, tasks: list[int]) -> None:
    desk.call("POST", "task-actions", {"action": "more_votes", "votes": 1, "tasks": tasks})


def add_question(desk: Desk, _) -> None:
    path = f"/api/v1/projects/{desk.id}"
    form = desk.site.lead.call("GET", path)["form"]
    form["questions"].append({"name": "urgent", "kind": "classification", "labels": ["y", "n"], "earlier_tasks": "ask"})
    desk.site.lead.call("PATCH", path, {"form": form}, "application/merge-patch+json", {"If-Match": "*"})


def retire(desk: Desk, _) -> None:
    desk.call("POST", "label-changes", {"action": "retire", "labels": TOPICS[:1], "confirm": True})


@pytest.mark.slow
@pytest.mark.parametrize("change", [correct, discard, flag, erase, reopen, add_question, retire])
def test_an_offer_ends_when_a_label_of_the_sample_changes(sqlite_team, change):
    desk = drawn_desk(sqlite_team, tickets(120))
    drawn = desk.complete_sample()
    offer = desk.offer(0.3)
    change(desk, drawn[:1])

    assert not desk.call("GET", "offers")["offers"][0]["is_current"]
    assert desk.sample["tasks"] == len(drawn)
    with pytest.raises(AssertionError, match="409"):
        desk.accept(offer)


@pytest.mark.slow
def test_the_bound_holds_if_exactly_the_models_errors_leave(sqlite_team):
    projects = quick_or_whole(4, 200)
    offered = 0
    exceeded = 0
    for seed in range(projects):
        desk = drawn_desk(sqlite_team, tickets(300, lambda _, score: 0.7 * (1 - score), seed))
        wrong = [task for task in desk.sample["undecided"] if desk.tickets[task].is_wrong]
        [discard, flag, erase, make_gold][seed % 4](desk, wrong)
        drawn = {*wrong, *desk.complete_sample()}
        try:
            offer = desk.offer(0.1)
        except AssertionError as refusal:
            assert "has lost" in str(refusal)
            continue
        taken = [row for task, row in desk.tickets.items() if task not in drawn and row.score >= offer["threshold"]]
        assert len(taken) == offer["tasks"]
        offered += 1
        exceeded += sum(row.is_wrong for row in taken) > offer["max_errors"]
    assert offered > projects / 2 and exceeded <= quick_or_whole(1, 10)


@pytest.mark.slow_variants
@pytest.mark.both_databases
@pytest.mark.parametrize("lose", [discard, erase])
def test_losing_tasks_after_an_acceptance_neither_ends_nor_restores_its_bound(team, lose):
    desk = drawn_desk(team, tickets(300, lambda *_: 0))
    drawn = desk.complete_sample()
    desk.accept(desk.offer(0.1))
    lose(desk, drawn[-8:])
    assert not desk.call("GET", "offers")["offers"][0]["is_bound_lost"]
    desk.call("POST", "task-actions", {"action": "label", "label": "refund", "tasks": drawn[:8]})
    lose(desk, drawn[:8])
    assert desk.call("GET", "offers")["offers"][0]["is_bound_lost"]


@pytest.mark.both_databases
def test_a_frozen_version_stops_being_the_sample_when_too_much_of_it_is_erased(team):
    desk = drawn_desk(team, tickets(300))
    drawn = desk.complete_sample()
    desk.call("POST", "versions", {})
    for erased, origin in [(1, "sample"), (2, "chosen")]:
        erase(desk, [drawn[erased]])
        [version] = desk.call("GET", "versions")["versions"]
        assert (version["test_origin"], counts(version["missing_from_sample"])) == (origin, {"deleted": erased})
