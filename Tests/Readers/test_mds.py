"""`mosaicml-streaming` reads from an MDS export what pyarrow reads from the Parquet export."""

import pickle
import subprocess

import numpy
import pyarrow.parquet as parquet
import pytest

from support.exports import manifest_of
from support.text_projects import exported

# Reads each split as a remote one, because the reader validates hashes when it fetches a shard.
READ = """
import pathlib, pickle, sys, types

# The image datasets import torchvision, whose PyPI build does not load with a CPU-only PyTorch.
sys.modules["streaming.vision"] = types.ModuleType("streaming.vision")
from streaming import StreamingDataset

for folder in map(pathlib.Path, sys.argv[1:]):
    rows = []
    for index in folder.glob("*/index.json"):
        data = StreamingDataset(
            remote=str(folder), local=f"{folder}-cache", split=index.parent.name, batch_size=2, shuffle=True,
            validate_hash="sha256",
        )
        rows += list(data)
    folder.with_suffix(".pickle").write_bytes(pickle.dumps(rows))
"""
FEATURES = {"whisper-128": ("input_features", "float16"), "wav2vec2": ("input_values", "float32")}
KINDS = {"multilabel": "labels", "rating": "rating", "span": "spans"}


@pytest.fixture(scope="module")
def root(speech, text_projects, python_in, tmp_path_factory):
    root = tmp_path_factory.mktemp("mds")
    for kind in KINDS:
        exported(text_projects[kind], "mds", root / kind, "--columns", "all", "--shard-size", "500")
    for name, (_, dtype) in FEATURES.items():
        options = ["--features", name, "--dtype", dtype, "--columns", "all", "--group", "speaker-0"]
        exported(speech, "mds", root / name, *options, "--shard-size", "300000")
        exported(speech, "parquet", root / f"{name}-parquet", *options)
    subprocess.run([python_in("mosaic"), "-c", READ, *(root / name for name in KINDS | FEATURES)], check=True)
    return root


def samples(folder):
    assert manifest_of(folder)["splits"][0]["shards"] > 1
    assert {path.suffix for path in folder.glob("*/*")} == {".mds", ".json"}
    return pickle.loads(folder.with_suffix(".pickle").read_bytes())


@pytest.mark.parametrize("kind", KINDS)
def test_texts_labels_and_nulls(root, text_projects, kind):
    for item, sample in text_projects[kind].paired(samples(root / kind)):
        assert sample[KINDS[kind]] == item["answer"]
        for name in ("text", "views", "flagged", "completion"):
            assert sample[name] == item.get(name)


@pytest.mark.parametrize("features", FEATURES)
def test_recordings_and_features(root, features):
    column, dtype = FEATURES[features]
    rows = {row["id"]: row for row in parquet.read_table(root / f"{features}-parquet/data").to_pylist()}
    for sample in samples(root / features):
        row = rows.pop(sample["id"])
        numpy.testing.assert_array_equal(sample.pop(column), numpy.array(row.pop(column), dtype), strict=True)
        assert sample == row | {"audio": row["audio"]["bytes"]}
    assert not rows
