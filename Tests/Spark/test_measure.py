"""`quorum_data.spark.measure` gives the report of one machine, whatever happens to partitions and executors."""

import datetime
import decimal
import logging
import os
import signal

import pandas
import psutil
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum_data.spark import measure
from spark_support import failing, leaky_splits, reviews, stored_rdds
from support.mapreduce import assert_same_report, without_paths, write_parts
from support.python_package import quorum_data
from support.shapes import examples

FEW_CHECKS = {"checks": ["leakage.group", "leakage.exact_overlap", "duplicates.exact", "stats.zipf"], "label": "label"}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("reviews") / "new 100%"
    folder.mkdir()
    write_parts(folder, leaky_splits())
    return folder


def read(spark, folder):
    return [spark.read.parquet(f"{folder}/{split}-*.parquet") for split in ("train", "test")]


def on_one_machine(folder, **options):
    return quorum_data.measure(train=folder / "train-*.parquet", test=folder / "test-*.parquet", **options)


def assert_same(report, expected):
    assert_same_report(without_paths(report.to_dict()), without_paths(expected.to_dict()))


def test_the_report_is_that_of_one_machine(spark, folder):
    before = stored_rdds(spark)
    in_rounds = measure(*read(spark, folder), label="label", buckets=3)
    assert_same(measure(*read(spark, folder), label="label"), in_rounds)
    checks = in_rounds.to_dict()["checks"]
    distributed = [check["id"] for check in checks if "one machine" not in check["summary"]]
    assert "leakage.semantic" not in distributed and "leakage.near_overlap" in distributed
    report = measure(*read(spark, folder), label="label", checks=distributed)
    assert_same(report, on_one_machine(folder, label="label", checks=distributed))
    assert not report and report["leakage.exact_overlap"].verdict == "fail"
    assert "leakage.exact_overlap" in report.to_html() and "leakage.exact_overlap" in report.to_markdown()
    assert stored_rdds(spark) <= before
    with pytest.raises(TypeError, match="no complete list of rows"):
        _ = report["duplicates.exact"].rows


@pytest.mark.parametrize("mapper", ["driver", "executors"])
def test_the_frame_is_read_once_and_small_partitions_are_merged(spark, folder, caplog, scratch, mapper, monkeypatch):
    if mapper == "executors":
        monkeypatch.setattr("quorum_data.spark._job._SMALL_JOB_BYTES", 0)
    rows_read = spark.sparkContext.accumulator(0)

    def count(batches):
        for batch in batches:
            rows_read.add(batch.num_rows)
            yield batch

    frames = [frame.mapInArrow(count, frame.schema) for frame in read(spark, folder)]
    with caplog.at_level(logging.INFO, "quorum_data.spark"):
        report = measure(*frames, checks="duplicates.exact", buckets=1, scratch=scratch)
    assert rows_read.value == sum(report.splits.values()) == 845
    assert {"on the driver" in message for message in caplog.messages if ", reduce:" in message} == {True}
    assert sum(frame.rdd.getNumPartitions() for frame in frames) > 2
    assert {f"2 tasks on the {mapper}" in message for message in caplog.messages if ", map:" in message} == {True}


def test_many_small_partitions_keep_their_order_and_need_no_round(spark, tmp_path, caplog, scratch):
    table = leaky_splits()["train"][["text", "label"]]
    table.to_json(tmp_path / "rows.jsonl", orient="records", lines=True)
    spark.conf.set("spark.sql.files.maxPartitionBytes", "8000")
    try:
        frame = spark.read.schema(spark.createDataFrame(table).schema).json(str(tmp_path / "rows.jsonl"))
        assert frame.rdd.getNumPartitions() > 4
        with caplog.at_level(logging.INFO, "quorum_data.spark"):
            report = measure(frame, scratch=scratch, **FEW_CHECKS)
    finally:
        spark.conf.unset("spark.sql.files.maxPartitionBytes")
    assert not caplog.messages
    assert_same(report, quorum_data.measure(table, **FEW_CHECKS))


def test_measuring_through_spark_connect(connect, folder, tmp_path, as_if_large):
    frames = read(connect, folder)
    assert_same(measure(*frames, buckets=2, scratch=tmp_path, **FEW_CHECKS), on_one_machine(folder, **FEW_CHECKS))
    with pytest.raises(quorum_data.CommandError, match="stars"):
        measure(frames[1], label="stars", scratch=tmp_path)
    assert not list(tmp_path.iterdir())
    with pytest.raises(TypeError, match="pass scratch="):
        measure(*frames)
    with pytest.raises(quorum_data.CommandError, match="scratch: .*missing: No such file"):
        measure(*frames, scratch=tmp_path / "missing")


