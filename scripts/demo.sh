#!/usr/bin/env bash
# Installs and compiles what the demo needs, and runs it. With DEMO_EXIT=1 it leaves no server running.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

# The data commands compile without the service, so their report comes first. Nothing is compiled twice.
build() {
    [ -x .build/debug/quorum ] || say "compiling the checks, which takes about seven minutes on two cores"
    QUORUM_DATA_ONLY=1 scripts/build.sh debug || return
    printf '\nA first result after %d min %02d s: the report on %s, a sample with a leak.\n\n' \
        $((SECONDS / 60)) $((SECONDS % 60)) $sample
    .build/debug/DataProgram measure $sample --fail-on none || return
    echo
    [ -x .build/debug/quorum ] || say "compiling the rest of Quorum, which takes about eight minutes more"
    scripts/build.sh debug
}

sample=examples/reviews.csv
scripts/setup.sh demo
# pip mostly waits for downloads, so it runs beside the build.
scripts/install-python.sh demo &
pip=$!
status=0
build || status=$?
wait $pip
[ $status = 0 ] || exit $status
PYTHONPATH=clients/python exec .venv/bin/python scripts/demo
