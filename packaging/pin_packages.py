"""Writes the versions of the Swift packages in a wheel beside it: pin_packages.py WHEEL PRODUCTS

Package.swift allows ranges of versions. To build with the same ones again, copy the file to Package.resolved.
"""

import json
import sys
from pathlib import Path

from bundle.inputs import swift_packages


def pin(wheel: Path, products: Path) -> Path:
    """Reads the build's own record, because the clone's Package.resolved may be missing or belong to another build."""
    pins = [
        {key: package["packageRef"][key] for key in ("identity", "kind", "location")}
        | {"state": package["state"]["checkoutState"]}
        for package in swift_packages(products.resolve())
    ]
    pins.sort(key=lambda each: each["identity"])
    target = wheel.with_name("-".join([*wheel.name.split("-")[:2], "Package.resolved"]))
    target.write_text(json.dumps({"pins": pins, "version": 2}, indent=2) + "\n")
    return target


if __name__ == "__main__":
    print(f"Wrote {pin(Path(sys.argv[1]), Path(sys.argv[2]))}")