def test_chats_and_a_benchmark_give_the_report_of_one_machine(spark, tmp_path):
    train, test = examples("openai", 90, 1), examples("openai", 30, 2)
    write_parts(tmp_path, {"train": pandas.DataFrame(train + test[:4]), "test": pandas.DataFrame(test)})
    items = tmp_path / "items.parquet"
    pandas.DataFrame({"question": [row["messages"][1]["content"] for row in train[:3]]}).to_parquet(items)
    options = {"checks": [
        "leakage.exact_overlap", "leakage.near_overlap", "leakage.parts", "leakage.reference", "leakage.ngram",
        "integrity.examples"]}
    report = measure(*read(spark, tmp_path), reference=spark.read.parquet(str(items)), **options)
    assert_same(report, on_one_machine(tmp_path, reference=items, **options))
    assert report["leakage.exact_overlap"].verdict == report["leakage.reference"].verdict == "fail"


def test_shuffled_rows_keep_their_file_and_row_when_a_task_fails(spark, folder, tmp_path, as_if_large, scratch):
    train, test = read(spark, folder)
    with failing(spark, tmp_path, "*task*--records*") as has_failed:
        report = measure(train.repartition(3), test.repartition(4, "label"), buckets=2, scratch=scratch, **FEW_CHECKS)
    assert has_failed()
    assert_same(report, on_one_machine(folder, **FEW_CHECKS))


def test_a_sorted_frame_is_measured_in_its_order(spark):
    train, test = (table.sort_values("text", ascending=False) for table in leaky_splits().values())
    frames = [spark.createDataFrame(table.sample(frac=1, random_state=1)) for table in (train, test)]
    report = measure(*(frame.sort("text", ascending=False) for frame in frames), **FEW_CHECKS)
    assert_same(report, quorum_data.measure(train=train, test=test, **FEW_CHECKS))


def test_a_random_split_is_named_by_file_and_row(spark, folder):
    train, test = read(spark, folder)[0].cache().randomSplit([0.5, 0.5], seed=1)
    report = measure(train, test, checks="leakage.exact_overlap")
    assert report.splits == {"train": train.count(), "test": test.count()}
    assert report["leakage.exact_overlap"].examples
    for example in report["leakage.exact_overlap"].examples:
        assert pandas.read_parquet(example["file"])["text"][example["row"]].startswith(example["text"][:60])
    assert measure(train, test, checks="leakage.exact_overlap", compare=report, fail_on="new")
    spark.catalog.clearCache()


def test_rules_of_a_settings_file(spark, tmp_path):
    frame = spark.range(1000, numPartitions=3).selectExpr("id % 990 AS key", "id AS age", "id % 2 AS label")
    settings = {
        "columns": {"key": {"unique": True}, "age": {"max": 989}},
        "rules": [{"name": "small", "sql": "age + label < 995"}],
        "accept": [{"check": "rules.range", "column": "age", "size": 10, "reason": "Known."}],
        "checks": "rules",
    }
    report = measure(frame, settings=settings, fail_on="rules")
    assert {check.id: check.findings[0]["size"] for check in report if check.findings} == {
        "rules.range": 10, "rules.unique": 10, "rules.sql": 5}
    assert list(report.failures) == ["rules.unique", "rules.sql"]
    report.save_baseline(tmp_path / "baseline.json")
    settings |= {"compare": tmp_path / "baseline.json"}
    flipped = measure(frame.selectExpr("key", "age", "1 - label AS label"), settings=settings, fail_on="new")
    assert "changes.labels" in flipped.failures


def test_a_split_column_and_a_reference(spark):
    table = pandas.concat([rows.assign(fold=split) for split, rows in leaky_splits().items()], ignore_index=True)
    reference = table[["text"]][5:25]
    options = {"split": "fold", "checks": ["leakage.exact_overlap", "leakage.ngram"], "fail_on": "none"}
    report = measure(spark.createDataFrame(table), reference=spark.createDataFrame(reference), **options)
    assert report and report.splits == {"train": 615, "test": 230}
    assert_same(report, quorum_data.measure(table, reference=reference, **options))


