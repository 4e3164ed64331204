"""What can be known of a frame through Spark Connect, where the client has no JVM."""

from collections.abc import Iterator
from typing import Any

from pyspark.errors import AnalysisException
from pyspark.sql import Column, DataFrame
from pyspark.sql import functions as F

_COLUMN_WISE = {"Read", "DataSource", "Drop", "WithColumnsRenamed", "SubqueryAlias", "Hint"}
#: The client cannot tell whether an expression is random.
_POSSIBLY_RANDOM = {"Project", "WithColumns", "Filter", "Sample"}
_REPARTITIONING = {"Repartition", "RepartitionByExpression"}


def is_connect(session_or_frame: object) -> bool:
    return any(kind.__module__.startswith("pyspark.sql.connect") for kind in type(session_or_frame).__mro__)


def origin_columns(frame: DataFrame) -> tuple[Column, Column] | None:
    """The counterpart of `_frames.origin_columns`."""
    steps = set(_steps(frame)) - _COLUMN_WISE
    if "_metadata" in frame.columns or not (steps <= _POSSIBLY_RANDOM or steps <= _REPARTITIONING):
        return None
    origin = F.col("_metadata.file_path"), F.col("_metadata.row_index")
    try:
        fields: Any = frame.select("_metadata").schema[0].dataType
    except AnalysisException:
        return None
    return origin if "row_index" in fields.names else None


def _steps(frame: Any) -> Iterator[str]:
    plan = frame._plan
    while plan is not None:
        # `randomSplit` sorts by all columns, and so would sort by the new ones too.
        yield "RandomSplit" if getattr(plan, "deterministic_order", False) else type(plan).__name__
        plan = plan._child
