"""Rows of numbers with a float32 copy in another split, beside pandas and scikit-learn; the cost of a memory limit.

    measures.py [--documents 120000] [--rows 1000000]
"""

import argparse
import json
import tempfile
from pathlib import Path

from common import ROOT, Command, best, report, require_binary, timed
from planted import generate

# Both divide the numbers by the tolerance of their column, as Quorum defines it: 1e-5 of the median distance from the
# median.
SCALE = """
import sys, numpy, pandas
train, test = (pandas.read_parquet(path) for path in sys.argv[1:3])
middle = pandas.concat([train, test]).median()
distance = pandas.concat([(train - middle).abs(), (test - middle).abs()]).median() * 1e-5
train, test = train / distance, test / distance
"""

NEARBY = {
    # The nearest number of one column, and then all of the others: right where each number is there once.
    "pandas merge_asof": SCALE + """
first = train.columns[0]
train, test = train.sort_values(first), test.sort_values(first)
train["place"] = numpy.arange(len(train))
found = pandas.merge_asof(test[[first]], train[[first, "place"]], on=first, direction="nearest", tolerance=1.0)["place"]
has = found.notna().to_numpy()
gaps = numpy.abs(test.to_numpy()[has] - train.drop(columns="place").to_numpy()[found[has].astype(int)])
print((gaps <= 1).all(axis=1).sum())
""",
    "scikit-learn KDTree": SCALE + """
from sklearn.neighbors import KDTree
tree = KDTree(train.to_numpy(), metric="chebyshev")
print((tree.query_radius(test.to_numpy(), 1.0, count_only=True) > 0).sum())
""",
}


def nearby(quorum: Path, rows: int) -> None:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (train, _), (test, _), (_, copied) = generate("numbers", folder, rows).values()
        target = folder / "r.json"
        ours = best([quorum, "measure", "--train", train, "--test", test, "--json", target, "--checks",
                     "leakage.exact_overlap", "--fail-on", "none"])
        pairs = json.loads(target.read_text())["checks"][0]["values"]["pairs"]
        found = next(each["rows"] for each in pairs if (each["from"], each["variant"]) == ("test", "tolerance"))
        lines = [["Quorum, exact and within the tolerance", ours.wall, ours.cpu, ours.peak_mb, found]]
        for tool, script in NEARBY.items():
            run = best([ROOT / ".venv/bin/python", "-c", script, train, test], rounds=1)
            lines.append([tool, run.wall, run.cpu, run.peak_mb, int(run.output)])
    report(f"Rows whose numbers differ a little, {rows:,} x 20, {copied:,} copied in single precision",
           ["tool", "wall s", "CPU s", "peak MB", "found"], lines)


def limited_memory(quorum: Path, documents: int) -> None:
    lines = []
    for count in (documents, 10 * documents):
        with tempfile.TemporaryDirectory() as folder:
            (train, _), (test, _), _ = generate("texts", Path(folder), count, "jsonl").values()
            command: Command = [quorum, "measure", "--train", train, "--test", test, "--fail-on", "none"]
            free, limited = timed(command), timed([*command, "--memory", "1GB"])
        lines.append([f"{count:,}", free.wall, free.cpu, free.peak_mb, limited.wall, limited.cpu, limited.peak_mb,
                      limited.cpu / free.cpu])
    report("Every check, without a limit and with --memory 1GB",
           ["documents", "wall s", "CPU s", "peak MB", "limited: wall s", "CPU s", "peak MB", "ratio of CPU"], lines)


def main() -> None:
    arguments = argparse.ArgumentParser()
    arguments.add_argument("--documents", type=int, default=120_000)
    arguments.add_argument("--rows", type=int, default=1_000_000)
    chosen = arguments.parse_args()
    quorum = require_binary()
    nearby(quorum, chosen.rows)
    limited_memory(quorum, chosen.documents)


if __name__ == "__main__":
    main()
