"""Finding recordings, dividing them into shards, and bringing each to the task that cuts it."""

import itertools
import math
import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pyarrow as pa
from pyspark import StorageLevel
from pyspark.errors import AnalysisException
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql import functions as F

from .._command import expand
from .._errors import CommandError
from .._types import StrPath
from ._storage import FileColumns

_SHARD_BYTES = 128 << 20
_PIECE_BYTES = 4 << 20
#: Starting the program costs about as much as cutting this many bytes.
_STARTING_COST = 16 << 10


def list_files(session: SparkSession, paths: StrPath | Iterable[StrPath], pattern: str | None) -> DataFrame:
    """Return the paths of the files that match. Their content is not read."""
    names = [expand(path) for path in ([paths] if isinstance(paths, str | os.PathLike) else paths)]
    if not names:
        raise CommandError("there are no recordings; the list of paths is empty", "empty")
    reader = session.read.format("binaryFile").options(recursiveFileLookup=True, pathGlobFilter=pattern or "*")
    try:
        return reader.load(names).select("path")
    except AnalysisException as error:
        if "[PATH_NOT_FOUND]" not in str(error):
            raise
        path = (error.getMessageParameters() or {})["path"].removeprefix("file:")
        raise CommandError(f"{path}: there is no such file or folder; check the path", "not_found") from None


@contextmanager
def sharded_recordings(paths: DataFrame, shards: int | None) -> Iterator[DataFrame]:
    """Provide the recordings in the order of their paths, in partitions of about equal size, for `local_files`."""
    session = paths.sparkSession
    files = FileColumns(session)
    cores = session.sparkContext.defaultParallelism
    path = F.when(F.col("path") != "", F.col("path")).otherwise(F.raise_error(F.lit("a recording's path is missing")))
    urls = paths.toDF("path").select(files.resolve(path).alias("url")).distinct()
    ordered = urls.repartitionByRange(cores, "url").sortWithinPartitions("url")
    sizes = ordered.select("url", files.size(F.col("url"))).rdd.map(tuple).persist(StorageLevel.DISK_ONLY)
    try:
        totals = sizes.mapPartitions(lambda rows: [sum(size + _STARTING_COST for _, size in rows)]).collect()
        *starts, total = itertools.accumulate(totals, initial=0)
        if not total:
            raise CommandError("there are no recordings; check the paths and the pattern", "empty")
        count = shards or max(cores, math.ceil(total / _SHARD_BYTES))

        def with_shard(partition: int, rows: Iterable[Any]) -> Iterator[tuple[int, Any]]:
            start = starts[partition]
            for url, size in rows:
                cost = size + _STARTING_COST
                yield (start + cost // 2) * count // total, (url, size)
                start += cost

        rows = sizes.mapPartitionsWithIndex(with_shard).partitionBy(count, int).values()
        yield _with_content(session.createDataFrame(rows, "url string, size long").sortWithinPartitions("url"), files)
    finally:
        sizes.unpersist()


def _with_content(recordings: DataFrame, files: FileColumns) -> DataFrame:
    """Return a row for each piece of a remote recording, and one row without content for any other."""
    url, size, offset = F.col("url"), F.col("size"), F.col("offset")
    offsets = F.when(~url.startswith("file:") & (size > 0), F.sequence(F.lit(0), size - 1, F.lit(_PIECE_BYTES)))
    content = F.when(offset.isNotNull(), files.read(url, offset, F.least(size - offset, F.lit(_PIECE_BYTES))))
    return recordings.withColumn("offset", F.explode_outer(offsets)).select(url, size, content.alias("content"))


def local_files(batches: Iterable[pa.RecordBatch], folder: Path) -> Iterator[tuple[str, Path]]:
    """In a task: yield each recording's name and a local path to it. A copy lasts until the next one is asked for."""
    rows = (row for batch in batches for row in zip(*batch.columns, strict=True))
    for (url, size), pieces in itertools.groupby(rows, lambda row: (row[0].as_py(), row[1].as_py())):
        if url.startswith("file:"):
            yield url.removeprefix("file:"), Path(url.removeprefix("file:"))
            continue
        copy = folder / f"recording{Path(url).suffix[:16]}"
        if size >= 0:
            with open(copy, "wb") as file:
                file.writelines(content.as_buffer() for _, _, content in pieces if content.is_valid)
        yield url, copy
        copy.unlink(missing_ok=True)
