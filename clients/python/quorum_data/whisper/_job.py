"""The process in which a server trains a model. `TrainingJobHandler.swift` is the other end."""

import errno
import json
import os
import shutil
import signal
import sys
import threading
import time
from contextlib import suppress
from pathlib import Path

# These are exit codes, because a full disk has no room for a message.
DISK_FULL = 3
OUT_OF_MEMORY = 4
NEARLY_FULL_BYTES = 16 << 20


def main() -> None:
    _, option = sys.argv[1:]
    folder, base, *options = json.loads(Path(option.removeprefix("--arguments-from=")).read_bytes())
    _yield_to_server()
    # The cache has copies of the data, which must not outlive the job.
    os.environ["HF_DATASETS_CACHE"] = str(Path(folder, "cache"))
    os.environ["HF_HUB_DISABLE_TELEMETRY"] = "1"
    try:
        # The libraries read the environment when they are imported.
        from . import _job_steps

        _job_steps.train(Path(folder), base, options)
    except (Exception, SystemExit) as error:
        if code := _exhaustion(error):
            sys.exit(code)
        # PyTorch and safetensors do not pass on the system's error number.
        if shutil.disk_usage(folder).free < NEARLY_FULL_BYTES:
            sys.exit(DISK_FULL)
        raise


def _yield_to_server() -> None:
    """Gives the server the processor first, makes the kernel end this process if memory runs out, and ends with it."""
    os.nice(5)
    os.environ.setdefault("OMP_WAIT_POLICY", "PASSIVE")
    with suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000")
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    threading.Thread(target=_exit_with_parent, args=[int(os.environ["QUORUM_PARENT"])], daemon=True).start()


def _exit_with_parent(parent: int) -> None:
    while os.getppid() == parent:
        time.sleep(0.2)
    os._exit(1)


def _exhaustion(error: BaseException | None) -> int | None:
    """The exit code for an error that was caused by a lack of disk space or memory."""
    if error is None:
        return None
    number = getattr(error, "errno", None)
    if number in (errno.ENOSPC, errno.EDQUOT):
        return DISK_FULL
    # PyTorch has a type of error for a GPU's memory. For main memory, it only names its allocator.
    is_from_torch = type(error).__name__ == "OutOfMemoryError" or "DefaultCPUAllocator" in str(error)
    if is_from_torch or number == errno.ENOMEM or isinstance(error, MemoryError):
        return OUT_OF_MEMORY
    return _exhaustion(error.__cause__ or error.__context__)


if __name__ == "__main__":
    main()
