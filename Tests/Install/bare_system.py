"""Minimal systems with nothing added but Python, to run commands in."""

import re
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from quorum_client import Client
from support.program import REPOSITORY
from support.server import PASSWORD, wait_for

CACHE = REPOSITORY / ".build/systems"
# Stands for a system of RHEL 9's age where a Debian release can be named.
OLD_GLIBC = "glibc-2.34"
UNPRIVILEGED = "65534:65534"
# The mounts are private to the command, so none is left behind. Each step execs the next, so signals reach the command.
ENTER = """
root=$1 user=$2 writable=$3; shift 3
if [ -n "$writable" ]; then
    mount --bind "$root" "$root"
    for folder in $writable; do mount --bind "$root$folder" "$root$folder"; done
    mount -o remount,bind,ro "$root"
fi
mount -t proc proc "$root/proc"
exec chroot --userspec="$user" "$root" env --ignore-environment --chdir=/data "$@"
"""


def bootstrap(suite: str) -> Path:
    """Returns the cached root of a Debian release, creating it on first use."""
    root, partial = CACHE / suite, CACHE / f"{suite}.partial"
    if not root.exists():
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        if suite == OLD_GLIBC:
            assemble_old_glibc(partial)
        else:
            options = ["--variant=minbase", "--include=python3,python3-venv"]
            subprocess.run(["unshare", "--mount", "debootstrap", *options, suite, partial], check=True)
            for package in partial.glob("var/cache/apt/archives/*.deb"):
                package.unlink()
        partial.rename(root)
    return root


def assemble_old_glibc(root: Path) -> None:
    """Builds a system from conda-forge's packages: glibc 2.34, the C++ library of GCC 11, a shell and Python."""

    def install(prefix, *packages):
        create = ["micromamba", "create", "--quiet", "--yes", "--override-channels", "--channel", "conda-forge"]
        subprocess.run([*create, "--always-copy", "--prefix", prefix, *packages], check=True)

    install(root / "usr/local", "python=3.10", "bash", "coreutils")
    old = root / "packages"
    install(old, "sysroot_linux-64=2.34", "libstdcxx-ng=11", "libgcc-ng=11", "libzlib=1.2.11")
    shutil.copytree(old / "x86_64-conda-linux-gnu/sysroot/lib64", root / "lib64", symlinks=True)
    for name in ("libstdc++.so.6", "libgcc_s.so.1", "libz.so.1"):
        shutil.copy(old / "lib" / name, root / "lib64")
    shutil.rmtree(old)
    for folder in ("bin", "dev", "proc", "tmp", "var/tmp"):
        (root / folder).mkdir(parents=True)
        (root / folder).chmod(0o1777)
    (root / "bin/sh").symlink_to("/usr/local/bin/bash")
    subprocess.run(["cp", "--archive", "/dev/null", "/dev/urandom", root / "dev"], check=True)


@dataclass
class RunningServer:
    url: str
    setup_link: str

    def create_admin(self) -> Client:
        return Client(self.url).set_up(self.setup_link.rpartition("token=")[2], "lead", PASSWORD)


class BareSystem:
    """A disposable copy of a Debian release. Commands run in its /data, which tests reach as `data`."""

    def __init__(self, suite: str, root: Path):
        subprocess.run(["cp", "--archive", bootstrap(suite), root], check=True)
        self.suite = suite
        self.root = root
        self.data = root / "data"
        self.clear_data()
        self.user = UNPRIVILEGED
        self.environment = {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin"}
        # If any folders are listed, the rest of the system is read-only.
        self.writable: list[str] = []
        self.install_seconds = 0.0

    def clear_data(self) -> None:
        shutil.rmtree(self.data, ignore_errors=True)
        self.data.mkdir()
        self.data.chmod(0o777)

    def install(self, wheel: Path) -> None:
        """Installs the wheel in a new environment, whose path has a space, and activates that."""
        shutil.copy(wheel, self.data)
        self.run("python3 -m venv '/var/tmp/my env'")
        self.environment["PATH"] = "/var/tmp/my env/bin:" + self.environment["PATH"]
        start = time.monotonic()
        self.run(f"pip install --no-index {wheel.name}")
        self.install_seconds = time.monotonic() - start

    def command(self, script: str) -> list[str]:
        variables = [f"{name}={value}" for name, value in self.environment.items()]
        enter = ["sh", "-ec", ENTER, "enter", str(self.root), self.user, " ".join(self.writable)]
        return ["unshare", "--mount", *enter, *variables, "bash", "-eo", "pipefail", "-c", script]

    def run(self, script: str, status: int = 0) -> str:
        """Runs a shell script, checks its exit status and returns its output."""
        result = subprocess.run(self.command(script), capture_output=True, text=True, timeout=900, check=False)
        assert result.returncode == status, f"{script}\n{result.stdout}{result.stderr}"
        return result.stdout

    @contextmanager
    def service(self, command: str, output=None) -> Iterator[subprocess.Popen]:
        """Runs a command during the block, and checks that SIGTERM then stops it cleanly."""
        with subprocess.Popen(self.command(f"exec {command}"), stdout=output) as process:
            try:
                yield process
                process.terminate()
                assert process.wait(timeout=60) == 0
            finally:
                process.kill()

    @contextmanager
    def server(self, command: str) -> Iterator[RunningServer]:
        """Runs a server that has no admin yet, and yields the links it prints."""
        log = self.root / "server.log"
        with log.open("w") as output, self.service(command, output) as process:

            def links():
                assert process.poll() is None, log.read_text()
                return re.search(r"Quorum is at (\S+).*link: (\S+)\n", log.read_text(), re.DOTALL)

            url, setup_link = wait_for(links, "the setup link").groups()
            yield RunningServer(url.rstrip("/"), setup_link)
