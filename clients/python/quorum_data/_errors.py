"""Exceptions and warnings."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from quorum_client import QuorumError

if TYPE_CHECKING:
    from ._report import Report


class CommandError(QuorumError):
    """The `quorum` program rejected its input or could not finish. The message is the program's own.

    Attributes:
        code: The kind of error, such as `unknown_column` or `usage`.
        report: If `measure` could read only some subsets, their report. Otherwise None.

    Example:
        >>> try:
        ...     quorum_data.measure([{"text": "great"}], label="stars")
        ... except quorum_data.CommandError as error:
        ...     print(error.code, "-", error)
        unknown_column - data: there is no column 'stars'; the columns are: text
    """

    __module__ = "quorum_data"

    def __init__(self, message: str, code: str = "failed") -> None:
        super().__init__(message)
        self.code = code
        self.report: Report[Any] | None = None


class QuorumWarning(UserWarning):
    """A problem that did not stop the work, such as a damaged part of a recording.

    Example:
        >>> import warnings
        >>> warnings.simplefilter("error", quorum_data.QuorumWarning)
    """

    __module__ = "quorum_data"


class AmbiguousIndexWarning(QuorumWarning):
    """The pandas index labels of a result also belong to other rows, so selecting by label is unsafe.

    Example:
        >>> import warnings
        >>> warnings.simplefilter("error", quorum_data.AmbiguousIndexWarning)
        >>> reviews = pd.DataFrame({"text": ["great", "dull", "great"]}, index=[0, 1, 1])
        >>> quorum_data.measure(reviews)["duplicates.exact"].surplus
        Traceback (most recent call last):
        quorum_data.AmbiguousIndexWarning: ...
    """

    __module__ = "quorum_data"
