"""Queries the system's package database."""

from contextlib import suppress
from pathlib import Path

from .tools import BuildError, run


def installed_packages() -> set[str]:
    lines = run("dpkg-query", "--show", "--showformat", "${db:Status-Status} ${Package}\n").splitlines()
    return {name for status, name in map(str.split, lines) if status == "installed"}


def owner(file: Path) -> str:
    """Returns the package that installed a file, as `name:architecture`."""
    path = str(file.resolve())
    # /lib is a link to /usr/lib, and a package may list its files under either.
    for candidate in (path, path.removeprefix("/usr")):
        with suppress(BuildError):
            return run("dpkg-query", "--search", candidate).splitlines()[-1].partition(": ")[0]
    raise BuildError(f"{path} belongs to no package, so its licence is unknown; build on a system without that file")


def installed_version(package: str) -> str:
    return run("dpkg-query", "--show", "--showformat", "${Version}", package)


def copyright_file(package: str) -> Path:
    return Path("/usr/share/doc", package.partition(":")[0], "copyright")
