"""Brings what the manual links to outside docs/ into the site, so that no link leaves it.

The README is the home page. Other Markdown files keep their path under `repository/`, any other file becomes a page
that shows it, and a folder becomes a list of its files.
"""

import io
import os
import posixpath
import zipfile
from pathlib import Path

from .markup import page, title, with_links

NOT_SEARCHED = "---\nsearch: {exclude: true}\n---"
HIDDEN = (".", "__pycache__")
EXAMPLES_ARCHIVE = "examples.zip"


def zipped_examples(repository: Path) -> bytes:
    """The folder examples/, for readers who have the wheel but no clone."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as archive:
        for path in sorted((repository / "examples").rglob("*")):
            name = path.relative_to(repository)
            if not any(part.startswith(HIDDEN) for part in name.parts):
                archive.write(path, name)
    return content.getvalue()


class LinkedFiles:
    def __init__(self, repository: Path) -> None:
        self.repository = repository
        self.docs = repository / "docs"
        self.pages: dict[str, str] = {}

    def complete(self, pages: dict[str, str]) -> dict[str, str]:
        """The pages of docs/, by their path in it, with their links rewritten and all that they link to."""
        self.pages = dict(pages)
        self.include(self.repository / "README.md")
        for address, text in pages.items():
            self.add(address, text, (self.docs / address).parent)
        return self.pages

    def add(self, address: str, text: str, folder: Path) -> None:
        def rewritten(link: str) -> str:
            path, mark, anchor = link.partition("#")
            if not path:
                return link
            target = self.include(Path(os.path.normpath(folder / path)))
            return posixpath.relpath(target, posixpath.dirname(address) or ".") + mark + anchor

        # Pages link to each other, so this one must be known before its links are followed.
        self.pages[address] = text
        self.pages[address] = with_links(text, rewritten)

    def include(self, path: Path) -> str:
        """The address of a file or folder in the site. MkDocs reports those that do not exist."""
        is_in_docs = path.is_relative_to(self.docs)
        address = str(path.relative_to(self.docs) if is_in_docs else "repository" / path.relative_to(self.repository))
        if path == self.repository / "README.md":
            address = "index.md"
        elif path.is_dir():
            address += "/index.md"
        elif is_in_docs or not path.exists():
            return address
        elif path.suffix != ".md":
            address += ".md"
        if address not in self.pages:
            self.add(address, self.content(path), path if path.is_dir() else path.parent)
        return address

    def content(self, path: Path) -> str:
        heading = f"# `{path.relative_to(self.repository)}`"
        if path == self.repository / "examples":
            download = f"Download [`{EXAMPLES_ARCHIVE}`](../docs/{EXAMPLES_ARCHIVE}), and unpack it where you work."
            return page((path / "README.md").read_text("utf-8"), download)
        if path.is_dir():
            entries = [entry for entry in sorted(path.iterdir()) if not entry.name.startswith(HIDDEN)]
            listing = "\n".join(f"- [{self.name(entry)}]({entry.name})" for entry in entries)
            return page(f"# {path.name.title()}" if path.is_relative_to(self.docs) else heading, listing)
        text = path.read_text("utf-8", errors="replace")
        return text if path.suffix == ".md" else page(NOT_SEARCHED, heading, f"`````{path.suffix[1:]}\n{text}\n`````")

    @staticmethod
    def name(path: Path) -> str:
        return (path.suffix == ".md" and title(path.read_text("utf-8"))) or f"`{path.name}`"
