"""Copies each check's title and advice from the program to the pages' catalogue and to the manual's list of checks."""

import argparse
import json
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CATALOGUE, MANUAL = ROOT / "static/locales/en.json", ROOT / "docs/reference/checks/index.md"


def generate(quorum: str) -> dict[Path, str]:
    lines = subprocess.check_output([quorum, "measure", "--print-checks"], text=True).splitlines()
    catalogue, manual = json.loads(CATALOGUE.read_text()), MANUAL.read_text()
    # The page's later tables name checks too.
    listed = manual[manual.index("| check |") :].partition("\n\n")[0]
    for check, title, advice, _ in (line.split("\t") for line in lines):
        catalogue[f"finding.{check}.name"] = title
        # The checks of rules and changes have no row, and share their family's advice.
        if row := re.search(rf"^(\| \[?`{re.escape(check)}`.* \| ).* \|$", listed, flags=re.MULTILINE):
            catalogue[f"finding.{check}.advice"] = advice
            manual = manual.replace(row[0], f"{row[1]}{advice} |")
    return {CATALOGUE: json.dumps(catalogue, ensure_ascii=False, indent=2) + "\n", MANUAL: manual}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("quorum", help="path of the program")
    parser.add_argument("--check", action="store_true", help="fail if a file would change")
    options = parser.parse_args()
    for path, text in generate(options.quorum).items():
        if not options.check:
            path.write_text(text)
        elif path.read_text() != text:
            sys.exit(f"{path} is out of date; run `make generate`")


if __name__ == "__main__":
    main()
