"""Whatever is said to rest on the random sample counts each task that was drawn."""

import math

from support.histories import forms
from support.histories.draw import EXCLUDED
from support.histories.event import Event
from support.histories.model import Model

# Validation and test are only called the sample if they have this share of it.
MIN_SHARE_OF_DRAW = 0.98


def bounds_count_each_drawn_task(event: Event, model: Model) -> None:
    if event.succeeded("create_offer"):
        offer = event.reply.json
        assert offer["sample_size"] >= len(model.draw.tasks), f"{len(model.draw.tasks)} tasks were drawn for {offer}"
        if offer["threshold"] is not None and model.draw.settings["unit"] == "task":
            tasks = event.before.tasks.values()
            population = sum(task.sample != EXCLUDED and not task.gold and not task.replaced_at for task in tasks)
            check_bound(offer, _errors(offer, event, model), population)
    elif event.succeeded("accept_offer"):
        measured = model.draw.offers[event.parameters["offer"]]
        assert measured.items() <= model.draw.labels(event.before).items(), "an offer has outlived its sample's labels"


def check_bound(offer: dict, errors: int, population: int) -> None:
    """If the population had more wrong labels than the offer allows, a sample with so few errors would be unlikely."""
    size = offer["sample_size"]
    wrong = offer["budget"] * offer["project_tasks"]
    if offer["max_errors"] < offer["tasks"]:
        wrong = min(wrong, offer["max_errors"] + 1)
    rate = min(wrong / population, 1)
    chance = sum(math.comb(size, count) * rate**count * (1 - rate) ** (size - count) for count in range(errors + 1))
    assert chance <= offer["risk"] + 1e-9, f"{errors} drawn tasks are wrong or have no label, too many for {offer}"


def _errors(offer: dict, event: Event, model: Model) -> int:
    """The drawn tasks that the model would label, and for which it is not known to be right."""
    errors = 0
    for task, label in model.draw.labels(event.before).items():
        prediction = model.draw.predictions[offer["model"]].get(task)
        if prediction is None:
            errors += 1
        elif prediction["score"] >= offer["threshold"]:
            errors += label is None or _differ(prediction["label"], label, event, model)
    return errors


def _differ(prediction: str, label: str, event: Event, model: Model) -> bool:
    """Answers whose parts are voted on may be right without being equal."""
    if event.before.form:
        return forms.labels_in(prediction) != forms.labels_in(label)
    return event.before.settings.match_rule == "answer" and model.meaning(prediction) != model.meaning(label)


def check_evaluation_splits(version: dict, examples: list, model: Model) -> None:
    """For a version that has just been frozen."""
    held_out = {example.task: example.method for example in examples if example.split != "train"}
    assert "prediction" not in held_out.values(), f"validation or test has a model's label: {held_out}"
    if version["test_origin"] == "sample":
        drawn = model.draw.tasks
        assert len(drawn & held_out.keys()) >= MIN_SHARE_OF_DRAW * len(drawn), f"{held_out} is not the sample {drawn}"
