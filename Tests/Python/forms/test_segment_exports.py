"""Exporting and checking timed segments and their words."""

import html
import io

import lhotse
import numpy
import pandas
import pytest
import soundfile
import webvtt
from playwright.sync_api import expect
from praatio import textgrid
from pyannote.database import FileFinder
from pyannote.database.registry import Registry
from pyannote.database.util import load_rttm, load_uem

from support.browser import log_in
from support.exports import lineage_of, manifest_of
from support.measure import measure
from support.meetings import EVENTS, HEARD, RATE, SAID, TURNS, Meetings, babble, heard

TIMES, WORDS = [turn[:2] for turn in SAID], [turn[3] for turn in SAID]


@pytest.fixture(scope="module")
def talks(site):
    return Meetings(site)


def milliseconds(segments, offset=0):
    return [(round((each.start - offset) * 1000), round((each.end - offset) * 1000)) for each in segments]


def verdicts(project):
    return {check["id"]: check["verdict"] for check in measure(*project.where)["checks"]}


def test_utterances_are_the_samples_of_the_upload(talks, tmp_path):
    tasks = lineage_of(talks.exported("parquet", tmp_path / "tasks"))
    out = talks.exported("parquet", tmp_path / "out", "--question", "words", "--columns", "all", "--tags", "empty")
    rows = pandas.read_parquet(out / "data")
    assert list(rows.text) == [WORDS[0], "Yes", "Good"] * 3 and list(rows.track) == ["S1", "S2", "S1"] * 3
    assert rows.speaker.nunique() == 6 and list(rows.answers[1]) == [WORDS[1]] * 2
    for row, line in zip(rows.itertuples(), lineage_of(out), strict=True):
        first = tasks[row.Index // 3]["chunk"]["start_sample"]
        start, end = (first + (time * RATE + 500) // 1000 for time in TIMES[line["part"]["segment"]])
        whole, cut = (soundfile.read(io.BytesIO(file))[0] for file in (talks.files[row.source], row.audio["bytes"]))
        assert numpy.array_equal(cut, whole[start:end])
        assert (line["id"], line["chunk"]["start_sample"], line["chunk"]["end_sample"]) == (row.id, start, end)
    assert manifest_of(out)["skipped"] == [{"reason": "no segments", "rows": 1}]
    card = (out / "README.md").read_text()
    assert "2 annotators gave 6 answers" in card and "similarity (F1) of 0.7" in card and "500 ms" in card
    assert all(vote["supports"] for task in tasks for vote in task["annotations"])


@pytest.mark.slow
@pytest.mark.parametrize("format", ["nemo", "kaldi", "ljspeech", "common-voice"])
def test_speech_formats_imply_the_utterances(talks, tmp_path, format):
    files = sorted([*talks.exported(format, tmp_path).rglob("*.wav"), *tmp_path.rglob("*.flac")])
    assert [round(soundfile.info(file).duration * 1000) for file in files] == [b - a for a, b in TIMES] * 3


@pytest.mark.slow
def test_pyannote_reads_clips_and_sources(talks, tmp_path):
    registry = Registry()
    registry.load_database(talks.exported("rttm", tmp_path) / "database.yml")
    clips = list(registry.get_protocol("Quorum.SpeakerDiarization.All", {"audio": FileFinder(registry)}).train())
    assert [milliseconds(clip["annotation"].itersegments()) for clip in clips] == [TIMES] * 3 + [[]]
    for clip in clips:
        assert clip["annotated"].duration() == pytest.approx(soundfile.info(clip["audio"]).duration)
    (name, turns), _ = load_rttm(tmp_path / "sources/train.rttm").items()
    assert f"{name}.wav" in talks.files
    second = load_uem(tmp_path / "sources/train.uem")[name][1]
    assert second.start > 4 and milliseconds(turns.itersegments(), second.start)[3:] == TIMES
    assert len(turns.labels()) == 4


@pytest.mark.slow
def test_lhotse_gets_a_supervision_for_each_segment(talks, tmp_path):
    cuts = list(lhotse.CutSet.from_shar(in_dir=talks.exported("lhotse", tmp_path) / "train"))
    lhotse.validate(cuts[1], read_data=True)
    assert [milliseconds(cut.supervisions) for cut in cuts] == [TIMES] * 3 + [[]]
    assert [each.text for each in cuts[1].supervisions] == WORDS
    assert len({each.speaker for cut in cuts for each in cut.supervisions}) == 6


@pytest.mark.slow
def test_timelines_keep_the_speakers_of_two_chunks_apart(talks, tmp_path):
    grid, vtt, srt = (min(talks.exported(name, tmp_path / name).glob("train/*")) for name in ("textgrid", "vtt", "srt"))
    tiers = textgrid.openTextgrid(grid, includeEmptyIntervals=False, reportingMode="error").tiers
    assert [[entry.label for entry in tier.entries] for tier in tiers] == [WORDS[::2], WORDS[1:2]] * 2
    lines = list(zip(["S1", "S2", "S1", "S1 (2)", "S2 (2)", "S1 (2)"], WORDS * 2, strict=True))
    assert [(cue.voice, html.unescape(cue.text)) for cue in webvtt.read(vtt)] == lines
    assert [cue.raw_text for cue in webvtt.from_srt(srt)] == [": ".join(line) for line in lines]


@pytest.mark.slow
def test_a_speakers_name_counts_towards_a_line_of_captions(talks, tmp_path):
    whole, cut = (
        webvtt.from_srt(min(talks.exported("srt", tmp_path / name, *options).glob("train/*")))
        for name, options in [("whole", []), ("cut", ["--max-line-length=10"])])
    assert max(len(line) for cue in cut for line in cue.lines) <= 10
    before, after = (sorted(word for cue in cues for word in cue.raw_text.split()) for cues in (whole, cut))
    assert before == after


@pytest.mark.slow
def test_sound_events_need_labels(site, talks, tmp_path):
    assert "need labels" in talks.export("audioset", tmp_path, "--question", "turns").stderr
    rows = pandas.read_csv(Meetings(site, EVENTS, heard).exported("audioset", tmp_path) / "train.tsv", sep="\t")
    assert [(round(a * 1000), round(b * 1000), label) for _, a, b, label in rows.values] == HEARD * 3
    assert all((tmp_path / f"audio/{name}.flac").exists() for name in rows.segment_id)


@pytest.mark.slow
def test_near_answers_raise_no_alarm(talks):
    found = verdicts(talks)
    assert (found["labels.agreement"], found["labels.transcripts"]) == ("pass", "skipped")
    # Each upload is its own group here, so those two columns are redundant.
    assert {name for name, verdict in found.items() if verdict in ("warn", "fail")} <= {"pairs.correlation"}


@pytest.mark.slow
def test_disagreement_and_a_copied_recording_are_found(site, tmp_path):
    def answer(_row, person):
        return {"turns": [{"start": 0, "end": 100 + 400 * person, "speaker": "A"}], "words": ["Hi"]}

    files = {"a.wav": babble(1), "b.wav": babble(1)[:-3] + b"\1\0\0"}
    project = Meetings(site, [TURNS[0] | {"similarity": 0}, TURNS[1]], answer, files, test=0.5)
    assert verdicts(project)["labels.agreement"] == "fail"
    for format in ("rttm", "kaldi"):
        done = project.export(format, tmp_path)
        assert done.returncode and "leakage.audio" in done.stderr


@pytest.mark.slow
def test_the_download_page_offers_speakers_and_words(site, talks, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{talks.path}/export")
    expect(page.get_by_label("Who spoke when: turns")).to_be_visible()
    expect(page.get_by_label("Sound events")).to_have_count(0)
    page.get_by_label("Whisper: words").check()
    with page.expect_download():
        page.get_by_role("button", name="Check and export").click()
