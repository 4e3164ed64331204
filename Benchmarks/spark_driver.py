"""One run of quorum_data.spark.measure on two local executors, for spark.py: spark_driver.py FOLDER [SCRATCH]

Measures FOLDER/train and FOLDER/test with a partition for each file, and writes the report and the costs to
FOLDER/spark.json. Starting Spark and a first run on a few rows are not counted.
"""

import json
import logging
import os
import re
import resource
import sys
import threading
import time
from collections import Counter
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil
from pyspark.sql import SparkSession

from common import QUORUM, ROOT

PACKAGES = str(ROOT / "clients/python")
sys.path.insert(0, PACKAGES)

import quorum_data.spark  # noqa: E402


class ProcessorTime(threading.Thread):
    """The processor time of this process and its descendants. They are sampled, since Spark ends idle workers."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self._seen: dict[int, dict[str, float]] = {}
        self._sampling = 0.0

    def run(self) -> None:
        while True:
            time.sleep(0.5)
            self._sample()
            self._sampling = time.thread_time()

    def totals(self) -> dict[str, float]:
        """Seconds by where they were spent."""
        self._sample()
        totals = {"JVM": 0.0, "Python": -self._sampling, "program": 0.0}
        for seen in list(self._seen.values()):
            for place, seconds in seen.items():
                totals[place] += seconds
        return totals

    def _sample(self) -> None:
        for process in [psutil.Process(), *psutil.Process().children(recursive=True)]:
            with suppress(psutil.NoSuchProcess):
                # The program's time goes to the Python process that waits for it.
                if process.name() != QUORUM.name:
                    times = process.cpu_times()
                    self._seen[process.pid] = {
                        "JVM" if process.name() == "java" else "Python": times.user + times.system,
                        "program": times.children_user + times.children_system,
                    }


class Rounds(logging.Handler):
    """What each round has cost. The first includes reading the frames."""

    def __init__(self, clock: ProcessorTime) -> None:
        super().__init__()
        self.lines: list[str] = []
        self.channels: Counter[str] = Counter()
        self._clock, self._before = clock, clock.totals()

    def emit(self, record: Any) -> None:
        now = self._clock.totals()
        spent = ", ".join(f"{place} {seconds - self._before[place]:.1f}" for place, seconds in now.items())
        self._before = now
        self.lines.append(f"{record.getMessage()}; CPU: {spent}")
        self.channels.update(record.channels)


def peak_mb(pid: int) -> float:
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) / 1024


def start_spark() -> Any:
    os.environ.update(PYSPARK_PYTHON=sys.executable, PYTHONPATH=PACKAGES, QUORUM_BIN=str(QUORUM))
    os.environ.update(SPARK_LOCAL_IP="127.0.0.1", SPARK_SCALA_VERSION="2.13")
    settings: dict[str, Any] = {
        "spark.driver.host": "127.0.0.1",
        "spark.driver.memory": "512m",
        "spark.driver.extraJavaOptions": "-XX:+UseSerialGC",
        "spark.executor.memory": "2g",
        "spark.executor.extraJavaOptions": "-XX:+UseSerialGC",
        "spark.ui.enabled": "false",
        "spark.ui.showConsoleProgress": "false",
        # As docs/reference/scale/cost.md advises.
        "spark.rdd.compress": "false",
        "spark.shuffle.compress": "false",
        "spark.sql.execution.arrow.maxBytesPerBatch": "4m",
        # Neither divide files nor combine them.
        "spark.sql.files.maxPartitionBytes": "1g",
        "spark.sql.files.openCostInBytes": "1g",
    }
    session = SparkSession.builder.master("local-cluster[2,1,2048]").config(map=settings).getOrCreate()
    session.range(2, numPartitions=2).mapInArrow(lambda batches: batches, "id long").collect()
    return session


def distributed_checks(session: Any, folder: Path) -> list[str]:
    """The checks that are not left to one machine, from a run on a few rows."""
    train, test = (session.read.parquet(str(folder / split)).limit(200) for split in ("train", "test"))
    checks = quorum_data.spark.measure(train, test, scratch=folder).to_dict()["checks"]
    return [check["id"] for check in checks if "one machine" not in check["summary"]]


def main(folder: Path, scratch: Path | None = None) -> None:
    session, clock = start_spark(), ProcessorTime()
    checks = distributed_checks(session, folder)
    rounds = Rounds(clock)
    logger = logging.getLogger("quorum_data.spark")
    logger.setLevel(logging.INFO)
    logger.addHandler(rounds)
    clock.start()

    before, start = clock.totals(), time.perf_counter()
    train, test = (session.read.parquet(str(folder / split)) for split in ("train", "test"))
    report = quorum_data.spark.measure(train, test, checks=checks, fail_on="none", scratch=scratch)
    wall = time.perf_counter() - start
    cpu = {place: seconds - before[place] for place, seconds in clock.totals().items()}

    memory = {
        "JVM": peak_mb(session.sparkContext._gateway.proc.pid),
        "Python": peak_mb(os.getpid()),
        # An upper bound, because a child inherits the peak of this process.
        "program": resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024,
    }
    costs = {"wall": wall, "cpu_by_place": cpu, "driver_mb": memory}
    result = {"report": report.to_dict(), "rounds": rounds.lines, "channels": rounds.channels, **costs}
    (folder / "spark.json").write_text(json.dumps(result))
    session.stop()


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
