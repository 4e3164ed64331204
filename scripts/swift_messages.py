"""Finds the messages in the Swift sources, and lists those that a catalogue lacks or no longer needs.

A string literal is a message if it is an argument for a parameter of type `Message`, or a value of a declaration of
that type. Types are not inferred, so write `Message("…")` anywhere else.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CATALOGUES = ROOT / "static/locales/messages"
TOKEN = re.compile(r'//[^\n]*|(#*)("""|")|[()\[\]{}]')
ESCAPES = {"n": "\n", "t": "\t"}
TYPE = r"(?:inout |@autoclosure \(\) -> )?\[?Message\b"
VARIABLE = re.compile(r"(?:let|var) (\w+): [^=\n{]*\bMessage\b")
# Stands for a literal or a bracketed group in the code around it.
HOLE = "\0"


@dataclass
class Literal:
    start: int
    end: int = 0
    template: str = ""
    arguments: list["Group"] = field(default_factory=list)


@dataclass
class Group:
    """The code between two brackets."""

    bracket: str
    start: int
    end: int = 0
    source: str = ""
    code: str = ""
    children: list[tuple[int, "Group | Literal"]] = field(default_factory=list)


def read_group(source: str, start: int = 0, bracket: str = "{") -> Group:
    group, position = Group(bracket, start), start
    while token := TOKEN.search(source, position):
        group.code += source[position : token.start()]
        position = token.end()
        if token[0] in ")]}":
            break
        if token[0].startswith("//"):
            continue
        last = group.children[-1][1] if group.children else None
        plus = re.search(HOLE + r"\s*\+\s*\Z", group.code[-80:]) if token[2] else None
        if plus and isinstance(last, Literal):
            group.code = group.code[: 1 - len(plus[0])]
            position = read_literal(source, token, last).end
            continue
        child = (
            read_literal(source, token, Literal(token.start())) if token[2]
            else read_group(source, position, token[0])
        )
        group.children.append((len(group.code), child))
        group.code += HOLE
        position = child.end
    group.end, group.source = position, source[start : position - 1]
    return group


def read_literal(source: str, quote: re.Match[str], literal: Literal) -> Literal:
    """Appends the literal that begins with `quote`."""
    special = re.compile(rf"{quote[2]}{quote[1]}|\\{quote[1]}(\n *|.)")
    text, position = "", quote.end()
    while found := special.search(source, position):
        text += source[position : found.start()]
        position = found.end()
        if found[1] is None:
            break
        if found[1] == "(":
            text += f"{{{len(literal.arguments)}}}"
            literal.arguments.append(read_group(source, position, "\\("))
            position = literal.arguments[-1].end
        else:
            text += ESCAPES.get(found[1], found[1].strip())
    literal.template += text.strip() if quote[2] == '"""' else text
    literal.end = position
    return literal


def labels(code: str) -> list[str]:
    """The labels of arguments or parameters. Those without one are numbered."""
    numbers = iter(range(len(code) + 1))
    names = (re.match(r"\s*([a-zA-Z]\w*)(?: \w+)?:", part) for part in code.split(","))
    return [name[1] if name else str(next(numbers)) for name in names]


def message_parameters(group: Group, owner: str = "") -> Iterator[tuple[str, str]]:
    """The callee and the label of each parameter of type `Message`, including those of memberwise initialisers."""
    for offset, child in group.children:
        if isinstance(child, Literal) or "Message" not in child.source:
            continue
        head = group.code[max(0, offset - 200) : offset]
        if child.bracket == "{":
            name = re.search(r"\b(?:struct|class|enum|extension) (?:\w+\.)*(\w+)[^\0\n]*\Z", head)
            if name:
                yield from ((name[1], label) for label in re.findall(rf"(?:let|var) (\w+): {TYPE}", child.source))
            yield from message_parameters(child, name[1] if name else owner)
        elif name := re.search(r"(?:(?:func|case) (\w+)(?:<.*>)?|(?<!\.)init\??)\Z", head):
            for label, part in zip(labels(child.source), child.source.split(","), strict=True):
                if re.search(rf"(?:^\s*|: ){TYPE}", part):
                    yield name[1] or owner, label


