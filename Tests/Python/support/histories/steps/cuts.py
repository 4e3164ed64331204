"""Moving the cuts of recordings."""

from support.histories import kinds
from support.histories.history import EXPERTS, LABELERS, MANAGERS, History
from support.histories.steps import step
from support.histories.steps.labeling import answer_next_task
from support.histories.steps.sources import recording


@step(8)
def move_cut(history: History):
    """Prefers the neighbours of discarded and checked tasks, and lets an annotator move the cuts of their own."""
    state = history.state
    recordings = [task for task in state.tasks.values() if task.sample_rate and not task.replaced_at]
    decided = [task for task in recordings if task.has_content and (task.state == "discarded" or task.checks)]
    task = history.pick(decided if decided and history.chance(0.7) else recordings)
    edge = history.pick(["start", "end"])
    for neighbour in recordings:
        if task.state == "discarded" and (neighbour.source, neighbour.first_unit) == (task.source, task.end_unit):
            task, edge = neighbour, "start"
    holders = [row.annotator for row in task.assignments]
    person = history.person(history.pick(holders)) if holders and history.chance(0.6) else history.member(*LABELERS)
    sample = (task.first_unit if edge == "start" else task.end_unit) + history.pick([-400, 300])
    history.call(person, "move_cut", {"edge": edge, "sample": max(sample, 1)}, task=task.id)


@step(0.7, "move_cut")
def move_cut_of_own_work(history: History):
    """One annotator settles a recording alone, an expert may confirm its first label, and the annotator cuts it."""
    if history.kind not in kinds.WITH_RECORDINGS:
        return
    manager, expert, annotator = history.member(*MANAGERS), history.member(*EXPERTS), history.member("annotator")
    history.get(manager, "update_project", {"policy": "1/1"})
    source = history.get(manager, "upload_source", recording(next(history.numbers)), filename="own.wav")["id"]
    history.get(manager, "create_allocation", {"basis": "source", "value": str(source), "people": [annotator.id]})
    history.get(annotator, "release_tasks", {"keep": []})
    task = history.pick([task.id for task in history.state.tasks.values() if task.source == source][:1])
    while history.state.tasks[task].state == "open" and answer_next_task(history, annotator):
        pass
    if history.chance(0.7):
        history.get(manager, "set_spot_check_share", {"share": 1})
        others = [other.id for other in history.state.tasks_in("settled") if other.id != task]
        history.get(expert, "lease_spot_checks", {"skip": others})
        history.call(expert, "record_spot_check", {"label": history.state.tasks[task].label or "none"}, task=task)
    history.call(annotator, "move_cut", {"edge": "end", "sample": history.state.tasks[task].end_unit + 300}, task=task)
    history.call(manager, "update_project", {"policy": "2/3"})
