"""The result of one check, with the rows that it is about."""

import warnings
from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import groupby
from typing import Any, Generic, cast

from . import _html
from ._errors import AmbiguousIndexWarning
from ._frames.base import ColumnValues
from ._inputs import Inputs, select
from ._output import parse_table
from ._types import FrameT, Tier, Verdict

#: The columns that `rows` has for every check. The others appear if they have values, or if there are no rows.
_COMMON_COLUMNS = ("split", "position", "group", "surplus")
#: The columns that list the values of all of a row's findings. The others show those of its main finding.
_LISTED_COLUMNS = ("kind", "column", "other_split")
_VERDICTS: tuple[Verdict, ...] = ("skipped", "pass", "warn", "fail")


class CheckResult(Generic[FrameT]):
    """One check of a `Report`. It is true unless its verdict is `fail`.

    Attributes:
        id: The name of the check, such as `duplicates.exact`.
        verdict: `pass`, `warn`, `fail` or `skipped`.
        tier: `defect` or `observation`, or None if nothing is open. Observations pass the default gate even if the
            verdict is `fail`.
        subset: In the report of a collection, the subset whose result this is: the first with the worst verdict.
        summary: What was found, or why the check was skipped.
        advice: What to do about it, if anything.
        cause: The check whose warning or failure this one only repeats, if any.
        values: The measured values, as in the JSON report.
        examples: The few examples that the report shows.
        findings: The single faults, each with its `column`, `splits`, `kind`, `size` and own `values`, whether it is
            `accepted`, and otherwise the line to `accept` it with.
        not_searched: What a search left out, each with its `subject`, its `cause` and the number of `rows`.

    Example:
        >>> check = quorum_data.measure(train=train, test=test)["duplicates.exact"]
        >>> check.verdict, check.summary
        ('fail', '1 of 4 rows in train is a duplicate')
        >>> check.values["splits"][0]["surplus_rows"]
        1
    """

    def __init__(
        self, result: Mapping[str, Any], rows_csv: str | None, inputs: Inputs | str, splits: Sequence[str]
    ) -> None:
        """If the rows cannot be listed, `inputs` is the reason."""
        self.id: str = result["id"]
        self.verdict: Verdict = result["verdict"]
        self.tier: Tier | None = result.get("tier")
        self.subset: str | None = result.get("subset")
        self.summary: str = result["summary"]
        self.advice: str | None = result["advice"]
        self.cause: str | None = result.get("cause")
        self.values: dict[str, Any] = result["values"]
        self.examples: list[dict[str, Any]] = result["examples"]
        self.findings: list[dict[str, Any]] = [each for each in result.get("findings", []) if each["verdict"] != "pass"]
        self.not_searched: list[dict[str, Any]] = result.get("not_searched", [])
        self._rows_csv = rows_csv
        self._local_inputs = inputs
        self._splits = splits

    @property
    def rows(self) -> FrameT:
        """All rows that the check is about, once each, with their own index and columns.

        The added columns include `split`, `position` (in the frame that was passed), `group` (shared by rows that
        belong together) and `surplus`. The frame is empty if the check was skipped or is not about rows.

        Example:
            >>> report = quorum_data.measure(train=train, test=test)
            >>> report["leakage.exact_overlap"].rows[["split", "position", "text"]]
               split  position         text
            b  train         1  a dull plot
            e   test         0  a dull plot
        """
        return cast(FrameT, self._inputs.rows(self._details))

    @property
    def surplus(self) -> FrameT:
        """The rows beyond the first of each group, in all splits. For leakage, they are those in the later split.

        To remove them from a split, use `drop_surplus` or `surplus_in`.

        Warns:
            AmbiguousIndexWarning: Other rows have the same index labels, so `drop` could remove the wrong ones.

        Example:
            >>> report = quorum_data.measure(train=train, test=test)
            >>> report["duplicates.exact"].surplus["split"].to_dict()
            {'c': 'train'}
        """
        return self._surplus(None)

    def surplus_in(self, split: str) -> FrameT:
        """Return the surplus rows of one split.

        Example:
            >>> report = quorum_data.measure(train=train, test=test)
            >>> train.drop(report["duplicates.exact"].surplus_in("train").index).index.tolist()
            ['a', 'b', 'd']
        """
        return self._surplus(split)

    def drop_surplus(self, split: str | None = None) -> FrameT:
        """Return the frame that was passed, without its surplus rows. This works with any library and any index.

        Args:
            split: The frame to return, if several were measured. Omit it for one frame with a split column.

        Example:
            >>> report = quorum_data.measure(train=train, test=test)
            >>> report["leakage.exact_overlap"].drop_surplus("test")
                       text label
            f  a fine score  good
        """
        if split is None and len(self._inputs.sources) > 1:
            raise TypeError(f"name the split to drop rows from; the splits are: {', '.join(self._splits)}")
        dropped = set(self._surplus_details(split)["position"])
        source = self._inputs.source(split or self._splits[0])
        if source.adapter is None:
            raise TypeError(f"{source.name} was read from files; use quorum_data.clean() to write a cleaned copy")
        if split is not None and len(self._splits) > len(self._inputs.sources):
            raise TypeError(
                f"'{split}' is only part of the frame that was measured; call drop_surplus() for the whole frame "
                f"with all its splits, or surplus_in({split!r}) for the rows to drop"
            )
        kept = [position for position in range(len(source.frame)) if position not in dropped]
        return cast(FrameT, source.adapter.take(source.frame, kept))

    def __bool__(self) -> bool:
        return self.verdict != "fail"

    def __repr__(self) -> str:
        return f"<{self.id}: {self.verdict}{f' in {self.subset}' if self.subset else ''}, {self.summary}>"

    def _repr_html_(self) -> str:
        return _html.container(_html.check_table([self]))

    @property
    def _counted_verdict(self) -> Verdict:
        """The verdict that a report counts. Observations are at most a warning."""
        failing = {each.get("tier") for each in self.findings if each["verdict"] == "fail" and not each["accepted"]}
        return "warn" if self.verdict == "fail" and failing == {"observation"} else self.verdict

    @property
    def _inputs(self) -> Inputs:
        if isinstance(self._local_inputs, str):
            raise TypeError(f"{self.id}: {self._local_inputs}")
        return self._local_inputs

    def _flagged_lines(self) -> ColumnValues:
        """Return a line for each finding about a row, in the order of the rows."""
        return parse_table(self._rows_csv) if self._rows_csv else {}

    @cached_property
    def _details(self) -> ColumnValues:
        findings = self._flagged_lines()
        if not findings.get("split"):
            return {name: [] for name in (*_COMMON_COLUMNS, *_LISTED_COLUMNS, "score", "suggested_label")}
        return _one_line_per_row(
            {
                name: values
                for name, values in self._inputs.without_redundant_files(findings).items()
                if name in _COMMON_COLUMNS or any(value is not None for value in values)
            }
        )

    def _surplus_details(self, split: str | None) -> ColumnValues:
        if split is not None and split not in self._splits:
            raise KeyError(f"there is no split '{split}'; the splits are: {', '.join(self._splits)}")
        splits, is_surplus = self._details["split"], self._details["surplus"]
        lines = [line for line, name in enumerate(splits) if is_surplus[line] and split in (None, name)]
        return select(self._details, lines)

    def _surplus(self, split: str | None) -> FrameT:
        details = self._surplus_details(split)
        frame = self._inputs.rows(details, split)
        for source in [self._inputs.source(split)] if split else self._inputs.sources.values():
            labels = self._inputs.adapter.index(frame)
            if labels is None or source.index is None or labels.nlevels != source.index.nlevels:
                continue
            if source.index.isin(labels).sum() > sum(self._inputs.source(name) is source for name in details["split"]):
                argument = repr(details["split"][0]) if len(self._inputs.sources) > 1 else ""
                warnings.warn(
                    f"other rows of {source.name} have the same index labels as these surplus rows, so dropping the "
                    f"labels from {source.name} would remove the wrong rows; "
                    f"report[{self.id!r}].drop_surplus({argument}) drops by position",
                    AmbiguousIndexWarning,
                    stacklevel=3,
                )
                break
        return cast(FrameT, frame)


