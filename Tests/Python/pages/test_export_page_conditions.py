"""The Export page of a project that grades chats: its purposes, its conditions and the judge's verdicts."""

import json
import zipfile

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.export_page import choose_for_version, download_export, export_row, start_export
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


@pytest.mark.slow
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


@pytest.mark.slow(release=True)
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


@pytest.mark.slow(release=True)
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


@pytest.mark.slow
def test_page_names_a_leak_that_only_the_kept_rows_have(site, new_page):
    """Most rows share a template, which is then ignored. Only two passing rows do, and are near duplicates."""
    template = " ".join(sentence(("template", part)) for part in range(3))

    def row(number: int, verdict: str, has_template: bool) -> dict:
        prompt = f"{template} {sentence(number)[:13]}" if has_template else sentence(number)
        split = "test" if number % 2 else "train"
        return {"prompt": prompt, "response": sentence((number, "reply")), "verdict": verdict, "split": split}

    rows = [row(n, "pass", n < 2) for n in range(30)] + [row(n, "fail", True) for n in range(30, 110)]
    graded = Graded(site, rows, [{"name": "prompt"}, {"name": "response"}]).freeze(keep_splits=True)
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export?keep=verdict%3Dpass")
    choose_for_version(page, "v1", "Export v1 again")
    start_export(page)
    expect(page.locator("#headline")).to_contain_text("fail a check that the whole version does not fail")
    [job] = [each for each in graded.call("lead", "GET", f"{graded.path}/version-jobs")["jobs"] if each["gate"]]
    failures = {failure["check"]: failure for failure in job["gate"]["failures"]}
    expect(page.locator("#unreported")).to_contain_text("Almost the same texts are in more than one split")
    expect(page.locator("#unreported")).to_contain_text(failures["leakage.near_overlap"]["examples"][0])
    expect(page.locator("#card-status")).to_have_text("Stopped")
    assert faults_of(page) == []

    page.locator("summary", has_text="Export anyway").click()
    with page.expect_download():
        page.locator("#override input").press_sequentially("To clean it\n")
    expect(page.locator("#unreported")).to_be_empty()


@pytest.mark.slow
def test_chats_are_exported_with_openais_tool_calls(site, graded, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export")
    page.get_by_label("Write tool calls as OpenAI does").check()
    rows = downloaded_rows(page)
    assert len(rows) == 10
    assert all(isinstance(row["messages"][2]["tool_calls"][0]["function"]["arguments"], str) for row in rows)
    expect(export_row(page, "v1")).to_contain_text("A chat model")
    page.reload()
    expect(page.get_by_label("Write tool calls as OpenAI does")).to_be_checked()


@pytest.mark.slow
def test_report_of_a_filtered_export_says_its_rows_and_keeps_the_judge(site, new_page):
    rows = telltale_replies(40) + [{"prompt": sentence(n), "response": "Fine.", "judge": "pass"} for n in range(6)]
    graded = Graded(site, rows, [{"name": "prompt"}, {"name": "response"}])
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export?keep=verdict%3Dpass&judge=judge")
    download_export(page)
    expect(page.locator("#headline")).to_contain_text("Your download has 46 of the version’s 86 rows.")
    expect(page.locator("#card-status")).to_contain_text("The report checks all 86 rows of v1.")

    page.locator("#card-status").get_by_role("link", name="Read the report").click()
    expect(page.locator("#status")).to_contain_text("This report is about all 86 rows of v1")
    expect(page.locator("#report")).to_contain_text("Validation and test are not a random sample")
    counts = page.locator("#report").get_by_text("checks passed").all_text_contents()
    assert len(counts) == 2 and counts[0] == counts[1]
    graded.import_rows([{"prompt": "One more?", "response": "Yes.", "verdict": "pass"}], "&as=annotations&author=ann")
    page.locator("#steps").get_by_role("button", name="Make and check the next version").click()
    expect(page.locator("#subject")).to_contain_text("Version v2")
    latest = graded.call("lead", "GET", f"{graded.path}/versions")["versions"][-1]
    assert (latest["judge"], latest["examples"]) == ("judge", 87)


def test_page_explains_what_the_sample_keeps_out(site, new_page):
    def label(tasks: list[int]) -> None:
        graded.import_rows([{"task": task, "verdict": "pass"} for task in tasks], "&as=annotations&author=ann")

    graded = Graded(site, [{"messages": agent_run(n, sentence(n)), "judge": "pass"} for n in range(160)])
    graded.call("lead", "PUT", f"{graded.path}/sample", {"share": 0.5, "unit": "task"})
    labeled = []
    while len(labeled) < 40:
        tasks = graded.call("lead", "GET", f"{graded.path}/sample")["sample"]["undecided"][:40 - len(labeled)]
        label(tasks)
        labeled += tasks
    drawn = graded.call("lead", "GET", f"{graded.path}/sample")["sample"]["tasks"]
    page = new_page(site.base)
    log_in(page, "lead", f"{graded.path}/export?keep=verdict%3Dpass&judge=judge")
    waiting = page.locator("#card-counts dt:has-text('In the sample without a label') + dd")
    expect(waiting).to_have_text(str(drawn - 40))
    expect(page.locator("#card-remarks")).to_contain_text("never take the judge’s verdict")
    expect(page.locator("#split-sizes")).to_contain_text("Rows that this keeps out of training: 40.")

    page.get_by_role("button", name="Change").click()
    for split, share in (("train", "100"), ("validation", "0"), ("test", "0")):
        page.locator(f"#split-options [name={split}]").fill(share)
    expect(page.locator(".split-legend .train b")).to_have_text(str(160 - drawn + 40))
    expect(page.locator("#split-sizes")).not_to_contain_text("random sample")
