"""What executors do in one round of a job. Each step runs the program, and turns its records into rows."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

import pyarrow as pa
from pyspark import Broadcast

from .._command import Command
from .._errors import CommandError
from ._records import SCHEMA, Piece, assemble, pieces, pieces_in
from ._split import Parts
from ._tasks import arrow_batches, task_context, task_folder

Batches = Iterable[pa.RecordBatch]


@dataclass(frozen=True)
class Round:
    number: int
    plan: "Broadcast[bytes]"

    def map(self, parts: Parts, batches: Batches) -> Iterator[pa.RecordBatch]:
        with task_folder() as folder, Command("mapreduce task", folder) as command:
            if part := parts.write(batches, command.input_path(parts.split)):
                number, path = part
                command.add_options(number=number, input=path, threads=task_context().cpus())
                try:
                    records = self._run(command)
                except CommandError as error:
                    raise CommandError(f"{error} ({parts.describe(number, path)})", error.code) from None
                yield from _batches(pieces(records, self.number, number))

    def reduce(self, batches: Batches) -> Iterator[pa.RecordBatch]:
        with task_folder() as folder:
            for number, bucket in assemble(pieces_in(batches), folder).items():
                with Command("mapreduce task", folder) as command:
                    command.add_options(number=number, records=bucket.path, threads=task_context().cpus())
                    yield from _batches(pieces(self._run(command), self.number, number))

    def merge(self, batches: Batches) -> Iterator[pa.RecordBatch]:
        with task_folder() as folder:
            for number, bucket in assemble(pieces_in(batches), folder).items():
                with Command("mapreduce merge", folder) as command:
                    command.add_flags(partial=True)
                    command.add_operands([str(bucket.path)])
                    yield from _batches(pieces(self._run(command), self.number, number, bucket.sizes))

    def _run(self, command: Command) -> Path:
        plan, out = command.folder / "plan", command.folder / "records"
        plan.write_bytes(self.plan.value)
        command.add_options(plan=plan, out=out)
        command.add_flags(json=True)
        command.run_silent()
        return out


def _batches(rows: Iterable[Piece]) -> Iterator[pa.RecordBatch]:
    return arrow_batches((piece._asdict() for piece in rows), SCHEMA)
