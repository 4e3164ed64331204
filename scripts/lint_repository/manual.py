"""The manual's links work, and what the manual names exists."""

import functools
import re
from collections.abc import Iterator
from pathlib import Path

from repository import ROOT, Rule, read

DOCS = ROOT / "docs"
READMES = [ROOT / folder / "README.md" for folder in (".", "Benchmarks", "clients/python")]
PROJECT_FILES = [ROOT / name for name in ("CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")]
PAGES = [*READMES, *PROJECT_FILES, *sorted(DOCS.rglob("*.md"))]
PUBLISHERS = "openai|sentence-transformers|facebook|distilbert|google|HuggingFaceTB|intfloat|Qwen|meta-llama"
MODEL = re.compile(rf"(?<![\w/])(?:{PUBLISHERS})/\w[\w.-]*\w")


def text_of(*files: Path) -> str:
    return "".join(file.read_text(encoding="utf-8") for file in files)


@functools.cache
def prose(page: Path) -> str:
    return re.sub(r"```.*?```", "", text_of(page), flags=re.DOTALL)


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"^#+ (.*)", prose(page), flags=re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links_resolve() -> Iterator[str]:
    for page in PAGES:
        for link in re.findall(r"\]\((?!https?:)([^)]+)\)", prose(page)):
            path, _, anchor = link.partition("#")
            target = page.parent / path if path else page
            if not target.exists() or (anchor and anchor not in anchors(target)):
                yield f"{page.relative_to(ROOT)}: the link to {link} leads nowhere"


def reference_pages_open_with_a_paragraph_and_an_example() -> Iterator[str]:
    for page in sorted((DOCS / "reference").rglob("*.md")):
        body = text_of(page).partition("\n")[2]
        # A `##` in a code block starts no section.
        opening = re.findall(r"\A(?:```.*?```|(?!^## ).)*", body, re.DOTALL | re.MULTILINE)[0].strip()
        if re.match(r"```|!\[|\||#|[-*] |\d+\. |$", opening):
            yield f"{page.relative_to(ROOT)}: start with a paragraph that says what the page is for"
        if not re.search(r"^(```|!\[)", opening, re.MULTILINE):
            yield f"{page.relative_to(ROOT)}: show a code block or an image before the first section"


def help_menus_lead_to_pages() -> Iterator[str]:
    scripts = text_of(*(ROOT / "static/js").rglob("*.js"))
    for topic in find_all(r'(?:topic: |manual\()"([\w/-]+)"', scripts):
        if not (DOCS / f"{topic}.md").exists():
            yield f"static/js: the manual has no page {topic}"


def troubleshooting_quotes_messages() -> Iterator[str]:
    """The first column of the page's tables has the messages, with `…` for the parts that vary."""
    source = text_of(*(ROOT / "Sources").rglob("*.swift"), ROOT / "static/locales/en.json")
    joined_strings = re.sub(r'"\s+\+ "', "", source)
    for message in find_all(r'(?m)^\| "(.+?)" \|', prose(DOCS / "how-to/troubleshooting.md")):
        if not re.search(".*".join(re.escape(part.strip()) for part in message.split("…")), joined_strings):
            yield f'docs/how-to/troubleshooting.md: the program has no message "{message}"'


def the_security_page_names_tests() -> Iterator[str]:
    tests = {path.stem for path in (ROOT / "Tests").rglob("*")}
    for name in find_all(r"`(\w+Tests|test_\w+)(?:\.py)?`", prose(DOCS / "explanation/security.md")):
        if name not in tests:
            yield f"docs/explanation/security.md: there is no test {name}"


def every_named_model_has_a_licence() -> Iterator[str]:
    named = set(MODEL.findall(text_of(*PAGES, *(ROOT / "examples").glob("*/*.py"))))
    listed = set(MODEL.findall(read("docs/dependencies.md").split("## Models")[1].split("\n## ")[0]))
    for model in sorted(named - listed):
        yield f"docs/dependencies.md: list the model {model} with its licence"


def find_all(pattern: str, text: str) -> list[str]:
    """Returns the distinct matches. A pattern without any match is out of date, and its rule would check nothing."""
    matches = sorted(set(re.findall(pattern, text)))
    if not matches:
        raise LookupError(f"nothing matches {pattern}")
    return matches


RULES: list[Rule] = [
    links_resolve, reference_pages_open_with_a_paragraph_and_an_example, help_menus_lead_to_pages,
    troubleshooting_quotes_messages, the_security_page_names_tests, every_named_model_has_a_licence,
]
