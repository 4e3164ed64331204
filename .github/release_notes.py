"""Prints one version's section of CHANGELOG.md as the notes of a GitHub release."""

import argparse
import re
import sys
from pathlib import Path

CHANGELOG = Path(__file__).resolve().parents[1] / "CHANGELOG.md"
# Code blocks are matched too, so that their lines stay apart.
WRAPPED_LINE = re.compile(r"(?P<code> *```.*?```)|(?<=\S)\n *(?![\s|#]|- |\d+\. |```)(?=\S)", re.DOTALL)
RELATIVE_LINK = re.compile(r"\]\((?!\w+:)")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version", help="the version, which is also the tag")
    parser.add_argument("repository", help="the repository's address on GitHub")
    options = parser.parse_args()
    section = CHANGELOG.read_text("utf-8").partition(f"\n## {options.version}\n")[2].partition("\n## ")[0].strip()
    if not section:
        sys.exit(f"{CHANGELOG.name} has no section '## {options.version}'")
    # A release's page shows every line break, and cannot resolve relative links.
    section = WRAPPED_LINE.sub(lambda match: match["code"] or " ", section)
    print(RELATIVE_LINK.sub(f"]({options.repository}/blob/{options.version}/", section))


if __name__ == "__main__":
    main()
