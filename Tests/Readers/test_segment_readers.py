"""pympi reads EAF exports, and sed_eval scores the sound events of AudioSet exports."""

import json
import subprocess

import mlcroissant
import pytest

from support.exports import lineage_of
from support.meetings import EVENTS, SAID, Meetings, heard

TIERS = """
import json, sys, pympi
document = pympi.Eaf(sys.argv[1])
print(json.dumps([document.get_annotation_data_for_tier(name) for name in document.get_tier_names()]))
"""
SCORE = """
import json, sys, sed_eval
events = sed_eval.io.load_event_list(sys.argv[1], delimiter="\\t", file_format="CSV")
metrics = sed_eval.sound_event.EventBasedMetrics(["dog bark", "rain"], t_collar=0.001, percentage_of_length=0.001)
for name in events.unique_files:
    guess = {"filename": name, "onset": 0.11, "offset": 1.23, "event_label": "dog bark"}
    metrics.evaluate(events.filter(filename=name), [guess])
print(json.dumps(metrics.results_overall_metrics()["f_measure"]))
"""


@pytest.fixture
def run(python_in):
    return lambda code, path: json.loads(subprocess.check_output([python_in("annotations"), "-c", code, path]))


def test_pympi_reads_a_tier_for_each_speaker(site, run, tmp_path):
    out = Meetings(site).exported("eaf", tmp_path)
    offsets = [line["chunk"]["start"] * 1000 for line in lineage_of(out)[:2]]
    assert run(TIERS, min(out.glob("train/*"))) == [
        [pytest.approx([offset + a, offset + b, words], abs=0.6) for a, b, who, words in SAID if who == speaker]
        for offset in offsets for speaker in ("S1", "S2")]


def test_sed_eval_also_scores_the_clip_without_events(site, run, tmp_path):
    scores = run(SCORE, Meetings(site, EVENTS, heard).exported("audioset", tmp_path) / "dcase/train.tsv")
    assert (scores["precision"], scores["recall"]) == (3 / 4, 1 / 2)


@pytest.mark.parametrize("format", ["rttm", "audioset", "eaf", "lhotse", "parquet"])
def test_croissant_is_valid(site, tmp_path, format):
    out = Meetings(site, EVENTS, heard).exported(format, tmp_path, "--licence", "CC0")
    assert not mlcroissant.Dataset(out / "croissant.json").metadata.ctx.issues.warnings
