"""What real frames hold: unusual indexes, names and types, and the views of Hugging Face datasets."""

import datetime
import hashlib
from decimal import Decimal
from pathlib import Path

import datasets
import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest

from support.python_package import TEST, TRAIN, column, duplicates, each_library, quorum_data
from support.recordings import SOUNDS

pytestmark = pytest.mark.filterwarnings("error::UserWarning")


@pytest.mark.parametrize(
    "index",
    [pd.Index(list("wxyz")), pd.MultiIndex.from_product([["p", "q"], [1, 2]]), pd.date_range("2020", periods=4)],
    ids=["strings", "multi", "dates"],
)
def test_rows_keep_the_index(index):
    frame = pd.DataFrame(TRAIN, index=index)
    assert frame.drop(duplicates(frame).surplus.index).equals(frame.drop_duplicates())


@pytest.mark.slow
def test_a_repeated_index_label_warns():
    frame = pd.DataFrame(TRAIN, index=[0, 1, 1, 2])
    check = duplicates(frame)
    with pytest.warns(quorum_data.AmbiguousIndexWarning, match=r"drop_surplus\(\)") as caught:
        assert check.surplus.index.tolist() == [1]
    assert caught.pop(quorum_data.AmbiguousIndexWarning).filename == __file__
    assert check.drop_surplus().equals(frame.drop_duplicates())


def test_an_index_label_of_another_split_warns():
    check = quorum_data.measure(train=pd.DataFrame(TRAIN), test=pd.DataFrame(TEST))["leakage.exact_overlap"]
    with pytest.warns(quorum_data.AmbiguousIndexWarning, match="from train would remove the wrong rows"):
        assert check.surplus["split"].to_dict() == {0: "test"}
    assert check.surplus_in("test").index.tolist() == [0]


def test_surplus_is_dropped_from_one_split_when_both_have_some():
    train = pd.DataFrame(TRAIN)
    check = duplicates(train=train, test=train.set_axis(list("wxyz")))
    assert check.drop_surplus("train").equals(train.drop_duplicates())
    assert train.drop(check.surplus_in("train").index).equals(train.drop_duplicates())


def test_a_frame_with_a_split_column_is_not_returned_as_one_split():
    check = duplicates(pd.DataFrame(TRAIN | {"split": ["train", "test"] * 2}))
    with pytest.raises(TypeError, match="'train' is only part of the frame"):
        check.drop_surplus("train")
    assert check.drop_surplus().index.tolist() == [0, 1, 3]


def test_a_dict_must_hold_splits():
    with pytest.raises(TypeError, match="pass a dict of columns as a data frame"):
        quorum_data.measure(TRAIN)
    with pytest.raises(ValueError, match="rename 'a=b'"):
        quorum_data.measure({"a=b": pd.DataFrame(TRAIN)})


def test_a_role_can_name_an_index_level():
    train, test = pd.DataFrame(TRAIN, index=list("aabc")), pd.DataFrame(TEST, index=list("dc"))
    report = quorum_data.measure(train=train.rename_axis("who"), test=test.rename_axis("who"), group="who")
    assert report["leakage.group"].rows["text"].tolist() == ["weak acting", "a fine score"]


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:The inplace keyword")
def test_dropping_rows_in_place_does_not_change_the_report():
    frame = pd.DataFrame(TRAIN)
    check = duplicates(frame)
    frame.drop([0, 1], inplace=True)
    assert check.rows.index.tolist() == [0, 2]


@pytest.mark.slow
@pytest.mark.parametrize("names", [[0, 1], pd.MultiIndex.from_tuples([("x", "text"), ("y", 1)])], ids=["int", "multi"])
def test_column_names_need_not_be_strings(names):
    frame = pd.DataFrame(TRAIN).set_axis(names, axis=1)
    surplus = duplicates(frame, label=names[1]).surplus
    assert (surplus[names[1]].tolist(), surplus["split"].tolist()) == (["good"], ["data"])


@each_library
def test_a_split_column_divides_the_frame_and_keeps_its_name(make):
    report = quorum_data.measure(make(TRAIN | {"split": ["test", "train", "train", "test"]}), checks="leakage")
    rows = report["leakage.exact_overlap"].rows
    assert column(rows, "position") == [2, 0]
    assert column(rows, "split") == column(rows, "quorum_split") == ["train", "test"]


@each_library
def test_splits_may_differ_in_columns_and_types(make):
    train, test = make(TRAIN | {"stars": [5, 1, 5, 2]}), make({"text": TEST["text"], "stars": ["one", "five"]})
    report = quorum_data.measure({"train": train, "hard": test}, text="text", checks="leakage.exact_overlap")
    rows = report["leakage.exact_overlap"].rows
    assert column(rows, "split") == ["train", "hard"]
    assert [str(stars) for stars in column(rows, "stars")] == ["1", "one"]


THREE_VALUES = {
    "mixed": [1, "one", None],
    "dates and numbers": [datetime.datetime(1970, 1, 1), 0, 5],
    "nan": [np.nan, np.inf, 1.5],
    "nullable": pd.array([pd.NA, 1, 2], dtype="Int64"),
    "categorical": pd.Categorical(["a", 1, None]),
    "bins": pd.cut([1, 5, 9], 3),
    "periods": pd.period_range("2020-01", periods=3, freq="M"),
    "sparse": pd.arrays.SparseArray([0, 1, 2]),
    "huge": [2**70, 2**71, 1],
    "complex": [1j, 2j, 3j],
    "decimal": [Decimal("1.5"), Decimal(2), None],
    "nested": [{"a": [1]}, ["a", 1], {1, 2}],
    "matrices": [np.pad([[value]], 20) for value in range(3)],
    "surrogates": pd.Series(["a\ud800", "b", "c"], dtype=object),
}


