#!/usr/bin/env bash
# Runs the Swift tests that `scripts/build.sh debug --build-tests` has built. `--filter NAME` chooses some.
set -euo pipefail
cd "$(dirname "$0")/.."

# All of them at once would hold more than a thousand files open and keep one another waiting, so the bundle is run
# itself: `swift test` has no option for how many run at a time.
exec .build/debug/QuorumPackageTests.xctest --testing-library swift-testing \
    --experimental-maximum-parallelization-width 16 "$@"
