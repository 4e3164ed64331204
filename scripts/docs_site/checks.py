"""A page for every check.

The table in docs/reference/checks/index.md says what it finds and what to do, the doc comment of its Swift type and
the section that the table links to say how it works, and the program reports its thresholds.
"""

import posixpath
import re
import subprocess
from pathlib import Path

from .markup import escaped, page, section, table, with_links
from .swift_source import SwiftSource, SwiftType

FOLDER = "reference/checks"
ROW = re.compile(r"^\| \[?`(?P<id>[\w.]+)`(?:\]\((?P<method>\S+)\))? \| (?P<finds>.+) \| (?P<advice>.+) \|$", re.M)
#: A Swift name, such as `RowKey` or `textIsAnswer`.
SYMBOL = r"`[A-Za-z.]*[A-Z][a-z][A-Za-z.]*`"
#: Text within one sentence.
CLAUSE = r"(?:[^.\n]|\.\w)*"


def generate(program: Path, source: SwiftSource, written: dict[str, str]) -> dict[str, str]:
    """The pages, and the list of checks with its links led to them."""
    types = {found.constants["id"]: found for found in source.types if {"id", "title"} <= found.constants.keys()}
    limits = thresholds(subprocess.check_output([program, "measure", "--print-thresholds"], text=True))
    # The tables after the first heading are about problems and tiers.
    overview, heading, rest = written[f"{FOLDER}/index.md"].partition("\n## ")
    linked = ROW.sub(r"| [`\g<id>`](all/\g<id>.md) | \g<finds> | \g<advice> |", overview)
    pages = {f"{FOLDER}/index.md": linked + heading + rest}
    for row in ROW.finditer(overview):
        name = row["id"]
        rows = [[f"`{key}`", default, escaped(meaning)] for check, key, default, meaning in limits if check == name]
        pages[f"{FOLDER}/all/{name}.md"] = page(
            f"---\ntitle: {name}\n---",
            f"# {types[name].constants['title']}",
            f"```sh\nquorum measure DATA --checks {name}\n```",
            "## What it finds", row["finds"],
            "## What to do", row["advice"],
            "## How it works", method(types[name]), details(row["method"], written),
            "## Thresholds",
            table(["threshold", "default", "meaning"], rows) if rows else "This check has none that you can change.",
            "`--thresholds FILE` [changes them](../thresholds.md)." if rows else "",
        )
    return pages


def thresholds(yaml: str) -> list[tuple[str, str, str, str]]:
    """Each threshold's check, name, default and meaning. A YAML parser would drop the meanings, which are comments."""
    rows = []
    check = meaning = ""
    for line in yaml.splitlines():
        if line.startswith("  # "):
            meaning = line.removeprefix("  # ")
        elif line.startswith("  "):
            name, default = line.strip().split(": ")
            rows.append((check, name, default, meaning))
        else:
            check = line.removesuffix(":")
    return rows


def method(check: SwiftType) -> str:
    """The check's doc comment, without its references to other code."""
    text = re.sub(r"^`[\w.]+`: ", "The check ", check.comment)
    text = re.sub(r"\n(?!\n|- )(?<!\n\n) *", " ", text)
    text = re.sub(rf" \({SYMBOL}\)|, and by their {SYMBOL} in a distributed job", "", text)
    return re.sub(rf"(?<=\.) {CLAUSE}{SYMBOL}{CLAUSE}\.", "", text).replace("...", " to ")


def details(link: str | None, written: dict[str, str]) -> str:
    """The section of the manual that a check's row links to, or a link if that is a whole page."""
    if not link:
        return ""
    path, _, name = link.partition("#")
    if not name:
        return f"[More about the method](../{link})."

    def moved(target: str) -> str:
        return posixpath.join("..", posixpath.dirname(path), posixpath.basename(path) * (target[0] == "#") + target)

    text = section(written[posixpath.normpath(f"{FOLDER}/{path}")], name)
    return page("### Details", with_links(text, moved)).strip()
