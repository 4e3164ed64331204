#!/usr/bin/env bash
# Runs the last release's own Python tests against today's program and Python packages. Arguments go to pytest.
#
# differences.txt names that release, and the assertions that may fail. The release's slow tests and long samples are
# included, which takes hours; QUORUM_TEST_ALL=0 leaves them out.
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/common.sh
. scripts/postgres.sh

release=$(sed -n 's/^release //p' Tests/Compatibility/differences.txt)
git cat-file -e "$release^{commit}" || fail "the release $release is not in this clone; run git fetch --unshallow"
scripts/setup.sh
scripts/build.sh debug

today=$PWD
tree=$(mktemp -d)
start_postgres
trap 'stop_postgres; rm -rf "$tree"' EXIT
git archive "$release" | tar --extract --directory "$tree"
cd "$tree"
mkdir .build
ln --symbolic "$today/.build/debug" .build/debug
ln --symbolic "$today/.venv" .venv
cp "$today"/Tests/Compatibility/{accepted_differences.py,differences.py,differences.txt} .
.venv/bin/python differences.py .
export QUORUM_TEST_ALL=${QUORUM_TEST_ALL:-1}

update() {
    rm -r "$1"
    cp -R "$today/$1" "$1"
}

run() { .venv/bin/python -m pytest -q -p accepted_differences --numprocesses 4 --dist loadfile "$@"; }

status=0
update static
# A client that is installed elsewhere stays old while its server is upgraded.
# Exit code 5 means that -k chose no test.
run clients/python/tests --old-client "$@" || [ $? = 5 ] || status=1
update clients/python/pyproject.toml
update clients/python/quorum_client
update clients/python/quorum_data
run Tests/Python clients/python/tests "$@" || status=1
exit $status
