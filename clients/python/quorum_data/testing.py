"""Assertions for test suites. They work with pytest and unittest, and import neither."""

import json
from typing import Any

from ._report import Report

__all__ = ["assert_passes"]

_MAX_EXAMPLES = 3
_MAX_EXAMPLE_LENGTH = 200


def assert_passes(report: Report[Any]) -> None:
    """Fail with a summary of what is wrong, unless the report passes its `fail_on` gate.

    Example:
        >>> from quorum_data.testing import assert_passes
        >>> assert_passes(quorum_data.measure(train=train, test=test, fail_on="duplicates"))
        Traceback (most recent call last):
        AssertionError: the data fails duplicates.exact
        <BLANKLINE>
        duplicates.exact: 1 of 4 rows in train is a duplicate
          example: split='train', row=0, text='a great film', ...
          advice: Keep one row from each group. ...
    """
    __tracebackhide__ = True  # Makes pytest point at the caller's line.
    if not isinstance(report, Report):
        raise TypeError(f"assert_passes takes the result of quorum_data.measure(), not {type(report).__name__}")
    if report.passed:
        return
    document = report.to_dict()
    lines = [f"the data fails {', '.join(report.failures)}"]
    lines += [f"check the reading first: {doubt['question']}" for doubt in report.doubts]
    observations = {failure["id"] for failure in document["gate"]["failures"] if failure.get("observation")}
    for name, reason in report.failures.items():
        lines += ["", f"{name}: {reason}" + (" (an observation)" if name in observations else "")]
        if name in report:
            check = report[name]
            lines += [f"  example: {_describe(example)}" for example in check.examples[:_MAX_EXAMPLES]]
            if check.advice:
                lines.append(f"  advice: {check.advice}")
            if "settings_file" in document:
                entries = [finding["accept"] for finding in check.findings if finding["accept"]]
                if check.subset:
                    subset = json.dumps(check.subset, ensure_ascii=False)
                    entries = [f"{{subset: {subset}, {entry.removeprefix('{')}" for entry in entries]
                lines += [f"  to accept: - {entry}" for entry in entries[:_MAX_EXAMPLES]]
    raise AssertionError("\n".join(lines))


def _describe(example: dict[str, Any]) -> str:
    text = ", ".join(f"{name}={value!r}" for name, value in example.items() if value is not None)
    return text if len(text) <= _MAX_EXAMPLE_LENGTH else text[:_MAX_EXAMPLE_LENGTH] + "…"
