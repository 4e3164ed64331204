"""`quorum_data` as a package: optional dependencies, the child process, and type hints."""

import os
import select
import signal
import subprocess
import sys

import pytest

from support.python_package import PACKAGES, PROGRAM, TRAIN, duplicates, environment, quorum_data, run_python

LIBRARIES = {"pandas", "polars", "pyarrow", "datasets", "numpy", "tqdm"}


def test_importing_loads_no_library():
    assert not LIBRARIES & set(run_python("print(*sys.modules)").stdout.split())


@pytest.mark.slow
def test_it_works_without_any_library(tmp_path):
    (tmp_path / "data.csv").write_text("text,label\ngood,1\nbad,0\ngood,1\n")
    code = f"""
        [row] = quorum_data.measure({str(tmp_path)!r}, progress=True)["duplicates.exact"].surplus
        print(row["position"])
    """
    assert run_python(code, without=LIBRARIES).stdout == "2\n"


@pytest.mark.slow
@pytest.mark.parametrize("library", ["pandas", "polars"])
def test_frames_work_without_pyarrow(library):
    code = f"""
        import datetime, math, {library}
        day = datetime.datetime(2020, 1, 1)
        frame = {library}.DataFrame({TRAIN} | {{"x": [0.1, math.nan, 0.1, math.inf], "at": [day, None, day, day]}})
        print(list(quorum_data.measure(frame, time="at")["duplicates.exact"].surplus["position"]))
    """
    assert run_python(code, without=["pyarrow"]).stdout == "[2]\n"


@pytest.mark.slow
def test_the_module_is_the_command_and_has_its_version():
    printed = subprocess.check_output([sys.executable, "-m", "quorum_data", "--version"], env=environment(), text=True)
    assert printed == subprocess.check_output([PROGRAM, "--version"], text=True) == quorum_data.__version__ + "\n"


def test_a_missing_program_is_explained(monkeypatch, tmp_path):
    monkeypatch.setenv("QUORUM_BIN", str(tmp_path / "quorum"))
    with pytest.raises(quorum_data.QuorumError, match="QUORUM_BIN is .* not an executable file"):
        quorum_data.measure("data.csv")


@pytest.mark.slow
def test_progress_outside_a_terminal_is_shown_only_on_request(capsys):
    duplicates([{"text": "good"}])
    assert capsys.readouterr().err == ""
    duplicates([{"text": "good"}], progress=True)
    assert "measure:   0%" in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL], ids=["interrupted", "killed"])
def test_the_program_stops_with_python(number, tmp_path):
    pipe = tmp_path / "endless.csv"
    os.mkfifo(pipe)
    code = (
        "import signal, sys, quorum_data; signal.signal(signal.SIGINT, signal.default_int_handler);"
        "quorum_data.measure(train=[{'a': 1}], test=sys.argv[1])"
    )
    command = [sys.executable, "-c", code, pipe]
    python = subprocess.Popen(command, env=environment(TMPDIR=tmp_path), stderr=subprocess.PIPE, text=True)
    # Opening waits until the program reads the pipe. POLLERR then means that the reader is gone.
    with open(pipe, "wb") as writer:
        python.send_signal(number)
        poll = select.poll()
        poll.register(writer, select.POLLERR)
        assert poll.poll(60_000)
    errors = python.communicate()[1]
    if number == signal.SIGINT:
        assert errors.endswith("KeyboardInterrupt\n")
        assert list(tmp_path.iterdir()) == [pipe]


@pytest.mark.slow
def test_type_checkers_follow_the_frame_type(tmp_path):
    (tmp_path / "usage.py").write_text("""
from pathlib import Path
from typing import Any
from typing_extensions import assert_type
import quorum_data

class Frame:
    shape = (0, 0)

assert_type(quorum_data.measure(train=Frame(), test="test.csv")["duplicates.exact"].rows, Frame)
assert_type(quorum_data.search({"train": Frame()}, text="hello"), Frame)
assert_type(quorum_data.consensus(Frame(), gold={1: "cat"}).labels, Frame)
train, test = quorum_data.clean(Frame(), Frame())
assert_type(test, Frame)
report = quorum_data.measure(Path("data.csv"))
assert_type(report, quorum_data.Report[Any])
assert_type(quorum_data.__version__, str)
quorum_data.measure("data.csv", lable="y")  # type: ignore[call-arg]
quorum_data.consensus("votes.csv", method="best")  # type: ignore[arg-type]
""")
    assert (PACKAGES / "quorum_data/py.typed").exists()
    command = [sys.executable, "-m", "mypy", "--strict", "usage.py"]
    result = subprocess.run(command, cwd=tmp_path, env=environment(), capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout
