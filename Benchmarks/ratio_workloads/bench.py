"""Runs the program and its peers for one workload."""

import hashlib
import json
import shutil
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import polars

from common import ROOT, Run, timed

PEERS = ROOT / "Benchmarks/ratio_peers"
#: Does the work once, checks the result, and returns the CPU seconds of the work alone.
Attempt = Callable[[], float]


class WrongResult(Exception):
    pass


@dataclass(frozen=True)
class Contest:
    quorum: Attempt
    peers: dict[str, Attempt]


@dataclass(frozen=True)
class Bench:
    program: Path
    folder: Path
    scale: float

    def scaled(self, count: int) -> int:
        return round(count * self.scale)

    def run(self, *arguments: str | Path) -> Run:
        return timed([self.program, *arguments])

    def cleared(self, name: str) -> Path:
        """The path of a folder, after removing what the last round left there."""
        shutil.rmtree(self.folder / name, ignore_errors=True)
        return self.folder / name

    def flag_rows(self, *arguments: str | Path) -> tuple[float, polars.DataFrame]:
        """Measures without a JSON report, and returns the CPU seconds and the flagged rows of all checks."""
        out = self.cleared("flagged")
        run = self.run("measure", *arguments, "--fail-on", "none", "--rows", out)
        lists = [polars.read_csv(path, infer_schema=False) for path in out.glob("*.csv")]
        if not lists:
            raise WrongResult("no row is flagged")
        return run.cpu, polars.concat(lists, how="diagonal").cast({"position": polars.Int64})


def peer(script: str, *arguments: str | Path, count: int, with_start: bool = False) -> Attempt:
    """A script in ratio_peers/, which must arrive at `count`."""
    def attempt() -> float:
        run = timed([sys.executable, PEERS / f"{script}.py", *arguments])
        result = json.loads(run.output.splitlines()[-1])
        require_equal(f"the count of the peer {script}", result["count"], count)
        return run.cpu if with_start else float(result["seconds"])
    return attempt


def require_equal(subject: str, actual: object, expected: object) -> None:
    if actual != expected:
        raise WrongResult(f"{subject}: {actual!r:.200} instead of {expected!r:.200}")


def require_near(subject: str, actual: float, expected: float, tolerance: float) -> None:
    if not abs(actual - expected) <= tolerance:
        raise WrongResult(f"{subject}: {actual} instead of {expected} ± {tolerance:g}")


def require_hash(path: Path, recorded: str) -> None:
    require_equal(f"the SHA-256 of {path.name}", recorded, hashlib.sha256(path.read_bytes()).hexdigest())
