"""What clients were told about one project. The laws hold the server to it."""

from collections import defaultdict
from dataclasses import dataclass, field

from support.histories import kinds
from support.histories.disclosures import WHOLE_VERSION, disclosed_tasks
from support.histories.event import Event
from support.histories.snapshot import standing_decisions, vote_of

# The server keeps this many late answers of one person to one task.
MAX_LATE_ANSWERS = 10


@dataclass
class Lease:
    person: int
    task: int
    # Those that could be chosen at any time when it was served.
    labels: set[str] = field(default_factory=set)


@dataclass
class Model:
    kind: str
    # The tasks that have been created and not erased.
    tasks: set[int] = field(default_factory=set)
    # By assignment, oldest first.
    leases: dict[int, Lease] = field(default_factory=dict)
    # By (task, person): the answer that is their vote, and those that must be in the task's record.
    votes: dict[tuple[int, int], str] = field(default_factory=dict)
    retracted: dict[tuple[int, int], list[str]] = field(default_factory=lambda: defaultdict(list))
    late: dict[tuple[int, int], list[str]] = field(default_factory=lambda: defaultdict(list))
    # By (task, person): the remark that they have not been given yet.
    remarks: dict[tuple[int, int], str] = field(default_factory=dict)
    # The (task, person) whose label or other answers the person was shown.
    shown: set[tuple[int, int]] = field(default_factory=set)
    # By correction: the label that it replaced.
    replaced_labels: dict[int, str] = field(default_factory=dict)
    paused: set[int] = field(default_factory=set)
    skills: dict[int, list[str]] = field(default_factory=lambda: defaultdict(list))
    # By ID: the API's object.
    allocations: dict[int, dict] = field(default_factory=dict)
    successors: dict[str, str] = field(default_factory=dict)
    retired: list[str] = field(default_factory=list)
    # By name: the API's object, and each task's example as it was frozen.
    versions: dict[str, dict] = field(default_factory=dict)
    tied_groups: set[str] = field(default_factory=set)
    examples: dict[str, dict[int, object]] = field(default_factory=dict)
    # By (version, format): what may change an export, and the checksums of its shards.
    exports: dict[tuple[str, str], tuple] = field(default_factory=dict)
    erased_speakers: int = 0

    def meaning(self, answer: str):
        return kinds.meaning(self.kind, answer, self.current_name)

    def current_name(self, label: str) -> str:
        return self.current_name(self.successors[label]) if label in self.successors else label

    def learn(self, event: Event) -> None:
        self._learn_answer(event)
        if not event.reply.ok:
            return
        for served in event.served:
            task = served["task"]["id"]
            lease = self.leases.setdefault(served["assignment"]["id"], Lease(event.person.id, task))
            lease.labels.update(event.after.labels)
            if served.get("returned"):
                self.remarks.pop((task, event.person.id), None)
        self._learn_change(event)
        shown = disclosed_tasks(event)
        if event.operation in WHOLE_VERSION:
            shown |= self.examples[event.parameters["version"]].keys()
        self.shown |= {(task, event.person.id) for task in shown}

    def _learn_answer(self, event: Event) -> None:
        lease = self.leases.get(event.parameters.get("assignment"))
        if not lease or lease.person != event.person.id:
            return
        key = (lease.task, lease.person)
        if event.operation in ("submit_answer", "correct_answer") and event.reply.status == 409:
            self.late[key].append(event.body["answer"])
        elif event.succeeded("submit_answer", "correct_answer", "withdraw_answer") and (
                event.before.tasks[lease.task].second_look == lease.person):
            self._learn_second_look(key, event)
        elif event.succeeded("submit_answer", "correct_answer"):
            if event.operation == "correct_answer" and self.meaning(self.votes[key]) != self.meaning(
                    event.body["answer"]):
                self._retract(key)
            self.votes.setdefault(key, event.body["answer"])
            # The same answer again is a retry, which leaves the vote as it is.
            assert self.meaning(self.votes[key]) == self.meaning(event.body["answer"]), "a second answer was accepted"
        elif event.succeeded("withdraw_answer"):
            self._retract(key)
        elif event.succeeded("skip_task"):
            self.remarks.pop(key, None)

    def _learn_second_look(self, key: tuple[int, int], event: Event) -> None:
        """Its answer is a decision. It is a vote too only if its author has no earlier one."""
        earlier, vote = (vote_of(state.tasks[key[0]], key[1]) for state in (event.before, event.after))
        if earlier and not (vote and vote.id == earlier.id):
            self._retract(key)
        if vote and key not in self.votes:
            self.votes[key] = event.body["answer"]

    def _retract(self, key: tuple[int, int]) -> None:
        if key in self.votes:
            self.retracted[key].append(self.votes.pop(key))

    def _learn_change(self, event: Event) -> None:
        reply, body, user = event.reply.json, event.body, event.parameters.get("user")
        match event.operation:
            case "import_file" | "import_previewed_file" if event.parameters["as"] == "annotations":
                for row in event.table:
                    self.votes.setdefault((row["task"], row["person"]), row["label"])
            case "return_answer":
                [vote] = [row for row in event.before.rows["votes"] if row.id == event.parameters["annotation"]]
                self.remarks[vote.task, vote.annotator] = body["remark"]
                self.leases.setdefault(vote.assignment, Lease(vote.annotator, vote.task))
                if reply["reopened"]:
                    self._retract((vote.task, vote.annotator))
            case "get_desk":
                for remark in reply["remarks"]:
                    self.remarks.pop((remark["task"]["id"], event.person.id), None)
            case "correct_label" | "record_spot_check" | "act_on_tasks":
                for task in event.after.tasks.values():
                    for decision in standing_decisions(task):
                        if decision.is_correction:
                            self.replaced_labels.setdefault(decision.id, event.before.tasks[task.id].label)
            case "undo_task_action":
                # An undone label told its author nothing if nobody else has worked on the task.
                for task in event.after.tasks_in("open"):
                    workers = {row.annotator for row in task.votes + task.uncounted}
                    workers |= {decision.expert for decision in task.decisions}
                    if len(workers) == 1 and task.readers != event.before.tasks[task.id].readers:
                        self.shown.discard((task.id, *workers))
            case "move_cut" if reply["moved"]:
                successors = dict(zip(reply["old_tasks"], reply["new_tasks"], strict=True))
                self.shown |= {(successors[task], person) for task, person in self.shown if task in successors}
            case "pause_member":
                self.paused.add(user)
            case "resume_member":
                self.paused.discard(user)
            case "set_skills":
                self.skills[user] = body["skills"]
            case "remove_member":
                self.skills.pop(user, None)
            case "create_allocation" | "end_allocation" | "resume_allocation":
                self.allocations[reply["id"]] = {"named": body.get("people", [])} | reply if body else (
                    self.allocations[reply["id"]] | reply)
            case "change_labels" if body["confirm"]:
                self._learn_labels(body)
            case "freeze_version":
                self.versions.setdefault(reply["name"], reply)
            case "erase_data" if body["confirm"]:
                self.erased_speakers += "speaker" in body
                self.tasks -= {
                    task.id for task in event.before.tasks.values()
                    if task.source == body.get("source") or "speaker" in body and task.speaker == body["speaker"]}
                self._end_allocations_of_erased_groups(event)

    def _end_allocations_of_erased_groups(self, event: Event) -> None:
        """A required skill outlives an erased file, but not an erased speaker."""
        before, after = ({task.speaker for task in state.tasks.values()} for state in (event.before, event.after))
        speaker = event.body.get("speaker")
        for allocation in self.allocations.values():
            is_gone = allocation["value"] == speaker or not allocation["permanent"] and allocation["value"] in before
            if allocation["basis"] == "group" and is_gone and allocation["value"] not in after:
                allocation["ended_at"] = allocation["ended_at"] or event.time

    def _learn_labels(self, change: dict) -> None:
        match change["action"]:
            case "rename" | "merge":
                self.successors |= {label: change["to"] for label in change["labels"] if label != change["to"]}
            case "retire":
                self.retired += change["labels"]
            case "restore":
                self.retired = [label for label in self.retired if label not in change["labels"]]
