"""A seeded history of one project: draws steps, makes their calls, and checks the laws after each call."""

import itertools
import random
import time
from collections import Counter, deque
from datetime import timedelta
from pathlib import Path

from support.histories import forms, kinds
from support.histories.api import Api, Person, Reply
from support.histories.database import Row
from support.histories.deployment import Deployment
from support.histories.event import Event
from support.histories.laws import (
    blindness,
    cuts,
    files,
    judges,
    progress,
    questions,
    records,
    rounds,
    samples,
    serving,
    side_effects,
    verdicts,
    versions,
)
from support.histories.model import Model
from support.histories.snapshot import Snapshot
from support.models import ModelServer

LABELERS = ("annotator", "reviewer", "manager", "owner")
EXPERTS = ("reviewer", "manager", "owner")
MANAGERS = ("manager", "owner")
# These see the model as it was before the call.
LAWS_OF_REPLIES = [
    blindness.informed_votes_are_not_blind, serving.served_tasks_can_be_answered, serving.suggestions_are_valid_answers,
    serving.spot_checks_have_content, cuts.cuts_undo_no_decision, samples.bounds_count_each_drawn_task,
    rounds.settled_questions_are_not_asked_again, side_effects.labels_keep_their_standing,
    side_effects.respelling_keeps_who_was_right, side_effects.snapshots_are_no_parents,
    side_effects.only_listed_versions_start_retention, files.captions_and_models_go_only_when_named,
    files.captions_have_the_labels_of_their_tasks, files.recordings_stay_only_when_chosen, judges.reasons_are_hidden,
]
LAWS_OF_STATE = [
    records.only_erasure_removes_tasks, records.votes_are_the_acknowledged_answers, records.uncounted_answers_are_kept,
    records.pauses_are_kept, records.counters_equal_their_rows, judges.versions_never_mix,
    judges.no_reason_outlives_its_task,
]
LAWS_BEFORE_GROWTH = [
    verdicts.verdicts_follow_from_their_history, questions.no_task_settles_in_fewer_answers_than_it_wanted,
    questions.no_task_gets_a_surplus_answer,
]
LAWS_AFTER_GROWTH = [rounds.values_follow_from_their_history]
# Versions are compared after this many calls, and after each freeze.
VERSION_INTERVAL = 20
# Shorter than a session.
LOGIN_INTERVAL = timedelta(days=6)


class NothingToDo(Exception):
    """Ends a step that has nothing to work on."""


