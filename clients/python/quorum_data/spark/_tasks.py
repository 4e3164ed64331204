"""Running the program in Spark's tasks, and bringing its errors back to the driver."""

import json
import os
import re
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from pyspark import TaskContext
from pyspark.sql import SparkSession

from .._errors import CommandError

_DESCRIPTION = "spark.job.description"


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


@contextmanager
def spark_job(session: SparkSession, description: str) -> Iterator[None]:
    """On the driver: describe the jobs of the block in Spark's UI, and raise a task's `CommandError` as such."""
    context = session.sparkContext
    previous = context.getLocalProperty(_DESCRIPTION)
    context.setLocalProperty(_DESCRIPTION, description)
    try:
        yield
    except Exception as error:
        if line := re.search(r'TaskError: (\{"message".*\})', str(error)):
            raise CommandError(**json.loads(line[1])) from None
        raise
    finally:
        context.setLocalProperty(_DESCRIPTION, previous)


def active_session(session: SparkSession | None = None) -> SparkSession:
    """Return `session` or the active one, provided that it has a SparkContext."""
    session = session or SparkSession.active()
    if type(session).__module__.startswith("pyspark.sql.connect"):
        raise TypeError("Spark Connect is not supported; use spark-submit, or a session with spark.api.mode=classic")
    return session
