"""The Export page of a project that grades chats: its purposes, its conditions and the judge's verdicts."""

import json
import zipfile

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.export_page import download_export, export_row, start_export
from support.gate import sentence
from support.graded_chats import Graded, agent_run, telltale_replies


@pytest.fixture
def graded(site):
    """People have graded both runs of ten orders. A judge has passed five more runs, and failed one."""
    rows = [{"messages": agent_run(n, verdict), "verdict": verdict} for verdict in ("pass", "fail") for n in range(10)]
    rows += [{"messages": agent_run(n, "judged"), "judge": "pass" if n < 15 else "fail"} for n in range(10, 16)]
    return Graded(site, rows)


def downloaded_rows(page) -> list[dict]:
    with zipfile.ZipFile(download_export(page).path()) as archive:
        names = [name for name in archive.namelist() if "data/" in name and name.endswith(".jsonl")]
        return [json.loads(line) for name in names for line in archive.read(name).splitlines()]


def test_link_from_the_model_page_exports_the_passing_chats(site, graded, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export?keep=verdict%3Dpass&judge=judge")
    expect(page.locator("#purposes b")).to_have_text(["A chat model", "Preference tuning", "A grader"])
    expect(page.get_by_label("Use the judge’s verdict")).to_be_checked()
    expect(page.locator("#card-counts dt").nth(1)).to_have_text("Kept by the judge")
    people, judge = map(int, page.locator("#card-counts dd").all_inner_texts()[:2])
    expect(page.locator("#headline")).to_contain_text(f"{people + judge} of 26 chats are ready")
    expect(page.locator("#card-remarks")).to_contain_text("The number of bad rows is unknown")
    assert faults_of(page) == []

    rows = downloaded_rows(page)
    assert people == 10 and sorted((row["label_source"], row["messages"][-1]["content"]) for row in rows) == (
        [("model", "judged")] * judge + [("people", "pass")] * people)
    expect(export_row(page, "v1")).to_contain_text("A chat model")
    expect(export_row(page, "v1")).to_contain_text("only")

    page.goto(f"{site.base}{graded.path}/export")
    expect(page.get_by_label("Use the judge’s verdict")).to_be_checked()
    expect(page.get_by_label("Answer of condition 1")).to_have_value("=pass")
    expect(page.locator("#headline")).to_contain_text("That is as many as in")


@pytest.mark.slow
def test_pairs_need_a_condition_and_a_grader_sees_every_answer(site, graded, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export")
    page.get_by_role("radio", name="Preference tuning").check()
    page.get_by_role("button", name="Remove condition 1").click()
    start_export(page)
    expect(page.locator(".form-error")).to_contain_text("Add a condition")
    page.get_by_role("button", name="Add a condition").click()
    expect(page.get_by_label("Question of condition 1")).to_be_focused()
    expect(page.locator("#headline")).to_contain_text("At most 10 pairs")
    assert [row["rejected"][0]["content"] for row in downloaded_rows(page)] == ["fail"] * 10

    page.get_by_role("radio", name="A grader").check()
    expect(page.locator("#conditions select")).to_have_count(0)
    assert sorted(row["messages"][-1]["content"] for row in downloaded_rows(page)) == ["fail"] * 10 + ["pass"] * 10
    page.get_by_label("Export format").select_option(label="A spreadsheet")
    expect(page.get_by_role("radio", name="A spreadsheet")).to_be_checked()
    expect(page.locator("#rows-step")).to_be_hidden()


def rare_passes(count: int) -> list[dict]:
    return [
        {"prompt": sentence(n), "response": sentence((n, "reply")), "verdict": "fail" if n % 3 else "pass"}
        for n in range(count)]


@pytest.mark.slow
@pytest.mark.parametrize("rows, of_kept, of_version", [
    (telltale_replies(80), "v1 has warnings", "Do not train on v1"),
    (rare_passes(120), "This export of v1 is too small", "v1 is fit to train on"),
])
def test_verdict_is_about_the_kept_rows(site, new_page, rows, of_kept, of_version):
    graded = Graded(site, rows, [{"name": "prompt"}, {"name": "response"}])
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export?keep=verdict%3Dpass")
    download_export(page)
    expect(page.locator("#headline")).to_contain_text(of_kept)
    page.get_by_role("radio", name="A grader").check()
    start_export(page)
    expect(page.locator("#headline")).to_contain_text(of_version)
