"""HTML for notebooks. All styles are inline, so the output follows the notebook's theme and cannot change it."""

from __future__ import annotations

import reprlib
from collections.abc import Iterable, Sequence
from html import escape
from typing import TYPE_CHECKING, Any

from ._problem import Problem, observation_line, quoted_lines

if TYPE_CHECKING:
    from ._check import CheckResult

_COLORS = {"pass": "#0b6a66", "warn": "#8a4b00", "fail": "#b3261e", "skipped": "#4b5e5a"}
_CELL = '<td style="text-align:left;vertical-align:top;padding:.4em .6em;max-width:none">'


def container(*parts: str) -> str:
    # The classes keep MathJax from typesetting dollar signs in the data.
    return f'<div class="tex2jax_ignore mathjax_ignore" style="width:100%">{"".join(parts)}</div>'


def badge(verdict: str) -> str:
    style = f"background:{_COLORS[verdict]};color:#fff;padding:.1em .5em;border-radius:.25em;white-space:nowrap"
    return f'<strong style="{style}">{verdict}</strong>'


def paragraph(text: str, verdict: str | None = None) -> str:
    return f'<p style="margin:.4em 0">{badge(verdict) if verdict else ""} {escape(text)}</p>'


def check_table(checks: Iterable[CheckResult[Any]]) -> str:
    return _table(_row(check._counted_verdict, check.id, [check.summary], check.advice) for check in checks)


def problem_table(problems: Iterable[Problem], has_advice: bool) -> str:
    return _table(
        _row(each.severity, each.id, [each.statement, *quoted_lines(each)], each.advice if has_advice else None)
        for each in problems
    )


def observation_list(heading: str, observations: Sequence[Problem]) -> str:
    items = (f"<li>{escape(observation_line(each))} <code>{escape(each.id)}</code></li>" for each in observations)
    return f'{paragraph(heading)}<ul style="margin:.4em 0">{"".join(items)}</ul>' if observations else ""


def subset_table(subsets: Iterable[tuple[str, str, str]]) -> str:
    """Show the verdict, the name and the summary of each subset."""
    return _table(_row(verdict, name, [summary], None) for verdict, name, summary in subsets)


def preformatted(text: str) -> str:
    return f'<pre style="white-space:pre-wrap">{escape(text)}</pre>'


def _row(verdict: str, name: str, lines: list[str], advice: str | None) -> str:
    text = "<br>".join(map(escape, lines)) + (f'<div style="opacity:.75">{escape(advice)}</div>' if advice else "")
    cells = [badge(verdict), f'<code style="white-space:nowrap">{escape(name)}</code>', text]
    return "<tr>" + "".join(f"{_CELL}{cell}</td>" for cell in cells) + "</tr>"


def _table(rows: Iterable[str]) -> str:
    return f'<table style="margin:.5em 0;font-size:inherit;table-layout:auto">{"".join(rows)}</table>'


def collapsed(title: str, content: str) -> str:
    return f'<details><summary style="cursor:pointer">{escape(title)}</summary>{content}</details>'


def embedded_page(title: str, page: str) -> str:
    """Embed a whole page. The frame confines its style sheet."""
    style = "width:100%;height:40em;border:1px solid #8888;box-sizing:border-box"
    return f'<iframe sandbox="" title="{escape(title)}" style="{style}" srcdoc="{escape(page)}"></iframe>'


def data_frame(frame: Any) -> str:
    if hasattr(frame, "_repr_html_") and (table := frame._repr_html_()):
        return str(table)
    return f"<pre>{escape(reprlib.repr(frame) if isinstance(frame, list) else repr(frame))}</pre>"
