"""`generate`: random tables with planted duplicates and leaks."""

import datetime
import json
import os
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any, Generic, Literal, TypeAlias, TypeVar

from ._command import Command, expand
from ._frames import Adapter, default_adapter
from ._inputs import Inputs
from ._types import Data, StrPath

#: A schema as a dict, as the text of a YAML document, or as the path of a YAML or JSON file.
Schema: TypeAlias = Mapping[str, Any] | StrPath
Rows: TypeAlias = int | Mapping[str, int]
TRUTH = "truth"

_TableT = TypeVar("_TableT")
_PARSERS: dict[str, Callable[[str], object]] = {
    "date": datetime.date.fromisoformat,
    "timestamp": datetime.datetime.fromisoformat,
}


class GeneratedData(Generic[_TableT]):
    """The generated splits. Unpack it like a tuple, or index it by a split's name.

    Attributes:
        splits: The splits by name. A schema that names none has one, `data`.
        truth: The planted rows, each with its `kind` and the row that it copies. None if nothing was planted.
        schema: The schema as YAML, with all arguments applied. It alone generates the same rows again.

    Example:
        >>> data = quorum_data.generate({"columns": {"x": "float"}}, rows=100, duplicates=0.05)
        >>> len(data["data"]), len(data.truth)
        (100, 5)
    """

    def __init__(self, splits: dict[str, _TableT], truth: _TableT | None, schema: str) -> None:
        self.splits = splits
        self.truth = truth
        self.schema = schema

    def __getitem__(self, split: str) -> _TableT:
        return self.splits[split]

    def __contains__(self, split: object) -> bool:
        return split in self.splits

    def __iter__(self) -> Iterator[_TableT]:
        return iter(self.splits.values())

    def __len__(self) -> int:
        return len(self.splits)

    def __repr__(self) -> str:
        return f"<GeneratedData: {', '.join(self.splits)}>"


def generate(
    schema: Schema | None = None,
    out: StrPath | None = None,
    *,
    like: Data[Any] | None = None,
    rows: Rows | None = None,
    seed: int | None = None,
    vocabulary: StrPath | None = None,
    duplicates: float | None = None,
    near_duplicates: float | None = None,
    leaks: float | None = None,
    near_leaks: float | None = None,
    group_leaks: float | None = None,
    format: Literal["parquet", "csv", "jsonl", "arrow"] = "parquet",
    parts: int = 1,
    part: int | None = None,
    threads: int | None = None,
    progress: bool | None = None,
) -> GeneratedData[Any]:
    """Generate random tables from a schema or like other data, with duplicates and leaks at known rates.

    `rows`, `seed`, `vocabulary` and the rates replace those of the schema.

    Args:
        schema: A dict, the text of a YAML document, or the path of a YAML or JSON file.
        out: A new folder to write to. Without it, the result has data frames.
        like: A table, a path or a dict of splits to infer the schema from.
        rows: The total number of rows, or that of each split by name.
        seed: The random seed.
        vocabulary: A file with the words for all texts: one per line, optionally with a count.
        duplicates: The fraction of each split that repeats another of its rows.
        near_duplicates: The same, with small changes.
        leaks: The fraction of each other split that is copied from train.
        near_leaks: The same, with small changes.
        group_leaks: The fraction of each other split whose group is in train.
        format: The format of the files in `out`.
        parts: The number of files per split.
        part: Generate only this part, counted from 0. `out` may then exist.
        threads: The number of threads. The default is one per processor.
        progress: Whether to show a tqdm bar. By default, long runs show one in terminals and notebooks.

    Returns:
        The splits and the truth. With `out`, each is a list of paths. Otherwise each is a frame of the same library as
        `like`, or of the first of pandas, polars and pyarrow that is installed.

    Raises:
        CommandError: The schema is invalid, `like` cannot be read, or `out` exists.

    Example:
        >>> schema = {"columns": {"text": "text", "label": {"type": "category", "values": ["good", "bad"]}}}
        >>> train, test = quorum_data.generate(schema, rows={"train": 900, "test": 100}, leaks=0.05)
        >>> int(test["text"].isin(train["text"]).sum())
        5
    """
    inputs = None if like is None else Inputs(like)
    rates = dict(duplicates=duplicates, near_duplicates=near_duplicates)
    rates |= dict(leaks=leaks, near_leaks=near_leaks, group_leaks=group_leaks)
    resolved = resolve(schema, inputs, rows, vocabulary, seed=seed, **rates)
    with Command("generate") as command:
        folder = command.folder / "data" if out is None else Path(expand(out)).absolute()
        add_schema(command, resolved["schema"])
        command.add_options(out=folder, format="jsonl" if out is None else format)
        command.add_options(parts=parts, part=part, threads=threads)
        command.add_flags(json=True, progress=True)
        tables: dict[str, Any] = {}
        for file in command.run(progress)["files"]:
            tables.setdefault(file["table"], []).append(folder / file["path"])
        if out is None:
            adapter = inputs.adapter if inputs else default_adapter()
            tables = {name: _read(paths, columns(resolved, name), adapter) for name, paths in tables.items()}
    truth = tables.pop(TRUTH, None)
    return GeneratedData(tables, truth, resolved["schema"])


