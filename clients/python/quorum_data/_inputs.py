"""The caller's splits: passing them to the program, and looking up the rows that it reports."""

import glob
import os
import warnings
from collections.abc import Iterable, Mapping, Sequence, Sized
from typing import Any

from ._arrays import COLUMN_OF_ROLE, as_table, index_levels, is_values, values_by_split, with_column
from ._command import Command, expand
from ._errors import QuorumWarning
from ._frames import Adapter, column_name, default_adapter
from ._frames.base import ColumnValues
from ._output import COLUMN_TYPES
from ._proposal import Proposal
from ._source import Source
from ._types import Column, Columns

_ROLES_WITH_SEVERAL_COLUMNS = ("group", "protected", "worker", "input", "target", "ignore")


class Inputs:
    """One source per split, or a single source that the program divides into splits."""

    are_in_settings = False

    def __init__(self, data: object, values: Mapping[str, object] | None = None, **splits: object) -> None:
        """`values` has `y`, `group` and `time`. Those that hold a value for each row become columns."""
        named = {name: value for name, value in splits.items() if value is not None}
        if data is not None and named:
            raise TypeError(f"the first argument is the whole dataset; to add {next(iter(named))}=, pass it as train=")
        if isinstance(data, Mapping):
            named = {str(name): value for name, value in data.items()}
            _check_splits(named)
        if not named and (data is None or isinstance(data, Mapping)):
            raise TypeError("there is no data; pass a data frame, a path, or splits as train= and test=")
        self.has_named_splits = bool(named)
        #: The splits as the caller passed them.
        self.passed = passed = named or {"data": data}
        tables = {name: as_table(value) for name, value in passed.items()}
        #: The columns that were made for roles.
        self.added = {"label": COLUMN_OF_ROLE["y"]} if any(map(_is_pair, passed.values(), tables.values())) else {}
        for role, cells in (values or {}).items():
            if cells is not None and (role == "y" or is_values(cells)):
                for name, part in values_by_split(role, cells, list(tables)).items():
                    tables[name] = with_column(tables[name], COLUMN_OF_ROLE[role], part)
                self.added["label" if role == "y" else role] = COLUMN_OF_ROLE[role]
        self.sources = {name: Source(name, table) for name, table in tables.items()}
        self._check_class_numbers()

    @classmethod
    def of(cls, settings: object, data: object, values: Mapping[str, object], **splits: object) -> "Inputs":
        """Return the caller's data or, if there is none, a stand-in for the files that the settings name."""
        is_described = data is None or isinstance(settings, Proposal) and settings.describes(data)
        has_others = any(each is not None for each in [*splits.values(), values.get("y")])
        if settings is None or not is_described or has_others:
            return cls(data, values, **splits)
        inputs = cls(os.curdir)
        inputs.are_in_settings = True
        return inputs

    @property
    def only_path(self) -> str | None:
        """The path of the whole dataset, if the caller has passed one."""
        return None if self.has_named_splits or self.are_in_settings else next(iter(self.sources["data"].paths), None)

    @property
    def adapter(self) -> Adapter:
        """The adapter for results: that of the first frame."""
        return next((source.adapter for source in self.sources.values() if source.adapter), None) or default_adapter()

    def source(self, split: str) -> Source:
        return self.sources[split if self.has_named_splits else "data"]

    def add_to(self, command: Command, **roles: Any) -> None:
        """Add the data and the column roles to a command. A role may name a level of a pandas index."""
        if "label" in self.added and roles.get("label") is not None:
            raise TypeError("y and label both say what the labels are; pass only one")
        several = {role: column_list(roles.get(role)) for role in _ROLES_WITH_SEVERAL_COLUMNS if role not in self.added}
        names = {role: role_names(role, columns) for role, columns in (roles | several | self.added).items()}
        used = {name for columns in names.values() for name in columns}
        # Times and groups in an index are checked for leaks, but are no features.
        levels = set.intersection(*(set(index_levels(source.frame)) for source in self.sources.values())) - used
        names["ignore"] += sorted(levels)
        used |= levels
        command.add_options(**names)
        if self.are_in_settings:
            return
        for split, source in self.sources.items():
            if self.has_named_splits:
                command.add_options(named_split=[f"{split}={path}" for path in source.files(command, used)])
            else:
                command.add_operands([source.pattern(command, used)])
        if all(source.adapter for source in self.sources.values()):
            command.add_options(audio_root=os.getcwd())

    def rows(self, details: ColumnValues, split: str | None = None) -> Any:
        """Return the caller's rows at the `split` and `position` of `details`, preceded by the columns of `details`.

        A detail whose name the caller's data uses gets the prefix `quorum_`. Rows of files, or of a second library,
        have only the details. An empty result has the columns of `split`.
        """
        lines_by_source: dict[Source, list[int]] = {}
        for line, name in enumerate(details["split"]):
            lines_by_source.setdefault(self.source(name), []).append(line)
        if not lines_by_source:
            return self._empty(self.source(split or next(iter(self.sources))), details)

        parts = [self._part(source, select(details, lines)) for source, lines in lines_by_source.items()]
        if len(parts) == 1:
            return parts[0]
        frame = self.adapter.concat(parts)
        order = [line for lines in lines_by_source.values() for line in lines]
        if order == sorted(order):
            return frame
        return self.adapter.take(frame, sorted(range(len(order)), key=order.__getitem__))

    def without_redundant_files(self, details: ColumnValues) -> ColumnValues:
        """Remove `file` and `row` unless the caller has a split in several files. Otherwise `position` says it all."""
        if any(details["file"]) and any(source.paths for source in self.sources.values()):
            return details
        return {name: values for name, values in details.items() if name not in ("file", "row")}

    def _check_class_numbers(self) -> None:
        seen: dict[str, list[str]] = {}
        for source in self.sources.values():
            for column, names in (source.adapter.class_names(source.frame) if source.adapter else {}).items():
                if seen.setdefault(column, names) != names:
                    source.renumbered.add(column)
                    warnings.warn(
                        f"{source.name}: the classes of '{column}' are numbered differently than in another split, "
                        "but are compared by number; align them with Dataset.align_labels_with_mapping()",
                        QuorumWarning,
                        stacklevel=4,
                    )

    def _part(self, source: Source, details: ColumnValues) -> Any:
        adapter = self.adapter
        taken = {name for other in self.sources.values() for name in other.column_names}
        columns = {unused_name(name, taken): values for name, values in details.items()}
        if type(source.adapter) is not type(adapter):
            return adapter.from_columns(columns, index=details["position"])
        return adapter.prepend_columns(adapter.take(source.frame, details["position"]), columns)

    def _empty(self, source: Source, details: ColumnValues) -> Any:
        """Return no rows, in columns with the usual types, so that the caller's filters still apply."""
        sample = {name: [COLUMN_TYPES.get(name, str)()] for name in details}
        return self.adapter.take(self._part(source, sample), [])


