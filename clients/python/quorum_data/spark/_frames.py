"""Data frames whose partitions and row order stay the same, however often Spark computes them."""

import itertools
from collections.abc import Iterator
from typing import Any

from pyspark import StorageLevel
from pyspark.sql import Column, DataFrame
from pyspark.sql import functions as F

_ROW_WISE = {"LogicalRelation", "Project", "Filter", "SubqueryAlias", "View", "ResolvedHint"}
_SAMPLING = {"Sample", "LocalSort"}
_REPARTITIONING = {"Repartition", "RepartitionByExpression"}


class StoredFrame:
    """A frame that the executors keep on disk once it is computed, and compute again if one of them is lost.

    `DataFrame.persist` would keep the query plan, which doubles in size with every round that reads two earlier ones.
    An RDD's lineage shares them.
    """

    def __init__(self, frame: DataFrame) -> None:
        session: Any = frame.sparkSession
        level = session.sparkContext._getJavaStorageLevel(StorageLevel.DISK_ONLY)
        self._rdd = frame._jdf.rdd().persist(level)
        self.frame = DataFrame(session._jsparkSession.createDataFrame(self._rdd, frame._jdf.schema()), session)

    def unpersist(self) -> None:
        self._rdd.unpersist(False)


def pinned(frame: DataFrame) -> DataFrame:
    """Return the frame with its partitions fixed. Spark divides files anew for each query, by the cores it has then."""
    session: Any = frame.sparkSession
    rows = frame._jdf.queryExecution().toRdd()
    return DataFrame(session._jsparkSession.internalCreateDataFrame(rows, frame._jdf.schema(), False), session)


def has_stable_order(frame: DataFrame) -> bool:
    """After a shuffle, the rows of a partition arrive in any order."""
    return bool(frame._jdf.queryExecution().toRdd().outputDeterministicLevel().toString() == "DETERMINATE")


def sort_order(frame: DataFrame) -> list[tuple[str, bool, bool]]:
    """Return the columns that the frame is sorted by: their names, whether they ascend, and whether nulls are first."""
    orders = _items(frame._jdf.queryExecution().optimizedPlan().outputOrdering())
    by_column = itertools.takewhile(lambda order: order.child().nodeName() == "AttributeReference", orders)
    return [
        (order.child().name(), order.isAscending(), order.nullOrdering().sql() == "NULLS FIRST") for order in by_column
    ]


def origin_columns(frame: DataFrame) -> tuple[Column, Column] | None:
    """Return each row's Parquet file and its index there, if the frame is a selection of the rows of such files."""
    plan = frame._jdf.queryExecution().analyzed()
    steps = set(_steps(plan))
    # More columns change how a repartition deals out rows, and so which of them a random selection takes.
    if not (steps <= _ROW_WISE | _SAMPLING or steps <= _ROW_WISE | _REPARTITIONING and plan.deterministic()):
        return None
    for column in _items(plan.metadataOutput()):
        if column.name() == "_metadata" and "row_index" in list(column.dataType().fieldNames()):
            metadata = Column(frame._jdf.metadataColumn("_metadata"))
            return metadata["file_path"], metadata["row_index"]
    return None


def file_bytes(frame: DataFrame) -> int | None:
    """Return the size of the frame's files, if it is a selection of their rows."""
    plan = frame._jdf.queryExecution().analyzed()
    if not set(_steps(plan)) <= _ROW_WISE | _SAMPLING | _REPARTITIONING:
        return None
    return sum(int(leaf.relation().sizeInBytes()) for leaf in _items(plan.collectLeaves()))


def quoted(name: str) -> Column:
    """Return a column whose name may contain dots."""
    return F.col("`" + name.replace("`", "``") + "`")


def _steps(plan: Any) -> Iterator[str]:
    name = plan.nodeName()
    yield "LocalSort" if name == "Sort" and not getattr(plan, "global")() else name
    for child in _items(plan.children()):
        yield from _steps(child)


def _items(sequence: Any) -> list[Any]:
    """Convert a Scala sequence."""
    return [sequence.apply(index) for index in range(sequence.size())]
