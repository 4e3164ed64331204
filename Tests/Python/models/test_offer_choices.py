"""The three amounts of the Model page are one look, and keep their promise for a lead who picks the luckiest."""

import math
from dataclasses import replace
from functools import cache

import numpy as np
import pytest
from pytest import approx
from scipy.stats import beta

from support.active_learning import Desk, tickets
from support.planning import team  # noqa: F401
from support.run_size import quick_or_whole

# ruff: noqa: F811

BUDGETS = [0.02, 0.05, 0.1]
TASKS, SAMPLE, TRAININGS = 10_000, 500, 8


def shared_risk(look: int) -> float:
    return 0.05 / (look * (look + 1) * len(BUDGETS))


@cache
def upper_rates(size: int, risk: float) -> np.ndarray:
    """The Clopper-Pearson bound for each number of errors."""
    return beta.ppf(1 - risk, np.arange(size) + 1, size - np.arange(size))


def amounts(error_scores, size: int, tasks: int, risk: float) -> list[tuple[float, int]]:
    """The threshold and the bound for each budget that a sample of this size can show."""
    scores, rates, found = sorted(error_scores, reverse=True), upper_rates(size, risk), []
    for budget in BUDGETS:
        allowed = np.count_nonzero(rates <= budget) - 1
        if allowed >= 0:
            threshold = math.nextafter(scores[allowed], 2) if allowed < len(scores) else 0
            found.append((threshold, int(rates[allowed] * tasks)))
    return found


@pytest.mark.both_databases
def test_the_server_makes_the_simulated_amounts_and_counts_looks_across_models_and_calls(team):
    desk = Desk(team, tickets(1200))
    desk.call("PUT", "sample", {})
    drawn = desk.complete_sample()

    def check(model: str, guesses: dict, look: int) -> list[dict]:
        offers = desk.call("POST", "offer-choices", {"model": model, "independent": True})["offers"]
        errors = [guesses[task].score for task in drawn if guesses[task].is_wrong]
        for offer, (threshold, bound) in zip(offers, amounts(errors, len(drawn), 1200, shared_risk(look)), strict=True):
            assert (offer["look"], offer["choices"], offer["risk"]) == (look, 3, approx(shared_risk(look)))
            assert (offer["threshold"], offer["max_errors"]) == (threshold, min(bound, offer["tasks"]))
        return offers

    first = check("m", desk.tickets, look=1)
    assert [offer["budget"] for offer in first] == BUDGETS and check("m", desk.tickets, look=1) == first
    assert desk.offer(0.05)["look"] == 2
    retrained = {task: replace(it, score=round(it.score**2, 6)) for task, it in desk.tickets.items()}
    rows = [{"task": task, "label": it.guess, "score": it.score} for task, it in retrained.items()]
    desk.send(rows, "retrained", {"as": "predictions", "model": "m2"})
    *_, smaller, largest = check("m2", retrained, look=3)
    assert desk.accept(largest)["accepted"] == largest["tasks"]
    with pytest.raises(AssertionError, match="409.*Other labels have been accepted"):
        desk.accept(smaller)


def exceeded_shares(risk_of_look, projects: int) -> tuple[float, float]:
    """The shares of projects in which the best-looking amount exceeds its bound, and in which any amount does.

    The models are equally good and err independently, so whatever looks better is luck.
    """
    generator, chosen, worst = np.random.default_rng(1), 0, 0
    for _ in range(projects):
        seen = []
        for look in range(1, TRAININGS + 1):
            scores = 1 - 0.6 * generator.random(TASKS) ** 3
            wrong = generator.random(TASKS) > scores
            for threshold, bound in amounts(scores[:SAMPLE][wrong[:SAMPLE]], SAMPLE, TASKS, risk_of_look(look)):
                taken = scores[SAMPLE:] >= threshold
                seen.append((np.count_nonzero(taken) / bound, np.count_nonzero(taken & wrong[SAMPLE:]) > bound))
        chosen += max(seen)[1]
        worst += any(is_exceeded for _, is_exceeded in seen)
    return chosen / projects, worst / projects


@pytest.mark.slow
def test_a_lead_who_waits_for_the_best_looking_amount_rarely_exceeds_its_bound():
    chosen, worst = exceeded_shares(shared_risk, quick_or_whole(1000, 10_000))
    print(f"best-looking: {chosen:.2%}, any: {worst:.2%}")
    assert chosen <= worst <= 0.05


@pytest.mark.slow
def test_that_lead_would_be_misled_if_each_amount_had_the_whole_risk():
    chosen, worst = exceeded_shares(lambda _: 0.05, quick_or_whole(300, 10_000))
    print(f"best-looking: {chosen:.2%}, any: {worst:.2%}")
    assert chosen > 0.1
