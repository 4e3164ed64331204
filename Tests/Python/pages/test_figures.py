"""A figure that appears on two pages, or on a page and in an export, is the same in both."""

import csv
import re
import zipfile
from collections import Counter

import openpyxl
import pyarrow.parquet as pq
import pytest
from playwright.sync_api import expect

from support.browser import WIDE, faults_of, log_in
from support.desk import Team
from support.export_page import export_row, open_version
from support.forms import FormTeam
from support.spreadsheets import accept_suggestions, csv_rows


def create_team(site) -> Team:
    """Of 80 tasks, people have settled 60 and a model 10. One is contested, and one flagged. Cy is careless."""
    team = Team(site, ["ann", "bob", "cy"], 0, "2/3", labels=["cat", "dog", "eel"])
    rows = "".join(f"{n},{'@' * (n < 4)}w{n * 7919} x{n * 104729},g{n // 3}\n" for n in range(80))
    team.import_table("id,text,group\n" + rows, "filename=t.csv&keep_table=true")
    truth = ["cat", "cat", "dog"] * 20
    votes = [(n, "cy", "eel" if n > 20 else label) for n, label in enumerate(truth)]
    votes += [(n, name, label) for n, label in enumerate(truth) for name in ("ann", "bob")]
    votes += [(60, "ann", "cat"), (60, "bob", "dog"), (60, "cy", "eel")]
    table = "id,annotator,label\n" + "".join(f"{n},{name},{label}\n" for n, name, label in votes)
    team.import_table(table, "filename=votes.csv&as=annotations")
    accept_suggestions(team, range(63, 73), "dog")
    team.call("lead", "POST", f"/tasks/{team.tasks()[-1]['id']}/flags", {"reason": "question", "note": "A pet?"})
    return team


@pytest.fixture(scope="module")
def team(site):
    """For the tests that change no task and freeze no version."""
    return create_team(site)


@pytest.fixture
def page(site, new_page):
    return new_page(site.base, viewport=WIDE)


def downloaded(page, button: str):
    with page.expect_download() as download:
        page.get_by_role("button", name=button, exact=True).click()
    return download.value.path()


@pytest.mark.slow
def test_the_counts_of_tasks_and_labels_are_those_of_the_spreadsheet(team, page):
    log_in(page, "lead", f"{team.path}/export")
    expect(page.locator("h1")).to_have_text("70 of 80 rows are ready to export. 10 tasks have no label yet.")
    rows = list(csv.DictReader(downloaded(page, "Export").read_text("utf-8-sig").splitlines()))
    labels = Counter(row["label"] for row in rows if row["label"])
    total, settled = len(rows), labels.total()
    by_model = sum(row["label_source"] == "model" for row in rows)
    changed = sum(row["text"].startswith("'") for row in rows)
    assert (total, settled, by_model, changed) == (80, 70, 10, 4)
    expect(page.locator("#card-counts dd")).to_have_text([str(settled), str(total - settled)])
    expect(page.locator("#contents")).to_have_text(f"The file has {total} rows.")
    expect(page.locator("#warnings")).to_contain_text(f"{changed} texts begin with")
    assert faults_of(page) == []
    with downloaded(page, "Save as an Excel workbook").open("rb") as file:
        _, *cells = openpyxl.load_workbook(file).active.values
    assert [row[1] for row in cells] == [row["text"].removeprefix("'") for row in rows]

    page.goto(team.path)
    expect(page.locator("h1")).to_have_text(f"{settled} of {total} tasks are settled. 9 still need answers.")
    legend = [f"Settled {settled}", "Contested 1", "Open 9", f"A model gave {by_model} of the labels."]
    expect(page.locator(".legend li")).to_have_text(legend)
    expect(page.locator("#timeline .now")).to_have_text(str(settled))
    expect(page.locator("#label-counts li")).to_have_text([f"{name}{count}" for name, count in labels.most_common()])
    expect(page.locator("#next-step h3")).to_contain_text(["1 contested task", "1 flag or question"])
    expect(page.locator(".count.for-review")).to_have_text("2")
    expect(page.locator(".count.for-tasks")).to_have_text(str(total))
    page.goto(f"{team.path}/tasks")
    states = [f"All {total} tasks", f"{settled} settled", "9 open", "1 contested", "0 discarded"]
    expect(page.locator("#state option")).to_have_text(states)
    page.goto(f"{team.path}/review")
    expect(page.locator(".inbox-filters button")).to_contain_text(["All 2", "Contested 1", "Flags 1"])
    page.goto("/")
    expect(page.locator("main")).to_contain_text(f"{settled} of {total} settled")


