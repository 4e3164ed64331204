"""Parts and records in a folder that the driver and all executors share. Spark only starts the tasks."""

import functools
import json
import shutil
import uuid
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from pathlib import Path
from typing import TypeVar

import pyarrow as pa
from pyspark.sql import DataFrame, SparkSession
from pyspark.sql.pandas.types import from_arrow_schema
from pyspark.sql.types import StructField, StructType

from .._errors import CommandError
from ._exchange import Exchange, Parser
from ._record_folder import RecordFolder
from ._round import Round, map_file, map_part, reduce_bucket
from ._split import INDEX_BITS, POSITION, Part, PartWriter, Size, Split
from ._tasks import Batches, task_context, task_folder

_Item = TypeVar("_Item")
_PARTS, _RESULTS = "parts", "results"
_ADVICE = "pass a folder that the driver and every executor can write to, under the same path"


class FolderExchange(Exchange):
    """It needs no SparkContext and no cache, so it works through Spark Connect."""

    def __init__(self, session: SparkSession, scratch: str) -> None:
        super().__init__(session, Path(scratch).absolute() / f"quorum-{uuid.uuid4().hex[:12]}")
        try:
            self.folder.path.mkdir()
            (self.folder.path / _PARTS).mkdir()
        except OSError as error:
            raise CommandError(f"scratch: {scratch}: {error.strerror}; {_ADVICE}", "unwritable") from None
        #: By split and partition.
        self._files: dict[Split, dict[int, Path]] = {}
        self._has_results = False

    def load(self, split: Split) -> dict[int, Size]:
        load = functools.partial(_load, split.writer, self.folder.path / _PARTS)
        written = split.measured().mapInArrow(load, "number long, path string, rows long, bytes long").collect()
        self._files[split] = {partition: Path(path) for partition, path, *_ in written}
        return {partition: Size(*size) for partition, _, *size in written}

    def files(self, split: Split) -> dict[int, Path]:
        return self._files[split]

    def run(self, round: Round, plan: Path, splits: Sequence[Split]) -> Counter[str]:
        shared = shutil.copyfile(plan, self.folder.path / f"plan-{round.number}")
        parts = [(part, self._files[split]) for split in splits for part in split.parts if round.step == "map"]
        task = functools.partial(_run_task, self.folder, round, shared, parts)
        sizes: Counter[str] = Counter()
        for (written,) in self._spread(range(round.tasks), task, "sizes string").collect():
            sizes.update(json.loads(written))
        return sizes

    def fetch(self, channels: Collection[str]) -> None:
        """The folder has all records."""

    def result(self, channel: str, parse: Parser, schema: pa.Schema) -> DataFrame:
        self._has_results = True
        kept = self.folder.path / _RESULTS
        kept.mkdir()
        written = self.folder.files(self.writers[channel]) if channel in self.writers else []
        files = [file.rename(kept / str(number)) for number, file in enumerate(written)]
        return self._spread(files, parse, from_arrow_schema(schema))

    def rows(self, split: Split) -> DataFrame:
        fields = [*split.rows.schema.fields[: len(split.columns)], split.rows.schema[POSITION]]
        schema = StructType([StructField(field.name, field.dataType) for field in fields])
        return self._spread(sorted(self._files[split].items()), functools.partial(_read_rows, schema.names), schema)

    def close(self) -> None:
        if not self._has_results:
            shutil.rmtree(self.folder.path, ignore_errors=True)
            return
        for path in self.folder.path.iterdir():
            if path.is_file():
                path.unlink()
            elif path.name not in (_PARTS, _RESULTS):
                shutil.rmtree(path, ignore_errors=True)

    def _spread(
        self, items: Sequence[_Item], work: Callable[[_Item], Iterator[pa.RecordBatch]], schema: StructType | str
    ) -> DataFrame:
        """Return a frame with a partition for each item."""

        def run(batches: Batches) -> Iterator[pa.RecordBatch]:
            for batch in batches:
                for index in batch["id"].to_pylist():
                    yield from work(items[index])

        return self.session.range(0, len(items), numPartitions=max(1, len(items))).mapInArrow(run, schema)


def _load(writer: PartWriter, parts: Path, batches: Batches) -> Iterator[pa.RecordBatch]:
    with task_folder():
        try:
            # Each attempt has its own file, because a frame may give other rows each time.
            written = writer.write(batches, parts / uuid.uuid4().hex)
        except (FileNotFoundError, PermissionError):
            raise CommandError(f"scratch: an executor cannot write to {parts}; {_ADVICE}", "unwritable") from None
    if written:
        # Through Spark Connect, positions do not tell the partition: local data is numbered before it is divided.
        row = {"number": task_context().partitionId(), "path": str(written.path), **written.size._asdict()}
        yield pa.RecordBatch.from_pylist([row])


def _run_task(
    folder: RecordFolder, round: Round, plan: Path, parts: Sequence[tuple[Part, dict[int, Path]]], number: int
) -> Iterator[pa.RecordBatch]:
    with task_folder() as local:
        out, threads = local / "out", task_context().cpus()
        if round.step == "reduce":
            reduce_bucket(plan, number, folder.bucket(number), out, threads)
        elif parts:
            map_part(plan, *parts[number], out, threads)
        else:
            map_file(plan, number, out, threads)
        yield pa.RecordBatch.from_pylist([{"sizes": json.dumps(folder.add(out, round.number, number))}])


def _read_rows(names: list[str], stored: tuple[int, Path]) -> Iterator[pa.RecordBatch]:
    partition, path = stored
    position = partition << INDEX_BITS
    with pa.OSFile(str(path)) as file:
        for batch in pa.ipc.open_stream(file):
            positions = pa.array(range(position, position + batch.num_rows), pa.int64())
            position += batch.num_rows
            yield pa.record_batch([*batch.columns[: len(names) - 1], positions], names=names)
