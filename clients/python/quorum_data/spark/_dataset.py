"""The arguments that `measure` and `clean` share: the frames, and the roles of their columns."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TypeAlias

from pyspark.sql import DataFrame

from .._command import Command
from .._inputs import column_list, role_names
from .._types import StrPath
from ._job import Job
from ._split import Split, check_frame
from ._tasks import active_session, spark_job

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
        frames = _named(train, validation, test)
        for name, frame in [*frames.items(), *([] if reference is None else [("reference", reference)])]:
            check_frame(name, frame)
        self.title = title
        self.session = active_session(next(iter(frames.values())).sparkSession)
        self._all: list[Split] = []
        self.splits = {name: self._add(name, frame) for name, frame in frames.items()}
        self._reference = None if reference is None else self._add("reference", reference)

    def start(
        self,
        command: Command,
        roles: Mapping[str, str | Sequence[str] | None],
        thresholds: Thresholds | None,
        buckets: int | None,
    ) -> tuple[Job, Path]:
        """Complete and run `quorum mapreduce start`. Return the job and the path of its plan."""
        plan = command.folder / "plan"
        for role, columns in roles.items():
            listed = columns if columns is None or isinstance(columns, str) else column_list(columns)
            command.add_options(**{role: role_names(role, listed)})
        if isinstance(thresholds, Mapping):
            thresholds = command.write_json("thresholds", dict(thresholds))
        command.add_paths(thresholds=thresholds, plan=plan)
        command.add_options(parts=[f"{name}={len(split.parts.numbers)}" for name, split in self.splits.items()])
        command.add_options(reference_parts=self._reference and len(self._reference.parts.numbers), buckets=buckets)
        command.add_flags(json=True)
        command.run_silent()
        return Job(self.session, self.title, self._all, plan), plan

    def _add(self, name: str, frame: DataFrame) -> Split:
        with spark_job(self.session, f"{self.title}: count the rows of {name}"):
            self._all.append(Split(name, frame, self._all[-1].parts.numbers.stop if self._all else 0))
        return self._all[-1]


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
