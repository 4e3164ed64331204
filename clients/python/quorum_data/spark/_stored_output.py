"""The records of one round on the executors' disks."""

from collections.abc import Collection, Mapping

from pyspark.sql import DataFrame
from pyspark.sql import functions as F

from ._frames import StoredFrame

_TASK_BYTES = 256 << 20
#: Spark reads all of a stored frame to filter it, so channels that are this small a share are stored again.
_EXTRACT_SHARE = 1 / 8


class StoredOutput:
    """The pieces that a round has written.

    Attributes:
        sizes: The bytes by channel, which are set once the round has run.
    """

    def __init__(self, pieces: DataFrame) -> None:
        self.whole = StoredFrame(pieces)
        self.sizes: Mapping[str, int] = {}
        self._extracts: dict[frozenset[str], StoredFrame] = {}

    def select(self, channels: Collection[str]) -> DataFrame:
        """Return the pieces in these channels, from the smallest stored frame that has them."""
        wanted = frozenset(channels).intersection(self.sizes)
        stored = {frozenset(self.sizes): self.whole, **self._extracts}
        source = min(filter(wanted.issubset, stored), key=self._size)
        frame = stored[source].frame
        tasks = max(frame.sparkSession.sparkContext.defaultParallelism, self._size(source) // _TASK_BYTES)
        selected = frame.where(F.col("channel").isin(*wanted)).coalesce(tasks)
        if self._size(wanted) >= _EXTRACT_SHARE * self._size(source):
            return selected
        self._extracts[wanted] = StoredFrame(selected)
        return self._extracts[wanted].frame

    def unpersist(self) -> None:
        for stored in [self.whole, *self._extracts.values()]:
            stored.unpersist()

    def _size(self, channels: frozenset[str]) -> int:
        return sum(self.sizes[channel] for channel in channels)
