"""The manual agrees with the program, and its links work."""

import json
import re
import subprocess
import sys

import pytest

from support.program import REPOSITORY, quorum_binary

DOCS = REPOSITORY / "docs"
READMES = [REPOSITORY / folder / "README.md" for folder in (".", "Benchmarks", "clients/python")]
PROJECT_FILES = [REPOSITORY / name for name in ("CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")]
PAGES = [*READMES, *PROJECT_FILES, *sorted(DOCS.rglob("*.md"))]


def prose(page):
    return re.sub(r"```.*?```", "", page.read_text(), flags=re.DOTALL)


def anchors(page):
    headings = re.findall(r"^#+ (.*)", prose(page), flags=re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(REPOSITORY)))
def test_links_resolve(page):
    for link in re.findall(r"\]\((?!https?:)([^)]+)\)", prose(page)):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        assert target.exists(), link
        assert not anchor or anchor in anchors(target), link


def test_help_menus_lead_to_pages_that_exist():
    scripts = "".join(path.read_text() for path in (REPOSITORY / "static/js").rglob("*.js"))
    topics = set(re.findall(r'(?:topic: |manual\()"([\w/-]+)"', scripts))
    assert topics
    assert not [topic for topic in topics if not (DOCS / f"{topic}.md").exists()]


def test_troubleshooting_quotes_messages_that_exist():
    """The first column of its tables has the messages, with `…` for the parts that vary."""
    files = [*(REPOSITORY / "Sources").rglob("*.swift"), REPOSITORY / "static/locales/en.json"]
    source = re.sub(r'"\s+\+ "', "", "".join(path.read_text() for path in files))
    messages = re.findall(r'^\| "(.+?)" \|', prose(DOCS / "how-to/troubleshooting.md"), flags=re.MULTILINE)
    assert messages
    for message in messages:
        is_found = bool(re.search(".*".join(re.escape(part.strip()) for part in message.split("…")), source))
        assert is_found, message


def test_every_check_is_listed(tmp_path):
    data = tmp_path / "data.csv"
    data.write_text("text,label\ngood film,yes\nbad film,no\n")
    report = json.loads(subprocess.check_output([quorum_binary(), "measure", data, "--json", "-", "--fail-on", "none"]))
    table = prose(DOCS / "reference/checks/index.md").partition("Further checks run only")[0]
    listed = re.findall(r"^\| \[?`([\w.]+)`", table, flags=re.MULTILINE)
    assert sorted(listed) == sorted(check["id"] for check in report["checks"])


def test_the_manual_and_the_pages_have_each_checks_own_title_and_advice():
    subprocess.run([sys.executable, REPOSITORY / "scripts/generate_checks.py", quorum_binary(), "--check"], check=True)


def test_the_security_page_names_tests_that_exist():
    named = set(re.findall(r"`(\w+Tests|test_\w+)(?:\.py)?`", prose(DOCS / "explanation/security.md")))
    assert named
    assert not named - {path.stem for path in (REPOSITORY / "Tests").rglob("*")}


def test_every_model_that_is_named_has_a_licence():
    publishers = "openai|sentence-transformers|facebook|distilbert|google|HuggingFaceTB|intfloat|Qwen|meta-llama"
    model = re.compile(rf"(?<![\w/])(?:{publishers})/\w[\w.-]*\w")
    files = [*PAGES, *(REPOSITORY / "examples").glob("*/*.py")]
    listed = (DOCS / "dependencies.md").read_text().split("## Models")[1].split("\n## ")[0]
    assert {name for file in files for name in model.findall(file.read_text())} == set(model.findall(listed))
