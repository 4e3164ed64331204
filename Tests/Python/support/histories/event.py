"""One call of a history, with the project as it was before and after."""

from dataclasses import dataclass

from support.histories import forms
from support.histories.api import Person, Reply
from support.histories.snapshot import Snapshot


@dataclass
class Event:
    person: Person | None
    operation: str
    body: object
    parameters: dict
    # The rows of the table that the call imports, if any.
    table: list[dict]
    reply: Reply
    # The server's time, in seconds since 1970.
    time: float
    before: Snapshot
    after: Snapshot

    def succeeded(self, *operations: str) -> bool:
        return self.operation in operations and self.reply.ok

    @property
    def respells(self) -> bool:
        """Whether the call has replaced a spelling, or undone that."""
        return self.succeeded("act_on_tasks", "undo_task_action") and self.reply.json["action"] == "replace_spelling"

    def questions_of(self, served: dict) -> set[str]:
        return set(served["task"].get("questions", forms.names(self.after.form)))

    @property
    def served(self) -> list[dict]:
        """The assignments and tasks that the reply hands out."""
        first = None
        if self.succeeded("take_task"):
            first = self.reply.json
        elif self.succeeded("submit_answer"):
            first = self.reply.json.get("served")
        if not first:
            return []
        return [first, *first.get("upcoming", [first["next"]] if first.get("next") else [])]
