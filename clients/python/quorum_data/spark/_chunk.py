"""`chunk`: cut recordings where they lie."""

import dataclasses
import json
import warnings
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Literal

import pyarrow as pa
from pyspark import AccumulatorParam
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql.pandas.types import from_arrow_schema

from .._command import expand
from .._errors import CommandError, QuorumWarning
from .._types import StrPath
from ._cutting import Problem, ShardCutter
from ._recordings import list_files, sharded_recordings
from ._shards import FORMATS, ShardFormat
from ._storage import Location
from ._tasks import active_session, arrow_batches, spark_job, task_context, task_folder

_PROBLEMS = "problems.jsonl"


@dataclass(frozen=True)
class ChunkResult:
    """What `chunk` wrote.

    Attributes:
        out: The folder. The shards are in its subfolder `data`.
        recordings: The number of recordings that were cut.
        chunks: The number of chunks.
        seconds: The total duration of those recordings.
        skipped: The recordings that could not be cut.
        warnings: Problems of recordings that were cut nevertheless.
    """

    out: str
    recordings: int
    chunks: int
    seconds: float
    skipped: list[Problem] = field(repr=False)
    warnings: list[Problem] = field(repr=False)


def chunk(
    paths: StrPath | Iterable[StrPath] | DataFrame,
    out: StrPath,
    *,
    column: str = "path",
    pattern: str | None = None,
    layout: Literal["parquet", "webdataset"] = "parquet",
    shards: int | None = None,
    on_error: Literal["raise", "skip"] = "raise",
    min: float | None = None,
    max: float | None = None,
    pause: float | None = None,
    format: Literal["flac", "wav"] = "flac",
    rate: int | None = None,
    bits: Literal[16, 24] | None = None,
    channels: Literal["mix", "split"] | int = "mix",
    stream: int | None = None,
    drop_silence: float | None = None,
    detector: Literal["energy", "silero"] | None = None,
    language: str | None = None,
    spark: SparkSession | None = None,
) -> ChunkResult:
    """Cut recordings into chunks at pauses, and write the chunks with their records as shards.

    The arguments that are not listed here are those of `quorum_data.chunk`.

    Args:
        paths: Files, folders or glob patterns in any of Spark's file systems, or a data frame with a path per row.
        out: A new folder.
        column: The data frame's column with the paths.
        pattern: Take only the files whose names match, such as `"*.{wav,mp3}"`. It does not apply to a data frame.
        layout: Parquet files for `datasets`, or tar archives for `webdataset`.
        shards: The number of tasks, each of which writes one shard. The default is one per 128 MB of recordings.
        on_error: Whether a recording that cannot be cut fails the job, or is listed in the result.
        spark: The session. The default is the data frame's, or the active one.

    Raises:
        CommandError: A recording cannot be cut, or `out` exists.

    Warns:
        QuorumWarning: Recordings were skipped or are damaged.

    Example:
        >>> result = quorum_data.spark.chunk("s3a://talks/2025", "s3a://chunks/2025", max=20, on_error="skip")
        >>> spark.read.parquet(f"{result.out}/data").where("snr_db > 20").count()
    """
    if layout not in FORMATS:
        raise ValueError(f"layout is {layout!r}; use 'parquet' or 'webdataset'")
    if on_error not in ("raise", "skip"):
        raise ValueError(f"on_error is {on_error!r}; use 'raise' or 'skip'")
    if shards is not None and shards < 1:
        raise ValueError(f"shards is {shards}; use 1 or more")
    options: dict[str, object] = dict(min=min, max=max, pause=pause, drop_silence=drop_silence, detector=detector)
    options |= dict(format=format, rate=rate, bits=bits, channels=channels, stream=stream, language=language)

    session = active_session(spark or getattr(paths, "sparkSession", None))
    folder = Location(session, expand(out))
    if folder.exists():
        raise CommandError(f"{folder}: it exists already; choose a new folder", "output_exists")
    with spark_job(session, "quorum chunk"):
        files = paths.select(column) if isinstance(paths, DataFrame) else list_files(session, paths, pattern)
        with sharded_recordings(files, shards) as recordings:
            try:
                result = _summarize(_write(recordings, FORMATS[layout], folder, options, on_error == "skip"), folder)
            except BaseException:
                folder.delete()
                raise
    for problems, outcome in (result.skipped, "skipped recordings"), (result.warnings, "warnings about recordings"):
        if problems:
            first = f"{problems[0].source}: {problems[0].message}"
            message = f"{outcome}: {len(problems):,}, listed in {folder / _PROBLEMS}; the first is {first}"
            warnings.warn(message, QuorumWarning, stacklevel=2)
    return result


class _ByShard(AccumulatorParam):  # type: ignore[misc, type-arg, unused-ignore]
    """A task that runs twice replaces its entry, so it counts once."""

    def zero(self, value: dict[int, ShardCutter]) -> dict[int, ShardCutter]:
        return {}

    def addInPlace(self, value1: dict[int, ShardCutter], value2: dict[int, ShardCutter]) -> dict[int, ShardCutter]:
        value1.update(value2)
        return value1


def _write(
    recordings: DataFrame, layout: ShardFormat, out: Location, options: dict[str, object], skips_errors: bool
) -> list[ShardCutter]:
    finished = recordings.sparkSession.sparkContext.accumulator({}, _ByShard())

    def cut(batches: Iterable[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        cutter = ShardCutter(options, skips_errors)
        with task_folder() as folder:
            yield from arrow_batches(layout.rows(cutter.cut(batches, folder)), layout.schema)
        finished.add({task_context().partitionId(): cutter})

    layout.write(recordings.mapInArrow(cut, from_arrow_schema(layout.schema)), out)
    return [cutter for _, cutter in sorted(finished.value.items())]


def _summarize(shards: list[ShardCutter], out: Location) -> ChunkResult:
    problems = [problem for shard in shards for problem in shard.problems]
    (out / _PROBLEMS).write_text("".join(json.dumps(dataclasses.asdict(problem)) + "\n" for problem in problems))
    return ChunkResult(
        out=str(out),
        recordings=sum(shard.recordings for shard in shards),
        chunks=sum(shard.chunks for shard in shards),
        seconds=sum(shard.seconds for shard in shards),
        skipped=[problem for problem in problems if problem.code != "warning"],
        warnings=[problem for problem in problems if problem.code == "warning"],
    )
