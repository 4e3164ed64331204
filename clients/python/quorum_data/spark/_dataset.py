"""The arguments that `measure` and `clean` share: the frames, and the roles of their columns."""

from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager, closing
from pathlib import Path
from typing import TypeAlias

from pyspark.sql import DataFrame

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
Thresholds: TypeAlias = Mapping[str, Mapping[str, float]] | StrPath
#: The name of a frame that is the whole dataset.
WHOLE = "data"


class Dataset:
    """The splits of a job, with their parts numbered through."""

    def __init__(
        self,
        title: str,
        train: Data,
        validation: DataFrame | None,
        test: DataFrame | None,
        reference: DataFrame | None = None,
    ) -> None:
        self.frames = _named(train, validation, test)
        for name, frame in [*self.frames.items(), *([] if reference is None else [("reference", reference)])]:
            check_frame(name, frame)
        self.title = title
        self.session = next(iter(self.frames.values())).sparkSession
        self.splits = {name: Split(name, frame) for name, frame in self.frames.items()}
        self._reference = None if reference is None else Split("reference", reference)
        self._tables = list(filter(None, [*self.splits.values(), self._reference]))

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
        command.add_options(parts=[f"{name}={len(split.parts)}" for name, split in self.splits.items()])
        command.add_options(reference_parts=self._reference and len(self._reference.parts), buckets=buckets)
        command.add_flags(json=True)
        command.run_silent()
        return plan

    def run(self, plan: Path, exchange: Exchange) -> None:
        run_rounds(self.title, plan, exchange, self._tables)

    def collect_if_small(self, exchange: Exchange, folder: Path) -> list[Path]:
        """Return a file for each split if one process can measure them without rounds, and otherwise none."""
        if not is_small(self._tables) or any(len(split.parts) > 1 for split in self._tables):
            return []
        parts = collect(self.title, exchange, self._tables)
        return [part_file(part, files, folder / f"part-{part.number}") for part, files in parts]

    def _load(self, exchange: Exchange) -> None:
        first = 0
        for split in self._tables:
            with spark_job(self.session, f"{self.title}: read {split.name}"):
                split.number_parts(exchange.load(split), first)
            first += len(split.parts)


def _named(train: Data, validation: DataFrame | None, test: DataFrame | None) -> dict[str, DataFrame]:
    others = {name: frame for name, frame in [("validation", validation), ("test", test)] if frame is not None}
    if not isinstance(train, Mapping):
        return {"train": train, **others} if others else {WHOLE: train}
    if others:
        raise TypeError(f"the first argument is the whole dataset; add {next(iter(others))} to that mapping")
    if not train:
        raise TypeError("there is no data; pass a data frame, or a mapping of split names to data frames")
    for name in train:
        if not name or "=" in name:
            raise ValueError(f"a split's name cannot be empty or contain '='; rename {name!r}")
    return dict(train)
