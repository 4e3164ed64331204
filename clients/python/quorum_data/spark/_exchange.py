"""Where a job keeps its parts and records, and how they reach its tasks."""

from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from pathlib import Path

import pyarrow as pa
from pyspark.sql import DataFrame, SparkSession

from ._record_folder import RecordFolder
from ._round import Round
from ._split import Size, Split

Parser = Callable[[Path], Iterator[pa.RecordBatch]]


class Exchange(ABC):
    """The base of `ShuffleExchange` and `FolderExchange`.

    Attributes:
        folder: The records that the driver can read and write.
        writers: The round that has written each channel with any records.
    """

    def __init__(self, session: SparkSession, folder: Path) -> None:
        self.session = session
        self.folder = RecordFolder(folder)
        self.writers: dict[str, int] = {}

    @abstractmethod
    def load(self, split: Split) -> dict[int, Size]:
        """Compute the frame and keep its partitions as the program reads them. Return the size of each with rows."""

    @abstractmethod
    def files(self, split: Split) -> dict[int, Path]:
        """Return a file that the driver can read for each of those partitions."""

    @abstractmethod
    def run(self, round: Round, plan: Path, splits: Sequence[Split]) -> Counter[str]:
        """Run a round's tasks on the executors, and put their summaries into `folder`. Return the bytes by channel.

        Map tasks read the parts of `splits` or, if there are none, the files that the plan lists.
        """

    def forget_records(self) -> None:
        """Remove the records so far, because the next subset uses the same channels."""
        self.writers.clear()
        self.folder.clear()

    @abstractmethod
    def fetch(self, channels: Collection[str]) -> None:
        """Make sure that `folder` has the records of these channels."""

    @abstractmethod
    def result(self, channel: str, parse: Parser, schema: pa.Schema) -> DataFrame:
        """Return the rows that `parse` finds in the files of a channel, as a frame that outlives the job."""

    @abstractmethod
    def rows(self, split: Split) -> DataFrame:
        """Return the rows that were loaded, with their `POSITION`, as a frame that outlives the job."""

    @abstractmethod
    def close(self) -> None:
        """Remove everything that the frames from `result` and `rows` do not need."""
