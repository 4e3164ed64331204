"""`quorum-python`, the fallback of launcher.c. It is outside `quorum_data`, so as not to import that package."""

import os
import signal
import sys


def main() -> None:
    """Replaces this process with the bundled program, which takes over its process ID, signals and streams."""
    program = os.path.join(os.path.dirname(__file__), "quorum_data", "_native", "bin", "quorum")
    # Python ignores these signals, and an ignored signal stays ignored after exec.
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    # The program runs models with the interpreter that has the wheel's extras.
    os.environ.setdefault("QUORUM_PYTHON", sys.executable)
    try:
        os.execv(program, [program, *sys.argv[1:]])
    except OSError as error:
        print(f"error: cannot run {program}: {error.strerror}; reinstall quorum-data", file=sys.stderr)
        sys.exit(127 if isinstance(error, FileNotFoundError) else 126)
