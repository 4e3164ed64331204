"""Reports and lists of rows name a recording or an image by its path."""

import json

import numpy
import pandas
import pytest
import soundfile
from PIL import Image

from support.audio_tables import listed
from support.gate import Project
from support.mapreduce import Job
from support.measure import measure, run
from support.pictures import encoded, scene
from support.shapes import by_id, png, save


def record(path, seed, level=0.1):
    path.parent.mkdir(parents=True, exist_ok=True)
    soundfile.write(path, numpy.random.default_rng(seed).normal(0, level, 4000).clip(-1, 1), 8000)


def flagged(folder, data, check, *options):
    """Returns a check's result and its list of rows."""
    result = by_id(measure(data, "--checks", check, "--rows", folder / "rows", *options))[check]
    return result, pandas.read_csv(folder / "rows" / f"{check}.csv")


def test_each_fault_of_recordings_in_class_folders_names_its_file(tmp_path):
    for seed, level in enumerate([0.1, 0.1, 0.1, 0, 2, 0.1]):
        record(tmp_path / "data" / ("door", "kettle")[seed % 2] / f"take{seed}.wav", seed, level)
    result, rows = flagged(tmp_path, tmp_path / "data", "stats.audio")
    silent, clipped = result["summary"].split("; ")[:2]
    assert silent.startswith("1 recording is silent") and silent.endswith("kettle/take3.wav'")
    assert clipped.startswith("1 recording is clipped") and clipped.endswith("door/take4.wav'")
    example = result["examples"][0]
    assert example["path"].endswith("kettle/take3.wav") and example["text"].endswith("kettle/take3.wav")
    assert list(rows)[-2:] == ["suggested_label", "path"] and example["path"] in list(rows.path)


@pytest.mark.slow
def test_long_path_keeps_its_file_name_and_a_transcript_stays_the_text(tmp_path):
    names = ["sound.wav", "a very long folder/" * 5 + "quiet.wav"]
    for name, level in zip(names, (0.1, 0), strict=True):
        record(tmp_path / name, 1, level)
    result, _ = flagged(tmp_path, listed(tmp_path / "data.csv", names, text=["hello", "goodbye"]), "stats.audio")
    assert "folder/quiet.wav'" in result["summary"]
    assert (result["examples"][0]["text"], result["examples"][0]["path"]) == ("goodbye", names[1])


def test_check_of_labels_names_the_recording_too(tmp_path):
    for seed in range(3):
        record(tmp_path / f"{seed}.wav", seed)
    data = listed(tmp_path / "data.csv", ["0.wav", "1.wav", "2.wav"], label=["a", "", "b"])
    assert list(flagged(tmp_path, data, "stats.labels")[1].path) == ["1.wav"]


@pytest.mark.slow
def test_embedded_image_is_named_by_the_path_beside_its_bytes(tmp_path):
    images = {"fine.png": scene(1), "black.png": Image.new("RGB", (64, 64))}
    rows = [{"image": {"bytes": encoded(image), "path": name}, "label": name[0]} for name, image in images.items()]
    result, listed_rows = flagged(tmp_path, save(rows, tmp_path / "data.parquet"), "stats.pictures")
    assert "blank: 'black.png'" in result["summary"] and list(listed_rows.path) == ["black.png"]


def test_rows_without_media_have_no_path(tmp_path):
    data = save([{"text": "the same words"}] * 2, tmp_path / "data.jsonl")
    result, rows = flagged(tmp_path, data, "duplicates.exact")
    assert "path" not in result["examples"][0] and rows.path.isna().all()


@pytest.mark.slow
def test_personal_data_in_a_path_is_masked(tmp_path):
    record(tmp_path / "from anna.berg@posteo.de today.wav", 1, 0)
    data = listed(tmp_path / "data.csv", ["from anna.berg@posteo.de today.wav"])
    report = json.loads(run(data, "--checks", "stats.audio", "--json", "-").stdout)
    assert "today.wav" in by_id(report)["stats.audio"]["summary"]
    assert "anna.berg" not in json.dumps([report["checks"], report["problems"]])


@pytest.mark.slow
def test_report_of_a_version_shows_no_folder_of_the_server(site, tmp_path):
    frozen = Project(site.lead, site.data, "transcription").add_speech(leaks=True).freeze().frozen
    report = measure(
        "--data", site.data, "--project", frozen.name, "--version", "v1", "--checks", "leakage.audio,stats.audio",
        "--rows", tmp_path / "rows")
    assert by_id(report)["leakage.audio"]["examples"]
    assert str(site.data) not in json.dumps(report) + (tmp_path / "rows" / "leakage.audio.csv").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(("column", "suffix"), [("audio", "wav"), ("image", "png")])
def test_distributed_job_names_the_files_of_sampled_rows(column, suffix, tmp_path):
    texts = [f"Please send {count} boxes to depot {count % 7} today." for count in range(150)] + ["qz wk jj vv zz"]
    rows = [{column: f"{row}.{suffix}", "text": text} for row, text in enumerate(texts)]
    for row in rows:
        (tmp_path / row[column]).write_bytes(png(1))
    arguments = [save(rows, tmp_path / "data.jsonl"), "--checks", "stats.perplexity"]
    reports = [measure(*arguments), Job(tmp_path / "job").start(*arguments).finish().report()]
    assert [by_id(report)["stats.perplexity"]["examples"][0]["path"] for report in reports] == [f"150.{suffix}"] * 2