def resolve(
    schema: Schema | None, like: Inputs | None, rows: Rows | None, vocabulary: StrPath | None, **options: float | None
) -> dict[str, Any]:
    """Validate or infer a schema, and apply the options. Return its text, its splits and its columns."""
    if (schema is None) == (like is None):
        raise TypeError("pass either a schema, or data to imitate as like=")
    with Command("generate") as command:
        if schema is not None:
            add_schema(command, schema)
        elif like is not None and like.has_named_splits:
            files = [f"{name}={path}" for name, source in like.sources.items() for path in source.files(command)]
            command.add_options(like_split=files)
        elif like is not None:
            command.add_options(like=like.source("data").pattern(command))
        sizes = ",".join(f"{name}={count}" for name, count in rows.items()) if isinstance(rows, Mapping) else rows
        command.add_options(rows=sizes, **options)
        command.add_paths(vocabulary=vocabulary)
        command.add_flags(print_schema=True, json=True)
        return command.run()


def add_schema(command: Command, schema: Schema) -> None:
    if isinstance(schema, Mapping):
        # Dates and NumPy's numbers become strings, which a schema accepts wherever it accepts those.
        schema = json.dumps(_with_absolute_paths(schema), default=str) + "\n"
    if isinstance(schema, str) and "\n" in schema:
        path = Path(f"{command.input_path('schema')}.json")
        path.write_text(schema, encoding="utf-8")
        schema = path
    command.add_operands([expand(schema)])


def columns(resolved: Mapping[str, Any], table: str) -> dict[str, str]:
    """Return the type of each column of a split or of the truth."""
    return {column["name"]: column["type"] for column in resolved["truth_columns" if table == TRUTH else "columns"]}


def _with_absolute_paths(settings: Mapping[Any, Any]) -> dict[Any, Any]:
    """The program looks for vocabulary files next to the schema, which is a temporary file here."""
    result = {key: _with_absolute_paths(each) if isinstance(each, Mapping) else each for key, each in settings.items()}
    file = result.get("vocabulary")
    if isinstance(file, str | os.PathLike) and os.path.exists(expand(file)):
        result["vocabulary"] = os.path.abspath(expand(file))
    return result


def _read(paths: list[Path], types: Mapping[str, str], adapter: Adapter) -> Any:
    values: dict[str, list[Any]] = {name: [] for name in types}
    for path in paths:
        with open(path, "rb") as lines:
            for record in map(json.loads, lines):
                for name, cells in values.items():
                    cells.append(record[name])
    for name, kind in types.items():
        if parse := _PARSERS.get(kind):
            values[name] = [cell and parse(cell) for cell in values[name]]
    return adapter.from_columns(values)
