"""`make docs` builds a site that is complete, and whose search works without a server."""

import json
import os
import re
import subprocess
import sys
import zipfile
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import expect

from support.browser import AXE, FIND_VIOLATIONS, NARROW, WIDE
from support.program import REPOSITORY, quorum_binary

QUESTIONS = {
    "How do I pre-annotate with an LLM?": "how-to/pre-annotate",
    "How do I set up SSO?": "reference/operating/single-sign-on",
    "How do I label data for NER?": "how-to/ner",
    "How can I collect RLHF preferences?": "how-to/preference-data",
    "How do I deduplicate my SFT data?": "how-to/deduplicate",
    "How do I migrate from Label Studio?": "how-to/migrate",
    "How do I find mislabeled examples?": "reference/checks/labels",
    "How do I resolve disagreements between annotators?": "reference/labeling/review",
    "How do I check class imbalance?": "reference/checks/content",
    "honeypots": "reference/labeling/quality",
}


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    """The build is strict: a broken link, a page outside the navigation or a field without a meaning fails it."""
    folder = tmp_path_factory.mktemp("docs")
    done = subprocess.run(
        [sys.executable, "-m", "mkdocs", "build", "--site-dir", folder], cwd=REPOSITORY, capture_output=True, text=True,
        env=os.environ | {"QUORUM": str(quorum_binary()), "NO_MKDOCS_2_WARNING": "1"}, check=False)
    assert done.returncode == 0, done.stderr
    return folder


@pytest.fixture
def page(new_page):
    return new_page("file:///")


def text_of(path):
    article = re.search(r"<article.*</article>", path.read_text(), re.DOTALL)[0]
    return " ".join(re.sub(r"<[^>]+>", "", article).split())


@pytest.mark.slow
def test_every_option_of_a_command_is_on_its_page(built):
    for command in (["measure"], ["serve"], ["export", "publish"], ["version", "freeze"]):
        printed = subprocess.check_output([quorum_binary(), *command, "--help"], text=True)
        options = set(re.findall(r"^  (--[\w-]+)", printed, re.MULTILINE))
        text = text_of(built / f"reference/commands/{command[0]}.html")
        assert options and options <= set(re.findall(r"--[\w-]+", text))


@pytest.mark.slow
def test_every_check_has_a_page_without_names_from_the_code(built):
    command = [quorum_binary(), "measure", REPOSITORY / "examples/reviews.csv", "--json", "-", "--fail-on", "none"]
    for check in json.loads(subprocess.check_output(command))["checks"]:
        path = built / "reference/checks/all" / f"{check['id']}.html"
        assert re.search(r"What it finds.{20,}What to do.{20,}How it works.{40,}Thresholds", text_of(path)), check["id"]
        assert not re.findall(r"<code>[A-Z][a-z]+[A-Z]\w+", path.read_text()), check["id"]
    assert "psi_warn 0.1 population stability index" in text_of(built / "reference/checks/all/drift.columns.html")


@pytest.mark.slow
def test_fields_have_types_and_meanings(built):
    assert "gold.rate number The fraction of served tasks that are gold." in text_of(built / "api/objects.html")
    assert "gold.rate? number or null The fraction of served tasks" in text_of(built / "api/projects.html")


def test_a_field_without_a_comment_is_reported(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(REPOSITORY / "scripts")
    from docs_site.fields import Meanings
    from docs_site.objects import Reference, UndescribedFields
    from docs_site.swift_source import SwiftSource
    from generate_api.openapi import Document

    (tmp_path / "Box.swift").write_text(
        'struct BoxJSON {\n    static let schemaName = "Box"\n    /// In metres.\n    let outerWidth: Int\n'
        "    let depth: Int\n}\n")
    box = {"properties": {"outer_width": {"type": "integer"}, "depth": {"type": "integer"}}}
    with pytest.raises(UndescribedFields, match=r"comment:\n  \S+Box.swift:5: depth$"):
        Reference(Document({}, {"Box": box}), Meanings(SwiftSource(tmp_path))).generate({})


@pytest.mark.slow
def test_the_sample_files_can_be_downloaded(built):
    assert 'href="../../examples.zip"' in (built / "repository/examples/index.html").read_text()
    with zipfile.ZipFile(built / "examples.zip") as archive:
        assert archive.read("examples/reviews.csv") == (REPOSITORY / "examples/reviews.csv").read_bytes()


@pytest.mark.slow
def test_search_works_from_a_file_and_nothing_comes_from_other_hosts(built, page):
    """A whole question finds its page first, and the start of a word finds a section."""
    schemes = set()
    page.on("request", lambda request: schemes.add(urlsplit(request.url).scheme))
    page.goto((built / "index.html").as_uri())
    search = page.get_by_role("textbox", name="Search")
    for question, address in QUESTIONS.items():
        search.fill(question)
        search.press("End")
        expect(page.locator(".md-search-result__link").first).to_have_attribute("href", re.compile(f"/{address}.html"))

    search.clear()
    search.press_sequentially("oversam")
    page.locator(".md-search-result__link", has_text="Oversampling before splitting").first.click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("Oversampling before splitting")
    assert schemes <= {"file", "data"}


@pytest.mark.slow
def test_copying_a_terminal_session_gives_only_its_commands(built, page):
    page.goto((built / "how-to/deduplicate.html").as_uri())
    page.evaluate("document.addEventListener('copy', (event) => window.copied = event.target.value)")
    page.get_by_role("button", name="Copy to clipboard").nth(1).click()
    lines = [line.split()[0] for line in page.evaluate("window.copied").splitlines() if line]
    assert lines == ["quorum", "--drop", "cat"]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("window, scheme", [(WIDE, "light"), (NARROW, "dark")], ids=["wide", "narrow"])
def test_a_page_of_each_folder_is_accessible(built, page, window, scheme):
    page.set_viewport_size(window)
    page.emulate_media(color_scheme=scheme)
    written = (path for path in sorted(built.rglob("*.html")) if "repository" not in path.relative_to(built).parts)
    faults = {}
    for path in [built / "index.html", *{path.parent: path for path in written}.values()]:
        page.goto(path.as_uri())
        page.evaluate(AXE)
        if found := page.evaluate(FIND_VIOLATIONS):
            faults[str(path.relative_to(built))] = found
        assert page.evaluate("document.documentElement.scrollWidth") <= window["width"], path
    assert faults == {}
