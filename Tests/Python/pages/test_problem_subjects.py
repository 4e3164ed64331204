"""A report's page names the thing that each check has found, in every language."""

import json
import os
import re
import subprocess

import pytest

from support.browser import log_in
from support.program import quorum_binary
from support.run_size import IS_WHOLE
from support.subject_case import all_cases

# Draws a report as the check page does, and reads the problem that a check has found.
# The report comes as text, which Playwright transfers much faster than an object.
READ_PROBLEM = """async ([json, check]) => {
  const report = JSON.parse(json);
  const { reportBody } = await import("/static/js/report/report-view.js");
  const { problemName } = await import("/static/js/report/checks.js");
  const { locateRow } = await import("/static/js/check/file-report.js");
  report.checks.push(...(report.comparison?.changes ?? []));
  const place = document.getElementById("report");
  place.hidden = false;
  const subject = { locate: locateRow, actions: () => ({}), accepted: [] };
  place.replaceChildren(...reportBody(report, { checks: {} }, subject));
  const name = problemName(report.problems.find(({ checks }) => checks.includes(check)).id);
  const articles = [...place.querySelectorAll("article")].filter((article) => article.ariaLabel === name);
  const textsOf = (selector) =>
    articles.flatMap((article) => [...article.querySelectorAll(selector)]).map((each) => each.textContent);
  // The further sentences and the quotes of an observation are in its fold.
  const folded = textsOf(".minor :is(p.muted > span, .quoted-rows)");
  const shown = [...articles.map(({ innerText }) => innerText), ...folded].join("\\n");
  return { shown, english: textsOf("[lang=en]") };
}"""


@pytest.fixture(scope="module")
def reports(tmp_path_factory):
    """Each case with the JSON of the report that the server would store for it."""
    measured = []
    for case in all_cases():
        # Naming an observation's check would make it a defect.
        arguments = [*map(str, case.make(tmp_path_factory.mktemp("case"))), *case.selection * (case.tier == "defect")]
        done = subprocess.run(
            [quorum_binary(), "measure", *arguments, "--json", "-", "--fail-on", "none"],
            env=os.environ | {"QUORUM_SURFACE": "server"}, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{case.check}: {done.stderr}"
        measured.append((case, done.stdout))
    return measured


@pytest.mark.slow_variants
@pytest.mark.parametrize("language", ["en", "de", "ar"])
def test_every_problem_names_its_subject_in_the_language_of_the_reader(language, reports, unbundled_site, new_page):
    page = new_page(unbundled_site.base, locale=language)
    log_in(page, "lead", "/check")
    faults = []
    for case, report in reports:
        problems = json.loads(report)["problems"]
        statement = next((each["statement"] for each in problems if case.check in each["checks"]), None)
        if statement is None:
            faults.append(f"{case.check} has not found {case.subject!r}")
            continue
        problem = page.evaluate(READ_PROBLEM, [report, case.check])
        if case.subject not in re.sub("[„“«»]", "'", problem["shown"]):
            faults.append(f"{case.check} lacks {case.subject!r}: {problem['shown']}")
        # Only a release needs every translation.
        if IS_WHOLE and language != "en" and (problem["english"] or statement in problem["shown"]):
            faults.append(f"{case.check} is in English: {problem['english'] or statement}")
    assert not faults, "\n".join(faults)
