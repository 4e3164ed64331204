"""The overview that `quorum --help` prints."""

import re
import subprocess

from support.program import quorum_binary


def test_commands_are_grouped_by_job_with_the_most_common_first():
    printed = subprocess.check_output([quorum_binary(), "--help"], text=True)
    assert re.findall(r"^(.*?) ?SUBCOMMANDS:\n  (\S+)", printed, re.MULTILINE) == [
        ("DATA CHECKING", "measure"),
        ("DATA PREPARATION", "chunk"),
        ("LABELING", "serve"),
        ("EXPORT", "export"),
        ("ADMINISTRATION", "user"),
    ]
    assert "quorum help <subcommand>" in printed
