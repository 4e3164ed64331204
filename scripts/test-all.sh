#!/usr/bin/env bash
# Everything that can be tested, one suite after another. A suite that fails does not stop the others.
set -uo pipefail
cd "$(dirname "$0")/.." || exit
. scripts/phases.sh

phase "make test, with long samples" env QUORUM_TEST_ALL=1 scripts/test.sh
for target in test-readers test-spark test-races test-install; do
    phase "make $target" make --no-print-directory $target
done
phase "make demo" env DEMO_EXIT=1 scripts/demo.sh
finish_phases
