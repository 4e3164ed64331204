"""`clean`, `search`, `consensus` and `chunk` of `quorum_data`."""

import datetime

import datasets
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest
import soundfile

from support.python_package import TEST, TRAIN, column, each_library, quorum_data
from support.recordings import SOUNDS

VOTES = {"item": [10, 10, 10, 9, 9, 9], "rater": [1, 2, 3] * 2, "answer": [True, True, False, False, False, True]}


@each_library
def test_clean_drops_duplicates_and_moves_groups(make):
    original = make(TRAIN | {"author": list("abac")})
    test = {"text": [*TEST["text"], "too long"], "label": ["bad", "good", "bad"], "author": list("bdc")}
    with pytest.raises(quorum_data.CommandError, match=r"only 1 of the 3 distinct rows in split 'test'.*max_loss="):
        quorum_data.clean(original, make(test), group="author")
    with pytest.warns(quorum_data.QuorumWarning, match=r"test loses 2 of its 3 rows \(1 dropped, 1 moved\)"):
        cleaned = quorum_data.clean(original, make(test), group="author", max_loss=1)
    train, test = cleaned
    assert type(train) is type(test) is type(original)
    assert column(train, "text") == ["a great film", "a dull plot", "weak acting", "too long"]
    assert column(test, "text") == ["a fine score"]
    assert column(cleaned.changes, "text") == ["a great film", "a dull plot", "too long"]
    assert quorum_data.measure(cleaned.splits, group="author", checks=["duplicates", "leakage"])


def test_clean_divides_one_table_and_keeps_index_and_types():
    frame = pd.DataFrame({"text": [f"review {n}" for n in range(100)], "label": pd.Categorical(list("ab") * 50)})
    train, validation, test = quorum_data.clean(frame)
    assert (len(train), len(validation), len(test)) == (80, 10, 10)
    pd.testing.assert_frame_equal(pd.concat([train, validation, test]).sort_index(), frame)


@each_library
def test_clean_follows_a_split_column(make):
    train, test = quorum_data.clean(make(TRAIN | {"split": ["test", "train", "train", "test"]}))
    assert (column(train, "text"), column(test, "text")) == (["a dull plot", "a great film"], ["weak acting"])


@pytest.mark.slow
def test_clean_warns_if_moved_rows_repeat_an_index_label():
    train, test = pd.DataFrame(TRAIN | {"author": list("abac")}), pd.DataFrame(TEST | {"author": list("dc")})
    with pytest.warns(quorum_data.AmbiguousIndexWarning, match="moved to train"):
        quorum_data.clean(train, test, group="author")


