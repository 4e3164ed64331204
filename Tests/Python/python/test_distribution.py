"""The client's own distribution, for systems that cannot run Quorum's wheel."""

import shutil
import subprocess
import sys
from importlib.metadata import distributions

from support.program import REPOSITORY, quorum_binary


def test_the_client_installs_alone_with_the_version_of_the_program(tmp_path):
    source, site = tmp_path / "source", tmp_path / "site"
    shutil.copytree(REPOSITORY / "clients" / "python", source, ignore=shutil.ignore_patterns("__pycache__", "build"))
    options = ["--no-index", "--no-build-isolation", "--no-compile", "--target", site]
    subprocess.run([sys.executable, "-m", "pip", "install", *options, source], check=True)

    [installed] = distributions(path=[str(site)])
    assert "Tag: py3-none-any" in installed.read_text("WHEEL")
    expected = {str(path.relative_to(source)) for path in (source / "quorum_client").rglob("*") if path.is_file()}
    assert {str(path) for path in installed.files if ".dist-info" not in path.parts[0]} == expected
    # -S hides all other packages.
    subprocess.run([sys.executable, "-E", "-S", "-c", "from quorum_client import Client"], cwd=site, check=True)
    assert installed.version == subprocess.check_output([quorum_binary(), "--version"], text=True).strip()
