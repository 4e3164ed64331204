"""The commands of the example that opens a reference page print what the page shows."""

import re
import shutil

import pytest

from support.program import REPOSITORY
from support.server import PASSWORD, Server, set_up_token
from support.tutorial import Tutorial

REFERENCE = REPOSITORY / "docs/reference"
PAGES = sorted(str(path.relative_to(REFERENCE)) for path in REFERENCE.rglob("*.md"))
#: An address, a shell variable or an absolute path: the command needs a running server or a deployment.
NEEDS_SERVER = re.compile(r"https?://|\$[A-Za-z{]|\bQUORUM_\w+=|--(data|out) /|quorum serve")
#: These examples continue a guide's project, or read a file that the page only shows.
NEEDS_OTHER_DATA = {
    "glossary.md", "labeling/consensus.md", "labeling/people.md", "labeling/predictions.md", "labeling/report.md",
    "labeling/segment-files.md", "labeling/transcripts.md", "labeling/versions.md",
}


def opening(page: str) -> str:
    """Returns the text between a page's title and its first section. A `##` in a code block starts no section."""
    body = (REFERENCE / page).read_text().partition("\n")[2]
    return re.match(r"(?:```.*?```|(?!^## ).)*", body, re.DOTALL | re.MULTILINE)[0].strip()


def can_run(page: str) -> bool:
    commands = re.findall(r"^\$ (?:.*\\\n)*.*", opening(page), re.MULTILINE)
    if page.startswith(("checking/", "checks/")):
        return bool(commands)
    return bool(commands) and page not in NEEDS_OTHER_DATA and not any(map(NEEDS_SERVER.search, commands))


@pytest.fixture(scope="module")
def data_folder(tmp_path_factory):
    """The data folder of a stopped server, with the account `lead` that the examples name."""
    data = tmp_path_factory.mktemp("server") / "quorum-data"
    with Server(data) as visitor:
        visitor.call("POST", "/api/v1/setup", {"token": set_up_token(data), "name": "lead", "password": PASSWORD})
    return data


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", [page for page in PAGES if can_run(page)])
def test_opening_example_works_as_written(page, tmp_path, data_folder):
    (tmp_path / "opening.md").write_text(opening(page))
    shutil.copytree(data_folder, tmp_path / "work/quorum-data")
    Tutorial("opening", tmp_path / "work", tmp_path).run_all()
