"""The largest requests that each call of the OpenAPI document can be sent, whether or not they are valid."""

import json
import re
from collections.abc import Iterator
from typing import Any

from limits_calls import Call

# A little under the limit on a body, to leave room for its other fields.
BODY_BYTES = (1 << 20) - 2000
QUERY_BYTES = 8000
SHAPES = [
    "[" * 500 + "]" * 500,
    json.dumps([[]] * (BODY_BYTES // 4)),
    json.dumps({f"k{number}": 0 for number in range(BODY_BYTES // 14)}),
    "[" + ",".join(["[" * 28 + "0" + "]" * 28] * (BODY_BYTES // 58)) + "]",
]

Schema = dict[str, Any]


class Values:
    """Builds values that follow the document's schemas."""

    def __init__(self, document: Schema):
        self.components = document["components"]["schemas"]

    def choices(self, schema: Schema) -> list[Schema]:
        if "$ref" in schema:
            return self.choices(self.components[schema["$ref"].rsplit("/", 1)[1]])
        if "anyOf" in schema:
            return [choice for each in schema["anyOf"] for choice in self.choices(each)]
        kind = schema.get("type")
        return [schema | {"type": kind[0] if isinstance(kind, list) else kind}]

    def small(self, schema: Schema, number: int = 1) -> Any:
        schema = self.choices(schema)[0]
        if "enum" in schema:
            return schema["enum"][0]
        if "properties" in schema:
            return {name: self.small(schema["properties"][name], number) for name in schema.get("required", [])}
        return {"string": f"x{number}", "array": [], "object": {}, "boolean": False}.get(schema["type"], number)

    def large(self, schema: Schema) -> Iterator[Any]:
        """One value for each text and list in the schema, which fills the body."""
        for choice in self.choices(schema):
            if "properties" in choice:
                for name, member in choice["properties"].items():
                    yield from (self.small(choice) | {name: value} for value in self.large(member))
            elif choice["type"] == "array":
                count = BODY_BYTES // (len(json.dumps(self.small(choice["items"], 999_999))) + 2)
                yield [self.small(choice["items"], number + 1) for number in range(count)]
            elif choice["type"] == "string" and "enum" not in choice:
                yield "x" * BODY_BYTES

    def largest_parameter(self, schema: Schema) -> object:
        schema = self.choices(schema)[0]
        is_text = schema["type"] == "string" and "enum" not in schema
        return "x" * schema.get("maxLength", QUERY_BYTES) if is_text else schema.get("maximum")


def oversized_calls(document: Schema, token: str, identifiers: dict[str, object]) -> Iterator[tuple[str, Call]]:
    values = Values(document)
    for template, operations in document["paths"].items():
        path = re.sub(r"\{(\w+)}", lambda match: str(identifiers.get(match[1], 1)), template)
        for verb, operation in operations.items():
            method = verb.upper()
            name = f"{method} {template.removeprefix('/api/v1/')}"
            # This response ends only when the client hangs up.
            if name == "GET projects/{project}/events":
                continue
            parameters = [each for each in operation.get("parameters", []) if each["in"] == "query"]
            required = {each["name"]: "x.csv" for each in parameters if each.get("required")}
            for parameter in parameters:
                if (value := values.largest_parameter(parameter["schema"])) is not None:
                    yield name, Call(method, path, token, **required | {parameter["name"]: value})
            for media_type, content in operation.get("requestBody", {}).get("content", {}).items():
                bodies = [b"x" * BODY_BYTES]
                if media_type.endswith("json"):
                    field = next(iter(values.choices(content["schema"])[0]["properties"]))
                    bodies = [f'{{"{field}":{{"a":{shape}}}}}'.encode() for shape in SHAPES]
                    bodies += [json.dumps(value).encode() for value in values.large(content["schema"])]
                yield from ((name, Call(method, path, token, body, **required)) for body in bodies)
