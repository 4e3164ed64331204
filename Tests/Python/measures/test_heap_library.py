"""The heap that replaces malloc and read is loaded into a run that may have to spill, and into no other."""

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest

from support.program import quorum_binary
from support.python_package import WHEEL_SITE
from support.server import PATIENCE_SECONDS

LIBRARY = "libQuorumHeap.so"
DATA = "a,b\n1,2\n3,4\n"


@pytest.fixture
def limit(tmp_path):
    return ["--memory", "256MB", "--temporary", tmp_path]


def install(folder, *names):
    """Copies the program and the named libraries into a new folder, and returns the program."""
    folder.mkdir()
    for name in names:
        shutil.copy(Path(quorum_binary()).with_name(name), folder)
    return shutil.copy(quorum_binary(), folder)


def measure(program, folder, *options, environment=None):
    data = folder / "data.csv"
    data.write_text(DATA)
    return subprocess.run([program, "measure", data, "--json", "-", *options], env=environment, capture_output=True,
                          text=True, timeout=PATIENCE_SECONDS, check=False)


@pytest.mark.parametrize("is_limited", [False, True])
def test_small_data_loads_the_heap_only_under_a_limit(is_limited, limit, tmp_path):
    environment = {**os.environ, "LD_DEBUG": "files"}
    result = measure(quorum_binary(), tmp_path, *(limit if is_limited else []), environment=environment)
    assert (result.returncode, LIBRARY in result.stderr) == (0, is_limited)


@pytest.mark.slow
def test_data_of_unknown_size_loads_the_heap(tmp_path):
    pipe = tmp_path / "data.csv"
    os.mkfifo(pipe)
    # Opening the pipe blocks until the command has started up and opens its data.
    with subprocess.Popen([quorum_binary(), "measure", pipe, "--quiet"]) as process, pipe.open("w") as data:
        assert LIBRARY in Path(f"/proc/{process.pid}/maps").read_text()
        assert Path(f"/proc/{process.pid}/comm").read_text() == "quorum\n"
        data.write(DATA)
    assert process.returncode == 0


def test_the_program_itself_replaces_nothing():
    symbols = subprocess.check_output(["nm", "--dynamic", "--defined-only", quorum_binary()], text=True)
    assert not {"malloc", "free", "read", "pread"} & set(symbols.split())


@pytest.mark.slow
def test_the_folder_may_contain_the_separators_of_ld_preload(limit, tmp_path):
    folder = tmp_path / "my tools:v1"
    # The wheel keeps its libraries in a folder beside that of the program.
    if WHEEL_SITE:
        program = shutil.copytree(Path(quorum_binary()).parents[1], folder) / "bin/quorum"
    else:
        program = install(folder, LIBRARY)
    result = measure(program, tmp_path, *limit)
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.slow
def test_only_a_run_with_a_limit_needs_the_library(limit, tmp_path):
    program = install(tmp_path / "bin")
    assert measure(program, tmp_path).returncode == 0
    result = measure(program, tmp_path, *limit)
    assert result.returncode == 2
    error = json.loads(result.stdout)["error"]
    assert error["code"] == "memory"
    assert LIBRARY in error["message"]


# Prints, on exit, the LD_PRELOAD that a child process would inherit.
USER_LIBRARY = """
#include <stdio.h>
#include <stdlib.h>

__attribute__((destructor)) static void report(void) { fputs(getenv("LD_PRELOAD"), stderr); }
"""


@pytest.mark.slow
def test_the_users_own_preload_is_kept_and_children_inherit_only_that(limit, tmp_path):
    library = tmp_path / "user.so"
    subprocess.run(["clang", "-shared", "-fPIC", "-xc", "-", "-o", library], input=USER_LIBRARY, text=True, check=True)
    result = measure(quorum_binary(), tmp_path, *limit, environment={**os.environ, "LD_PRELOAD": str(library)})
    assert (result.returncode, result.stderr) == (0, str(library))
