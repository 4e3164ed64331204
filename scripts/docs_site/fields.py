"""Joins the fields of the OpenAPI document with their meanings, which are the doc comments in the Swift sources.

A field's meaning is the first of these that exists:

1. the comment on its property;
2. the comment on the same field of its twin: `ProjectJSON` for `ProjectDraft`, `ProjectEdit` or `ProjectInput`, and
   `ProjectDraft` for `ProjectJSON`;
3. the comment on its type, if that is an object;
4. the line in `COMMON_FIELDS`.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from generate_api.openapi import JSON, Operation, fields

from .swift_source import Property, SwiftSource, SwiftType

#: What follows `body` or `response` in an `Endpoint`, such as `: .json([FlagJSON].self, under: "flags")`.
BODY_TYPE = r': \.?\w+\(\s*(?:of: )?([\w.:\[\] ]+)\.self(?:,\s+under: "(\w+)")?'
#: Fields that mean the same in every object.
COMMON_FIELDS = {
    "id": "Its identifier.",
    "created_at": "When it was created.",
    "undone_at": "When it was undone, or null.",
    "etag": "The value for `If-Match` when you change it.",
    "next": "The cursor of the next page, or null on the last page.",
}


@dataclass(frozen=True)
class Field:
    #: The path from the described object, such as `annotators[].name`.
    name: str
    schema: JSON
    is_required: bool
    #: Empty if nothing describes the field.
    meaning: str
    #: Where its comment belongs, as `FILE:LINE`.
    location: str


class Meanings:
    def __init__(self, source: SwiftSource) -> None:
        self.source = source
        self.named = {found.constants["schemaName"]: found for found in source.types if "schemaName" in found.constants}

    def of_object(self, name: str, schema: JSON) -> list[Field]:
        return list(self.describe(schema, self.named[name]))

    def of_body(self, operation: Operation, argument: str, schema: JSON) -> list[Field]:
        """The fields of a call's `body` or `response`, except those of named objects."""
        label = f'name: "{operation.name}"'
        path, text = next((path, text) for path, text in self.source.files.items() if label + "," in text)
        declaration = text.partition(label)[2].partition("Endpoint(")[0]
        match = re.search(argument + BODY_TYPE, declaration)
        owner = match and self.source.resolve(match[1], path)
        if match and (key := match[2]):
            return list(self.describe_children(schema["properties"][key], key, owner, None))
        return list(self.describe(schema, owner)) if "properties" in schema else []

    def describe(
        self, schema: JSON, owner: SwiftType | None, prefix: str = "", twin: SwiftType | None = None
    ) -> Iterator[Field]:
        if owner and not twin and (match := re.fullmatch(r"(\w+)(Draft|Edit|Input|JSON)", owner.name)):
            twin = self.source.resolve(match[1] + ("Draft" if match[2] == "JSON" else "JSON"), owner.path)
        for name, field_schema, is_required in fields(schema):
            own, own_type, location = self.find(name, owner)
            mirrored, mirrored_type, _ = self.find(name, twin)
            is_object = element(field_schema)[0].keys() & {"properties", "$ref"}
            described = [own, mirrored, *([own_type, mirrored_type] if is_object else [])]
            meaning = next((item.comment for item in described if item and item.comment), COMMON_FIELDS.get(name, ""))
            yield Field(prefix + name, field_schema, is_required, plain(meaning), location)
            yield from self.describe_children(field_schema, prefix + name, own_type, mirrored_type)

    def describe_children(
        self, schema: JSON, name: str, owner: SwiftType | None, twin: SwiftType | None
    ) -> Iterator[Field]:
        inner, suffix = element(schema)
        if "properties" in inner:
            yield from self.describe(inner, owner, f"{name}{suffix}.", twin)

    def find(self, name: str, owner: SwiftType | None) -> tuple[Property | None, SwiftType | None, str]:
        """The property that is coded as `name`, its type and its location."""
        if owner is None:
            return None, None, "a type that was not found"
        for swift_name, found in owner.properties.items():
            if snake_case(swift_name) == name:
                return found, self.source.resolve(found.type, owner.path, owner.name), f"{owner.path}:{found.line}"
        # A type can encode the fields of another as its own.
        for found in owner.properties.values():
            if found.type.endswith(("JSON", "Draft")):
                result = self.find(name, self.source.resolve(found.type, owner.path, owner.name))
                if result[0]:
                    return result
        return None, None, str(owner.path)


def element(schema: JSON) -> tuple[JSON, str]:
    """The schema inside any lists, maps and nullables, and the path to it."""
    match schema:
        case {"anyOf": [variant, {"type": "null"}]}:
            return element(variant)
        case {"items": inner}:
            return element(inner)[0], "[]" + element(inner)[1]
        case {"additionalProperties": dict(inner)}:
            return element(inner)[0], ".*" + element(inner)[1]
    return schema, ""


def snake_case(name: str) -> str:
    return re.sub(r"(?<=[^A-Z])(?=[A-Z])", "_", name).lower()


def plain(comment: str) -> str:
    """The first paragraph of a comment, with fields under their JSON names. Later ones are about the code."""
    paragraph = " ".join(comment.partition("\n\n")[0].split())
    paragraph = re.sub(r"\b[Nn]il\b", "null", paragraph)
    return re.sub(r"`[a-z]+[A-Z]\w*`", lambda name: snake_case(name[0]), paragraph)
