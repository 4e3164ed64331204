"""Runs the program in a mount namespace of its own, where a test can make up control groups and devices."""

import shlex
import subprocess
from pathlib import Path

import pytest

from support.program import quorum_binary


def contained_program(folder: Path, setup: str) -> str:
    """Writes a program that runs the shell commands `setup` in a new namespace, and then Quorum."""
    if subprocess.run(["unshare", "-rm", "true"], capture_output=True, check=False).returncode:
        pytest.skip("this user cannot create a mount namespace")
    command = ["unshare", "-rm", "sh", "-ec", f'{setup}\nexec "$@"', "sh", quorum_binary()]
    path = folder / "contained"
    path.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
    path.chmod(0o755)
    return str(path)
