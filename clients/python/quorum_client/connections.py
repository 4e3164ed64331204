"""urllib handlers that can receive a response to an upload that was not read.

The server may respond before it has read an upload, to reject it or to replay a stored response. With
`Connection: close` it then stops reading, and the client blocks on the rest of the file without ever seeing the
response, so that header is left out. urllib still closes the connection after each request.
"""

import http.client
import ssl
import urllib.request
from contextlib import suppress
from typing import Any


class HTTPConnection(http.client.HTTPConnection):
    def request(self, *arguments: Any, **options: Any) -> None:
        self.connect()
        # A proxy that rejects an upload may close the connection, but its response can still be read.
        with suppress(BrokenPipeError, ConnectionResetError, ssl.SSLEOFError):
            super().request(*arguments, **options)

    def putheader(self, header: str | bytes, *values: Any) -> None:
        if header != "Connection":
            super().putheader(header, *values)


class HTTPSConnection(HTTPConnection, http.client.HTTPSConnection):
    pass


class HTTPHandler(urllib.request.HTTPHandler):
    def http_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(HTTPConnection, req)


class HTTPSHandler(urllib.request.HTTPSHandler):
    def https_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(HTTPSConnection, req)
