"""The README shows the program's real output, and the demo's first result is the README's first report."""

import subprocess
from pathlib import Path

import pytest

from support.program import REPOSITORY, is_test_build, quorum_binary
from support.tutorial import Tutorial


def test_the_commands_print_what_is_shown(tmp_path):
    Tutorial("README", tmp_path, REPOSITORY).run_all()


@pytest.mark.skipif(not is_test_build(), reason="only the test build has DataProgram")
def test_the_demo_prints_the_same_report_first():
    def problems(*command):
        done = subprocess.run(
            [*command, "examples/reviews.csv"], cwd=REPOSITORY, capture_output=True, text=True, check=False)
        return done.stdout.partition("\nChecks ")[0]

    first = problems(Path(quorum_binary()).with_name("DataProgram"), "measure")
    assert "FAIL" in first and first == problems(quorum_binary(), "measure")
