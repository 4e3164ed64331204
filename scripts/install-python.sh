#!/usr/bin/env bash
# Installs the Python packages into .venv: those of the tests, or with the argument `demo` or `docs` only theirs.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

# Python compiles the modules that are imported, which are a small part of those installed.
# Without --use-pep517, pip warns about each package that has only a setup.py.
pip=(.venv/bin/pip install --quiet --disable-pip-version-check --no-compile --use-pep517)

wanted=$(cat Tests/requirements*.txt Tests/constraints.txt scripts/*/requirements.txt | sha256sum)
stamp=.venv/.installed${1:+-$1}
! grep -qsxF "$wanted" .venv/.installed "$stamp" || exit 0

say "installing Python packages into .venv"
[ -x .venv/bin/pip ] || /usr/bin/python3 -m venv .venv
[ "${1:-}" = docs ] || install_torch "${pip[@]}"
if [ "${1:-}" = docs ]; then
    "${pip[@]}" --requirement scripts/docs_site/requirements.txt
elif [ "${1:-}" = demo ]; then
    "${pip[@]}" --requirement scripts/demo/requirements.txt
else
    "${pip[@]}" --requirement Tests/requirements.txt
    "${pip[@]}" --no-deps --requirement Tests/requirements-alone.txt
fi
echo "$wanted" >"$stamp"
