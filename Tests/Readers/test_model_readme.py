"""The instructions in a trained model's download work as they are printed."""

import io
import os
import re
import shlex
import subprocess
import zipfile
from pathlib import Path

import pytest

from support.erasure import deployment
from support.recordings import recording
from support.training import SENTENCES, TINY, Voice, tiny_whisper

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def model(tmp_path_factory) -> Path:
    """The unpacked download, with a recording that is longer than Whisper's window."""
    tiny_whisper()
    folder = tmp_path_factory.mktemp("readme")
    with deployment(folder, "sqlite") as service:
        voice = Voice(service)
        job = voice.ended(voice.start(base_model=TINY, max_steps=2))["id"]
        zipfile.ZipFile(io.BytesIO(voice.download(f"trainings/{job}/model")[1])).extractall(folder / "download")
    [model] = (folder / "download").iterdir()
    (model / "talk.wav").write_bytes(recording([*SENTENCES, "vm-intro", "tt-weasels"], 1))
    return model


def code_blocks(model: Path, program: str) -> list[tuple[str, str]]:
    """The language and the text of each block in a program's section."""
    [section] = [part for part in (model / "README.md").read_text().split("\n## ") if part.startswith(f"{program}\n")]
    return re.findall(r"^```(\w+)\n(.*?)^```$", section, re.MULTILINE | re.DOTALL)


@pytest.mark.parametrize("program", ["transformers", "faster-whisper"])
def test_instructions_transcribe_a_long_recording(model, python_in, program):
    python = python_in("faster-whisper")
    variables = os.environ | {"PATH": f"{python.parent}:{os.environ['PATH']}", "HF_HUB_OFFLINE": "1"}

    def run(command: str) -> str:
        arguments = shlex.split(command)
        if arguments[0] == "pip":
            # The environment is shared, so the line only has to name packages that it has.
            arguments = ["python", "-m", *arguments, "--no-index"]
        done = subprocess.run(arguments, cwd=model, env=variables, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    *setups, (language, script) = code_blocks(model, program)
    assert language == "python"
    for _, commands in setups:
        for command in commands.splitlines():
            run(command)
    (model / "transcribe.py").write_text(script)
    transcript = run("python transcribe.py").lower()
    assert "enter your password" in transcript and "phone system" in transcript
