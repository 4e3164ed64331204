"""Assembles `quorum_data/_native`: the program in bin/, its libraries in lib/ and its data in share/quorum/."""

import re
import shutil
from dataclasses import dataclass
from pathlib import Path

from . import icu, manylinux
from .archive import Archive, Package
from .inputs import Inputs
from .tools import BuildError, run

# The program opens these with dlopen, as it does FFmpeg, PDFium and its own libraries, so ldd does not list them.
LOADED_ON_DEMAND = ["libarchive.so.13", "libcld2.so.0", "libexpat.so.1", "libpq.so.5", "libsoxr.so.0"]
# Every manylinux system has these.
SYSTEM_LIBRARY = re.compile(r"(ld-linux.*|lib(c|dl|gcc_s|m|pthread|resolv|rt|stdc\+\+|util|z))\.so\.\d+")


@dataclass(frozen=True)
class Library:
    """A third-party library, and the distribution's package that it comes from, if any."""

    origin: Path
    package: Package | None


def assemble(inputs: Inputs, archive: Archive, folder: Path) -> dict[str, Library]:
    """Fills `folder`, and returns each third-party library by its soname."""
    program, lib, share = folder / "bin/quorum", folder / "lib", folder / "share/quorum"
    for directory in (program.parent, lib, share):
        directory.mkdir(parents=True)

    shutil.copy(inputs.products / "quorum", program)
    _relink(inputs.products, "QuorumHeap", lib)
    _relink(inputs.products, "QuorumArrow", lib, f"-L{inputs.arrow}/lib", "-lparquet", "-larrow", "-lstdc++", "-lm")

    libraries = _third_party_libraries(inputs, archive, binaries(folder))
    for name, library in libraries.items():
        shutil.copyfile(library.origin, lib / name)
        if name.startswith("libicudata."):
            icu.trim(lib / name, icu.UNUSED_IN_LIBRARY)
    icu.trim(program, icu.UNUSED_IN_FOUNDATION)

    run("strip", *binaries(folder))
    manylinux.lower_requirements(binaries(folder), lib)
    _set_search_path(program, "$ORIGIN/../lib")
    for file in lib.iterdir():
        _set_search_path(file, "$ORIGIN")

    run("scripts/bundle-pages.sh", share / "static")
    for data in [*inputs.speech_model.glob("*.onnx"), *inputs.whisper_vocabulary.glob("*.tiktoken")]:
        shutil.copy(data, share)
    return libraries


def binaries(folder: Path) -> list[Path]:
    """The program and the libraries in an assembled folder."""
    return [folder / "bin/quorum", *(folder / "lib").iterdir()]


def _relink(products: Path, product: str, folder: Path, *flags: str) -> None:
    """Links a C or C++ library again, because SwiftPM makes it depend on the shared Swift runtime."""
    objects = products / f"{product}.product/Objects.LinkFileList"
    output = folder / f"lib{product}.so"
    run("gcc", "-shared", "-Wl,--gc-sections,--no-undefined", "-o", output, f"@{objects}", *flags)


def _third_party_libraries(inputs: Inputs, archive: Archive, own_files: list[Path]) -> dict[str, Library]:
    libraries = {name: Path(run("gcc", f"-print-file-name={name}")) for name in LOADED_ON_DEMAND}
    libraries["libpdfium.so"] = inputs.pdfium / "libpdfium.so"
    for name in ("libavcodec", "libavformat", "libavutil", "libswresample"):
        soname = f"{name}.so.{run('pkg-config', '--modversion', name).partition('.')[0]}"
        libraries[soname] = inputs.ffmpeg / "lib" / soname
    libraries |= _dependencies(inputs, [*own_files, *libraries.values()])

    newest = {}
    for name, path in libraries.items():
        is_packaged = not any(path.is_relative_to(folder) for folder in (inputs.ffmpeg, inputs.arrow, inputs.pdfium))
        newest[name] = Library(*archive.newest_copy(path)) if is_packaged else Library(path, None)
    if added := _dependencies(inputs, [library.origin for library in newest.values()]).keys() - newest.keys():
        raise BuildError(f"updated libraries also need {', '.join(sorted(added))}; run sudo apt-get upgrade")
    return newest


def _dependencies(inputs: Inputs, files: list[Path]) -> dict[str, Path]:
    """Returns the libraries that these files load, directly or not, and that a manylinux system may lack."""
    libraries = {}
    listing = run("ldd", *files, environment={"LD_LIBRARY_PATH": f"{inputs.ffmpeg}/lib:{inputs.arrow}/lib"})
    for name, location in re.findall(r"(\S+) => (.+?)(?: \(0x\w+\))?$", listing, re.MULTILINE):
        if name.startswith("libswift"):
            raise BuildError("the program needs the shared Swift runtime; build it with scripts/build.sh release")
        if location == "not found":
            raise BuildError(f"the program needs {name}, which is not installed; run scripts/setup.sh build")
        if not SYSTEM_LIBRARY.fullmatch(name):
            libraries[name] = Path(location)
    return libraries


def _set_search_path(file: Path, path: str) -> None:
    # Unlike RUNPATH, RPATH takes precedence over LD_LIBRARY_PATH, which may lead to another Arrow or FFmpeg.
    run("patchelf", "--force-rpath", "--set-rpath", path, file)
