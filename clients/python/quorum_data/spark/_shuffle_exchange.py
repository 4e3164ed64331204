"""Parts and records on the executors' disks, moved by Spark's shuffle."""

import functools
import math
import tempfile
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import pyarrow as pa
from pyspark.sql import Column, DataFrame, SparkSession
from pyspark.sql import functions as F
from pyspark.sql.pandas.types import from_arrow_schema

from ._exchange import Exchange, Parser
from ._frames import StoredFrame
from ._records import SCHEMA, SUMMARY, Bucket, Piece, assemble, cut, pieces, pieces_in, record_pieces
from ._round import Round, map_file, map_part, merge, reduce_bucket
from ._split import Part, PartWriter, Size, Split, by_partition
from ._stored_output import StoredOutput
from ._tasks import Batches, arrow_batches, task_context, task_folder

if TYPE_CHECKING:
    from pyspark import Broadcast

_PIECES = from_arrow_schema(SCHEMA)
#: How many summaries a task or the driver merges.
_FAN_IN = 64


class ShuffleExchange(Exchange):
    """Spark computes again whatever is lost with an executor. `folder` is on the driver, for the rounds it runs."""

    def __init__(self, session: SparkSession, folder: Path) -> None:
        super().__init__(session, folder)
        self._parts: dict[Split, StoredFrame] = {}
        self._merged: dict[Split, StoredFrame] = {}
        #: For each round that the executors have run.
        self._outputs: dict[int, StoredOutput] = {}
        self._fetched: set[str] = set()
        self._plans: list[Broadcast[bytes]] = []

    def load(self, split: Split) -> dict[int, Size]:
        rows = split.measured()
        if split.has_small_files:
            # Starting a Python task takes longer than reading a small partition.
            rows = rows.coalesce(self.session.sparkContext.defaultParallelism)
        self._parts[split] = StoredFrame(rows.mapInArrow(functools.partial(_load, split.writer), _PIECES))
        counts = self._parts[split].frame.where(F.col("channel") == SUMMARY).collect()
        return {row["bucket"]: Size(row["size"], row["offset"]) for row in counts}

    def files(self, split: Split) -> dict[int, Path]:
        folder = Path(tempfile.mkdtemp(prefix="rows-", dir=self.folder.path))
        return _as_arrow(assemble((Piece(*row) for row in self._parts[split].frame.collect()), folder))

    def run(self, round: Round, plan: Path, splits: Sequence[Split]) -> Counter[str]:
        tasks = _Tasks(round.number, self.session.sparkContext.broadcast(plan.read_bytes()))
        self._plans.append(tasks.plan)
        output = StoredOutput(self._map(tasks, round, splits) if round.step == "map" else self._reduce(tasks, round))
        self._outputs[round.number] = output
        summaries, count = output.whole.frame.where(F.col("channel") == SUMMARY), round.tasks
        while count > _FAN_IN:
            count = math.ceil(count / _FAN_IN)
            grouped = summaries.withColumn("bucket", F.floor(F.col("bucket") / _FAN_IN).cast("int"))
            summaries = _by_bucket(grouped, count).mapInArrow(functools.partial(tasks.merge), _PIECES)
        collected = Bucket(self.folder.summaries(round.number) / "collected")
        for row in summaries.collect():
            collected.add(Piece(*row))
        output.sizes = collected.sizes
        return collected.sizes

    def fetch(self, channels: Collection[str]) -> None:
        missing = {channel for channel in channels if self.writers.get(channel) in self._outputs} - self._fetched
        if not missing:
            return
        self._fetched |= missing
        received = (Piece(*row) for row in _union(self._records(missing)).collect())
        for number, bucket in assemble(received, self.folder.path).items():
            bucket.path.rename(self.folder.bucket(number) / f"fetched-{len(self._fetched)}")

    def result(self, channel: str, parse: Parser, schema: pa.Schema) -> DataFrame:
        # Computing the frame again needs the plans. Spark frees both when nothing refers to them.
        self._plans.clear()
        (records,) = self._records([channel]) or [self.session.createDataFrame([], _PIECES)]
        return StoredFrame(records.mapInArrow(functools.partial(_parse, parse), from_arrow_schema(schema))).frame

    def rows(self, split: Split) -> DataFrame:
        return split.rows

    def close(self) -> None:
        for part in [*self._parts.values(), *self._merged.values()]:
            part.unpersist()
        self._release_rounds()

    def forget_records(self) -> None:
        super().forget_records()
        self._release_rounds()
        self._fetched.clear()

    def _release_rounds(self) -> None:
        while self._outputs:
            self._outputs.popitem()[1].unpersist()
        while self._plans:
            self._plans.pop().destroy()

    def _map(self, tasks: "_Tasks", round: Round, splits: Sequence[Split]) -> DataFrame:
        if not splits:
            numbers = self.session.range(round.tasks, numPartitions=round.tasks)
            return numbers.mapInArrow(functools.partial(tasks.map_files), _PIECES)
        return _union(
            self._by_part(split).mapInArrow(functools.partial(tasks.map, split.parts), _PIECES) for split in splits
        )

    def _by_part(self, split: Split) -> DataFrame:
        """Return the split's pieces, with those of each part in one partition."""
        if split not in self._merged and any(len(part.partitions) > 1 for part in split.parts):
            owners = {partition: index for index, part in enumerate(split.parts) for partition in part.partitions}
            # One text is much quicker to hand to the JVM than a list.
            table = F.split(F.lit(",".join(str(owners.get(each, 0)) for each in range(max(owners) + 1))), ",")
            owner = table[F.col("bucket")].cast("int")
            self._merged[split] = StoredFrame(_by_bucket(self._parts[split].frame, len(split.parts), owner))
        return self._merged.get(split, self._parts[split]).frame

    def _reduce(self, tasks: "_Tasks", round: Round) -> DataFrame:
        blank = {name: F.lit(value) for name, value in Piece("", 0)._asdict().items()} | {"bucket": F.col("id")}
        blank["content"] = F.lit("")
        columns = [blank[field.name].cast(field.dataType).alias(field.name) for field in _PIECES]
        every_bucket = self.session.range(round.tasks, numPartitions=1).select(*columns)
        received = _by_bucket(_union([every_bucket, *self._records(round.channels)]), round.tasks)
        return received.mapInArrow(functools.partial(tasks.reduce), _PIECES)

    def _records(self, channels: Collection[str]) -> list[DataFrame]:
        """Return the pieces in these channels, as a frame for each round that wrote any."""
        context, frames = self.session.sparkContext, []
        for round in sorted({self.writers[channel] for channel in channels if channel in self.writers}):
            if round in self._outputs:
                frames.append(self._outputs[round].select(channels))
            else:
                files = enumerate(self.folder.files(round))
                written = (piece for number, file in files for piece in record_pieces(file, round, number))
                rows = [tuple(piece) for piece in written if piece.channel in channels]
                frames.append(self.session.createDataFrame(context.parallelize(rows, 1), _PIECES))
        return frames


