"""Two histories that differ only in other people's answers look the same to an annotator, but for which tasks are
served. Whoever can tell them apart, and then changes their answer, no longer counts as blind."""

import random
from datetime import timedelta

import pytest

from support.histories.deployment import running_deployment
from support.histories.twins import LABELS, Office, Twin
from support.run_size import quick_or_whole
from support.server import wait_for

# What the three colleagues answer in each twin. The person's first answer is "cat".
COLLEAGUES = [["cat", "cat", "cat"], ["dog", "dog", "dog"], ["dog", "fox", "cat"]]
# Each policy, with the most answers that leave the task open for the person in every twin.
POLICIES = {"2/2": 1, "2/3": 1, "2/4": 1, "3/4": 2, "3/5": 2}
ACTIONS = [
    *(f"correct_answer {label}" for label in LABELS[:3]), "submit_answer cat", "submit_answer dog", "withdraw_answer",
    "withdraw_answer", "renew_lease", "skip_task", "release_tasks", "claim_suggestion", "flag_task", "take_task",
    "colleague answers", "colleague answers", "colleague holds", "minutes 4", "minutes 11", "pause",
]
BODIES = {"release_tasks": {"keep": []}, "flag_task": {"reason": "question"}}
AFTER_EVERY_ACTION = ["get_desk", "list_pending_work"]
# It would not end.
NOT_READ = {"stream_events"}


@pytest.fixture(scope="module", params=quick_or_whole(["sqlite"], ["sqlite", "postgres"]))
def office(request, tmp_path_factory):
    with running_deployment(tmp_path_factory.mktemp("twins"), request.param) as deployment:
        yield Office(deployment)


@pytest.fixture(scope="module")
def readings(office) -> list[str]:
    """Every GET about the person, the project or the task that an annotator is not forbidden."""
    twin = Twin(office, "1/1", COLLEAGUES[0], "annotator")
    twin.observe("take_task")
    return [
        name for name, operation in office.api.operations.items()
        if operation.method == "GET" and operation.path.startswith("/api/") and name not in NOT_READ
        and set(operation.parameters) <= {"project", "task"} and twin.observe(name)[0] != 403]


@pytest.fixture
def twins_of(office):
    """Makes twins in which some colleagues have answered, and the person holds the task."""
    made = []

    def make(policy: str, earlier: int, role: str = "annotator") -> list[Twin]:
        made.extend(Twin(office, policy, answers, role) for answers in COLLEAGUES)
        for twin in made:
            for _ in range(earlier):
                twin.let_colleague_work()
        assert same(made, "take_task") == 200
        return made

    yield make
    for twin in made:
        twin.manage("delete_project", {"name": twin.name})


def observe(twins: list[Twin], action: str) -> list[tuple]:
    operation, _, argument = action.partition(" ")
    if operation == "minutes":
        twins[0].office.deployment.clock.advance(timedelta(minutes=int(argument)))
        return [(None, None) for _ in twins]
    if operation == "pause":
        return [(None, twin.pause_and_resume()) for twin in twins]
    if operation == "colleague":
        return [(None, twin.let_colleague_work(answers=argument == "answers")) for twin in twins]
    return [twin.observe(operation, {"answer": argument} if argument else BODIES.get(operation)) for twin in twins]


def are_same(observations: list[tuple]) -> bool:
    return all(observation == observations[0] for observation in observations)


def same(twins: list[Twin], *actions: str) -> int:
    """Each action has the same reply in all twins. Returns the last status."""
    for action in actions:
        observations = observe(twins, action)
        assert are_same(observations), f"{action}: {observations}"
    return observations[0][0]


def assert_change_is_not_blind(twin: Twin) -> None:
    """Any way in which the person can still put a new answer in leaves it marked."""
    for action in ("correct_answer owl", "withdraw_answer", "submit_answer owl"):
        observe([twin], action)
        assert not twin.vote or twin.vote.answer != "owl" or twin.vote.knew_others, action


@pytest.mark.parametrize("policy", quick_or_whole(["2/3"], POLICIES))
def test_trying_every_label_before_and_after_ten_minutes_shows_nothing(twins_of, readings, policy):
    twins = twins_of(policy, POLICIES[policy])
    assert same(twins, "submit_answer cat") == 201
    assert same(twins, *readings, "withdraw_answer") == 204
    assert same(twins, *AFTER_EVERY_ACTION, "renew_lease", "submit_answer cat") == 201
    for _ in ("within ten minutes", "afterwards"):
        for label in ("dog", "fox", "cat"):
            assert same(twins, f"correct_answer {label}") == 200
            same(twins, *AFTER_EVERY_ACTION, f"submit_answer {label}", "renew_lease", "skip_task")
        same(twins, "colleague answers", "minutes 11", *readings)
    same(twins, "withdraw_answer", "get_desk", "submit_answer cat")
    assert [twin.vote.answer for twin in twins] == ["cat"] * len(twins)


