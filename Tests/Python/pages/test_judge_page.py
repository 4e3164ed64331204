"""The Model page leads from connecting a judge to its corrected figure, and promises only what it knows."""

import random
import re
from urllib.parse import parse_qs, urlsplit

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, WIDE, faults_of, log_in
from support.judged_chats import COMMENT, STRICT_RULE, ChatProject, judge_of
from support.models import ModelServer
from support.planning import Project
from support.site import running_site

MARKUP = "<b>bold</b>"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


def open_page(new_page, project: Project, **options):
    page = new_page(project.site.base, **{"viewport": WIDE} | options)
    log_in(page, "lead", f"/projects/{project.id}/model")
    return page


def press(page, name) -> None:
    page.get_by_role("button", name=name).click()


def start_grading(page, url: str) -> None:
    page.get_by_label("Address", exact=True).fill(url)
    page.get_by_label("Model name").fill("grader")
    press(page, "Start grading")


def percent(share: float) -> str:
    return f"{int(100 * share + 0.5)}%"


def test_judge_is_connected_corrected_changed_and_tested_fairly(site, new_page):
    project = ChatProject(site, 500)
    page = open_page(new_page, project)
    headline = page.locator("h1")
    expect(page.locator("#judge-plan")).to_contain_text("sends 500 chats to this address. People then label about 200")
    with ModelServer(judge_of(project.chats)) as server:
        server.faults = [(401, {"error": {"message": "Incorrect API key"}})]
        start_grading(page, server.url)
        expect(page.get_by_label("Key, if it needs one")).to_have_accessible_description(re.compile("Incorrect API"))
        assert project.call("GET", "model")["model"] is None and project.call("GET", "sample")["sample"] is None

        press(page, "Start grading")
        expect(page.locator("#model-step")).to_contain_text("The judge has graded every task.")
        drawn = project.unlabeled_sample()
        expect(headline).to_contain_text(f"Label {len(drawn)} more tasks to test the judge.")
        expect(page.get_by_role("link", name="Label them")).to_be_visible()
        assert project.call("GET", "sample")["sample"]["comes_first"]
        assert not site.lead.call("GET", f"/api/v1/projects/{project.id}")["dispatch"]["prefill"]

        project.label(drawn)
        page.reload()
        corrected = project.call("GET", "model/figures")["shares"][0]["corrected"]
        own = sum(chat.verdict == "pass" for chat in project.chats) / 500
        expect(headline).to_contain_text(
            f"About {percent(corrected['value'])} of the 500 chats pass. Very likely between "
            f"{percent(corrected['interval']['low'])} and {percent(corrected['interval']['high'])}. "
            f"The judge alone says {percent(own)}.")
        export = urlsplit(page.get_by_role("link", name="Export them").get_attribute("href"))
        assert parse_qs(export.query) == {"keep": ["verdict=pass"], "judge": ["grader"]}

        missed = [chat for chat in drawn if (chat.truth, chat.verdict) == ("fail", "pass")]
        expect(page.locator(".cases")).to_have_count(0)
        press(page, f"{len(missed)} chats: people said fail, and the judge said pass")
        first_case = page.locator(".cases tbody tr").first.get_by_role("cell")
        request = missed[0].row["messages"][0]["content"]
        expect(first_case).to_contain_text([request, missed[0].reason, f"fail (2 of 2). {COMMENT}"])
        expect(first_case.first).to_contain_text(f"Last reply: {missed[0].row['messages'][-1]['content']}")
        assert faults_of(page) == []

        press(page, "Change the instructions")
        page.get_by_role("dialog").get_by_label("Instructions").fill(STRICT_RULE)
        expect(page.get_by_role("dialog")).to_contain_text(f"sends 500 chats to {server.url} again")
        page.get_by_label("Send only the labeled tasks").check()
        expect(page.get_by_role("dialog")).to_contain_text(f"{server.url} again: about {len(drawn)} chats")
        page.get_by_label("Send only the labeled tasks").uncheck()
        press(page, "Save and grade again")
        newest = page.locator("#judge-versions tbody tr").first.get_by_role("cell")
        expect(newest).to_contain_text(["Version 2 In use", f"+ {STRICT_RULE}", f"{len(drawn)} of {len(drawn)}"])
        expect(page.locator("#judge-summary")).to_contain_text("The judge graded all 500 chats.")
    expect(page.locator("#judge-summary")).to_contain_text("This figure flatters the judge.")
    press(page, re.compile(r"Label \d+ new tasks"))
    expect(page.locator("#judge-summary")).to_contain_text("Label the rest of the sample for a fair test.")
    fresh = project.unlabeled_sample()
    project.label(fresh)
    page.reload()
    expect(page.locator("#verdict-table h2")).to_have_text(
        f"The judge matched people on {len(fresh)} of {len(fresh)} chats.")
    expect(page.locator("#judge-summary")).not_to_contain_text("flatters")
    expect(page.locator("#judge-summary")).to_contain_text("Few or none of the kept ones would be bad")
    expect(page.locator("#judge-versions")).to_contain_text("compared with people on the same tasks")
    matched = sum(chat.verdict == chat.truth for chat in fresh)
    expect(page.locator("#judge-versions tbody tr").last).to_contain_text(f"{matched} of {len(fresh)}")
    expect(page.get_by_role("combobox", name="Model").locator(":checked")).to_have_text("grader, version 2")
    page.locator(".matrix button:enabled").first.click()
    page.locator(".cases tbody tr a").first.click()
    expect(page.locator("#panel")).to_contain_text("grader, version 2")
    expect(page.locator("main")).not_to_contain_text("grader#2")
    page.goto(f"{site.base}/projects/{project.id}/quality")
    expect(page.locator("#models")).to_contain_text("grader, version 2")
    expect(page.locator("#models")).to_contain_text("They can flatter that version.")
    expect(page.locator("main")).not_to_contain_text("grader#2")


