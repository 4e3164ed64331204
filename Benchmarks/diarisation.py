"""`quorum consensus` on RTTM files, compared with DOVER-Lap. pyannote.metrics scores both.

diarisation.py reference.rttm a.rttm b.rttm c.rttm
"""

import argparse
import subprocess
import sys
import tempfile
import warnings
from pathlib import Path

from pyannote.core import Annotation
from pyannote.database.util import load_rttm
from pyannote.metrics.diarization import DiarizationErrorRate

from common import Command, best, report, require_binary

PEER = Path.home() / ".cache/quorum/dover-lap"


def installed_peer() -> Path:
    """It has an environment of its own, because it fails with newer versions of NumPy."""
    program = PEER / "bin/dover-lap"
    if not program.exists():
        subprocess.run([sys.executable, "-m", "venv", PEER], check=True)
        packages = ["dover-lap==1.3.1", "numpy==1.23.5", "scipy==1.10.1"]
        subprocess.run([PEER / "bin/pip", "install", "--quiet", *packages], check=True)
    return program


def error_percent(reference: Path, hypothesis: Path) -> float:
    metric, found = DiarizationErrorRate(), load_rttm(hypothesis)
    for name, turns in load_rttm(reference).items():
        metric(turns.support(), found.get(name, Annotation()).support())
    return 100 * float(abs(metric))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("reference", type=Path)
    parser.add_argument("inputs", type=Path, nargs="+")
    options = parser.parse_args()
    warnings.filterwarnings("ignore", "'uem' was approximated")
    rows, runs = [], []
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder) / "voted.rttm"
        commands: dict[str, Command] = {
            "DOVER-Lap": [installed_peer(), out, *options.inputs],
            "Quorum": [require_binary(), "consensus", *options.inputs, "--out", out],
        }
        for name, command in commands.items():
            run = best(command)
            runs.append(run)
            speedups = [runs[0].wall / run.wall, runs[0].cpu / run.cpu]
            rows.append([name, error_percent(options.reference, out), run.wall, run.cpu, run.peak_mb, *speedups])
    report("Speaker turns", ["", "error %", "wall s", "CPU s", "MB", "speedup", "by CPU"], rows)


if __name__ == "__main__":
    main()