@pytest.mark.slow
@pytest.mark.parametrize("values", THREE_VALUES.values(), ids=THREE_VALUES)
def test_pandas_columns_of_any_type_are_compared(values):
    frame = pd.DataFrame({"value": pd.Series(values), "shop": "north"}).iloc[[0, 1, 2, 0]]
    assert duplicates(frame).rows["position"].tolist() == [0, 3]


@pytest.mark.slow
def test_polars_queries_and_types_that_arrow_lacks():
    frame = pl.DataFrame(TRAIN, schema_overrides={"label": pl.Categorical}).with_columns(big=pl.lit(1, pl.Int128))
    assert duplicates(frame.lazy().reverse()).drop_surplus().equals(frame.reverse().head(3))
    objects = frame.with_columns(pl.Series("object", [1j, 2j, 1j, 3j], dtype=pl.Object))
    assert duplicates(objects).surplus["object"].to_list() == [1j]


@pytest.mark.slow
def test_arrow_streams_with_views_and_changing_dictionaries():
    table = pa.concat_tables(
        pa.table({"text": pa.array(part["text"], pa.string_view()), "y": pa.array(part["label"]).dictionary_encode()})
        for part in (TRAIN, TEST)
    )
    assert column(duplicates(table.to_reader()).surplus, "text") == ["a great film", "a dull plot"]


@pytest.mark.slow
def test_recording_paths_are_relative_to_the_working_directory(monkeypatch):
    monkeypatch.chdir(SOUNDS)
    frame = pd.DataFrame({"audio": ["vm-login.wav", "vm-goodbye.wav", "./vm-login.wav"]})
    report = quorum_data.measure(frame, audio="audio", checks="duplicates.audio")
    assert report["duplicates.audio"].surplus.index.tolist() == [2]


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    folder = tmp_path_factory.mktemp("dataset")
    datasets.Dataset.from_dict(TRAIN).class_encode_column("label").save_to_disk(folder, num_shards=2)
    return datasets.load_from_disk(folder)


@pytest.mark.slow
def test_a_dataset_is_read_from_its_own_files(stored):
    report = quorum_data.measure(stored)
    digests = [hashlib.sha256(Path(file["filename"]).read_bytes()).hexdigest() for file in stored.cache_files]
    assert [file["sha256"] for file in report.to_dict()["inputs"][0]["files"]] == digests
    assert "quorum-" not in str(report.to_dict())
    surplus = report["duplicates.exact"].surplus
    assert column(surplus, "position") == [2]
    assert surplus.features["label"] == stored.features["label"]


VIEWS = {
    "shuffled": lambda data: data.shuffle(seed=1),
    "filtered": lambda data: data.filter(lambda row: row["label"] == 1),
    "sliced": lambda data: data.select(range(3)),
    "repeated": lambda data: datasets.concatenate_datasets([data, data]),
    "column removed": lambda data: data.remove_columns("text"),
    "column added": lambda data: data.add_column("shop", ["north"] * 4),
    "column renamed": lambda data: data.rename_column("text", "review"),
    "transformed": lambda data: data.shuffle(seed=1).with_transform(lambda batch: 1 / 0),
}


@pytest.mark.slow
@pytest.mark.parametrize("view", VIEWS.values(), ids=VIEWS)
def test_a_changed_dataset_is_measured_as_it_is_now(stored, view):
    data = view(stored)
    frame = data.to_pandas()
    report = quorum_data.measure(data, checks="duplicates.exact")
    assert report.splits == {"data": len(frame)}
    assert report.to_dict()["inputs"][0]["columns"] == data.column_names
    assert column(report["duplicates.exact"].surplus, "position") == frame.index[frame.duplicated()].tolist()


def test_class_labels_that_differ_between_splits_become_names(stored):
    test = datasets.Dataset.from_dict(TEST).cast_column("label", datasets.ClassLabel(names=["good", "bad"]))
    with pytest.warns(quorum_data.QuorumWarning, match="^test: the classes of 'label' are numbered differently"):
        report = quorum_data.measure(datasets.DatasetDict(train=stored, test=test), checks="leakage")
    assert column(report["leakage.exact_overlap"].rows, "label") == ["bad", "bad"]


@pytest.mark.slow
@pytest.mark.parametrize("embedded", [True, False])
def test_audio_features_are_compared_by_sound(embedded):
    paths = [SOUNDS / f"{name}.wav" for name in ("vm-login", "vm-goodbye", "vm-login")]
    cells = [{"bytes": path.read_bytes() if embedded else None, "path": str(path)} for path in paths]
    data = datasets.Dataset.from_dict({"audio": cells}).cast_column("audio", datasets.Audio())
    surplus = quorum_data.measure(data, audio="audio", checks="duplicates.audio")["duplicates.audio"].surplus
    assert column(surplus, "position") == [2]
    assert surplus.features["audio"] == datasets.Audio()
