"""The wheel's software bill of materials, in CycloneDX 1.6."""

import json
import zipfile
from pathlib import Path
from typing import Any

from .components import Component, Part

FILE_NAME = "quorum.cdx.json"
SOURCE_PACKAGE = "quorum:source-package"
# The vendor and product by which the National Vulnerability Database knows the parts whose version can be read.
CPE_PRODUCTS = {
    "abseil": "abseil:common_libraries",
    "bzip2": "bzip:bzip2",
    "curl": "haxx:libcurl",
    "libxml2": "xmlsoft:libxml2",
    "openssl": "openssl:openssl",
    "protobuf": "google:protobuf",
}


def write(components: list[Component], name: str, version: str, license: str, path: Path) -> None:
    root = f"pkg:pypi/{name}@{version}"
    document = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {"component": _entry(Part(name, license, version), root) | {"type": "application", "purl": root}},
        "components": [_component(component) for component in components],
        "dependencies": [{"ref": root, "dependsOn": [component.name for component in components]}],
    }
    path.write_text(json.dumps(document, indent=2) + "\n")


def copyleft_sources(wheel: Path) -> set[tuple[str, str]]:
    """Returns the name and version of each source package whose licence is the LGPL or the GPL."""
    with zipfile.ZipFile(wheel) as archive:
        [member] = [name for name in archive.namelist() if name.endswith(f".dist-info/sboms/{FILE_NAME}")]
        components = json.loads(archive.read(member))["components"]
    copyleft = [component for component in components if "GPL" in component["licenses"][0]["expression"]]
    values = [{each["name"]: each["value"] for each in component["properties"]} for component in copyleft]
    return {(name, version) for name, version in (each[SOURCE_PACKAGE].split("=") for each in values)}


def _component(component: Component) -> dict[str, Any]:
    entry = _entry(Part(component.name, component.license, component.version), component.name)
    entry["purl"] = component.purl
    entry["evidence"] = {"occurrences": [{"location": f"quorum_data/_native/{file}"} for file in component.files]}
    if component.source_package:
        entry["properties"] = [{"name": SOURCE_PACKAGE, "value": "=".join(component.source_package)}]
    else:
        entry["externalReferences"] = [{"type": "website", "url": component.url}]
    if component.parts:
        entry["components"] = [_part(part, component) for part in component.parts]
    return entry


def _part(part: Part, component: Component) -> dict[str, Any]:
    """Parts come from no package registry. A CPE needs a version, or it would match every advisory of the product."""
    entry = _entry(part, f"{component.name}/{part.name}")
    entry["purl"] = f"pkg:generic/{part.name.lower()}" + (f"@{part.version}" if part.version else "")
    if part.version and part.name in CPE_PRODUCTS:
        entry["cpe"] = f"cpe:2.3:a:{CPE_PRODUCTS[part.name]}:{part.version}:*:*:*:*:*:*:*"
    return entry


def _entry(part: Part, reference: str) -> dict[str, Any]:
    entry = {"type": "library", "bom-ref": reference, "name": part.name, "licenses": [{"expression": part.license}]}
    return entry | ({"version": part.version} if part.version else {})
