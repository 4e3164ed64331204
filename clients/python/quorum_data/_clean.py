"""`clean`: remove duplicates and leakage."""

from __future__ import annotations

import warnings
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Generic, Literal, cast

from ._arrays import gather, is_values, keeps_its_type, type_of_split
from ._command import Command, expand, listed
from ._errors import AmbiguousIndexWarning, QuorumWarning
from ._frames.base import Adapter, ColumnValues
from ._inputs import Inputs, add_references, select
from ._output import parse_table
from ._settings import Settings, add_settings
from ._source import Source
from ._types import Column, Columns, Data, FrameT, References, Split, StrPath, Values
from ._vectors import add_embeddings

# The program's reason for dropping a row that would otherwise move.
UNLABELED = "it belongs together with training rows but has no label"


class CleanResult(Generic[FrameT]):
    """The cleaned splits. Unpack it like a tuple, or index it by a split's name.

    Attributes:
        splits: The splits by name, in the order in which they unpack. For datasets, this is a `DatasetDict`.
        subsets: For a collection, the result of each subset by its name. The collection itself has no splits.

    Example:
        >>> cleaned = quorum_data.clean(train, test)
        >>> cleaned
        <CleanResult: train 3, test 1; 2 dropped, 0 moved>
        >>> cleaned["test"].index.tolist()
        ['f']
    """

    def __init__(
        self,
        splits: dict[str, FrameT],
        plan: ColumnValues,
        inputs: Inputs,
        subsets: dict[str, CleanResult[FrameT]] | None = None,
    ) -> None:
        self.splits = splits
        self.subsets = subsets or {}
        self._sizes = Counter(plan["to"])
        self._changes = select(plan, [line for line, reason in enumerate(plan["reason"]) if reason])
        self._inputs = inputs

    @property
    def changes(self) -> FrameT:
        """The rows that were dropped or moved, with the `reason`. `to` is the new split, or null for a dropped row.

        For a collection, they also have their `subset`.

        Example:
            >>> quorum_data.clean(train, test).changes[["split", "text", "reason"]]
               split          text                          reason
            c  train  a great film  the same row is kept elsewhere
            e   test   a dull plot  the same row is kept elsewhere
        """
        return cast(FrameT, self._inputs.rows(self._changes))

    def __getitem__(self, split: str) -> FrameT:
        return self._own_splits()[split]

    def __contains__(self, split: object) -> bool:
        return split in self.splits

    def __iter__(self) -> Iterator[FrameT]:
        return iter(self._own_splits().values())

    def __len__(self) -> int:
        return len(self.subsets or self.splits)

    def __repr__(self) -> str:
        sizes = ", ".join(f"{split} {self._sizes[split]:,}" for split in self.splits)
        dropped = self._sizes[None]
        if self.subsets:
            sizes = f"{len(self.subsets):,} subsets with {self._sizes.total() - dropped:,} rows"
        return f"<CleanResult: {sizes}; {dropped:,} dropped, {len(self._changes['to']) - dropped:,} moved>"

    def _own_splits(self) -> dict[str, FrameT]:
        if self.subsets:
            raise TypeError(f"the data has subsets; take the splits of one, as .subsets[{next(iter(self.subsets))!r}]")
        return self.splits


