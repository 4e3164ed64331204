#!/usr/bin/env bash
# Sets up, lints, builds and runs the tests, and prints their CPU seconds and the time of each phase.
#
#   scripts/test.sh --core     the lint, most Swift tests and the Python tests of Tests/core.txt: `make test`
#   scripts/test.sh            the same with all Python tests that are not slow: `make test-full`
#   scripts/test.sh --rest     after --core, only what that has left out; see Tests/Python/support/tiers.py
#   scripts/test.sh AREA...    these areas of Tests/areas.txt, on both databases and without linting
#
# QUORUM_TEST_ALL=1 adds the slow tests and the long samples, as `make test-all` does.
# shellcheck disable=SC2329  # `phase` calls the functions.
set -uo pipefail
cd "$(dirname "$0")/.." || exit
. scripts/common.sh
. scripts/phases.sh
. scripts/postgres.sh

case ${1:-} in
    --core | --rest)
        export QUORUM_TEST_TIER=${1#--}
        shift
        ;;
esac
tier=${QUORUM_TEST_TIER:-}

mapfile -t all_areas < <(awk '/^[a-z]/ { print $1 }' Tests/areas.txt)
areas=("$@")
if [ $# = 0 ]; then
    areas=("${all_areas[@]}")
    export QUORUM_TEST_ONE_DATABASE=1
fi
swift_variants=$(grep '^[A-Z]' Tests/swift-variants.txt | paste --serial --delimiters '|')
python_tests=()
for area in "${areas[@]}"; do
    [[ " ${all_areas[*]} " = *" $area "* ]] || fail "choose an AREA from: ${all_areas[*]}"
    [ ! -d "Tests/Python/$area" ] || python_tests+=("Tests/Python/$area")
    [ "$area" != python ] || python_tests+=(clients/python/tests)
done

lint_and_prepare() {
    scripts/install-python.sh || return
    # The largest modules compile one after another, which leaves a core idle for minutes. At the lowest priority, the
    # lint fills those minutes instead of delaying the build.
    renice --priority 19 --pid "$BASHPID" >/dev/null
    make --no-print-directory lint || return
    # This compiles the modules that the tests import, which each of pytest's workers would otherwise do. Status 4 is a
    # mistake in Tests/core.txt. Other errors come up again when the tests run.
    .venv/bin/python -m pytest --collect-only "${python_tests[@]}" >/dev/null || [ $? != 4 ]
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

# Runs one target at a time, so that each gets its own CPU time.
swift_tests() {
    local area target choice status=0 TIMEFORMAT='%U %S'
    for area in "${areas[@]}"; do
        while read -r target; do
            choice=(--filter "^$target\\.")
            [ "$tier" != core ] || choice+=(--skip "$swift_variants")
            # The core runs some of the store's tests on SQLite only.
            if [ "$tier" = rest ] && [ "$area" != store ]; then
                choice=(--filter "$(grep "^$target\\." Tests/swift-variants.txt | paste --serial --delimiters '|')")
                [ -n "${choice[1]}" ] || continue
            fi
            { time NO_COLOR=1 SWIFT_BACKTRACE=enable=yes,color=no scripts/swift-test.sh "${choice[@]}" \
                >"$logs/swift" 2>&1 </dev/null; } 2>"$logs/time" || status=1
            tail -n 1 "$logs/time" | tr , . |
                awk -v name="$area\t$target" '{ print name "\tswift\t" $1 + $2 }' >>"$QUORUM_CPU_LOG"
            # Each test also logs its start and its success.
            grep -aE -A 3 '^(✘|error:|[^ ]+: error:)' "$logs/swift" | grep -avE '^(◇|✔|--)' | head -n 100
            sed -n '/^\*\*\* Program crashed/,/^Registers/p' "$logs/swift" | head -n 60
            grep -a '^✔ Test run with' "$logs/swift" | sed "s/\$/ ($target)/"
        done < <(awk -v area="$area" '$1 == area { for (field = 3; field <= NF; field++) print $field }' Tests/areas.txt)
    done
    return "$status"
}

logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT
trap 'exit 130' INT TERM

# The budget of `make test` is a share of a whole build, because both take longer on a slower machine.
note_ratio() {
    local hundredths=$((100 * $1 / $2))
    phase_note=$(printf 'tests / build: %d.%02d (the budget is 0.50)' $((hundredths / 100)) $((hundredths % 100)))
}

is_whole_build=$([ -d .build/quick ] || echo 1)
if [ "$tier" != rest ]; then
    phase "system packages" scripts/setup.sh system || finish_phases
    build_start=$SECONDS
    if [ $# = 0 ]; then phase "build and lint" build; else phase build build "$@"; fi || finish_phases
fi
tests_start=$SECONDS
start_postgres
trap 'stop_postgres; rm -rf "$logs"' EXIT
export QUORUM_CPU_LOG=$PWD/.build/cpu-seconds.tsv
: >"$QUORUM_CPU_LOG"
# Side by side, each suite fills the time that the other spends waiting.
phase_beside "Swift tests" swift_tests
if [ ${#python_tests[@]} != 0 ]; then
    # Files of tests share a server, so each stays in one process. Tests often wait, so four processes fill two cores.
    phase "Python tests" .venv/bin/python -m pytest -q --numprocesses 4 --dist loadfile --durations=10 \
        "${python_tests[@]}"
fi
finish_beside
if [ "$tier" = core ] && [ -n "$is_whole_build" ]; then
    note_ratio $((SECONDS - tests_start)) $((tests_start - build_start))
fi
printf 'shared\tPostgreSQL\tpostgres\t%s\n' "$(postgres_cpu_seconds)" >>"$QUORUM_CPU_LOG"
.venv/bin/python scripts/cpu_report.py "$QUORUM_CPU_LOG"
finish_phases
