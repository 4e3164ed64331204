"""A reverse proxy that breaks chosen requests on their way to a real server."""

import http.client
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer


class FaultyProxy(HTTPServer):
    def __init__(self, upstream: str):
        super().__init__(("127.0.0.1", 0), Handler)
        self.address = f"http://127.0.0.1:{self.server_port}"
        self.upstream = upstream.removeprefix("http://")
        #: What happens to each of the next requests: None, "lose response", "truncate response", "change file", or a
        #: number of seconds for a 503 with `Retry-After`.
        self.faults = []
        #: The headers of all requests so far.
        self.requests = []


class Handler(BaseHTTPRequestHandler):
    def forward(self):
        self.server.requests.append(self.headers)
        fault = self.server.faults.pop(0) if self.server.faults else None
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if isinstance(fault, int):
            self.respond(503, [("Retry-After", fault)], b"Busy")
            return
        if fault == "change file":
            self.headers.replace_header("If-Range", '"outdated"')
        with closing(http.client.HTTPConnection(self.server.upstream)) as connection:
            connection.request(self.command, self.path, body, dict(self.headers))
            response = connection.getresponse()
            content = response.read()
        if fault == "truncate response":
            content = content[: len(content) // 2]
        if fault != "lose response":
            self.respond(response.status, [*response.getheaders(), ("Set-Cookie", "server=a; Path=/")], content)

    do_GET = do_POST = do_PATCH = do_DELETE = forward

    def respond(self, status, headers, content):
        self.send_response_only(status)
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)
