"""Embedded recordings are found however they are typed, and a word in one file's name makes no split."""

import json

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from support.measure import measure, run, values
from support.pictures import encoded, scene
from support.recordings import recording


@pytest.mark.parametrize("fields", [("bytes", "path"), ("path", "bytes")])
def test_recordings_without_paths_are_found_and_raise_no_alarm(tmp_path, fields):
    sound = recording(["digits/4"], 1)
    cells = [dict.fromkeys(fields) | {"bytes": sound[:-2] + bytes([n, 0])} for n in range(3)]
    pq.write_table(pa.table({"audio": cells, "text": ["four", "for", "fore"]}), tmp_path / "a.parquet")
    assert "audio 'audio.bytes'" in run(tmp_path / "a.parquet", "--json", tmp_path / "report.json").stdout
    verdicts = {check["id"]: check["verdict"] for check in json.loads((tmp_path / "report.json").read_text())["checks"]}
    assert verdicts["stats.columns"] == verdicts["integrity.values"] == "pass"


@pytest.mark.slow
def test_the_same_recording_in_every_row_is_still_a_constant(tmp_path):
    cells = [{"bytes": recording(["digits/4"], 1), "path": None}] * 3
    pq.write_table(pa.table({"audio": cells, "text": ["four", "for", "fore"]}), tmp_path / "a.parquet")
    assert "'audio.bytes' has a constant value" in " ".join(run(tmp_path / "a.parquet").stdout.split())


@pytest.mark.slow_variants
@pytest.mark.parametrize("extension", ["JPEG", "wav"])
@pytest.mark.parametrize("names, splits", [
    ("n02917067_bullet_train n01_fish n02_hen", {"data": 3}),
    ("train test_tube fish hen owl", {"data": 5}),
    ("train_1 train_2 test_1 logo", {"train": 2, "test": 1}),
    ("train_set/hen test_set/train test_set/owl", {"train": 1, "test": 2}),
    ("bullet_train/1 a/1 b/1 c/1 d/1", {"data": 5}),
    ("val/train/1 val/a/1 val/b/1 val/c/1 val/d/1 test/1", {"val": 5, "test": 1}),
])
def test_file_names_are_splits_only_as_a_scheme(tmp_path_factory, names, splits, extension):
    # The name of `tmp_path` starts with "test", which counts as a split of the recordings below it.
    tmp_path = tmp_path_factory.mktemp("media")
    for seed, name in enumerate(names.split()):
        path = tmp_path / f"{name}.{extension}"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(recording(["digits/4"], seed) if extension == "wav" else encoded(scene(seed), "JPEG"))
    report = measure(tmp_path, "--checks", "stats.columns")
    assert {row["split"]: row["rows"] for row in values(report, "stats.columns")["splits"]} == splits
