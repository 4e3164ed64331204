"""A copied row fails if it is distinctive. Common texts only warn, unless they recur more than within train."""

from dataclasses import replace
from random import Random

import numpy
import pandas
import pytest

from support.measure import measure, write
from support.program import quorum_binary
from support.sound_datasets import WORDS, texts


def verdict(data, shared, folder):
    rows = [{"text": text, "label": "login"} for text in shared]
    both = replace(data, train=data.train + rows, test=data.test + rows)
    alarms = both.measure(quorum_binary(), folder, "--checks", "leakage.exact_overlap")
    return alarms["leakage.exact_overlap"]["verdict"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("seed", range(3))
def test_only_a_few_common_texts_are_excused(seed, tmp_path):
    random = Random(seed)
    data = texts(random)
    common = [" ".join(random.sample(WORDS[:8], 5)) for _ in range(12)]
    assert verdict(data, common[:1], tmp_path) == "warn"
    assert verdict(data, common, tmp_path) == "fail"
    assert verdict(data, [" ".join(random.sample(WORDS[-200:], 5))], tmp_path) == "fail"
    assert verdict(data, [random.choice(data.train)["text"]], tmp_path) == "fail"


@pytest.mark.slow
@pytest.mark.parametrize("shares_ids", [False, True])
def test_copies_with_the_same_identifier_are_no_chance(tmp_path, shares_ids):
    random = numpy.random.default_rng(1)
    table = pandas.DataFrame({name: random.integers(0, 15, 2000) for name in "abcd"} | {"label": 0})
    table["id"] = [f"{number:x}-ID" for number in random.permutation(10**6)[:2000]]
    copies = table[:3] if shares_ids else table[:3].assign(id=["a-ID-x", "b-ID-x", "c-ID-x"])
    train = write(table[:1500], tmp_path / "train.csv")
    test = write(pandas.concat([table[1500:], copies]), tmp_path / "test.csv")
    report = measure("--train", train, "--test", test, "--checks", "leakage.exact_overlap")
    assert report["verdict"] == ("fail" if shares_ids else "pass")
