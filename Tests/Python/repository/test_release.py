"""What a release publishes besides the program: the wheel's description, its SBOM and its package versions."""

import importlib
import json
import re
import subprocess
import sys

import pytest
from hatchling.metadata.core import ProjectMetadata
from hatchling.plugin.manager import PluginManager

from support.program import REPOSITORY

URL = "https://example.org/team/quorum"


def metadata():
    return ProjectMetadata(str(REPOSITORY), PluginManager())


def links(markdown):
    return re.findall(r"\]\(([^)]+)\)", markdown)


def test_the_description_links_to_the_files_of_the_tag(monkeypatch):
    monkeypatch.setenv("QUORUM_REPOSITORY_URL", URL)
    project = metadata()
    assert project.core.urls["Source"] == URL
    restored = re.sub(rf"{URL}/(blob|tree|raw)/{project.version}/", "", project.core.readme)
    assert restored == (REPOSITORY / "README.md").read_text()
    assert all(link.startswith("https://") for link in links(project.core.readme))
    assert all("/raw/" in link for link in links(project.core.readme) if link.endswith(".png"))


def test_without_an_address_the_description_has_no_dead_links(monkeypatch):
    monkeypatch.delenv("QUORUM_REPOSITORY_URL", raising=False)
    core = metadata().core
    assert core.urls == {} and core.readme.startswith("# Quorum")
    assert all(link.startswith("https://") for link in links(core.readme))


@pytest.mark.parametrize("version, identifiers", [
    ("3.6.5", {"purl": "pkg:generic/openssl@3.6.5", "cpe": "cpe:2.3:a:openssl:openssl:3.6.5:*:*:*:*:*:*:*"}),
    ("", {"purl": "pkg:generic/openssl"}),
])
def test_scanners_can_look_up_the_parts_of_a_component(monkeypatch, tmp_path, version, identifiers):
    monkeypatch.syspath_prepend(REPOSITORY / "packaging")
    sbom = importlib.import_module("bundle.sbom")
    parts = [sbom.Part("openssl", "Apache-2.0", version)]
    arrow = sbom.Component("arrow", "1", "Apache-2.0", "pkg:pypi/pyarrow@1", [], {}, parts=parts)
    sbom.write([arrow], "quorum-data", "1", "Apache-2.0", tmp_path / "sbom.json")
    [part] = json.loads((tmp_path / "sbom.json").read_text())["components"][0]["components"]
    assert {key: part[key] for key in part.keys() & {"purl", "cpe"}} == identifiers


def test_the_package_versions_of_the_build_are_written_beside_the_wheel(tmp_path):
    reference = {"identity": "log", "kind": "remoteSourceControl", "location": "https://example.org/log.git"}
    state = {"revision": "0" * 40, "version": "1.2.3"}
    package = {"packageRef": reference | {"name": "Log"}, "state": {"checkoutState": state}}
    (tmp_path / "workspace-state.json").write_text(json.dumps({"object": {"dependencies": [package]}}))
    (tmp_path / "release").symlink_to("linux/release")
    script = REPOSITORY / "packaging/pin_packages.py"
    wheel = tmp_path / "quorum_data-1.0-py3-none-any.whl"
    subprocess.run([sys.executable, "-B", script, wheel, tmp_path / "release"], check=True)
    resolved = json.loads((tmp_path / "quorum_data-1.0-Package.resolved").read_text())
    assert resolved == {"pins": [reference | {"state": state}], "version": 2}
