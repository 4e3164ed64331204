"""A copied row fails if it is distinctive. Common texts only warn, unless they recur more than within train."""

from dataclasses import replace
from random import Random

import pytest

from support.program import quorum_binary
from support.sound_datasets import WORDS, texts


def verdict(data, shared, folder):
    rows = [{"text": text, "label": "login"} for text in shared]
    both = replace(data, train=data.train + rows, test=data.test + rows)
    alarms = both.measure(quorum_binary(), folder, "--checks", "leakage.exact_overlap")
    return alarms["leakage.exact_overlap"]["verdict"]


@pytest.mark.parametrize("seed", range(3))
def test_only_a_few_common_texts_are_excused(seed, tmp_path):
    random = Random(seed)
    data = texts(random)
    common = [" ".join(random.sample(WORDS[:8], 5)) for _ in range(12)]
    assert verdict(data, common[:1], tmp_path) == "warn"
    assert verdict(data, common, tmp_path) == "fail"
    assert verdict(data, [" ".join(random.sample(WORDS[-200:], 5))], tmp_path) == "fail"
    assert verdict(data, [random.choice(data.train)["text"]], tmp_path) == "fail"
