"""Keeps the results of slow reference libraries, which are the same in every run."""

import functools
import gzip
import hashlib
import inspect
import json
import os

import numpy

from support.program import REPOSITORY
from support.run_size import IS_WHOLE

FOLDER = REPOSITORY / "Tests/Python/recorded"
IS_RECORDING = os.environ.get("QUORUM_RECORD") == "1"


def recorded(function):
    """Reads the function's results from a file. Its arguments are JSON or data frames, and it returns JSON.

    A result that is not in the file is computed, also once the function's code has changed. `QUORUM_RECORD=1` rewrites
    the file with the results of this run. `make test-all` computes every result, and fails if the file has another.
    """
    path = FOLDER / f"{function.__name__}.json.gz"
    stored = json.loads(gzip.decompress(path.read_bytes())) if path.exists() and not IS_RECORDING else {}

    @functools.wraps(function)
    def lookup(*arguments, **options):
        call = json.dumps([inspect.getsource(function), arguments, options], default=lambda table: table.to_csv())
        key = hashlib.sha256(call.encode()).hexdigest()[:16]
        if key in stored and not IS_WHOLE:
            return stored[key]
        result = json.loads(json.dumps(function(*arguments, **options)))
        assert key not in stored or _are_close(result, stored[key]), f"{path} is stale; run with QUORUM_RECORD=1"
        if IS_RECORDING:
            stored[key] = result
            path.write_bytes(gzip.compress(json.dumps(stored, sort_keys=True).encode(), mtime=0))
        return result

    return lookup


def _are_close(a, b) -> bool:
    """Other processors round differently, and iterating amplifies that."""
    if isinstance(a, dict) and isinstance(b, dict):
        return a.keys() == b.keys() and all(_are_close(a[name], b[name]) for name in a)
    if isinstance(a, float) and isinstance(b, float):
        return bool(numpy.isclose(a, b, rtol=0, atol=1e-3, equal_nan=True))
    return a == b
