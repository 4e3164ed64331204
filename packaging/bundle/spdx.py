"""The licence of each component as it is used in the wheel, as SPDX identifiers.

Where a library offers a choice, this is the one taken. Debian's `copyright` files cannot tell, because they also cover
the tools of a source package.
"""

from collections.abc import Iterable
from pathlib import Path

from .tools import BuildError

SOURCE_PACKAGES = {
    "acl": "LGPL-2.1-or-later",
    "bzip2": "bzip2-1.0.6",
    "cld2": "Apache-2.0",
    "cmark-gfm": "BSD-2-Clause AND MIT",
    "cyrus-sasl2": "BSD-Attribution-HPND-disclaimer",
    "e2fsprogs": "MIT",
    "expat": "MIT",
    "ffmpeg": "LGPL-2.1-or-later",
    "flac": "BSD-3-Clause",
    "gcc": "GPL-3.0-or-later WITH GCC-exception-3.1",
    "gmp": "LGPL-3.0-or-later",
    "gnutls": "LGPL-2.1-or-later",
    "icu": "Unicode-DFS-2016",
    "keyutils": "LGPL-2.0-or-later",
    "krb5": "MIT",
    "lame": "LGPL-2.0-or-later",
    "libarchive": "BSD-2-Clause",
    "libffi": "MIT",
    "libidn2": "LGPL-3.0-or-later",
    "libogg": "BSD-3-Clause",
    "libsndfile": "LGPL-2.1-or-later",
    "libsoxr": "LGPL-2.1-or-later",
    "libtasn1": "LGPL-2.1-or-later",
    "libunistring": "LGPL-3.0-or-later",
    "libvorbis": "BSD-3-Clause",
    "libxml2": "MIT",
    "libzstd": "BSD-3-Clause",
    "lz4": "BSD-2-Clause",
    "mpg123": "LGPL-2.1-only",
    "nettle": "LGPL-3.0-or-later",
    "node-katex": "MIT AND OFL-1.1",
    "node-prismjs": "MIT",
    "openldap": "OLDAP-2.8",
    "openssl": "Apache-2.0",
    "opus": "BSD-3-Clause",
    "p11-kit": "BSD-3-Clause",
    "postgresql": "PostgreSQL",
    "sqlite3": "blessing",
    "xz-utils": "LicenseRef-Public-Domain",
}
PDFIUM = (
    "BSD-3-Clause AND Apache-2.0 AND Apache-2.0 WITH LLVM-exception AND BSD-2-Clause AND BSL-1.0 AND FTL AND IJG "
    "AND libpng-2.0 AND libtiff AND LicenseRef-AGG-2.3 AND MIT AND MIT-Modern-Variant AND Unicode-3.0 AND Zlib"
)
SWIFT = "Apache-2.0 WITH Swift-exception"


def of_source_package(name: str) -> str:
    # Some names end in a version, as gcc-12 and gnutls28 do.
    for candidate in (name, name.rpartition("-")[0], name.rstrip("0123456789")):
        if candidate in SOURCE_PACKAGES:
            return SOURCE_PACKAGES[candidate]
    raise BuildError(f"the licence of the source package {name} is unknown; read it, and add it to {__file__}")


def of_swift_package(checkout: Path) -> str:
    text = "".join(path.read_text() for path in checkout.glob("LICENSE*"))
    if "Apache License" in text:
        return SWIFT if "Runtime Library Exception" in text else "Apache-2.0"
    if "Permission is hereby granted, free of charge" in text:
        return "MIT"
    raise BuildError(f"the licence of {checkout.name} is neither Apache nor MIT; read it, and add it to {__file__}")


def terms(expressions: Iterable[str]) -> set[str]:
    return {term for expression in expressions for term in expression.split(" AND ")}


def check_declared(declared: str, expressions: Iterable[str]) -> None:
    """Fails if the wheel's licence expression omits a component's licence."""
    if missing := terms(expressions) - terms([declared]):
        raise BuildError(f"`license` in pyproject.toml lacks {' AND '.join(sorted(missing))}")
