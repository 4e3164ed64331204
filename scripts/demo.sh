#!/usr/bin/env bash
# Installs and compiles what the demo needs, and runs it. With DEMO_EXIT=1 it leaves no server running.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

scripts/setup.sh demo
# pip mostly waits for downloads, so it runs beside the build.
scripts/install-python.sh demo &
pip=$!
[ -x .build/debug/quorum ] || say "compiling Quorum, which takes about twenty minutes on two slow cores"
status=0
scripts/build.sh debug || status=$?
wait $pip
[ $status = 0 ] || exit $status
PYTHONPATH=clients/python exec .venv/bin/python scripts/demo
