"""The result of `measure`."""

import copy
import difflib
import json
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, Generic

from . import _html
from ._check import CheckResult
from ._inputs import Inputs
from ._problem import Problem, quoted_lines, read_problem
from ._types import FrameT, StrPath, Verdict

_OUTCOMES: dict[Verdict, str] = {"fail": "failed", "warn": "warned", "pass": "passed", "skipped": "skipped"}


class Report(Generic[FrameT]):
    """The results of all checks. It is true if the data passes the `fail_on` gate.

    Index it by a check's name, or iterate over its checks.

    Attributes:
        verdict: The worst verdict, whatever the gate.
        passed: Whether the data passes the gate.
        failures: The reason for each check that fails the gate, by its name.
        problems: What is wrong and not accepted, the worst first.
        not_searched: Sentences on what the searches have left out, if anything.
        notes: What was compared, and what was inferred about the data.
        reading: The files that were `read` and `left_out`, the `rewritten` cells and the columns' `roles`.
        shape: What the examples are, such as `table`, `text`, `chat` or `preference`.
        splits: The number of rows in each split.
        changes: How the data differs from that of `compare`, by names such as `changes.rows`.

    Example:
        >>> report = quorum_data.measure(train=train, test=test, fail_on="duplicates")
        >>> bool(report), report.failures
        (False, {'duplicates.exact': '1 of 4 rows in train is a duplicate'})
        >>> [check.id for check in report if check.verdict == "fail"]
        ['duplicates.exact', 'leakage.exact_overlap']
    """

    def __init__(
        self,
        document: dict[str, Any],
        html: str,
        markdown: str,
        rows_csv: Mapping[str, str],
        inputs: Inputs | None,
        baseline: str = "",
    ) -> None:
        self._document = document
        self.verdict: Verdict = document["verdict"]
        self.passed: bool = document["gate"]["passed"]
        self.failures: dict[str, str] = {
            failure["id"]: failure["reason"] if failure["could_run"] else f"could not run: {failure['reason']}"
            for failure in document["gate"]["failures"]
        }
        self.problems: list[Problem] = [read_problem(entry) for entry in document.get("problems", [])]
        self.not_searched: list[str] = document.get("not_searched", [])
        self.notes: list[str] = document["notes"]
        self.reading: dict[str, Any] = document["reading"]
        self.shape: str = document["settings"]["examples"]["shape"]
        self.splits: dict[str, int] = {split["split"]: split["rows"] for split in document["inputs"]}
        self._checks: dict[str, CheckResult[FrameT]] = {
            check["id"]: CheckResult(check, rows_csv.get(check["id"]), inputs, list(self.splits))
            for check in document["checks"]
        }
        self.changes: dict[str, CheckResult[FrameT]] = {
            change["id"]: CheckResult(change, None, inputs, list(self.splits))
            for change in document.get("comparison", {}).get("changes", [])
            if change["verdict"] in ("warn", "fail")
        }
        # Frames reach the program as temporary files, whose names would mean nothing.
        self._has_frames = inputs is not None and any(not source.paths for source in inputs.sources.values())
        self._baseline = baseline
        self._html = html
        self._markdown = markdown

    def to_dict(self) -> dict[str, Any]:
        """Return the report as `quorum measure --json` writes it.

        Example:
            >>> quorum_data.measure(train).to_dict()["schema"]
            'quorum.report/1'
        """
        return copy.deepcopy(self._document)

    def to_html(self) -> str:
        """Return the report as a self-contained page.

        Example:
            >>> quorum_data.measure(train).to_html().splitlines()[0]
            '<!doctype html>'
        """
        return self._html

    def to_markdown(self) -> str:
        """Return the report as Markdown, for a pull request or a job summary.

        Example:
            >>> "duplicates.exact" in quorum_data.measure(train).to_markdown()
            True
        """
        return self._markdown

    def save(self, path: StrPath) -> None:
        """Write the report in the format of the path's extension: `.html`, `.md` or `.json`.

        Example:
            >>> quorum_data.measure(train).save("baseline.json")
            >>> quorum_data.measure(train, compare="baseline.json", fail_on="new").passed
            True
        """
        file = Path(path).expanduser()
        match file.suffix.lower():
            case ".html":
                text = self._html
            case ".md":
                text = self._markdown
            case ".json":
                text = json.dumps(self._document, ensure_ascii=False, indent=2) + "\n"
            case _:
                raise ValueError(f"{file}: the format is unknown; use the extension .html, .md or .json")
        file.write_text(text, encoding="utf-8")

    def save_baseline(self, path: StrPath) -> None:
        """Write a baseline for `compare`. It is compact and quotes no rows, so it can be committed.

        Example:
            >>> quorum_data.measure(train).save_baseline("baseline.json")
            >>> list(quorum_data.measure(train[["text"]], compare="baseline.json").changes)[0]
            'changes.columns'
        """
        Path(path).expanduser().write_text(self._baseline, encoding="utf-8")

    def __bool__(self) -> bool:
        return self.passed

    def __getitem__(self, name: str) -> CheckResult[FrameT]:
        if name not in self._checks:
            similar = difflib.get_close_matches(str(name), self._checks, n=1)
            hint = f"did you mean '{similar[0]}'?" if similar else f"it has: {', '.join(self._checks)}"
            raise KeyError(f"the report has no check {name!r}; {hint}")
        return self._checks[name]

    def __contains__(self, name: object) -> bool:
        return name in self._checks

    def __iter__(self) -> Iterator[CheckResult[FrameT]]:
        return iter(self._checks.values())

    def __len__(self) -> int:
        return len(self._checks)

    def __repr__(self) -> str:
        findings = ["\n      ".join([repr(problem), *quoted_lines(problem)]) for problem in self.problems]
        findings += [f"accepted  {line}" for line in self._accepted()]
        shape = f"the examples are {self._document['settings']['examples']['description']}"
        notes = [f"note  {note}" for note in [*self._gate_notes(), shape, *self._reading_notes(), *self.notes]]
        return "\n".join([f"{self.verdict.upper()}  {self._headline()}", *findings, *notes])

    def _repr_html_(self) -> str:
        return _html.container(
            _html.paragraph(self._headline(), self.verdict),
            *map(_html.paragraph, self._gate_notes()),
            *map(_html.paragraph, self._reading_notes()),
            _html.problem_table(self.problems),
            *(_html.paragraph(f"Accepted: {line}") for line in self._accepted()),
            _html.collapsed("What was compared", "".join(map(_html.paragraph, self.notes))),
            _html.collapsed("Passed and skipped checks", _html.check_table(self._with_verdict("pass", "skipped"))),
            _html.collapsed("Full report with examples and charts", _html.embedded_page("Data report", self._html)),
        )

    def _ipython_key_completions_(self) -> list[str]:
        return list(self._checks)

    def _with_verdict(self, *verdicts: Verdict) -> list[CheckResult[FrameT]]:
        return [check for verdict in verdicts for check in self if check.verdict == verdict]

    def _accepted(self) -> list[str]:
        return [
            " ".join(filter(None, [check.id, finding["column"] and repr(finding["column"])])) + f": {finding['reason']}"
            for check in self
            for finding in check.findings
            if finding["accepted"]
        ]

    def _headline(self) -> str:
        counts = Counter(check.verdict for check in self)
        checks = ", ".join(f"{counts[verdict]} {outcome}" for verdict, outcome in _OUTCOMES.items() if counts[verdict])
        rows = ", ".join(f"{split} {count:,}" for split, count in self.splits.items())
        return " ".join([f"Checks: {checks or 'none'}. Rows: {rows}.", *self.not_searched])

    def _reading_notes(self) -> list[str]:
        lines = [line for line in self.reading["summary"] if line["heading"] != "Read" or not self._has_frames]
        return [f"{line['heading']}: {line['text']}" for line in lines]

    def _gate_notes(self) -> list[str]:
        """Explain the report's truth value where the verdict suggests the opposite."""
        if self.passed == (self.verdict != "fail"):
            return []
        return ["the fail_on gate " + ("passes" if self.passed else f"fails on {', '.join(self.failures)}")]
