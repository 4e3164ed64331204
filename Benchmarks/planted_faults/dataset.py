"""A dataset whose columns' true roles are known, and how `quorum measure` is run on it."""

import csv
import json
import subprocess
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random
from typing import Any

Row = dict[str, str]
TEST_SHARE = 0.2


@dataclass(frozen=True)
class Dataset:
    name: str
    kind: str  # classes, numbers, texts, pairs or preferences. The first two are tables.
    inputs: list[str]  # The main text comes first.
    targets: list[str]  # For preferences, the chosen and the rejected answer.
    train: list[Row]
    test: list[Row]
    group: str | None = None
    time: str | None = None  # ISO 8601.

    @property
    def target(self) -> str:
        return self.targets[0]

    @property
    def is_table(self) -> bool:
        return self.kind in ("classes", "numbers")

    @property
    def rows(self) -> list[Row]:
        return self.train + self.test

    def split_at_random(self, rows: list[Row], random: Random) -> "Dataset":
        shuffled = random.sample(rows, len(rows))
        held_out = round(TEST_SHARE * len(rows))
        return replace(self, train=shuffled[held_out:], test=shuffled[:held_out])

    def split_soundly(self, rows: list[Row], random: Random) -> "Dataset":
        """Splits by time or by group if the rows have one, and otherwise at random."""
        column = self.time or self.group
        if column is None:
            return self.split_at_random(rows, random)
        keys = sorted({row[column] for row in rows})
        if self.time:
            rows = sorted(rows, key=lambda row: row[column])
        else:
            rows, keys = random.sample(rows, len(rows)), random.sample(keys, len(keys))
        held_out = set(keys[-round(TEST_SHARE * len(keys)):])
        return replace(
            self, train=[row for row in rows if row[column] not in held_out],
            test=[row for row in rows if row[column] in held_out])

    def write(self, folder: Path) -> list[str]:
        """Writes the splits, and returns the arguments that name them and the target. Groups and times stay unnamed."""
        folder.mkdir(parents=True, exist_ok=True)
        for split, rows in (("train", self.train), ("test", self.test)):
            with open(folder / f"{split}.csv", "w", newline="", encoding="utf-8") as file:
                writer = csv.DictWriter(file, list(rows[0]))
                writer.writeheader()
                writer.writerows(rows)
        roles = {"pairs": ["--input", ",".join(self.inputs), "--target", self.target], "preferences": []}
        return [str(folder), *roles.get(self.kind, ["--label", self.target])]

    def measure(self, program: str | Path, folder: Path, *options: str) -> dict[str, dict[str, Any]]:
        """The checks that warn or fail, by their ID."""
        command = [str(program), "measure", *self.write(folder), "--json", "-", "--fail-on", "none", *options]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{self.name}: {done.stderr}")
        checks = json.loads(done.stdout)["checks"]
        return {check["id"]: check for check in checks if check["verdict"] in ("warn", "fail")}


def defects(checks: dict[str, dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """The checks with defects, each with their verdict. An observation that `--checks` has promoted is none."""
    found = {}
    for name, check in checks.items():
        verdicts = {
            finding["verdict"] for finding in check["findings"]
            if finding.get("tier", "defect") == "defect" and not finding.get("promoted")
        }
        if verdicts - {"pass"}:
            found[name] = check | {"verdict": "fail" if "fail" in verdicts else "warn"}
    return found
