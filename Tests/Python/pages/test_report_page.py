"""A version's report leads to its tasks, repairs its findings, and shows in the next version that they are gone."""

import json
import re

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in, open_finding
from support.forms import FormTeam
from support.gate import Project, items, sentence
from support.measure import measure
from support.program import REPOSITORY

COPIES = "Copies across splits"


def open_report(site, new_page, project: Project, **options):
    page = new_page(site.base, **options)
    log_in(page, "lead", f"/projects/{project.id}/export?show=report&version=v1")
    return page


def check_next_version(page, finding: str) -> None:
    page.get_by_role("article", name=finding).get_by_role("button", name="Make and check the next version").click()
    expect(page.get_by_role("region", name="Gone since v1")).to_contain_text(finding)
    expect(page.get_by_role("article", name=finding)).to_have_count(0)


def test_every_check_has_its_words():
    checks = [check["id"] for check in measure(REPOSITORY / "examples/reviews.csv")["checks"]]
    catalogue = json.loads((REPOSITORY / "static/locales/en.json").read_text())
    assert {f"finding.{check}.{part}" for check in checks for part in ("name", "meaning", "advice")} <= catalogue.keys()


def test_the_pages_name_problems_as_the_program_does():
    sources = "".join(path.read_text() for path in (REPOSITORY / "Sources/DataMeasures/Checks").rglob("*.swift"))
    titles = set(re.findall(r'let problemTitle = "(.+)"', sources))
    catalogue = json.loads((REPOSITORY / "static/locales/en.json").read_text())
    assert titles and titles <= {text for key, text in catalogue.items() if key.startswith("problem.name.")}


@pytest.mark.slow
def test_copies_are_discarded_with_undo_and_the_next_version_is_fit(site, new_page):
    project = Project(site.lead, site.data).add_items(items(leaks=True, count=26)).freeze()
    page = open_report(site, new_page, project)
    expect(page.get_by_role("heading", level=1)).to_contain_text("Do not train on v1 yet.")
    finding = open_finding(page, COPIES)
    expect(finding).to_contain_text("2 of 26, 7.7%")
    assert not re.search(r"--[a-z]|leakage\.[a-z]|[0-9a-f]{12}", page.locator("main").inner_text())

    finding.get_by_role("link", name="See the 4 tasks").click()
    expect(page.locator("tbody tr")).to_have_count(4)
    page.go_back()
    finding.get_by_role("button", name="Discard 2 copies").click()
    expect(finding).to_contain_text("2 copies are discarded.")
    page.get_by_role("button", name="Undo").click()
    finding.get_by_role("button", name="Discard 2 copies").click()
    expect(finding).to_contain_text("2 copies are discarded.")
    page.reload()
    check_next_version(page, COPIES)
    assert project.call("GET", "versions")["versions"][-1]["examples"] == 50
    expect(page.get_by_role("heading", level=1)).to_contain_text("v2 is fit to train on.")


@pytest.mark.slow(release=True)
def test_a_search_that_left_rows_out_is_named_below_the_headline(site, new_page):
    def add_gap(route):
        report = route.fetch().json()
        gap = {"subject": "outliers", "cause": "size", "rows": 9, "of_rows": 50}
        next(check for check in report["checks"] if check["id"] == "integrity.outliers")["not_searched"] = [gap]
        route.fulfill(json=report | {"problems": []})

    project = Project(site.lead, site.data).add_items(items(leaks=False, count=26)).freeze()
    page = new_page(site.base)
    page.route("**/report.json*", add_gap)
    log_in(page, "lead", f"/projects/{project.id}/export?show=report&version=v1")
    heading = page.get_by_role("heading", level=1)
    expect(heading).to_contain_text("Not everything was searched. No problem was found in what was searched.")
    expect(page.locator("#status")).to_contain_text(re.compile("did not search everything: .*Outliers"))


@pytest.mark.slow
def test_a_manager_accepts_a_problem_and_reopens_it(site, new_page):
    project = Project(site.lead, site.data).add_items(items(leaks=True, count=26)).freeze()
    page = open_report(site, new_page, project)
    page.get_by_role("article", name=COPIES).get_by_role("button", name="Accept with a reason").click()
    assert faults_of(page) == []
    page.keyboard.type("They are greetings.\n")
    expect(page.get_by_role("heading", level=1)).to_contain_text("Every problem is accepted.")
    expect(page.get_by_role("listitem").filter(has_text="lead accepted")).to_contain_text("They are greetings.")
    page.get_by_role("button", name="Reopen").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("2 of the 26 rows in test have a copy in train.")


