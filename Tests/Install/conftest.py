"""The wheel in dist/, and bare systems to install it on."""

import os
import shutil
from pathlib import Path

import pytest

from bare_system import BareSystem
from support.program import REPOSITORY

RELEASES = {"debian-12": "bookworm", "debian-13": "trixie"}


@pytest.fixture(scope="session")
def wheel() -> Path:
    wheels = list(REPOSITORY.glob("dist/quorum_data-*.whl"))
    assert len(wheels) == 1, "run `make package`"
    return wheels[0]


@pytest.fixture(scope="session")
def products() -> Path:
    """The release build that the wheel was made from. It uses this system's libraries."""
    return Path(os.environ.get("QUORUM_PRODUCTS", REPOSITORY / ".build/release"))


@pytest.fixture(scope="session", params=RELEASES)
def installation(request, wheel, tmp_path_factory):
    system = BareSystem(RELEASES[request.param], tmp_path_factory.mktemp("system") / "root")
    system.install(wheel)
    yield system
    shutil.rmtree(system.root)


@pytest.fixture
def system(installation) -> BareSystem:
    """Each Debian release with the wheel installed, and an empty /data."""
    installation.clear_data()
    return installation


@pytest.fixture
def debian(tmp_path):
    """Debian 12 without the wheel, entered as root."""
    system = BareSystem(RELEASES["debian-12"], tmp_path / "root")
    system.user = "root"
    yield system
    shutil.rmtree(system.root)


def pytest_terminal_summary(terminalreporter):
    """Prints the measurements that tests recorded."""
    for report in terminalreporter.getreports("passed"):
        for name, value in report.user_properties:
            terminalreporter.write_line(f"{name}: {value}")
