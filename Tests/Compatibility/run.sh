#!/usr/bin/env bash
# Runs the releases' own Python tests against today's program and Python packages. Arguments go to pytest.
#
# differences.txt names the releases, and the assertions that may fail. All tests of the last release run. An earlier
# release runs its client's tests, and the test files that the next release has changed or removed.
#
# The slow tests and long samples are included, which takes hours; QUORUM_TEST_ALL=0 leaves them out. QUORUM_RELEASE
# chooses one release. If QUORUM names a program, that one is tested, and nothing is built.
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/common.sh
. scripts/postgres.sh

releases=$(sed -n 's/^release //p' Tests/Compatibility/differences.txt)
for release in $releases; do
    git cat-file -e "$release^{commit}" || fail "the release $release is not in this clone; run git fetch --unshallow"
done
grep --quiet --line-regexp "${QUORUM_RELEASE:-.*}" <<<"$releases" || fail "differences.txt has no release $QUORUM_RELEASE"
if [ -z "${QUORUM:-}" ]; then
    scripts/setup.sh
    scripts/build.sh debug
fi

today=$PWD
trees=$(mktemp -d)
start_postgres
trap 'stop_postgres; rm -rf "$trees"' EXIT
export QUORUM_TEST_ALL=${QUORUM_TEST_ALL:-1}
status=0

# Changes to a copy of a release, in which the accepted differences are marked.
enter() {
    mkdir --parents "$trees/$1/.build"
    cd "$trees/$1"
    git -C "$today" archive "$1" | tar --extract
    ln --symbolic "$today/.build/debug" .build/debug
    ln --symbolic "$today/.venv" .venv
    cp "$today"/Tests/Compatibility/{accepted_differences.py,differences.py,differences.txt} .
    .venv/bin/python differences.py "$1" .
}

update() {
    rm -r "$1"
    cp -R "$today/$1" "$1"
}

# Exit code 5 means that -k chose no test.
run() {
    .venv/bin/python -m pytest -q -p accepted_differences --numprocesses 4 --dist loadfile "$@" || [ $? = 5 ] || status=1
}

next=
for release in $releases; do
    files=(Tests/Python)
    [ -z "$next" ] || mapfile -t files < <(
        git -C "$today" diff --name-only --no-renames --diff-filter=MD "$release" "$next" -- 'Tests/Python/*/test_*.py')
    next=$release
    [ "${QUORUM_RELEASE:-$release}" = "$release" ] || continue
    echo "The tests of $release:"
    enter "$release"
    update static
    # A client that is installed elsewhere stays old while its server is upgraded.
    run clients/python/tests --old-client "$@"
    update clients/python/pyproject.toml
    update clients/python/quorum_client
    update clients/python/quorum_data
    run "${files[@]}" clients/python/tests "$@"
done
exit $status
