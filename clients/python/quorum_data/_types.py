"""The types of arguments. They are structural, so type checkers need none of the data frame libraries."""

import os
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal, Protocol, TypeAlias, runtime_checkable


class Frame(Protocol):
    """A pandas or polars data frame, an Arrow table or a Hugging Face dataset."""

    @property
    def shape(self) -> tuple[int, int]: ...


class Array(Protocol):
    """A NumPy array, a pandas Series or index, or a tensor."""

    @property
    def ndim(self) -> int: ...

    def tolist(self) -> Any: ...


class LazyFrame(Protocol):
    """A polars query."""

    def sink_ipc(self, *args: Any, **kwargs: Any) -> Any: ...


@runtime_checkable
class KeyedValues(Protocol):
    """A dict or a pandas Series."""

    def items(self) -> Iterable[tuple[Any, Any]]: ...


if TYPE_CHECKING:
    from typing_extensions import TypeVar

    FrameT = TypeVar("FrameT", bound=Frame, default=Any)
else:
    from typing import TypeVar

    FrameT = TypeVar("FrameT", bound=Frame)

StrPath: TypeAlias = str | os.PathLike[str]
Records: TypeAlias = Sequence[Mapping[str, Any]]
Table: TypeAlias = FrameT | LazyFrame | Array | Records | Sequence[str] | tuple[Any, Any] | StrPath
References: TypeAlias = Table[Any] | Sequence[Table[Any]] | Mapping[str, Table[Any]]
#: A value for each row of one split, or such values for each split.
Values: TypeAlias = Array | Sequence[Any] | Mapping[str, Any]
Split: TypeAlias = Table[FrameT] | Sequence[StrPath]
Data: TypeAlias = Table[FrameT] | Mapping[str, Split[FrameT]]
#: A column name. pandas also allows numbers, and tuples for several header levels.
Column: TypeAlias = str | int | tuple[str | int, ...]
Columns: TypeAlias = str | int | Sequence[Column]
Tier = Literal["defect", "observation"]
Verdict: TypeAlias = Literal["pass", "warn", "fail", "skipped"]
