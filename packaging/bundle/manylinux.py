"""Makes files from Debian 12 load on manylinux_2_34 systems, such as RHEL 9 and Ubuntu 22.04.

Only a few symbols ask for newer versions of glibc and libstdc++. Their references lose the version, so that the loader
takes the one that the system has.
"""

import math
import platform
import re
import struct
from dataclasses import dataclass
from pathlib import Path

from .tools import REPOSITORY, BuildError, run

GLIBC = (2, 34)
# The newest symbol versions in auditwheel's policy for manylinux_2_34.
_NEWEST = {"GLIBC": GLIBC, "GLIBCXX": (3, 4, 29), "CXXABI": (1, 3, 13), "GCC": (7, 0, 0), "ZLIB": (1, 2, 9)}
# Older systems have these with the same signature: the newer hypot is only faster, and the newer
# std::condition_variable::wait can also be left by cancelling the thread, which Quorum never does.
_HAVE_OLDER_VERSIONS = {"hypot", "hypotf", "_ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE"}
_MISSING = "arc4random_buf"
_SUBSTITUTE = "libQuorumRandom.so"
# An Elf64_Vernaux: the hash of a version's name, flags, the version's index, the name's offset, the next entry.
_ENTRY = struct.Struct("=IHHII")


@dataclass(frozen=True)
class _Requirement:
    """A version that a file needs of a library, and where the file says so."""

    version: str
    offset: int


def lower_requirements(files: list[Path], lib: Path) -> None:
    """Edits the ELF files, and adds a library to `lib` with the function that older systems lack."""
    run("gcc", "-shared", "-fPIC", "-O2", "-s", "-o", lib / _SUBSTITUTE, REPOSITORY / "packaging/arc4random.c")
    for file in files:
        symbols = _symbols_that_are_too_new(file)
        if not symbols or not symbols <= _HAVE_OLDER_VERSIONS | {_MISSING}:
            continue
        _replace_requirements(file)
        for symbol in sorted(symbols):
            run("patchelf", "--clear-symbol-version", symbol, file)
        if _MISSING in symbols:
            run("patchelf", "--add-needed", _SUBSTITUTE, file)


def platform_tag(files: list[Path]) -> str:
    """The wheel's tag. Files from a newer system than Debian 12 may still need that system's glibc."""
    is_portable = not any(_is_too_new(each.version) for file in files for each in _requirements(file))
    major, minor = GLIBC if is_portable else platform.libc_ver()[1].split(".")[:2]
    return f"manylinux_{major}_{minor}_{platform.machine()}"


def _parse(version: str) -> tuple[str, tuple[float, ...]]:
    """The family and the number. A name without one, such as GLIBC_ABI_DT_RELR, is a recent feature of the loader."""
    family, _, number = version.partition("_")
    return family, tuple(map(int, number.split("."))) if re.fullmatch(r"[\d.]+", number) else (math.inf,)


def _is_too_new(version: str) -> bool:
    family, number = _parse(version)
    return family in _NEWEST and number > _NEWEST[family]


def _symbols_that_are_too_new(file: Path) -> set[str]:
    listing = run("nm", "--dynamic", "--undefined-only", "--with-symbol-versions", file)
    return {name for name, version in re.findall(r"(\S+)@(\S+)", listing) if _is_too_new(version)}


def _requirements(file: Path) -> list[_Requirement]:
    listing = run("readelf", "--version-info", "--wide", file, environment={"LC_ALL": "C"})
    section = listing.partition("Version needs section")[2]
    if not (start := re.search(r"Offset: (\w+)", section)):
        return []
    entries = re.findall(r"^ *(\w+): +Name: (\S+)", section, re.MULTILINE)
    return [_Requirement(version, int(start[1], 16) + int(offset, 16)) for offset, version in entries]


def _replace_requirements(file: Path) -> None:
    """The loader refuses a file that lists an unknown version, even if no symbol uses it, and patchelf cannot remove
    one. So each such entry takes the name of the oldest entry of its family, such as GLIBC_2.2.5, which both libc and
    libm define.
    """
    requirements = _requirements(file)
    content = bytearray(file.read_bytes())
    for each in requirements:
        if not _is_too_new(each.version):
            continue
        family = _parse(each.version)[0]
        related = (other for other in requirements if _parse(other.version)[0] == family)
        oldest = min(related, key=lambda other: _parse(other.version))
        if _is_too_new(oldest.version):
            raise BuildError(f"{file.name} needs {each.version}, and no older version of {family}")
        name_hash, _, _, name, _ = _ENTRY.unpack_from(content, oldest.offset)
        _, flags, index, _, following = _ENTRY.unpack_from(content, each.offset)
        _ENTRY.pack_into(content, each.offset, name_hash, flags, index, name, following)
    file.write_bytes(content)
