"""Quorum on Apache Spark. The driver needs `quorum-data[spark]`; executors need `quorum-data` and pyarrow."""

try:
    from ._chunk import ChunkResult, chunk
    from ._cutting import Problem
except ModuleNotFoundError as error:
    if error.name not in ("pyspark", "pyarrow"):
        raise
    raise ModuleNotFoundError(f"{error}; install quorum-data[spark]", name=error.name) from None

__all__ = ["ChunkResult", "Problem", "chunk"]
