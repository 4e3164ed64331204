"""`clean`: remove duplicates and leakage on a cluster."""

import warnings
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from pyspark.sql import DataFrame
from pyspark.sql import functions as F
from pyspark.sql.types import StringType

from .._clean import (
    UNLABELED,
    holds_folds,
    misfit_warning,
    output_splits,
    ratios_option,
    warn_about_losses,
    warn_about_unlabeled,
)
from .._command import Command, listed
from .._errors import CommandError, QuorumWarning
from .._inputs import unused_name
from .._settings import Settings, add_settings
from .._types import StrPath
from ._changes import DETAILS, Changes
from ._dataset import Data, Dataset, Thresholds, has_subsets
from ._frames import quoted
from ._split import Split, variant_columns
from ._tasks import spark_job


class CleanResult:
    """The cleaned splits, as lazy data frames. Unpack it like a tuple, or index it by a split's name.

    Attributes:
        splits: The splits by name, in the order in which they unpack.
        scratch: The subfolder of `scratch=` that the frames read, if any. Delete it when you have written them.
    """

    def __init__(
        self, splits: dict[str, DataFrame], inputs: Mapping[str, Split], changes: Changes, scratch: Path | None = None
    ) -> None:
        self.scratch = scratch
        self.splits = splits
        self._inputs = list(inputs.values())
        self._changes = changes

    @property
    def changes(self) -> DataFrame:
        """The rows that were dropped or moved, with the `reason`. `to` is the new split, or null for a dropped row."""
        taken = {name for source in self._inputs for name in source.columns}
        details = [F.col(name).alias(unused_name(name, taken)) for name in DETAILS]
        frames = [
            self._changes.joined(source).where(F.col("reason").isNotNull()).select(*details, *source.restored())
            for source in self._inputs
        ]
        return _concatenated(frames)

    def __getitem__(self, split: str) -> DataFrame:
        return self.splits[split]

    def __contains__(self, split: object) -> bool:
        return split in self.splits

    def __iter__(self) -> Iterator[DataFrame]:
        return iter(self.splits.values())

    def __len__(self) -> int:
        return len(self.splits)

    def __repr__(self) -> str:
        sizes = ", ".join(f"{split} {self._changes.count(to=split):,}" for split in self.splits)
        dropped = self._changes.count(to=None)
        changed = self._changes.count() - self._changes.count(reason=None)
        return f"<CleanResult: {sizes}; {dropped:,} dropped, {changed - dropped:,} moved>"


