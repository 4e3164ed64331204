"""`quorum serve` and Whisper's server, as child processes on free ports."""

import re
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

from quorum_client import Client


class ServerError(Exception):
    """It does not run; the message says why."""


def free_port(first: int = 8080) -> int:
    """The first port from `first` on that nobody listens at."""
    for port in range(first, first + 200):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
                return port
            except OSError:
                continue
    raise ServerError(f"no port from {first} to {first + 199} is free")


class Process:
    """Runs until `stop`; what it logs goes to a file."""

    def __init__(self, command: list[str], log: Path):
        self.log = log
        with open(log, "wb") as output:
            # A session of its own: Ctrl-C reaches this script alone, which then stops the process in order.
            self.process = subprocess.Popen(
                command, stdout=output, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, start_new_session=True
            )

    def log_tail(self, lines: int = 20) -> str:
        return "\n".join(self.log.read_text(errors="replace").splitlines()[-lines:])

    def stop(self) -> None:
        """Ends the process in order; by force when that takes too long."""
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(30)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()


class Server(Process):
    def __init__(self, program: Path, data: Path, log: Path):
        self.data = data
        port = free_port()
        self.address = f"http://127.0.0.1:{port}"
        super().__init__([str(program), "serve", "--data", str(data), "--port", str(port), "--private-models"], log)

    def wait_until_ready(self, seconds: float = 30) -> None:
        client = Client(self.address, timeout=2, use_proxies=False)
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            if self.process.poll() is not None:
                raise ServerError(f"the server ended at once with code {self.process.returncode}")
            if client.is_ready():
                return
            time.sleep(0.05)
        raise ServerError(f"the server is not ready after {seconds:.0f} s")

    def setup_token(self) -> str:
        return (self.data / "setup-token").read_text().strip()


class WhisperServer(Process):
    MODEL = "openai/whisper-tiny.en"

    def __init__(self, script: Path, log: Path):
        # Known once the model is loaded.
        self.url: str | None = None
        super().__init__([sys.executable, str(script), "--model", self.MODEL, "--port", "0"], log)

    def wait_until_ready(self, seconds: float = 90) -> str:
        """Returns the server's address."""
        deadline = time.monotonic() + seconds
        while self.process.poll() is None:
            if match := re.search(r"^Serving .* at (\S+)\n", self.log.read_text(errors="replace"), re.MULTILINE):
                self.url = match[1]
                return match[1]
            if time.monotonic() > deadline:
                self.stop()
                raise ServerError(f"{self.MODEL} is still not downloaded after another {seconds:.0f} s")
            time.sleep(0.1)
        raise ServerError(self.log_tail(1).removeprefix("error: "))
