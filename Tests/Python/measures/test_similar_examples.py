"""Similar texts within a split only warn, while identical rows and copies across splits still fail."""

import json
from random import Random

from support.edited_copies import sentences
from support.measure import measure
from support.planted import dataset
from support.shapes import by_id, failures


def questions(stories=40):
    """Three questions end each story, and each has its own answer."""
    random = Random(1)
    return [
        {"text": f"{story} Which box does {name} hold?", "label": label}
        for story in sentences(random, stories, 80, 90)
        for name, label in zip(("Ann", "Bob", "Eve"), random.sample("abc", 3), strict=True)]


def variants():
    return [row | {"label": "ab"[index // 3 % 2]} for index, row in enumerate(questions())]


def earlier_limit(folder):
    path = folder / "thresholds.json"
    path.write_text(json.dumps({"duplicates.near": {"surplus_fail": 0.1}}))
    return ["--thresholds", path]


def test_questions_on_one_story_only_warn_and_are_to_be_kept(tmp_path):
    for options in ([], earlier_limit(tmp_path)):
        report = measure(dataset(tmp_path, train=questions()), "--checks", "duplicates", *options)
        near = by_id(report)["duplicates.near"]
        assert (near["verdict"], failures(report)) == ("warn", [])
        assert "keep each cluster in one split" in near["advice"]


def test_near_duplicates_fail_only_above_a_limit_that_the_user_sets(tmp_path):
    arguments = [dataset(tmp_path, train=variants()), "--checks", "duplicates.near"]
    assert by_id(measure(*arguments))["duplicates.near"]["verdict"] == "warn"
    assert failures(measure(*arguments, *earlier_limit(tmp_path))) == ["duplicates.near"]


def test_identical_rows_within_a_split_still_fail(tmp_path):
    rows = questions()
    report = measure(dataset(tmp_path, train=rows + rows[:30]), "--checks", "duplicates")
    assert failures(report) == ["duplicates.exact"]


def test_one_story_in_two_splits_still_fails(tmp_path):
    rows = questions()
    data = dataset(tmp_path, train=rows[0::3] + rows[1::3], test=rows[2::3])
    assert failures(measure(data, "--checks", "leakage.near_overlap")) == ["leakage.near_overlap"]
