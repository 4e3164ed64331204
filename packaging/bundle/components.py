"""Everything in the wheel that others wrote, with its version, origin and licence."""

import json
import platform
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote

from . import debian, spdx
from .archive import Package
from .inputs import Inputs, swift_packages
from .native import Library
from .prerequisites import swift_version
from .tools import REPOSITORY, BuildError, run

PROGRAM = ["bin/quorum"]
LICENSE_NAME = re.compile(r"(LICEN[CS]E|NOTICES?|COPYING)(\.(md|txt))?")
COMMENT = re.compile(r"/\*.*?\*/|(?:^//[^\n]*\n)+", re.DOTALL | re.MULTILINE)
# Code that Swift packages include: its licence, and the sources whose comments state its terms if no file does.
VENDORED_SOURCES: dict[str, dict[str, tuple[str, str | None]]] = {
    "grdb.swift": {"Rails": ("MIT", "GRDB/Utils/Inflections+English.swift")},
    "swift-certificates": {"musl": ("MIT", "Sources/X509/X509BaseTypes/TimeCalculations.swift")},
    "swift-crypto": {
        "BoringSSL": ("Apache-2.0", "Sources/CCryptoBoringSSL/**/*"),
        "XKCP": ("CC0-1.0 AND BSD-2-Clause", "Sources/CXKCP/**/*"),
    },
    "swift-nio": {"sha1": ("BSD-3-Clause", "Sources/CNIOSHA1/*.c"), "llhttp": ("MIT", None), "uSHET": ("MIT", None)},
    "swift-nio-extras": {"zlib": ("Zlib", "Sources/CNIOExtrasZlib/include/*zlib.h")},
    "swift-nio-http2": {"nghttp2": ("MIT", "Sources/NIOHPACK/HuffmanTables.swift")},
    "swift-nio-ssl": {"BoringSSL": ("Apache-2.0", "Sources/CNIOBoringSSL/**/*")},
    "yams": {"LibYAML": ("MIT", None)},
}
# What pyarrow links into its libraries: the licence, and a string that shows it, with the version if it has one.
IN_ARROW = {
    "abseil": ("Apache-2.0", rb"buildtrees/abseil/src/([\d.]+)"),
    "azure-sdk-for-cpp": ("MIT", rb"azsdk-cpp-()"),
    "brotli": ("MIT", rb"BrotliDecoder()"),
    "bzip2": ("bzip2-1.0.6", rb"(\d\.\d\.\d), \d+-\w+-20\d\d"),
    "crc32c": ("BSD-3-Clause", rb"crc32c()"),
    "curl": ("curl", rb"libcurl/([\d.]+)"),
    "google-cloud-cpp": ("Apache-2.0", rb"buildtrees/google-cloud-cpp/src/v([\d.]+)"),
    "jemalloc": ("BSD-2-Clause", rb"<jemalloc>()"),
    "libxml2": ("MIT", rb"buildtrees/libxml2/src/v([\d.]+)"),
    "lz4": ("BSD-2-Clause", rb"LZ4F_()"),
    "mimalloc": ("MIT", rb"mimalloc()"),
    "nlohmann-json": ("MIT", rb"nlohmann()"),
    "openssl": ("Apache-2.0", rb"OpenSSL (\d+\.\d+\.\d+) \d+ "),
    "opentelemetry-cpp": ("Apache-2.0", rb"buildtrees/opentelemetry-cpp/src/v([\d.]+)"),
    "orc": ("Apache-2.0", rb"N3orc()"),
    "protobuf": ("BSD-3-Clause", rb"buildtrees/protobuf/src/v([\d.]+)"),
    "simdjson": ("Apache-2.0", rb"simdjson()"),
    "snappy": ("BSD-3-Clause", rb"N6snappy()"),
    "thrift": ("Apache-2.0", rb"N6apache6thrift()"),
    "zstd": ("BSD-3-Clause", rb"ZSTD_()"),
}


@dataclass(frozen=True)
class Part:
    """A project that is compiled into a component."""

    name: str
    license: str
    version: str = ""


@dataclass(frozen=True)
class Component:
    name: str
    version: str
    license: str
    # Its package URL, by which scanners look up vulnerabilities.
    purl: str
    # The files in `_native` that contain it.
    files: list[str]
    # Its licence files, by the name they get in the wheel.
    texts: dict[str, Path]
    # Where its source is, unless that is a source package of the distribution.
    url: str = ""
    source_package: tuple[str, str] | None = None
    parts: list[Part] = field(default_factory=list)
    # Notices taken from its source code, by the name they get in the wheel.
    notices: dict[str, str] = field(default_factory=dict)

    @property
    def licenses(self) -> list[str]:
        return [self.license, *(part.license for part in self.parts)]