@dataclass(frozen=True)
class _Tasks:
    """What executors do in one round. Each step joins pieces to files, runs the program, and cuts up its output."""

    round: int
    plan: "Broadcast[bytes]"

    def map(self, parts: Sequence[Part], batches: Batches) -> Iterator[pa.RecordBatch]:
        with self._files(batches) as (received, plan, out):
            files = _as_arrow(received)
            for part in (part for part in parts if part.partitions[0] in files):
                map_part(plan, part, files, out, task_context().cpus())
                yield from _batches(pieces(out, self.round, part.number))
                out.unlink()

    def map_files(self, batches: Batches) -> Iterator[pa.RecordBatch]:
        numbers = [number for batch in batches for number in batch["id"].to_pylist()]
        with self._files([]) as (_, plan, out):
            for number in numbers:
                map_file(plan, number, out, task_context().cpus())
                yield from _batches(pieces(out, self.round, number))
                out.unlink()

    def reduce(self, batches: Batches) -> Iterator[pa.RecordBatch]:
        with self._files(batches) as (received, plan, out):
            for number, bucket in received.items():
                reduce_bucket(plan, number, bucket.path, out, task_context().cpus())
                yield from _batches(pieces(out, self.round, number))
                out.unlink()

    def merge(self, batches: Batches) -> Iterator[pa.RecordBatch]:
        with self._files(batches) as (received, plan, out):
            for number, bucket in received.items():
                merge(plan, bucket.path, out, partial=True)
                yield from _batches(pieces(out, self.round, number, bucket.sizes))
                out.unlink()

    @contextmanager
    def _files(self, batches: Batches) -> Iterator[tuple[dict[int, Bucket], Path, Path]]:
        with task_folder() as folder:
            (folder / "plan").write_bytes(self.plan.value)
            yield assemble(pieces_in(batches), folder), folder / "plan", folder / "out"


def _load(writer: PartWriter, batches: Batches) -> Iterator[pa.RecordBatch]:
    for partition in by_partition(batches):
        yield from _load_partition(writer, partition)


def _load_partition(writer: PartWriter, batches: Batches) -> Iterator[pa.RecordBatch]:
    """Turn a partition into the pieces of its file, and a summary with its rows as `size` and its bytes as `offset`."""
    with task_folder() as folder:
        if written := writer.write(batches, folder / "part"):
            with open(written.path, "rb") as file:
                yield from _batches(cut(file, Piece("part", written.partition, "part", written.size.bytes)))
            yield from _batches([Piece(SUMMARY, written.partition, size=written.size.rows, offset=written.size.bytes)])


def _as_arrow(received: Mapping[int, Bucket]) -> dict[int, Path]:
    return {partition: rows.path.rename(rows.path.with_suffix(".arrow")) for partition, rows in received.items()}


def _parse(parse: Parser, batches: Batches) -> Iterator[pa.RecordBatch]:
    with task_folder() as folder:
        for bucket in assemble(pieces_in(batches), folder).values():
            yield from parse(bucket.path)


def _batches(rows: Iterable[Piece]) -> Iterator[pa.RecordBatch]:
    return arrow_batches((piece._asdict() for piece in rows), SCHEMA)


def _union(frames: Iterable[DataFrame]) -> DataFrame:
    return functools.reduce(lambda first, second: first.unionByName(second), frames)


def _by_bucket(pieces: DataFrame, count: int, bucket: Column | str = "bucket") -> DataFrame:
    """Shuffle each bucket to a partition of its own. Up to 4.0, Spark can only hash, so some partitions get several."""
    if hasattr(DataFrame, "repartitionById"):
        return pieces.repartitionById(count, bucket)
    return pieces.repartition(count, bucket)
