"""Speech and subtitle exports hold what was uploaded and answered. Lhotse reads them in Tests/Readers."""

import csv
import html
import itertools
import json
import tarfile

import kaldiio
import pytest
import webvtt
from praatio import textgrid

from support.exports import lineage_of, manifest_of
from support.speech_projects import RESERVED_IN_KALDI, SOUND_CLASSES, decoded, lines_of
from support.text_projects import exported


@pytest.fixture
def project(speech_projects):
    return speech_projects["transcription"]


def json_lines(path):
    return [json.loads(line) for line in lines_of(path)]


def test_nemo(project, tmp_path):
    rows = json_lines(exported(project, "nemo", tmp_path, "--columns", "speaker") / "train_manifest.json")
    for clip, row in project.paired((row["id"], row) for row in rows):
        assert (row["text"], row["speaker"], row["lang"]) == (clip.answer, clip.speaker, "en")
        assert row["duration"] == len(clip.samples) / clip.rate
        clip.assert_audio(*decoded((tmp_path / row["audio_filepath"]).read_bytes()))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "labels"),
    [("classification", SOUND_CLASSES), ("rating", [2, 5]), ("multilabel", ["", 'human_speech não,_"sei"'])],
)
def test_nemo_has_a_label_for_every_kind(speech_projects, tmp_path, kind, labels):
    rows = json_lines(exported(speech_projects[kind], "nemo", tmp_path) / "train_manifest.json")
    assert {row["label"] for row in rows} == set(labels)


@pytest.mark.slow
def test_nemo_tarred(project, tmp_path):
    folder = exported(project, "nemo-tarred", tmp_path, "--shard-size", "80000") / "train"
    shards = manifest_of(tmp_path)["shards"]
    assert len(shards) > 2 and all(shard["bytes"] <= 80_000 for shard in shards)
    rows = []
    for number in range(len(shards)):
        manifest = json_lines(folder / f"sharded_manifests/manifest_{number}.json")
        rows += manifest
        with tarfile.open(folder / f"audio_{number}.tar") as tar:
            for row, member in zip(manifest, tar, strict=True):
                assert (row["audio_filepath"], row["shard_id"]) == (member.name, number)
                assert member.name.count(".") == 1 and "/" not in member.name and "-sub" not in member.name
                project.clip(row["id"]).assert_audio(*decoded(tar.extractfile(member).read()))
    assert rows == json_lines(folder / "tarred_audio_manifest.json")
    assert all(row["text"] == clip.answer for clip, row in project.paired((row["id"], row) for row in rows))


def kaldi_tables(folder):
    """Reads a data directory, and checks the rules of Kaldi's validate_data_dir.sh."""
    tables = {}
    for path in folder.iterdir():
        rows = [line.partition(" ")[::2] for line in lines_of(path)]
        tables[path.name] = dict(rows)
        assert [key for key, _ in rows] == sorted(tables[path.name], key=str.encode), path.name
    speakers = tables["utt2spk"]
    assert list(speakers.items()) == [
        (utterance, speaker) for speaker, utterances in tables["spk2utt"].items() for utterance in utterances.split()
    ]
    assert all(utterance.startswith(speaker) for utterance, speaker in speakers.items())
    assert all(tables[name].keys() == speakers.keys() for name in ("text", "segments", "utt2dur", "utt2lang"))
    recordings = {segment.split()[0] for segment in tables["segments"].values()}
    assert recordings == tables["wav.scp"].keys() == tables["reco2dur"].keys()
    return tables


@pytest.mark.parametrize(("kind", "expected_rate"), [("transcription", 16000), ("classification", 8000)])
def test_kaldi(speech_projects, tmp_path, monkeypatch, kind, expected_rate):
    project = speech_projects[kind]
    tables = kaldi_tables(exported(project, "kaldi", tmp_path) / "data/train")
    monkeypatch.chdir(tmp_path)
    audio = kaldiio.load_scp("data/train/wav.scp", segments="data/train/segments")
    speakers = set()
    for clip, utterance in project.paired(((key, key) for key in audio), lambda clip: clip.answer != RESERVED_IN_KALDI):
        rate, samples = audio[utterance]
        assert (rate, tables["text"][utterance]) == (expected_rate, clip.one_line)
        clip.assert_audio(samples, rate)
        speakers.add((clip.speaker, tables["utt2spk"][utterance]))
    assert len(speakers) == len(dict(speakers)) == len(tables["spk2utt"])
    for line in lineage_of(tmp_path):
        assert lines_of(tmp_path / line["shard"])[line["row"]].split()[0].endswith(line["id"])


