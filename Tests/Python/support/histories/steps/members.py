"""Who works in the project, and on what."""

from datetime import UTC, datetime

from support.histories.api import Person
from support.histories.history import MANAGERS, History
from support.histories.steps import step
from support.histories.steps.sources import SPEAKERS

ROLES = ["annotator", "annotator", "annotator", "reviewer", "reviewer", "manager", "viewer"]
SKILLS = ["arabic", "law"]
MAX_PEOPLE = 10


def _colleague(history: History) -> Person:
    """Anybody but the admin."""
    return history.pick(history.people[1:])


def _outsider(history: History) -> Person:
    return history.pick(person for person in history.people if person.id not in history.state.roles)


@step(4)
def add_member(history: History):
    member = {"name": _outsider(history).name, "role": history.pick(ROLES)}
    history.call(history.member(*MANAGERS), "add_member", member)


@step(3)
def update_member(history: History):
    history.call(history.member(*MANAGERS), "update_member", {"role": history.pick(ROLES)}, user=_colleague(history).id)


@step(1.5)
def remove_member(history: History):
    history.call(history.member(*MANAGERS), "remove_member", user=_colleague(history).id)


@step(5)
def pause_member(history: History):
    history.call(history.member(*MANAGERS), "pause_member", user=_colleague(history).id)


@step(12)
def resume_member(history: History):
    history.call(history.member(*MANAGERS), "resume_member", user=history.pick(sorted(history.state.paused)))


@step(10)
def set_skills(history: History):
    skills = [skill for skill in SKILLS if history.chance(0.6)]
    history.call(history.member(*MANAGERS), "set_skills", {"skills": skills}, user=history.pick(history.people).id)


@step(6)
def create_allocation(history: History):
    task = history.task("open")
    body = history.pick([
        {"basis": "any"}, {"basis": "source", "value": str(task.source)}, {"basis": "language", "value": "ar"},
        {"basis": "group", "value": task.speaker or history.pick(SPEAKERS)},
        {"basis": "column", "column": "topic", "value": "news"}])
    if history.chance(0.3):
        body |= {"skill": history.pick(SKILLS), "permanent": True}
    else:
        people = [person.id for person in history.some(history.people, 2)]
        due = datetime.fromtimestamp(history.clock.now + history.pick([1_300, 150_000]), UTC)
        terms = {"max_tasks": 3, "quota": 2, "due_at": due.strftime("%Y-%m-%dT%H:%M:%SZ")}
        body |= history.pick([{"people": people}, {"people": people}, {"skill": history.pick(SKILLS)}])
        body |= {name: value for name, value in terms.items() if history.chance(0.3)}
    history.call(history.member(*MANAGERS), "create_allocation", body)


@step(6)
def end_allocation(history: History):
    running = [id for id, allocation in history.model.allocations.items() if not allocation["ended_at"]]
    history.call(history.member(*MANAGERS), "end_allocation", allocation=history.pick(running))


@step(2)
def resume_allocation(history: History):
    history.call(history.member(*MANAGERS), "resume_allocation", allocation=history.pick(history.model.allocations))


@step(
    1.5, "create_invitation", "preview_invitation", "revoke_invitation", "accept_invitation",
    "accept_invitation_as_new_user")
def invite(history: History):
    manager = history.member(*MANAGERS)
    invitation = history.get(manager, "create_invitation", {"role": history.pick(ROLES)})
    token = {"token": invitation["token"]}
    history.call(None, "preview_invitation", token)
    if history.chance(0.3):
        history.call(manager, "revoke_invitation", invitation=invitation["id"])
    if len(history.people) < MAX_PEOPLE and history.chance(0.4):
        person = Person(history.name("guest"))
        account = {"name": person.name, "password": person.password}
        session = history.get(None, "accept_invitation_as_new_user", token | account)
        person.id, person.token = session["user"]["id"], session["token"]
        history.people.append(person)
    else:
        history.call(_outsider(history), "accept_invitation", token)


@step(1, "decide_join_request")
def join_by_team_link(history: History):
    manager, person = history.member(*MANAGERS), _outsider(history)
    link = history.get(manager, "create_invitation", {"role": "annotator", "uses": 2})
    history.call(person, "accept_invitation", {"token": link["token"]})
    history.call(manager, "decide_join_request", {"approved": history.chance(0.7)}, user=person.id)