@dataclass
class Scope:
    """What takes or holds a message in one file."""

    parameters: set[tuple[str, str]]
    variables: set[str]

    def holds(self, statement: str, inside: bool) -> bool:
        """Whether what follows the start of a statement is a message. `inside` says so for the enclosing value."""
        if re.match(r"\s*(?:if|guard|for|switch)\b", statement):
            return inside
        if declared := re.search(r"\b(?:let|var) (\w+)(:[^=]*)? =", statement):
            return bool(declared[2]) and declared[1] in self.variables
        assigned = re.search(r"(?<!case )(\.?\b\w+)\0?(?: \+?=(?!=)|\.append\Z)", statement)
        return assigned[1] in self.variables if assigned else inside

    def literals(self, group: Group, owner: str = "", callee: str = "", inside: bool = False) -> Iterator[Literal]:
        for offset, child in group.children:
            if isinstance(child, Group) and '"' not in child.source:
                continue
            before = group.code[:offset]
            statement = re.sub(r"\s+(?=[?:+.])|(?<=[=:])\s+", " ", before[-400:]).rstrip().rpartition("\n")[2]
            is_message = (callee, labels(before)[-1]) in self.parameters if callee else self.holds(statement, inside)
            if isinstance(child, Literal):
                if is_message and not re.search(r"(?:[=!]=|\bcase)\Z", statement):
                    yield child
                for argument in child.arguments:
                    yield from self.literals(argument, owner)
            elif child.bracket == "{":
                name = re.search(r"\b(?:struct|class|enum|extension) (?:\w+\.)*(\w+)", statement)
                if declared := re.search(r"(?:->|\bvar \w+:) ([\w\0?]+)\Z", statement):
                    result = dict(group.children).get(before.rfind(HOLE)) if HOLE in declared[1] else None
                    is_message = bool(re.search(TYPE, result.source if isinstance(result, Group) else declared[1]))
                yield from self.literals(child, name[1] if name else owner, inside=is_message)
            elif not group.code.startswith(".contains", offset + 1):
                name = re.search(r"\w+\Z", before[-60:])
                is_subscript = child.bracket == "[" and (bool(name) or before.endswith(("?", HOLE)))
                called = name[0] if name and not is_subscript else ""
                # `logger.error` is not one of the functions of that name that take a message.
                called = "logger" if before.endswith(f"logger.{called}") else called
                called = {"init": owner, "Self": owner, "append": ""}.get(called, called)
                yield from self.literals(child, owner, called, is_message and not is_subscript)


def find_literals() -> Iterator[tuple[Path, Literal]]:
    folders = re.findall(r'\.module\(\s*"([\w/]+)"', (ROOT / "Package.swift").read_text())
    modules = {
        Path(folder).name: {path: read_group(path.read_text()) for path in (ROOT / "Sources" / folder).rglob("*.swift")}
        for folder in folders
    }
    parameters = {
        name: {parameter for group in files.values() for parameter in message_parameters(group)}
        for name, files in modules.items()
    }
    for name, files in modules.items():
        properties = {f".{each}" for group in files.values() for each in VARIABLE.findall(group.source)}
        for path, group in sorted(files.items()):
            visible = [name, *re.findall(r"import (\w+)", group.code)]
            # A file's own functions hide others of the same name.
            own = set(re.findall(r"\bfunc (\w+)", group.source))
            others = {each for module in visible for each in parameters.get(module, ()) if each[0] not in own}
            variables = properties | set(VARIABLE.findall(group.source))
            scope = Scope(others | set(message_parameters(group)), variables)
            yield from ((path, literal) for literal in scope.literals(group))


def find_messages() -> dict[str, list[str]]:
    """The Swift expressions of each message's arguments, by its ID."""
    return {
        literal.template: [argument.source for argument in literal.arguments]
        for _, literal in find_literals() if re.search("[A-Za-z]{2}", literal.template)
    }


def main() -> None:
    messages = find_messages()
    for path in sorted(CATALOGUES.glob("*.json")):
        known = json.loads(path.read_text())
        needed = [key for key in messages if path.stem != "en" or any("option:" in each for each in messages[key])]
        for key in sorted(set(needed) - set(known)):
            print(f"{path.name} lacks {json.dumps(key, ensure_ascii=False)}")
        for key in sorted(set(known) - set(messages)):
            print(f"{path.name} no longer needs {json.dumps(key, ensure_ascii=False)}")


if __name__ == "__main__":
    main()