@pytest.mark.slow(release=True)
def test_copies_that_are_kept_together_move_to_training(site, new_page):
    others = [{"text": sentence(row), "group": f"cy-{row}", "label": ["no", "yes"][row % 2]} for row in range(10, 18)]
    # Without imported splits, freezing would keep the copies together by itself.
    rows = [row | {"split": "train" if row["group"] == "ada" else "test"} for row in items(leaks=True) + others]
    project = Project(site.lead, site.data).add_items(rows)
    project.call("POST", "versions", {"keep_splits": True})
    page = open_report(site, new_page, project)
    open_finding(page, COPIES).get_by_role("button", name="Keep them in one split").click()
    check_next_version(page, COPIES)
    expect(page.get_by_role("region", name="Kept in one split")).to_contain_text("4 tasks")
    page.get_by_role("link", name="See what changed").click()
    page.get_by_role("dialog", name="Version v2").locator("summary", has_text="Changes").click()
    expect(page.get_by_role("dialog", name="Version v2")).to_contain_text("From test to train: 6")


@pytest.mark.slow(release=True)
def test_doubted_labels_are_asked_again(site, new_page):
    rows = items(leaks=False)
    project = Project(site.lead, site.data).add_items([*rows, rows[0] | {"label": "yes"}]).freeze()
    page = open_report(site, new_page, project)
    finding = open_finding(page, "Conflicting labels")
    finding.get_by_role("button", name="Send 2 tasks to people").click()
    expect(finding).to_contain_text("2 tasks are waiting for a new decision.")
    expect(page.get_by_role("article", name="Duplicates", exact=True)).to_contain_text("have different labels")
    # Nobody else is in the project, so the tasks come back to the lead.
    for _ in range(2):
        served = project.call("POST", "assignments")
        site.lead.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": "no"})
    page.locator("#steps").get_by_role("button", name="Make and check the next version").click()
    expect(page.get_by_role("region", name="Gone since v1")).to_contain_text("Conflicting labels")
    assert project.call("GET", "versions")["versions"][-1]["examples"] == 13


@pytest.mark.slow
def test_a_version_with_one_split_is_not_called_fit(site, new_page):
    project = Project(site.lead, site.data).add_items(items(leaks=False)[:6]).freeze()
    assert project.export()["state"] == "done"
    page = open_report(site, new_page, project)
    expect(page.get_by_role("heading", level=1)).to_contain_text("v1 was not checked for leakage.")
    page.goto(f"/projects/{project.id}/export")
    expect(page.get_by_text("Leakage not checked").first).to_be_visible()
    expect(page.locator("main")).not_to_contain_text("fit to train", ignore_case=True)
    expect(page.locator(".verdict.pass")).to_have_count(0)


@pytest.mark.slow(release=True)
def test_a_small_version_is_not_called_fit(site, new_page):
    project = Project(site.lead, site.data).add_items(items(leaks=False)).freeze()
    page = open_report(site, new_page, project)
    expect(page.get_by_role("heading", level=1)).to_contain_text("v1 is too small to tell how good it is.")
    expect(page.locator("#status")).to_contain_text("at least 50 examples")
    page.goto(f"/projects/{project.id}/export")
    expect(page.get_by_text("Too small to tell", exact=True).first).to_be_visible()
    expect(page.locator("main")).not_to_contain_text("fit to train", ignore_case=True)
    expect(page.locator(".verdict.pass")).to_have_count(0)


@pytest.mark.slow(release=True)
def test_a_rarer_spelling_of_a_label_leads_to_merging(site, new_page):
    project = Project(site.lead, site.data, labels=("no", "yes", "Yes"))
    project.add_items([*items(leaks=False), {"text": sentence(99), "group": "ada", "label": "Yes"}]).freeze()
    page = open_report(site, new_page, project)
    merge = open_finding(page, "Inconsistent values").get_by_role("link", name="Merge the labels")
    expect(merge).to_be_visible()
    expect(page.get_by_role("button", name="Discard")).to_have_count(0)
    merge.click()
    expect(page.get_by_role("checkbox", name="Select Yes", exact=True)).to_be_visible()


