#!/usr/bin/env bash
# Runs the Python tests of `make test-full` against the wheel in dist/: its optimised program, libraries, pages and
# quorum_data. Arguments go to pytest.
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/common.sh

compgen -G 'dist/quorum_data-*.whl' >/dev/null || fail "there is no wheel in dist/; run make package"
scripts/setup.sh
site=$(mktemp -d)
trap 'rm -rf "$site"' EXIT
.venv/bin/pip install --quiet --disable-pip-version-check --no-index --target "$site" dist/quorum_data-*.whl
# The wheel's command names its own Python, in which the package is installed. The tests start the program directly.
export QUORUM_PYTHON=$PWD/.venv/bin/python PYTHONPATH=$site
QUORUM_WHEEL_SITE=$site QUORUM=$site/quorum_data/_native/bin/quorum \
    scripts/pytest.sh --numprocesses 4 --dist loadfile Tests/Python "$@"
