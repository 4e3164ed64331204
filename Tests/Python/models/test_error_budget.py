"""Offers within an error budget, against SciPy and against the truth."""

import pytest
from pytest import approx

from support.active_learning import TOPICS, Desk, reference_threshold, tickets
from support.planning import sqlite_team, team  # noqa: F401

# ruff: noqa: F811


def measured(site, rows=None, **sample) -> tuple[Desk, list[int]]:
    desk = Desk(site, rows or tickets(600))
    desk.call("PUT", "sample", sample)
    return desk, desk.complete_sample()


def offered(desk: Desk, drawn: list[int], threshold: float) -> list:
    return [ticket for task, ticket in desk.tickets.items() if ticket.score >= threshold and task not in drawn]


@pytest.mark.both_databases
def test_an_offer_has_scipys_threshold_and_is_accepted_without_the_unticked_labels(team):
    desk, drawn = measured(team, tickets(1200))
    sample, offer = [desk.tickets[task] for task in drawn], desk.offer()
    rows = offered(desk, drawn, offer["threshold"])

    assert (offer["look"], offer["risk"], offer["sample_size"], offer["is_declared"]) == (1, 0.025, len(drawn), False)
    assert offer["threshold"] == reference_threshold(sample, 0.05, 0.025)
    assert offer["tasks"] == len(rows) and offer["max_errors"] <= 60
    for entry in offer["labels"]:
        own = [ticket for ticket in sample if ticket.guess == entry["label"] and ticket.score >= offer["threshold"]]
        assert entry["tasks"] == sum(ticket.guess == entry["label"] for ticket in rows)
        assert (entry["accuracy"]["compared"], entry["accuracy"]["matched"]) == (
            len(own),
            sum(not it.is_wrong for it in own),
        )

    with pytest.raises(AssertionError, match="422.*no label"):
        desk.accept(offer, without_labels=["biling"])
    desk.load(tickets(40, seed=2))
    first = desk.accept(offer, without_labels=["billing"])
    assert (first["accepted"], first["offer"]) == (sum(ticket.guess != "billing" for ticket in rows), offer["id"])
    assert first["accepted"] + desk.accept(offer)["accepted"] == offer["tasks"]


@pytest.mark.slow
def test_further_looks_share_the_risk_and_a_repeated_one_is_free(sqlite_team):
    desk, drawn = measured(sqlite_team)
    sample = [desk.tickets[task] for task in drawn]
    offers = [desk.offer(budget) for budget in (0.05, 0.1, 0.05, 0.08)]

    assert [offer["look"] for offer in offers] == [1, 2, 1, 3] and desk.call("GET", "offers")["looks"] == 3
    assert [offer["risk"] for offer in offers] == approx([0.05 / 2, 0.05 / 6, 0.05 / 2, 0.05 / 12])
    assert [offer["threshold"] for offer in offers] == [
        reference_threshold(sample, it["budget"], it["risk"]) for it in offers
    ]


@pytest.mark.slow
def test_all_acceptances_count_against_one_budget(team):
    desk, drawn = measured(team)
    first, rival = desk.offer(0.05), desk.offer(0.06)
    batch = desk.accept(first)
    with pytest.raises(AssertionError, match="409.*Other labels have been accepted"):
        desk.accept(rival)
    with pytest.raises(AssertionError, match=f"409.*may have {first['max_errors']} errors"):
        desk.offer(0.05)

    second, sample = desk.offer(0.15), [desk.tickets[task] for task in drawn]
    assert second["threshold"] == reference_threshold(sample, 0.15 - first["max_errors"] / 600, second["risk"])
    desk.call("DELETE", f"acceptances/{batch['id']}")
    unbounded = desk.call("POST", "acceptances", {"model": "m", "threshold": 0.99, "checked_share": 0})
    with pytest.raises(AssertionError, match=f"409.*may have {unbounded['accepted']} errors"):
        desk.offer(0.05)


@pytest.mark.slow
def test_nothing_is_offered_without_the_evidence_and_a_refusal_is_no_look(sqlite_team):
    desk = Desk(sqlite_team, tickets(400))

    def refuses(reason: str, *arguments) -> None:
        with pytest.raises(AssertionError, match=reason):
            desk.offer(*arguments)

    refuses("409.*no random sample")
    desk.call("PUT", "sample", {})
    refuses("409.*not complete")
    drawn = desk.complete_sample()
    refuses("409.*too small", 0.01)
    refuses("409.*no suggestions for the sample", 0.1, "nobody")
    refuses("422.*between 0 and 1", 5)

    def predict(model: str, tasks, **columns) -> None:
        rows = [{"task": task, "label": desk.tickets[task].truth} | columns for task in tasks]
        desk.send(rows, model, {"as": "predictions", "model": model})

    predict("partial", set(desk.tickets) - set(drawn[:30]), score=1)
    with pytest.raises(AssertionError, match="409.*no suggestion for 30 tasks"):
        desk.offer(0.1, "partial", independent=True)
    assert desk.call("GET", "offers") == {"offers": [], "looks": 0}


