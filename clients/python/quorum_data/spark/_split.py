"""A data frame as the parts of a job."""

import bisect
import itertools
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote

import pyarrow as pa
from pyspark.sql import Column, DataFrame
from pyspark.sql import functions as F
from pyspark.sql.types import VariantType

from .._errors import CommandError
from .._frames.arrow import write_stream
from ._frames import has_stable_order, origin_columns, pinned, sort_order

FILE, ROW = "__quorum_file", "__quorum_row"
#: A row's partition in the upper bits and its index there in the lower ones, as in `monotonically_increasing_id`.
POSITION = "position"
INDEX_BITS = 33
_LISTED_FILES = 3


@dataclass(frozen=True)
class Parts:
    """What a task needs to know of a split. Each partition that has rows is a part."""

    split: str
    columns: list[str]
    has_file_urls: bool
    first: int
    partitions: list[int]

    @property
    def numbers(self) -> range:
        return range(self.first, self.first + len(self.partitions))

    def write(self, batches: Iterable[pa.RecordBatch], stem: Path) -> tuple[int, str] | None:
        """Write a partition of `Split.rows` for the program. Return its part's number and its path, if it has rows."""
        filled = (batch for batch in batches if batch.num_rows)
        head = next(filled, None)
        if head is None:
            return None
        # When Spark computes a lost partition again as part of a later stage, the task context has another number.
        number = self.first + bisect.bisect_left(self.partitions, head[POSITION][0].as_py() >> INDEX_BITS)
        tables = map(self._table, itertools.chain([head], filled))
        return number, write_stream(tables, self._table(head).schema, stem)

    def describe(self, number: int, path: str) -> str:
        """Say which rows a part has, for an error message. `path` is from `write`."""
        description = f"partition {self.partitions[number - self.first]} of {self.split}"
        if FILE not in self.columns or ROW not in self.columns:
            return description
        with pa.memory_map(path) as file:
            table = pa.ipc.open_stream(file).read_all()
            origins = pa.table({"file": table[FILE].cast(pa.large_string()), "row": table[ROW]})
            files = origins.group_by("file").aggregate([("row", "min"), ("row", "max")]).sort_by("file").to_pylist()
        ranges = ["{file}, rows {row_min} to {row_max}".format(**each) for each in files[:_LISTED_FILES]]
        others = [f"{len(files) - len(ranges):,} more"] if len(files) > len(ranges) else []
        return f"{description}: {'; '.join(ranges + others)}"

    def _table(self, batch: pa.RecordBatch) -> pa.Table:
        columns = dict(zip(self.columns, batch.drop_columns(POSITION).columns, strict=True))
        for name, values in columns.items():
            # Spark labels instants with the session's time zone.
            if pa.types.is_timestamp(values.type) and values.type.tz:
                columns[name] = values.cast(pa.timestamp(values.type.unit, "UTC"))
        if self.has_file_urls:
            files = columns[FILE].dictionary_encode()
            names = pa.array(map(_file_name, files.dictionary.to_pylist()), pa.string())
            columns[FILE] = pa.DictionaryArray.from_arrays(files.indices, names)
        return pa.table(columns)


class Split:
    """A frame whose rows have fixed positions.

    Attributes:
        rows: The frame's columns, named by their index because `mapInArrow` rejects some names, then the file and the
            row if they are known, and `POSITION`.
    """

    def __init__(self, name: str, frame: DataFrame, first_part: int) -> None:
        self.name = name
        self.columns: list[str] = frame.columns
        origin = None if FILE in self.columns or ROW in self.columns else origin_columns(frame)
        columns = [*self.columns, FILE, ROW] if origin else self.columns
        self._ids = {name: f"c{index}" for index, name in enumerate(columns)}

        rows = pinned((frame.select("*", *origin) if origin else frame).toDF(*self._ids.values()))
        if not has_stable_order(rows):
            rows = rows.sortWithinPartitions(*self._stable_order(frame))
        self.rows = pinned(rows.withColumn(POSITION, F.monotonically_increasing_id()))

        sizes = self.rows.groupBy(F.shiftright(POSITION, INDEX_BITS)).count().collect()
        if not sizes:
            raise CommandError(f"{name}: the table has no rows", "empty")
        self.size: int = sum(size for _, size in sizes)
        self.parts = Parts(name, columns, origin is not None, first_part, sorted(partition for partition, _ in sizes))

    def measured(self) -> DataFrame:
        """Return `rows` in types that the program reads."""
        variants = [field.name for field in self.rows.schema if isinstance(field.dataType, VariantType)]
        return self.rows.withColumns({name: F.to_json(name) for name in variants}) if variants else self.rows

    def restored(self) -> list[Column]:
        """Return the columns of `rows` that the frame had, under their own names."""
        return [F.col(self._ids[name]).alias(name) for name in self.columns]

    def _stable_order(self, frame: DataFrame) -> Iterator[Column]:
        if FILE in self._ids and ROW in self._ids:
            yield from (F.col(self._ids[FILE]), F.col(self._ids[ROW]))
            return
        for name, ascends, has_nulls_first in itertools.takewhile(lambda key: key[0] in self._ids, sort_order(frame)):
            column = F.col(self._ids[name])
            yield column.isNull() != has_nulls_first
            yield column.asc() if ascends else column.desc()
        yield F.xxhash64(F.to_json(F.struct(*self._ids.values())))


def check_frame(name: str, frame: object) -> None:
    if not isinstance(frame, DataFrame):
        raise TypeError(f"{name} must be a Spark data frame, not {type(frame).__name__}; use spark.read for files")
    if frame.isStreaming:
        raise TypeError(f"{name} is a streaming data frame; pass a batch of it")
    if not frame.columns:
        raise CommandError(f"{name}: the table has no columns", "empty")
    column, count = Counter(frame.columns).most_common(1)[0]
    if count > 1:
        raise CommandError(f"{name}: {count} columns are named '{column}'; rename them", "duplicate_column")


def _file_name(url: str) -> str:
    return unquote(url.removeprefix("file:").removeprefix("//") if url.startswith("file:") else url)
