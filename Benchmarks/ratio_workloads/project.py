"""A data folder with one project, for the workloads of the service."""

import json
from pathlib import Path

import numpy
import polars

from freezing import ADMIN, post
from labeling import Server
from labeling_store import SQLite

from .bench import Bench, require_hash
from .columns import texts

YES_OR_NO = {"kind": "classification", "labels": ["yes", "no"]}


class Project:
    """Replaces the project of the last round."""

    def __init__(self, bench: Bench, **settings: object):
        self.bench, self.data = bench, bench.cleared("data")
        self.database = SQLite(self.data)
        with self.server():
            token = post("setup", ADMIN | {"token": (self.data / "setup-token").read_text().strip()})["token"]
            self.number: int = post("projects", {"name": "Bench", **settings}, token)["id"]

    def server(self) -> Server:
        return Server(self.data, [], self.bench.program)

    def run(self, *arguments: str | Path) -> float:
        """Returns the CPU seconds of a command on this project."""
        return self.bench.run(*arguments, "--data", self.data, "--project", "Bench").cpu

    def freeze_with(self, answers: Path) -> None:
        self.run("import", answers, "--as", "annotations")
        self.run("version", "freeze", "--by", ADMIN["name"])

    def export(self, form: str) -> tuple[float, list[Path]]:
        """Writes the folder `export` without the gate, checks its hashes, and returns the CPU seconds and shards."""
        out = self.bench.cleared("export")
        cpu = self.run("export", "--version", "v1", "--format", form, "--fail-on", "none", "--out", out)
        manifest = json.loads((out / "manifest.json").read_text())
        for entry in (*manifest["files"], *manifest["shards"]):
            require_hash(out / entry["path"], entry["sha256"])
        return cpu, [out / entry["path"] for entry in manifest["shards"]]


def write_tasks(bench: Bench, rows: int) -> tuple[Path, polars.DataFrame]:
    path, cells = bench.folder / "tasks.csv", texts(numpy.random.default_rng(8), rows, 18)
    frame = polars.select(id=polars.format("item-{}", polars.int_range(rows)), text=cells)
    frame.write_csv(path)
    return path, frame
