"""The random sample, tasks that drop out of it, and offers."""

from support.histories.history import EXPERTS, MANAGERS, History
from support.histories.steps import sources, step


@step(1)
def draw_sample(history: History):
    share, unit = history.pick([0.2, 0.5]), history.pick(["group", "task"])
    sample = {"share": share, "unit": unit, "comes_first": history.chance(0.5)}
    history.call(history.member(*MANAGERS), "draw_sample", sample)


@step(1.5)
def remove_sample(history: History):
    history.call(history.member(*MANAGERS), "remove_sample")


@step(0.5, "act_on_tasks")
def disturb_sample(history: History):
    """A drawn task loses its label, gets another, or can no longer get one."""
    task = history.pick(task for task in history.state.tasks.values() if task.id in history.model.draw.tasks)
    expert = history.member(*EXPERTS)
    match history.pick(["flag", "gold", "erase", "label", "discard", "more_votes"]):
        case "flag":
            history.call(expert, "flag_task", {"reason": "private"}, task=task.id)
        case "gold":
            sources.import_rows(history, "gold", [{"task": task.id, "label": history.answer(task.id)}])
        case "erase" if task.speaker:
            history.call(history.admin, "erase_data", {"speaker": task.speaker, "confirm": True})
        case "label":
            labeling = {"action": "label", "label": history.answer(task.id, accuracy=0), "tasks": [task.id]}
            history.call(expert, "act_on_tasks", labeling)
        case "discard" | "more_votes" as action:
            history.call(expert, "act_on_tasks", {"action": action, "tasks": [task.id]})


def ask_for_offer(history: History, budget: float) -> dict:
    """Experts label the rest of the sample, and a new model predicts every task."""
    undecided = history.get(history.admin, "get_sample")["sample"]["undecided"]
    experts = [person for person in history.people if history.state.roles.get(person.id) in EXPERTS]
    for task in undecided[:20]:
        label = history.answer(task, accuracy=1, may_be_outdated=False)
        for expert in experts[:history.state.settings.experts]:
            history.call(expert, "act_on_tasks", {"action": "label", "label": label, "tasks": [task]})
    model = history.name("model")
    sources.import_rows(history, "predictions", [
        {"task": task.id, "label": history.answer(task.id, accuracy=0.9, may_be_outdated=False), "model": model,
         "score": round(history.random.random(), 2)}
        for task in history.state.tasks.values() if not task.replaced_at])
    return history.get(history.admin, "create_offer", {"model": model, "budget": budget, "independent": True})


@step(1, "create_offer", "create_offer_choices", "accept_offer")
def accept_within_budget(history: History):
    manager = history.member(*MANAGERS)
    if not history.model.draw.tasks:
        history.get(manager, "draw_sample", {"share": 0.5, "unit": "task"})
    sources.add_tasks(history)
    if history.chance(0.4):
        disturb_sample(history)
    offer = ask_for_offer(history, history.pick([0.7, 0.9, 0.99]))
    history.call(manager, "create_offer_choices", {"model": offer["model"], "independent": True})
    if history.chance(0.3):
        disturb_sample(history)
    history.call(manager, "accept_offer", {}, offer=offer["id"])


@step(0.3, "accept_offer")
def accept_earlier_offer(history: History):
    history.call(history.member(*MANAGERS), "accept_offer", {}, offer=history.pick(history.model.draw.offers))
