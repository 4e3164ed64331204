"""The rows that a cleaning job drops or moves, as a frame that outlives the job."""

import functools
from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import pyarrow as pa
import pyarrow.csv
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql import functions as F
from pyspark.sql.pandas.types import from_arrow_schema

from ._frames import StoredFrame
from ._job import Job, union
from ._records import assemble, headers, pieces_in
from ._split import INDEX_BITS, POSITION, Parts, Split
from ._tasks import task_folder

DETAILS = ("split", "to", "reason")
_CSV = pa.schema({"part": pa.int64(), "row": pa.int64(), **dict.fromkeys(DETAILS, pa.string())})
_SCHEMA = pa.schema({"input": pa.string(), POSITION: pa.int64(), **dict.fromkeys(DETAILS, pa.string())})
#: Up to this many changes are sent to every executor, so that the rows need no shuffle.
_MAX_BROADCAST_ROWS = 500_000


class Route(NamedTuple):
    """Rows that go the same way. `input` is their frame, which has several splits if it has a split column."""

    input: str
    split: str
    to: str | None
    reason: str | None
    rows: int


class Changes:
    """The rows that the program lists. All others stay in their frame's split."""

    def __init__(self, job: Job, session: SparkSession, inputs: Collection[Split]) -> None:
        parse = functools.partial(_parse, [source.parts for source in inputs])
        schema = from_arrow_schema(_SCHEMA)
        frames = [records.mapInArrow(parse, schema) for records in job.records(["changes"])]
        # Spark unpersists it when no frame refers to it any more.
        self._frame = StoredFrame(union(frames) if frames else session.createDataFrame([], schema)).frame
        self.routes = [Route(*row) for row in self._frame.groupBy("input", *DETAILS).count().collect()]
        self._listed = {source.name: self.count(input=source.name) for source in inputs}
        for source in inputs:
            if staying := source.size - self._listed[source.name]:
                self.routes.append(Route(source.name, source.name, source.name, None, staying))

    def count(self, **fields: str | None) -> int:
        """Return the number of rows whose routes have these values."""
        return sum(route.rows for route in self.routes if fields.items() <= route._asdict().items())

    def joined(self, source: Split) -> DataFrame:
        """Return `source.rows` with the columns in `DETAILS`. `to` is null for a dropped row."""
        changes = self._frame.where(F.col("input") == source.name)
        if self._listed[source.name] <= _MAX_BROADCAST_ROWS:
            changes = changes.hint("broadcast")
        to = F.when(F.col("input").isNull(), F.lit(source.name)).otherwise(F.col("to"))
        return source.rows.join(changes, POSITION, "left").withColumn("to", to)


def _parse(splits: Sequence[Parts], batches: Iterable[pa.RecordBatch]) -> Iterator[pa.RecordBatch]:
    locations = {
        number: (parts.split, partition << INDEX_BITS)
        for parts in splits
        for number, partition in zip(parts.numbers, parts.partitions, strict=True)
    }
    with task_folder() as folder:
        for bucket in assemble(pieces_in(batches), folder).values():
            for batch in _read_csv(bucket.path):
                names, starts = zip(*(locations[part] for part in batch["part"].to_pylist()), strict=True)
                positions = [start + row for start, row in zip(starts, batch["row"].to_pylist(), strict=True)]
                yield pa.record_batch([names, positions, *batch.select(DETAILS).columns], schema=_SCHEMA)


def _read_csv(records: Path) -> Iterator[pa.RecordBatch]:
    options = pyarrow.csv.ConvertOptions(column_types=_CSV, strings_can_be_null=True, null_values=[""])
    with open(records, "rb") as file:
        for header, _, end in headers(records):
            file.seek(end - header["bytes"])
            content = pa.BufferReader(file.read(header["bytes"]))
            yield from (batch for batch in pyarrow.csv.open_csv(content, convert_options=options) if batch.num_rows)
