"""One Spark session for all tests, with two executor processes."""

import os
import socket
import sys

import pyspark
import pytest
from pyspark.sql import SparkSession

from support.python_package import PACKAGES

IS_SPARK_3 = pyspark.__version__.startswith("3.")


@pytest.fixture(scope="session")
def spark(tmp_path_factory):
    folder = tmp_path_factory.mktemp("spark")
    # The executors inherit these, and QUORUM_BIN.
    os.environ.update(
        PYSPARK_PYTHON=sys.executable,
        PYTHONPATH=str(PACKAGES),
        SPARK_LOCAL_IP="127.0.0.1",
        SPARK_LOCAL_DIRS=str(folder),
        SPARK_SCALA_VERSION="2.12" if IS_SPARK_3 else "2.13",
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
    if not IS_SPARK_3:
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        settings |= {
            "spark.plugins": "org.apache.spark.sql.connect.SparkConnectPlugin",
            "spark.connect.grpc.binding.address": "127.0.0.1",
            "spark.connect.grpc.binding.port": str(port),
        }
    master = os.environ.get("QUORUM_TEST_SPARK", "local-cluster[2,1,1024]")
    session = SparkSession.builder.master(master).config(map=settings).getOrCreate()
    yield session
    session.stop()


@pytest.fixture(scope="session")
def connect_url(spark):
    if IS_SPARK_3:
        pytest.skip("PySpark 3 comes without the server of Spark Connect")
    return f"sc://127.0.0.1:{spark.sparkContext.getConf().get('spark.connect.grpc.binding.port')}"


@pytest.fixture
def connect(connect_url, monkeypatch):
    """A session on the same cluster through Spark Connect."""
    from pyspark.sql.connect.session import SparkSession as ConnectSession

    monkeypatch.setenv("SPARK_CONNECT_MODE_ENABLED", "1")
    session = ConnectSession(connect_url)
    yield session
    session.client.close()


@pytest.fixture
def as_if_large(monkeypatch):
    """Makes small data take the paths of large data: most rounds run on executors, and summaries merge in a tree."""
    monkeypatch.setattr("quorum_data.spark._job._DRIVER_BYTES", 10_000)
    monkeypatch.setattr("quorum_data.spark._job._SMALL_JOB_BYTES", 0)
    # Only some of the partitions are merged.
    monkeypatch.setattr("quorum_data.spark._split._PART_BYTES", 60_000)
    monkeypatch.setattr("quorum_data.spark._shuffle_exchange._FAN_IN", 4)


@pytest.fixture(params=["shuffle", "folder"])
def scratch(request, tmp_path_factory):
    return tmp_path_factory.mktemp("scratch") if request.param == "folder" else None


@pytest.fixture(scope="session")
def remote(tmp_path_factory):
    """Returns the URL of a temporary file in a file system that is not the local one."""
    return lambda path: f"viewfs://lake/data/{path.relative_to(tmp_path_factory.getbasetemp())}"
