#!/usr/bin/env bash
# Copies the web pages into a new folder, with each page's script and style sheets bundled with their imports.
#
#   scripts/bundle-pages.sh FOLDER [SOURCE]    SOURCE is static/ by default
#
# Over HTTP/1.1 a browser fetches six files at a time, so a page of 140 modules would wait for over 20 round trips.
set -euo pipefail
repository=$(dirname "$0")/..
# shellcheck source=scripts/common.sh
. "$repository/scripts/common.sh"

[ $# = 1 ] || [ $# = 2 ] || fail "usage: scripts/bundle-pages.sh FOLDER [SOURCE]"
[ ! -e "$1" ] || fail "$1 exists; delete it, or choose another folder"
command -v esbuild >/dev/null || fail "esbuild is missing; scripts/setup.sh installs it"
target=$(realpath --canonicalize-missing "$1")
cd "${2:-$repository/static}"

mkdir --parents "$target"
trap 'rm --recursive --force "$target"' EXIT
find . -mindepth 1 -maxdepth 1 ! -name js ! -name css -exec cp --recursive --dereference --target-directory "$target" {} +

mapfile -t entries < <(grep --no-filename --only-matching --perl-regexp '="/static/\K(js|css)/[^"]+' ./*.html project/*.html)
# The script of a worker is named by another script, not by a page.
entries+=(js/player/worker/worker.js)
# Fonts and images keep their paths, because pages and scripts also name them.
messages=$(printf '%s\n' "${entries[@]}" | sort --unique | xargs esbuild --bundle --format=esm --charset=utf8 \
    --outbase=. --outdir="$target" --loader:.woff2=file --loader:.svg=file --asset-names='[dir]/[name]' \
    --log-level=warning 2>&1) || fail "the pages cannot be bundled:"$'\n'"$messages"
# esbuild only warns about a style that it cannot parse, or a name that an imported module lacks.
[ -z "$messages" ] || fail "the pages cannot be bundled:"$'\n'"$messages"
trap - EXIT