class History:
    def __init__(self, deployment: Deployment, peer: ModelServer, seed: int, kind: str, has_recordings: bool):
        self.deployment = deployment
        self.clock = deployment.clock
        self.has_recordings = has_recordings
        # The model server and the receiver of webhooks.
        self.peer = peer
        self.seed = seed
        self.random = random.Random(seed)
        self.numbers = itertools.count(1)
        # The admin comes first.
        self.people: list[Person] = []
        self.last_login = self.clock.offset
        self.project: int | None = None
        self.model = Model(kind)
        self.state: Snapshot | None = None
        # Faults tend to need several calls about the same task by the same person, so these are drawn more often.
        self.recent_tasks: deque[int] = deque(maxlen=3)
        self.recent_people: deque[Person] = deque(maxlen=2)
        self.calls = 0
        self.successes: Counter[str] = Counter()
        self.journal: deque[str] = deque(maxlen=40)

    @property
    def admin(self) -> Person:
        return self.people[0]

    @property
    def api(self) -> Api:
        return self.deployment.api

    @property
    def data(self) -> Path:
        return self.deployment.server.data

    @property
    def kind(self) -> str:
        return self.model.kind

    def turn_to(self, project: int) -> None:
        """Goes on in a project that has no answers yet."""
        self.deployment.fix_draws(project, self.seed)
        self.project, self.state = project, Snapshot(self.deployment.database, project)
        self.model = Model(self.kind, tasks=set(self.state.tasks))

    def call(
        self, person: Person | None, operation: str, body=None, *, headers: dict | None = None,
        table: list[dict] | None = None, waits: bool = True, **parameters,
    ) -> Reply:
        """Makes a call in the current project. Unless `waits` is false, lets the jobs that it starts finish."""
        now = self.clock.now
        reply = self.api.call(person, operation, body, headers, **{"project": self.project} | parameters)
        self.calls += 1
        self.successes[operation] += reply.ok
        sent = table or (f"{len(body)} bytes" if isinstance(body, bytes) else body)
        received = reply.content[:200].decode(errors="replace") if reply.json else ""
        caller = f"user {person.id}" if person else "visitor"
        self.journal.append(
            f"{self.calls}. {caller}: {operation} {parameters or ''} {sent or ''} -> {reply.status} {received}")
        progress.no_call_fails(reply)
        if self.state:
            before = self.state
            self._observe(waits)
            self._check(Event(person, operation, body, parameters, table or [], reply, now, before, self.state))
        return reply

    def must(self, person: Person | None, operation: str, body=None, **parameters):
        """Makes a call that has to succeed, and returns its JSON."""
        reply = self.call(person, operation, body, **parameters)
        assert reply.ok, f"{operation} was refused: {reply.content}"
        return reply.json

    def get(self, person: Person | None, operation: str, body=None, **parameters):
        """Makes a call and returns its JSON. If it is refused, the step ends."""
        reply = self.call(person, operation, body, **parameters)
        if not reply.ok:
            raise NothingToDo
        return reply.json

    def _observe(self, waits: bool) -> None:
        deadline = time.monotonic() + 120
        while True:
            if self.deployment.database.revision() != self.state.revision:
                self.state = Snapshot(self.deployment.database, self.project)
            if not (waits and self.state.rows["background_work"]):
                return
            assert time.monotonic() < deadline, "background work does not end"
            time.sleep(0.02)

    def _check(self, event: Event) -> None:
        for law in LAWS_OF_REPLIES:
            law(event, self.model)
        self.model.learn(event)
        if event.reply.ok and event.after is not event.before:
            changed = [task.id for task in event.after.tasks.values() if task != event.before.tasks.get(task.id)]
            self.recent_tasks.extend(changed)
            self.recent_people.extend(person for person in self.people if changed and person is event.person)
        if event.after is not event.before or self.api.operations[event.operation].may_change:
            for law in LAWS_OF_STATE + (LAWS_AFTER_GROWTH if self.model.has_grown else LAWS_BEFORE_GROWTH):
                law(event, self.model)
            self.model.tasks = set(event.after.tasks)
        if event.succeeded("freeze_version") or self.calls % VERSION_INTERVAL == 0:
            self.check_versions()

    def check_versions(self) -> None:
        versions.versions_are_unchanged(self.deployment.database, self.project, self.model)

    def pass_time(self, duration: timedelta) -> None:
        """Also waits until maintenance has erased what has expired."""
        self.journal.append(f"{duration} pass")
        self.clock.advance(duration)
        if self.clock.offset - self.last_login > LOGIN_INTERVAL:
            self.last_login = self.clock.offset
            for person in self.people:
                self.log_in(person)
        deadline = time.monotonic() + 120
        while (self.api.call(self.admin, "list_expired_sources", project=self.project).json or {}).get("expired"):
            assert time.monotonic() < deadline, "retention leaves what has expired"
            time.sleep(0.02)
        self.call(self.admin, "get_counts")
        files.due_exports_are_deleted(self)
        files.due_recordings_are_released(self)

    def restart(self) -> None:
        self.journal.append("the server restarts")
        progress.no_failure_is_logged(self.deployment.log)
        self.deployment.restart()
        # Revisions of different connections cannot be compared.
        self.state.revision = None

    def move_to(self, postgres: str) -> None:
        """Goes on with PostgreSQL. The server has been stopped, and its database moved there."""
        self.journal.append("the database moves to PostgreSQL")
        self.deployment.use(postgres)
        self.deployment.start()
        self.state.revision = None

    def log_in(self, person: Person) -> None:
        person.token = self.must(None, "create_session", {"name": person.name, "password": person.password})["token"]

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def pick(self, options):
        options = list(options)
        if not options:
            raise NothingToDo
        return self.random.choice(options)

    def some(self, options, most: int) -> list:
        """At least one of the options."""
        options = list(options)
        return self.random.sample(options, self.pick(range(1, min(most, len(options)) + 1)))

    def member(self, *roles: str) -> Person:
        """Somebody with one of the roles, but now and then anybody."""
        if self.chance(0.02):
            return self.pick(self.people)
        members = [person for person in self.people if self.state.roles.get(person.id) in roles]
        return self._pick_preferring(members, [person for person in members if person in self.recent_people])

    def person(self, id: int) -> Person:
        return self.pick(person for person in self.people if person.id == id)

    def task(self, *states: str) -> Row:
        """A task in one of the states, but now and then in any."""
        is_any = not states or self.chance(0.05)
        return self.pick_about(self.state.tasks.values() if is_any else self.state.tasks_in(*states), lambda t: t.id)

    def pick_about(self, options, task_of=lambda row: row.task):
        """One of several things that each concern a task."""
        options = list(options)
        return self._pick_preferring(options, [option for option in options if task_of(option) in self.recent_tasks])

    def _pick_preferring(self, options: list, preferred: list):
        return self.pick(preferred if preferred and self.chance(0.5) else options)

    def answer(
        self, task: int, accuracy: float = 0.65, may_be_outdated: bool = True, questions: set[str] | None = None,
        draft: str | None = None,
    ) -> str:
        """The task's right answer with this probability. Now and then it uses a former or retired label.

        A `draft` is kept instead. See `forms.answer` for the `questions`.
        """
        labels = self.state.labels
        number = task + self.random.randint(1, 3)
        if may_be_outdated and self.chance(0.04):
            labels = [*self.model.retired, *self.model.successors, *labels][:3]
        elif self.chance(accuracy):
            number = task
            row = self.state.tasks.get(task)
            draft = draft or (row.label if row and row.gold else None)
        if self.state.form:
            return forms.answer(self.state.form, labels, number, questions, draft)
        return draft or kinds.answer(self.kind, labels, number, None)

    def answer_as_served(self, assignment: int, **options) -> str:
        """An answer from a page that still shows the task as it was served."""
        lease = self.model.leases[assignment]
        answer = self.answer(lease.task, questions=lease.questions, **options)
        return forms.signed(answer, lease.person) if lease.is_form else forms.values_in(answer)[forms.ONLY_QUESTION]

    def name(self, prefix: str) -> str:
        return f"{prefix}{next(self.numbers)}"
