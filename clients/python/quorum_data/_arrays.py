"""Arrays, lists of texts and pandas indexes, as the tables that the program measures."""

import glob
import os
import sys
from collections.abc import Mapping, Sequence, Sized
from typing import Any

from ._command import expand
from ._extensions import ARCHIVES, COMPRESSIONS, TABLES, TEXTS
from ._frames import adapter_for, column_name, default_adapter

#: Strings with these endings are paths, even if no such file exists.
_TABLE_ENDINGS = tuple(f".{extension}" for extension in TABLES + TEXTS + COMPRESSIONS + ARCHIVES)
#: The columns that hold values which were passed for a role instead of a column's name.
COLUMN_OF_ROLE = {"y": "y", "group": "group", "time": "time"}


def as_table(value: Any) -> Any:
    """Return a frame for an array, a list of texts or a pair `(X, y)`, and anything else as it is."""
    if isinstance(value, tuple) and len(value) == 2 and _is_array(value[0]) and _is_array(value[1]):
        return with_column(as_table(value[0]), COLUMN_OF_ROLE["y"], value[1])
    if adapter_for(value) is not None:
        return value
    if hasattr(value, "toarray"):
        value = value.toarray()
    if hasattr(value, "ndim") and hasattr(value, "reshape"):
        return default_adapter().from_columns(_columns_of_array(value))
    if isinstance(value, list | tuple) and _are_texts(value):
        return default_adapter().from_columns({"text": list(value)})
    return value


def keeps_its_type(value: Any) -> bool:
    """Whether `gather` takes rows of a split like this: a NumPy array, a list of texts or a pair `(X, y)`."""
    if isinstance(value, tuple) and len(value) == 2 and all(map(_is_array, value)):
        return all(isinstance(part, list) or _library(part) in ("numpy", "pandas") for part in value)
    return _library(value) == "numpy" or (isinstance(value, list) and _are_texts(value))


def gather(parts: Sequence[tuple[Any, list[int]]]) -> Any:
    """Return some rows of each of several splits, joined, in the type that they all have."""
    first = parts[0][0]
    if isinstance(first, tuple):
        return tuple(gather([(pair[side], rows) for pair, rows in parts]) for side in (0, 1))
    if isinstance(first, list):
        return [values[row] for values, rows in parts for row in rows]
    if _library(first) == "pandas":
        return sys.modules["pandas"].concat([values.iloc[rows] for values, rows in parts])
    return sys.modules["numpy"].concatenate([values[rows] for values, rows in parts])


def type_of_split(value: Any) -> tuple[type, ...]:
    return tuple(map(type, value)) if isinstance(value, tuple) else (type(value),)


def _library(value: object) -> str:
    return type(value).__module__.partition(".")[0]


def is_values(value: object) -> bool:
    """Whether an argument holds a value for each row, or such values for each split, instead of column names."""
    if isinstance(value, Mapping):
        return True
    if isinstance(value, list | tuple):
        return bool(value) and all(hasattr(part, "shape") for part in value)
    return hasattr(value, "shape")


def values_by_split(role: str, values: Any, splits: Sequence[str]) -> dict[str, Any]:
    """Assign values to splits: by name, in order, or all to the only one."""
    if isinstance(values, Mapping):
        if unknown := set(values) - set(splits):
            raise ValueError(f"{role} names the split {min(unknown)!r}, but the splits are: {', '.join(splits)}")
        return dict(values)
    if len(splits) == 1:
        return {splits[0]: values}
    if not isinstance(values, list | tuple) or len(values) != len(splits):
        example = ", ".join(f"{role}_{split}" for split in splits)
        raise ValueError(f"{role} needs values for each split, as in {role}=({example})")
    return {split: part for split, part in zip(splits, values, strict=True) if part is not None}


def with_column(frame: Any, name: str, values: Any) -> Any:
    """Return the frame with one more column."""
    adapter = adapter_for(frame)
    if adapter is None:
        raise TypeError(f"values for '{name}' need data in memory; for a file, name one of its columns")
    frame = adapter.snapshot(frame)
    cells = list(values) if not hasattr(values, "tolist") or _has_times(values) else values.tolist()
    if len(cells) != len(frame):
        raise ValueError(f"there are {len(cells):,} values for '{name}', but {len(frame):,} rows")
    if name in adapter.column_names(frame):
        raise ValueError(f"the data has a column '{name}' already; name that column instead of passing values")
    return adapter.prepend_columns(frame, {name: cells})


def index_levels(frame: Any) -> dict[str, Any]:
    """Return the levels of a pandas index that say when a row was made or whose it is, by name."""
    pandas = sys.modules.get("pandas")
    if pandas is None or not isinstance(frame, pandas.DataFrame):
        return {}
    levels = {}
    for number, name in enumerate(frame.index.names):
        values = frame.index.get_level_values(number)
        if isinstance(values, pandas.PeriodIndex):
            values = values.to_timestamp()
        elif values.inferred_type == "date":
            values = pandas.DatetimeIndex(values)
        if isinstance(values, pandas.DatetimeIndex):
            levels["time" if name is None else column_name(name)] = values
        elif name is not None and not values.is_unique:
            levels[column_name(name)] = values
    return {name: values for name, values in levels.items() if name not in map(column_name, frame.columns)}


def _is_array(value: object) -> bool:
    return hasattr(value, "shape") or (isinstance(value, Sized) and not isinstance(value, str | Mapping))


def _has_times(values: Any) -> bool:
    """`tolist` turns NumPy's nanoseconds into integers."""
    return bool(getattr(getattr(values, "dtype", None), "kind", "") == "M")


def _columns_of_array(array: Any) -> dict[str, list[Any]]:
    if names := getattr(array.dtype, "names", None):
        return {name: array[name].tolist() for name in names}
    if array.ndim == 1 and len(array) and isinstance(array[0], str):
        return {"text": array.tolist()}
    return {f"x{number}": column for number, column in enumerate(array.reshape(len(array), -1).T.tolist())}


def _are_texts(values: Sequence[object]) -> bool:
    if not values or not all(isinstance(value, str | None) for value in values):
        return False
    first = str(values[0])
    is_pattern = "\0" not in first and len(first) < 256 and " " not in first and any(glob.iglob(expand(first)))
    return not (first.lower().endswith(_TABLE_ENDINGS) or os.path.exists(expand(first)) or is_pattern)
