"""The arguments that `measure` and `clean` share: the frames, and the roles of their columns."""

from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager, closing
from pathlib import Path
from typing import Any, TypeAlias

from pyspark.sql import DataFrame, SparkSession

from .._command import Command, expand
from .._inputs import column_list, role_names
from .._types import StrPath
from ._connect import is_connect
from ._exchange import Exchange
from ._folder_exchange import FolderExchange
from ._job import collect, is_small, run_rounds
from ._round import part_file
from ._shuffle_exchange import ShuffleExchange
from ._split import Split, check_frame
from ._tasks import spark_job

Data: TypeAlias = DataFrame | Mapping[str, DataFrame]
Subsets: TypeAlias = Mapping[str, Mapping[str, DataFrame]]
Thresholds: TypeAlias = Mapping[str, Mapping[str, float]] | StrPath
#: The name of a frame that is the whole dataset.
WHOLE = "data"


class Dataset:
    """The splits of a job, subset by subset. It has none if the tasks read files.

    Attributes:
        subsets: The splits by name for each subset. Data without subsets has one with an empty name.
    """

    def __init__(
        self,
        title: str,
        train: Data | Subsets | None,
        validation: DataFrame | None = None,
        test: DataFrame | None = None,
        reference: DataFrame | None = None,
        session: SparkSession | None = None,
    ) -> None:
        """For files, `train` is None, and `session` or the active one runs the tasks."""
        frames = {} if train is None else _by_subset(train, validation, test)
        for subset, splits in frames.items():
            for name, frame in splits.items():
                check_frame(_qualified(subset, name), frame)
        if reference is not None:
            check_frame("reference", reference)
        self.title = title
        self.frames = frames.get("", {})
        first = next((frame for splits in frames.values() for frame in splits.values()), None)
        self.session = (session or SparkSession.active()) if first is None else first.sparkSession
        self.subsets = {
            subset: {name: Split(_qualified(subset, name), frame) for name, frame in splits.items()}
            for subset, splits in frames.items()
        }
        self._reference = None if reference is None else Split("reference", reference)
        self._tables = {
            subset: list(filter(None, [*splits.values(), self._reference])) for subset, splits in self.subsets.items()
        }
        self._distinct = list(dict.fromkeys(split for tables in self._tables.values() for split in tables))

    @property
    def splits(self) -> dict[str, Split]:
        """The splits of data without subsets."""
        return self.subsets[""]

    def exchange(self, scratch: StrPath | None, temporary: Path) -> AbstractContextManager[Exchange]:
        """Return the place for the job's parts and records. `temporary` is a folder on the driver."""
        if scratch is not None:
            return closing(FolderExchange(self.session, expand(scratch)))
        if is_connect(self.session):
            raise TypeError(
                "Spark Connect cannot keep records on the executors; pass scratch=, a folder that this process and "
                "every executor can write to"
            )
        return closing(ShuffleExchange(self.session, temporary))

    def start(
        self,
        command: Command,
        exchange: Exchange,
        roles: Mapping[str, str | Sequence[str] | None],
        thresholds: Thresholds | None,
        buckets: int | None,
    ) -> Path:
        """Read the frames, and complete and run `quorum mapreduce start`. Return the path of the plan."""
        plan = command.folder / "plan"
        for role, columns in roles.items():
            listed = columns if columns is None or isinstance(columns, str) else column_list(columns)
            command.add_options(**{role: role_names(role, listed)})
        if isinstance(thresholds, Mapping):
            thresholds = command.write_json("thresholds", dict(thresholds))
        command.add_paths(thresholds=thresholds, plan=plan)
        self._load(exchange)
        for splits in self.subsets.values():
            command.add_options(parts=[f"{split.name}={len(split.parts)}" for split in splits.values()])
        command.add_options(reference_parts=self._reference and len(self._reference.parts), buckets=buckets)
        command.add_flags(json=True)
        command.run_silent()
        return plan

    def run(self, plan: Path, exchange: Exchange) -> None:
        run_rounds(self.title, plan, exchange, self._tables)

    def collect_if_small(self, exchange: Exchange, folder: Path) -> list[Path]:
        """Return a file for each split if one process can measure them without rounds, and otherwise none."""
        if not is_small(self._distinct) or any(len(split.parts) > 1 for split in self._distinct):
            return []
        parts = zip(self._distinct, collect(self.title, exchange, self._distinct), strict=True)
        files = {split: part_file(*part, folder / f"part-{number}") for number, (split, part) in enumerate(parts)}
        return [files[split] for tables in self._tables.values() for split in tables]

    def _load(self, exchange: Exchange) -> None:
        for split in self._distinct:
            with spark_job(self.session, f"{self.title}: read {split.name}"):
                split.divide(exchange.load(split))


def _qualified(subset: str, split: str) -> str:
    return f"{subset}/{split}" if subset else split


def has_subsets(data: object) -> bool:
    return isinstance(data, Mapping) and any(isinstance(value, Mapping) for value in data.values())


def _by_subset(train: Any, validation: DataFrame | None, test: DataFrame | None) -> dict[str, dict[str, DataFrame]]:
    if not has_subsets(train) or validation is not None or test is not None:
        return {"": _named(train, validation, test)}
    for name, splits in train.items():
        if not isinstance(name, str) or "" in name.split("/"):
            raise ValueError(f"a subset needs a name such as 'de' or 'de/news'; rename {name!r}")
        if not isinstance(splits, Mapping):
            raise TypeError(f"{name}: a subset is a mapping of split names to data frames, such as {{'train': frame}}")
    return {name: _named(train[name], None, None) for name in sorted(train)}


def _named(train: Data, validation: DataFrame | None, test: DataFrame | None) -> dict[str, DataFrame]:
    others = {name: frame for name, frame in [("validation", validation), ("test", test)] if frame is not None}
    if not isinstance(train, Mapping):
        return {"train": train, **others} if others else {WHOLE: train}
    if others:
        raise TypeError(f"the first argument is the whole dataset; add {next(iter(others))} to that mapping")
    if not train:
        raise TypeError("there is no data; pass a data frame, or a mapping of split names to data frames")
    for name in train:
        if not name or "=" in name or "/" in name:
            raise ValueError(f"a split's name cannot be empty or contain '=' or '/'; rename {name!r}")
    return dict(train)
