"""The wheel on the oldest system that its tag promises."""

import json
import shutil
import urllib.request

import pytest

from bare_system import OLD_GLIBC, BareSystem
from samples import encode_speech, reviews
from support.program import REPOSITORY

pytestmark = pytest.mark.skipif(not shutil.which("micromamba"), reason="needs micromamba to get glibc 2.34")


@pytest.fixture(scope="module")
def installation(wheel, tmp_path_factory):
    system = BareSystem(OLD_GLIBC, tmp_path_factory.mktemp("system") / "root")
    system.install(wheel)
    yield system
    shutil.rmtree(system.root)


def test_the_system_is_old(system):
    assert system.run("python3 -c 'import os; print(os.confstr(\"CS_GNU_LIBC_VERSION\"))'") == "glibc 2.34\n"
    assert b"GLIBCXX_3.4.30" not in (system.root / "lib64/libstdc++.so.6").read_bytes()


def test_every_symbol_of_every_library_is_found(system):
    """Lazy binding would hide a missing function until its first call."""
    [native] = system.root.glob("var/tmp/my env/lib/python3.10/site-packages/quorum_data/_native")
    for file in [native / "bin/quorum", *(native / "lib").iterdir()]:
        trace = "LD_TRACE_LOADED_OBJECTS=1 LD_WARN=1 LD_BIND_NOW=1 /lib64/ld-linux-x86-64.so.2"
        output = system.run(f"{trace} '/{file.relative_to(system.root)}' 2>&1")
        assert "libc.so.6 => /lib64/" in output or "statically linked" in output, output
        assert "not found" not in output and "undefined symbol" not in output, output


def test_measuring_parquet(system):
    reviews().to_parquet(system.data / "a.parquet")
    report = json.loads(system.run("quorum measure a.parquet --memory 1GB --fail-on none --json -"))
    assert sum(split["rows"] for split in report["inputs"]) == len(reviews())


def test_measuring_a_workbook(system):
    """Expat seeds its hash tables with arc4random_buf."""
    shutil.copy(REPOSITORY / "Tests/Swift/measures/TableIOTests/Fixtures/people.xlsx", system.data / "a.xlsx")
    assert json.loads(system.run("quorum measure a.xlsx --fail-on none --json -"))["inputs"][0]["rows"] > 0


def test_cutting_an_mp3(system):
    encode_speech(system.data / "a.mp3")
    system.run("quorum chunk a.mp3 --out chunks")
    assert list(system.data.glob("chunks/**/*.flac"))


def test_serving_the_pages_and_cutting_an_upload(system):
    encode_speech(system.data / "a.mp3")
    with system.server("quorum serve --port 0") as server:
        with urllib.request.urlopen(server.url + "/login") as response:
            assert b"<form" in response.read()
        lead = server.create_admin()
        project = lead.create_project({"name": "Calls", "kind": "transcription", "policy": "1/1"})["id"]
        lead.upload(project, system.data / "a.mp3")
        lead.wait_for_chunks(project)
        assert list(lead.tasks(project))
