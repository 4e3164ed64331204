"""Every layout of corpora gives the same rows, speakers and splits in `measure`, `mapreduce` and `import`.

`CorpusTests.swift` asks the same of the Swift library.
"""

import json
from collections import Counter
from pathlib import Path

import pytest

from support.corpora import Project, write_folder
from support.file_formats import file_formats
from support.mapreduce import Job, assert_same_report
from support.measure import measure, values
from support.shapes import by_id
from support.spoken_corpus import CLIPS, LABELED, SPLITS, TRANSCRIBED

LAYOUTS = [*TRANSCRIBED, *LABELED, "quorum"]
TABLE_CHECKS = ["--checks", "stats.columns,leakage.group"]
LABELS = ["owl", "wren"]


@pytest.fixture(scope="module", params=LAYOUTS)
def layout(request) -> str:
    return request.param


@pytest.fixture(scope="module")
def corpus(layout, site, tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("corpus")
    if layout != "quorum":
        return write_folder(folder, (TRANSCRIBED | LABELED)[layout])
    project = Project(site)
    project.load(write_folder(folder / "imported", TRANSCRIBED["kaldi"]), "--as", "annotations")
    return project.export("nemo", folder / "exported")


def cells(report: dict, column: str) -> dict[str, Counter]:
    """The cells of a column in each split."""
    found = {}
    for split in values(report, "stats.columns")["splits"]:
        [profile] = [each for each in split["columns"] if each["name"] == column]
        found[split["split"]] = Counter({top["value"]: top["count"] for top in profile["top"]})
    return found


def expected(field: str) -> dict[str, Counter]:
    return {split: Counter(getattr(clip, field) for clip in clips) for split, clips in SPLITS.items()}


def test_every_layout_of_the_program_is_tried():
    assert sorted(LAYOUTS) == sorted(file_formats()["corpora"])


@pytest.mark.slow
def test_measure(layout, corpus):
    report = measure(corpus, "--checks", "stats.columns,leakage.group,stats.audio")
    roles = report["settings"]["columns"]
    assert [(each["split"], each["rows"]) for each in report["inputs"]] == [("train", 4), ("test", 2)]
    # No other choice of clips has these lengths.
    seconds = [sum(clip.seconds for clip in clips) for clips in SPLITS.values()]
    assert [each["seconds"] for each in values(report, "stats.audio")["splits"]] == pytest.approx(seconds, abs=0.005)
    if layout in LABELED:
        assert cells(report, "event_label" if layout == "events" else "label") == expected("label")
        return
    [speaker] = roles["groups"]
    assert cells(report, speaker["column"]) == expected("speaker")
    assert cells(report, roles["text"]["column"]) == expected("text")
    assert "1 of 2 test rows" in by_id(report)["leakage.group"]["summary"]


@pytest.mark.slow
def test_mapreduce(corpus, tmp_path):
    job = Job(tmp_path).start(corpus, *TABLE_CHECKS, "--buckets", 1).finish()
    assert_same_report(job.report(), measure(corpus, *TABLE_CHECKS))


@pytest.mark.slow
def test_import(layout, corpus, site, tmp_path):
    sounds = {"name": "sounds", "kind": "segments", "labels": LABELS}
    project = Project(site, **{
        "class-folders": {"kind": "classification", "labels": LABELS},
        "events": {"kind": "form", "form": {"fields": [{"name": "audio", "type": "audio"}], "questions": [sounds]}},
    }.get(layout, {}))
    result = project.load(corpus, "--as", "annotations")
    assert (result["format"], result["left_out"]) == (layout, [])
    if layout in LABELED:
        found = [(seconds, [label for label in LABELS if label in answer], split)
                 for seconds, answer, split in project.examples()]
        assert found == [(clip.seconds, [clip.label], clip.split) for clip in CLIPS]
        return
    assert project.examples() == [(clip.seconds, clip.text, clip.split) for clip in CLIPS]
    # A task's JSON lacks its speaker.
    out = project.export("nemo", tmp_path / "out")
    rows = [json.loads(line) for path in out.glob("*_manifest.json") for line in path.read_text().splitlines()]
    assert {row["text"]: row["group"] for row in rows} == {clip.text: clip.speaker for clip in CLIPS}


@pytest.mark.slow
def test_a_recording_with_a_timed_transcript_is_no_clip(site, tmp_path):
    beside = {
        "clip.json": '{"start": 3.5, "end": 4, "tags": ["quiet"]}',
        "whisper.json": '{"text": "hello", "segments": [{"id": 0, "start": 0, "end": 0.2, "text": "hello"}]}',
        "captions.srt": "1\n00:00:00,000 --> 00:00:00,200\nhello\n",
        "table.tsv": "start\tend\ttext\n0\t200\thello\n",
    }
    for (name, content), clip in zip(beside.items(), CLIPS, strict=False):
        stem = Path(name).stem
        write_folder(tmp_path, {name: content, f"{stem}.wav": clip.audio, f"{stem}.txt": "hello"})
    assert cells(measure(tmp_path, *TABLE_CHECKS), "text") == {"data": {"hello": 1}}
    result = Project(site).load(tmp_path)
    assert (result["format"], result["items"]) == ("text-pairs", 4)
    assert "cut 3 of the files into tasks, as uploads are" in result["notes"]
