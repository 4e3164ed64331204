#!/usr/bin/env bash
# Builds SQLite as a shared library, from a source package of Debian.
#
#   packaging/build-sqlite.sh SOURCE.dsc FOLDER
#
# Debian 12's own library has the WAL-reset bug (https://www.sqlite.org/wal.html#walresetbug). FOLDER gets lib/, the
# copyright file and the source package's version, and is reused until this script or the source package changes.
set -euo pipefail
script=$(realpath "$0")
source=$(realpath "${1:?usage: build-sqlite.sh SOURCE.dsc FOLDER}")
prefix=$(realpath --canonicalize-missing "${2:?usage: build-sqlite.sh SOURCE.dsc FOLDER}")

stamp=$(cat "$source" "$script" | sha256sum)
[ "$(cat "$prefix/stamp" 2>/dev/null)" != "$stamp" ] || exit 0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# Those of Debian's options that Quorum's statements or a user's SQL rules can notice, so that both builds behave alike.
options=(
    -DSQLITE_ENABLE_COLUMN_METADATA -DSQLITE_ENABLE_MATH_FUNCTIONS -DSQLITE_LIKE_DOESNT_MATCH_BLOBS
    -DSQLITE_MAX_SCHEMA_RETRY=25 -DSQLITE_MAX_VARIABLE_NUMBER=250000 -DSQLITE_SECURE_DELETE -DSQLITE_SOUNDEX
    -DSQLITE_USE_URI
)

compile() {
    # apt has verified the files.
    dpkg-source --no-check --extract "$source" sqlite && cd sqlite &&
        ./configure --disable-tcl && make sqlite_cfg.h sqlite3.c &&
        gcc -shared -O2 -fPIC -fstack-protector-strong -D_FORTIFY_SOURCE=2 -D_HAVE_SQLITE_CONFIG_H "${options[@]}" \
            -Wl,-z,relro,-z,now,--no-undefined,-soname,libsqlite3.so.0 -o libsqlite3.so.0 sqlite3.c -lm
}

echo "setup: building SQLite, once (about 2 minutes)" >&2
if ! compile >"$work/log" 2>&1; then
    tail -n 30 "$work/log" >&2
    echo "error: SQLite did not build; see the messages above" >&2
    exit 1
fi

rm -rf "${prefix:?}"/{stamp,lib}
install -D --target-directory "$prefix/lib" libsqlite3.so.0
cp debian/copyright "$prefix/"
dpkg-parsechangelog --show-field Version >"$prefix/version"
echo "$stamp" >"$prefix/stamp"
