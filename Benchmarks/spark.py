"""quorum_data.spark.measure on two local executors: is its report the plain command's, and what does it cost?

    spark.py [--documents 100000] [--rows 1000000] [--partitions 64] [--generated 24000] [--megabytes 2048] [--scratch]
             [small] [corpus] [table] [scaling] [large]

`small` is 12,000 texts in 20 partitions.
`corpus` and `table` are the data of measure_peers.py. `scaling` measures generated texts, and ten times as many in ten
times as many partitions. `large` is 2 GB of them in partitions of 128 MB, and needs about 25 GB of disk. `--scratch`
exchanges records through a folder. The plain command runs the checks that Spark has run.
It exits with 1 if a report differs.
"""

import argparse
import json
import shutil
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy
import pyarrow as pa
import pyarrow.parquet as pq

from common import QUORUM, ROOT, report, require_binary, timed
from planted import Corpus, table

sys.path.insert(0, str(ROOT / "Tests" / "Python"))

from support.mapreduce import differences, without_paths

WORKLOADS = ["small", "corpus", "table", "scaling", "large"]
GENERATED_PARTITIONS = 8
LARGE_PARTITION_MB, GENERATED_ROWS_PER_MB = 128, 1024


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
    test_files = max(1, partitions // 8)
    for split, files in ("train", partitions - test_files), ("test", test_files):
        write_split(pq.read_table(sorted(whole.glob(f"{split}*.parquet"))), folder / split, files)
    shutil.rmtree(whole)
    return folder


def datasets(folder: Path, options: argparse.Namespace) -> Iterator[Path]:
    if "small" in options.workloads:
        yield write_generated(folder / "small", 12_000, 20)
    if "corpus" in options.workloads:
        yield write_corpus(folder / "corpus", options.documents, options.partitions)
    if "table" in options.workloads:
        yield write_table(folder / "table", options.rows, options.partitions)
    for factor in (1, 10) if "scaling" in options.workloads else ():
        yield write_generated(folder / f"{factor}x", factor * options.generated, factor * GENERATED_PARTITIONS)
    if "large" in options.workloads:
        partitions = max(2, options.megabytes // LARGE_PARTITION_MB)
        yield write_generated(folder / "large", options.megabytes * GENERATED_ROWS_PER_MB, partitions)


def compare(folder: Path, scratch: bool) -> dict[str, Any]:
    """Measures a dataset both ways, and prints the differences, the rounds and the shuffled bytes."""
    splits = [part for split in ("train", "test") for part in (f"--{split}", f"{folder}/{split}/*.parquet")]
    timed([sys.executable, ROOT / "Benchmarks/spark_driver.py", folder, *([folder] if scratch else [])])
    result: dict[str, Any] = json.loads((folder / "spark.json").read_text())
    checks = ",".join(check["id"] for check in result["report"]["checks"])
    output = ["--json", str(folder / "plain.json"), "--fail-on", "none", "--quiet"]
    # Otherwise the two reports would spell options differently.
    plain = timed(["env", "QUORUM_SURFACE=python", QUORUM, "measure", *splits, "--checks", checks, *output])
    reports = result["report"], json.loads((folder / "plain.json").read_text())
    found = list(differences(*(without_paths(each) | {"seconds": 0} for each in reports)))
    rows = sum(split["rows"] for split in result["report"]["inputs"])

    title = f"\n{folder.name}: {len(found)} differences from the plain command"
    print(title, *found[:20], *result["rounds"], sep="\n  ")
    channels = sorted(result["channels"].items(), key=lambda channel: -channel[1])
    channels.append(("total", sum(result["channels"].values())))
    sizes = [[name, size / 1e6, size / rows] for name, size in channels]
    report(f"{folder.name}: records written", ["channel", "MB", "bytes a row"], sizes)
    cpu = {"cpu": sum(result["cpu_by_place"].values()), "program_cpu": result["cpu_by_place"]["program"]}
    maps = sum(", map:" in line for line in result["rounds"])
    return result | cpu | {"plain": plain, "rows": rows, "differences": found, "maps": maps}


def summarize(results: dict[str, dict[str, Any]]) -> None:
    report(
        "Seconds, without starting Spark",
        ["data", "rows", "rounds", "map passes", "plain", "Spark", "ratio", "plain CPU", "Spark CPU", "JVM", "Python",
         "program", "ratio"],
        [
            [name, f"{each['rows']:,}", len(each["rounds"]), each["maps"], each["plain"].wall, each["wall"],
             each["wall"] / each["plain"].wall, each["plain"].cpu, each["cpu"], *each["cpu_by_place"].values(),
             each["cpu"] / each["plain"].cpu]
            for name, each in results.items()
        ],
    )
    report(
        "Peak memory in MB, of the driver and of the plain command",
        ["data", "JVM", "Python", "program", "sum", "plain"],
        [
            [name, *each["driver_mb"].values(), sum(each["driver_mb"].values()), each["plain"].peak_mb]
            for name, each in results.items()
        ],
    )
    if "10x" in results:
        whole, program = (results["10x"][key] / results["1x"][key] for key in ("cpu", "program_cpu"))
        print(f"\nTen times the data takes {whole:.1f} times the CPU time, and {program:.1f} times in the program")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("workloads", nargs="*", default=WORKLOADS)
    for name, default in ("documents", 100_000), ("rows", 1_000_000), ("partitions", 64), ("generated", 24_000):
        parser.add_argument(f"--{name}", type=int, default=default)
    parser.add_argument("--megabytes", type=int, default=2048)
    parser.add_argument("--scratch", action="store_true")
    options = parser.parse_args()
    if not set(options.workloads) <= set(WORKLOADS) or options.partitions < 4:
        parser.error(f"the workloads are {', '.join(WORKLOADS)}, and they need at least 4 partitions")
    require_binary()

    with tempfile.TemporaryDirectory() as temporary:
        results = {data.name: compare(data, options.scratch) for data in datasets(Path(temporary), options)}
    summarize(results)
    sys.exit(any(each["differences"] for each in results.values()))


if __name__ == "__main__":
    main()