def find(inputs: Inputs, libraries: dict[str, Library]) -> list[Component]:
    found = [
        *_libraries(inputs, libraries), *_swift_packages(inputs), _swift_runtime(), _speech_model(inputs), *_fonts(),
        _vendored("libjs-katex", "node-katex", ["katex.*", "fonts/*"]),
        _vendored("node-prismjs", "node-prismjs", ["prism/*"]),
        _lexbor(inputs), _whisper_vocabulary(inputs),
    ]
    return sorted(found, key=lambda component: component.name)


def _libraries(inputs: Inputs, libraries: dict[str, Library]) -> Iterator[Component]:
    def files_in(folder: Path) -> list[str]:
        return [f"lib/{name}" for name, library in sorted(libraries.items()) if library.origin.is_relative_to(folder)]

    version = (inputs.ffmpeg / "version").read_text().strip()
    texts = {path.name: path for path in (inputs.ffmpeg / "licenses").iterdir()}
    yield _packaged(Package("ffmpeg", version, "ffmpeg", version), files_in(inputs.ffmpeg), texts)
    yield _arrow(inputs, files_in(inputs.arrow))
    yield _pdfium(inputs, files_in(inputs.pdfium))

    packages = defaultdict(list)
    for name, library in sorted(libraries.items()):
        if library.package:
            packages[library.package].append(f"lib/{name}")
    for package, files in packages.items():
        texts = {"copyright": debian.copyright_file(package.name)} | (_icu_texts() if package.source == "icu" else {})
        yield _packaged(package, files, texts)


def _packaged(package: Package, files: list[str], texts: dict[str, Path]) -> Component:
    system = platform.freedesktop_os_release()
    # Scanners find a Debian advisory by `distro` and by the source package in `upstream`.
    qualifiers = f"distro={system['ID']}-{system.get('VERSION_ID', 'sid')}&upstream={package.source}"
    purl = f"pkg:deb/{system['ID']}/{package.name}@{quote(package.version)}?{qualifiers}"
    return Component(
        package.name, package.version, spdx.of_source_package(package.source), purl, files, texts,
        source_package=(package.source, package.source_version),
    )


def _arrow(inputs: Inputs, files: list[str]) -> Component:
    content = b"".join((inputs.arrow / file).read_bytes() for file in files)
    parts = [
        Part(name, license, match[1].decode())
        for name, (license, pattern) in IN_ARROW.items()
        if (match := re.search(pattern, content))
    ]
    # Arrow's own licence file omits these.
    texts = _find_texts(inputs.arrow) | {"other-notices.txt": REPOSITORY / "packaging/arrow-notices.txt"}
    for name, package in {"bzip2": "libbz2-1.0", "curl": "libcurl4", "libxml2": "libxml2"}.items():
        texts[f"{name}-copyright"] = debian.copyright_file(package)
    version = inputs.arrow_version
    return Component(
        "arrow", version, "Apache-2.0", f"pkg:pypi/pyarrow@{version}", files, texts,
        url="https://github.com/apache/arrow", parts=parts,
    )


def _pdfium(inputs: Inputs, files: list[str]) -> Component:
    """PDFium and the libraries compiled into it. The folders left out are for builds that Quorum does not use."""
    folder = inputs.pdfium / "licenses"
    patterns = ("*.*", "SHARED/*", "all_except_musl/*", "pbin_and_sbuild/*")
    texts = {path.name: path for pattern in patterns for path in folder.glob(pattern)}
    version = "{major}.{minor}.{build}.{patch}".format_map(json.loads((inputs.pdfium / "version.json").read_text()))
    purl = f"pkg:pypi/pypdfium2@{(inputs.pdfium / 'version').read_text().strip()}"
    return Component("pdfium", version, spdx.PDFIUM, purl, files, texts, url="https://pdfium.googlesource.com/pdfium")


def _lexbor(inputs: Inputs) -> Component:
    """It is linked into the program. Its conversion of numbers comes from NGINX's njs."""
    version = inputs.lexbor_version
    return Component(
        "lexbor", version, "Apache-2.0", f"pkg:github/lexbor/lexbor@v{version}", PROGRAM, _find_texts(inputs.lexbor),
        url="https://github.com/lexbor/lexbor", parts=[Part("njs", "BSD-2-Clause")],
        notices={"njs-copyright": _source_notices(inputs.lexbor, "include/lexbor/core/dtoa.h")},
    )


