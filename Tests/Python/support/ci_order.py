"""The order in which CI runs the test files that it may not all reach."""

import subprocess
from pathlib import Path

from support.areas import AREAS

# The latest commits are those of the day before the last one, which usually arrive together.
RECENT_SECONDS = 24 * 60 * 60


def ordered(files: list[str], repository: Path) -> list[str]:
    """Changed test files, then the areas with the most changed files, then the others.

    Each group starts at a file that depends on the commit, so that every file gets its turn.
    """
    commit, changed = _latest_changes(repository)
    changes = {area.name: sum(map(area.is_touched_by, changed)) for area in AREAS}
    touched = sorted((area for area in AREAS if changes[area.name]), key=lambda area: -changes[area.name])
    groups = [
        [file for file in files if file in changed],
        *([file for file in files if area.has_test(file)] for area in touched),
        files,
    ]
    result: dict[str, None] = {}
    for group in groups:
        if remaining := sorted(set(group) - result.keys()):
            start = commit % len(remaining)
            result |= dict.fromkeys(remaining[start:] + remaining[:start])
    return list(result)


def _latest_changes(repository: Path) -> tuple[int, set[str]]:
    """The hash of the last commit, and the paths that the latest commits changed. Outside a clone, there are none."""

    def log(*options: str) -> str:
        return subprocess.run(
            ["git", "log", *options], cwd=repository, capture_output=True, text=True, check=False).stdout

    if not (last := log("-1", "--format=%H %ct").split()):
        return 0, set()
    paths = log(f"--since=@{int(last[1]) - RECENT_SECONDS}", "--name-only", "--format=")
    return int(last[0], 16), set(paths.splitlines()) - {""}
