"""The wheel's `quorum` command, installed by pip with a script in place of the program."""

import importlib
import os
import shutil
import subprocess
import sys
import tomllib
import venv
from pathlib import Path

import pytest
from hatchling.builders.wheel import WheelBuilder

from support.program import REPOSITORY

BUNDLED = "quorum_data/_native/bin/quorum"
PROGRAM = '#!/bin/sh\nprintf "%s\\n" "$$" "$0" "$QUORUM_PYTHON" "$@"\nexit 3\n'


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    folder = tmp_path_factory.mktemp("wheel")
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(REPOSITORY / "packaging")
        command = importlib.import_module("bundle.launcher").build(folder)
    (folder / "program").write_text(PROGRAM)
    (folder / "program").chmod(0o755)
    config = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())
    target = config["tool"]["hatch"]["build"]["targets"]["wheel"]
    del target["hooks"]
    target["force-include"][str(folder / "program")] = BUNDLED
    target["shared-scripts"] = {str(command): command.name}
    return next(WheelBuilder(str(REPOSITORY), config=config).build(directory=str(folder), versions=["standard"]))


def install(wheel, python, *options):
    pip = [sys.executable, "-m", "pip", "--python", python]
    subprocess.run([*pip, "install", "--no-index", "--no-compile", "--ignore-installed", *options, wheel], check=True)


@pytest.fixture(scope="module")
def installed(wheel, tmp_path_factory):
    folder = tmp_path_factory.mktemp("with space")
    venv.create(folder, symlinks=True)
    install(wheel, folder / "bin/python")
    return folder


@pytest.fixture
def moved(installed, tmp_path):
    return shutil.copytree(installed, tmp_path / "moved", symlinks=True)


def launch(command, prefix, **variables) -> tuple[Path, bool]:
    """Checks that the program under `prefix` takes over. Returns its Python, and whether a Python was started."""
    with subprocess.Popen([command, "two words", ""], env={"PYTHONPROFILEIMPORTTIME": "1", **variables}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        output, errors = process.communicate()
    assert process.returncode == 3, errors
    pid, program, python, *arguments = output.splitlines()
    assert (int(pid), arguments) == (process.pid, ["two words", ""])
    assert Path(program).is_relative_to(prefix)
    return Path(python), "import time" in errors


def test_a_virtual_environment_starts_no_python(installed, moved):
    for prefix in (installed, moved):
        assert launch("quorum", prefix, PATH=str(prefix / "bin")) == (prefix / "bin/python", False)


@pytest.mark.slow
def test_a_chosen_python_is_kept(installed):
    assert launch(installed / "bin/quorum", installed, QUORUM_PYTHON="/chosen") == (Path("/chosen"), False)


def test_links_lead_to_the_installation(moved, tmp_path):
    (tmp_path / "cache").mkdir()
    (moved / "bin/quorum").symlink_to((moved / "bin/quorum").rename(tmp_path / "cache/quorum"))
    for name in ("quorum", "quorum-python"):
        (tmp_path / name).symlink_to(f"moved/bin/{name}")
    assert launch(os.path.relpath(tmp_path / "quorum"), moved) == (moved / "bin/python", False)


@pytest.mark.slow
def test_a_user_installation_asks_python_only_if_there_are_two(wheel, tmp_path, monkeypatch):
    python = Path(sys.executable).resolve()
    monkeypatch.setenv("PYTHONUSERBASE", str(tmp_path))
    monkeypatch.setenv("PIP_BREAK_SYSTEM_PACKAGES", "1")
    install(wheel, python, "--user")
    [packages] = tmp_path.glob("lib/python3*")
    assert launch(tmp_path / "bin/quorum", packages) == (python, False)
    shutil.copytree(packages, packages.with_name("python3.0"))
    assert launch(tmp_path / "bin/quorum", packages, PYTHONUSERBASE=str(tmp_path)) == (python, True)


@pytest.mark.slow
def test_another_layout_is_left_to_python(wheel, tmp_path):
    install(wheel, sys.executable, "--target", tmp_path)
    assert launch(tmp_path / "bin/quorum", tmp_path, PYTHONPATH=str(tmp_path)) == (Path(sys.executable), True)


def test_a_copy_says_what_to_do(installed, tmp_path):
    done = subprocess.run(shutil.copy(installed / "bin/quorum", tmp_path), capture_output=True, text=True, check=False)
    assert done.returncode == 127 and "use a link" in done.stderr