@pytest.mark.slow
def test_a_version_does_not_show_whether_it_has_the_task(twins_of):
    twins = twins_of("2/3", 1)
    same(twins, "submit_answer cat")
    for twin in twins:
        twin.add_gold_task()
    sizes = [twin.manage("freeze_version", {"include_gold": True})["examples"] for twin in twins]
    assert sizes == [2, 1, 1]
    same(twins, *AFTER_EVERY_ACTION, "correct_answer dog", "withdraw_answer", *AFTER_EVERY_ACTION)


@pytest.mark.slow
def test_a_gold_task_does_not_mirror_the_task_before_it(twins_of):
    twins = twins_of("2/3", 1)
    same(twins, "submit_answer cat")
    for twin in twins:
        twin.add_gold_task()
        twin.manage("update_project", {"gold": {"rate": 1}})
    assert same(twins, "take_task", "submit_answer fox") == 201
    same(twins, *AFTER_EVERY_ACTION, "minutes 11", *AFTER_EVERY_ACTION, "correct_answer owl", "withdraw_answer")


@pytest.mark.parametrize("seed", range(quick_or_whole(2, 150)))
def test_random_calls_show_nothing_but_whether_the_task_is_available(twins_of, readings, seed):
    draw = random.Random(seed)
    policy = draw.choice(list(POLICIES))
    twins = twins_of(policy, draw.randint(0, POLICIES[policy]))
    script = ["submit_answer cat", *draw.choices(ACTIONS, k=12)]
    for action in [call for drawn in script for call in (drawn, *AFTER_EVERY_ACTION)] + readings:
        observations = observe(twins, action)
        story = f"{policy}, {script}; at {action}: {observations}"
        assert all((status or 0) < 500 for status, _ in observations), story
        if are_same(observations):
            continue
        without_slot = [twin for twin in twins if twin.is_decided_by_colleagues]
        if action == "withdraw_answer" and without_slot:
            for twin in without_slot:
                assert_change_is_not_blind(twin)
        else:
            assert any(twin.has_lost_the_task for twin in twins), story
        return


def test_a_withdrawal_that_leaves_no_slot_shows_nothing_or_ends_blindness(twins_of):
    twins = twins_of("2/3", 1)
    same(twins, "submit_answer fox", "colleague answers", *AFTER_EVERY_ACTION)
    assert [twin.is_decided_by_colleagues for twin in twins] == [True, True, False]
    if not all(are_same(observe(twins, action)) for action in ("withdraw_answer", "get_desk", "submit_answer fox")):
        for twin in twins[:2]:
            assert_change_is_not_blind(twin)


@pytest.mark.parametrize("change", [["correct_answer dog"], ["withdraw_answer", "submit_answer dog"]], ids=" ".join)
def test_a_reviewer_can_tell_so_their_changed_vote_is_not_blind(twins_of, change):
    twins = twins_of("2/3", 1, role="reviewer")
    observe(twins, "submit_answer cat")
    assert not are_same(observe(twins, "get_counts"))
    assert not any(twin.vote.knew_others for twin in twins)
    for action in change:
        assert all(status < 300 for status, _ in observe(twins, action))
    assert [(twin.vote.answer, twin.vote.knew_others) for twin in twins] == [("dog", 1)] * len(twins)


def test_the_card_counts_a_vote_that_is_not_blind(twins_of):
    twin = twins_of("2/3", 1, role="reviewer")[1]
    same([twin], "submit_answer cat", "correct_answer dog")
    twin.manage("freeze_version", {})
    name = twin.manage("export_version", {"format": "jsonl", "reason": "One row."}, version="v1")["export_name"]
    wait_for(lambda: twin.manage("list_jobs")["jobs"][0]["state"] not in ("queued", "running"), "the export")
    card = twin.office.api.call(
        twin.office.admin, "get_export_file", project=twin.project, version="v1", format=name, file="README.md")
    assert b"For 1 of these, the annotator may have seen other answers first." in card.content
