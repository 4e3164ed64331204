"""One round of a job, and the runs of the program that it consists of."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

import pyarrow as pa

from .._command import Command
from .._errors import CommandError
from .._frames.arrow import write_stream
from ._records import headers
from ._split import Part


@dataclass(frozen=True)
class Round:
    """The first line of a plan. `channels` are those that the tasks read. `subset` is empty if there are none."""

    number: int
    step: str
    tasks: int
    channels: list[str]
    subset: str

    @classmethod
    def of(cls, plan: Path) -> "Round":
        header = next(headers(plan))[0]
        return cls(header["round"], header["step"], header["tasks"], header["channels"], header.get("subset", ""))


def part_file(part: Part, files: Mapping[int, Path], stem: Path) -> Path:
    """Return one file with a part's rows. `files` has the Arrow stream of each of its partitions."""
    if len(part.partitions) == 1:
        return files[part.partitions[0]]
    tables = [pa.ipc.open_stream(files[partition].read_bytes()).read_all() for partition in part.partitions]
    return Path(write_stream(tables, tables[0].schema, stem))


def map_part(plan: Path, part: Part, files: Mapping[int, Path], out: Path, threads: int) -> None:
    rows = part_file(part, files, out.with_name(f"{out.name}-rows"))
    try:
        _task(plan, out, number=part.number, input=rows, threads=threads)
    except CommandError as error:
        raise CommandError(f"{error} ({part.describe(rows)})", error.code) from None


def map_file(plan: Path, number: int, out: Path, threads: int) -> None:
    """Run a map task whose file the plan lists."""
    _task(plan, out, number=number, threads=threads)


def reduce_bucket(plan: Path, bucket: int, records: Path, out: Path, threads: int) -> None:
    _task(plan, out, number=bucket, records=records, threads=threads)


def merge(plan: Path, summaries: Path, out: Path, partial: bool = False) -> None:
    with Command("mapreduce merge", out.parent) as command:
        command.add_options(plan=plan, out=out)
        command.add_flags(partial=partial, json=True)
        command.add_operands([str(summaries)])
        command.run_silent()


def _task(plan: Path, out: Path, **options: object) -> None:
    with Command("mapreduce task", out.parent) as command:
        command.add_options(plan=plan, out=out, **options)
        command.add_flags(json=True)
        command.run_silent()
