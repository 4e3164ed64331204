"""A history's own record of what each task has settled on."""

from collections import defaultdict
from dataclasses import dataclass, field

from support.histories import forms
from support.histories.database import Row
from support.histories.event import Event
from support.histories.snapshot import standing_decisions


@dataclass
class Settled:
    # By task: every label that it had before the last call.
    former_labels: dict[int, set[str]] = field(default_factory=lambda: defaultdict(set))
    # By task and question: the values that it had when a follow-up reopened it, while their basis stands.
    kept: dict[int, dict] = field(default_factory=lambda: defaultdict(dict))

    def learn(self, event: Event, current_name) -> None:
        for task in event.after.tasks.values():
            earlier = event.before.tasks.get(task.id, task)
            if earlier.label:
                self.former_labels[task.id].add(earlier.label)
            if earlier.label and not task.label and event.succeeded("update_project"):
                self.kept[task.id] = forms.values_in(earlier.label)
            elif self.kept[task.id]:
                lost = set(self.kept[task.id]) if _is_reviewed(earlier, task) else _taken_back(earlier, task, event)
                self.kept[task.id] = forms.renamed(
                    {name: value for name, value in self.kept[task.id].items() if name not in lost}, current_name)


def _is_reviewed(earlier: Row, task: Row) -> bool:
    """Asking for more votes on a task that is undecided only concerns its open questions."""
    before, after = (
        [row.id for row in standing_decisions(each) if earlier.label or row.action != "more_votes"]
        for each in (earlier, task))
    return before != after or task.method in ("gold", "prediction")


def _taken_back(earlier: Row, task: Row, event: Event) -> set[str]:
    """The questions of the answers that were corrected, withdrawn or sent back."""
    if not event.succeeded("correct_answer", "withdraw_answer", "return_answer"):
        return set()
    remaining = {(vote.id, vote.answer) for vote in task.votes}
    gone = [vote.answer for vote in earlier.votes if (vote.id, vote.answer) not in remaining]
    return {name for answer in gone for name in forms.covered(answer, event.after.form)}
