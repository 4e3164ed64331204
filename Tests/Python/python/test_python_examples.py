"""The docstrings and the example notebook run, and a report displays in a notebook."""

import doctest
import inspect
import shutil

import nbclient
import nbformat
import pandas as pd
import pytest
from playwright.sync_api import expect

from support.models import ModelServer
from support.program import REPOSITORY
from support.python_package import PACKAGES, TEST, TRAIN, quorum_data
from support.recordings import SOUNDS


def public_objects() -> dict:
    found = {"quorum_data": quorum_data, "assert_passes": quorum_data.testing.assert_passes}
    for name in quorum_data.__all__:
        value = getattr(quorum_data, name)
        if getattr(value, "__module__", "").startswith("quorum_data"):
            found[name] = value
            found |= {f"{name}.{key}": member for key, member in vars(value).items() if not key.startswith("_")}
    return found


@pytest.fixture(scope="module")
def endpoint():
    with ModelServer(lambda _: {"text": "Hello."}) as server:
        yield server.url


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", public_objects())
def test_docstring_example(name, endpoint, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(SOUNDS / "vm-intro.wav", "talk.wav")
    train, test = pd.DataFrame(TRAIN, index=list("abcd")), pd.DataFrame(TEST, index=list("ef"))
    names = {"pd": pd, "quorum_data": quorum_data, "train": train, "test": test, "endpoint": endpoint}
    examples = doctest.DocTestParser().get_doctest(inspect.getdoc(public_objects()[name]), names, name, None, None)
    result = doctest.DocTestRunner(verbose=False, optionflags=doctest.ELLIPSIS).run(examples)
    assert result.attempted and not result.failed


@pytest.mark.slow(release=True)
def test_the_notebook_runs_top_to_bottom(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(PACKAGES))
    monkeypatch.setenv("IPYTHONDIR", str(tmp_path))
    notebook = nbformat.read(REPOSITORY / "examples/find-leakage.ipynb", as_version=4)
    nbformat.validate(notebook)
    nbclient.execute(notebook, cwd=tmp_path, timeout=600)
    outputs = [output for cell in notebook.cells for output in cell.get("outputs", [])]
    assert any("leakage.exact_overlap" in output.get("data", {}).get("text/html", "") for output in outputs)
    assert not any("Warning" in output.get("text", "") for output in outputs)


@pytest.mark.slow
def test_a_report_leaves_the_page_around_it_alone(new_page):
    markup = '"></iframe><style>h1{color:red}</style>'
    report = quorum_data.measure(pd.DataFrame({"text": [markup, "fine", markup], markup: [1, 0, 1]}), label=markup)
    page = new_page("about:blank")
    page.set_content("<h1>Notes</h1><table><tr><td>cell</td></tr></table><div id=output></div>")
    styles = """() => ["body", "h1", "td"].map(name => {
        const {color, font, margin, padding, background} = getComputedStyle(document.querySelector(name))
        return [color, font, margin, padding, background]
    })"""
    before = page.evaluate(styles)
    page.locator("#output").evaluate("(output, html) => { output.innerHTML = html }", report._repr_html_())
    assert "1 of 3 rows" in page.locator("#output").inner_text()
    page.get_by_text("Full report").click()
    expect(page.frame_locator("iframe").locator("main")).to_contain_text(markup, use_inner_text=True)
    assert page.evaluate(styles) == before
