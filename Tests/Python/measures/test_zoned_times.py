"""Timestamps with a time zone are read as the text that Arrow's own cast gives, on which recorded hashes rest."""

import csv
import random
import subprocess

import pyarrow
import pyarrow.feather
import pytest

from support.program import quorum_binary

UNITS_PER_SECOND = {"s": 1, "ms": 10**3, "us": 10**6, "ns": 10**9}
# The epoch, and two seconds at which New York's clocks changed.
EDGES = [0, 1_362_898_800, 1_383_458_400]


def texts_as_read(times, folder):
    """A task with one vote gets that vote's text as its label."""
    votes = pyarrow.table({"task": range(len(times)), "worker": ["ada"] * len(times), "label": times})
    pyarrow.feather.write_feather(votes, folder / "votes.arrow")
    subprocess.run([quorum_binary(), "consensus", folder / "votes.arrow", "--out", folder / "labels.csv"],
                   check=True, capture_output=True)
    with open(folder / "labels.csv") as file:
        return [row["label"] for row in sorted(csv.DictReader(file), key=lambda row: int(row["task"]))]


@pytest.mark.parametrize("zone, unit", [
    ("UTC", "us"), ("Etc/UTC", "ms"), ("-00:30", "ns"), ("+0545", "s"), ("America/New_York", "ns"),
    ("America/New_York", "s"), ("Africa/Monrovia", "ms"),
])
def test_texts_equal_those_of_arrow(zone, unit, tmp_path):
    chance, per_second = random.Random(zone), UNITS_PER_SECOND[unit]
    limits = [4 * 10**9 * per_second, min(3 * 10**11 * per_second, 9 * 10**18)]
    values = [second * per_second + step for second in EDGES for step in (-1, 0)]
    values += [chance.randrange(-limit, limit) for limit in limits for _ in range(100)]
    values += chance.choices(values, k=200) + values[-1:] * 3
    times = pyarrow.array(values, pyarrow.timestamp(unit, zone))
    assert texts_as_read(times, tmp_path) == times.cast(pyarrow.string()).to_pylist()


@pytest.mark.slow_variants
@pytest.mark.parametrize("unit, value, text", [
    ("ns", 2**63 - 1, "2262-04-11 23:47:16.854775807Z"),
    ("us", 2**63 - 1, "294247-01-10 04:00:54.775807Z"),
    ("s", -2**63, "-292277022657-01-27 08:29:52Z"),
    ("s", 11_500_000 * 86_400, "33455-12-07 00:00:00Z"),
])
def test_times_beyond_the_local_calendar_stay_in_utc(unit, value, text, tmp_path):
    assert texts_as_read(pyarrow.array([value], pyarrow.timestamp(unit, "Asia/Kolkata")), tmp_path) == [text]
