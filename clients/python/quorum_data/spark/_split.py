"""A data frame as the parts of a job."""

import bisect
import itertools
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import unquote

import numpy
import pyarrow as pa
from pyspark.sql import Column, DataFrame
from pyspark.sql import functions as F

from .._errors import CommandError
from .._frames.arrow import write_stream
from . import _connect
from ._frames import file_bytes, has_stable_order, origin_columns, pinned, sort_order

FILE, ROW = "__quorum_file", "__quorum_row"
#: A row's partition in the upper bits and its index there in the lower ones, as in `monotonically_increasing_id`.
POSITION = "position"
INDEX_BITS = 33
_LISTED_FILES = 3
#: Every part costs a process in every pass, so consecutive partitions are merged up to this size.
_PART_BYTES = 32 << 20


class Size(NamedTuple):
    rows: int
    bytes: int


class Part(NamedTuple):
    """Consecutive partitions that have rows, with the row at which each starts. Numbers run through all splits."""

    number: int
    split: str
    partitions: list[int]
    starts: list[int]

    def position(self, row: int) -> int:
        index = bisect.bisect_right(self.starts, row) - 1
        return (self.partitions[index] << INDEX_BITS) + row - self.starts[index]

    def describe(self, path: Path) -> str:
        """Say which rows the part has in its file, for an error message."""
        first, last = self.partitions[0], self.partitions[-1]
        description = (f"partition {first}" if first == last else f"partitions {first} to {last}") + f" of {self.split}"
        with pa.memory_map(str(path)) as file:
            table = pa.ipc.open_stream(file).read_all()
            if not {FILE, ROW} <= set(table.column_names):
                return description
            origins = pa.table({"file": table[FILE].cast(pa.large_string()), "row": table[ROW]})
            files = origins.group_by("file").aggregate([("row", "min"), ("row", "max")]).sort_by("file").to_pylist()
        ranges = ["{file}, rows {row_min} to {row_max}".format(**each) for each in files[:_LISTED_FILES]]
        others = [f"{len(files) - len(ranges):,} more"] if len(files) > len(ranges) else []
        return f"{description}: {'; '.join(ranges + others)}"


class PartFile(NamedTuple):
    path: Path
    partition: int
    size: Size


@dataclass(frozen=True)
class PartWriter:
    """Writes the partitions of `Split.measured` as the program reads them."""

    columns: list[str]
    has_file_urls: bool

    def write(self, batches: Iterable[pa.RecordBatch], stem: Path) -> PartFile | None:
        """Write nothing if there are no rows."""
        filled = (batch for batch in batches if batch.num_rows)
        head = next(filled, None)
        if head is None:
            return None
        sizes = []

        def tables() -> Iterator[pa.Table]:
            for batch in itertools.chain([head], filled):
                sizes.append(batch.num_rows)
                yield self._table(batch)

        path = Path(write_stream(tables(), self._table(head).schema, stem))
        # When Spark computes a lost partition again as part of a later stage, the task context has another number.
        return PartFile(path, head[POSITION][0].as_py() >> INDEX_BITS, Size(sum(sizes), path.stat().st_size))

    def _table(self, batch: pa.RecordBatch) -> pa.Table:
        columns = dict(zip(self.columns, batch.columns[:-1], strict=True))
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
    """A frame whose rows have positions. These are fixed, except through Spark Connect.

    Attributes:
        rows: The frame's columns, named by their index because `mapInArrow` rejects some names, then the file and the
            row if they are known, and `POSITION`.
    """

    def __init__(self, name: str, frame: DataFrame) -> None:
        self.name = name
        self.columns: list[str] = frame.columns
        self.size = self.bytes = 0
        self.has_small_files = False
        self.parts: list[Part] = []
        find_origin = _connect.origin_columns if _connect.is_connect(frame) else origin_columns
        origin = None if FILE in self.columns or ROW in self.columns else find_origin(frame)
        columns = [*self.columns, FILE, ROW] if origin else self.columns
        self._ids = {name: f"c{index}" for index, name in enumerate(columns)}
        self.writer = PartWriter(columns, origin is not None)

        rows = (frame.select("*", *origin) if origin else frame).toDF(*self._ids.values())
        if _connect.is_connect(frame):
            self.rows = rows.withColumn(POSITION, F.monotonically_increasing_id())
            return
        self.has_small_files = 0 < (file_bytes(frame) or 0) <= _PART_BYTES
        rows = pinned(rows)
        if not has_stable_order(rows):
            rows = rows.sortWithinPartitions(*self._stable_order(frame))
        self.rows = pinned(rows.withColumn(POSITION, F.monotonically_increasing_id()))

    def divide(self, sizes: Mapping[int, Size]) -> None:
        """Set `size`, `bytes` and `parts` from the partitions that have rows."""
        if not sizes:
            raise CommandError(f"{self.name}: the table has no rows", "empty")
        self.size, self.bytes = (sum(values) for values in zip(*sizes.values(), strict=True))
        # Merging moves all rows once, which pays only if the partitions are small on the whole.
        limit = _PART_BYTES if self.bytes <= max(1, len(sizes) / 4) * _PART_BYTES else 0
        held = Size(0, 0)
        for partition, size in sorted(sizes.items()):
            if not self.parts or held.bytes + size.bytes > limit:
                self.parts.append(Part(len(self.parts), self.name, [], []))
                held = Size(0, 0)
            self.parts[-1].partitions.append(partition)
            self.parts[-1].starts.append(held.rows)
            held = Size(held.rows + size.rows, held.bytes + size.bytes)

    def measured(self) -> DataFrame:
        """Return `rows` in types that the program reads."""
        texts = {name: F.to_json(name) for name in variant_columns(self.rows)}
        return self.rows.withColumns(texts) if texts else self.rows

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


def number_parts(splits: Iterable[Split]) -> None:
    """Number the parts through the splits of one dataset."""
    numbers = itertools.count()
    for split in splits:
        split.parts = [part._replace(number=next(numbers)) for part in split.parts]


def by_partition(batches: Iterable[pa.RecordBatch]) -> Iterator[Iterator[pa.RecordBatch]]:
    """Separate the partitions of `Split.measured` again, after they have been coalesced."""

    def slices() -> Iterator[tuple[int, pa.RecordBatch]]:
        for batch in batches:
            partitions = batch[POSITION].to_numpy() >> INDEX_BITS
            starts = numpy.flatnonzero(numpy.diff(partitions, prepend=-1)).tolist()
            for start, end in itertools.pairwise([*starts, len(batch)]):
                yield partitions[start], batch.slice(start, end - start)

    for _, group in itertools.groupby(slices(), key=lambda each: each[0]):
        yield (batch for _, batch in group)


def variant_columns(frame: DataFrame) -> list[str]:
    return [name for name, kind in frame.dtypes if kind == "variant"]


def check_frame(name: str, frame: Any) -> None:
    # In PySpark 3, the frames of Spark Connect have a class of their own.
    if not (isinstance(frame, DataFrame) or _connect.is_connect(frame) and hasattr(type(frame), "mapInArrow")):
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