@pytest.mark.slow(release=True)
def test_low_agreement_says_what_experts_have_decided(site, new_page):
    rows = items(leaks=False)
    project = Project(site.lead, site.data, policy="2/2").add_items(rows)
    others = {"no": "yes", "yes": "no"}
    project.add_answers("di", [others[row["label"]] if at < 3 else row["label"] for at, row in enumerate(rows)])
    project.call("POST", "task-actions", {"action": "label", "label": "no", "filter": {"state": "contested"}})
    page = open_report(site, new_page, project.freeze())
    finding = open_finding(page, "Annotators who disagree")
    expect(finding).to_contain_text("does not change them")
    expect(finding).to_contain_text("Nothing is left to decide")
    expect(finding.get_by_role("link", name="Check a sample")).to_be_visible()
    expect(finding).to_contain_text("A reviewer has decided 3 tasks")


@pytest.mark.slow(release=True)
def test_a_stopped_export_leads_to_the_recordings_in_german(site, new_page):
    project = Project(site.lead, site.data, "transcription").add_speech(leaks=True).freeze()
    assert project.export()["state"] == "failed"
    page = new_page(site.base, locale="de-DE")
    log_in(page, "lead", f"/projects/{project.id}/export")
    page.get_by_role("link", name="Gestoppt").click()
    finding = open_finding(page, "Kopien in mehreren Splits")
    expect(page.locator("#status")).to_contain_text("nicht mit ihrem Ton verglichen")
    with page.expect_response(re.compile("/audio$")) as played:
        finding.get_by_role("button", name=re.compile("abspielen")).first.click()
    assert played.value.ok


@pytest.mark.slow
def test_report_of_a_version_does_not_speak_of_cleaning(site, new_page):
    def add_remarks(route):
        report = route.fetch().json()
        report["problems"][0]["remarks"] = [
            {"text": "After cleaning: 2.", "message": json.dumps(["after cleaning, these remain: ", "2"])},
            {"text": "Another remark."}]
        route.fulfill(json=report)

    project = Project(site.lead, site.data).add_items(items(leaks=True, count=26)).freeze()
    page = new_page(site.base)
    page.route("**/report.json", add_remarks)
    log_in(page, "lead", f"/projects/{project.id}/export?show=report&version=v1")
    expect(page.locator("#report")).to_contain_text("Another remark.")
    expect(page.locator("#report")).not_to_contain_text("cleaning")


@pytest.mark.slow
def test_ratings_have_the_same_alpha_in_the_report_as_on_quality(site, new_page):
    rows = [{"id": n, "text": sentence(n)} for n in range(20)]
    team = FormTeam(site, [{"name": "stars", "kind": "rating"}], rows, [{"name": "text"}], "2/2")
    team.import_rows([
        {"id": n, "annotator": f"old {person}", "stars": 1 + n % 3 + person * (n % 2)}
        for n in range(20) for person in range(2)], "&as=annotations")
    team.call("lead", "POST", f"{team.path}/versions", {})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/quality")
    alpha = page.locator("#agreement b.number").inner_text()
    page.goto(f"{team.path}/export?show=report&version=v1")
    expect(open_finding(page, "Annotators who disagree")).to_contain_text(alpha)


@pytest.mark.slow(release=True)
def test_an_export_that_passes_its_gate_tells_of_a_serious_problem_and_of_ties(site, new_page):
    names = ["prompt", "tuned", "base"]
    rows = [{"id": n} | {name: sentence(3 * n + at) for at, name in enumerate(names)} for n in range(60)]
    better = {"name": "better", "kind": "pairwise", "options": names[1:]}
    team = FormTeam(site, [better], rows, [{"name": name} for name in names], "2/3")
    team.import_rows([
        {"id": n, "annotator": f"old {person}", "better": ["a", "b", "tie"][(n + (person == n // 20)) % 3]}
        for n in range(60) for person in range(3)], "&as=annotations")
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/export")
    page.get_by_role("radio", name="DPO").check()
    with page.expect_download():
        page.get_by_role("button", name="Check and export").click()
    expect(page.locator("#warnings")).to_contain_text("neither option is better were left out: 20.")
    expect(page.locator("h1")).to_contain_text("the report found a serious problem")
