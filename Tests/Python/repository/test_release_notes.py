"""The notes that the release's workflow takes from the changelog."""

import re
import subprocess
import sys

from support.program import REPOSITORY

URL = "https://example.org/team/quorum"


def release_notes(version):
    command = [sys.executable, REPOSITORY / ".github/release_notes.py", version, URL]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)


def test_the_current_version_has_release_notes_whose_links_lead_to_its_tag():
    source = (REPOSITORY / "Sources/Core/QuorumCore/QuorumVersion.swift").read_text()
    version = re.search(r'current = "(.+)"', source)[1]
    done = release_notes(version)
    assert done.returncode == 0, done.stderr
    links = re.findall(r"\]\(([^)#]+)", done.stdout)
    assert links and all((REPOSITORY / link.removeprefix(f"{URL}/blob/{version}/")).is_file() for link in links)
    assert all(link.startswith(URL) for link in links)
    assert "\n## " not in done.stdout


def test_a_version_without_a_changelog_section_is_not_released():
    done = release_notes("0.0.1")
    assert done.returncode == 1 and "no section" in done.stderr
