"""The task that cuts the recordings of one shard."""

import hashlib
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._command import Command
from .._errors import CommandError
from ._recordings import local_files
from ._shards import RECORD_FIELDS, Chunk
from ._tasks import task_context

#: Errors that are due to a recording. The others, such as a full disk, may not recur when Spark retries the task.
_RECORDING_ERRORS = {
    *("not_found", "unreadable", "empty_file", "not_audio", "truncated", "no_audio_stream", "undecodable"),
    "invalid_settings",
}


@dataclass(frozen=True)
class Problem:
    """Something that is wrong with a recording.

    Attributes:
        source: The recording's path.
        code: The kind of error, such as `not_audio`, or `warning` if the recording was cut nevertheless.
        message: What is wrong.
    """

    source: str
    code: str
    message: str


@dataclass
class ShardCutter:
    """Cuts recordings one at a time, and counts what became of them."""

    options: dict[str, object]
    skips_errors: bool
    recordings: int = 0
    chunks: int = 0
    seconds: float = 0
    problems: list[Problem] = field(default_factory=list)

    def cut(self, batches: Iterable[Any], folder: Path) -> Iterator[Chunk]:
        for source, path in local_files(batches, folder):
            with Command("chunk", folder) as command:
                if self._run(command, source, path):
                    yield from self._read_chunks(command.folder / "chunks", source)

    def _run(self, command: Command, source: str, path: Path) -> bool:
        command.add_operands([str(path)])
        command.add_options(out=command.folder / "chunks", kind="audio", jobs=task_context().cpus(), **self.options)
        command.add_flags(json=True)
        try:
            (report,) = command.run()["sources"]
        except CommandError as error:
            message = str(error).removeprefix(f"{path}: ").removeprefix(f"{path.name}: ")
            if not self.skips_errors or error.code not in _RECORDING_ERRORS:
                raise CommandError(message if error.code == "usage" else f"{source}: {message}", error.code) from None
            self.problems.append(Problem(source, error.code, message))
            return False
        self.recordings += 1
        self.seconds += report["duration"]
        warnings = [*report["warnings"], *(f"damaged {damage}" for damage in report["decoder_errors"])]
        self.problems += [Problem(source, "warning", warning) for warning in warnings]
        return True

    def _read_chunks(self, folder: Path, source: str) -> Iterator[Chunk]:
        # Recordings in different folders can have the same name, so keys and ids come from the whole path.
        prefix = hashlib.sha256(source.encode()).hexdigest()[:24]
        with open(folder / "chunks.jsonl", "rb") as lines:
            for record in map(json.loads, lines):
                audio = folder / record["path"]
                record |= {"id": f"{source}#{record['id'].rpartition('#')[2]}", "source": source}
                fields = {name: _typed(record.get(name), kind) for name, kind in RECORD_FIELDS.items()}
                self.chunks += 1
                yield Chunk(prefix + audio.stem.removeprefix("chunk"), audio.suffix[1:], audio.read_bytes(), fields)


def _typed(value: Any, kind: str) -> Any:
    """The program writes 0.0 as 0, which would make a field's type depend on its value."""
    return float(value) if kind == "float64" and value is not None else value
