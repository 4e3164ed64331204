"""Reads differences.txt, and marks its assertions in a copy of the release's tests: differences.py FOLDER"""

import ast
import sys
import textwrap
from dataclasses import dataclass
from pathlib import Path

KINDS = {"added-field", "wording", "internal", "corrected-result"}


@dataclass(frozen=True)
class Difference:
    kind: str
    file: str
    # With its parameters, if only that case differs.
    test: str
    assertion: str
    reason: str


def read() -> list[Difference]:
    text = Path(__file__).with_name("differences.txt").read_text()
    lines = [line for line in text.splitlines() if not line.startswith(("#", "release "))]
    differences = []
    for entry in filter(None, map(str.strip, "\n".join(lines).split("\n\n"))):
        fields = entry.splitlines()
        if len(fields) != 4 or fields[0] not in KINDS:
            raise ValueError(f"expected one of {sorted(KINDS)}, a test, an assertion and a reason:\n{entry}")
        kind, test, assertion, reason = fields
        differences.append(Difference(kind, *test.split("::", 1), assertion, reason))
    return differences


def marked(source: str, difference: Difference, number: int) -> str:
    """Returns a test file in which the assertion, and nothing else, is inside `with excused(number)`."""
    lines = source.splitlines()
    name = difference.test.partition("[")[0]
    tests = [node for node in ast.parse(source).body if isinstance(node, ast.FunctionDef) and node.name == name]
    found = [
        node for test in tests for node in ast.walk(test)
        if _is_assertion(node) and lines[node.lineno - 1].strip() == difference.assertion]
    if len(found) != 1:
        raise ValueError(f"{difference.file}::{name} has {len(found)} such assertions: {difference.assertion}")
    [node] = found
    indent = " " * node.col_offset
    opening = f'{indent}with __import__("accepted_differences").excused({number}):'
    body = textwrap.indent("\n".join(lines[node.lineno - 1 : node.end_lineno]), "    ")
    if isinstance(node, ast.Assign):
        names, value = node.targets[0], ast.unparse(node.value)
        count = len(names.elts)
        body = (
            f"{indent}    assert len({value}) == {count}\n"
            f"{indent}{ast.unparse(names)} = [*{value}, *[None] * {count}][:{count}]")
    return "\n".join([*lines[: node.lineno - 1], opening, body, *lines[node.end_lineno :], ""])


def _is_assertion(node: ast.AST) -> bool:
    """An `assert`, a block of one statement that has to fail, or an unpacking, which asserts a length."""
    if isinstance(node, ast.Assign):
        return isinstance(node.targets[0], ast.Tuple) and isinstance(node.value, (ast.Name, ast.Subscript))
    if isinstance(node, ast.With) and len(node.body) == 1:
        return ast.unparse(node.items[0].context_expr).startswith(("pytest.raises(", "refusal("))
    return isinstance(node, ast.Assert)


def mark_all(folder: Path) -> None:
    for number, difference in enumerate(read()):
        [file] = folder.rglob(difference.file)
        file.write_text(marked(file.read_text(), difference, number))


if __name__ == "__main__":
    mark_all(Path(sys.argv[1]))