def clean(
    train: Data[FrameT] | Sequence[StrPath] | None = None,
    test: Split[FrameT] | None = None,
    *,
    validation: Split[FrameT] | None = None,
    settings: Settings | None = None,
    drop: str | Sequence[str] = (),
    thorough: bool = False,
    keep: str | Sequence[str] = (),
    divide: bool = True,
    ratios: Sequence[float] | None = None,
    seed: int | None = None,
    max_loss: float | None = None,
    join_similar: bool = False,
    embed: StrPath | None = None,
    embed_endpoint: str | None = None,
    vectors: StrPath | Values | None = None,
    out: StrPath | None = None,
    out_format: Literal["standard", "input"] | None = None,
    reference: References | None = None,
    input: Columns | None = None,
    target: Columns | None = None,
    ignore: Columns | None = None,
    label: Column | None = None,
    text: Column | None = None,
    id: Column | None = None,
    split: Column | None = None,
    group: Columns | None = None,
    time: Column | None = None,
    audio: Column | None = None,
    exact_labels: bool = False,
    thresholds: Mapping[str, Mapping[str, float]] | StrPath | None = None,
    subset: str | Sequence[str] | None = None,
    config: str | None = None,
    header: bool | None = None,
    separator: str | None = None,
    encoding: str | None = None,
    sheet: str | int | None = None,
    threads: int | None = None,
    memory: str | None = None,
    temporary: StrPath | None = None,
    progress: bool | None = None,
) -> CleanResult[FrameT]:
    """Drop duplicate rows, and move related rows into one split, so that the splits no longer overlap.

    The arguments that are not listed here are those of `measure`.

    Args:
        train: The training split or, if no other split is passed, the whole dataset. A table without splits is
            divided into train, validation and test. Leave it out if the settings name the data.
        drop: Checks, problems, families such as `rules`, or names of rules, whose flagged rows are dropped too.
        keep: Splits that must not change, such as a benchmark's test set.
        divide: Whether to divide a table without splits. If not, the result has the one split `data`.
        ratios: The relative sizes of train, validation and test, or of train and test. The default is `(8, 1, 1)`.
        seed: Another seed gives another division. The default is 0.
        max_loss: The share of its distinct rows that a split may lose. The default is 0.5.
        join_similar: Also keep paraphrases and similar images in one split. `embed` or `vectors` finds more
            paraphrases.
        reference: Benchmarks. Training rows that hold one of their items are dropped.
        time: The column of times. Training loses the rows that are later than the start of another split, and a table
            without splits is divided by time.
        out_format: `input` writes the files in `out` in the input's format, instead of CSV or Parquet.
        out: A new folder to write the splits to. It is required unless all splits are frames of one library.

    Returns:
        The splits, in the order train, validation, test, or in that of the mapping that was passed. Frames keep
        their type and index, and arrays, lists of texts and pairs `(X, y)` their type. For other input, the splits are
        the paths of the files in `out`. A collection is written to a folder for each subset, and its result has
        `subsets`. No subset is divided, and its held-out splits stay as they are.

    Raises:
        CommandError: The data cannot be cleaned, or a split would lose too many rows.

    Warns:
        QuorumWarning: A split loses over half its rows, moved rows do not fit the columns of their new split, or rows
            are dropped because they have no label.

    Example:
        >>> train = pd.DataFrame({"text": ["great", "dull", "great", "weak"], "label": [1, 0, 1, 0]})
        >>> test = pd.DataFrame({"text": ["dull", "superb"], "label": [0, 1]})
        >>> train, test = quorum_data.clean(train, test, keep="test")
        >>> train["text"].tolist(), test["text"].tolist()
        (['great', 'weak'], ['dull', 'superb'])
    """
    if is_values(group) and type(group).__name__ != "Index":
        raise TypeError("group must name columns; to clean by an array of groups, add it to a data frame")
    if embed is not None and not join_similar:
        raise TypeError("embed has no effect on cleaning without join_similar=True")
    is_whole = test is None and validation is None
    inputs = Inputs.of(settings, train, {}) if is_whole else Inputs(None, train=train, validation=validation, test=test)
    adapters = {source.adapter for source in inputs.sources.values()}
    returns_frames = len(adapters) == 1 and None not in adapters
    if out is None and not returns_frames:
        raise TypeError("pass out=, a folder for the cleaned files, or pass all splits as data frames of one library")

    with Command("clean", temporary) as command:
        roles = dict(input=input, target=target, ignore=ignore, label=label, text=text, id=id, split=split)
        inputs.add_to(command, **roles, group=group, time=time, audio=audio)
        add_settings(command, settings)
        command.add_options(drop=listed(drop))
        add_references(command, reference)
        add_embeddings(command, list(inputs.sources), embed, embed_endpoint, vectors)
        if isinstance(thresholds, Mapping):
            thresholds = command.write_json("thresholds", dict(thresholds))
        plan_file = command.folder / "plan.csv"
        command.add_paths(thresholds=thresholds, out=out, plan=plan_file)
        command.add_options(keep=listed(keep), subset=listed(subset), config=config, threads=threads)
        command.add_options(json="-", max_loss=max_loss, clean_format=out_format or "standard")
        command.add_options(ratios=ratios_option(ratios), seed=seed)
        command.add_file_options(header, separator, encoding, sheet)
        command.limit_memory(memory)
        command.add_flags(no_split=not divide, join_similar=join_similar, exact_labels=exact_labels)
        command.add_flags(thorough=thorough, progress=True)
        report = command.run(progress)
        plan = inputs.without_redundant_files(parse_table(command.read(plan_file)))

    for doubt in report.get("doubts", []):
        warnings.warn(f"check the reading: {doubt['question']}", QuorumWarning, stacklevel=2)
    if out is not None and "subsets" in report:
        return _collection(report["subsets"], plan, inputs, Path(expand(out)))
    names = list(inputs.sources) if inputs.has_named_splits else [part["split"] for part in report["inputs"]]
    names = output_splits(names, divide, ratios)
    warn_about_losses(Counter(zip(plan["split"], plan["to"], strict=True)))
    warn_about_unlabeled(plan["reason"].count(UNLABELED))
    if reference is not None and report["settings"]["columns"]["text"] is None:
        message = "the data has no texts, so no row was dropped for the reference; pass it as test, with keep='test'"
        warnings.warn(message, QuorumWarning, stacklevel=2)
    if out is not None and not returns_frames:
        return CleanResult(_written_files(Path(expand(out)), names), plan, inputs)

    passed = inputs.passed
    if all(map(keeps_its_type, passed.values())) and len(set(map(type_of_split, passed.values()))) == 1:
        arrays = {
            name: gather([(passed[source.name], rows) for source, rows in _positions(name, plan, inputs)])
            for name in names
        }
        return CleanResult(arrays, plan, inputs)

    split_role = report["settings"]["columns"]["split"]
    frames = {}
    for name in names:
        frame = _assemble(name, plan, inputs)
        if split_role and split_role["column"] in inputs.adapter.column_names(frame):
            frame = _without_old_splits(frame, split_role["column"], name, plan, inputs)
        frames[name] = frame
    return CleanResult(inputs.adapter.split_mapping(frames), plan, inputs)


