#!/usr/bin/env bash
# Adds an extra to the container image, in the tested versions and with PyTorch for the CPU.
#
#   packaging/install-extra.sh PIP WHEEL models|training
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

# pip only warns of an unknown extra.
case ${3:-} in
    models | training) ;;
    *) fail "unknown extra '${3:-}'; use 'models', or 'training', which includes it" ;;
esac

pip=("$1" install --disable-pip-version-check --no-cache-dir)
install_torch "${pip[@]}"
"${pip[@]}" --constraint Tests/requirements.txt "$2[$3]"
