"""`consensus`: aggregate votes into labels."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Generic, Literal

from . import _html
from ._command import Command, comma_separated
from ._frames import default_adapter
from ._inputs import column_list, role_names
from ._output import parse_table
from ._source import Source
from ._types import Column, Columns, FrameT, KeyedValues, StrPath, Table
from ._vote_types import VoteTypes

LabelMethod = Literal["majority", "weighted-majority", "wawa", "dawid-skene", "one-coin", "mace", "glad"]
TranscriptMethod = Literal["rover", "weighted-rover", "classic-rover", "wer-medoid"]


class ConsensusResult(Generic[FrameT]):
    """The aggregated labels, and what the votes say about the workers.

    Attributes:
        labels: One row per task: `task`, `label`, `support`, `votes`, `agreement` and `confidence`.
        workers: One row per worker, with the `reliability` and its 95 % interval from `low` to `high`.
        report: Ties, agreement coefficients and scores against gold, as `quorum consensus --json` writes them.

    Example:
        >>> votes = pd.DataFrame({"task": [1, 1, 2], "worker": ["a", "b", "a"], "label": ["cat", "cat", "dog"]})
        >>> result = quorum_data.consensus(votes, gold={1: "cat", 2: "cat"})
        >>> result.workers["answers"].tolist(), result.report["gold"]["accuracy"]
        ([2, 1], 0.5)
    """

    def __init__(self, labels: FrameT, workers: FrameT, report: dict[str, Any]) -> None:
        self.labels = labels
        self.workers = workers
        self.report = report

    def __repr__(self) -> str:
        return f"<ConsensusResult: {self._summary()}>"

    def _repr_html_(self) -> str:
        return _html.container(
            _html.paragraph(self._summary()),
            _html.data_frame(self.labels),
            _html.collapsed("Workers", _html.data_frame(self.workers)),
        )

    def _summary(self) -> str:
        return "{method}; tasks {tasks:,}, votes {votes:,}, ties {ties:,}".format_map(self.report)


def consensus(
    votes: Table[FrameT],
    method: LabelMethod | TranscriptMethod | Literal["copeland"] = "majority",
    *,
    task: Column | None = None,
    worker: Columns | None = None,
    label: Column | None = None,
    gold: Table[Any] | KeyedValues | None = None,
    weights: Table[Any] | KeyedValues | None = None,
    policy: str | None = None,
    match: Literal["answer", "word", "pair", "path"] | None = None,
    normalise: str | Sequence[str] | None = None,
    exact_labels: bool = False,
    header: bool | None = None,
    separator: str | None = None,
    encoding: str | None = None,
    sheet: str | int | None = None,
    temporary: StrPath | None = None,
) -> ConsensusResult[FrameT]:
    """Aggregate several annotators' votes into one label per task, with a confidence.

    The arguments that are not listed here are those of `measure`.

    Args:
        votes: A table with one row per vote, or with one row per task and one column per worker.
        method: How to aggregate. The ROVER variants and `wer-medoid` are for transcripts, `copeland` for rankings.
        task: The column that identifies the task.
        worker: The column that identifies the worker, or a list with each worker's column.
        label: The answer column.
        gold: Correct labels to score against: a table with `task` and `label`, or a dict or Series by task.
        weights: For `weighted-majority`: a table with `worker` and `weight`, or a dict or Series by worker.
        policy: Also count the tasks that this quorum, such as `"4/7"`, would settle.
        match: Whether `policy` compares whole answers, each word or each pair. With `"path"`, labels such as
            `Fluency/Grammar` also vote for their ancestors.
        normalise: The differences to ignore in transcripts, such as `["case", "punctuation"]`, or `"none"`.

    Raises:
        CommandError: The votes cannot be read, or the options do not fit the method.

    Example:
        >>> votes = pd.DataFrame({"task": [7, 7, 7], "worker": ["a", "b", "c"], "label": ["cat", "dog", "cat"]})
        >>> quorum_data.consensus(votes, method="wawa").labels[["task", "label", "support", "votes"]]
           task label  support  votes
        0     7   cat        2      3
    """
    source = Source("votes", votes)
    with Command("consensus", temporary) as command:
        command.add_options(task=role_names("task", task), worker=_workers(worker), label=role_names("label", label))
        command.add_operands([source.file(command)])
        if gold is not None:
            command.add_options(gold=Source("gold", _as_table(gold, "task", "label")).file(command))
        if weights is not None:
            command.add_options(weights=Source("weights", _as_table(weights, "worker", "weight")).file(command))
        command.add_options(method=method, policy=policy, match=match, normalise=comma_separated(normalise))
        command.add_file_options(header, separator, encoding, sheet)
        command.add_flags(exact_labels=exact_labels)
        labels_file = command.folder / "labels.csv"
        command.add_options(out=labels_file, json="-")
        report = command.run()
        labels = parse_table(command.read(labels_file))

    types = VoteTypes(source, report)
    workers = [
        {**_flatten(statistics), "worker": name}
        for statistics, name in zip(report["workers"], types.workers(), strict=True)
    ]
    adapter = source.adapter or default_adapter()
    return ConsensusResult(adapter.from_columns(types.labels(labels)), adapter.from_records(workers), report)


def _workers(columns: Columns | None) -> str | None:
    names = role_names("worker", column_list(columns))
    if len(names) > 1 and (invalid := [name for name in names if "," in name]):
        raise ValueError(f"worker: the column '{invalid[0]}' has a comma in its name; rename it")
    return ",".join(names) if names else None


def _as_table(data: object, key: str, value: str) -> object:
    """Turn a dict or a pandas Series into rows."""
    if isinstance(data, KeyedValues) and not hasattr(data, "columns"):
        return [{key: name, value: item} for name, item in data.items()]
    return data


def _flatten(worker: dict[str, Any]) -> dict[str, Any]:
    """Return a worker's scalar statistics. The confusion matrix stays in the report."""
    gold = {f"gold_{name}": value for name, value in (worker.get("gold") or {}).items()}
    return {name: value for name, value in worker.items() if name not in ("gold", "confusion")} | gold
