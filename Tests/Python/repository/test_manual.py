"""The manual agrees with the program."""

import json
import re
import subprocess
import sys

from support.program import REPOSITORY, quorum_binary

DOCS = REPOSITORY / "docs"


def prose(page):
    return re.sub(r"```.*?```", "", page.read_text(), flags=re.DOTALL)


def test_every_check_is_listed(tmp_path):
    data = tmp_path / "data.csv"
    data.write_text("text,label\ngood film,yes\nbad film,no\n")
    report = json.loads(subprocess.check_output([quorum_binary(), "measure", data, "--json", "-", "--fail-on", "none"]))
    table = prose(DOCS / "reference/checks/index.md").partition("Further checks run only")[0]
    listed = re.findall(r"^\| \[?`([\w.]+)`", table, flags=re.MULTILINE)
    assert sorted(listed) == sorted(check["id"] for check in report["checks"])


def test_the_manual_and_the_pages_have_each_checks_own_title_and_advice():
    subprocess.run([sys.executable, REPOSITORY / "scripts/generate_checks.py", quorum_binary(), "--check"], check=True)
