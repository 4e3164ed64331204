"""Users, sessions, passwords and tokens."""

from support.histories.api import Person
from support.histories.history import MANAGERS, History
from support.histories.laws import exports, progress
from support.histories.steps import step
from support.histories.steps.members import MAX_PEOPLE


def add_person(history: History) -> Person:
    """A user who is in no project yet."""
    person = Person(history.name("person"))
    account = {"name": person.name, "password": person.password, "role": "member"}
    person.id = history.must(history.admin, "create_user", account)["id"]
    history.log_in(person)
    history.people.append(person)
    return person


def hire(history: History, role: str) -> Person:
    person = add_person(history)
    history.get(history.admin, "add_member", {"name": person.name, "role": role})
    return person


@step(1, "take_task")
def show_tasks_to_newcomer(history: History) -> dict[int, set[str]]:
    if history.state.settings.archived_at:
        return {}
    newcomer = hire(history, "annotator")
    asked = progress.open_tasks_are_served(history, newcomer)
    history.must(history.admin, "remove_member", user=newcomer.id)
    history.people.remove(newcomer)
    history.model.leases = {id: lease for id, lease in history.model.leases.items() if lease.person != newcomer.id}
    return asked


def erase(history: History, person: Person) -> None:
    """The latest version is exported before and afterwards."""
    versions = [] if history.state.settings.deleted_at else list(history.model.versions)[-1:]
    for version in versions:
        exports.export_changes_only_by_erasure(history, version)
    history.journal.append(f"user {person.id} is erased")
    history.deployment.quorum("erase", "--user", person.name, "--yes")
    history.people.remove(person)
    history.model.erased_users.add(person.id)
    history.call(history.admin, "get_counts")
    for version in versions:
        exports.export_changes_only_by_erasure(history, version)


@step(0.5, "add_member")
def erase_and_replace_user(history: History):
    person = history.pick(history.people[1:])
    role = history.state.roles.get(person.id, "annotator")
    erase(history, person)
    hire(history, role)


@step(0.5)
def create_user(history: History):
    if len(history.people) < MAX_PEOPLE:
        add_person(history)


@step(0.5)
def create_first_admin(history: History):
    account = {"name": history.name("admin"), "password": history.admin.password}
    assert not history.call(None, "create_first_admin", account | {"token": history.deployment.setup_token}).ok


@step(1, "delete_session", "create_session")
def log_out_and_in(history: History):
    person = history.pick(history.people)
    history.must(person, "delete_session")
    assert history.call(person, "take_task").status == 401
    history.log_in(person)


@step(0.5)
def change_password(history: History):
    person, password = history.pick(history.people), history.name("a rather long password ")
    history.must(person, "change_password", {"current_password": person.password, "password": password})
    person.password = password


@step(1, "create_member_reset_link", "create_user_reset_link", "preview_reset_link", "reset_password")
def reset_password(history: History):
    person, password = history.pick(history.people), history.name("a rather long password ")
    issuer, operation = history.pick(
        [(history.admin, "create_user_reset_link"), (history.member(*MANAGERS), "create_member_reset_link")])
    token = {"token": history.get(issuer, operation, user=person.id)["token"]}
    history.must(None, "preview_reset_link", token)
    person.token = history.must(None, "reset_password", token | {"password": password})["token"]
    person.password = password


@step(1, "create_token", "revoke_token")
def use_token(history: History):
    person = history.pick(history.people)
    token = history.must(person, "create_token", {"name": history.name("token"), "scopes": ["annotate"]})
    program = Person(person.name, person.id, token["token"])
    history.call(program, "take_task")
    history.must(person, "revoke_token", token=token["id"])
    assert history.call(program, "take_task").status == 401


@step(0.5)
def change_preferences(history: History):
    preferences = {"speed": history.pick([2, None])}
    history.call(history.pick(history.people), "change_preferences", {"preferences": preferences})
