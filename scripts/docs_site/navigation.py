"""Expands the folders in the `nav` of mkdocs.yml."""

import posixpath
from collections.abc import Iterator
from typing import Any

from .markup import links


def expanded(entries: list[Any], pages: dict[str, str]) -> list[Any]:
    listed = set(addresses(entries))

    def expand(section: list[Any], opening: str | None) -> Iterator[Any]:
        opening = section[0] if isinstance(section[0], str) and section[0] in pages else opening
        for entry in section:
            if isinstance(entry, dict):
                yield {
                    name: list(expand(value, opening)) if isinstance(value, list) else value
                    for name, value in entry.items()
                }
            elif entry.endswith("/"):
                paths = [path for path in pages.keys() - listed if f"{posixpath.dirname(path)}/" == entry]
                yield from in_linked_order(paths, opening)
            else:
                yield entry

    def in_linked_order(paths: list[str], opening: str | None) -> list[str]:
        start = opening or "index.md"
        order = [posixpath.join(posixpath.dirname(start), link.partition("#")[0]) for link in links(pages[start])]
        return sorted(paths, key=lambda path: (order.index(path) if path in order else len(order), path))

    return list(expand(entries, None))


def addresses(entry: Any) -> Iterator[str]:
    if isinstance(entry, str):
        yield entry
    else:
        for child in entry.values() if isinstance(entry, dict) else entry:
            yield from addresses(child)
