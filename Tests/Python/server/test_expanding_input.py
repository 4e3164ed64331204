"""Input that is small in bytes and large in work."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.crew import Project

pytestmark = pytest.mark.both_databases


def rendered(crew, *texts: str) -> list[str]:
    return crew.call("ann", "POST", "/markdown", {"texts": texts})["html"]


@pytest.mark.parametrize("text", [
    "|h" * 400 + "\n" + "|-" * 400 + "\n" + "x\n" * 900,
    "[a]: /" + "x" * 5000 + "\n\n" + "[a] " * 2000,
], ids=["short rows", "references"])
def test_markdown_that_would_grow_a_thousandfold_stays_small(crew, text):
    html, after = rendered(crew, text + "\n<script>&", "~~Then~~ **this**")
    assert len(html) < 41 * len(text) and "&lt;script" in html and "<script" not in html
    assert after == "<p><del>Then</del> <strong>this</strong></p>\n"


@pytest.mark.slow
def test_single_tildes_strike_nothing_through(crew):
    assert rendered(crew, "3~5 days, or 1~2 weeks") == ["<p>3~5 days, or 1~2 weeks</p>\n"]


@pytest.mark.slow
def test_large_ordinary_markdown_is_rendered(crew):
    table = "|a" * 30 + "|\n" + "|:-:" * 30 + "|\n" + ("|1" * 30 + "|\n") * 300
    prose = "- An *item* with `code` and a [link](https://example.org).\n" * 3000
    first, second = rendered(crew, table, prose)
    assert (first.count("<td"), second.count("<li>")) == (9000, 3000)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("paths", "questions", "message"), [(200, 1, "more than 10000 labels"), (70, 9, "4 MB")])
def test_deep_trees_are_refused(crew, paths, questions, message):
    tree = {"kind": "classification", "match": "path", "labels": [f"{n}/" + "x/" * 139 + "y" for n in range(paths)]}
    form = {"fields": [{"name": "text"}], "questions": [{"name": f"q{n}"} | tree for n in range(questions)]}
    with pytest.raises(AssertionError, match=f"422 .*{message}"):
        crew.call("ann", "POST", "/forms", {"source": json.dumps(form)})


@pytest.mark.slow
def test_large_answers_that_arrive_together_are_all_counted(crew):
    """Their vote is taken outside the transaction, so it may be out of date when it is done."""
    project = Project(crew, kind="span", labels=["word"], policy="3/3")
    project.load("items", [{"text": "ab " * 300}])
    spans = [{"start": 3 * n, "end": 3 * n + 2, "label": "word"} for n in range(300)]
    held = {name: project.take(name) for name in ("ann", "bob", "cy")}
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda name: project.send(name, "POST", held[name], spans), held))
    [task] = project.tasks()
    assert (json.loads(task["consensus"]["label"]), task["consensus"]["support"]) == (spans, 3)
