"""A project's random sample is labeled by people alone, and is what a model is measured on."""

import pytest
from scipy.stats import binomtest, spearmanr

from support.active_learning import TOPICS, Desk, tickets
from support.models import ModelServer, ProjectModel
from support.planning import running_team, sqlite_team, team  # noqa: F401

# ruff: noqa: F811


def good_at_the_first_topic(topic: str, _: float) -> float:
    return 0 if topic == TOPICS[0] else 0.3


@pytest.mark.slow
@pytest.mark.both_databases
def test_it_is_served_in_random_order_among_the_others_and_without_suggestions(team):
    desk = Desk(team, tickets(400), dispatch={"prefill": True})
    sample = desk.call("PUT", "sample", {"share": 0.2})["sample"]
    served = desk.serve(120)
    drawn = [task["id"] for task in served if task["id"] in sample["undecided"]]
    others = [task["id"] for task in served if task["id"] not in drawn]

    assert binomtest(sample["tasks"], 400, 0.2).pvalue > 1e-6 and binomtest(len(drawn), 120, 1 / 3).pvalue > 1e-6
    assert all(("suggestion" in task) == (task["id"] in others) for task in served)
    assert others == sorted(others) and abs(spearmanr(drawn, range(len(drawn))).statistic) < 0.8

    desk.call("PUT", "sample", {"comes_first": True})
    rest = desk.sample["undecided"]
    assert {task["id"] for task in desk.serve(len(rest))} == set(rest) and desk.sample["is_complete"]


def test_groups_join_whole_and_later_uploads_at_the_same_rate(team):
    early, late = tickets(300), tickets(300, seed=2)
    for number, ticket in enumerate(early + late):
        ticket.group = f"customer {number % 200}"
    desk = Desk(team, early)
    assert desk.call("PUT", "sample", {"share": 0.3, "unit": "group"})["sample"]["unit"] == "group"
    groups = {desk.tickets[task].group for task in desk.complete_sample()}
    desk.load(late)

    assert desk.complete_sample() == [
        task for task, ticket in desk.tickets.items() if ticket in late and ticket.group in groups
    ]
    assert binomtest(len(groups), 200, 0.3).pvalue > 1e-6


@pytest.mark.slow
def test_a_project_with_few_groups_is_proposed_single_tasks(sqlite_team):
    rows = tickets(4000)
    for ticket in rows:
        ticket.group = ticket.truth
    desk = Desk(sqlite_team, rows, model=None)

    status = desk.call("GET", "sample")
    assert (status["sample"], status["proposal"]) == (None, {"share": 0.125, "unit": "task", "tasks": 500})
    desk.call("PUT", "sample", {})
    drawn = desk.call("GET", "task-search?sample=true&limit=500")["tasks"]
    assert {desk.tickets[task["id"]].truth for task in drawn} == set(TOPICS)


@pytest.mark.slow
def test_two_large_groups_among_many_small_ones_are_not_drawn_whole(sqlite_team):
    rows = tickets(800)
    for ticket in rows[:400]:
        ticket.group = ticket.truth
    desk = Desk(sqlite_team, rows, model=None)
    assert desk.call("GET", "sample")["proposal"]["unit"] == "task"

    # Whether or not this draws one of the two, it cannot stand for the project.
    desk.call("PUT", "sample", {"unit": "group"})
    desk.complete_sample()
    assert not desk.sample["is_representative"] and desk.call("POST", "versions", {})["test_origin"] == "chosen"


@pytest.mark.slow
def test_accuracy_on_a_sorted_file_is_representative_only_with_a_sample(team):
    desk = Desk(team, tickets(800, good_at_the_first_topic))
    desk.label(list(desk.tickets)[:190])
    before = desk.report()
    assert (before["accuracy"]["labels"]["share"]["value"], before["is_representative"]) == (1, False)

    sample = desk.call("PUT", "sample", {})["sample"]
    # The labels that the sample has so far are all from the start of the file.
    assert sample["settled"] > 30 and not sample["is_representative"] and not desk.report()["is_representative"]

    desk.complete_sample()
    after, true = desk.report(), 1 - sum(ticket.is_wrong for ticket in desk.tickets.values()) / 800
    labels = after["accuracy"]["labels"]
    assert after["is_representative"] and labels["compared"] == sample["tasks"]
    assert binomtest(labels["matched"], labels["compared"], true).pvalue > 1e-6


