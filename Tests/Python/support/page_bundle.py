"""The bundled copy of `static/` that the tests' servers serve."""

import atexit
import functools
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from support.program import REPOSITORY

STATIC = REPOSITORY / "static"


def bundle_pages(target: Path, source: Path = STATIC) -> subprocess.CompletedProcess:
    return subprocess.run(
        [REPOSITORY / "scripts/bundle-pages.sh", target, source], capture_output=True, text=True, check=False)


@functools.cache
def pages_environment() -> dict[str, str]:
    """Points a server at a bundle that this process has made, so that no edit is missed. A wheel has its own."""
    if os.environ.get("QUORUM_WHEEL_SITE"):
        return {}
    folder = Path(tempfile.mkdtemp(prefix="quorum-pages-"))
    atexit.register(shutil.rmtree, folder)
    done = bundle_pages(folder / "static")
    assert done.returncode == 0, done.stderr
    return {"QUORUM_STATIC": str(folder / "static")}
