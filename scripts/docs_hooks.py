"""The hooks through which MkDocs gets the generated pages. They need the program: $QUORUM, or the debug build."""

import os
import tomllib
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from docs_site import checks, commands, markup, navigation
from docs_site.fields import Meanings
from docs_site.objects import Reference, UndescribedFields
from docs_site.repository import EXAMPLES_ARCHIVE, LinkedFiles, zipped_examples
from docs_site.swift_source import SwiftSource
from generate_api.openapi import Document, fetch_document

REPOSITORY = Path(__file__).resolve().parents[1]
ASSETS = [*(REPOSITORY / "scripts/docs_site/assets").iterdir(), REPOSITORY / "static/favicon.svg"]
#: The weight of a page or folder in the search, where it is not 1.
SEARCH_BOOSTS = {
    "how-to/": 1.2,
    "api/": 0.5,
    "explanation/decisions/": 0.4,
    "reference/commands/": 0.7,
    # These long tables contain almost every word.
    "reference/checks/index.md": 0.5,
    "repository/": 0.5,
}
SEARCH_TERMS_FILE = REPOSITORY / "scripts/docs_site/search-terms.toml"
SEARCH_TERMS: dict[str, str] = tomllib.loads(SEARCH_TERMS_FILE.read_text())


def on_config(config: MkDocsConfig) -> None:
    config.mdx_configs["toc"]["slugify"] = markup.anchor


def on_files(files: Files, config: MkDocsConfig) -> Files:
    pages = all_pages({file.src_uri: file.content_string for file in files.documentation_pages()})
    if unknown := SEARCH_TERMS.keys() - pages.keys():
        raise PluginError(f"{SEARCH_TERMS_FILE} names pages that do not exist: {', '.join(sorted(unknown))}")
    config.nav = navigation.expanded(config.nav or [], pages)
    return Files([
        *(file for file in files if file.src_uri not in pages),
        *(File.generated(config, address, content=text) for address, text in pages.items()),
        *(File.generated(config, f"assets/{path.name}", abs_src_path=str(path)) for path in ASSETS),
        File.generated(config, EXAMPLES_ARCHIVE, content=zipped_examples(REPOSITORY)),
    ])


def on_page_markdown(markdown: str, page: Page, **_: object) -> None:
    if terms := SEARCH_TERMS.get(page.file.src_uri):
        page.meta["tags"] = terms.split(", ")
    for path, boost in SEARCH_BOOSTS.items():
        if page.file.src_uri.startswith(path):
            page.meta.setdefault("search", {})["boost"] = boost


def all_pages(written: dict[str, str]) -> dict[str, str]:
    program = Path(os.environ.get("QUORUM", REPOSITORY / ".build/debug/quorum")).resolve()
    if not program.is_file():
        raise PluginError(f"{program} does not exist; run `make docs`")
    source = SwiftSource(REPOSITORY / "Sources")
    document = Document.parse(fetch_document(program, working_directory=REPOSITORY))
    try:
        api = Reference(document, Meanings(source)).generate(written)
    except UndescribedFields as error:
        raise PluginError(str(error)) from error
    generated = api | commands.generate(program) | checks.generate(program, source, written)
    return LinkedFiles(REPOSITORY).complete(written | generated)
