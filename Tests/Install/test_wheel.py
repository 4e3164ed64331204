"""The wheel's size, platform, libraries and licences."""

import json
import re
import subprocess
import sys
import tarfile
import zipfile

import pytest
from packaging.metadata import Metadata

from support.program import REPOSITORY

MANYLINUX_LIBRARIES = {"libc.so.6", "libgcc_s.so.1", "libm.so.6", "libpthread.so.0", "libz.so.1"}
VALIDATE_SBOM = """
import json, sys
from cyclonedx.model.bom import Bom
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator

text = sys.stdin.read()
error = JsonStrictValidator(SchemaVersion.V1_6).validate_str(text)
assert error is None, error
assert Bom.from_json(json.loads(text)).validate()
"""


@pytest.fixture(scope="module")
def native(wheel):
    return zipfile.Path(wheel, "quorum_data/_native/")


def test_size(wheel, record_property):
    record_property("wheel size", f"{wheel.stat().st_size:,} bytes")
    # PyPI refuses files over 100 MiB by default.
    assert wheel.stat().st_size <= 100 * 2**20


def test_auditwheel_confirms_the_platform(wheel):
    """A wheel that needs a library from outside the manylinux policy gets the tag linux_x86_64 instead."""
    assert wheel.name.endswith("-py3-none-manylinux_2_34_x86_64.whl")
    output = " ".join(subprocess.check_output([sys.executable, "-m", "auditwheel", "show", wheel], text=True).split())
    glibc = re.search(r'is consistent with the following platform tag: "manylinux_2_(\d+)_x86_64"', output)
    assert glibc and int(glibc[1]) <= 34, output


def test_libraries_loaded_on_demand_are_bundled(native):
    """auditwheel cannot see dlopen calls, but their arguments are strings in the program."""
    program = (native / "bin/quorum").read_bytes()
    strings = re.findall(rb"\0(lib\w+\.so\.\d+|libQuorum\w+\.so|libpdfium\.so)(?=\0)", program)
    names = {name.decode() for name in strings}
    assert {"libpq.so.5", "libpdfium.so", "libQuorumArrow.so"} <= names
    assert names - {library.name for library in (native / "lib").iterdir()} <= MANYLINUX_LIBRARIES


def test_passwords_cannot_be_made_cheap(native):
    assert b"QUORUM_TEST_CHEAP_PASSWORDS" not in (native / "bin/quorum").read_bytes()


def test_ffmpeg_is_under_the_lgpl(native):
    libraries = [path for path in (native / "lib").iterdir() if path.name.startswith(("libav", "libsw"))]
    assert len(libraries) == 4
    for library in libraries:
        assert b"license: LGPL version 2.1 or later" in library.read_bytes()


def test_everything_has_a_licence(wheel, native, products):
    licenses = zipfile.Path(wheel, f"quorum_data-{wheel.name.split('-')[1]}.dist-info/licenses/")
    assert "Apache License" in (licenses / "LICENSE").read_text()
    third_party = licenses / "third-party"
    index = (third_party / "README.md").read_text()
    files = dict(re.findall(r"^\| (\S+) \| (?:\d\S*|subset) \| (.+?) \|", index, re.MULTILINE))

    packages = {path.name.lower() for path in (products.resolve().parents[1] / "checkouts").iterdir()}
    assert packages | {"swift-runtime", "silero-vad", "openai-whisper"} <= set(files)
    libraries = {f"lib/{path.name}" for path in (native / "lib").iterdir() if not path.name.startswith("libQuorum")}
    assert libraries <= set(", ".join(files.values()).split(", "))
    for component in files:
        text = "".join(path.read_text(errors="replace") for path in (third_party / component).iterdir())
        assert "copyright" in text.lower(), component
        for name in re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", text):
            assert (third_party / "common-licenses" / name).exists(), component


def test_vendored_code_has_its_notices(wheel):
    folder = zipfile.Path(wheel, f"quorum_data-{wheel.name.split('-')[1]}.dist-info/licenses/third-party/")
    holders = {
        "swift-crypto/BoringSSL": b"The BoringSSL Authors",
        "swift-crypto/XKCP": b"Brian Gladman",
        "swift-nio-ssl/BoringSSL": b"The OpenSSL Project Authors",
        "swift-nio/sha1": b"WIDE Project",
        "swift-nio/uSHET": b"Thomas Nixon",
    }
    for code, holder in holders.items():
        assert holder in (folder / f"{code}-copyright").read_bytes(), code