@pytest.mark.slow
def test_a_model_that_is_newer_than_the_labels_needs_the_managers_word(sqlite_team):
    desk, _ = measured(sqlite_team, tickets(400))
    rows = [{"task": task, "label": ticket.truth, "score": 0.99} for task, ticket in desk.tickets.items()]
    # Retrained under its old name, and under a new one.
    for model in ("m", "tuned"):
        desk.send(rows, model, {"as": "predictions", "model": model})
        with pytest.raises(AssertionError, match="409.*may have learned from them"):
            desk.offer(0.1, model)
        assert desk.report()["may_know_sample"]
    assert desk.offer(0.1, "tuned", independent=True)["is_declared"]


@pytest.mark.slow
@pytest.mark.both_databases
def test_suggestions_that_replace_others_are_not_judged_by_the_old_ones(team):
    desk, drawn = measured(team, tickets(400))

    def send(tasks) -> None:
        rows = [{"task": task, "label": "login", "score": 1} for task in tasks]
        desk.send(rows, "again", {"as": "predictions", "model": "m"})

    send(task for task in desk.tickets if task not in drawn)
    with pytest.raises(AssertionError, match="409.*not those for the sample"):
        desk.offer(0.1, independent=True)
    send(drawn)
    assert desk.offer(0.1, independent=True)["tasks"] == 0


@pytest.mark.slow
def test_discarding_easy_tasks_outside_the_sample_does_not_flatter_the_rest(sqlite_team):
    desk, drawn = measured(sqlite_team, tickets(600, lambda topic, _: 0.4 * (topic == TOPICS[-1])))
    easy = [task for task, ticket in desk.tickets.items() if ticket.truth != TOPICS[-1] and task not in drawn]
    desk.call("POST", "task-actions", {"action": "discard", "tasks": easy})
    offer = desk.offer(0.15)

    taken = [ticket for ticket in offered(desk, drawn, offer["threshold"]) if ticket.truth == TOPICS[-1]]
    assert len(taken) == offer["tasks"] and sum(ticket.is_wrong for ticket in taken) <= offer["max_errors"]
    assert not desk.sample["is_representative"]


@pytest.mark.slow
def test_an_offer_is_void_once_a_label_is_renamed_or_the_sample_changes(sqlite_team):
    desk, _ = measured(sqlite_team, tickets(600))
    changes = [
        ("POST", "label-changes", {"action": "rename", "labels": ["login"], "to": "account", "confirm": True}),
        ("PUT", "sample", {"share": 0.3}),
    ]
    for change in changes:
        offer = desk.offer(0.1)
        desk.call(*change)
        with pytest.raises(AssertionError, match="409.*have changed since this offer"):
            desk.accept(offer)


@pytest.mark.slow
def test_groups_are_the_units_and_a_large_one_is_not_taken_whole(sqlite_team):
    rows = tickets(1500, lambda *_: 0)
    for number, ticket in enumerate(rows):
        ticket.group = "large" if number < 100 else f"customer {number // 4}"
    desk, drawn = measured(sqlite_team, rows, share=0.3, unit="group")
    # As single tasks, this many without an error would be enough.
    assert len(drawn) > 200
    with pytest.raises(AssertionError, match="409.*too small"):
        desk.offer(0.02)

    offer = desk.offer(0.1)
    taken = len(offered(desk, drawn, 0)) - (0 if min(desk.tickets) in drawn else 96)
    assert (offer["group_limit"], offer["tasks"]) == (4, taken)
    assert (desk.accept(offer)["accepted"], desk.accept(offer)["accepted"]) == (taken, 0)


class TwoQuestions(Desk):
    FORM = {
        "fields": [{"name": "text"}],
        "questions": [
            {"name": "topic", "kind": "classification", "labels": TOPICS},
            {"name": "urgent", "kind": "classification", "labels": ["yes", "no"]},
        ],
    }

    def __init__(self, site, rows):
        super().__init__(site, rows, model=None, kind="form", labels=[], form=self.FORM)

    def answer(self, topic: str) -> dict:
        return {"topic": topic, "urgent": "yes" if topic == "login" else "no"}


@pytest.mark.slow
def test_the_bound_covers_every_question_of_a_form(sqlite_team):
    desk = TwoQuestions(sqlite_team, tickets(600))
    models = {"topic only": lambda topic: {"topic": topic}, "calm": lambda topic: {"topic": topic, "urgent": "no"}}
    for model, predict in models.items():
        rows = [{"task": task, "label": predict(it.truth), "score": it.score} for task, it in desk.tickets.items()]
        desk.send(rows, model, {"as": "predictions", "model": model})
    desk.call("PUT", "sample", {})
    sample = [desk.tickets[task] for task in desk.complete_sample()]

    with pytest.raises(AssertionError, match="409.*leave out a question"):
        desk.offer(0.1, "topic only")
    for ticket in sample:
        ticket.guess = "" if ticket.truth == "login" else ticket.truth
    assert desk.offer(0.1, "calm")["threshold"] == reference_threshold(sample, 0.1, 0.025) > 0
