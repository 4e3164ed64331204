"""Projects of one task that differ only in what colleagues answer, as one person sees them."""

import itertools
import json
import re
from collections import Counter
from datetime import datetime

from support.histories.api import Person, Reply
from support.histories.deployment import Deployment
from support.histories.snapshot import Snapshot, assignment_state, vote_of

LABELS = ["cat", "dog", "fox", "owl"]
ID_FIELDS = {"id", "assignment", "project"}
_numbers = itertools.count(1)


class Office:
    """A server with a person to watch, their colleagues, and a project to copy."""

    def __init__(self, deployment: Deployment):
        self.deployment, self.api = deployment, deployment.api
        self.admin, self.person = Person("admin"), Person("ann")
        self.colleagues = [Person(name) for name in ("bo", "cy", "di")]
        account = {"name": "admin", "password": self.admin.password, "token": deployment.setup_token}
        self.admin.token = self.must(None, "create_first_admin", account)["token"]
        project = {"name": "Template", "kind": "classification", "labels": LABELS, "policy": "1/1"}
        self.template = self.must(self.admin, "create_project", project)["id"]
        self.must(self.admin, "import_file", b"id,text\n1,A pet\n", project=self.template, filename="items.csv")
        for person in [self.person, *self.colleagues]:
            account = {"name": person.name, "password": person.password}
            person.id = self.must(self.admin, "create_user", account | {"role": "annotator"})["id"]
            person.token = self.must(None, "create_session", account)["token"]

    def must(self, person: Person | None, operation: str, body=None, **parameters):
        reply = self.api.call(person, operation, body, **parameters)
        assert reply.ok, (operation, reply.content)
        return reply.json


class Moment:
    """A time that equals those of the same call in the other twins, which are made one after another."""

    def __init__(self, text: str):
        self.time = datetime.fromisoformat(text)

    def __eq__(self, other):
        return isinstance(other, Moment) and abs((self.time - other.time).total_seconds()) < 60

    __hash__ = None

    def __repr__(self):
        return self.time.isoformat()


class Twin:
    def __init__(self, office: Office, policy: str, answers: list[str], role: str):
        """`answers` are what the colleagues say when they get the task, in turn."""
        self.office, self.name = office, f"Twin {next(_numbers)}"
        copy = {"name": self.name, "members": True, "data": True}
        self.project = office.must(office.admin, "copy_project", copy, project=office.template)["id"]
        self.manage("update_project", {"policy": policy})
        if role != "annotator":
            self.manage("update_member", {"role": role}, user=office.person.id)
        self.waiting = list(zip(office.colleagues, answers, strict=True))
        [self.task] = self._state().tasks
        self.assignment = None
        self.aliases = {}

    def manage(self, operation: str, body=None, **parameters):
        return self.office.must(self.office.admin, operation, body, project=self.project, **parameters)

    def let_colleague_work(self, answers: bool = True) -> None:
        """The next colleague asks for a task, and answers it or only holds it."""
        for colleague, answer in self.waiting[:1]:
            served = self.office.must(colleague, "take_task", project=self.project)
            if served and answers:
                self.office.must(colleague, "submit_answer", {"answer": answer}, assignment=served["assignment"]["id"])
                del self.waiting[0]

    def add_gold_task(self) -> None:
        self.manage("import_file", b"id,text,label\n2,A wild animal,fox\n", filename="gold.csv", **{"as": "gold"})

    def pause_and_resume(self) -> None:
        for operation in ("pause_member", "resume_member"):
            self.manage(operation, user=self.office.person.id)

    def observe(self, operation: str, body=None) -> tuple[int, object]:
        """Makes a call as the person. Returns its status and its body, without what names this twin."""
        known = {"project": self.project, "task": self.task, "assignment": self.assignment}
        parameters = {name: known[name] for name in self.office.api.operations[operation].parameters}
        reply = self.office.api.call(self.office.person, operation, body, **parameters)
        if operation == "take_task" and reply.status == 200:
            self.assignment = reply.json["assignment"]["id"]
        return reply.status, self._anonymous(self._own_part(reply), "")

    def _own_part(self, reply: Reply):
        if reply.json is None:
            return reply.content
        if isinstance(reply.json, dict) and "projects" in reply.json:
            projects = reply.json["projects"]
            return [entry for entry in projects if self.project in (entry.get("id"), entry.get("project"))]
        return reply.json

    def _anonymous(self, value, place: str):
        """Numbers the IDs of each place in the order of their appearance, so that a new ID still shows."""
        field = place.rpartition(".")[2]
        if isinstance(value, dict):
            return {key: self._anonymous(member, f"{place}.{key}") for key, member in value.items()}
        if isinstance(value, list):
            return [self._anonymous(element, place) for element in value]
        if field in ID_FIELDS:
            return self.aliases.setdefault((place, json.dumps(value)), len(self.aliases))
        if field.endswith("_at") and value:
            return Moment(value)
        if field == "detail":
            return re.sub(r"\d+", "N", value)
        return "Twin" if value == self.name else value

    def _state(self) -> Snapshot:
        return Snapshot(self.office.deployment.database, self.project)

    @property
    def vote(self):
        return vote_of(self._state().tasks[self.task], self.office.person.id)

    @property
    def has_lost_the_task(self) -> bool:
        """The person has no vote, and either no lease or one that colleagues have made needless."""
        state = assignment_state(self._state().tasks[self.task], self.office.person.id)
        return self.is_decided_by_colleagues if state == "live" else state != "answered"

    @property
    def is_decided_by_colleagues(self) -> bool:
        """Their answers settle or contest the task, whatever the person says."""
        state = self._state()
        answers = [vote.answer for vote in state.tasks[self.task].votes if vote.annotator != self.office.person.id]
        best = max(Counter(answers).values(), default=0)
        return not best < state.settings.agree <= best + state.settings.max_answers - len(answers)
