"""The model test: seeded random histories of every call that changes something, held to `support/histories/laws`.

To add an operation, write a step for it in `support/histories/steps`. To repeat a history that failed, select its seed:
`QUORUM_TEST_ALL=1 pytest Tests/Python/server/test_random_histories.py -k seed017`.
"""

import functools
from collections import Counter

import pytest

from support.histories.deployment import running_deployment
from support.histories.kinds import KINDS
from support.histories.run import DRAWN_OPERATIONS, FILE_WEIGHTS, run_history
from support.run_size import quick_or_whole

SEEDS = range(quick_or_whole(7, 140))
CALLS_PER_HISTORY = quick_or_whole(60, 700)
GROWING_SEEDS = range(quick_or_whole(4, 60))
CALLS_PER_GROWING_HISTORY = quick_or_whole(200, 700)
FILE_SEEDS = range(quick_or_whole(2, 24))
CALLS_PER_FILE_HISTORY = quick_or_whole(100, 300)
NEEDS_PROVIDER = "needs a single sign-on provider, touches no project, and is tested in test_oidc.py"
NOT_DRAWN = {
    "begin_login": NEEDS_PROVIDER,
    "complete_login": NEEDS_PROVIDER,
    "connect_identity": NEEDS_PROVIDER,
    "disconnect_identity": NEEDS_PROVIDER,
}


def kind_and_engine(seed: int) -> tuple[str, str]:
    """Any fourteen seeds in a row have every kind on both databases."""
    rounds, place = divmod(seed, len(KINDS))
    return list(KINDS)[place], ["sqlite", "postgres"][(rounds + place) % 2]


def growing_kind_and_engine(seed: int) -> tuple[str, str]:
    return ["classification", "form"][seed % 2], ["sqlite", "postgres"][seed // 2 % 2]


def file_kind_and_engine(seed: int) -> tuple[str, str]:
    """Only transcripts train a model."""
    return ["transcription", "transcription", "classification"][seed // 2 % 3], ["sqlite", "postgres"][seed % 2]


@pytest.fixture(scope="module")
def successes_of(tmp_path_factory):
    """Runs a seed's history once, and returns how often each operation succeeded in it."""

    @functools.cache
    def run(seed: int) -> Counter[str]:
        kind, engine = kind_and_engine(seed)
        return run_history(tmp_path_factory.mktemp("history"), engine, kind, seed, CALLS_PER_HISTORY)

    return run


def test_every_operation_that_may_change_something_is_drawn(tmp_path):
    with running_deployment(tmp_path, "sqlite") as deployment:
        operations = deployment.api.operations
    assert {name for name, operation in operations.items() if operation.may_change} - DRAWN_OPERATIONS == set(NOT_DRAWN)
    assert operations.keys() >= DRAWN_OPERATIONS


@pytest.mark.slow_variants("seed001-transcription-postgres")
@pytest.mark.parametrize("seed", SEEDS, ids=lambda seed: "-".join([f"seed{seed:03}", *kind_and_engine(seed)]))
def test_a_random_history_keeps_the_laws(successes_of, seed):
    assert successes_of(seed)["submit_answer"] > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed", GROWING_SEEDS, ids=lambda seed: "-".join([f"growing{seed:03}", *growing_kind_and_engine(seed)]))
def test_a_history_whose_form_grows_keeps_the_laws(tmp_path, seed):
    kind, engine = growing_kind_and_engine(seed)
    assert run_history(tmp_path, engine, kind, seed, CALLS_PER_GROWING_HISTORY, grows=True)["submit_answer"] > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed", FILE_SEEDS, ids=lambda seed: "-".join([f"files{seed:03}", *file_kind_and_engine(seed)]))
def test_a_history_of_captions_models_and_exports_keeps_the_laws(tmp_path, seed):
    kind, engine = file_kind_and_engine(seed)
    assert run_history(tmp_path, engine, kind, seed, CALLS_PER_FILE_HISTORY, weights=FILE_WEIGHTS)["caption_file"] > 0


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("engine", ["sqlite", "postgres"])
def test_every_drawn_operation_succeeds_in_some_history(successes_of, engine):
    successes = sum((successes_of(seed) for seed in SEEDS if kind_and_engine(seed)[1] == engine), Counter())
    assert DRAWN_OPERATIONS - successes.keys() == set()
