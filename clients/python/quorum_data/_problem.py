"""One defect of a dataset, or one observation about it."""

from dataclasses import dataclass, field
from typing import Any, Literal

from ._types import Tier


@dataclass(frozen=True, repr=False)
class Problem:
    """What one or several checks have found.

    Attributes:
        id: The id of a check, or one such as `leakage.copies`. It works as an index of the report, and in `checks`,
            `fail_on`, `drop` and `accept`.
        severity: `fail` or `warn` for a defect, and `minor` for an observation.
        checks: The checks that found it. They have its rows.
        rows: The number of rows that it harms where it is worst, or None if it is not about particular rows.
        of_rows: The number of rows that they were counted among.
        statement: What was found, in whole sentences.
        quotes: Up to two rows, each with its `split`, its index `row` and its masked `text`.
        advice: What to do.
        subsets: In the report of a collection, the subsets that have the problem.
        observation: An observation in one line. A defect has one if its id also has observations.

    Example:
        >>> problem = quorum_data.measure(train=train, test=test).problems[0]
        >>> problem.id, problem.tier, problem.severity
        ('leakage.copies', 'defect', 'fail')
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
    observation: str | None = field(default_factory=lambda: None)

    @property
    def tier(self) -> Tier:
        """An `observation` may be intended, and passes the default gate. Nobody can have meant a `defect`.

        Example:
            >>> quorum_data.measure(train=train, test=test).defects[0].tier
            'defect'
        """
        return "observation" if self.severity == "minor" else "defect"

    def __repr__(self) -> str:
        return f"{self.severity if self.tier == 'defect' else self.tier}  {self.id}: {self.statement}"


def read_problem(entry: dict[str, Any]) -> Problem:
    copied = {name: entry[name] for name in ("id", "severity", "checks", "rows", "of_rows", "quotes", "advice")}
    statement = " ".join([entry["statement"], *entry["details"]])
    return Problem(statement=statement, subsets=entry.get("subsets", []), observation=_one_line(entry), **copied)


def read_observations(document: dict[str, Any]) -> list[Problem]:
    """Return the observations of a report, including those that share the entry of a defect."""
    entries = document.get("problems", [])
    observations = [read_problem(entry) for entry in entries if entry["severity"] == "minor"]
    for entry in entries:
        if entry["severity"] != "minor" and (line := _one_line(entry)):
            subsets = [name for name, own in document.get("subsets", {}).items() if _observes(own, entry["id"])]
            checks = entry["observation"]["checks"]
            observations.append(Problem(entry["id"], "minor", checks, None, None, line, [], None, subsets, line))
    return observations


def _observes(document: dict[str, Any], problem_id: str) -> bool:
    return any(entry["id"] == problem_id and entry["observation"] for entry in document["problems"])


def _one_line(entry: dict[str, Any]) -> str | None:
    if not (observation := entry.get("observation")):
        return None
    return ": ".join(filter(None, [observation["subset"], observation["text"]]))


def quoted_lines(problem: Problem) -> list[str]:
    return [_quoted_line(quote) for quote in problem.quotes]


def observation_line(problem: Problem) -> str:
    """Return an observation as the terminal shows it, with the first cell that it quotes, but without its id."""
    cells = [f"See {_quoted_line(quote)}." for quote in problem.quotes if quote["column"]]
    return " ".join([problem.observation or problem.statement, *cells[:1]])


def _quoted_line(quote: dict[str, Any]) -> str:
    path = quote.get("path") if quote.get("path") != quote["text"] else None
    return ": ".join(filter(None, [quote["place"], path, quote["column"], f'"{quote["text"]}"']))
