"""A history's own record of the random sample, and of the offers that rest on it."""

from collections import defaultdict
from dataclasses import dataclass, field

from support.histories.event import Event
from support.histories.snapshot import Snapshot

# Values of `task.sample`.
DRAWN = 1
EXCLUDED = 2


@dataclass
class Draw:
    # The share and the unit, or None without a sample.
    settings: dict | None = None
    # A task stays here whatever becomes of it, until a manager changes the sample.
    tasks: set[int] = field(default_factory=set)
    # By model and task: the imported row.
    predictions: dict[str, dict[int, dict]] = field(default_factory=lambda: defaultdict(dict))
    # By offer: the labels of the drawn tasks when it was made.
    offers: dict[int, dict[int, str | None]] = field(default_factory=dict)

    def labels(self, state: Snapshot) -> dict[int, str | None]:
        return {task: state.tasks[task].label if task in state.tasks else None for task in self.tasks}

    def learn(self, event: Event) -> None:
        candidates = event.after.tasks.keys() - event.before.tasks.keys()
        settings = next(map(vars, event.after.rows["sample"]), None)
        if settings != self.settings:
            self.settings = settings
            self.tasks = set()
            candidates = event.after.tasks.keys()
        # The API names only the drawn tasks that are undecided, so the database is asked, but only once for each task.
        for task in map(event.after.tasks.get, candidates):
            if task.sample == DRAWN and not task.gold and task.state != "discarded":
                self.tasks.add(task.id)
        if event.succeeded("move_cut") and event.reply.json["moved"]:
            self.tasks -= set(event.reply.json["old_tasks"])
        elif event.succeeded("import_file") and event.parameters["as"] == "predictions":
            for row in event.table:
                self.predictions[row["model"]][row["task"]] = row
        elif event.succeeded("create_offer"):
            self.offers[event.reply.json["id"]] = self.labels(event.after)
