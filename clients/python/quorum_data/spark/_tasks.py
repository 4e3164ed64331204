"""Running the program in Spark's tasks, and bringing its errors back to the driver."""

import json
import os
import re
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import Any

import pyarrow as pa
from pyspark import TaskContext
from pyspark.sql import SparkSession

from .._errors import CommandError
from ._connect import is_connect

Batches = Iterable[pa.RecordBatch]
_DESCRIPTION = "spark.job.description"
_BATCH_BYTES, _BATCH_ROWS = 4 << 20, 10_000


class TaskError(Exception):
    """A `CommandError` as one line of JSON, because only the text of an exception reaches the driver."""


@contextmanager
def task_folder() -> Iterator[Path]:
    """On an executor: provide a temporary folder on Spark's local disks, and wrap errors for `spark_job`."""
    disks = [disk for disk in os.environ.get("SPARK_LOCAL_DIRS", "").split(",") if os.path.isdir(disk)]
    disk = disks[task_context().taskAttemptId() % len(disks)] if disks else None
    try:
        with tempfile.TemporaryDirectory(prefix="quorum-", dir=disk) as folder:
            yield Path(folder).resolve()
    except CommandError as error:
        raise TaskError(json.dumps({"message": str(error), "code": error.code})) from None


def task_context() -> TaskContext:
    context = TaskContext.get()
    assert context is not None, "called outside a Spark task"
    return context


def arrow_batches(rows: Iterable[dict[str, Any]], schema: pa.Schema) -> Iterator[pa.RecordBatch]:
    """Collect rows with binary values into batches of bounded size."""
    batch, size = [], 0
    for row in rows:
        batch.append(row)
        size += _binary_size(row)
        if size >= _BATCH_BYTES or len(batch) == _BATCH_ROWS:
            yield pa.RecordBatch.from_pylist(batch, schema)
            batch, size = [], 0
    if batch:
        yield pa.RecordBatch.from_pylist(batch, schema)


def _binary_size(value: object) -> int:
    if isinstance(value, dict):
        return sum(map(_binary_size, value.values()))
    return len(value) if isinstance(value, bytes) else 0


@contextmanager
def spark_job(session: SparkSession, description: str) -> Iterator[None]:
    """On the driver: describe the jobs of the block in Spark's UI, and raise a task's `CommandError` as such."""
    try:
        with nullcontext() if is_connect(session) else _described(session.sparkContext, description):
            yield
    except Exception as error:
        if line := re.search(r'TaskError: (\{"message".*\})', str(error)):
            raise CommandError(**json.loads(line[1])) from None
        raise


@contextmanager
def _described(context: Any, description: str) -> Iterator[None]:
    previous = context.getLocalProperty(_DESCRIPTION)
    context.setLocalProperty(_DESCRIPTION, description)
    try:
        yield
    finally:
        context.setLocalProperty(_DESCRIPTION, previous)


def active_session(session: SparkSession | None = None) -> SparkSession:
    """Return `session` or the active one, provided that it has a SparkContext."""
    session = session or SparkSession.active()
    if is_connect(session):
        raise TypeError(
            "only measure and clean work through Spark Connect; use spark-submit, a session with "
            "spark.api.mode=classic, or on Databricks the dedicated access mode"
        )
    return session
