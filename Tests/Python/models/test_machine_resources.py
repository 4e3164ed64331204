"""What a model's process gets of the machine: its cores, its GPU, and one start for many files."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from support.containers import contained_program
from support.erasure import deployment
from support.histories import speech_stand_in
from support.media_files import matroska, speech
from support.program import quorum_binary
from support.recordings import recording

CORES = os.sched_getaffinity(0)
several_cores = pytest.mark.skipif(len(CORES) < max(2, os.cpu_count()), reason="this process is limited already")


def caption(folder: Path, *program: str, **variables: str) -> tuple[list[str], str]:
    """Captions `folder/talks`. Returns the threads of each process that loaded the model, and the warnings."""
    stand_in = speech_stand_in.install(folder / "stand-in")["QUORUM_PYTHON"]
    python = folder / "python"
    python.write_text(f'#!/bin/sh\necho "${{OMP_NUM_THREADS-default}}" >> "{folder}/starts"\nexec "{stand_in}" "$@"\n')
    python.chmod(0o755)
    inherited = {name: value for name, value in os.environ.items() if name != "OMP_NUM_THREADS"}
    done = subprocess.run(
        [*program, "predict", folder / "talks", "--model=openai/whisper-tiny", "--captions=srt"],
        env=inherited | {"QUORUM_PYTHON": str(python)} | variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return (folder / "starts").read_text().split(), done.stderr


@pytest.fixture
def folder(tmp_path) -> Path:
    (tmp_path / "talks").mkdir()
    (tmp_path / "talks/a.wav").write_bytes(recording(["vm-goodbye"], 1))
    return tmp_path


def test_a_folder_loads_the_model_once_and_passes_on_each_files_warnings(folder):
    talk = speech("agent-pass")
    matroska(folder / "talks/b.mkv", 0 * talk, talk)
    matroska(folder / "talks/c.mkv", talk, delay="gte(T,2)*8")
    starts, warnings = caption(folder, quorum_binary())
    assert len(starts) == 1 and len(list(folder.glob("talks/*.srt"))) == 3
    assert "b.mkv: it has 2 audio streams" in warnings and "c.mkv: the timeline jumps ahead by 8" in warnings


@pytest.mark.slow
@several_cores
@pytest.mark.parametrize(("variables", "threads"), [({}, "1"), ({"OMP_NUM_THREADS": "3"}, "3")])
def test_cpu_affinity_limits_threads_unless_the_user_set_them(folder, variables, threads):
    assert caption(folder, "taskset", "-c", str(min(CORES)), quorum_binary(), **variables)[0] == [threads]


@pytest.mark.slow
@several_cores
@pytest.mark.parametrize(("membership", "files", "threads"), [
    ("0::/", {"cpu.max": "100000 100000"}, "1"),
    ("0::/pod/app", {"pod/app/cpu.max": "20000 100000"}, "1"),
    ("0::/pod/app", {"pod/app/cpu.max": "max 100000", "pod/cpu.max": "50000 50000"}, "1"),
    ("0::/pod/app", {"pod/app/cpu.max": "max 100000", "other/cpu.max": "100000 100000"}, "default"),
    ("0::/", {"cpu.max": "150000 100000"}, "2" if len(CORES) > 2 else "default"),
    ("0::/", {"cpu.max": "100000 0"}, "default"),
    ("3:cpu,cpuacct:/app", {"cpu/app/cpu.cfs_quota_us": "100000", "cpu/app/cpu.cfs_period_us": "100000"}, "1"),
    ("3:cpu,cpuacct:/hidden", {"cpu/cpu.cfs_quota_us": "100000", "cpu/cpu.cfs_period_us": "100000"}, "1"),
    ("3:cpu,cpuacct:/", {"cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000"}, "default"),
])
def test_the_cpu_quota_of_a_cgroup_limits_threads(folder, membership, files, threads):
    groups = folder / "groups"
    for name, content in (files | {"membership": membership}).items():
        (groups / name).parent.mkdir(parents=True, exist_ok=True)
        (groups / name).write_text(content + "\n")
    setup = f'mount --bind "{groups}" /sys/fs/cgroup; mount --bind "{groups}/membership" /proc/$$/cgroup'
    assert caption(folder, contained_program(folder, setup))[0] == [threads]


@pytest.mark.slow
@pytest.mark.parametrize(("device", "answer", "uses_gpu"), [
    ("dxg", "False", False), ("dxg", "True", True), ("nvidiactl", "1 / 0", False), ("nothing", "True", False)])
def test_pytorch_is_asked_once_for_a_gpu_and_only_if_there_is_a_device(tmp_path, monkeypatch, device, answer, uses_gpu):
    packages, imports = tmp_path / "packages", tmp_path / "imports"
    packages.mkdir()
    imports.touch()
    (packages / "torch.py").write_text(
        f"open({str(imports)!r}, 'a').write('torch ')\nclass cuda:\n    is_available = lambda: {answer}\n")
    for name in ("scipy", "transformers"):
        (packages / f"{name}.py").touch()
    setup = f"""
        dev=$(mktemp -d -p "{tmp_path}"); touch $dev/{device}
        for name in null urandom; do touch $dev/$name; mount --bind /dev/$name $dev/$name; done
        mount --rbind $dev /dev
    """
    monkeypatch.setenv("QUORUM", contained_program(tmp_path, setup))
    with deployment(tmp_path, "sqlite", QUORUM_PYTHON=sys.executable, PYTHONPATH=str(packages)) as service:
        root = service.project("Voice", kind="transcription", labels=[])
        plans = [service.call("GET", f"{root}/training-plan") for _ in range(2)]
    assert [plan["uses_gpu"] for plan in plans] == [uses_gpu] * 2
    assert plans[0]["base_model"] == ("openai/whisper-small" if uses_gpu else "openai/whisper-tiny")
    assert imports.read_text().split() == ([] if device == "nothing" else ["torch"])
