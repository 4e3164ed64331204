"""`measure_folds`: check each fold of a cross-validation."""

from collections.abc import Iterable, Sequence
from typing import Any

from ._arrays import COLUMN_OF_ROLE, as_table, is_values, with_column
from ._frames import adapter_for
from ._measure import measure
from ._report import Report
from ._types import Table, Values


class FoldReports(list[Report[Any]]):
    """One report for each fold. It is true if all of them are.

    Example:
        >>> folds = quorum_data.measure_folds(train, [([0, 1], [2, 3])], checks="leakage")
        >>> bool(folds), folds[0]["leakage.exact_overlap"].verdict
        (False, 'fail')
    """

    def __bool__(self) -> bool:
        return all(self)

    def __repr__(self) -> str:
        return "\n".join(f"Fold {number}: {report!r}" for number, report in enumerate(self))


def measure_folds(
    data: Table[Any], cv: Any, *, y: Values | None = None, groups: Values | None = None, **options: Any
) -> FoldReports:
    """Measure the training and test rows of each fold, as `measure` does.

    Args:
        data: A table in memory.
        cv: A splitter of scikit-learn, or pairs of training and test rows, as positions or as masks.
        y: The label of each row.
        groups: The group of each row. It is passed to the splitter, and must not cross a fold's splits.
        options: Further arguments of `measure`.

    Example:
        >>> texts = ["a great film", "a dull plot", "a great film", "a fine score"]
        >>> folds = quorum_data.measure_folds(texts, [([0, 1], [2, 3]), ([0, 2], [1, 3])], checks="leakage")
        >>> [bool(report) for report in folds]
        [False, True]
    """
    if not hasattr(cv, "split") and not isinstance(cv, Iterable):
        raise TypeError(f"cv must be a splitter, such as KFold({cv!r}), or pairs of training and test rows")
    if is_values(options.get("group")):
        raise TypeError("pass the group of each row as groups=")
    frame = as_table(data)
    adapter = adapter_for(frame)
    if adapter is None:
        raise TypeError("data must be a table in memory, because folds name its rows by their positions")
    frame = adapter.snapshot(frame)
    if isinstance(groups, str):
        raise TypeError(f"groups takes a value for each row, as in groups=data[{groups!r}]")
    folds: Iterable[tuple[Sequence[int], Sequence[int]]] = cv.split(frame, y, groups) if hasattr(cv, "split") else cv
    times = options["time"] if is_values(options.get("time")) else None
    for role, column, values in (("label", "y", y), ("group", "group", groups), ("time", "time", times)):
        if values is not None:
            frame = with_column(frame, COLUMN_OF_ROLE[column], values)
            options[role] = COLUMN_OF_ROLE[column]
    reports = FoldReports()
    for fold in folds:
        train, test = (adapter.take(frame, _positions(rows, len(frame))) for rows in fold)
        reports.append(measure(train, test, **options))
    if not len(reports):
        raise ValueError("cv has no folds; if it is a generator, it has been used already")
    return reports


def _positions(rows: Any, count: int) -> list[int]:
    values = rows.tolist() if hasattr(rows, "tolist") else list(rows)
    if not values or not all(type(value).__name__ in ("bool", "bool_") for value in values):
        return [int(row) for row in values]
    if len(values) != count:
        raise ValueError(f"a mask in cv has {len(values):,} values, but there are {count:,} rows")
    return [row for row, is_in in enumerate(values) if is_in]