class JointResult(CheckResult[FrameT]):
    """The checks that a problem's id such as `leakage.copies` stands for, as one check with their worst verdict.

    `values` has those of each check by its id. Each of the `findings` and `rows` names its `check`.
    """

    def __init__(self, problem_id: str, checks: Sequence[CheckResult[FrameT]]) -> None:
        ranked = sorted(checks, key=lambda check: (-_VERDICTS.index(check.verdict), check.tier != "defect"))
        worst = ranked[0]
        alarms = [check for check in ranked if check.verdict in ("warn", "fail")]
        tiers = {check.tier for check in checks}
        result = {
            "id": problem_id,
            "verdict": worst.verdict,
            "tier": next((tier for tier in ("defect", "observation") if tier in tiers), None),
            "subset": worst.subset,
            "summary": "; ".join(dict.fromkeys(check.summary for check in alarms or [worst])),
            "advice": worst.advice,
            "values": {check.id: check.values for check in checks},
            "examples": [example for check in ranked for example in check.examples],
            "findings": [finding | {"check": check.id} for check in ranked for finding in check.findings],
            "not_searched": [gap for check in checks for gap in check.not_searched],
        }
        super().__init__(result, None, worst._local_inputs, worst._splits)
        self._checks = checks

    def _flagged_lines(self) -> ColumnValues:
        joined: dict[str, list[Any]] = {}
        for check in self._checks:
            lines = check._flagged_lines()
            for name, values in {**lines, "check": [check.id] * len(lines.get("split", []))}.items():
                joined.setdefault(name, []).extend(values)
        if not joined["check"]:
            return {}
        rows = [(self._splits.index(split), at) for split, at in zip(joined["split"], joined["position"], strict=True)]
        order = sorted(range(len(rows)), key=rows.__getitem__)
        ordered = select(joined, order)
        return {**ordered, "group": _joined_groups(ordered)}


