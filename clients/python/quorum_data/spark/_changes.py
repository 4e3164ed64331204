"""The rows that a cleaning job drops or moves, as a frame that outlives the job."""

import functools
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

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

_CSV = pa.schema({"part": pa.int64(), "row": pa.int64(), "to": pa.string(), "reason": pa.string()})
_SCHEMA = pa.schema({"split": pa.string(), POSITION: pa.int64(), "to": pa.string(), "reason": pa.string()})
#: Up to this many changes are sent to every executor, so that the rows need no shuffle.
_MAX_BROADCAST_ROWS = 500_000


@dataclass(frozen=True)
class Changes:
    """The listed rows, and their number by split, destination and whether they have a reason."""

    stored: StoredFrame
    counts: Counter[tuple[str, str | None, bool]]

    @classmethod
    def of(cls, job: Job, session: SparkSession, splits: Iterable[Split]) -> "Changes":
        parse = functools.partial(_parse, [split.parts for split in splits])
        schema = from_arrow_schema(_SCHEMA)
        frames = [records.mapInArrow(parse, schema) for records in job.records(["changes"])]
        stored = StoredFrame(union(frames) if frames else session.createDataFrame([], schema))
        routes = stored.frame.groupBy("split", "to", F.col("reason").isNotNull()).count().collect()
        return cls(stored, Counter({(split, to, has_reason): count for split, to, has_reason, count in routes}))

    def listed(self, split: Split) -> int:
        return sum(count for (name, _, _), count in self.counts.items() if name == split.name)

    def routes(self, split: Split) -> Counter[str | None]:
        """Return the number of rows of an input that end up in each split, and under None those that are dropped."""
        routes: Counter[str | None] = Counter({split.name: split.size - self.listed(split)})
        for (name, to, _), count in self.counts.items():
            routes[to] += count if name == split.name else 0
        return +routes

    def joined(self, split: Split) -> DataFrame:
        """Return `split.rows` with the columns `to`, which is null for a dropped row, and `reason`."""
        changes = self.stored.frame.where(F.col("split") == split.name)
        if self.listed(split) <= _MAX_BROADCAST_ROWS:
            changes = changes.hint("broadcast")
        to = F.when(F.col("split").isNull(), F.lit(split.name)).otherwise(F.col("to"))
        return split.rows.join(changes, POSITION, "left").withColumn("to", to)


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
                yield pa.record_batch([names, positions, batch["to"], batch["reason"]], schema=_SCHEMA)


def _read_csv(records: Path) -> Iterator[pa.RecordBatch]:
    options = pyarrow.csv.ConvertOptions(column_types=_CSV, strings_can_be_null=True, null_values=[""])
    with open(records, "rb") as file:
        for header, _, end in headers(records):
            file.seek(end - header["bytes"])
            content = pa.BufferReader(file.read(header["bytes"]))
            yield from (batch for batch in pyarrow.csv.open_csv(content, convert_options=options) if batch.num_rows)
