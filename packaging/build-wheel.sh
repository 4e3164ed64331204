#!/usr/bin/env bash
# Builds the wheel into dist/, with the source of its LGPL libraries and the versions of its Swift packages, replacing
# earlier ones. Run `scripts/setup.sh build` first.
set -euo pipefail
cd "$(dirname "$0")/.."

tools=.build/package/venv
if [ ! -x $tools/bin/pyproject-build ]; then
    /usr/bin/python3 -m venv $tools
    $tools/bin/pip install --quiet --disable-pip-version-check build
fi
rm -f dist/quorum_data-*
$tools/bin/python -m build --wheel --outdir dist
$tools/bin/python -B packaging/pin_packages.py dist/quorum_data-*.whl "${QUORUM_PRODUCTS:-.build/release}"
$tools/bin/python -B packaging/pack_sources.py dist/quorum_data-*.whl