def _joined_groups(lines: ColumnValues) -> list[int | None]:
    """Number the groups of several checks anew, from 0. Groups that share a row become one."""
    parents: dict[object, object] = {}

    def root(key: object) -> object:
        while (parent := parents.setdefault(key, key)) != key:
            parents[key] = parents[parent]
            key = parent
        return key

    rows = list(zip(lines["split"], lines["position"], strict=True))
    first_rows: dict[tuple[str, int], object] = {}
    for row, check, group in zip(rows, lines["check"], lines["group"], strict=True):
        if group is not None:
            parents[root(row)] = root(first_rows.setdefault((check, group), row))
    numbers: dict[object, int] = {}
    return [numbers.setdefault(root(row), len(numbers)) if row in parents else None for row in rows]


def _one_line_per_row(findings: ColumnValues) -> ColumnValues:
    """Merge the findings about each row, which are adjacent. A row is surplus if any of them says so."""
    splits, positions = findings["split"], findings["position"]
    rows = [list(lines) for _, lines in groupby(range(len(splits)), lambda line: (splits[line], positions[line]))]
    if len(rows) == len(splits):
        return findings
    merged = select(findings, [max(lines, key=findings["surplus"].__getitem__) for lines in rows])
    for name in findings.keys() & {*_LISTED_COLUMNS, "check"}:
        values = findings[name]
        merged[name] = [", ".join(sorted({values[line] for line in lines} - {None})) or None for lines in rows]
    return merged
