"""quorum_data.spark.measure on two local executors: is its report the plain command's, and what does it cost?

    spark.py [--documents 100000] [--rows 1000000] [--partitions 64] [--generated 24000] [corpus] [table] [scaling]

`corpus` and `table` are the data of measure_peers.py. `scaling` measures generated texts, and ten times as many in ten
times as many partitions. It exits with 1 if a report differs.
"""

import argparse
import json
import sys
import tempfile
from pathlib import Path
from typing import Any

import numpy
import pyarrow as pa
import pyarrow.parquet as pq

from common import QUORUM, ROOT, report, require_binary, timed
from planted import Corpus, table

sys.path.insert(0, str(ROOT / "Tests" / "Python"))

from support.mapreduce import differences, without_paths

WORKLOADS = ["corpus", "table", "scaling"]
GENERATED_PARTITIONS = 8


def write_split(rows: pa.Table, folder: Path, files: int) -> None:
    folder.mkdir(parents=True)
    bounds = numpy.linspace(0, len(rows), files + 1).astype(int)
    for number in range(files):
        pq.write_table(rows[bounds[number]:bounds[number + 1]], folder / f"part-{number:05}.parquet")


def write_divided(rows: pa.Table, folder: Path, partitions: int) -> Path:
    """A random quarter of the rows is the test split."""
    is_test = numpy.random.default_rng(7).random(len(rows)) < 0.25
    write_split(rows.filter(~is_test), folder / "train", partitions - partitions // 4)
    write_split(rows.filter(is_test), folder / "test", partitions // 4)
    return folder


def write_corpus(folder: Path, documents: int, partitions: int) -> Path:
    texts = [" ".join(words) for words in Corpus(documents).texts]
    return write_divided(pa.table({"id": range(len(texts)), "text": texts}), folder, partitions)


def write_table(folder: Path, rows: int, partitions: int) -> Path:
    table(folder.with_suffix(".parquet"), rows)
    whole = pq.read_table(folder.with_suffix(".parquet"))
    return write_divided(whole.replace_schema_metadata(), folder, partitions)


def write_generated(folder: Path, rows: int, partitions: int) -> Path:
    whole = folder.with_suffix(".whole")
    timed([QUORUM, "generate", ROOT / "Benchmarks/schemas/texts.yaml", "--rows", str(rows), "--out", whole])
    for split, files in ("train", partitions - partitions // 8), ("test", partitions // 8):
        write_split(pq.read_table(sorted(whole.glob(f"{split}*.parquet"))), folder / split, files)
    return folder


def compare(folder: Path) -> dict[str, Any]:
    """Measures a dataset both ways, and prints the differences, the rounds and the shuffled bytes."""
    splits = [part for split in ("train", "test") for part in (f"--{split}", f"{folder}/{split}/*.parquet")]
    plain = timed([QUORUM, "measure", *splits, "--json", folder / "plain.json", "--fail-on", "none", "--quiet"])
    timed([sys.executable, ROOT / "Benchmarks/spark_driver.py", folder])
    result: dict[str, Any] = json.loads((folder / "spark.json").read_text())
    reports = result["report"], json.loads((folder / "plain.json").read_text())
    found = list(differences(*(without_paths(each) | {"seconds": 0} for each in reports)))
    rows = sum(split["rows"] for split in result["report"]["inputs"])

    title = f"\n{folder.name}: {len(found)} differences from the plain command"
    print(title, *found[:20], *result["rounds"], sep="\n  ")
    channels = sorted(result["channels"].items(), key=lambda channel: -channel[1])
    channels.append(("total", sum(result["channels"].values())))
    sizes = [[name, size / 1e6, size / rows] for name, size in channels]
    report(f"{folder.name}: records written", ["channel", "MB", "bytes a row"], sizes)
    cpu = result["spark_cpu"] + result["program_cpu"]
    return result | {"plain": plain, "rows": rows, "differences": found, "cpu": cpu}


def summarize(results: dict[str, dict[str, Any]]) -> None:
    report(
        "Seconds, without starting Spark",
        ["data", "rows", "rounds", "plain", "Spark", "ratio", "plain CPU", "Spark CPU", "in the program", "ratio"],
        [
            [name, f"{each['rows']:,}", len(each["rounds"]), each["plain"].wall, each["wall"],
             each["wall"] / each["plain"].wall, each["plain"].cpu, each["cpu"], each["program_cpu"],
             each["cpu"] / each["plain"].cpu]
            for name, each in results.items()
        ],
    )
    report(
        "The driver's peak memory in MB",
        ["data", "JVM", "Python", "program", "sum"],
        [[name, *each["driver_mb"].values(), sum(each["driver_mb"].values())] for name, each in results.items()],
    )
    if "10x" in results:
        whole, program = (results["10x"][key] / results["1x"][key] for key in ("cpu", "program_cpu"))
        print(f"\nTen times the data takes {whole:.1f} times the CPU time, and {program:.1f} times in the program")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("workloads", nargs="*", default=WORKLOADS)
    for name, default in ("documents", 100_000), ("rows", 1_000_000), ("partitions", 64), ("generated", 24_000):
        parser.add_argument(f"--{name}", type=int, default=default)
    options = parser.parse_args()
    if not set(options.workloads) <= set(WORKLOADS) or options.partitions < 4:
        parser.error(f"the workloads are {', '.join(WORKLOADS)}, and they need at least 4 partitions")
    require_binary()

    results = {}
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        if "corpus" in options.workloads:
            results["corpus"] = compare(write_corpus(folder / "corpus", options.documents, options.partitions))
        if "table" in options.workloads:
            results["table"] = compare(write_table(folder / "table", options.rows, options.partitions))
        for factor in (1, 10) if "scaling" in options.workloads else ():
            data = write_generated(folder / f"{factor}x", factor * options.generated, factor * GENERATED_PARTITIONS)
            results[data.name] = compare(data)
    summarize(results)
    sys.exit(any(each["differences"] for each in results.values()))


if __name__ == "__main__":
    main()