def _without_old_splits(frame: Any, column: str, split: str, plan: ColumnValues, inputs: Inputs) -> Any:
    """The split column would name the old split of each moved row. Only folds stay, with their new number."""
    if not holds_folds(column) or split not in plan["split"]:
        return inputs.adapter.drop_column(frame, column)
    position = plan["position"][plan["split"].index(split)]
    of_split = inputs.adapter.take(inputs.source(split).frame, [position] * len(frame))
    return inputs.adapter.copy_column(frame, column, of_split)


def _written_files(folder: Path, splits: Iterable[str]) -> dict[str, Any]:
    files = {file.stem: file for file in folder.iterdir()}
    return {name: files[name] for name in splits}


def _collection(reports: Mapping[str, Any], plan: ColumnValues, inputs: Inputs, out: Path) -> CleanResult[Any]:
    lines: dict[str, list[int]] = {name: [] for name in reports}
    for line, name in enumerate(plan["subset"]):
        lines[name].append(line)
    subsets: dict[str, CleanResult[Any]] = {}
    for name, report in reports.items():
        own = select(plan, lines[name])
        del own["subset"]
        files = _written_files(out / name, (each["split"] for each in report["inputs"]))
        subsets[name] = CleanResult(files, own, inputs)
        warn_about_losses(Counter(zip(own["split"], own["to"], strict=True)), subset=name)
    return CleanResult({}, plan, inputs, subsets)


def ratios_option(ratios: Sequence[float] | None) -> str | None:
    if isinstance(ratios, str | int | float):
        raise TypeError("ratios takes two or three numbers, such as (0.8, 0.2) or (8, 1, 1)")
    return None if ratios is None else ":".join(str(float(ratio)) for ratio in ratios)


def output_splits(names: list[str], divide: bool, ratios: Sequence[float] | None) -> list[str]:
    """Return the names of the cleaned splits, given those of the input."""
    if len(names) > 1 or not divide:
        return names
    sizes = [8, 1, 1] if ratios is None else ratios
    divided = ["train", "validation", "test"] if len(sizes) == 3 else ["train", "test"]
    return [name for name, size in zip(divided, sizes, strict=True) if size > 0]