@pytest.mark.slow
def test_clean_keeps_rows_that_are_equal_by_chance():
    rows = [{"a": n % 2, "b": n // 2 % 2, "label": n // 4 % 2} for n in range(400)]
    assert sum(map(len, quorum_data.clean(rows))) == 400


# The last row of ORIGIN moves to DESTINATION.
DESTINATION = {"text": ["superb", "boring"], "author": ["a", "a"], "label": [1, 0]}
ORIGIN = {"text": ["too long", "a joy", "well cast"], "author": ["b", "c", "a"], "label": [0, 1, 1]}


def after_move(train, test):
    return quorum_data.clean(train, test, group="author")["train"]


@pytest.mark.filterwarnings("error::UserWarning")
def test_moved_rows_take_the_types_of_their_new_split():
    train = pd.DataFrame(DESTINATION).astype({"text": "category", "author": "category", "label": "int8"})
    moved = after_move(train, pd.DataFrame(ORIGIN).astype({"text": "category"}))
    assert list(map(str, moved.dtypes)) == ["category", "category", "int8"]
    assert moved.iloc[2].tolist() == ["well cast", "a", 1]
    train = pl.DataFrame(DESTINATION).cast({"text": pl.Categorical, "label": pl.Int8})
    assert after_move(train, pl.DataFrame(ORIGIN)).schema == train.schema
    train = pa.table(DESTINATION | {"label": pa.array([1, 0], pa.int8())})
    assert after_move(train, pa.table(ORIGIN)).schema == train.schema


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*numbered differently")
@pytest.mark.parametrize(("classes", "expected"), [(None, 1), (["good", "bad"], 0)])
def test_a_dataset_keeps_its_classes_and_format_when_rows_move(classes, expected):
    train, test = map(datasets.Dataset.from_dict, (DESTINATION, ORIGIN))
    train = train.cast_column("label", datasets.ClassLabel(names=["bad", "good"])).with_format("numpy")
    moved = after_move(train, test.cast_column("label", datasets.ClassLabel(names=classes)) if classes else test)
    assert (moved.features, moved.format) == (train.features, train.format)
    assert column(moved, "label") == [1, 0, expected]


@pytest.mark.slow
@each_library
def test_clean_warns_if_moved_rows_do_not_fit(make):
    test = ORIGIN | {"extra": [5] * 3, "weight": [0.5] * 3}
    with pytest.warns(quorum_data.QuorumWarning, match="test to train have no 'note' and lose 'extra'.*keep="):
        moved = after_move(make(DESTINATION | {"weight": [1, 1], "note": [7, 8]}), make(test))
    assert column(moved, "weight") == [1, 1, 0.5]
    assert "extra" not in str(moved)


@pytest.mark.slow_variants
@each_library
def test_clean_warns_if_it_drops_an_unlabeled_row_instead_of_moving_it(make):
    test = {"text": ORIGIN["text"], "author": ORIGIN["author"]}
    with pytest.warns(quorum_data.QuorumWarning, match="dropped 1 row without a label.*keep="):
        assert column(after_move(make(DESTINATION), make(test)), "text") == DESTINATION["text"]


@pytest.mark.slow
def test_clean_returns_a_dataset_dict():
    data = datasets.DatasetDict(train=datasets.Dataset.from_dict(TRAIN), hard=datasets.Dataset.from_dict(TEST))
    assert quorum_data.clean(data, keep="hard").splits.num_rows == {"train": 2, "hard": 2}
    with pytest.raises(quorum_data.CommandError, match="there is no split 'test'") as raised:
        quorum_data.clean(data, keep="test")
    assert raised.value.code == "unknown_split"


@pytest.mark.slow
def test_clean_writes_files(tmp_path):
    paths = [tmp_path / "a.csv", tmp_path / "b.csv"]
    for columns, path in zip((TRAIN, TEST), paths, strict=True):
        pd.DataFrame(columns).to_csv(path, index=False)
    assert [len(pd.read_csv(path)) for path in quorum_data.clean(*paths, out=tmp_path / "clean")] == [3, 1]
    with pytest.raises(TypeError, match="pass out="):
        quorum_data.clean(*paths)


@each_library
def test_search_ranks_rows_across_splits(make):
    query = "--turn the lights off, please"
    data = {"train": make({"text": ["the lights on", "play a song", query]}), "test": make({"text": [query[:21]]})}
    found = quorum_data.search(data, text=query)
    assert column(found, "text") == [query, query[:21], "the lights on"]
    assert column(found, "split") == ["train", "test", "train"]
    assert column(quorum_data.search(data, text="nothing in common"), "similarity") == []


@pytest.mark.slow
def test_search_reads_positions_as_it_reports_them(tmp_path):
    frame = pd.DataFrame(TRAIN | {"split": ["test", "train", "train", "test"]})
    frame.to_csv(tmp_path / "data.csv", index=False)
    assert quorum_data.search(frame, row=0)["position"].tolist() == [2]
    assert quorum_data.search(tmp_path / "data.csv", row=("train", 2))["position"].tolist() == [0]
    with pytest.raises(quorum_data.CommandError, match="test has no row at position 1"):
        quorum_data.search(frame, row=("test", 1))


@pytest.mark.slow
def test_search_by_row_by_sound_and_in_files(tmp_path):
    frame = pd.DataFrame(TRAIN, index=list("abcd"))
    assert quorum_data.search(frame, row=0).index.tolist() == ["c"]
    frame.to_csv(tmp_path / "data.csv", index=False)
    assert quorum_data.search(tmp_path / "data.csv", "weak acting")["text"].to_dict() == {3: "weak acting"}
    recordings = pd.DataFrame({"audio": [SOUNDS / "vm-goodbye.wav", SOUNDS / "vm-login.wav"]})
    assert quorum_data.search(recordings, sound=SOUNDS / "vm-login.wav", limit=1).index.tolist() == [1]
    with pytest.raises(quorum_data.CommandError, match="it is empty"):
        quorum_data.search(frame, text="")


@each_library
def test_consensus_keeps_the_types_of_the_votes(make):
    result = quorum_data.consensus(make(VOTES), method="dawid-skene")
    assert type(result.labels) is type(make(VOTES))
    assert column(result.labels, "task") == [9, 10]
    assert column(result.labels, "label") == [False, True]
    assert sorted(column(result.workers, "worker")) == [1, 2, 3]


@pytest.mark.slow
@pytest.mark.parametrize(
    "task",
    [datetime.date(2020, 1, 2), pd.Timestamp("2020-01-02"), pd.Timestamp("2020-01-02 03:04:05.25", tz="Asia/Tokyo")],
    ids=str,
)
def test_consensus_keeps_dates(task):
    votes = [{"task": task, "worker": worker, "label": "cat"} for worker in "ab"]
    for table in (votes, pd.DataFrame(votes)):
        assert column(quorum_data.consensus(table).labels, "task") == [task]


def test_consensus_keeps_class_numbers():
    votes = datasets.Dataset.from_dict(VOTES).class_encode_column("answer")
    assert column(quorum_data.consensus(votes).labels, "label") == [0, 1]


def test_consensus_takes_weights_and_gold_by_key():
    votes = pd.DataFrame(VOTES).set_index(["item", "rater"])
    gold = pd.Series({9: True, 10: False})
    result = quorum_data.consensus(votes, "weighted-majority", weights={1: 1, 2: 1, 3: 5}, gold=gold)
    assert result.labels["label"].tolist() == [True, False]
    assert result.workers.set_index("worker")["gold_accuracy"].to_dict() == {1: 0, 2: 0, 3: 1}


def test_consensus_of_one_column_per_worker_uses_the_index():
    votes = pd.DataFrame({"a": [1, 2], "b": [1, None], "c": [3, 2]}, index=["y", "x"])
    labels = quorum_data.consensus(votes, worker=["a", "b", "c"]).labels
    assert labels[["task", "label", "support"]].to_numpy().tolist() == [["y", 1, 2], ["x", 2, 2]]


def test_consensus_of_transcripts_in_a_file(tmp_path):
    (tmp_path / "votes.csv").write_text("task,worker,label\n007,a,the red car\n007,b,a red cat\n007,c,the bed cat\n")
    result = quorum_data.consensus(tmp_path / "votes.csv", "rover")
    assert result.labels[["task", "label"]].to_numpy().tolist() == [["007", "the red cat"]]
    assert "the red cat" in result._repr_html_()


def test_chunks_cover_the_recording():
    recording = SOUNDS / "vm-options.wav"
    chunks = quorum_data.chunk(recording, max=5, detector="energy")
    assert len(chunks) > 2
    assert sum(soundfile.info(path).frames for path in chunks["path"]) == soundfile.info(recording).frames


@pytest.mark.slow
def test_chunk_reports_warnings_and_errors(tmp_path):
    text = tmp_path / "menu.txt"
    text.write_bytes("Le café est très bon à Genève.".encode("cp1252"))
    with pytest.warns(quorum_data.QuorumWarning, match="^menu.txt: "):
        assert quorum_data.chunk(text, tmp_path / "out")["text"].tolist() == ["Le café est très bon à Genève."]
    with pytest.raises(quorum_data.CommandError, match=r"^--rate 1 is out of range; give 1000 to 384000\.$"):
        quorum_data.chunk(text, rate=1)
