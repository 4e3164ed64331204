"""Reports everything that a build lacks, before any slow step. pip should not change the system, so nothing is
installed here.
"""

import re
import shutil
import sys

from . import debian
from .tools import REPOSITORY, BuildError, run

MIN_SWIFT = (6, 2)


def check() -> None:
    if sys.platform != "linux":
        raise BuildError("Quorum runs on Linux. Use a container on macOS and WSL 2 on Windows; see docs/install.md.")
    missing = [f"  - {item}\n" for item in (_missing_swift(), _missing_packages()) if item]
    if missing:
        raise BuildError(
            f"building Quorum from source needs:\n{''.join(missing)}"
            "A prebuilt wheel needs none of this; see docs/install.md."
        )


def swift_version() -> str:
    match = re.search(r"Swift version (\d+(?:\.\d+)*)", run("swift", "--version"))
    if not match:
        raise BuildError("`swift --version` does not print a Swift version")
    return match[1]


def _missing_swift() -> str | None:
    try:
        version = swift_version()
    except BuildError as error:
        reason = str(error).strip() if shutil.which("swift") else "`swift` is not on PATH"
    else:
        if tuple(map(int, version.split("."))) >= MIN_SWIFT:
            return None
        reason = f"found {version}"
    return f"Swift {MIN_SWIFT[0]}.{MIN_SWIFT[1]} or newer ({reason}): https://www.swift.org/install/linux/"


def _missing_packages() -> str | None:
    if not shutil.which("dpkg-query"):
        return "Debian, whose libraries the wheel bundles. On other systems, build it with the Dockerfile."
    build_section = (REPOSITORY / "scripts/packages.txt").read_text().partition("## demo")[0]
    missing = set(re.findall(r"^[^#\s]+", build_section, re.MULTILINE)) - debian.installed_packages()
    return f"Debian packages: sudo apt-get install {' '.join(sorted(missing))}" if missing else None
