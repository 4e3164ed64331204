"""Moving a cut undoes no decision."""

from support.histories.event import Event
from support.histories.model import Model
from support.histories.snapshot import standing_decisions


def cuts_undo_no_decision(event: Event, model: Model) -> None:
    if not event.succeeded("move_cut"):
        return
    reply, person = event.reply.json, event.person.id
    changed = {task.id for task in event.before.tasks.values() if task.state != event.after.tasks[task.id].state}
    assert changed <= set(reply["old_tasks"] if reply["moved"] else []), f"the cut changed the tasks {changed}"
    if not reply["moved"]:
        return
    for old_id, new_id in zip(reply["old_tasks"], reply["new_tasks"], strict=True):
        old, new = event.before.tasks[old_id], event.after.tasks[new_id]
        assert not old.gold and old.has_content, old
        assert new.state == ("discarded" if old.state == "discarded" else "open"), f"{old} became {new}"
        if event.before.roles[person] == "annotator":
            assert all(vote.annotator == person for vote in old.votes), f"an annotator removed others' answers: {old}"
            is_frozen = any(old_id in examples for examples in model.examples.values())
            is_confirmed = old.checks or standing_decisions(old) or old.accepted or is_frozen
            assert not is_confirmed, f"an annotator removed a confirmed label: {old}"
