"""One person tests a judge with the template for agents, and the pages account for every task on the way."""

import json
import re

import pytest
from playwright.sync_api import expect

from support.browser import WIDE, faults_of, log_in
from support.judged_chats import make_chats
from support.planning import Project
from support.program import REPOSITORY
from support.site import running_site

#: Its first question is about each call, and its second is the verdict.
FORM = json.loads((REPOSITORY / "static/gallery/check-agent.json").read_text())["form"]


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data") as running:
        yield running


class AgentProject(Project):
    """Has 200 chats. One answer settles a chat."""

    def __init__(self, site):
        super().__init__(site, kind="form", labels=[], form=FORM, policy="1/1", dispatch={"prefill": False})
        self.chats = {chat.row["id"]: chat for chat in make_chats(200)}
        self.send([chat.row for chat in self.chats.values()], "chats")

    def start_test(self) -> None:
        rows = [{"id": name, "verdict": chat.verdict} for name, chat in self.chats.items()]
        self.send(rows, "verdicts", {"as": "predictions", "model": "recorded"})
        self.call("PUT", "sample", {"share": 0.5, "unit": "task", "comes_first": True})

    def tasks(self, query: str) -> list[dict]:
        return self.call("GET", f"task-search?{query}&limit=500")["tasks"]

    def answer(self, task: dict) -> dict:
        chat = self.chats[task["item"]]
        calls = sum(len(message.get("tool_calls", [])) for message in chat.row["messages"])
        return {"call": ["right"] * calls, "verdict": chat.truth}

    def label(self, tasks: list[dict]) -> None:
        rows = [{"id": task["item"], "annotator": "ann"} | self.answer(task) for task in tasks]
        self.send(rows, "answers", {"as": "annotations"})

    def label_in_order(self, count: int) -> None:
        """Holds ten tasks at a time, as the labeling screen does."""
        tasks = {task["id"]: task for task in self.tasks("state=open")}
        for _ in range(count):
            served = self.call("POST", "assignments?take=10")
            answer = json.dumps(self.answer(tasks[served["task"]["id"]]))
            path = f"/api/v1/assignments/{served['assignment']['id']}/annotation"
            self.site.lead.call("POST", path, {"answer": answer})

    def open(self, new_page, path: str):
        page = new_page(self.site.base, viewport=WIDE)
        log_in(page, "lead", f"/projects/{self.id}{path}")
        return page


def test_overview_leads_to_the_judge_and_a_cell_to_its_tasks_and_back(site, new_page):
    project = AgentProject(site)
    page = project.open(new_page, "")
    expect(page.locator("#next-step")).to_contain_text("can grade every chat as a judge")
    project.start_test()
    project.label(project.tasks("sample=true"))
    page.reload()
    page.get_by_role("link", name="See the result").click()
    expect(page.locator("#judge-summary")).to_contain_text("Questions about each tool call get no figure.")

    cell = page.get_by_role("button", name="people said pass, and the judge said pass")
    count = int(cell.locator("b").inner_text())
    cell.click()
    first = page.locator(".cases tbody tr a").first
    [task] = [task for task in project.tasks("sample=true") if f"#{task['number']}" == first.inner_text()]
    first.click()
    turns = [turn["content"] for turn in project.chats[task["item"]].row["messages"] if turn["role"] != "tool"]
    expect(page.locator("#panel")).to_contain_text(turns[0])
    expect(page.locator("#panel")).to_contain_text(turns[-1])
    page.go_back()
    expect(cell).to_have_attribute("aria-pressed", "true")
    page.get_by_role("link", name=f"Open all {count} in Tasks").click()
    expect(page.locator("#range")).to_contain_text(re.compile(rf"\b{count}\b"))
    page.get_by_role("button", name="More actions").click()
    expect(page.get_by_text("Show answers", exact=True)).to_be_visible()


@pytest.mark.slow(release=True)
def test_numbers_of_an_unfinished_sample_add_up(site, new_page):
    project = AgentProject(site)
    project.start_test()
    drawn = len(project.tasks("sample=true"))
    project.label(project.tasks("sample=false")[:4])
    project.label_in_order(35)
    sample = project.call("GET", "model/figures")["sample"]
    assert (sample["labeled"], sample["lost"]) == (35, 0), "tasks that were only leased ahead must not count as lost"
    page = project.open(new_page, "/model")
    summary = page.locator("#judge-summary")
    expect(summary).to_contain_text("labeled 35 at random, without seeing its verdicts. 4 more labels are outside")
    expect(summary).to_contain_text(f"Labeled: 35 of its {drawn} chats. Still to label: {drawn - 35}.")
    expect(summary).to_contain_text(f"The export also leaves out {drawn - 35} tasks of the sample")
    assert faults_of(page) == []

    served = project.call("POST", "assignments?take=10")
    site.lead.call("DELETE", f"/api/v1/assignments/{served['assignment']['id']}")
    page.reload()
    expect(summary).to_contain_text("allows for 1 drawn task that is begun, skipped or contested")


@pytest.mark.slow(release=True)
def test_labeling_screen_counts_down_the_sample_but_not_for_annotators(site, new_page):
    project = AgentProject(site)
    project.start_test()
    last, *others = project.tasks("sample=true")
    project.label(others)
    page = project.open(new_page, "/model")
    page.get_by_role("link", name="Label them").click()
    expect(page.locator("#tasks-left")).to_have_text("1 task of the sample left")
    expect(page.locator("#answer-form[data-task]")).to_be_visible()
    address = page.url
    with page.expect_response("**/annotation"):
        for _ in range(len(project.answer(last)["call"]) + 1):
            page.keyboard.press("1")
        page.keyboard.press("Control+Enter")
    expect(page.locator("#goal")).to_contain_text("The sample is labeled.")
    assert faults_of(page) == []
    page.get_by_role("link", name="See the result").click()
    expect(page.locator("h1")).to_contain_text("of the 200 chats pass.")

    site.add_annotator("bea")
    annotator = new_page(site.base, viewport=WIDE)
    log_in(annotator, "bea", address.removeprefix(site.base))
    expect(annotator.locator("#tasks-left")).to_contain_text("tasks left")
    expect(annotator.locator("#goal")).to_be_empty()


@pytest.mark.slow(release=True)
def test_discarded_tasks_are_named_and_a_new_sample_states_its_cost(site, new_page):
    project = AgentProject(site)
    project.start_test()
    drawn = project.tasks("sample=true")
    project.label(drawn)

    def discard(tasks: list[dict]) -> None:
        project.call("POST", "task-actions", {"action": "discard", "tasks": [task["id"] for task in tasks]})

    discard(drawn[:3] + project.tasks("sample=false")[:2])
    page = project.open(new_page, "/model")
    summary = page.locator("#judge-summary")
    expect(summary).to_contain_text("The figure leaves out 5 discarded tasks. The judge graded all 195 chats.")
    expect(summary).to_contain_text("allows for 3 drawn tasks that were discarded")

    discard(drawn[3:38])
    page.reload()
    page.get_by_role("button", name="Draw a new sample").click()
    dialog, labeled = page.get_by_role("dialog", name="Draw a new sample?"), (len(drawn) - 38 + 1) // 2
    expect(dialog).to_contain_text("replaces the sample with about 80 chats")
    expect(dialog).to_contain_text(
        f"About {labeled} of them will have a label already, so people label about {80 - labeled} more.")
    dialog.get_by_role("button", name="Draw a new sample").click()
    expect(summary).not_to_contain_text("Draw a new sample")
    assert project.call("GET", "sample")["sample"]["lost"] == []