def holds_folds(column: str) -> bool:
    """Whether a split column numbers the folds of a cross-validation, which training code reads from each row."""
    return "fold" in column.lower()


def warn_about_losses(routes: Counter[tuple[str, str | None]], subset: str | None = None) -> None:
    """`routes` counts the rows by their old split and their new one, which is None if they are dropped."""
    sizes: Counter[str] = Counter()
    for (split, _), rows in routes.items():
        sizes[split] += rows
    for split, size in sizes.items():
        dropped = routes[split, None]
        # Dividing a single table moves every row, which is no loss.
        moved = size - dropped - routes[split, split] if len(sizes) > 1 else 0
        if dropped + moved > size / 2:
            advice = ", and pass keep= for a split that must not change" if len(sizes) > 1 and not subset else ""
            warnings.warn(
                f"{f'{subset}: ' if subset else ''}{split} loses {dropped + moved:,} of its {size:,} rows "
                f"({dropped:,} dropped, {moved:,} moved); review .changes{advice}",
                QuorumWarning,
                stacklevel=4 if subset else 3,
            )


def warn_about_unlabeled(dropped: int) -> None:
    if dropped:
        rows = "1 row" if dropped == 1 else f"{dropped:,} rows"
        warnings.warn(
            f"dropped {rows} without a label instead of moving into train; review .changes, and pass keep= for a split "
            "that must not change",
            QuorumWarning,
            stacklevel=3,
        )


def _positions(split: str, plan: ColumnValues, inputs: Inputs) -> list[tuple[Source, list[int]]]:
    """Return the positions of a split's remaining rows, followed by those that move to it from other sources."""
    own = inputs.sources.get(split) or next(iter(inputs.sources.values()))
    positions: dict[Source, list[int]] = {own: []}
    for origin, position, destination in zip(plan["split"], plan["position"], plan["to"], strict=True):
        if destination == split:
            positions.setdefault(inputs.source(origin), []).append(position)
    return [(source, sorted(rows)) for source, rows in positions.items()]


def _assemble(split: str, plan: ColumnValues, inputs: Inputs) -> Any:
    (own, remaining), *moved = _positions(split, plan, inputs)
    frame = inputs.adapter.take(own.frame, remaining)
    for source, rows in moved:
        frame = _move(inputs.adapter, frame, own, source, rows)
    if own.index is not None and own.index.is_unique and not frame.index.is_unique:
        message = f"rows that moved to {split} repeat its index labels; call reset_index() before selecting by label"
        warnings.warn(message, AmbiguousIndexWarning, stacklevel=3)
    return frame


def _move(adapter: Adapter, frame: Any, destination: Source, origin: Source, positions: list[int]) -> Any:
    """Append rows of `origin` to `frame`, the rows of `destination` so far, and warn if they do not fit."""
    wanted, present = set(destination.column_names), set(origin.column_names)
    rows = adapter.take(origin.frame, positions)
    for name in present - wanted:
        rows = adapter.drop_column(rows, name)
    result = adapter.append(frame, rows)

    types = adapter.column_types(result)
    changed = [name for name, old in adapter.column_types(frame).items() if types[name] != old]
    if message := misfit_warning(origin.name, present, destination.name, wanted, changed):
        warnings.warn(message, QuorumWarning, stacklevel=4)
    return result


def misfit_warning(
    origin: str, present: Iterable[str], destination: str, wanted: Iterable[str], changed: Iterable[str]
) -> str | None:
    """Describe how moved rows with the columns `present` do not fit a split with the columns `wanted`."""
    problems = [
        *(f"have no '{name}'" for name in sorted(set(wanted) - set(present))),
        *(f"lose '{name}'" for name in sorted(set(present) - set(wanted))),
        *(f"change the type of '{name}'" for name in changed),
    ]
    if not problems:
        return None
    return (
        f"rows that move from {origin} to {destination} {' and '.join(problems)}; "
        "give the splits the same columns and types, or name one in keep= so that no rows move between them"
    )
