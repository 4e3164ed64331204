"""Calling the API's operations by the names in its OpenAPI document, over one connection."""

import contextlib
import http.client
import json
import re
import urllib.parse
from dataclasses import dataclass

from support.server import PASSWORD


@dataclass(eq=False)
class Person:
    name: str
    id: int = 0
    token: str | None = None
    password: str = PASSWORD


@dataclass
class Operation:
    method: str
    path: str
    # The names of the path's parameters.
    parameters: list[str]

    @property
    def may_change(self) -> bool:
        return self.method not in ("GET", "HEAD", "OPTIONS")


@dataclass
class Reply:
    status: int
    headers: http.client.HTTPMessage
    content: bytes
    # None unless the content is JSON.
    json: object

    @property
    def ok(self) -> bool:
        return self.status < 300


class Api:
    # All servers of a test run are the same program, which is slow to write its document.
    operations: dict[str, Operation] = {}

    def __init__(self, port: int):
        self.connection = http.client.HTTPConnection("127.0.0.1", port, timeout=120)
        Api.operations = Api.operations or {
            operation["x-name"]: Operation(method.upper(), path, re.findall(r"{(\w+)}", path))
            for path, methods in self._send("GET", "/openapi.json", None, {}).json["paths"].items()
            for method, operation in methods.items()
        }

    def call(self, person: Person | None, name: str, body=None, headers: dict | None = None, **parameters) -> Reply:
        """Parameters that are not in the path go into the query, except for `project`."""
        operation = self.operations[name]
        path = operation.path.format(**{key: parameters.pop(key) for key in operation.parameters})
        parameters.pop("project", None)
        if parameters:
            path += "?" + urllib.parse.urlencode(parameters, quote_via=urllib.parse.quote)
        sent = {"If-Match": "*"} if operation.method in ("PUT", "PATCH") else {}
        if person:
            sent["Authorization"] = f"Bearer {person.token}"
        if isinstance(body, bytes):
            sent["Content-Type"] = "application/octet-stream"
        elif body is not None:
            sent["Content-Type"] = "application/merge-patch+json" if operation.method == "PATCH" else "application/json"
            body = json.dumps(body).encode()
        return self._send(operation.method, path, body, sent | (headers or {}))

    def _send(self, method: str, path: str, body: bytes | None, headers: dict) -> Reply:
        self.connection.request(method, path, body, headers)
        response = self.connection.getresponse()
        content, parsed = response.read(), None
        if re.match(r"application/(problem\+)?json\b", response.headers.get("Content-Type", "")):
            with contextlib.suppress(ValueError):
                parsed = json.loads(content)
        # The server may close the connection after refusing a body that it has not read.
        if body and response.status >= 400:
            self.connection.close()
        return Reply(response.status, response.headers, content, parsed)
