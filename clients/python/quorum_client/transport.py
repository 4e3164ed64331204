"""HTTP requests, retries and error mapping, using only the standard library."""

import base64
import http.client
import json
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from http import HTTPStatus
from http.cookiejar import CookieJar
from typing import TYPE_CHECKING, Any, Generic, NamedTuple, TypeVar

from .bodies import FileBody, encode_json, remaining_bytes
from .connections import HTTPHandler, HTTPSHandler
from .errors import ConnectionRefused, ProxyLimit, QuorumError, Refusal, Unreachable
from .progress import progress_bar
from .retries import Backoff

CHUNK_BYTES = 1 << 20
PROXY_LIMIT = (
    "The request is too large for the proxy in front of Quorum. "
    "Ask the server's operator to raise its limit on uploads (client_max_body_size in nginx)."
)
PROXY_PASSWORD = (
    "The proxy in front of Quorum needs its own name and password, and they are missing or wrong. "
    "Pass them as Client(..., basic_auth=(name, password))."
)

#: Response headers, looked up case-insensitively.
Headers = http.client.HTTPMessage
#: Query parameters or request headers. Those that are None are not sent.
Parameters = Mapping[str, object] | None

T = TypeVar("T")


class Response(NamedTuple):
    #: The decoded JSON, or None if the body is empty.
    body: Any
    headers: Headers


if TYPE_CHECKING:

    class Tagged(NamedTuple, Generic[T]):
        value: T
        etag: str

else:
    # Python 3.10 rejects a generic `NamedTuple`. A plain one inherits `Tagged[...]` from `tuple`.
    class Tagged(NamedTuple):
        """A resource and its ETag. Pass the ETag as `if_match` to update the resource."""

        value: Any
        etag: str


@dataclass
class Transport:
    """Sends requests to one server, with an optional bearer token."""

    address: str
    token: str | None = field(repr=False)
    timeout: float
    use_proxies: bool
    retries: int = 3
    progress: bool | None = None
    cookies: CookieJar | None = None
    basic_auth: tuple[str, str] | None = field(default=None, repr=False)

    def __post_init__(self) -> None:
        if not self.address.lower().startswith(("http://", "https://")):
            raise QuorumError(f"the address {self.address!r} must start with http:// or https://")
        self.address = self.address.rstrip("/")
        # A token read from a file usually ends with a newline.
        self.token = self.token and self.token.strip()
        handlers = [] if self.use_proxies else [urllib.request.ProxyHandler({})]
        self._opener = urllib.request.build_opener(HTTPHandler, HTTPSHandler, *handlers)
        if self.cookies is not None:
            self._opener.add_handler(urllib.request.HTTPCookieProcessor(self.cookies))

    def request(
        self, method: str, path: str, body: Any = None, query: Parameters = None, headers: Parameters = None
    ) -> Response:
        """Sends `body` as JSON, or unchanged if it is bytes or an open file. Retries when that is safe."""
        if hasattr(body, "read"):
            with progress_bar(self.progress, "Uploading", remaining_bytes(body)) as show_progress:
                return self.request(method, path, FileBody(body, show_progress), query, headers)
        headers = dict(headers or {})
        # The server accepts keys only from authenticated callers.
        if method == "POST" and self.token is not None:
            headers["Idempotency-Key"] = str(uuid.uuid4())
        is_repeatable = method in ("GET", "OPTIONS") or "Idempotency-Key" in headers
        backoff = Backoff(self.retries)
        while True:
            try:
                return self._attempt(method, path, body, query, headers)
            except (Refusal, Unreachable) as error:
                if not is_repeatable and not isinstance(error, ConnectionRefused):
                    raise
                backoff.wait_or_raise(error)

    def stream(self, method: str, path: str, query: Parameters = None, headers: Parameters = None) -> Iterator[bytes]:
        """Yields the response body as it arrives. An interrupted response is resumed if it has an ETag."""
        call = f"{method} {path}"
        backoff = Backoff(self.retries)
        received, etag = 0, None
        while True:
            if received:
                headers = {**(headers or {}), "Range": f"bytes={received}-", "If-Range": etag}
            try:
                with mapping_errors(call), self._open(method, path, None, query, headers) as response:
                    if received and response.status != HTTPStatus.PARTIAL_CONTENT:
                        break
                    etag = response.headers["ETag"]
                    while chunk := response.read1(CHUNK_BYTES):
                        received += len(chunk)
                        backoff.reset()
                        yield chunk
                    # `read1` does not raise when the connection closes before Content-Length is reached.
                    if response.length:
                        raise Unreachable(f"{call}: the response ended {response.length} bytes early")
                return
            except (Refusal, Unreachable) as error:
                if received and etag is None:
                    raise
                backoff.wait_or_raise(error)
        raise Unreachable(f"{call}: the download was interrupted and cannot be resumed; start it again")

    def _attempt(self, method: str, path: str, body: Any, query: Parameters, headers: Parameters) -> Response:
        with mapping_errors(f"{method} {path}"), self._open(method, path, body, query, headers) as response:
            content = response.read()
        try:
            return Response(json.loads(content or b"null"), response.headers)
        except ValueError:
            raise Unreachable(f"{method} {path}: the response is not JSON; is this a Quorum server?") from None

    def _open(
        self, method: str, path: str, body: Any, query: Parameters, headers: Parameters
    ) -> http.client.HTTPResponse:
        url = self.address + path
        if values := without_none(query):
            url += "?" + urllib.parse.urlencode(values)
        is_raw = isinstance(body, bytes | FileBody)
        data = body if is_raw or body is None else encode_json(body)
        request = urllib.request.Request(url, data=data, method=method)
        if body is not None:
            request.add_header("Content-Type", "application/octet-stream" if is_raw else "application/json")
        if isinstance(body, FileBody):
            request.add_header("Content-Length", str(body.length))
        for name, value in without_none(headers).items():
            request.add_header(name, str(value))
        for name, value in without_none(self._credentials()).items():
            # Credentials must not follow a redirect, which may lead to another host.
            request.add_unredirected_header(name, str(value))
        response: http.client.HTTPResponse = self._opener.open(request, timeout=self.timeout)
        return response

    def _credentials(self) -> Parameters:
        if self.basic_auth is None:
            return None if self.token is None else {"Authorization": f"Bearer {self.token}"}
        name, password = self.basic_auth
        encoded = base64.b64encode(f"{name}:{password}".encode()).decode()
        return {"Authorization": f"Basic {encoded}", "X-Quorum-Token": self.token}


