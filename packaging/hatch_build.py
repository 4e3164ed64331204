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

from bundle import components, inputs, launcher, licenses, manylinux, native, prerequisites, sbom, spdx
from bundle.archive import Archive
from bundle.tools import BuildError


class NativeBuildHook(BuildHookInterface[Any]):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self._staging = tempfile.TemporaryDirectory(prefix="quorum-wheel-")
        staging = Path(self._staging.name)
        native_folder, license_folder, sbom_file = staging / "native", staging / "licenses", staging / sbom.FILE_NAME
        declared_license = self.metadata.core.license_expression
        try:
            prerequisites.check()
            archive = Archive(staging / "apt")
            built = inputs.prepare(os.environ.get("QUORUM_PRODUCTS"), archive)
            bundled = components.find(built, native.assemble(built, archive, native_folder))
            spdx.check_declared(declared_license, [each for component in bundled for each in component.licenses])
            licenses.write(bundled, license_folder)
            sbom.write(bundled, self.metadata.name, self.metadata.version, declared_license, sbom_file)
            command = launcher.build(staging)
            platform = manylinux.platform_tag([command, *native.binaries(native_folder)])
        except BuildError as error:
            sys.exit(f"error: {error}")

        build_data["pure_python"] = False
        build_data["tag"] = f"py3-none-{platform}"
        build_data["shared_scripts"][str(command)] = command.name
        dist_info = f"quorum_data-{self.metadata.version}.dist-info"
        build_data["force_include"] |= {
            str(native_folder): "quorum_data/_native",
            str(license_folder): f"{dist_info}/licenses/third-party",
            str(sbom_file): f"{dist_info}/sboms/{sbom.FILE_NAME}",
        }

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self._staging.cleanup()
