"""Export tests that are slow, or whose reader needs a Python environment of its own."""

import subprocess
from pathlib import Path

import pytest

from support.program import REPOSITORY

pytest_plugins = ["Python.conftest"]


@pytest.fixture(scope="session")
def python_in():
    """Returns the interpreter of environments/NAME.txt, which is installed on first use."""

    def interpreter(name: str) -> Path:
        subprocess.run([REPOSITORY / "Tests/Readers/install.sh", name], check=True)
        return REPOSITORY / ".venv/readers" / name / "bin/python"

    return interpreter
