"""`generate`: random tables of any size, one part per task."""

import math
from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, Any, Literal

import pyarrow as pa
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql.pandas.types import from_arrow_schema, to_arrow_schema

from .._command import Command, expand
from .._errors import CommandError
from .._generate import TRUTH, GeneratedData, Rows, Schema, add_schema, columns, resolve
from .._inputs import Inputs
from .._types import Data, StrPath
from ._storage import Location
from ._tasks import active_session, spark_job, task_context, task_folder

if TYPE_CHECKING:
    from pyspark import Broadcast

_TYPES = {
    "integer": pa.int64(),
    "float": pa.float64(),
    "boolean": pa.bool_(),
    "date": pa.date32(),
    "timestamp": pa.timestamp("us"),
    "string": pa.string(),
}
#: Spark's name for each format, and the options that make it write what other readers expect.
_FORMATS: dict[str, tuple[str, dict[str, Any]]] = {
    "parquet": ("parquet", {"compression": "zstd"}),
    "jsonl": ("json", {"ignoreNullFields": False}),
    "csv": (
        "csv",
        {"header": True, "escape": '"', "multiLine": True}
        | {"ignoreLeadingWhiteSpace": False, "ignoreTrailingWhiteSpace": False},
    ),
}
_PART_ROWS, _MAX_PARTS = 1_000_000, 99_999
#: The program learns from no more rows than this.
_SAMPLE_ROWS = 100_000


def generate(
    schema: Schema | None = None,
    out: StrPath | None = None,
    *,
    like: Data[Any] | DataFrame | Mapping[str, DataFrame] | None = None,
    rows: Rows | None = None,
    seed: int | None = None,
    vocabulary: StrPath | None = None,
    duplicates: float | None = None,
    near_duplicates: float | None = None,
    leaks: float | None = None,
    near_leaks: float | None = None,
    group_leaks: float | None = None,
    format: Literal["parquet", "csv", "jsonl"] = "parquet",
    parts: int | None = None,
    spark: SparkSession | None = None,
) -> GeneratedData[DataFrame]:
    """Generate random tables on the executors. The rows are those of `quorum_data.generate`, in any number of parts.

    The arguments that are not listed here are those of `quorum_data.generate`. Their paths are on the driver.

    Args:
        out: A new folder in any of Spark's file systems. It gets a subfolder per split, and the truth in `.truth`.
        like: Also a Spark data frame or a dict of them, of which the driver reads a sample.
        parts: The number of partitions of each split. The default is one per million rows, and at least one per core.
        spark: The session. The default is the active one.

    Returns:
        The splits and the truth as data frames. Without `out`, Spark generates their rows whenever it needs them.

    Raises:
        CommandError: The schema is invalid, or `out` exists.

    Example:
        >>> data = quorum_data.spark.generate("texts.yaml", "s3a://lake/texts", rows=10**9, leaks=0.01)
        >>> data.truth.groupBy("kind").count().show()
    """
    if format not in _FORMATS:
        raise ValueError(f"format is {format!r}; use 'parquet', 'csv' or 'jsonl'")
    if parts is not None and not 1 <= parts <= _MAX_PARTS:
        raise ValueError(f"parts is {parts}; use 1 to {_MAX_PARTS}")
    session = active_session(spark)
    folder = None if out is None else Location(session, expand(out))
    if folder is not None and folder.exists():
        raise CommandError(f"{folder}: it exists already; choose a new folder", "occupied")

    inputs, sizes = _sample(like)
    rates = dict(duplicates=duplicates, near_duplicates=near_duplicates)
    rates |= dict(leaks=leaks, near_leaks=near_leaks, group_leaks=group_leaks)
    resolved = resolve(schema, inputs, sizes if rows is None else rows, vocabulary, seed=seed, **rates)
    counts = {split["name"]: split["rows"] for split in resolved["splits"]}
    if resolved["has_truth"]:
        counts[TRUTH] = sum(counts.values())
    shared = session.sparkContext.broadcast(resolved["schema"])
    frames = {}
    for table, count in counts.items():
        default = max(session.sparkContext.defaultParallelism, math.ceil(count / _PART_ROWS))
        partitions = min(parts or default, count, _MAX_PARTS)
        frames[table] = _frame(session, shared, table, columns(resolved, table), partitions)
    if folder is not None:
        frames = _write(session, frames, folder, format, resolved["schema"])
    truth = frames.pop(TRUTH, None)
    return GeneratedData(frames, truth, resolved["schema"])


def _sample(like: Any) -> tuple[Inputs | None, Rows | None]:
    """Return what the program can infer a schema from. For Spark's frames, also return their numbers of rows."""
    frames = like if isinstance(like, Mapping) else {"data": like}
    if not frames or not all(isinstance(frame, DataFrame) for frame in frames.values()):
        return None if like is None else Inputs(like), None
    sizes = {name: frame.count() for name, frame in frames.items()}
    fraction = min(1.0, _SAMPLE_ROWS / max(1, sum(sizes.values())))
    samples = {name: _collect(frame.sample(fraction, seed=0)) for name, frame in frames.items()}
    return (Inputs(samples), sizes) if isinstance(like, Mapping) else (Inputs(samples["data"]), sizes["data"])


def _collect(frame: Any) -> pa.Table:
    if hasattr(DataFrame, "toArrow"):
        return frame.toArrow()
    # PySpark 3 has no public way.
    batches = frame._collect_as_arrow()
    return pa.Table.from_batches(batches) if batches else to_arrow_schema(frame.schema).empty_table()


def _frame(
    session: SparkSession, schema: "Broadcast[str]", table: str, types: Mapping[str, str], parts: int
) -> DataFrame:
    fields = pa.schema({name: _TYPES[kind] for name, kind in types.items()})

    def generate_parts(batches: Iterable[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
        for batch in batches:
            for part in batch["id"].to_pylist():
                yield from _part(schema.value, table, part, parts, fields)

    numbers = session.range(parts, numPartitions=parts)
    return numbers.mapInArrow(generate_parts, from_arrow_schema(fields, prefer_timestamp_ntz=True))


def _part(schema: str, table: str, part: int, parts: int, fields: pa.Schema) -> Iterator[pa.RecordBatch]:
    with task_folder() as folder, Command("generate", folder) as command:
        add_schema(command, schema)
        command.add_options(out=folder, format="arrow", only=table, parts=parts, part=part)
        command.add_options(threads=task_context().cpus())
        command.add_flags(json=True)
        (file,) = command.run()["files"]
        with pa.OSFile(str(folder / file["path"])) as stream:
            for batch in pa.ipc.open_stream(stream):
                yield batch.cast(fields)


def _write(
    session: SparkSession, frames: Mapping[str, DataFrame], folder: Location, format: str, schema: str
) -> dict[str, DataFrame]:
    """Write the frames, and return frames that read their files."""
    name, options = _FORMATS[format]
    truth = folder / f".{TRUTH}"
    written = {}
    try:
        for table, frame in frames.items():
            url = (truth if table == TRUTH else folder / table).url
            with spark_job(session, f"quorum generate: {table}"):
                frame.write.save(url, name, **options)
            written[table] = session.read.load(url, name, frame.schema, **options)
        (truth / "_schema.yaml").write_text(schema)
    except BaseException:
        folder.delete()
        raise
    return written