@pytest.mark.slow
def test_contested_tasks_keep_it_from_being_representative(sqlite_team):
    desk = Desk(sqlite_team, tickets(200), policy="2/2")
    tasks = desk.call("PUT", "sample", {"share": 0.3})["sample"]["undecided"]
    desk.label(tasks)
    second = [{"task": task, "annotator": "cem", "label": desk.tickets[task].truth} for task in tasks]
    for row in second[:5]:
        row["label"] = next(topic for topic in TOPICS if topic != row["label"])
    desk.send(second, "second", {"as": "annotations"})

    assert (desk.sample["contested"], desk.report()["is_representative"]) == (5, False)
    with pytest.raises(AssertionError, match="409.*open tasks: 0, contested: 5"):
        desk.offer()
    assert desk.call("POST", "versions", {})["test_origin"] == "chosen"


def test_prefilled_and_accepted_tasks_cannot_join_and_its_own_are_never_accepted(team):
    desk = Desk(team, tickets(200), dispatch={"prefill": True})
    prefilled = {task["id"] for task in desk.serve(20)}
    accepted = desk.call("POST", "acceptances", {"model": "m", "threshold": 0.99, "checked_share": 0})["accepted"]
    sample = desk.call("PUT", "sample", {"share": 0.5})["sample"]

    assert (sample["excluded"], sample["settled"]) == (20 + accepted, 0) and not prefilled & set(sample["undecided"])
    desk.call("POST", "acceptances", {"model": "m", "threshold": 0, "checked_share": 0})
    assert desk.call("GET", "counts")["tasks"]["open"] == desk.sample["open"] == sample["tasks"]
    desk.complete_sample()
    assert not desk.sample["is_representative"]


@pytest.mark.slow
def test_it_grows_until_a_model_has_touched_the_rest_and_can_be_drawn_anew(team):
    desk = Desk(team, tickets(200))
    small, large = (set(desk.call("PUT", "sample", {"share": share})["sample"]["undecided"]) for share in (0.15, 0.3))
    assert small < large
    batch = desk.call("POST", "acceptances", {"model": "m", "threshold": 0.99, "checked_share": 0})
    with pytest.raises(AssertionError, match="409.*remove it and draw a new one"):
        desk.call("PUT", "sample", {"share": 0.4})
    for share in (0, 0.6):
        with pytest.raises(AssertionError, match="422.*above 0 and at most 0.5"):
            desk.call("PUT", "sample", {"share": share})

    desk.call("DELETE", f"acceptances/{batch['id']}")
    desk.call("DELETE", "sample")
    assert [task["id"] for task in desk.serve(20)] == list(desk.tickets)[:20]
    assert set(desk.call("PUT", "sample", {"share": 0.3})["sample"]["undecided"]) != large - set(
        list(desk.tickets)[:20]
    )


@pytest.mark.slow
def test_the_holdout_is_its_share_and_other_settings_leave_it_alone(sqlite_team):
    desk = Desk(sqlite_team, tickets(120))
    tasks = desk.call("PUT", "sample", {"share": 1 / 3})["sample"]["undecided"]

    def edit(**dispatch) -> dict:
        request = ({"dispatch": dispatch}, "application/merge-patch+json", {"If-Match": "*"})
        return desk.site.lead.call("PATCH", f"/api/v1/projects/{desk.id}", *request)["dispatch"]

    assert edit(order="margin")["holdout"] == 1 / 3 and desk.sample["undecided"] == tasks
    scores = [desk.tickets[task["id"]].score for task in desk.serve(40) if task["id"] not in tasks]
    assert scores == sorted(scores)
    with pytest.raises(AssertionError, match="422.*change the sample instead"):
        edit(holdout=0.1)


@pytest.mark.slow
def test_a_connected_model_is_also_sent_the_labeled_part(tmp_path):
    def respond(_):
        return {"choices": [{"message": {"content": '{"label": "login"}'}, "finish_reason": "stop"}]}

    with running_team(tmp_path / "data", None, "--private-models") as site, ModelServer(respond) as server:
        desk = Desk(site, tickets(30), model=None)
        desk.call("PUT", "sample", {"share": 0.5})
        drawn = desk.complete_sample()
        desk.label(set(desk.tickets) - set(drawn))
        model = ProjectModel(site.lead, desk.json)
        model.connect(server.url, api="chat")
        model.run()

        assert (desk.report()["predictions"], desk.report()["may_know_sample"]) == (len(drawn), True)