def test_ljspeech(project, tmp_path):
    folder = exported(project, "ljspeech", tmp_path) / "train"
    rows = [line.split("|") for line in lines_of(folder / "metadata.csv")]
    assert list(csv.reader(lines_of(folder / "metadata.csv"), delimiter="|")) == rows
    for clip, (name, text, _) in project.paired(((row[0], row) for row in rows), lambda clip: clip.has_speech()):
        samples, rate = decoded((folder / f"wavs/{name}.wav").read_bytes())
        assert (text, rate) == (clip.in_ljspeech, 22050)
        clip.assert_audio(samples, rate)
    assert ["Hello, World!", "Hello, World!"] in [row[1:] for row in rows]


def test_common_voice(project, tmp_path):
    lines = lines_of(exported(project, "common-voice", tmp_path, "--columns", "weight") / "train.tsv")
    rows = csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE)
    for clip, row in project.paired((row["path"].removesuffix(".flac"), row) for row in rows):
        assert (row["sentence"], row["client_id"], row["locale"]) == (clip.one_line, clip.speaker, "en")
        assert (row["up_votes"], row["down_votes"]) == ("1", "0") and float(row["weight"]) > 0
        clip.assert_audio(*decoded((tmp_path / "clips" / row["path"]).read_bytes()))


def timelines(project, format, folder):
    """Exports, and returns each source's file with the clips that it must hold, in order of time."""
    exported(project, format, folder)
    spoken = [clip for _, clip in sorted(project.clips.items()) if clip.one_line]
    assert sum(entry["rows"] for entry in manifest_of(folder).get("skipped", [])) == len(project.clips) - len(spoken)
    by_source = itertools.groupby(spoken, key=lambda clip: clip.source)
    return [(next(folder.glob(f"train/*-{source[:12]}.*")), list(clips)) for source, clips in by_source]


def assert_times(caption, clip):
    for clock, expected in ((caption.start, clip.start), (caption.end, clip.end)):
        hours, minutes, seconds = map(float, clock.split(":"))
        assert hours * 3600 + minutes * 60 + seconds == pytest.approx(expected, abs=0.000501)


def caption_text(clip):
    return "\n".join(" ".join(line.split()) for line in clip.answer.splitlines() if line)


def test_srt(project, tmp_path):
    for path, clips in timelines(project, "srt", tmp_path):
        for caption, clip in zip(webvtt.from_srt(path), clips, strict=True):
            assert caption.raw_text == caption_text(clip).replace("-->", "-- >")
            assert_times(caption, clip)


@pytest.mark.slow
def test_webvtt(project, tmp_path):
    for path, clips in timelines(project, "vtt", tmp_path):
        for caption, clip in zip(webvtt.read(path), clips, strict=True):
            assert project.clip(caption.identifier) is clip
            assert html.unescape(caption.text) == caption_text(clip)
            assert_times(caption, clip)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["transcription", "classification", "rating"])
def test_textgrid(speech_projects, tmp_path, kind):
    project = speech_projects[kind]
    for path, clips in timelines(project, "textgrid", tmp_path):
        grid = textgrid.openTextgrid(path, includeEmptyIntervals=True, reportingMode="error")
        intervals = grid.getTier(clips[0].speaker).entries
        samples, rate = decoded(project.uploads[clips[0].source])
        assert [0, *(each.end for each in intervals)] == [*(each.start for each in intervals), grid.maxTimestamp]
        assert round(grid.maxTimestamp * rate) == len(samples)
        for (start, end, label), clip in zip((each for each in intervals if each.label), clips, strict=True):
            assert label.split() == clip.one_line.split()
            clip.assert_audio(samples[round(start * rate) : round(end * rate)], rate)


@pytest.mark.slow
def test_ctm_estimates_times_within_each_chunk_and_says_so(project, tmp_path):
    for path, clips in timelines(project, "ctm", tmp_path):
        rows = (line.split(" ") for line in lines_of(path))
        for clip in clips:
            end = clip.start
            for expected in clip.answer.split():
                source, channel, start, duration, word = next(rows)
                assert (source, channel, word) == (path.stem, "1", expected)
                assert float(start) >= end - 3e-6
                end = float(start) + float(duration)
            assert end <= clip.end + 3e-6
        assert next(rows, None) is None
    assert "Word times are not alignments" in (tmp_path / "README.md").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "format", "options", "message"),
    [
        ("classification", "ljspeech", [], "classification"),
        ("transcription", "nemo", ["--features", "wav2vec2"], "features"),
        ("transcription", "srt", ["--columns", "weight"], "columns"),
    ],
)
def test_what_a_format_cannot_hold_is_refused(speech_projects, tmp_path, kind, format, options, message):
    done = speech_projects[kind].export(format, tmp_path / "out", *options)
    assert done.returncode == 2 and format in done.stderr and message in done.stderr
