"""The wheel's build takes a library's newest version from an archive, here one in a folder."""

import importlib
import subprocess
from pathlib import Path

import pytest

from support.program import REPOSITORY

EXPAT = Path(subprocess.check_output(["gcc", "-print-file-name=libexpat.so.1"], text=True).strip())


@pytest.fixture
def bundle(monkeypatch):
    monkeypatch.syspath_prepend(REPOSITORY / "packaging")
    return importlib.import_module("bundle.archive")


def archive_with_expat(bundle, folder, suite, version):
    architecture = subprocess.check_output(["dpkg", "--print-architecture"], text=True).strip()
    package, mirror = folder / "package", folder / "mirror"
    index = mirror / f"dists/{suite}/main/binary-{architecture}/Packages"
    source_index = mirror / f"dists/{suite}/main/source/Sources"
    for directory in (package / "DEBIAN", package / "lib", index.parent, source_index.parent):
        directory.mkdir(parents=True)
    source_index.touch()
    (package / "lib" / EXPAT.name).write_text(version)
    (package / "DEBIAN/control").write_text(
        f"Package: libexpat1\nSource: expat\nVersion: {version}\nArchitecture: {architecture}\n"
        "Maintainer: nobody\nDescription: a stand-in\n")
    subprocess.run(["dpkg-deb", "--build", package, mirror / "expat.deb"], check=True, capture_output=True)
    index.write_bytes(subprocess.run(["dpkg-scanpackages", "."], cwd=mirror, check=True, capture_output=True).stdout)
    (folder / "sources.list").write_text(f"deb [trusted=yes] copy:{mirror} {suite} main\n")
    return bundle.Archive(folder / "apt", sources=folder)


def test_a_pending_update_replaces_the_installed_library(bundle, tmp_path):
    copy, package = archive_with_expat(bundle, tmp_path, "stable-security", "99.0-1").newest_copy(EXPAT)
    assert (copy.read_text(), package.source, package.source_version) == ("99.0-1", "expat", "99.0-1")


@pytest.mark.slow
def test_an_older_version_does_not(bundle, tmp_path):
    assert archive_with_expat(bundle, tmp_path, "stable-security", "0.1-1").newest_copy(EXPAT)[0] == EXPAT


def test_the_build_stops_without_the_security_updates(bundle, tmp_path):
    with pytest.raises(bundle.BuildError, match="index of security updates"):
        archive_with_expat(bundle, tmp_path, "stable", "99.0-1")
