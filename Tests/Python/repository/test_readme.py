"""The README's first result is the program's real output."""

import re
import shlex
import subprocess

from support.program import REPOSITORY, quorum_binary


def test_the_sample_gives_the_output_that_is_shown(tmp_path):
    command, shown = re.search(r"```console\n\$ (.*?)\n(.*?)```", (REPOSITORY / "README.md").read_text(), re.S).groups()
    (tmp_path / "examples").symlink_to(REPOSITORY / "examples")
    done = subprocess.run(
        [quorum_binary(), *shlex.split(command)[1:]], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 1 and (tmp_path / "report.html").exists()
    # A terminal wraps the lines, and the README leaves out the closing ones.
    assert " ".join(done.stdout.split()).startswith(" ".join(shown.split()))
