"""The program runs on executors, and its errors reach the driver."""

import pytest

from python_support import quorum_data
from quorum_data.spark._tasks import spark_job, task_folder


def test_an_error_of_the_program_reaches_the_driver(spark):
    def run(_):
        import quorum_data

        with task_folder() as folder:
            quorum_data.chunk(folder / "missing.wav", out=folder / "chunks")

    with pytest.raises(quorum_data.CommandError, match="missing.wav") as caught, spark_job(spark, "a test"):
        spark.sparkContext.parallelize([0], 1).foreach(run)
    assert "Traceback" not in str(caught.value)
    assert spark.sparkContext.getLocalProperty("spark.job.description") is None
