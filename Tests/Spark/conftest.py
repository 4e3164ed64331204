"""One Spark session for all tests, with two executor processes."""

import os
import sys

import pytest
from pyspark.sql import SparkSession

from support.python_package import PACKAGES


@pytest.fixture(scope="session")
def spark(tmp_path_factory):
    folder = tmp_path_factory.mktemp("spark")
    # The executors inherit these, and QUORUM_BIN.
    os.environ.update(
        PYSPARK_PYTHON=sys.executable,
        PYTHONPATH=str(PACKAGES),
        SPARK_LOCAL_IP="127.0.0.1",
        SPARK_LOCAL_DIRS=str(folder),
        SPARK_SCALA_VERSION="2.13",
    )
    # The optimizing compiler costs more than it saves in so short a run.
    java_options = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
    settings = {
        "spark.driver.host": "127.0.0.1",
        "spark.driver.bindAddress": "127.0.0.1",
        "spark.driver.extraJavaOptions": java_options,
        "spark.executor.extraJavaOptions": java_options,
        "spark.ui.enabled": "false",
        "spark.ui.showConsoleProgress": "false",
        "spark.sql.shuffle.partitions": "4",
        "spark.sql.warehouse.dir": str(folder / "warehouse"),
        # Stands in for an object store: only Hadoop's file systems can open these URLs.
        "spark.hadoop.fs.viewfs.mounttable.lake.link./data": tmp_path_factory.getbasetemp().as_uri(),
    }
    master = os.environ.get("QUORUM_TEST_SPARK", "local-cluster[2,1,1024]")
    session = SparkSession.builder.master(master).config(map=settings).getOrCreate()
    yield session
    session.stop()


@pytest.fixture(scope="session")
def remote(tmp_path_factory):
    """Returns the URL of a temporary file in a file system that is not the local one."""
    return lambda path: f"viewfs://lake/data/{path.relative_to(tmp_path_factory.getbasetemp())}"
