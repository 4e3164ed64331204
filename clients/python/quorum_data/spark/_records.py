"""The records of `quorum mapreduce` as rows that Spark can store and shuffle."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple

import pyarrow as pa
import pyspark

SUMMARY = "summary"
#: Spark holds up to a hundred rows in memory while it stores them, so records are cut into small pieces.
#: From 512 KB on, the JVM's default collector may also give each a region of its own.
#: Spark 3 sends 10,000 rows to Python at once, whatever their size.
_PIECE_BYTES = (16 if pyspark.__version__.startswith("3.") else 256) << 10


class Piece(NamedTuple):
    """The bytes of a record from `offset` on. A summary's `bucket` is its task.

    A piece without `record` only makes its bucket's task run. Its `content`, if any, counts the bytes by channel.
    """

    channel: str
    bucket: int
    record: str | None = None
    size: int = 0
    offset: int = 0
    content: bytes = b""


SCHEMA = pa.schema(
    zip(Piece._fields, [pa.string(), pa.int32(), pa.string(), pa.int64(), pa.int64(), pa.binary()], strict=True)
)


def headers(path: Path) -> Iterator[tuple[dict[str, Any], int, int]]:
    """Yield the JSON line of each record in a file, with the offsets at which the record starts and ends."""
    with open(path, "rb") as file:
        start = 0
        while line := file.readline():
            header = json.loads(line)
            end = start + len(line) + header["bytes"]
            yield header, start, end
            start = file.seek(end)


def pieces(path: Path, round: int, task: int, earlier_sizes: Mapping[str, int] | None = None) -> Iterator[Piece]:
    """Yield the records that a task wrote, and the bytes by channel, which travel with its summary."""
    sizes = Counter(earlier_sizes)
    for piece in record_pieces(path, round, task):
        sizes[piece.channel] += len(piece.content)
        yield piece
    yield Piece(SUMMARY, task, content=json.dumps(sizes).encode())


def record_pieces(path: Path, round: int, task: int) -> Iterator[Piece]:
    with open(path, "rb") as file:
        for header, start, end in headers(path):
            bucket = task if header["bucket"] is None else header["bucket"]
            yield from cut(file, Piece(header["channel"], bucket, f"{round}-{task}-{start}", end - start))


def cut(file: BinaryIO, whole: Piece) -> Iterator[Piece]:
    """Yield the next `whole.size` bytes of a file."""
    for offset in range(0, whole.size, _PIECE_BYTES):
        yield whole._replace(offset=offset, content=file.read(min(_PIECE_BYTES, whole.size - offset)))


def pieces_in(batches: Iterable[pa.RecordBatch]) -> Iterator[Piece]:
    return (Piece(*(cell.as_py() for cell in row)) for batch in batches for row in zip(*batch.columns, strict=True))


class Bucket:
    """A file of records, assembled from pieces that arrive in any order."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.sizes: Counter[str] = Counter()
        self._starts: dict[str, int] = {}
        self._end = 0
        path.touch()

    def add(self, piece: Piece) -> None:
        if piece.record is None:
            self.sizes.update(json.loads(piece.content or "{}"))
            return
        if piece.record not in self._starts:
            self._starts[piece.record] = self._end
            self._end += piece.size
        with open(self.path, "r+b") as file:
            file.seek(self._starts[piece.record] + piece.offset)
            file.write(piece.content)


def assemble(received: Iterable[Piece], folder: Path) -> dict[int, Bucket]:
    buckets: dict[int, Bucket] = {}
    for piece in received:
        if piece.bucket not in buckets:
            buckets[piece.bucket] = Bucket(folder / f"received-{piece.bucket}")
        buckets[piece.bucket].add(piece)
    return buckets
