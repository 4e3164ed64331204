"""One thing that is wrong with a dataset."""

from dataclasses import dataclass, field
from typing import Any, Literal


@dataclass(frozen=True, repr=False)
class Problem:
    """What one or several checks have found.

    Attributes:
        id: Its name in `accept`: that of a check, or one such as `leakage.copies`.
        severity: A minor matter is seldom worth acting on.
        checks: The checks that found it. They have its rows.
        rows: The number of rows that it harms, or None if it is not about particular rows.
        of_rows: The number of rows that they were counted among.
        statement: What was found, in whole sentences.
        quotes: Up to two rows, each with its `split`, its index `row` and its masked `text`.
        advice: What to do.
        subsets: In the report of a collection, the subsets that have the problem.

    Example:
        >>> problem = quorum_data.measure(train=train, test=test).problems[0]
        >>> problem.id, problem.severity
        ('leakage.copies', 'fail')
    """

    id: str
    severity: Literal["fail", "warn", "minor"]
    checks: list[str]
    rows: int | None
    of_rows: int | None
    statement: str
    quotes: list[dict[str, Any]]
    advice: str | None
    subsets: list[str] = field(default_factory=list)

    def __repr__(self) -> str:
        return f"{self.severity}  {self.id}: {self.statement}"


def read_problem(entry: dict[str, Any]) -> Problem:
    copied = {name: entry[name] for name in ("id", "severity", "checks", "rows", "of_rows", "quotes", "advice")}
    statement = " ".join([entry["statement"], *entry["details"]])
    return Problem(statement=statement, subsets=entry.get("subsets", []), **copied)


def quoted_lines(problem: Problem) -> list[str]:
    return [] if problem.severity == "minor" else [f'{quote["place"]}: "{quote["text"]}"' for quote in problem.quotes]
