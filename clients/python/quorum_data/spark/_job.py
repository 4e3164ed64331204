"""The driver's side of `quorum mapreduce`: one Spark job per round, until the plan says that the work is done."""

import functools
import logging
import math
import time
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from pyspark.sql import DataFrame, SparkSession
from pyspark.sql import functions as F
from pyspark.sql.pandas.types import from_arrow_schema

from .._command import Command
from ._frames import StoredFrame
from ._records import SCHEMA, SUMMARY, Bucket, Piece, headers
from ._round import Round
from ._split import Split
from ._tasks import spark_job

_PIECES = from_arrow_schema(SCHEMA)
#: How many summaries one task merges, and how many the driver does.
_TASK_FAN_IN, _DRIVER_FAN_IN = 64, 4
_SHUFFLE_TASK_BYTES = 256 << 20
_LOG = logging.getLogger("quorum_data.spark")


@dataclass
class _Output:
    """The records of a round, and their bytes by channel."""

    records: StoredFrame
    sizes: Counter[str] = field(default_factory=Counter)


class Job:
    """Runs the rounds of a plan, and removes their records from the executors at the end of the `with` block."""

    def __init__(self, session: SparkSession, title: str, splits: Iterable[Split], plan: Path) -> None:
        self._session = session
        self._title = title
        self._splits = list(splits)
        self._plan = plan
        self._rounds: list[Round] = []
        self._outputs: list[_Output] = []

    def __enter__(self) -> "Job":
        return self

    def __exit__(self, *exception: object) -> None:
        for output in self._outputs:
            output.records.unpersist()
        for round in self._rounds:
            round.plan.destroy()

    def keep_lineage(self) -> None:
        """Let Spark compute records again after the job has ended. It frees the plans when nothing refers to them."""
        self._rounds.clear()

    def run(self) -> None:
        while (header := next(headers(self._plan))[0])["step"] != "done":
            description = f"{self._title}: round {header['round']}, {header['step']}"
            start = time.monotonic()
            with spark_job(self._session, description):
                sizes = self._run_round(header)
            figures = description, header["tasks"], time.monotonic() - start, sizes.total()
            _LOG.info("%s: %d tasks took %.1f s and wrote %d bytes", *figures, extra={"channels": sizes})

    def records(self, channels: Collection[str]) -> list[DataFrame]:
        """Return the pieces in these channels, as a frame for each round that wrote any."""
        cores = self._session.sparkContext.defaultParallelism
        return [
            output.records.frame.where(F.col("channel").isin(*channels)).coalesce(
                max(cores, output.sizes.total() // _SHUFFLE_TASK_BYTES)
            )
            for output in self._outputs
            if any(output.sizes[channel] for channel in channels)
        ]

    def _run_round(self, header: Mapping[str, Any]) -> Counter[str]:
        round = Round(header["round"], self._session.sparkContext.broadcast(self._plan.read_bytes()))
        self._rounds.append(round)
        records = self._map(round) if header["step"] == "map" else self._reduce(round, header)
        output = _Output(StoredFrame(records))
        self._outputs.append(output)
        output.sizes = self._merge(round, output.records.frame.where(F.col("channel") == SUMMARY), header["tasks"])
        return output.sizes

    def _map(self, round: Round) -> DataFrame:
        return union(
            split.measured().mapInArrow(functools.partial(round.map, split.parts), _PIECES) for split in self._splits
        )

    def _reduce(self, round: Round, header: Mapping[str, Any]) -> DataFrame:
        count = header["tasks"]
        blank = {name: F.lit(value) for name, value in Piece("", 0)._asdict().items()} | {"bucket": F.col("id")}
        columns = [blank[field.name].cast(field.dataType).alias(field.name) for field in _PIECES]
        every_bucket = self._session.range(count, numPartitions=1).select(*columns)
        received = _by_bucket(union([every_bucket, *self.records(header["channels"])]), count)
        return received.mapInArrow(functools.partial(round.reduce), _PIECES)

    def _merge(self, round: Round, summaries: DataFrame, count: int) -> Counter[str]:
        """Merge the summaries in a tree whose root is the driver, and write the next plan."""
        while count > _DRIVER_FAN_IN:
            count = math.ceil(count / _TASK_FAN_IN)
            grouped = summaries.withColumn("bucket", F.floor(F.col("bucket") / _TASK_FAN_IN).cast("int"))
            summaries = _by_bucket(grouped, count).mapInArrow(functools.partial(round.merge), _PIECES)
        with Command("mapreduce merge", self._plan.parent) as command:
            bucket = Bucket(command.folder / "summaries")
            for row in summaries.collect():
                bucket.add(Piece(*row))
            command.add_options(plan=self._plan, out=self._plan)
            command.add_flags(json=True)
            command.add_operands([str(bucket.path)])
            command.run_silent()
        return bucket.sizes


def union(frames: Iterable[DataFrame]) -> DataFrame:
    return functools.reduce(lambda first, second: first.unionByName(second), frames)


def _by_bucket(pieces: DataFrame, count: int) -> DataFrame:
    """Shuffle each bucket to a partition of its own. Spark 4.0 can only hash, so there some partitions get several."""
    if hasattr(DataFrame, "repartitionById"):
        return pieces.repartitionById(count, "bucket")
    return pieces.repartition(count, "bucket")
