"""Reads differences.txt, and marks its assertions in a copy of a release's tests: differences.py RELEASE FOLDER"""

import ast
import sys
import textwrap
from dataclasses import dataclass
from pathlib import Path

KINDS = {"added-field", "wording", "internal", "corrected-result"}
INSTEAD = "instead: "


@dataclass(frozen=True)
class Difference:
    release: str
    kind: str
    file: str
    # With its parameters, if only that case differs.
    test: str
    # FILE::FUNCTION, if the assertion is in a function that several tests share.
    helper: str | None
    assertion: str
    reason: str
    # A statement that has to succeed in the assertion's place.
    instead: str | None


def read() -> list[Difference]:
    """Returns the entries of all releases, the newest release first."""
    text = Path(__file__).with_name("differences.txt").read_text()
    lines = [line for line in text.splitlines() if not line.startswith("#")]
    differences = []
    release = ""
    for entry in filter(None, map(str.strip, "\n".join(lines).split("\n\n"))):
        if entry.startswith("release ") and "\n" not in entry:
            release = entry.removeprefix("release ")
        else:
            differences.append(_parsed(entry, release))
    return differences


def _parsed(entry: str, release: str) -> Difference:
    fields = entry.splitlines()
    instead = fields.pop().removeprefix(INSTEAD) if fields[-1].startswith(INSTEAD) else None
    if len(fields) != 4 or fields[0] not in KINDS:
        raise ValueError(f"expected one of {sorted(KINDS)}, a test, an assertion and a reason:\n{entry}")
    kind, location, assertion, reason = fields
    test, _, helper = location.partition(" through ")
    if helper and not instead:
        raise ValueError(f"an assertion that tests share needs a line that starts with '{INSTEAD}':\n{entry}")
    file, name = test.split("::", 1)
    return Difference(release, kind, file, name, helper or None, assertion, reason, instead)


def releases() -> list[str]:
    """Returns the commits of the releases, the newest first."""
    lines = Path(__file__).with_name("differences.txt").read_text().splitlines()
    return [line.removeprefix("release ") for line in lines if line.startswith("release ")]


def marked(source: str, node: ast.stmt, difference: Difference, number: int) -> str:
    """Returns a test file in which the assertion, and nothing else, is inside `with excused(number)`."""
    lines = source.splitlines()
    indent = " " * node.col_offset
    opening = f'{indent}with __import__("accepted_differences").excused({number}):'
    body = textwrap.indent("\n".join(lines[node.lineno - 1 : node.end_lineno]), "    ")
    following = difference.instead
    if isinstance(node, ast.Assign):
        count = len(node.targets[0].elts)
        opening = f"{indent}_unpacked = [*({ast.unparse(node.value)})]\n{opening}"
        body = f"{indent}    assert len(_unpacked) == {count}"
        following = following or f"{ast.unparse(node.targets[0])} = [*_unpacked, *[None] * {count}][:{count}]"
    replacement = [opening, body, *([indent + following] if following else [])]
    return "\n".join([*lines[: node.lineno - 1], *replacement, *lines[node.end_lineno :], ""])


def _assertions(difference: Difference, folder: Path) -> list[tuple[Path, ast.stmt]]:
    name, function = (difference.helper or f"{difference.file}::{difference.test.partition('[')[0]}").split("::")
    found = []
    for file in [*folder.glob(f"Tests/**/{name}"), *folder.glob(f"clients/python/tests/**/{name}")]:
        source = file.read_text()
        lines = source.splitlines()
        found += [
            (file, node) for top in ast.parse(source).body if isinstance(top, ast.FunctionDef) and top.name == function
            for node in ast.walk(top)
            if _is_assertion(node) and lines[node.lineno - 1].strip() == difference.assertion]
    return found


def _is_assertion(node: ast.AST) -> bool:
    """An `assert`, a `with` of one statement, a checked command, or an unpacking, which asserts a length."""
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Call):
        return "check=True" in map(ast.unparse, node.value.keywords)
    if isinstance(node, ast.Assign):
        return isinstance(node.targets[0], (ast.Tuple, ast.List))
    if isinstance(node, ast.With):
        return len(node.body) == 1
    return isinstance(node, ast.Assert)


def mark_all(release: str, folder: Path) -> list[int]:
    """Marks the release's own entries, and those of later releases that it has too. Returns their numbers."""
    later = releases()[: releases().index(release)]
    numbers = []
    for number, difference in enumerate(read()):
        if difference.release not in (release, *later):
            continue
        found = _assertions(difference, folder)
        if len(found) == 1:
            [(file, node)] = found
            file.write_text(marked(file.read_text(), node, difference, number))
            numbers.append(number)
        elif difference.release == release:
            raise ValueError(
                f"{difference.file}::{difference.test} has {len(found)} such assertions: {difference.assertion}")
    return numbers


if __name__ == "__main__":
    # accepted_differences.py reads this file.
    Path(sys.argv[2], "marked.txt").write_text(" ".join(map(str, mark_all(sys.argv[1], Path(sys.argv[2])))))
