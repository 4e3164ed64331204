"""Resumable uploads with the tus protocol."""

import base64
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from http.cookiejar import CookieJar
from typing import BinaryIO

from .api import API
from .bodies import read_exactly, remaining_bytes
from .errors import ProxyLimit, QuorumError, Refusal, Unreachable
from .models import Source
from .progress import progress_bar
from .retries import Backoff
from .transport import Transport

PIECE_BYTES = 8 << 20
MIN_PIECE_BYTES = 64 << 10
CANCEL_SECONDS = 2


def upload_resumably(transport: Transport, project: int, file: BinaryIO, metadata: Mapping[str, str | None]) -> Source:
    # All pieces must reach the same server, which a load balancer ensures with a cookie.
    transport = replace(transport, cookies=CookieJar())
    api = API(transport)
    length = remaining_bytes(file)
    location = api.create_upload(project, upload_length=length, upload_metadata=encode_metadata(metadata))["Location"]
    upload = int(location.rpartition("/")[2])
    try:
        send_pieces(transport, project, upload, file, length)
    except BaseException:
        # An unfinished upload would count against the project's quota until it expires.
        with suppress(QuorumError):
            API(replace(transport, retries=0, timeout=CANCEL_SECONDS)).delete_upload(project, upload)
        raise
    created = api.get_upload(project, upload)["source"]
    for source in api.list_sources(project)["sources"]:
        if source["id"] == created:
            return source
    raise QuorumError(f"{metadata['filename']} was uploaded, but has already been deleted from the project")


def send_pieces(transport: Transport, project: int, upload: int, file: BinaryIO, length: int) -> None:
    api = API(replace(transport, retries=0))
    backoff = Backoff(transport.retries)
    offset: int | None = 0
    piece_bytes = min(PIECE_BYTES, length)
    with progress_bar(transport.progress, "Uploading", length) as show_progress:
        while offset != length:
            try:
                if offset is None:
                    offset = api.get_upload(project, upload)["offset"]
                else:
                    piece = read_exactly(file, offset, min(piece_bytes, length - offset))
                    offset = int(api.append_upload(project, upload, piece, upload_offset=offset)["Upload-Offset"])
                    backoff.reset()
                show_progress(offset)
            except (Refusal, Unreachable) as error:
                if isinstance(error, ProxyLimit) and piece_bytes > MIN_PIECE_BYTES:
                    piece_bytes = max(piece_bytes // 2, MIN_PIECE_BYTES)
                else:
                    backoff.wait_or_raise(error)
                # Only the server knows how much of the piece arrived.
                offset = None


def encode_metadata(metadata: Mapping[str, str | None]) -> str:
    return ",".join(f"{name} {base64.b64encode(value.encode()).decode()}" for name, value in metadata.items() if value)
