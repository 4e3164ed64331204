#!/usr/bin/env bash
# Type-checks the scripts in static/js by their JSDoc types, except for those in scripts/untyped-page-scripts.txt.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh
export LC_ALL=C

list=scripts/untyped-page-scripts.txt
all=$(find static/js -name '*.js' | sort)
untyped=$(grep -v '^#' $list | sort)
gone=$(comm -13 <(echo "$all") <(echo "$untyped"))
[ -z "$gone" ] || fail "$list names scripts that do not exist; remove them: $gone"
mapfile -t typed < <(comm -23 <(echo "$all") <(echo "$untyped"))
[ ${#typed[@]} != 0 ] || exit 0

status=0
output=$(tsc --noEmit --allowJs --checkJs --strict --pretty false --target es2022 --module es2022 \
    --moduleResolution node --skipLibCheck --lib esnext,dom,dom.iterable "${typed[@]}" 2>&1) || status=$?
# tsc also reports the untyped scripts that these import. A message starts with its file, and continues indented.
errors=$(awk -F '(' 'NR == FNR { untyped[$0]; next } /^[^ ]/ { is_shown = !($1 in untyped) } is_shown' \
    $list - <<<"$output")
[ -z "$errors" ] || fail "type errors in the scripts of the pages:"$'\n'"$errors"
[ $status = 0 ] || [ -n "$output" ] || fail "tsc ended with $status"
