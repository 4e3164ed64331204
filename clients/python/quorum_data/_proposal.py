"""The settings that a doubtful report proposes."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any


class Proposal(dict[str, Any]):
    """Settings that describe a folder. Passing that folder too does not replace the files that they name."""

    def __init__(self, settings: Mapping[str, Any], folder: str | None) -> None:
        super().__init__(settings)
        self._folder = folder and os.path.realpath(folder)

    def describes(self, data: object) -> bool:
        return isinstance(data, str | os.PathLike) and os.path.realpath(os.path.expanduser(data)) == self._folder

    def copy(self) -> Proposal:
        return Proposal(self, self._folder)

    def __or__(self, other: Any) -> Any:
        return Proposal({**self, **other}, self._folder)

    def __ror__(self, other: Any) -> Any:
        return Proposal({**other, **self}, self._folder)
