#!/usr/bin/env bash
# Sets up, lints, builds and runs the tests, and prints their CPU seconds and the time of each phase.
#
#   scripts/test.sh --quick    the lint, and the tests that are not marked slow: `make test`
#   scripts/test.sh            the same with the slow tests: `make test-full`
#   scripts/test.sh --slow     after --quick, the Swift tests and the slow Python tests, without building
#   scripts/test.sh AREA...    what `make test-full` has of these folders of Tests/Python and Tests/Swift, without linting
#
# QUORUM_TEST_ALL=1 adds the release's tests and the long samples, as `make test-all` does.
# shellcheck disable=SC2329  # `phase` calls the functions.
set -uo pipefail
cd "$(dirname "$0")/.." || exit
. scripts/common.sh
. scripts/phases.sh
. scripts/postgres.sh

tier=both marks=
case ${1:-} in
    --quick) tier=quick marks="not slow" ;;
    --slow) tier=slow marks=slow ;;
esac
[ "$tier" = both ] || shift

mapfile -t all_areas < <(dirname Tests/Python/*/test_*.py | sort -u | xargs basename --multiple)
areas=("$@")
[ $# != 0 ] || areas=("${all_areas[@]}")
python_tests=()
for area in "${areas[@]}"; do
    [[ " ${all_areas[*]} " = *" $area "* ]] || fail "choose an AREA from: ${all_areas[*]}"
    python_tests+=("Tests/Python/$area")
done

# These areas test the data commands, which build without the service.
case $* in
    consensus | measures | scale) export QUORUM_DATA_ONLY=1 QUORUM=$PWD/.build/debug/DataProgram ;;
esac

lint_and_prepare() {
    scripts/install-python.sh || return
    # The largest modules compile one after another, which leaves a core idle for minutes. At the lowest priority, the
    # lint fills those minutes instead of delaying the build.
    renice --priority 19 --pid "$BASHPID" >/dev/null
    make --no-print-directory lint || return
    # This compiles the modules that the tests import, which each of pytest's workers would otherwise do. An error comes
    # up again when the tests run.
    .venv/bin/python -m pytest --collect-only "${python_tests[@]}" >/dev/null || true
}

# Installing the Python packages and linting use only one core, so they run beside the build.
build() {
    local beside status=0
    if [ $# = 0 ]; then lint_and_prepare; else scripts/install-python.sh; fi >"$logs/lint" 2>&1 &
    beside=$!
    scripts/build.sh debug --build-tests || status=1
    wait "$beside" || status=1
    cat "$logs/lint"
    return "$status"
}

is_past_deadline() { [ -n "${QUORUM_TEST_DEADLINE:-}" ] && [ "$EPOCHSECONDS" -gt "$QUORUM_TEST_DEADLINE" ]; }

# Runs one target at a time, so that each gets its own CPU time.
swift_tests() {
    local area folder target status=0 TIMEFORMAT='%U %S'
    [ "$tier" != quick ] || export QUORUM_TEST_QUICK=1
    for area in "${areas[@]}"; do
        for folder in "Tests/Swift/$area"/*Tests; do
            [ -d "$folder" ] || continue
            target=${folder##*/}
            if is_past_deadline; then
                echo "not reached before the deadline: $target"
                continue
            fi
            { time NO_COLOR=1 SWIFT_BACKTRACE=enable=yes,color=no scripts/swift-test.sh --filter "^$target\\." \
                >"$logs/swift" 2>&1 </dev/null; } 2>"$logs/time" || status=1
            tail -n 1 "$logs/time" | tr , . |
                awk -v name="$area\t$target" '{ print name "\tswift\t" $1 + $2 }' >>"$QUORUM_CPU_LOG"
            # Each test also logs its start and its success.
            grep -aE -A 3 '^(✘|error:|[^ ]+: error:)' "$logs/swift" | grep -avE '^(◇|✔|--)' | head -n 100
            sed -n '/^\*\*\* Program crashed/,/^Registers/p' "$logs/swift" | head -n 60
            grep -a '^✔ Test run with' "$logs/swift" | sed "s/\$/ ($target)/"
        done
    done
    return "$status"
}

logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT
trap 'exit 130' INT TERM

if [ "$tier" != slow ]; then
    phase "system packages" scripts/setup.sh system || finish_phases
    if [ $# = 0 ]; then phase "build and lint" build; else phase build build "$@"; fi || finish_phases
fi
start_postgres
trap 'stop_postgres; rm -rf "$logs"' EXIT
export QUORUM_CPU_LOG=$PWD/.build/cpu-seconds.tsv
: >"$QUORUM_CPU_LOG"
# Side by side, each suite fills the time that the other spends waiting.
phase_beside "Swift tests" swift_tests
# Files of tests share a server, so each stays in one process. Tests often wait, so four processes fill two cores.
phase "Python tests" .venv/bin/python -m pytest -q --numprocesses 4 --dist loadfile --durations=10 -m "$marks" \
    "${python_tests[@]}"
finish_beside
printf 'shared\tPostgreSQL\tpostgres\t%s\n' "$(postgres_cpu_seconds)" >>"$QUORUM_CPU_LOG"
.venv/bin/python scripts/cpu_report.py "$QUORUM_CPU_LOG"
finish_phases
