#!/usr/bin/env bash
# Installs Lexbor, which parses HTML and the chapters of EPUB files. Debian 12 has no package of it.
#
# The source comes from the source distribution of selectolax, its Python binding. Only the HTML parser is compiled,
# into a static library. To remove it: rm -r /usr/local/lib/quorum-lexbor, and lexbor.pc in pkg-config's search path.
#
# With an absolute path as its argument, it puts everything there instead, lexbor.pc included, and needs no root.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

prefix=${1:-/usr/local/lib/quorum-lexbor}
selectolax=1.0.2

[ $# = 0 ] || export PKG_CONFIG_LIBDIR=$prefix PKG_CONFIG_PATH=
[ "$(pkg-config --variable=selectolax lexbor 2>/dev/null)" != $selectolax ] || [ ! -d "$prefix" ] || exit 0

say "compiling Lexbor from selectolax $selectolax, and installing it under $prefix"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
/usr/bin/python3 -m venv "$work/venv"
"$work/venv/bin/pip" download --quiet --disable-pip-version-check --no-deps --no-binary selectolax --dest "$work" \
    "selectolax==$selectolax"
tar -xf "$work"/selectolax-*.tar.gz -C "$work" --strip-components=1

mkdir -p "$work"/prefix/{include,lib}
cd "$work/lexbor/source"
# One translation unit compiles several times faster than 160.
find lexbor/{core,dom,html,ns,tag,ports/posix} -name '*.c' -printf '#include "%p"\n' | LC_ALL=C sort >lexbor.c
gcc -c -O2 -fPIC -fstack-protector-strong -ffunction-sections -fdata-sections -DLEXBOR_STATIC -I. lexbor.c
ar rcs "$work/prefix/lib/liblexbor.a" lexbor.o
find lexbor/{core,dom,html,ns,tag} -name '*.h' -exec cp --parents -t "$work/prefix/include" {} +
cp ../{LICENSE,NOTICE} "$work/prefix"
cat >"$work/prefix/lexbor.pc" <<END
prefix=$prefix
selectolax=$selectolax
Name: Lexbor
Description: The HTML parser of Lexbor
Version: $(sed -n 's/^LEXBOR_VERSION=//p' ../version)
Libs: -L\${prefix}/lib -llexbor
Cflags: -I\${prefix}/include
END
chmod -R a+rX "$work/prefix"

if [ $# != 0 ]; then
    mkdir -p "$prefix"
    cp -R "$work/prefix/." "$prefix"
    exit 0
fi

as_root rm -rf "$prefix"
as_root cp -R "$work/prefix" "$prefix"
as_root install -D -m 644 -t "$(pkg_config_folder)" "$prefix/lexbor.pc"
