"""Quorum on Apache Spark. The driver needs `quorum-data[spark]`; executors need `quorum-data` and pyarrow."""

import importlib.util

for _module in ("pyspark", "pyarrow"):
    if importlib.util.find_spec(_module) is None:
        raise ModuleNotFoundError(f"quorum_data.spark needs {_module}; install quorum-data[spark]", name=_module)

__all__: list[str] = []