def _swift_packages(inputs: Inputs) -> Iterator[Component]:
    build_folder = inputs.products.parents[1]
    for package in swift_packages(inputs.products):
        name, url = package["packageRef"]["identity"], package["packageRef"]["location"]
        version = package["state"]["checkoutState"]["version"]
        checkout = build_folder / "checkouts" / package["subpath"]
        texts = _find_texts(checkout)
        if name == "yams":
            # Yams includes LibYAML's code but not its licence.
            texts["LibYAML-copyright"] = debian.copyright_file("libyaml-0-2")
        if name == "swift-nio":
            # Its copy of uSHET's cpp_magic.h only names the licence.
            texts["uSHET-copyright"] = REPOSITORY / "packaging/uSHET-copyright"
        vendored = VENDORED_SOURCES.get(name, {})
        yield Component(
            name, version, spdx.of_swift_package(checkout),
            f"pkg:swift/{url.removeprefix('https://').removesuffix('.git')}@{version}", PROGRAM, texts, url=url,
            parts=[Part(code, license) for code, (license, _) in vendored.items()],
            notices={
                f"{code}-copyright": _source_notices(checkout, pattern)
                for code, (_, pattern) in vendored.items()
                if pattern
            },
        )


def _swift_runtime() -> Component:
    """The standard library, Dispatch and Foundation, which includes a copy of ICU."""
    resources = Path(json.loads(run("swift", "-print-target-info"))["paths"]["runtimeResourcePath"])
    texts = {"LICENSE.txt": resources.parents[1] / "share/swift/LICENSE.txt"} | _icu_texts()
    version = swift_version()
    return Component(
        "swift-runtime", version, spdx.SWIFT, f"pkg:github/swiftlang/swift@swift-{version}-RELEASE", PROGRAM, texts,
        url="https://github.com/swiftlang", parts=[Part("icu", "Unicode-3.0")],
    )


def _speech_model(inputs: Inputs) -> Component:
    [version] = re.findall(r"^silero-vad==(\S+)", (REPOSITORY / "Tests/requirements.txt").read_text(), re.MULTILINE)
    files = [f"share/quorum/{path.name}" for path in inputs.speech_model.glob("*.onnx")]
    texts = {"LICENSE": inputs.speech_model / "silero_vad_LICENSE.txt"}
    return Component(
        "silero-vad", version, "MIT", f"pkg:pypi/silero-vad@{version}", files, texts,
        url="https://github.com/snakers4/silero-vad",
    )


def _whisper_vocabulary(inputs: Inputs) -> Component:
    script = (REPOSITORY / "scripts/install-whisper-vocabulary.sh").read_text()
    [version] = re.findall(r"^version=(\S+)", script, re.MULTILINE)
    files = [f"share/quorum/{path.name}" for path in inputs.whisper_vocabulary.glob("*.tiktoken")]
    texts = {"LICENSE": inputs.whisper_vocabulary / "whisper_LICENSE.txt"}
    return Component(
        "openai-whisper", version, "MIT", f"pkg:pypi/openai-whisper@{version}", files, texts,
        url="https://github.com/openai/whisper",
    )


def _vendored(name: str, source: str, patterns: list[str]) -> Component:
    """A Debian package to which these files of static/vendor link."""
    version = debian.installed_version(name)
    package = Package(name, version, source, version)
    texts = {"copyright": debian.copyright_file(package.name)}
    static = REPOSITORY / "static"
    vendored = sorted(path.relative_to(static) for pattern in patterns for path in (static / "vendor").glob(pattern))
    return _packaged(package, [f"share/quorum/static/{path}" for path in vendored], texts)


def _fonts() -> Iterator[Component]:
    """Subsets that are kept in the repository, so they follow no later version."""
    folder = REPOSITORY / "static/fonts"
    texts = {path.name: path for path in folder.glob("*.txt")}
    for name, prefix, license, url in [
        ("charis-sil", "text", "OFL-1.1", "https://software.sil.org/charis/"),
        ("clear-sans", "ui", "Apache-2.0", "https://github.com/intel/clear-sans"),
    ]:
        files = [f"share/quorum/static/fonts/{path.name}" for path in sorted(folder.glob(f"{prefix}-*"))]
        yield Component(name, "subset", license, f"pkg:generic/{name}", files, texts, url=url)


def _source_notices(project: Path, pattern: str) -> str:
    """Returns the distinct copyright comments in the files that match a pattern."""
    sources = (path.read_text("utf-8", errors="replace") for path in sorted(project.glob(pattern)) if path.is_file())
    notices = [text.strip() for source in sources for text in COMMENT.findall(source) if "copyright" in text.lower()]
    if not notices:
        raise BuildError(f"found no copyright notice in {project / pattern}; update VENDORED_SOURCES in {__file__}")
    return "\n\n".join(dict.fromkeys(notices)) + "\n"


def _icu_texts() -> dict[str, Path]:
    return {"ICU-LICENSE": Path("/usr/share/icu", run("pkg-config", "--modversion", "icu-uc"), "LICENSE")}


def _find_texts(project: Path) -> dict[str, Path]:
    """Finds the licences of a project and of the code it vendors."""
    paths = (path for path in [*project.iterdir(), *project.glob("Sources/**/*")] if LICENSE_NAME.fullmatch(path.name))
    return {"-".join(path.relative_to(project).parts): path for path in paths}
