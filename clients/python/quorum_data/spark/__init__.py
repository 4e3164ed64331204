"""Quorum on Apache Spark. The driver needs `quorum-data[spark]`; executors need `quorum-data` and pyarrow."""

try:
    from ._chunk import ChunkResult, chunk
    from ._clean import CleanResult, clean
    from ._cutting import Problem
    from ._generate import generate
    from ._measure import measure
except ModuleNotFoundError as error:
    if error.name not in ("pyspark", "pyarrow"):
        raise
    raise ModuleNotFoundError(f"{error}; install quorum-data[spark]", name=error.name) from None

__all__ = ["ChunkResult", "CleanResult", "Problem", "chunk", "clean", "generate", "measure"]
