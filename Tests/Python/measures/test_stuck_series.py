"""`integrity.series` finds a stuck sensor, and lets a series rest."""

import numpy
import pandas
import pytest

from support.mapreduce import Job, assert_same_report
from support.measure import measure
from support.shapes import by_id

CHECKS = ["--checks", "integrity.series"]


def readings():
    generator = numpy.random.default_rng(1)
    hours = numpy.arange(600)
    return pandas.DataFrame({
        "date": pandas.date_range("2024-01-01", periods=600, freq="h"),
        "heat": (20 + generator.normal(size=600).cumsum() / 5).round(1),
        "sun": numpy.sin(hours * numpy.pi / 12).clip(0).round(3),
        "rate": 2 + hours // 150 / 4,
        "valve": numpy.where(hours % 100 < 30, 85, generator.normal(50, 9, 600).round(1)),
    })


def finding(frame, path):
    frame.to_csv(path, index=False)
    return by_id(measure(path, *CHECKS))["integrity.series"]


def test_nights_steps_and_set_points_are_rests(tmp_path):
    assert finding(readings(), tmp_path / "a.csv")["verdict"] == "pass"


@pytest.mark.slow
@pytest.mark.parametrize("is_shuffled", [False, True])
def test_a_stuck_sensor_is_found_in_any_order_of_rows(tmp_path, is_shuffled):
    frame = readings()
    frame.loc[200:239, "heat"] = 33.3
    found = finding(frame.sample(frac=1, random_state=1) if is_shuffled else frame, tmp_path / "a.csv")
    assert (found["verdict"], found["summary"]) == ("warn", "'heat' keeps the value 33.3 for 40 rows of data")


@pytest.mark.slow
def test_several_series_in_one_table_are_skipped(tmp_path):
    assert finding(pandas.concat([readings()] * 2), tmp_path / "a.csv")["verdict"] == "skipped"


@pytest.mark.slow
def test_a_stretch_that_spans_two_parts(tmp_path):
    frame = readings()
    frame.loc[293:306, "heat"] = 33.3
    (tmp_path / "data").mkdir()
    for number, part in enumerate([frame[:300], frame[300:]]):
        part.to_csv(tmp_path / "data" / f"train-{number}.csv", index=False)
    report = Job(tmp_path / "job").start(tmp_path / "data", *CHECKS, "--buckets", 2).finish().report()
    assert_same_report(report, measure(tmp_path / "data", *CHECKS))
    assert by_id(report)["integrity.series"]["verdict"] == "warn"
