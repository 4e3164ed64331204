#!/usr/bin/env bash
# Everything that can be tested, in parts that can be run one at a time. A part that fails does not stop the others.
#
#   scripts/test-all.sh            every part, in the order of the table
#   scripts/test-all.sh PART...    these parts
set -uo pipefail
cd "$(dirname "$0")/.." || exit
. scripts/common.sh
. scripts/phases.sh

histories=Tests/Python/server/test_random_histories.py
# Each line is a part and its command. `build` and `package` compile what the parts after them need.
table=$(cat <<END
build               make lint && scripts/build.sh debug --build-tests
data                QUORUM_TEST_ALL=1 scripts/test.sh chunker consensus measures scale python repository
formats             QUORUM_TEST_ALL=1 scripts/test.sh imports exports forms models
service             QUORUM_TEST_ALL=1 PYTEST_ADDOPTS=--ignore=$histories scripts/test.sh server store operations
pages               QUORUM_TEST_ALL=1 scripts/test.sh pages
histories-sqlite    QUORUM_TEST_ALL=1 scripts/pytest.sh $histories -k 'not postgres'
histories-postgres  QUORUM_TEST_ALL=1 scripts/pytest.sh $histories -k postgres
interleaving        QUORUM_TEST_ALL=1 QUORUM_INTERLEAVED_SEEDS=1000 scripts/pytest.sh -n 4 Tests/Python/server/test_operations.py -k sqlite
races-steps         make test-races SLOWED=test
races-requests      make test-races SLOWED=requests
readers             make test-readers
spark               make test-spark SPARK=spark
spark-3             make test-spark SPARK=spark3
demo                make demo DEMO_EXIT=1
package             make package
wheel               Tests/Install/python-suite.sh
install             Tests/Install/run.sh --ignore Tests/Install/test_swift_package.py -m 'not slow'
install-from-git    Tests/Install/run.sh -m slow
swift-package       Tests/Install/run.sh -k test_swift_package
END
)

parts=()
declare -A commands
while read -r part command; do
    parts+=("$part")
    commands[$part]=$command
done <<<"$table"
for part in "$@"; do
    [ -n "${commands[$part]:-}" ] || fail "choose a PART from: ${parts[*]}"
done

[ $# != 0 ] || set -- "${parts[@]}"
export MAKEFLAGS=--no-print-directory
for part in "$@"; do
    phase "$part" bash -c "${commands[$part]}"
done
finish_phases
