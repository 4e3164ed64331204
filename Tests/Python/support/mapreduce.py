"""Running `quorum mapreduce` as an engine would, and comparing its report with that of `quorum measure`."""

import json
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

import numpy
import pytest

from support.measure import measure, write
from support.program import quorum_binary


def mapreduce(*arguments, expect=(0,)):
    result = subprocess.run([quorum_binary(), "mapreduce", *map(str, arguments)], capture_output=True, text=True,
                            check=False)
    assert result.returncode in expect, result.stderr
    return result


def frames(path):
    """The header and content of each record in a file, or of a plan."""
    with open(path, "rb") as file:
        while line := file.readline():
            header = json.loads(line)
            yield header, file.read(header["bytes"])


@dataclass
class Job:
    """A job with its plan and records in a new folder."""

    folder: Path
    # The file of each part, for a job that starts with --parts.
    inputs: list[Path] | None = None
    # The header of each round's plan.
    rounds: list[dict] = field(default_factory=list)

    @property
    def plan(self):
        return self.folder / "plan"

    @property
    def records(self):
        return self.folder / "records"

    @property
    def header(self):
        return next(frames(self.plan))[0]

    def start(self, *arguments):
        self.records.mkdir(parents=True)
        mapreduce("start", *arguments, "--plan", self.plan)
        return self

    def run_tasks(self):
        """Runs the tasks of the round and returns their files."""
        header = self.header
        self.rounds.append(header)
        outputs = [self.records / f"{header['round']}-{number}" for number in range(header["tasks"])]
        for number, output in enumerate(outputs):
            part = ["--input", self.inputs[number]] if self.inputs and header["step"] == "map" else []
            mapreduce("task", "--plan", self.plan, "--number", number, "--records", self.records, *part,
                      "--out", output)
        return outputs

    def finish(self):
        while self.header["step"] != "done":
            mapreduce("merge", "--plan", self.plan, "--out", self.plan, *self.run_tasks())
        return self

    def report(self):
        return json.loads(mapreduce("report", "--plan", self.plan, "--json", "-", expect=(0, 1)).stdout)

    def bytes_by_bucket(self):
        """For each channel, the bytes that were sent to each bucket."""
        sizes = {}
        for path in self.records.iterdir():
            for header, _ in frames(path):
                buckets = sizes.setdefault(header["channel"], {})
                buckets[header["bucket"]] = buckets.get(header["bucket"], 0) + header["bytes"]
        return sizes


def write_parts(folder, splits, parts=3, suffix=".parquet"):
    """Writes each data frame as files of unequal lengths, and returns the options that name them."""
    options = []
    for name, table in splits.items():
        bounds = (numpy.linspace(0, 1, parts + 1) ** 1.5 * len(table)).round().astype(int)
        for part in range(parts):
            rows = table.iloc[bounds[part]:bounds[part + 1]]
            write(rows.reset_index(drop=True), folder / f"{name}-{part:03}{suffix}")
        pattern = folder / f"{name}-*{suffix}"
        options += ["--reference", pattern] if name == "reference" else ["--named-split", f"{name}={pattern}"]
    return options


def differences(actual, expected, path="report"):
    """Where two JSON values differ. Fractions may differ by 1e-9."""
    if isinstance(actual, dict) and isinstance(expected, dict) and list(actual) == list(expected):
        for name in expected:
            yield from differences(actual[name], expected[name], f"{path}.{name}")
    elif isinstance(actual, list) and isinstance(expected, list) and len(actual) == len(expected):
        for index, (ours, theirs) in enumerate(zip(actual, expected, strict=True)):
            name = theirs.get("id", index) if isinstance(theirs, dict) else index
            yield from differences(ours, theirs, f"{path}[{name}]")
    elif isinstance(actual, float) or isinstance(expected, float):
        if not (type(actual) in (int, float) and actual == pytest.approx(expected, rel=1e-9, abs=1e-12)):
            yield f"{path}: {actual!r} instead of {expected!r}"
    elif actual != expected:
        yield f"{path}: {actual!r:.300} instead of {expected!r:.300}"


def without_paths(report):
    """A report without the patterns and hashes of its files, which an engine that supplies the rows does not know."""
    inputs = [
        split | {"path": None, "sha256": None, "files": [file | {"sha256": None} for file in split["files"]]}
        for split in report["inputs"]
    ]
    subsets = {name: without_paths(own) for name, own in report.get("subsets", {}).items()}
    return report | {"inputs": inputs} | ({"subsets": subsets} if subsets else {})


def comparable(report):
    """A job lists no rows and tries no repair, so its problems can have smaller sizes and fewer quotes."""
    problems = sorted([each["severity"], sorted(each["checks"]), sorted(each["splits"])] for each in report["problems"])
    report = report | {"seconds": 0, "problems": problems}
    if "subsets" not in report:
        return report
    # Nor does it compare subsets with each other.
    return report | {"subsets": {name: comparable(own) for name, own in report["subsets"].items()}, "across": None}


def assert_same_report(actual, expected):
    found = list(differences(comparable(actual), comparable(expected)))
    assert not found, "\n".join(found[:20])


def measure_both_ways(folder, splits, *options, parts=3, buckets=3, suffix=".parquet"):
    """Checks that measuring data frames in parts gives the report of one machine. Returns its checks and the job."""
    arguments = [*write_parts(folder, splits, parts, suffix), *options]
    job = Job(folder / "job").start(*arguments, "--buckets", buckets).finish()
    report = job.report()
    assert_same_report(report, measure(*arguments))
    return {check["id"]: check for check in report["checks"]}, job
