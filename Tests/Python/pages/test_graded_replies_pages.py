"""A team grades prompts and replies in two text fields with a poor judge, and the pages warn before a bad export."""

import json
import re
import zipfile

import pytest
from playwright.sync_api import expect

from support.browser import WIDE, faults_of, log_in
from support.export_page import download_export
from support.gate import sentence
from support.planning import Project
from support.program import REPOSITORY

FORM = json.loads((REPOSITORY / "static/gallery/grade-reply.json").read_text())["form"]
TASKS = 200


def truth(number: int) -> str:
    return "pass" if number % 2 else "fail"


def reply(number: int) -> str:
    return sentence((number, "reply"))


class ReplyProject(Project):
    """Half of the replies are good. The judge `lenient` passes nine in ten, and the newer `right` is always right."""

    def __init__(self, site):
        super().__init__(site, kind="form", labels=[], form=FORM, policy="2/3", dispatch={"prefill": False})
        self.send([{"id": f"t{n}", "prompt": sentence(n), "reply": reply(n)} for n in range(TASKS)], "replies")
        for judge, verdict in (("lenient", lambda n: "pass" if n % 10 else "fail"), ("right", truth)):
            rows = [{"id": f"t{n}", "verdict": verdict(n)} for n in range(TASKS)]
            self.send(rows, judge, {"as": "predictions", "model": judge})
        self.call("PUT", "sample", {"share": 0.4, "unit": "task", "comes_first": True})
        self.drawn = [int(task["item"][1:]) for task in self.call("GET", "task-search?sample=true&limit=500")["tasks"]]

    def label_sample(self) -> "ReplyProject":
        rows = [{"id": f"t{n}", "annotator": name, "verdict": truth(n)} for n in self.drawn for name in ("one", "two")]
        self.send(rows, "answers", {"as": "annotations"})
        return self

    def open(self, new_page, path: str):
        page = new_page(self.site.base, viewport=WIDE)
        log_in(page, "lead", f"/projects/{self.id}{path}")
        return page


@pytest.fixture(scope="module")
def project(site):
    """For the tests that export nothing."""
    return ReplyProject(site).label_sample()


@pytest.mark.slow
def test_overview_counts_the_sample_and_then_leads_to_the_judge(site, new_page):
    project = ReplyProject(site)
    page = project.open(new_page, "")
    expect(page.locator("#summary")).to_contain_text(f"The judge’s test needs {len(project.drawn)} more.")
    project.label_sample()
    page.reload()
    expect(page.locator("#summary")).to_contain_text("The random sample is complete, and a judge has graded the rest.")
    expect(page.locator("#next-step h3")).to_have_text(["People can stop labeling", "Export your labels"])
    page.get_by_role("link", name="See the result").click()
    expect(page.get_by_role("link", name="Export them")).to_have_class(re.compile("primary"))
    expect(page.locator("#judge-summary")).not_to_contain_text("Improve the judge")


@pytest.mark.slow
def test_poor_judge_gets_a_warning_and_its_mistakes_show_the_reply(project, new_page):
    page = project.open(new_page, "/export?keep=verdict%3Dpass&judge=lenient")
    expect(page.locator("#headline")).to_contain_text(re.compile(r"About [234]\d% of the \d+ rows to export are bad"))
    expect(page.locator("#card-remarks")).to_contain_text(re.compile(r"of the judge’s rows \(\d\d%\) are bad"))
    expect(page.locator("#start")).not_to_have_class(re.compile("primary"))
    assert faults_of(page) == []

    page.get_by_role("link", name="Why?").click()
    expect(page.get_by_role("combobox", name="Model").locator(":checked")).to_have_text("lenient")
    expect(page.locator(".next-steps h3").first).to_have_text("Improve the judge before you export")
    expect(page.get_by_role("link", name="Export them")).not_to_have_class(re.compile("primary"))
    page.get_by_role("button", name="people said fail, and the judge said pass").click()
    first = min(n for n in project.drawn if truth(n) == "fail" and n % 10)
    expect(page.locator(".cases tbody tr").first).to_contain_text(f"Reply: {reply(first)}")
    assert faults_of(page) == []
    page.get_by_role("link", name=re.compile(r"Open all \d+ in Tasks")).click()
    expect(page.locator(".marked:has(.differs) > :last-child").first).to_have_text("pass")


def test_small_train_split_offers_the_judge_or_other_shares(project, new_page):
    page = project.open(new_page, "/export")
    warning, train = page.locator("#small-train"), page.locator(".split-legend .train b")
    passed = sum(truth(n) == "pass" for n in project.drawn)
    expect(warning).to_contain_text(f"Train would get only 0 of the {passed} rows")
    warning.get_by_role("button", name="Add the judge’s verdicts").click()
    expect(train).to_have_text(str(TASKS // 2 - passed))
    expect(warning).to_be_empty()
    expect(page.locator("#headline")).to_contain_text("are ready to export")
    page.get_by_label("Use the judge’s verdict").uncheck()
    warning.get_by_role("button", name="Train on all rows").click()
    expect(train).to_have_text(str(passed))
    expect(warning).to_be_empty()


@pytest.mark.slow
def test_format_keeps_the_conditions_and_the_desk_names_the_export(site, new_page):
    project = ReplyProject(site).label_sample()
    page = project.open(new_page, "/export?keep=verdict%3Dpass&judge=right")
    for name in ("parquet", "chat"):
        page.get_by_label("Export format").select_option(name)
        expect(page.get_by_label("Answer of condition 1")).to_have_value("=pass")
        expect(page.get_by_label("Use the judge’s verdict")).to_be_checked()
    question = page.locator("#format-options [name=question]")
    question.select_option("verdict")
    expect(page.locator("#card-remarks .notice.warn")).to_contain_text("The reply in each row is the verdict")
    question.select_option("")
    expect(page.locator("#card-remarks")).not_to_contain_text("is the verdict")
    with zipfile.ZipFile(download_export(page).path()) as archive:
        lines = [line for name in archive.namelist() if "data/" in name for line in archive.read(name).splitlines()]
    written = [json.loads(line)["messages"][-1]["content"] for line in lines]
    assert sorted(written) == sorted(reply(n) for n in range(TASKS) if truth(n) == "pass")

    page.goto(f"{project.site.base}/annotate/{project.id}")
    expect(page.locator("#no-task")).to_contain_text("whose answers or verdicts you have seen")
    expect(page.locator("#no-task")).not_to_contain_text("must agree")
