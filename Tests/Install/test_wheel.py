"""The wheel's size, platform, libraries and licences."""

import re
import subprocess
import sys
import zipfile

import pytest

MANYLINUX_LIBRARIES = {"libc.so.6", "libgcc_s.so.1", "libm.so.6", "libpthread.so.0", "libz.so.1"}


@pytest.fixture(scope="module")
def native(wheel):
    return zipfile.Path(wheel, "quorum_data/_native/")


def test_size(wheel, record_property):
    record_property("wheel size", f"{wheel.stat().st_size:,} bytes")
    # PyPI refuses files over 100 MB by default.
    assert wheel.stat().st_size <= 92_000_000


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
    files = dict(re.findall(r"^\| (\S+) \| \d\S* \| (.+?) \|", (third_party / "README.md").read_text(), re.MULTILINE))

    packages = {path.name.lower() for path in (products.resolve().parents[1] / "checkouts").iterdir()}
    assert packages | {"swift-runtime", "silero-vad"} <= set(files)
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
