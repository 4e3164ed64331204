"""Downloads and compiles the parts of the wheel. Nothing here needs root."""

import json
import os
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .archive import Archive
from .tools import REPOSITORY, BuildError, run

CACHE = REPOSITORY / ".build/package"


@dataclass(frozen=True)
class Inputs:
    """The folders that the wheel is assembled from."""

    products: Path
    ffmpeg: Path
    arrow: Path
    arrow_version: str
    lexbor: Path
    lexbor_version: str
    pdfium: Path
    speech_model: Path
    whisper_vocabulary: Path


def prepare(products: str | None, archive: Archive) -> Inputs:
    """Prepares every input. If `products` names the folder of a release build, the program is not compiled again."""
    if products and not Path(products, "quorum").is_file():
        raise BuildError(f"QUORUM_PRODUCTS is {products}, which has no program; run scripts/build.sh release")
    ffmpeg, pdfium, speech_model = CACHE / "ffmpeg", CACHE / "pdfium", CACHE / "silero"
    environment = _library_environment()
    run("scripts/install-pdfium.sh", pdfium, capture=False)
    run("scripts/install-silero.sh", speech_model, capture=False)
    run("scripts/install-whisper-vocabulary.sh", CACHE / "whisper", capture=False)
    with tempfile.TemporaryDirectory() as folder:
        source = archive.download_source("ffmpeg", archive.newest("libavcodec-dev").source_version, Path(folder, "src"))
        run("packaging/build-ffmpeg.sh", source, ffmpeg, capture=False)
    if not products:
        run("scripts/build.sh", "release", environment=environment, capture=False)
    return Inputs(
        products=Path(products or REPOSITORY / ".build/release").resolve(),
        ffmpeg=ffmpeg,
        arrow=Path(run("pkg-config", "--variable=prefix", "parquet", environment=environment)),
        arrow_version=run("pkg-config", "--modversion", "parquet", environment=environment),
        lexbor=Path(run("pkg-config", "--variable=prefix", "lexbor", environment=environment)),
        lexbor_version=run("pkg-config", "--modversion", "lexbor", environment=environment),
        pdfium=pdfium,
        speech_model=speech_model,
        whisper_vocabulary=CACHE / "whisper",
    )


def swift_packages(products: Path) -> list[dict[str, Any]]:
    """Returns SwiftPM's record of each package that a build used."""
    state = json.loads((products.parents[1] / "workspace-state.json").read_text())
    return list(state["object"]["dependencies"])


def _library_environment() -> dict[str, str]:
    """Returns the variables with which pkg-config finds Arrow and Lexbor, fetching what scripts/setup.sh did not."""
    missing = [name for name in ("arrow", "lexbor") if not Path(f"/usr/local/lib/quorum-{name}").is_dir()]
    for name in missing:
        run(f"scripts/install-{name}.sh", CACHE / name, capture=False)
    return {"PKG_CONFIG_PATH": os.pathsep.join(str(CACHE / name) for name in missing)} if missing else {}
