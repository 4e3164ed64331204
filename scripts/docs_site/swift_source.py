"""Reads types, their stored properties and their doc comments from the Swift sources.

It relies on the layout that swift-format gives them: one declaration per line, indented by four spaces per level.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

MODIFIERS = r"(?:(?:@\w+|public|package|internal|private|fileprivate|final|indirect)(?:\(set\))? )*"
TYPE = re.compile(MODIFIERS + r"(struct|enum|class|actor|extension) ([\w.]+)")
PROPERTY = re.compile(MODIFIERS + r"(?:let|var) `?(\w+)`?(?:: ([^={]+)(?:=.*)?| = .*)")
CONSTANT = re.compile(MODIFIERS + r'(?:static )?(?:let|var) (\w+)(?: = |: String { )"(.+)"(?: })?')


@dataclass(frozen=True)
class Property:
    #: The Swift type as it is written, such as `[Chunk]?`, or `_` if it is inferred.
    type: str
    comment: str
    line: int


@dataclass
class SwiftType:
    #: The full name, such as `TaskJSON.Chunk`.
    name: str
    path: Path
    comment: str
    is_extension: bool
    properties: dict[str, Property] = field(default_factory=dict)
    #: The string constants, such as `schemaName`.
    constants: dict[str, str] = field(default_factory=dict)


class SwiftSource:
    def __init__(self, folder: Path) -> None:
        self.files = {path: path.read_text("utf-8") for path in sorted(folder.rglob("*.swift"))}
        declared = [found for path, text in self.files.items() for found in declared_types(path, text)]
        self.types = [found for found in declared if not found.is_extension]
        for extension in declared:
            adds_constants = extension.is_extension and extension.constants
            if adds_constants and (base := self.resolve(extension.name, extension.path)):
                base.constants |= extension.constants

    def resolve(self, written: str, path: Path, scope: str = "") -> SwiftType | None:
        """The type that `written` names, or holds as its element, in the type `scope` of the file `path`."""
        name = re.findall(r"[\w.]+", written)[-1]
        outer = scope.split(".") if scope else []
        visible = [".".join([*outer[:depth], name]) for depth in range(len(outer), -1, -1)]
        candidates = [
            found for found in self.types
            if found.name in visible or (not scope and found.path == path and found.name.endswith(f".{name}"))
        ]

        def distance(found: SwiftType) -> tuple[int, int]:
            shared = [parent for parent in path.parents if parent in found.path.parents]
            return -found.name.count("."), -len(shared) - (found.path == path)

        return min(candidates, key=distance, default=None)


def declared_types(path: Path, text: str) -> Iterator[SwiftType]:
    enclosing: dict[int, SwiftType] = {}
    comment: list[str] = []
    for number, line in enumerate(text.splitlines(), start=1):
        code = line.strip()
        if code.startswith("///"):
            comment.append(code[4:])
            continue
        depth = (len(line) - len(line.lstrip())) // 4
        parent = enclosing.get(depth - 1)
        if match := TYPE.match(code):
            name = f"{parent.name}.{match[2]}" if parent else match[2]
            enclosing[depth] = SwiftType(name, path, "\n".join(comment), is_extension=match[1] == "extension")
            yield enclosing[depth]
        elif code == "}":
            enclosing.pop(depth, None)
        elif parent and (match := CONSTANT.fullmatch(code)):
            parent.constants[match[1]] = match[2]
        elif parent and (match := PROPERTY.fullmatch(code)):
            # The bounds of a range share one comment, such as "The range `start..<end` counts Unicode scalars."
            previous = [found.comment for found in parent.properties.values()][-1:]
            shared = [text for text in previous if re.search(rf"`\w+\.\.<{match[1]}`", text)]
            written = (match[2] or "_").strip()
            parent.properties[match[1]] = Property(written, "\n".join(comment or shared), number)
        comment = []
