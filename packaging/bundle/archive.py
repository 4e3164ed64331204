"""The newest packages in the distribution's archive, which the wheel bundles instead of those that are installed."""

import email
import re
from dataclasses import dataclass
from pathlib import Path

from . import debian
from .tools import BuildError, run

SYSTEM_SOURCES = Path("/etc/apt")


@dataclass(frozen=True)
class Package:
    name: str
    version: str
    source: str
    source_version: str


class Archive:
    """Uses a private copy of apt's sources and state, so it needs no root and leaves the system as it is."""

    def __init__(self, folder: Path, sources: Path = SYSTEM_SOURCES) -> None:
        """Downloads the indexes into an empty folder. Fails unless one of them has the security updates."""
        self._folder = folder
        for name in ("sources", "lists/partial", "cache", "packages"):
            (folder / name).mkdir(parents=True)
        for file in [*sources.glob("sources.list"), *sources.glob("sources.list.d/*")]:
            if file.suffix in (".list", ".sources"):
                text = re.sub(r"(?m)^deb\s(.*)", r"deb \1\ndeb-src \1", re.sub(r"(?m)^deb-src.*", "", file.read_text()))
                (folder / "sources" / file.name).write_text(re.sub(r"(?m)^Types:.*", "Types: deb deb-src", text))
        (folder / "config").write_text(
            f'Dir::Etc::SourceList "/dev/null"; Dir::Etc::SourceParts "{folder}/sources";\n'
            f'Dir::State::Lists "{folder}/lists"; Dir::Cache "{folder}/cache"; Acquire::Languages "none";\n'
            # Container images turn this cache off, and every query would then parse the indexes again.
            'Dir::Cache::pkgcache "pkgcache.bin";\n'
            "#clear APT::Update;\n"
        )
        try:
            self._apt("apt-get", "update")
            problem = ""
        except BuildError as error:
            # Third-party repositories often have no source index, which is no reason to stop.
            problem = f"\n{error}"
        releases = self._apt("apt-get", "indextargets", "--format", "$(RELEASE)", "Identifier: Packages").split()
        if not any(release.endswith("-security") for release in releases):
            raise BuildError(
                "cannot get the index of security updates, so the wheel's libraries could lack some; "
                f"check the network, and that apt's sources have a suite such as bookworm-security{problem}"
            )

    def newest(self, name: str) -> Package:
        """Returns the version that `apt upgrade` would leave installed."""
        fields = email.message_from_string(self._apt("apt-cache", "show", "--no-all-versions", name))
        # The field is missing, `NAME` or `NAME (VERSION)`, depending on what differs from the package's own.
        source, _, source_version = fields.get("Source", fields["Package"]).partition(" ")
        return Package(fields["Package"], fields["Version"], source, source_version.strip("()") or fields["Version"])

    def newest_copy(self, library: Path) -> tuple[Path, Package]:
        """Returns an installed library, or its copy from a newer package if there is one."""
        name = debian.owner(library)
        package = self.newest(name)
        if package.version == debian.installed_version(name):
            return library, package
        folder = self._folder / "packages" / package.name
        if not folder.exists():
            folder.mkdir()
            self._apt("apt-get", "download", name, folder=folder)
            run("dpkg-deb", "--extract", next(folder.glob("*.deb")), folder)
        copy = next(folder.rglob(library.name), None)
        if copy is None:
            raise BuildError(f"{package.name} {package.version} has no {library.name}; run sudo apt-get upgrade")
        return copy, package

    def download_source(self, name: str, version: str, folder: Path) -> Path:
        """Returns the source package's .dsc file."""
        folder.mkdir(parents=True)
        try:
            self._apt("apt-get", "source", "--download-only", "--only-source", f"{name}={version}", folder=folder)
        except BuildError:
            # Some mirrors lack the upstream signatures, which are no source. apt has verified each file that it kept.
            control = "".join(file.read_text() for file in folder.glob("*.dsc"))
            missing = [file for file in re.findall(r"(?m)^ \w{64} \d+ (\S+)", control) if not (folder / file).exists()]
            if not missing or not all(file.endswith(".asc") for file in missing):
                raise
            print(f"warning: the mirror has no {', '.join(missing)}; unpack {name} with dpkg-source --no-check -x")
        return next(folder.glob("*.dsc"))

    def _apt(self, program: str, *arguments: str, folder: Path | None = None) -> str:
        return run(program, "--config-file", self._folder / "config", *arguments, folder=folder or self._folder)
