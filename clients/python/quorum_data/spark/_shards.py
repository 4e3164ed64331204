"""Chunks as Parquet or WebDataset shards. Spark's own writers store them, so only committed tasks leave files."""

import hashlib
import json
import tarfile
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any, Protocol

import pyarrow as pa
from pyspark.sql import DataFrame
from pyspark.sql import functions as F

from ._storage import Location

#: The fields of a chunk's record, with their Arrow types.
RECORD_FIELDS = {
    **dict.fromkeys(["id", "source", "source_sha256"], "string"),
    **dict.fromkeys(["start", "end"], "float64"),
    **dict.fromkeys(["channel", "sample_rate", "start_sample", "end_sample"], "int64"),
    "cut": "string",
    **dict.fromkeys(["cut_pause", "confidence", "speech_ratio", "peak_dbfs", "rms_dbfs", "snr_db"], "float64"),
    "clipped_samples": "int64",
    "language": "string",
}
_ROW_GROUP_BYTES = 64 << 20
_PARALLEL_RENAMES = 16


@dataclass(frozen=True)
class Chunk:
    #: Unique in the dataset, and without dots.
    key: str
    extension: str
    audio: bytes
    record: dict[str, Any]


class ShardFormat(Protocol):
    schema: pa.Schema

    def rows(self, chunks: Iterable[Chunk]) -> Iterator[dict[str, Any]]:
        """In a task: return the rows of one shard."""

    def write(self, rows: DataFrame, out: Location) -> None:
        """On the driver: store each partition as a shard in `out/data`."""


class Parquet:
    schema = pa.schema(
        [("audio", pa.struct([("bytes", pa.binary()), ("path", pa.string())])), *RECORD_FIELDS.items()]
    )

    def rows(self, chunks: Iterable[Chunk]) -> Iterator[dict[str, Any]]:
        for chunk in chunks:
            yield {"audio": {"bytes": chunk.audio, "path": f"{chunk.key}.{chunk.extension}"}, **chunk.record}

    def write(self, rows: DataFrame, out: Location) -> None:
        # By default, the writer buffers 100 rows before it looks at their size.
        options = {"parquet.block.size": _ROW_GROUP_BYTES, "parquet.page.size.row.check.min": 1}
        rows.write.options(**options).parquet((out / "data").url)
        # Spark cannot write the features into the files' footers, so `datasets` gets them from the dataset card.
        features = "".join(f"  - name: {name}\n    dtype: {kind}\n" for name, kind in RECORD_FIELDS.items())
        # `datasets` caches a folder under its name and its card. Each file's name has the ID of its Spark job.
        digest = hashlib.sha256(json.dumps((out / "data").sizes(), sort_keys=True).encode()).hexdigest()
        (out / "README.md").write_text(
            f"---\nconfigs:\n- config_name: default\n  description: sha256-{digest}\n"
            "  data_files:\n  - split: train\n    path: data/*.parquet\n"
            f"dataset_info:\n  features:\n  - name: audio\n    dtype: audio\n{features}---\n\n"
            "Recordings, cut at their pauses by Quorum.\n"
        )


class WebDataset:
    """Spark has no tar writer, but its text writer copies any bytes, and adds a separator after each row.

    So each row is a part of the archive without its final zero byte, and the separator is a zero byte.
    """

    schema = pa.schema([("part", pa.binary())])

    def rows(self, chunks: Iterable[Chunk]) -> Iterator[dict[str, Any]]:
        is_empty = True
        for chunk in chunks:
            record = json.dumps(chunk.record, ensure_ascii=False).encode()
            # The last member must end in padding.
            record += b"" if len(record) % tarfile.BLOCKSIZE else b"\n"
            sample = _member(f"{chunk.key}.{chunk.extension}", chunk.audio) + _member(f"{chunk.key}.json", record)
            is_empty = False
            yield {"part": sample[:-1]}
        if not is_empty:
            yield {"part": bytes(2 * tarfile.BLOCKSIZE - 1)}

    def write(self, rows: DataFrame, out: Location) -> None:
        data = out / "data"
        # A limit on the records in a file would cut archives short.
        writer = rows.select(F.col("part").cast("string")).write.options(maxRecordsPerFile=0)
        writer.text(data.url, compression="none", lineSep="\0")
        parts = {name: size for name, size in data.sizes().items() if name.startswith("part-")}
        for name in [name for name, size in parts.items() if not size]:
            (data / name).delete()
            del parts[name]

        def rename(number: int, name: str) -> None:
            (data / name).rename(data / f"chunks-{number:06}.tar")

        names = sorted(parts, key=lambda name: int(name.split("-")[1]))
        with ThreadPoolExecutor(_PARALLEL_RENAMES) as threads:
            list(threads.map(rename, range(len(names)), names))


def _member(name: str, content: bytes) -> bytes:
    header = tarfile.TarInfo(name)
    header.size, header.mode = len(content), 0o444
    return header.tobuf(tarfile.USTAR_FORMAT) + content + bytes(-len(content) % tarfile.BLOCKSIZE)


FORMATS: dict[str, ShardFormat] = {"parquet": Parquet(), "webdataset": WebDataset()}