@pytest.mark.slow(release=True)
def test_failed_run_continues_on_labeled_tasks_too(site, new_page):
    project = ChatProject(site, 12)
    project.label(project.chats)
    page = open_page(new_page, project)
    expect(page.locator("#judge-plan")).to_contain_text("People have labeled every task")
    with ModelServer(judge_of(project.chats)) as server:
        server.faults = [None, (402, {"error": {"message": "No credit"}})]
        start_grading(page, server.url)
        expect(page.locator("#problem")).to_contain_text("no credit left")
        press(page, "Continue")
        passed = sum(chat.truth == "pass" for chat in project.chats) / 12
        expect(page.locator("h1")).to_contain_text(f"{percent(passed)} of the 12 chats pass. People labeled all")
        expect(page.locator("#judge-summary")).to_contain_text("The judge graded all 12 chats.")
    assert project.call("GET", "sample")["sample"] is None


@pytest.mark.slow(release=True)
def test_small_project_is_labeled_whole_after_its_verdicts_are_uploaded(site, new_page):
    project = ChatProject(site, 50)
    page = open_page(new_page, project)
    page.get_by_role("radio", name="Answers that you already have").check()
    expect(page.locator("#connect")).to_contain_text("too small for a sample")
    table = "id,verdict\n" + "".join(f"{chat.row['id']},{chat.verdict}\n" for chat in project.chats)
    page.get_by_label("Table of answers").set_input_files(
        {"name": "verdicts.csv", "mimeType": "text/csv", "buffer": table.encode()})
    page.locator("[name=model]").fill(MARKUP)
    press(page, "Upload the answers")
    expect(page.locator("h1")).to_contain_text("This figure is not corrected")
    expect(page.locator(".next-steps")).to_contain_text("Label every task")
    project.label(project.chats)
    page.reload()
    expect(page.locator("h1")).to_contain_text("People labeled all of them.")


