"""What can go wrong, each with words for a person."""

from typing import Any


class QuorumError(Exception):
    """Any of the following."""


class Refusal(QuorumError):
    """The server answered that it will not; the message is its own."""

    def __init__(
        self, call: str, status: int, detail: str, field: str | None = None, is_being_done: bool = False,
        retry_after: int | None = None, code: str | None = None,
    ) -> None:
        super().__init__(f"{call}: {status} {detail}")
        self._call = call
        self.status = status
        self.detail = detail
        #: The kind of error, such as `lease_expired`. Older servers send none.
        self.code = code
        #: The field of the request it is about, where it is about one.
        self.field = field
        #: Whether the same request came before and has no answer yet.
        self.is_being_done = is_being_done
        #: The number of seconds that the server asked the caller to wait.
        self.retry_after = retry_after

    def __reduce__(self) -> tuple[Any, ...]:
        # Process pools pickle exceptions, and by default only the message would be passed to `__init__`.
        return type(self), (self._call, self.status, self.detail), self.__dict__


class ProxyLimit(Refusal):
    """A reverse proxy refused the request for its size."""


class Unreachable(QuorumError):
    """No answer came."""


class ConnectionRefused(Unreachable):
    """The request was never sent, so it is safe to retry."""


class JobFailed(QuorumError):
    """Work on the server ended without a result."""


class TimedOut(QuorumError):
    """Work on the server is not done after the time that was given it."""
