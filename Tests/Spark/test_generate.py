"""`quorum_data.spark.generate` gives the rows of the program on one machine."""

import pandas as pd
import pytest

from quorum_data.spark import generate
from spark_support import failing
from support.python_package import quorum_data

SCHEMA = {
    "rows": {"train": 400, "test": 100},
    "columns": {
        "id": "id",
        "text": {"type": "text", "vocabulary": ["a,b", 'say "hi"', "日本", "x\ny"], "words": 30},
        "score": {"type": "float", "missing": 0.1},
        "day": {"type": "date", "min": "2024-01-01", "max": "2024-12-31"},
        "at": {"type": "timestamp", "min": "2024-01-01", "max": "2024-12-31"},
    },
    "duplicates": {"exact": 0.05},
    "leaks": {"near": 0.1},
}


def assert_same_rows(data):
    local = quorum_data.generate(SCHEMA)
    for ours, theirs in zip([*data, data.truth], [*local, local.truth], strict=True):
        rows = pd.DataFrame([row.asDict() for row in ours.collect()]).sort_values("id", ignore_index=True)
        pd.testing.assert_frame_equal(rows, theirs, check_exact=True)


def test_frames_have_the_rows_of_one_machine(spark):
    data = generate(SCHEMA, parts=3)
    assert data["test"].rdd.getNumPartitions() == 3
    assert_same_rows(data)


@pytest.mark.parametrize("format", ["parquet", "csv", "jsonl"])
def test_files_can_be_measured_even_if_a_task_failed(spark, remote, tmp_path, format):
    out = tmp_path / "out"
    with failing(spark, tmp_path, "*--part=1*") as has_failed:
        data = generate(SCHEMA, remote(out), format=format, parts=2)
        assert has_failed()
    assert_same_rows(data)
    assert (out / ".truth/_schema.yaml").read_text() == data.schema
    assert len(quorum_data.measure(out)["duplicates.exact"].surplus) == 25
    with pytest.raises(quorum_data.CommandError, match="exists already"):
        generate(SCHEMA, remote(out))


def test_a_spark_frame_can_be_imitated(spark):
    like = spark.range(500).selectExpr("id", "if(id % 5 = 0, 'rare', 'common') as label")
    (frame,) = generate(like=like, parts=1)
    labels = frame.toPandas()["label"]
    assert len(labels) == 500
    assert (labels == "rare").mean() == pytest.approx(0.2, abs=0.06)
