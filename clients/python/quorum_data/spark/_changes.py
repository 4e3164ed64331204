"""The rows that a cleaning job drops or moves, as a frame that outlives the job."""

import functools
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import pyarrow as pa
import pyarrow.csv
from pyspark.sql import DataFrame
from pyspark.sql import functions as F

from ._exchange import Exchange
from ._records import headers
from ._split import POSITION, Part, Split

_CHANNEL = "changes"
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

    def __init__(self, exchange: Exchange, inputs: Collection[Split]) -> None:
        parse = functools.partial(_parse, [part for source in inputs for part in source.parts])
        self._frame = exchange.result(_CHANNEL, parse, _SCHEMA)
        self._rows = {source.name: exchange.rows(source) for source in inputs}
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
        return self._rows[source.name].join(changes, POSITION, "left").withColumn("to", to)


def _parse(parts: Sequence[Part], records: Path) -> Iterator[pa.RecordBatch]:
    for batch in _read_csv(records):
        own = [parts[number] for number in batch["part"].to_pylist()]
        positions = [part.position(row) for part, row in zip(own, batch["row"].to_pylist(), strict=True)]
        details = [batch[name] for name in DETAILS]
        yield pa.record_batch([[part.split for part in own], positions, *details], schema=_SCHEMA)


def _read_csv(records: Path) -> Iterator[pa.RecordBatch]:
    options = pyarrow.csv.ConvertOptions(column_types=_CSV, strings_can_be_null=True, null_values=[""])
    with open(records, "rb") as file:
        for header, _, end in headers(records):
            if header["channel"] != _CHANNEL:
                continue
            file.seek(end - header["bytes"])
            content = pa.BufferReader(file.read(header["bytes"]))
            yield from (batch for batch in pyarrow.csv.open_csv(content, convert_options=options) if batch.num_rows)
