"""Finding and running the `quorum` program."""

import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from ._errors import CommandError
from ._progress import ProgressCallback

_BUNDLED = Path(__file__).parent / "_native" / "bin" / "quorum"
# Their functions have a parameter for each option, so the program's messages name those.
_COMMANDS_WITH_PARAMETERS = {"measure", "clean", "evaluate", "init", "mapreduce"}
_PROGRESS_LINE = re.compile(r"progress (\d[\d.e-]*) ?(.*)")
_SECONDS_TO_STOP = 3


def locate() -> str:
    """Return the program in `$QUORUM_BIN`, else the bundled one, else the one on the PATH."""
    if override := os.environ.get("QUORUM_BIN"):
        program = shutil.which(override)
        problem = f"QUORUM_BIN is {override}, which is not an executable file; correct or unset it"
    else:
        program = str(_BUNDLED) if _BUNDLED.exists() else shutil.which("quorum")
        problem = "the quorum program was not found; install the quorum-data wheel, or set QUORUM_BIN to its path"
    if program is None:
        raise CommandError(problem, "no_program")
    return program


def environment() -> dict[str, str]:
    """Return the program's variables, which make it run models with this interpreter."""
    return {"QUORUM_PYTHON": sys.executable or "", **os.environ}


def version() -> str:
    result = run(["--version"])
    if result.returncode != 0:
        raise failure(result)
    return result.stdout.strip()


def run(
    arguments: Sequence[str], on_progress: ProgressCallback | None = None, temporary: str | None = None
) -> subprocess.CompletedProcess[str]:
    """Run the program to its end. Any exception in the meantime, such as KeyboardInterrupt, stops it."""
    messages = []
    with tempfile.TemporaryFile() as output, _start(arguments, output.fileno(), temporary) as process:
        try:
            for line in process.stderr or ():
                if on_progress and (match := _PROGRESS_LINE.match(line)):
                    on_progress(float(match[1]), match[2])
                else:
                    messages.append(line)
            status = process.wait()
        except BaseException:
            _stop(process)
            raise
        output.seek(0)
        return subprocess.CompletedProcess(arguments, status, output.read().decode(errors="replace"), "".join(messages))


def failure(result: subprocess.CompletedProcess[str]) -> CommandError:
    """Describe a run that ended without a JSON error."""
    message, usage, _ = result.stderr.strip().partition("\nUsage: ")
    message = re.sub(r"^[Ee]rror: ", "", message)
    if result.returncode == -signal.SIGKILL:
        return CommandError("quorum was killed, possibly because the system ran out of memory", "killed")
    if result.returncode < 0:
        return CommandError(f"quorum was stopped: {signal.strsignal(-result.returncode)}\n{message}".strip(), "killed")
    return CommandError(message or f"quorum exited with {result.returncode}", "usage" if usage else "failed")


def _start(arguments: Sequence[str], output: int, temporary: str | None) -> subprocess.Popen[str]:
    program = locate()
    variables = environment()
    if temporary is not None:
        variables["TMPDIR"] = os.path.abspath(temporary)
    if arguments[0] in _COMMANDS_WITH_PARAMETERS:
        variables["QUORUM_SURFACE"] = "python"
    try:
        # The program exits once this process is no longer its parent, as after a notebook kernel's restart.
        # Behind a wrapper script, this process is not its parent to begin with.
        if not _is_script(program):
            variables["QUORUM_PARENT"] = str(os.getpid())
        return subprocess.Popen(
            [program, *arguments],
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.PIPE,
            env=variables,
            encoding="utf-8",
            errors="replace",
        )
    except OSError as error:
        raise CommandError(f"{program} could not be started: {error.strerror}") from error


def _is_script(program: str) -> bool:
    with open(program, "rb") as file:
        return file.read(2) == b"#!"


def _stop(process: subprocess.Popen[str]) -> None:
    process.terminate()
    try:
        process.wait(_SECONDS_TO_STOP)
    except (subprocess.TimeoutExpired, KeyboardInterrupt):
        process.kill()
        process.wait()
