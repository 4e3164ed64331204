"""Fetches the server's OpenAPI document and parses the subset of OpenAPI that it uses."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import tempfile
import time
import urllib.request
from dataclasses import dataclass
from pathlib import Path
from typing import Any

JSON = dict[str, Any]

METHOD_ORDER = ["OPTIONS", "GET", "POST", "PUT", "PATCH", "DELETE"]
STARTUP_SECONDS = 60


@dataclass(frozen=True)
class Parameter:
    name: str
    #: `path`, `query` or `header`.
    location: str
    is_required: bool
    schema: JSON


@dataclass(frozen=True)
class Body:
    """The body of a request or response."""

    media_type: str
    schema: JSON

    @classmethod
    def parse(cls, message: JSON) -> Body | None:
        if "content" not in message:
            return None
        [(media_type, content)] = message["content"].items()
        return cls(media_type.partition(";")[0], content["schema"])

    @property
    def is_json(self) -> bool:
        return self.media_type.endswith(("/json", "+json"))


@dataclass(frozen=True)
class Paging:
    iterator_name: str
    #: The query parameter that takes a page's `next`.
    cursor: str
    max_limit: int
    #: The response field that holds the items.
    field: str
    item_schema: JSON


@dataclass(frozen=True)
class Operation:
    name: str
    method: str
    path: str
    resource: str
    summary: str
    description: str
    #: The `x-access` extension: `rule`, `scopes` and, for project members, `roles`.
    access: JSON
    #: Without `Idempotency-Key`, which the client adds and the manual describes once for all calls.
    parameters: list[Parameter]
    request: Body | None
    #: The success statuses. Only the first can have a body.
    statuses: list[str]
    response: Body | None
    has_etag: bool

    @classmethod
    def parse(cls, method: str, path: str, operation: JSON) -> Operation:
        statuses = sorted(status for status in operation["responses"] if status.startswith("2"))
        success = operation["responses"][statuses[0]]
        return cls(
            name=operation["x-name"],
            method=method.upper(),
            path=path,
            resource=operation["tags"][0],
            summary=operation["summary"],
            description=operation["description"],
            access=operation["x-access"],
            parameters=[
                Parameter(parameter["name"], parameter["in"], parameter["required"], parameter["schema"])
                for parameter in operation["parameters"]
                if parameter["name"] != "Idempotency-Key"
            ],
            request=Body.parse(operation.get("requestBody", {})),
            statuses=statuses,
            response=Body.parse(success),
            has_etag="ETag" in success.get("headers", {}),
        )

    def parameters_in(self, location: str) -> list[Parameter]:
        return [parameter for parameter in self.parameters if parameter.location == location]

    @property
    def paging(self) -> Paging | None:
        """A call is paginated if it takes `limit` and a cursor. Its items are the response's only list of objects."""
        query = {parameter.name: parameter.schema for parameter in self.parameters_in("query")}
        cursor = next((name for name in ("after", "before") if name in query), None)
        if cursor is None or "limit" not in query or self.response is None:
            return None
        [(field, item_schema)] = [
            (name, schema["items"])
            for name, schema, _ in fields(self.response.schema)
            if schema.get("items", {}).keys() & {"$ref", "properties"}
        ]
        verb, _, noun = self.name.partition("_")
        name = f"iter_{noun}" if verb == "list" else f"iter_{noun}_{field}"
        return Paging(name, cursor, query["limit"]["maximum"], field, item_schema)


@dataclass(frozen=True)
class Document:
    resources: dict[str, list[Operation]]
    schemas: dict[str, JSON]

    @classmethod
    def parse(cls, document: JSON) -> Document:
        resources: dict[str, list[Operation]] = {tag["name"]: [] for tag in document["tags"]}
        for path, methods in sorted(document["paths"].items()):
            for method in sorted(methods, key=lambda method: METHOD_ORDER.index(method.upper())):
                operation = Operation.parse(method, path, methods[method])
                resources[operation.resource].append(operation)
        return cls(resources, document["components"]["schemas"])


def referenced_name(schema: JSON) -> str:
    return str(schema["$ref"]).removeprefix("#/components/schemas/")


def fields(schema: JSON) -> list[tuple[str, JSON, bool]]:
    """An object's fields as (name, schema, is required): `id` first, then required ones, then optional ones."""
    required = schema.get("required", [])
    names = sorted(schema["properties"], key=lambda name: (name != "id", name not in required, name))
    return [(name, schema["properties"][name], name in required) for name in names]


def fetch_document(executable: Path, working_directory: Path) -> JSON:
    """Starts a server on an empty data folder and downloads its document."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    # A developer's own settings must not point this server at a real database.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("QUORUM_")}
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    deadline = time.monotonic() + STARTUP_SECONDS
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as log:
        command = [str(executable), "serve", "--data", f"{folder}/data", "--port", str(port)]
        server = subprocess.Popen(command, cwd=working_directory, env=environment, stdout=log, stderr=log)
        try:
            while server.poll() is None and time.monotonic() < deadline:
                try:
                    with opener.open(f"http://127.0.0.1:{port}/openapi.json", timeout=STARTUP_SECONDS) as response:
                        return dict(json.load(response))
                except OSError:
                    time.sleep(0.1)
        finally:
            server.terminate()
            server.wait()
        log.seek(0)
        raise SystemExit(f"{executable} did not serve /openapi.json. Its output:\n{log.read()}")
