"""`quorum_data.spark.clean` keeps, drops and moves the rows that `quorum_data.clean` does."""

import pandas
import pytest

from quorum_data.spark import clean
from spark_support import leaky_splits, stored_rdds
from support.mapreduce import write_parts
from support.python_package import quorum_data


def rows(frame):
    table = frame if isinstance(frame, pandas.DataFrame) else frame.toPandas()
    return list(table.columns), sorted(table.fillna("").itertuples(index=False, name=None))


def assert_same(cleaned, expected):
    assert repr(cleaned) == repr(expected)
    assert list(cleaned.splits) == list(expected.splits)
    for ours, theirs in zip(cleaned, expected, strict=True):
        assert rows(ours) == rows(theirs)


@pytest.mark.parametrize("keep", [(), "test"])
@pytest.mark.filterwarnings("ignore::quorum_data.AmbiguousIndexWarning")
def test_splits_are_cleaned_as_on_one_machine(spark, tmp_path, keep, as_if_large):
    splits = {name: table.drop(columns="user") for name, table in leaky_splits().items()}
    write_parts(tmp_path, splits)
    train, test = (spark.read.parquet(f"{tmp_path}/{name}-*.parquet") for name in splits)
    cleaned = clean(train.repartition(2), test, label="label", keep=keep, buckets=2)
    expected = quorum_data.clean(splits, label="label", keep=keep)
    assert_same(cleaned, expected)
    assert len(expected.changes) == 45
    assert rows(cleaned.changes) == rows(expected.changes[cleaned.changes.columns])


@pytest.mark.parametrize("has_split_column", [False, True])
def test_one_frame_is_divided_as_on_one_machine(spark, has_split_column, scratch):
    table = pandas.concat([rows.assign(split=split) for split, rows in leaky_splits().items()], ignore_index=True)
    table = table.drop(columns=["user"] if has_split_column else ["user", "split"])
    cleaned = clean(spark.createDataFrame(table), label="label", scratch=scratch)
    assert_same(cleaned, quorum_data.clean(table, label="label"))


@pytest.mark.parametrize("folds", [(0, 1), ("train", "test")])
def test_a_fold_column_stays_as_on_one_machine(spark, folds):
    parts = [rows.assign(fold=fold) for fold, rows in zip(folds, leaky_splits().values(), strict=True)]
    table = pandas.concat(parts, ignore_index=True).drop(columns="user")
    cleaned = clean(spark.createDataFrame(table), label="label", split="fold")
    assert all("fold" in frame.columns for frame in cleaned)
    assert_same(cleaned, quorum_data.clean(table, label="label", split="fold"))


@pytest.mark.filterwarnings("ignore::quorum_data.AmbiguousIndexWarning")
def test_cleaning_through_spark_connect(connect, tmp_path):
    splits = {name: table.drop(columns="user") for name, table in leaky_splits().items()}
    frames = {name: connect.createDataFrame(table) for name, table in splits.items()}
    cleaned = clean(frames, label="label", scratch=tmp_path)
    assert_same(cleaned, quorum_data.clean(splits, label="label"))
    assert list(tmp_path.iterdir()) == [cleaned.scratch]


def test_rows_come_back_unchanged_from_the_scratch_folder(connect, tmp_path):
    connect.conf.set("spark.sql.session.timeZone", "Asia/Tokyo")
    frame = connect.range(9).selectExpr(
        "timestamp_seconds(id) AS at", "cast(id / 4 AS decimal(9, 2)) AS `price.net`", "array(id) AS tags",
        "map('a', id) AS counts", "named_struct('n', id) AS meta")
    (cleaned,) = clean(frame, divide=False, scratch=tmp_path)
    assert (cleaned.dtypes, sorted(cleaned.collect())) == (frame.dtypes, frame.collect())
    with pytest.raises(quorum_data.CommandError, match="variant column 'v'"):
        clean(frame.selectExpr("parse_json('1') AS v"), scratch=tmp_path)


def test_moved_rows_that_do_not_fit_and_changes_that_are_lost(spark):
    train = spark.createDataFrame([("a", 1, "u"), ("b", 2, "u"), ("c", 3, "v")], ["text", "size.cm", "user"])
    test = spark.createDataFrame(
        [("d", "big", "u", 0), ("e", "5", "w", 0), ("f", "6", "x", 0)], ["text", "size.cm", "user", "extra"]
    )
    before = stored_rdds(spark)
    with pytest.warns(quorum_data.QuorumWarning, match="lose 'extra' and change the type of 'size.cm'"):
        cleaned = clean(train, test, group="user")
    (changes,) = stored_rdds(spark) - before
    spark.sparkContext._jsc.getPersistentRDDs()[changes].unpersist()
    assert sorted(cleaned["train"].collect()) == [("a", "1", "u"), ("b", "2", "u"), ("c", "3", "v"), ("d", "big", "u")]
    assert [(row.split, row.to, row.text) for row in cleaned.changes.collect()] == [("test", "train", "d")]