class Resource:
    """The base of the generated classes in `api`."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport


def segment(value: str) -> str:
    """Percent-encodes one segment of a path, including any slashes."""
    return urllib.parse.quote(value, safe="")


def without_none(parameters: Parameters) -> dict[str, object]:
    return {name: value for name, value in (parameters or {}).items() if value is not None}


@contextmanager
def mapping_errors(call: str) -> Iterator[None]:
    """Turns urllib's exceptions into `Refusal` and `Unreachable`."""
    try:
        yield
    except urllib.error.HTTPError as error:
        raise parse_refusal(call, error) from None
    except (OSError, http.client.HTTPException) as error:
        is_refused = isinstance(error, urllib.error.URLError) and isinstance(error.reason, ConnectionRefusedError)
        error_type = ConnectionRefused if is_refused else Unreachable
        raise error_type(f"{call}: the server does not answer ({error})") from None


def parse_refusal(call: str, error: urllib.error.HTTPError) -> Refusal:
    """Parses an RFC 9457 problem, or explains a proxy's refusal. Any other body becomes the error's `detail`."""
    try:
        text = error.read().decode(errors="replace")
    except (OSError, http.client.HTTPException):
        text = error.reason
    seconds = error.headers.get("Retry-After", "")
    retry_after = int(seconds) if seconds.isdecimal() else None
    try:
        problem = json.loads(text)
        is_being_done = error.code == 409 and "Retry-After" in error.headers
        field, code = problem.get("field"), problem.get("code")
        return Refusal(call, error.code, problem["detail"], field, is_being_done, retry_after, code)
    except (ValueError, KeyError, TypeError, AttributeError):
        if error.code == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
            return ProxyLimit(call, error.code, PROXY_LIMIT)
        if error.headers.get("WWW-Authenticate", "").lower().startswith("basic"):
            return Refusal(call, error.code, PROXY_PASSWORD)
        return Refusal(call, error.code, text, retry_after=retry_after)
