"""Parquet, Arrow, CSV and scikit-learn exports give their readers the values that went in."""

import csv
import io
import json

import datasets
import numpy
import pandas
import pyarrow
import pyarrow.parquet as parquet
import pytest
import soundfile
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.model_selection import GroupKFold, cross_val_predict
from sklearn.tree import DecisionTreeClassifier

from support.exports import lineage_of, manifest_of
from support.text_projects import CLASSES, TEXTS, exported

ANSWER_COLUMNS = {"multilabel": "labels", "rating": "rating", "span": "spans", "pairwise": "label"}


def load(folder):
    if manifest_of(folder)["format"] == "arrow":
        return datasets.load_from_disk(folder)
    return datasets.load_dataset(str(folder), cache_dir=str(folder.parent / "cache"))


def rows_of(splits):
    return [row for split in splits.values() for row in split]


def csv_rows(folder, encoding="utf-8"):
    texts = [path.read_bytes().decode(encoding) for path in sorted(folder.glob("*.csv"))]
    return [row for text in texts for row in csv.DictReader(io.StringIO(text, newline=""), strict=True)]


def assert_is_source_audio(flac, project, line):
    source = soundfile.read(io.BytesIO(project.uploads[line["source"]["sha256"]]))[0]
    expected = source[line["chunk"]["start_sample"] : line["chunk"]["end_sample"]]
    numpy.testing.assert_array_equal(soundfile.read(io.BytesIO(flac))[0], expected)


@pytest.mark.slow
@pytest.mark.parametrize("format", ["parquet", "arrow"])
@pytest.mark.parametrize("kind", ANSWER_COLUMNS)
def test_typed_formats_keep_nested_values_and_nulls(text_projects, tmp_path, format, kind):
    project = text_projects[kind]
    folder = exported(project, format, tmp_path / "out", "--columns", "all", "--shard-size", "500")
    assert manifest_of(folder)["splits"][0]["shards"] > 1
    for item, row in project.paired(rows_of(load(folder))):
        assert row[ANSWER_COLUMNS[kind]] == item["answer"]
        for name in ("text", "a", "b", "views", "flagged", "completion"):
            assert row.get(name) == item.get(name)


@pytest.mark.slow
@pytest.mark.parametrize(("features", "dtype"), [("whisper-80", "float32"), ("wav2vec2", "float16")])
def test_arrow_is_memory_mapped_and_equals_parquet(speech, tmp_path, features, dtype):
    options = ["--features", features, "--dtype", dtype]
    folder = exported(speech, "arrow", tmp_path / "arrow", *options)
    data = load(folder)["train"]
    with pyarrow.ipc.open_stream(data.cache_files[0]["filename"]) as stream:
        # `datasets` would cast any other schema in memory.
        assert stream.schema == data.features.arrow_schema

    (path,) = exported(speech, "parquet", tmp_path / "parquet", *options).glob("data/train-*")
    assert parquet.read_table(path).equals(data.data.table)
    metadata = parquet.read_metadata(path)
    for column in (metadata.row_group(0).column(0), metadata.row_group(0).column(metadata.num_columns - 1)):
        assert column.has_offset_index and not column.has_dictionary_page and not column.is_stats_set
    if features == "whisper-80":
        assert data.features["input_features"] == datasets.Array2D((80, 3000), dtype)
    else:
        assert data.features["input_values"] == datasets.List(datasets.Value(dtype))
        assert numpy.std(data["input_values"][-1]) == pytest.approx(1, abs=1e-3)
    lines = [line for line in lineage_of(folder) if line["split"] == "train"]
    for audio, line in zip(data.data["audio"].to_pylist(), lines, strict=True):
        assert_is_source_audio(audio["bytes"], speech, line)


@pytest.mark.slow
def test_arrow_fingerprints_depend_on_the_content(text_projects, tmp_path):
    exported(text_projects["rating"], "arrow", tmp_path / "plain")
    exported(text_projects["rating"], "arrow", tmp_path / "weighted", "--columns", "weight")
    assert len({json.loads(path.read_text())["_fingerprint"] for path in tmp_path.glob("*/*/state.json")}) == 6


def test_csv_keeps_texts_exact(text_projects, tmp_path):
    project = text_projects["span"]
    folder = exported(project, "csv", tmp_path / "out", "--columns", "all")
    frame = pandas.concat(pandas.read_csv(path, keep_default_na=False) for path in folder.glob("data/*.csv"))
    for rows in (csv_rows(folder / "data"), frame.to_dict("records"), rows_of(load(folder))):
        for item, row in project.paired(rows):
            assert (row["text"], json.loads(row["spans"])) == (item["text"], item["answer"])
            assert int(row["views"] or 0) == item.get("views", 0)


def test_the_spreadsheet_copy_has_no_formulas(text_projects, tmp_path):
    project = text_projects["classification"]
    folder = exported(project, "csv", tmp_path / "out")
    assert (folder / "spreadsheets/train.csv").read_bytes().startswith(b"\xef\xbb\xbftext,label,")
    rows = [row for _, row in project.paired(csv_rows(folder / "spreadsheets", "utf-8-sig"))]
    changed = [row["text"] for row, text in zip(rows, TEXTS, strict=True) if row["text"] != text]
    assert changed == ["'=1+1", "'@Ann Bob; back\\slash", "'-5 Berliners", "' +Rio Sol Mar "]
    assert {row["label"] for row in rows} == {"spam", "'=ham", 'não, "sei"'}


@pytest.mark.slow
def test_csv_refers_to_recordings(speech, tmp_path):
    folder = exported(speech, "csv", tmp_path / "out")
    rows = {row["id"]: row for row in csv_rows(folder / "data")}
    for line in lineage_of(folder):
        row = rows.pop(line["id"])
        assert row["text"] == line["consensus"]["label"]
        assert_is_source_audio((folder / row["file_name"]).read_bytes(), speech, line)
    assert not rows


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "classes", "encode"),
    [
        ("classification", CLASSES, CLASSES.index),
        ("multilabel", CLASSES, lambda labels: [int(name in labels) for name in CLASSES]),
        ("rating", [], int),
        ("pairwise", ["a", "b", "tie"], ["a", "b", "tie"].index),
    ],
)
def test_sklearn_fits_the_table_as_it_is(text_projects, tmp_path, kind, classes, encode):
    project = text_projects[kind]
    folder = exported(project, "sklearn", tmp_path / "out")
    targets = json.loads((folder / "targets.json").read_text())
    data = pandas.read_parquet(folder / "data").sort_values("group")
    assert targets["classes"] == classes and list(data["text"]) == TEXTS
    assert data["weight"].between(0, 1, inclusive="right").all()

    x, y = TfidfVectorizer(analyzer="char").fit_transform(data["text"]), data[targets["columns"]].squeeze(axis=1)
    model = DecisionTreeClassifier().fit(x, y, sample_weight=data["weight"])
    assert model.predict(x).tolist() == [encode(item["answer"]) for item in project.items]
    assert cross_val_predict(model, x, y, groups=data["group"], cv=GroupKFold(2)).shape == y.shape
