"""The API's objects and the bodies of its calls, with the type and the meaning of every field."""

from generate_api.openapi import JSON, Document, Operation, referenced_name

from .fields import Field, Meanings
from .markup import escaped, page, table

INTRODUCTION = """\
The objects that the [API](../api.md) returns. `?` marks a field that may be absent. The page of each resource, such as
[projects](projects.md), describes its requests and the responses that have no name."""


class UndescribedFields(Exception):
    pass


class Reference:
    def __init__(self, document: Document, meanings: Meanings) -> None:
        self.document = document
        self.meanings = meanings
        self.undescribed: list[Field] = []

    def generate(self, written: dict[str, str]) -> dict[str, str]:
        """Replaces the outline of the objects, and appends each call's fields to the page of its resource."""
        blocks = ["# Objects", INTRODUCTION]
        for name, schema in self.document.schemas.items():
            blocks += [f"## {name}", self.field_table("field", self.meanings.of_object(name, schema))]
        pages = {"api/objects.md": page(*blocks)}
        for resource, operations in self.document.resources.items():
            path = f"api/{resource.lower()}.md"
            pages[path] = page(written[path].strip(), *map(self.call, operations))
        if self.undescribed:
            listing = sorted({f"\n  {field.location}: {field.name.rpartition('.')[2]}" for field in self.undescribed})
            raise UndescribedFields(f"These fields of the API need a doc comment:{''.join(listing)}")
        return pages

    def call(self, operation: Operation) -> str:
        tables = [
            self.field_table(heading, self.meanings.of_body(operation, argument, body.schema))
            for heading, argument, body in [
                ("request field", "body", operation.request), ("response field", "response", operation.response)
            ]
            if body and body.is_json
        ]
        if not any(tables):
            return ""
        call = f"`{operation.method} {operation.path.removeprefix('/api/v1')}`"
        return page(f"### `{operation.name}`", f"{call}: {escaped(operation.summary)}.", *tables).strip()

    def field_table(self, heading: str, fields: list[Field]) -> str:
        self.undescribed += [field for field in fields if not field.meaning]
        rows = [
            [f"`{field.name}{'' if field.is_required else '?'}`", type_name(field.schema), field.meaning]
            for field in fields
        ]
        return table([heading, "type", "meaning"], rows) if rows else ""


def type_name(schema: JSON) -> str:
    match schema:
        case {"$ref": _}:
            return f"[{referenced_name(schema)}](objects.md#{referenced_name(schema).lower()})"
        case {"anyOf": variants}:
            return " or ".join(dict.fromkeys(map(type_name, variants)))
        case {"enum": values}:
            return ", ".join(f"`{value}`" for value in values)
        case {"items": items}:
            return f"list of {type_name(items)}"
        case {"additionalProperties": dict(values)}:
            return f"map of {type_name(values)}"
        case {"minimum": low, "maximum": high} if high < 2**31:
            return f"{schema['type']}, {low} to {high}"
    return str(schema.get("format", schema.get("type", "any")))