def test_a_person_has_one_accuracy(team, page):
    log_in(page, "lead", f"{team.path}/quality")
    page.get_by_text("All figures").click()
    line, row = (page.locator(each, has_text=re.compile("^cy")) for each in ("#people li", "#reliability tbody tr"))
    expect(line).to_contain_text("much less often")
    without_intervals = re.sub(r"\(.*?\)", "", f"{line.inner_text()} {row.inner_text()}")
    assert re.findall(r"\d+%", without_intervals) == [f"{21 / 60:.0%}"] * 2
    expect(page.locator("#agreement")).to_contain_text("Look first at the answers of cy")
    page.goto(team.path)
    expect(page.locator("#team")).to_contain_text("much less often")
    expect(page.locator("#team")).not_to_contain_text("%")


@pytest.mark.slow
def test_the_sizes_of_the_splits_are_those_of_the_files_also_after_an_erasure(site, page):
    def sentence(sizes):
        parts = "{train} in train, {validation} in validation and {test} in test".format_map(sizes)
        return f"{sizes.total()} rows: {parts}."

    team = create_team(site)
    log_in(page, "lead", f"{team.path}/export")
    page.get_by_role("radio", name="A classifier").check()
    expect(page.locator(".split-legend b")).to_have_count(3)
    promised = page.locator(".split-legend b").all_inner_texts()
    with zipfile.ZipFile(downloaded(page, "Check and export")) as archive:
        rows = [
            (re.findall("train|validation|test", name)[-1], group)
            for name in archive.namelist() if name.endswith(".parquet")
            for group in pq.read_table(archive.open(name))["group"].to_pylist()]
    sizes = Counter(split for split, _ in rows)
    expect(page.locator("#contents")).to_contain_text(sentence(sizes))
    assert promised == [str(sizes[split]) for split in ("train", "validation", "test")]
    expect(export_row(page, "v1").get_by_role("cell").nth(3)).to_have_text(str(len(rows)))
    expect(open_version(page, "v1")).to_contain_text(sentence(sizes))

    # The page finds that the erasure has deleted the export.
    page.expected.append("404")
    team.call("lead", "POST", f"{team.path}/erasures", {"speaker": "g5", "confirm": True})
    sizes = Counter(split for split, group in rows if group != "g5")
    page.goto(f"{team.path}/export")
    expect(export_row(page, "v1").get_by_role("cell").nth(3)).to_have_text(str(sizes.total()))
    expect(page.get_by_role("link", name="Download")).to_have_count(0)
    expect(open_version(page, "v1")).to_contain_text(sentence(sizes))


@pytest.mark.slow
def test_a_task_has_one_number_and_a_winner_one_name(site, team, page):
    fields = [{"name": "prompt"}, {"name": "tuned", "title": "Reply A"}, {"name": "base", "title": "Reply B"}]
    better = {"name": "better", "kind": "pairwise", "options": ["tuned", "base"]}
    why = {"name": "why", "kind": "text", "match": "none", "optional": True}
    rows = [{"prompt": prompt, "tuned": "Yes.", "base": "No."} for prompt in ("Is it far?", "Is it late?")]
    pairs = FormTeam(site, [better, why], rows, fields)
    assert pairs.vote({"better": "b", "why": "The <b>second</b>."}, {"better": "a"}, {"better": "b"})["id"] > 1
    assert csv_rows(pairs)[0]["better_column"] == "base"
    log_in(page, "lead", pairs.path)
    expect(page.locator("#label-counts li")).to_have_text(["tuned is better0", "base is better1", "Neither is better0"])
    expect(page.locator("#team")).to_contain_text("Too few answers to compare people.")
    page.goto(f"{pairs.path}/tasks")
    panel = page.locator("#panel")
    expect(page.locator("td.cell-id")).to_have_text(["1", "2"])
    expect(page.locator("td.cell-label")).to_have_text(["base", ""])
    expect(panel).to_contain_text("2 of 3 people preferred “base”.")
    expect(panel.locator(".vote-table tr")).to_have_text(["better", "annbase", "bobtuned", "cybase", "Labelbase"])
    expect(panel.locator(".comment-quote")).to_have_text("The <b>second</b>.ann, who saw “tuned” first, then “base”")
    panel.get_by_role("button", name="Read them in full").press("Enter")
    expect(panel.locator(".compared-texts .task-field")).to_contain_text(["Yes.", "No."])
    assert faults_of(page) == []
    panel.get_by_role("button", name="Task below").press("Enter")
    expect(panel.locator("h2")).to_have_text("Task 2")
    panel.get_by_role("button", name="Back to the list").press("Enter")
    expect(panel).to_be_hidden()
    page.get_by_role("searchbox").fill("2")
    expect(page.locator("td.cell-text")).to_have_text(["Is it late?"])