def clean(
    train: Data,
    test: DataFrame | None = None,
    *,
    validation: DataFrame | None = None,
    settings: Settings | None = None,
    keep: str | Sequence[str] = (),
    divide: bool = True,
    ratios: Sequence[float] | None = None,
    seed: int | None = None,
    max_loss: float | None = None,
    join_similar: bool = False,
    reference: DataFrame | None = None,
    input: str | Sequence[str] | None = None,
    target: str | Sequence[str] | None = None,
    ignore: str | Sequence[str] | None = None,
    label: str | None = None,
    text: str | None = None,
    id: str | None = None,
    split: str | None = None,
    group: str | Sequence[str] | None = None,
    subset: str | None = None,
    exact_labels: bool = False,
    thresholds: Thresholds | None = None,
    buckets: int | None = None,
    scratch: StrPath | None = None,
) -> CleanResult:
    """Drop duplicate rows, and move related rows into one split, so that the splits no longer overlap.

    The arguments are those of `quorum_data.clean` and `quorum_data.spark.measure`. The data must be the frames of one
    dataset, so clean a collection subset by subset.

    Args:
        subset: The subset that the frames are, whose block in the settings then applies.

    Returns:
        The splits, in the order train, validation, test, or in that of the mapping that was passed. They read the
        input again whenever they are used, so write them elsewhere before you replace it. With `scratch`, they read a
        copy in the folder `CleanResult.scratch` instead.

    Raises:
        CommandError: The data cannot be cleaned, or `join_similar` is set, which needs all rows on one machine.

    Warns:
        QuorumWarning: A split loses over half its rows, moved rows do not fit the columns of their new split, or rows
            are dropped because they have no label.

    Example:
        >>> train, test = quorum_data.spark.clean(train, test, label="stars", keep="test")
        >>> train.write.parquet("s3a://reviews/clean/train")
    """
    if has_subsets(train):
        raise TypeError("Spark cleans one subset at a time; call clean(splits, subset=name) for each")
    if train is None:
        raise TypeError("there is no data; pass a data frame, or a mapping of split names to data frames")
    with Command("mapreduce start") as start, Command("mapreduce report") as report:
        add_settings(start, settings)
        start.add_options(subset=subset)
        start.add_options(keep=listed(keep), checks="none", max_loss=max_loss)
        start.add_options(ratios=ratios_option(ratios), seed=seed)
        start.add_flags(clean=True, no_split=not divide, join_similar=join_similar, exact_labels=exact_labels)
        dataset = Dataset("quorum clean", train, validation, test, reference)
        roles = dict(label=label, text=text, id=id, split=split, group=group)
        roles |= dict(input=input, target=target, ignore=ignore)
        if scratch is not None:
            _refuse_variants(dataset.frames)
        with dataset.exchange(scratch, start.folder) as exchange:
            plan = dataset.start(start, exchange, roles, thresholds, buckets)
            dataset.run(plan, exchange)
            with spark_job(dataset.session, "quorum clean: list the changes"):
                changes = Changes(exchange, dataset.splits.values())
        report.add_options(plan=plan, fail_on="none", json="-")
        document = report.run()

    inputs = dataset.splits
    names = list(inputs) if len(inputs) > 1 else [part["split"] for part in document["inputs"]]
    outputs = output_splits(names, divide, ratios)
    routes = {(name, to): changes.count(split=name, to=to) for name in names for to in [*outputs, None]}
    warn_about_losses(Counter(routes))
    warn_about_unlabeled(changes.count(reason=UNLABELED))

    split_role = document["settings"]["columns"]["split"]
    frames = {}
    for name in outputs:
        frame = _assemble(name, inputs, changes)
        frames[name] = _without_old_splits(frame, split_role["column"], name, inputs, changes) if split_role else frame
    return CleanResult(frames, inputs, changes, None if scratch is None else exchange.folder.path)


def _without_old_splits(
    frame: DataFrame, column: str, split: str, inputs: Mapping[str, Split], changes: Changes
) -> DataFrame:
    """The split column would name the old split of each moved row. Only folds stay, with their new number."""
    source = next(iter(inputs.values()))
    of_split = changes.joined(source).where(F.col("split") == split).select(*source.restored())
    fold = of_split.select(quoted(column)).first() if holds_folds(column) else None
    if fold is None:
        return frame.drop(quoted(column))
    return frame.withColumn(column, F.lit(fold[0]).cast(frame.schema[column].dataType))


def _refuse_variants(frames: Mapping[str, DataFrame]) -> None:
    """The copy in the scratch folder has variants as JSON, which lacks some of their types."""
    for name, frame in frames.items():
        if columns := variant_columns(frame):
            message = f"{name}: the variant column '{columns[0]}' cannot be cleaned with scratch=; apply to_json to it"
            raise CommandError(message, "not_supported")


def _assemble(name: str, inputs: Mapping[str, Split], changes: Changes) -> DataFrame:
    """Return a split's remaining rows, followed by those that move to it."""
    own = inputs.get(name) or next(iter(inputs.values()))
    others = [source for source in inputs.values() if source is not own and changes.count(input=source.name, to=name)]
    frames = [changes.joined(each).where(F.col("to") == name).select(*each.restored()) for each in [own, *others]]
    types = dict(frames[0].dtypes)
    for source, frame in zip(others, frames[1:], strict=True):
        new_types = dict(_concatenated([frames[0], frame]).dtypes)
        changed = [column for column in own.columns if new_types[column] != types[column]]
        if message := misfit_warning(source.name, source.columns, own.name, own.columns, changed):
            warnings.warn(message, QuorumWarning, stacklevel=3)
    return _concatenated(frames).select(*map(quoted, own.columns))


def _concatenated(frames: Sequence[DataFrame]) -> DataFrame:
    """A column that is text in any frame becomes text. Spark would parse the text instead, which can fail."""
    texts = {field.name for frame in frames for field in frame.schema if isinstance(field.dataType, StringType)}
    result, *others = (
        frame.select(*(quoted(n).cast("string").alias(n) if n in texts else quoted(n) for n in frame.columns))
        for frame in frames
    )
    for frame in others:
        result = result.unionByName(frame, allowMissingColumns=True)
    return result
