"""Compiles the `quorum` command."""

from pathlib import Path

from .tools import REPOSITORY, run


def build(folder: Path) -> Path:
    command = folder / "quorum"
    hardening = ["-fstack-protector-strong", "-D_FORTIFY_SOURCE=2", "-Wl,-z,relro,-z,now"]
    run("gcc", "-O2", "-s", *hardening, "-o", command, REPOSITORY / "packaging/launcher.c")
    return command