def _is_pair(passed: object, table: object) -> bool:
    """Whether a split was passed as `(X, y)`."""
    return isinstance(passed, tuple) and table is not passed and not isinstance(passed[0], str | None)


def add_references(command: Command, references: object) -> None:
    """Add one table, or a list or mapping of several."""
    if isinstance(references, Mapping):
        tables = {str(name): table for name, table in references.items()}
    elif isinstance(table := as_table(references), list | tuple) and not all(isinstance(row, Mapping) for row in table):
        tables = {f"reference-{number}": each for number, each in enumerate(table, 1)}
    else:
        tables = {} if references is None else {"reference": references}
    command.add_options(reference=[Source(name, as_table(each)).pattern(command) for name, each in tables.items()])


def select(columns: ColumnValues, lines: Sequence[int]) -> dict[str, list[Any]]:
    return {name: [values[line] for line in lines] for name, values in columns.items()}


def column_list(columns: Columns | None) -> list[Column]:
    if columns is None:
        return []
    return list(columns) if isinstance(columns, Iterable) and not isinstance(columns, str) else [columns]


def role_names(role: str, columns: Column | list[Column] | None) -> list[str]:
    """Return the names of the columns that have a role."""
    if isinstance(columns, list) and role in _ROLES_WITH_SEVERAL_COLUMNS:
        return [column_name(column) for column in columns]
    if isinstance(columns, Sized) and not isinstance(columns, str | tuple):
        raise TypeError(f"{role} must be the name of one column, not a {type(columns).__name__}")
    return [] if columns is None else [column_name(columns)]


def _check_splits(splits: Mapping[str, object]) -> None:
    for name, value in splits.items():
        if not name or "=" in name:
            raise ValueError(f"a split's name cannot be empty or contain '='; rename {name!r}")
        if isinstance(value, list | tuple) and value and not _is_row_or_path(value[0]):
            raise TypeError(
                f"{name}: {value[0]!r:.200} is neither a row nor an existing file; a dict is read as splits by name, "
                "so pass a dict of columns as a data frame, such as pandas.DataFrame(columns)"
            )


def _is_row_or_path(value: object) -> bool:
    if isinstance(value, str):
        path = expand(value)
        return os.path.exists(path) or any(glob.iglob(path, recursive=True))
    return isinstance(value, Mapping | os.PathLike)


def unused_name(name: str, taken: set[str]) -> str:
    while name in taken:
        name = f"quorum_{name}"
    return name
