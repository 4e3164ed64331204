"""pip builds the committed sources, or says what it lacks."""

import subprocess
import sys
import tomllib
import zipfile

import pytest

from samples import encode_speech, reviews
from support.program import REPOSITORY


def test_a_bare_system_is_told_everything_it_lacks(debian):
    requirements = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())["build-system"]["requires"]
    subprocess.run([sys.executable, "-m", "pip", "download", "--dest", debian.data, *requirements], check=True)
    subprocess.run(["git", "clone", "--quiet", "--depth=1", REPOSITORY.as_uri(), debian.data / "quorum"], check=True)

    output = debian.run("python3 -m venv env; env/bin/pip install --no-index --find-links . ./quorum 2>&1", status=1)
    assert "Swift 6.2 or newer (`swift` is not on PATH)" in output
    assert "sudo apt-get install binutils" in output and "libavcodec-dev" in output
    assert "chromium" not in output and "Traceback" not in output


@pytest.mark.slow
def test_installing_from_git_gives_the_same_files(wheel, tmp_path):
    subprocess.run([sys.executable, "-m", "venv", tmp_path / "env"], check=True)
    subprocess.run([tmp_path / "env/bin/pip", "install", f"git+{REPOSITORY.as_uri()}"], check=True)

    [site] = tmp_path.glob("env/lib/*/site-packages")

    def installed(name):
        _, is_script, script = name.partition(".data/scripts/")
        return tmp_path / "env/bin" / script if is_script else site / name

    assert [name for name in zipfile.ZipFile(wheel).namelist() if not installed(name).exists()] == []
    reviews().to_parquet(tmp_path / "a.parquet")
    encode_speech(tmp_path / "a.mp3")
    for arguments in ("measure a.parquet --memory 1GB --fail-on none", "chunk a.mp3 --out chunks"):
        subprocess.run([tmp_path / "env/bin/quorum", *arguments.split()], cwd=tmp_path, check=True)
