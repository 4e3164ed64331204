"""Reading and writing Markdown."""

import re
from collections.abc import Callable, Iterable

#: Matches code too, so that nothing inside it is taken for a link.
CODE_OR_LINK = re.compile(r"```.*?```|`[^`\n]*`|\]\((?P<target>(?!https?:|mailto:)[^)\s]+)\)", re.DOTALL)


def links(text: str) -> list[str]:
    """The targets of the relative links and images."""
    return [match["target"] for match in CODE_OR_LINK.finditer(text) if match["target"]]


def with_links(text: str, replace: Callable[[str], str]) -> str:
    return CODE_OR_LINK.sub(lambda match: f"]({replace(match['target'])})" if match["target"] else match[0], text)


def anchor(heading: str, separator: str = "-") -> str:
    """A heading's anchor as GitHub makes it, so that links work in both places."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", separator)


def title(text: str) -> str | None:
    match = re.search(r"^# (.*)", text, re.MULTILINE)
    return match[1] if match else None


def section(text: str, name: str) -> str:
    """The text under the second-level heading with this anchor."""
    parts = (part.partition("\n") for part in text.split("\n## ")[1:])
    return next(body.strip() for heading, _, body in parts if anchor(heading) == name)


def table(headers: list[str], rows: Iterable[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(cells)} |" for cells in [headers, ["---"] * len(headers), *rows])


def escaped(text: str) -> str:
    """Plain text as Markdown. Options become code, and so do not break at their hyphens."""
    text = re.sub(r"([\\*_|\[\]`])", r"\\\1", text).replace("<", "&lt;")
    return re.sub(r"(?<![\w-])--[a-z][a-z\d-]*", r"`\g<0>`", text)


def page(*blocks: str) -> str:
    return "\n\n".join(block for block in blocks if block) + "\n"
