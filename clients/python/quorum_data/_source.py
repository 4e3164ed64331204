"""One table that the caller passed, as a frame or as paths."""

import os
from collections import Counter
from collections.abc import Collection
from typing import Any

from ._command import Command, expand
from ._errors import CommandError
from ._frames import Adapter, adapter_for


class Source:
    """A frame with its adapter, or paths, for which `adapter` and `frame` are None."""

    def __init__(self, name: str, value: object) -> None:
        self.name = name
        self.adapter: Adapter | None = adapter_for(value)
        self.frame: Any = self.adapter.snapshot(value) if self.adapter else None
        self.paths = [] if self.adapter else _paths(name, value)
        #: Columns whose classes another split numbers differently. The program would refuse their names.
        self.renumbered: set[str] = set()
        if self.adapter:
            self._validate()

    @property
    def column_names(self) -> list[str]:
        return self.adapter.column_names(self.frame) if self.adapter else []

    @property
    def index(self) -> Any:
        """The pandas index, or None."""
        return self.adapter.index(self.frame) if self.adapter else None

    def files(self, command: Command, index_columns: Collection[str] = ()) -> list[str]:
        """Return paths for the program to read. A frame is linked or written to the command's temporary folder."""
        if self.adapter is None:
            return self.paths
        stem = command.input_path(self.name)
        frame = self.adapter.without_class_names(self.frame, self.renumbered)
        files = self.adapter.backing_files(frame)
        if not files:
            return [self.adapter.write(self.adapter.with_index_columns(frame, index_columns), stem)]
        links = [f"{stem}-{shard:05}.arrow" for shard in range(len(files))] if len(files) > 1 else [f"{stem}.arrow"]
        for file, link in zip(files, links, strict=True):
            os.symlink(file, link)
        return links

    def pattern(self, command: Command, index_columns: Collection[str] = ()) -> str:
        """Return one path or glob pattern, for an argument that cannot be repeated."""
        if self.adapter is None:
            return self._only_path()
        first, *others = self.files(command, index_columns)
        return first.removesuffix("00000.arrow") + "*.arrow" if others else first

    def file(self, command: Command) -> str:
        """Return one file, in which the named levels of a pandas index are columns."""
        if self.adapter is None:
            return self._only_path()
        return self.adapter.write(self.adapter.with_index_columns(self.frame, None), command.input_path(self.name))

    def _only_path(self) -> str:
        if len(self.paths) > 1:
            raise TypeError(f"{self.name} takes a table or one path, not a list of strings or paths")
        return self.paths[0]

    def _validate(self) -> None:
        names = self.column_names
        if not len(self.frame) or not names:
            raise CommandError(f"{self.name}: the table has no {'columns' if len(self.frame) else 'rows'}", "empty")
        name, count = Counter(names).most_common(1)[0]
        if count > 1:
            raise CommandError(f"{self.name}: {count} columns are named '{name}'; rename them", "duplicate_column")


def _paths(name: str, value: object) -> list[str]:
    paths: list[Any] = list(value) if isinstance(value, list | tuple) else [value]
    if not all(isinstance(path, str | os.PathLike) for path in paths):
        is_nested = isinstance(value, list | tuple) and isinstance(value[0], list | tuple)
        raise TypeError(
            f"{name} must be a pandas or polars data frame, an Arrow table, a datasets.Dataset, an array, a list of "
            f"dicts or texts, or a path, not {type(value).__name__}"
            + (" of lists; name what each holds, as in [{'messages': chat} for chat in chats]" if is_nested else "")
        )
    return [expand(path) for path in paths]
