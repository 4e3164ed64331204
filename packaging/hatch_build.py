"""The build hook that compiles the program and adds it to the wheel, with everything it needs at run time.

Set QUORUM_PRODUCTS to the folder of a finished release build to bundle that instead of compiling.
"""

import os
import sys
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

# Hatchling loads this file by its path, so its folder is not importable yet.
sys.path.insert(0, str(Path(__file__).parent))

from bundle import inputs, licenses, manylinux, native, prerequisites
from bundle.tools import BuildError


class NativeBuildHook(BuildHookInterface[Any]):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self._staging = tempfile.TemporaryDirectory(prefix="quorum-wheel-")
        native_folder, license_folder = Path(self._staging.name, "native"), Path(self._staging.name, "licenses")
        try:
            prerequisites.check()
            built = inputs.prepare(products=os.environ.get("QUORUM_PRODUCTS"))
            libraries = native.assemble(built, native_folder)
            licenses.collect(built, libraries, license_folder)
            platform = manylinux.platform_tag(native.binaries(native_folder))
        except BuildError as error:
            sys.exit(f"error: {error}")

        build_data["pure_python"] = False
        build_data["tag"] = f"py3-none-{platform}"
        build_data["force_include"] |= {
            str(native_folder): "quorum_data/_native",
            str(license_folder): f"quorum_data-{self.metadata.version}.dist-info/licenses/third-party",
        }

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self._staging.cleanup()