def test_types_are_read_as_on_one_machine(spark, tmp_path):
    numbers = [number % 37 for number in range(80)]
    times = [datetime.datetime(2024, 3, 1) + datetime.timedelta(hours=23 * number) for number in numbers]
    table = pa.table({
        "price.net": pa.array([decimal.Decimal(number) / 4 for number in numbers], pa.decimal128(9, 2)),
        "instant": pa.array(times, pa.timestamp("us", "UTC")),
        "local time": pa.array(times, pa.timestamp("us")),
        "day": [time.date() for time in times],
        "tags": [["a", "b"][: number % 3] for number in numbers],
        "meta": [{"lang": "en", "score": number} for number in numbers],
        "counts": pa.array([[("a", number)] for number in numbers], pa.map_(pa.string(), pa.int32())),
        "blob": [bytes([255, number]) for number in numbers],
        "ratio": pa.array([number / 7 if number else None for number in numbers], pa.float32()),
        "position": pa.array(numbers, pa.int8()),
    })
    pq.write_table(table, tmp_path / "types.parquet", row_group_size=20)
    options = {"checks": ["stats.columns", "duplicates.exact"]}
    # The one file becomes several partitions, some of them empty.
    settings = {"spark.sql.session.timeZone": "Asia/Tokyo", "spark.sql.files.maxPartitionBytes": "3000"}
    try:
        for name, value in settings.items():
            spark.conf.set(name, value)
        report = measure(spark.read.parquet(str(tmp_path / "types.parquet")), **options)
    finally:
        for name in settings:
            spark.conf.unset(name)
    assert_same(report, quorum_data.measure(tmp_path / "types.parquet", **options))


def test_a_frequent_text_is_not_shuffled_row_by_row(spark, caplog):
    rows = 100_000
    frame = spark.range(rows, numPartitions=2).selectExpr("if(id % 1000 = 0, concat('text ', id), '') AS text")
    with caplog.at_level(logging.INFO, "quorum_data.spark"):
        report = measure(frame, text="text", checks="duplicates.exact", buckets=2)
    assert_same(report, quorum_data.measure(frame.toPandas(), text="text", checks="duplicates.exact"))
    rounds = [record.channels for record in caplog.records if record.name == "quorum_data.spark"]
    assert 0 < sum(size for channels in rounds for name, size in channels.items() if name != "summary") < rows


def test_a_bad_value_is_named_by_file_and_row(spark, tmp_path):
    days = [f"2024-01-{day:02}" for day in range(1, 31)]
    for name, cells in ("a", days), ("b", [*days[:7], "soon", *days[8:]]):
        pq.write_table(pa.table({"day": cells, "text": cells}), tmp_path / f"{name}.parquet")
    before = stored_rdds(spark)
    with pytest.raises(quorum_data.CommandError, match=r"b\.parquet: row [78]: 'soon'") as caught:
        measure(spark.read.parquet(str(tmp_path)), time="day", checks="leakage.time")
    with pytest.raises(quorum_data.CommandError) as expected:
        quorum_data.measure(tmp_path / "*.parquet", time="day", checks="leakage.time")
    assert (str(caught.value), caught.value.code) == (str(expected.value), expected.value.code)
    assert stored_rdds(spark) <= before


def test_a_partition_that_keeps_failing_is_named_by_files_and_rows(spark, folder, tmp_path, as_if_large):
    frame = spark.read.parquet(str(folder / "test-001.parquet"))
    with failing(spark, tmp_path, "*--input*", times=100), pytest.raises(quorum_data.CommandError) as caught:
        measure(frame)
    assert caught.value.code == "killed"
    assert f"(partition 0 of data: {folder}/test-001.parquet, rows 0 to {frame.count() - 1})" in str(caught.value)


def test_mistakes_are_refused(spark):
    frame = spark.createDataFrame(reviews(1, 5))
    for options, code in [({"label": "stars"}, "unknown_column"), ({"fail_on": "nothing"}, "usage")]:
        with pytest.raises(quorum_data.CommandError) as caught:
            measure(frame, **options)
        assert caught.value.code == code
    with pytest.raises(quorum_data.CommandError, match="test: the table has no rows"):
        measure(frame, frame.where("price < 0"))
    with pytest.raises(TypeError, match="test must be a Spark data frame"):
        measure(frame, "test.parquet")


def test_a_killed_executor_changes_nothing(spark, folder, caplog, as_if_large, scratch):
    driver = psutil.Process(spark.sparkContext._gateway.proc.pid)
    commands = {child: child.as_dict(["cmdline"])["cmdline"] or [] for child in driver.children()}
    executors = [child for child, command in commands.items() if "--executor-id" in command]
    killed = []

    def kill_when_records_are_stored(record):
        if not killed and len(record.channels) > 1:
            os.kill(executors[0].pid, signal.SIGKILL)
            killed.append(executors[0])
        return True

    logger = logging.getLogger("quorum_data.spark")
    logger.addFilter(kill_when_records_are_stored)
    try:
        with caplog.at_level(logging.INFO, logger.name):
            report = measure(*read(spark, folder), buckets=2, scratch=scratch, **FEW_CHECKS)
    finally:
        logger.removeFilter(kill_when_records_are_stored)
    assert not killed[0].is_running()
    assert_same(report, on_one_machine(folder, **FEW_CHECKS))
