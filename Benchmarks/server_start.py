"""A server's start and idle memory, a JSON line each, beside the program printing its help."""

import argparse
import json
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

from common import Command, best, require_binary

PORT = 18474


class Server:
    """`quorum serve`, and how long it took until it answered."""

    def __init__(self, quorum: Path, data: Path):
        self.command: Command = [quorum, "serve", "--data", data, "--port", str(PORT)]

    def __enter__(self) -> "Server":
        start = time.perf_counter()
        self.deadline = start + 60
        self.process = subprocess.Popen(self.command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        while not self._lives():
            time.sleep(0.001)
        self.seconds = time.perf_counter() - start
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.process.wait(60)

    def _lives(self) -> bool:
        if self.process.poll() is not None or time.perf_counter() > self.deadline:
            raise SystemExit("the server did not come up")
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{PORT}/healthz", timeout=1) as answer:
                return bool(answer.status == 200)
        except OSError:
            return False

    def status_mb(self, field: str) -> float:
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.split(f"{field}:")[1].split()[0]) / 1024


def show(measure: str, **values: object) -> None:
    print(json.dumps({"measure": measure} | {
        name: round(value, 4) if isinstance(value, float) else value for name, value in values.items()}), flush=True)


def measure_start(quorum: Path, data: Path) -> None:
    starts, idle = [], 0.0
    for _ in range(10):
        with Server(quorum, data) as server:
            starts.append(server.seconds)
            time.sleep(1)
            idle = max(idle, server.status_mb("VmRSS"))
            own = server.status_mb("RssAnon")
    floor = best([quorum, "--help"], 10)
    starts.sort()
    show("cold start to the first 200 of /healthz", median_s=starts[5], best_s=starts[0], bar_s=0.2,
         floor="the program prints its help", floor_s=floor.wall)
    show("memory of an idle server", rss_mb=idle, bar_mb=60, of_it_anonymous_mb=own,
         floor="the program prints its help, peak", floor_mb=floor.peak_mb)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--quorum", type=Path, help="the program; else QUORUM_BIN or the release build")
    quorum = parser.parse_args().quorum or require_binary()
    with tempfile.TemporaryDirectory(prefix="quorum-bench-") as name:
        data = Path(name, "data")
        # The first start creates the database.
        with Server(quorum, data):
            pass
        measure_start(quorum, data)


if __name__ == "__main__":
    main()