@pytest.mark.slow(release=True)
def test_chosen_labels_give_no_corrected_figure_until_a_sample_is_drawn(site, new_page):
    project = ChatProject(site, 150)
    project.import_verdicts()
    project.hide_verdicts()
    project.label([chat for chat in project.chats if chat.truth == "fail"])
    page = open_page(new_page, project)
    expect(page.locator("h1")).to_contain_text("not corrected, because there is no random sample")
    expect(page.locator("#verdict-table")).to_contain_text("These labeled tasks are no random sample")
    expect(page.get_by_role("link", name="Export them")).to_have_count(0)
    press(page, "Draw a sample")
    expect(page.locator("h1")).to_contain_text("to test the judge")
    assert project.call("GET", "sample")["sample"]["share"] == 0.5


@pytest.mark.slow(release=True)
def test_many_labels_ratings_and_comparisons_have_their_own_figures(site, new_page):
    labels, chance = [MARKUP, *"bcdefg"], random.Random(1)
    form = {"fields": [{"name": name, "type": "text"} for name in ("prompt", "old", "new")], "questions": [
        {"name": "topic", "kind": "classification", "labels": labels},
        {"name": "tone", "kind": "rating", "scale": {"lowest": 1, "highest": 5}},
        {"name": "better", "kind": "pairwise", "options": ["old", "new"]},
    ]}
    project = Project(site, kind="form", labels=[], form=form)
    project.send([{"id": n, "prompt": f"p{n}", "old": f"o{n}", "new": f"n{n}"} for n in range(200)], "items")
    truths = [
        {"id": n, "topic": chance.choice(labels), "tone": chance.randint(1, 4), "better": chance.choice("ab")}
        for n in range(200)]
    verdicts = [row | {"topic": MARKUP, "tone": row["tone"] + 1} if row["id"] % 2 else row for row in truths]
    project.send(verdicts, "verdicts", {"as": "predictions", "model": "recorded"})
    project.call("PUT", "sample", {"share": 0.5})
    drawn = {row["item"] for row in project.call("GET", "task-search?sample=true&limit=500")["tasks"]}
    answers = [row | {"annotator": "ann"} for row in truths if str(row["id"]) in drawn]
    project.send(answers, "answers", {"as": "annotations"})

    page = open_page(new_page, project, viewport=NARROW)
    expect(page.locator("#verdict-table h2")).to_contain_text(f"The judge says “{MARKUP}” too often")
    page.get_by_role("combobox", name="Answer").select_option("c")
    expect(page.locator("h1")).to_contain_text("of the 200 tasks are “c”.")
    page.locator(".cell-list button").first.click()
    expect(page.locator(".cases tbody tr").first).to_contain_text(MARKUP)
    assert faults_of(page) == []
    page.get_by_role("combobox", name="Question").select_option("tone")
    mean = project.call("GET", "model/figures?question=tone")["mean"]["corrected"]["value"]
    expect(page.locator("h1")).to_contain_text(f"The mean rating of the 200 tasks is about {mean:.2f}.")
    expect(page.locator("#verdict-table h2")).to_contain_text("The judge rates higher than people")
    assert faults_of(page) == []
    page.get_by_role("combobox", name="Question").select_option("better")
    expect(page.locator("h1")).to_contain_text("“old” wins about")
    page.reload()
    expect(page.locator("h1")).to_contain_text("“old” wins about")


@pytest.mark.slow(release=True)
def test_new_sample_is_offered_only_if_it_can_give_a_fair_test(site, new_page):
    project = ChatProject(site, 200)
    page = open_page(new_page, project)
    summary, draw = page.locator("#judge-summary"), page.get_by_role("button", name="Draw a new sample")
    with ModelServer(judge_of(project.chats)) as server:
        start_grading(page, server.url)
        expect(page.locator("#model-step")).to_contain_text("The judge has graded every task.")
        drawn = project.unlabeled_sample()
        project.label(drawn)
        page.reload()
        press(page, "Change the instructions")
        page.get_by_role("dialog").get_by_label("Instructions").fill(STRICT_RULE)
        press(page, "Save and grade again")
        expect(draw).to_be_visible()
        expect(summary).to_contain_text("The judge graded all 200 chats.")
    project.label([chat for chat in project.chats if chat not in drawn][20:])
    page.reload()
    expect(summary).to_contain_text("A fair test needs a new random sample")
    expect(draw).to_have_count(0)
