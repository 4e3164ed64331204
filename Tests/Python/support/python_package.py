"""What the tests of `quorum_data` share.

They use the package in this clone with the program in `$QUORUM`. If `$QUORUM_WHEEL_SITE` names a folder in which the
wheel is installed, they use that package and its bundled program instead.
"""

import importlib
import os
import subprocess
import sys
import textwrap
from pathlib import Path

import datasets
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest

from support.program import REPOSITORY, quorum_binary

WHEEL_SITE = os.environ.get("QUORUM_WHEEL_SITE")
PACKAGES = Path(WHEEL_SITE or REPOSITORY / "clients/python").resolve()
PROGRAM = str(PACKAGES / "quorum_data/_native/bin/quorum") if WHEEL_SITE else os.path.abspath(quorum_binary())

os.environ["QUORUM_BIN"] = "" if WHEEL_SITE else PROGRAM
sys.path.insert(0, str(PACKAGES))
quorum_data = importlib.import_module("quorum_data")
assert Path(quorum_data.__file__).is_relative_to(PACKAGES)

# Row 2 of train repeats row 0, and row 0 of test repeats row 1 of train.
TRAIN = {"text": ["a great film", "a dull plot", "a great film", "weak acting"], "label": ["good", "bad"] * 2}
TEST = {"text": ["a dull plot", "a fine score"], "label": ["bad", "good"]}

CONSTRUCTORS = {
    "pandas": pd.DataFrame,
    "polars": pl.DataFrame,
    "arrow": pa.table,
    "datasets": datasets.Dataset.from_dict,
    "records": lambda columns: pa.table(columns).to_pylist(),
}
each_library = pytest.mark.parametrize("make", CONSTRUCTORS.values(), ids=CONSTRUCTORS)


def column(frame, name: str) -> list:
    if isinstance(frame, list):
        return [row.get(name) for row in frame]
    return frame[name].to_pylist() if isinstance(frame, pa.Table) else list(frame[name])


def duplicates(*data, **options):
    return quorum_data.measure(*data, checks="duplicates.exact", **options)["duplicates.exact"]


def environment(**variables) -> dict[str, str]:
    return os.environ | {"PYTHONPATH": str(PACKAGES)} | {name: str(value) for name, value in variables.items()}


def run_python(code: str, without=()) -> subprocess.CompletedProcess:
    """Runs code in a new interpreter, in which the modules `without` cannot be imported."""
    prelude = f"import sys\nsys.modules.update(dict.fromkeys({list(without)}))\nimport quorum_data\n"
    command = [sys.executable, "-c", prelude + textwrap.dedent(code)]
    result = subprocess.run(command, env=environment(), capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    return result