@pytest.fixture(scope="module")
def dist_info(wheel):
    return zipfile.Path(wheel, f"quorum_data-{wheel.name.split('-')[1]}.dist-info/")


@pytest.fixture(scope="module")
def components(dist_info):
    return {each["name"]: each for each in json.loads((dist_info / "sboms/quorum.cdx.json").read_text())["components"]}


def source_packages(components):
    return {name: each["properties"][0]["value"] for name, each in components.items() if "properties" in each}


def test_the_sbom_is_valid_and_lists_every_bundled_file(dist_info, native, components):
    subprocess.run([REPOSITORY / "Tests/Readers/install.sh", "sbom"], check=True)
    document = (dist_info / "sboms/quorum.cdx.json").read_bytes()
    subprocess.run([REPOSITORY / ".venv/readers/sbom/bin/python", "-c", VALIDATE_SBOM], input=document, check=True)

    listed = {place["location"] for each in components.values() for place in each["evidence"]["occurrences"]}
    files = [*(native / "lib").iterdir(), *(native / "share/quorum/static/fonts").iterdir()]
    files += (native / "share/quorum/static/vendor/fonts").iterdir()
    assert {file.at for file in files if not file.name.startswith("libQuorum") and file.suffix != ".txt"} <= listed
    in_arrow = {part["name"]: part.get("version") for part in components["arrow"]["components"]}
    assert in_arrow["curl"] and in_arrow["openssl"] and "mimalloc" in in_arrow
    assert {"curl", "openssl"} <= {part["name"] for part in components["arrow"]["components"] if "cpe" in part}


def test_the_versions_of_the_swift_packages_are_beside_the_wheel(wheel, components):
    pins = json.loads(next(wheel.parent.glob("quorum_data-*-Package.resolved")).read_text())["pins"]
    bundled = {name: each["version"] for name, each in components.items() if each["purl"].startswith("pkg:swift/")}
    assert {pin["identity"]: pin["state"]["version"] for pin in pins} == bundled


def test_the_licence_expression_has_exactly_the_licences_of_the_components(dist_info, components):
    declared = Metadata.from_email((dist_info / "METADATA").read_text()).license_expression
    parts = [part for each in components.values() for part in [each, *each.get("components", [])]]
    found = {term for part in parts for term in part["licenses"][0]["expression"].split(" AND ")}
    assert set(declared.split(" AND ")) == found >= {"Apache-2.0", "LGPL-2.1-or-later"}


def test_no_bundled_library_is_older_than_the_one_that_apt_offers(native, components):
    for name in source_packages(components).keys() - {"ffmpeg"}:
        offered = re.search(r"Candidate: (\S+)", subprocess.check_output(["apt-cache", "policy", name], text=True))[1]
        subprocess.run(["dpkg", "--compare-versions", components[name]["version"], "ge", offered], check=True)
    # OpenSSL names its version, so this shows that the file is the one that the SBOM describes.
    version = components["libssl3"]["version"].partition("-")[0]
    assert f"OpenSSL {version} ".encode() in (native / "lib/libcrypto.so.3").read_bytes()


def test_the_source_of_every_lgpl_library_is_beside_the_wheel(wheel, components):
    with tarfile.open(next(wheel.parent.glob("quorum_data-*-lgpl-sources.tar"))) as packed:
        names = {name.rpartition("/")[2] for name in packed.getnames()}
        controls = [packed.extractfile(member).read().decode() for member in packed if member.name.endswith(".dsc")]
    packed_sources = {"=".join(re.findall(r"^(?:Source|Version): (\S+)", text, re.M)[:2]) for text in controls}
    sources = source_packages(components)
    wanted = {sources[name] for name, each in components.items() if "GPL" in each["licenses"][0]["expression"]}
    assert packed_sources == wanted >= {sources["ffmpeg"], sources["libsndfile1"], sources["libsoxr0"]}
    listed = {name for text in controls for name in re.findall(r"^ \w{64} \d+ (\S+)", text, re.M)}
    assert {name for name in listed if not name.endswith(".asc")} <= names
    assert "build-ffmpeg.sh" in names
