"""One call of the program: its arguments, its temporary files and its JSON result."""

import copy
import html
import json
import os
import re
import tempfile
import warnings
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from . import _program
from ._errors import CommandError, QuorumWarning
from ._progress import progress_bar
from ._types import StrPath


class Command:
    """A subcommand under construction. Its temporary folder is deleted at the end of the `with` block."""

    def __init__(self, name: str, temporary: StrPath | None = None) -> None:
        self._name = name
        self._options: list[str] = []
        self._operands: list[str] = []
        self._output_before_error = ""
        self._temporary = None if temporary is None else expand(temporary)
        self._directory = tempfile.TemporaryDirectory(prefix="quorum-", dir=self._temporary)
        self.folder = Path(self._directory.name).resolve()

    def __enter__(self) -> "Command":
        return self

    def __exit__(self, *exception: object) -> None:
        self._directory.cleanup()

    def copy_as(self, name: str) -> "Command":
        """Return another subcommand with the arguments so far. It shares the temporary folder."""
        other = copy.copy(self)
        other._name, other._options, other._operands = name, list(self._options), list(self._operands)
        return other

    def add_options(self, **options: object) -> None:
        """Add `--name=value` for each option that is not None. A list repeats the option."""
        for name, values in options.items():
            for value in values if isinstance(values, list) else [values]:
                if value == "":
                    self._options += [_option(name), ""]
                elif value is not None:
                    self._options.append(f"{_option(name)}={value}")

    def add_paths(self, **paths: StrPath | None) -> None:
        self.add_options(**{name: expand(path) for name, path in paths.items() if path is not None})

    def add_flags(self, **flags: bool) -> None:
        self._options += [_option(name) for name, is_set in flags.items() if is_set]

    def add_operands(self, operands: Iterable[str]) -> None:
        self._operands += operands

    def add_file_options(
        self, header: bool | None, separator: str | None, encoding: str | None, sheet: str | int | None
    ) -> None:
        self.add_flags(header=header is True, no_header=header is False)
        self.add_options(separator=separator, encoding=encoding, sheet=sheet)

    def limit_memory(self, memory: str | None) -> None:
        """Without a limit, the program gets the temporary folder as TMPDIR, which it passes over if it is in memory."""
        if memory is not None:
            self.add_options(memory=memory, temporary=self._temporary)

    def input_path(self, name: str) -> Path:
        """Return a new temporary path. With any extension added, it appears in messages and reports as `name`."""
        return Path(tempfile.mkdtemp(dir=self.folder)) / re.sub(r"[^\w.-]|^\.|^$", "_", name)

    def write_json(self, name: str, value: object) -> Path:
        path = Path(f"{self.input_path(name)}.json")
        path.write_text(json.dumps(value, default=float), encoding="utf-8")
        return path

    def read(self, path: Path) -> str:
        """Return the text of an output file."""
        return self._hide_paths(path.read_bytes().decode(errors="replace"))

    def run(self, progress: bool | None = False) -> dict[str, Any]:
        """Run the command and return the JSON that it prints."""
        return dict(json.loads(self._execute(progress, expects_output=True)))

    def run_report(self, progress: bool | None = False) -> tuple[dict[str, Any], CommandError | None]:
        """Run a command that prints a report. If some subsets are unreadable, return the error with it."""
        try:
            return dict(json.loads(self._execute(progress, expects_output=True, stacklevel=5))), None
        except CommandError as error:
            document = json.loads(self._output_before_error or "{}")
            if not document.get("unreadable"):
                raise
            return document, error

    def run_silent(self) -> None:
        """Run a command that prints only errors."""
        self._execute(False, expects_output=False)

    def _execute(self, progress: bool | None, expects_output: bool, stacklevel: int = 4) -> str:
        arguments = [*self._name.split(), *self._options, *(["--", *self._operands] if self._operands else [])]
        with progress_bar(self._name, progress) as update:
            result = _program.run(
                arguments, lambda fraction, step: update(fraction, self._hide_paths(step)), self._temporary
            )
        result.stderr = self._hide_paths(result.stderr)
        output = self._hide_paths(result.stdout)
        # An error takes one line, which can follow a complete report.
        if line := re.search(r'^\{"error":.*', output, flags=re.MULTILINE):
            error = json.loads(line[0])["error"]
            self._output_before_error = output[: line.start()].strip()
            raise CommandError(error["message"], error["code"])
        # 1 is a result, not an error: a failed gate, or a search without matches.
        if (result.returncode not in (0, 1) or not output) if expects_output else result.returncode != 0:
            raise _program.failure(result)
        for message in re.findall(r"^warning: (.*)", result.stderr, flags=re.MULTILINE):
            warnings.warn(message, QuorumWarning, stacklevel=stacklevel)
        return output

    def _hide_paths(self, text: str) -> str:
        """Replace the paths from `input_path` with their names, in plain text, JSON, HTML or Markdown."""
        if "quorum-" not in text:
            return text
        folder = "".join(map(_spellings, str(self.folder)))
        return re.sub(folder + r"/[\w\\]+/([\w\\.*-]+)\.(?:arrow|jsonl|json|npy|yaml)", r"\1", text)


def expand(path: StrPath) -> str:
    """Expand `~`, as a shell would have."""
    return os.path.expanduser(path)


def listed(values: str | Iterable[str] | None) -> list[str]:
    return [values] if isinstance(values, str) else list(values or [])


def comma_separated(values: str | Iterable[str] | None) -> str | None:
    return values if values is None or isinstance(values, str) else ",".join(values)


def _spellings(char: str) -> str:
    """Return a pattern for a character, escaped or not. Equal alternatives would make a mismatch exponentially slow."""
    return "(?:" + "|".join(map(re.escape, dict.fromkeys([char, "\\" + char, html.escape(char)]))) + ")"


def _option(name: str) -> str:
    return "--" + name.rstrip("_").replace("_", "-")
