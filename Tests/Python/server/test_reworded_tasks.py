"""On request, rewordings share a split or a group."""

import json
import subprocess

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.data_checks import DataCheck
from support.gate import Project
from support.measure import measure, values
from support.program import quorum_binary
from support.rewordings import TEST, TRAIN, reworded

TWINS = [reworded(text) for text in TEST[:20]]


def labeled(site, **splits) -> Project:
    rows = [{"text": text, "split": split, "label": "yes"} for split, texts in splits.items() for text in texts]
    return Project(site.lead, site.data).add_items(rows)


def test_freezing_ties_them_once_and_for_later_versions(site_on_each_database):
    site = site_on_each_database
    project = labeled(site, train=TWINS + TRAIN[:30], test=TEST)
    where = ["--data", site.data, "--project", str(project.id), *site.options]

    def leaks(**draft) -> int:
        version = project.call("POST", "versions", draft)["name"]
        report = measure(*where, "--version", version, "--checks", "leakage.semantic")
        return sum(pair["rows"] for pair in values(report, "leakage.semantic")["pairs"])

    assert leaks(keep_splits=True) == 20
    subprocess.run([quorum_binary(), "version", "freeze", "--by", "lead", "--tie-rewordings", *where], check=True)
    assert leaks(tie_rewordings=True) == leaks(keep_splits=True) == 0
    assert [tie["tasks"] for tie in project.call("GET", "split-ties")["ties"]] == [40]


def test_the_form_does_not_empty_a_split(site, new_page):
    project, page = labeled(site, train=TEST, test=TWINS), new_page(site.base)
    page.expected.append("422")
    log_in(page, "lead", f"/projects/{project.id}/export")
    page.get_by_role("button", name="Change").click()
    page.get_by_label("Keep paraphrases").check()
    page.get_by_role("button", name="Freeze a version").click()
    expect(page.locator("#plan")).to_contain_text("would leave a split empty")
    assert project.call("GET", "split-ties")["ties"] == []


@pytest.mark.slow
def test_a_checked_data_set_is_cleaned_of_them(site):
    files = {"train.csv": TWINS + TRAIN[:30], "test.csv": TEST}
    check = DataCheck(site.lead, {name: "\n".join(["text", *texts]).encode() for name, texts in files.items()})
    assert check.run(join_similar=True)["outcome"]["cleaned"]["moved"] == 20


@pytest.mark.slow
def test_groups_by_meaning_leave_out_what_differs_in_substance(site, new_page):
    alike = [
        ("My parcel from Oslo hasn't arrived in 3 weeks", "In three weeks, my Oslo parcel has not arrived"),
        ("Where can I change my delivery address?", "My delivery address: where can I change it?"),
    ]
    unlike = [
        ("Please refund 15 euros for that broken blue kettle", "For that broken blue kettle, please refund 50 euros"),
        ("Our freezer display shows -5 degrees today", "Today our freezer display shows 5 degrees"),
        ("Gestern war das Essen im Hotel gut", "Das Essen im Hotel war gestern nicht gut"),
        ("This film is not dull but clever throughout", "Throughout, this film is not clever but dull"),
        ("Kindly lock every company credit card now", "Now kindly unlock every company credit card"),
        ("Switch all kitchen ceiling lights on tonight", "Switch all kitchen ceiling lights off tonight"),
    ]
    project, page = Project(site.lead, site.data), new_page(site.base)
    lines = "\n".join(json.dumps({"text": text}) for pair in alike + unlike for text in pair)
    site.lead.call("POST", f"{project.root}/imports?filename=a.jsonl&as=items", lines.encode(), "text/plain")
    log_in(page, "lead", f"/projects/{project.id}/review?show=similar")
    page.locator("#pane").get_by_role("button", name="Find similar tasks").click()
    page.get_by_label("What may differ").select_option("the wording")
    page.get_by_role("button", name="Search").click()
    expect(page.locator("#inbox a")).to_contain_text(["delivery address"])
    project.call("POST", "groups", {"basis": "text", "by_meaning": True, "likeness": 0.5})
    assert [each["group"]["tasks"] for each in project.call("GET", "groups")["groups"]] == [2, 2]
    with pytest.raises(AssertionError, match="classified or rated"):
        project.call("POST", "groups", {"basis": "answer", "by_meaning": True})
