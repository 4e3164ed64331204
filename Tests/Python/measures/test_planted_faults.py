"""Every fault of the benchmark is found in generated data by a check that names its cause, and sound data passes."""

import functools
from random import Random

import pytest

from planted_faults.injectors import FAULTS
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.sound_datasets import GENERATORS

SEEDS = quick_or_whole([0], range(5))
# These must stop a pipeline, whatever the kind of split.
FAILING = {
    "copied_rows", "interpolated_before_splitting", "target_from_a_formula", "last_targets_shifted",
    "all_targets_shifted", "classes_swapped_in_test", "unit_changed_in_test", "column_empty_in_test",
}


@functools.cache
def sound(name, seed):
    return GENERATORS[name](Random(seed))


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", GENERATORS)
def test_sound_data_raises_no_alarm(name, seed, tmp_path):
    alarms = sound(name, seed).measure(quorum_binary(), tmp_path)
    # Made-up words are no language.
    assert {check: found["summary"] for check, found in alarms.items() if check != "stats.zipf"} == {}


@pytest.mark.slow_variants("copied_rows-0", "target_in_the_input-0")
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
def test_a_planted_fault_is_named(fault, seed, tmp_path):
    twins = [twin for name in GENERATORS if (twin := fault.twin(sound(name, seed), seed))]
    assert twins
    for twin in twins:
        alarms = twin.measure(quorum_binary(), tmp_path / twin.name, "--checks", ",".join(fault.checks))
        assert alarms, twin.name
        assert fault.name not in FAILING or "fail" in [check["verdict"] for check in alarms.values()], twin.name
