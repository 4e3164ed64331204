"""A question with `calls` is asked about each tool call of a chat."""

import json
import re

import pytest
from playwright.sync_api import expect

from support.agent_traces import chat, otlp, run, span
from support.browser import log_in
from support.form_imports import EmptyForm, fields_of, lines
from support.forms import FormTeam, choice
from support.graded_chats import TOOLS as OFFERED_TOOLS
from support.graded_chats import agent_run

RIGHT = choice("right", each="messages", calls=True)
FIELDS = fields_of(messages="chat")
# Two calls in one turn, and one in a later turn.
THREE_CALLS = chat(1) + [chat(1)[2] | {"tool_calls": chat(1)[2]["tool_calls"][:1]}]
NO_CALLS = [{"role": "user", "content": "Hi"}, {"role": "assistant", "content": "Hello"}]


def test_each_call_is_voted_on_and_exported(site, tmp_path):
    why = choice("why", each="messages", calls=True, labels=["tool", "arguments"], when={"right": ["no"]})
    form = EmptyForm(site, [RIGHT, why, choice("polite", each="messages", role="user")], messages="chat")
    form.change({"policy": "2/3"})
    form.load(lines({"messages": THREE_CALLS}))
    questions = form.call("lead", "GET", form.path)["form"]["questions"]
    assert [each.get("calls") for each in questions] == [True, True, None]
    votes = [(["yes", "no", "yes"], [None, "tool", None]), (["no", "no", "yes"], ["tool", "tool", None]),
             (["yes", "yes", "no"], [None, None, "arguments"])]
    task = form.vote(*({"right": right, "why": why, "polite": ["yes"]} for right, why in votes))
    label = {"right": ["yes", "no", "yes"], "why": [None, "tool", None], "polite": ["yes"]}
    assert json.loads(task["consensus"]["label"]) == label
    [folder] = form.exported(tmp_path, "jsonl")
    [row] = [json.loads(line) for path in folder.glob("**/train*.jsonl") for line in path.read_text().splitlines()]
    assert {name: row[name] for name in label} == label
    assert "for each tool call of `messages`" in (folder / "README.md").read_text()
    with pytest.raises(AssertionError, match="cannot change any more"):
        form.change_form(questions=[choice("right", each="messages"), choice("polite", each="messages", role="user")])


@pytest.mark.slow
def test_an_answer_needs_a_value_for_each_call(site):
    team = FormTeam(site, [RIGHT], [{"messages": THREE_CALLS}], FIELDS)
    with pytest.raises(AssertionError, match=r"each tool call of .*a list of 3 values"):
        team.answer("ann", {"right": ["yes", "yes"]})


@pytest.mark.slow
def test_a_chat_without_calls_needs_another_question(site):
    with pytest.raises(AssertionError, match="nothing that the questions ask about"):
        FormTeam(site, [RIGHT], [{"messages": NO_CALLS}], FIELDS)
    team = FormTeam(site, [RIGHT, choice("passes")], [{"messages": NO_CALLS}], FIELDS)
    assert json.loads(team.vote({"passes": "yes"}, {"passes": "yes"})["consensus"]["label"]) == {"passes": "yes"}


def test_calls_apply_only_to_a_chat_without_a_role(site):
    fields = fields_of(messages="chat", replies="text[]")
    for questions, message in [
        ([RIGHT | {"role": "assistant"}], "tool calls or about turns"),
        ([RIGHT | {"each": "replies"}], "Only a chat has tool calls"),
        ([choice("right", calls=True)], "Only a chat has tool calls"),
        ([RIGHT | {"kind": "span"}], "needs a field of the type text"),
        ([RIGHT, choice("why", each="messages", when={"right": ["no"]})], "about the same thing"),
    ]:
        with pytest.raises(AssertionError, match=message):
            FormTeam(site, questions, (), fields)


@pytest.mark.slow
def test_each_result_in_a_message_becomes_a_turn(site):
    results = [{"type": "tool_result", "tool_use_id": "a", "content": [{"type": "text", "text": n} for n in "12"]},
               {"type": "tool_result", "tool_use_id": "b", "content": "3"}, {"type": "text", "text": "Go on."}]
    form = EmptyForm(site, messages="chat")
    form.load(lines({"messages": [{"role": "user", "content": results}]}))
    assert form.fields()[0]["messages"] == [
        {"role": "tool", "tool_call_id": "a", "content": "1\n2"}, {"role": "tool", "tool_call_id": "b", "content": "3"},
        {"role": "user", "content": "Go on."}]


@pytest.mark.slow
def test_dropped_traces_start_a_project_that_checks_an_agent(site, new_page):
    greeted = [span(n, 1, input=[*NO_CALLS, {"role": "user", "content": f"Where is parcel {n}?"}]) for n in (2, 3)]
    page = new_page(site.base)
    log_in(page, "lead", "/new")
    file = {"name": "runs.json", "mimeType": "text/plain", "buffer": json.dumps(otlp(run(1) + greeted)).encode()}
    page.locator(".drop:visible input").set_input_files(file)
    expect(page.locator("[name=template]")).to_have_value("check-agent")
    expect(page.locator("#first-task")).to_contain_text("Is this call right?")
    expect(page.get_by_role("group", name="What to show").get_by_role("checkbox")).to_have_count(1)
    repetition = page.locator("[name='form.questions.0.each']")
    expect(repetition.locator("option")).to_contain_text(["Once", "tool call", "assistant’s turns", "For each turn"])
    for index, summary in [(2, "assistant’s turns"), (1, "tool call")]:
        repetition.select_option(index=index)
        expect(page.locator("summary", has_text="Is this call right?")).to_contain_text(summary)
    page.get_by_role("button", name="Start labeling").click()
    expect(page.locator("#outcome")).to_contain_text("2 spans without messages left out")

    [project] = [each for each in site.lead.call("GET", "/api/v1/projects")["projects"] if each["name"] == "runs"]
    question = project["form"]["questions"][0]
    assert (question["each"], question["calls"], question.get("role")) == ("messages", True, None)
    page.goto(f"/projects/{project['id']}/tasks")
    for request in ("Is it dry in town 1?", "Hi · Where is parcel 2?", "Hi · Where is parcel 3?"):
        expect(page.locator("main tbody").first).to_contain_text(request)


@pytest.mark.slow
def test_template_for_agents_shows_a_tables_tools_as_one_text(site, new_page):
    rows = [{"messages": agent_run(order, "It has shipped."), "tools": OFFERED_TOOLS} for order in range(8)]
    page = new_page(site.base)
    log_in(page, "lead", "/new")
    file = {"name": "offered.jsonl", "mimeType": "text/plain", "buffer": lines(*rows).encode()}
    page.locator(".drop:visible input").set_input_files(file)
    expect(page.get_by_role("group", name="What to show").get_by_role("checkbox", name="tools")).to_be_checked()
    page.get_by_role("button", name="Start labeling").click()
    expect(page).not_to_have_url(re.compile("/new"))
    [project] = [each for each in site.lead.call("GET", "/api/v1/projects")["projects"] if each["name"] == "offered"]
    tools = project["form"]["fields"][1]
    assert (tools["name"], tools["type"], tools.get("list", False)) == ("tools", "text", False)


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("width, height", [(1280, 720), (390, 700)])
def test_set_up_scrolls_the_last_question_clear_of_its_fixed_bar(site, new_page, width, height):
    page = new_page(site.base, viewport={"width": width, "height": height})
    log_in(page, "lead", "/new")
    file = {"name": "runs.json", "mimeType": "text/plain", "buffer": json.dumps(otlp(run(1))).encode()}
    page.locator(".drop:visible input").set_input_files(file)
    for title in ("Does the whole run pass?", "What went wrong?"):
        question = page.locator("summary", has_text=title)
        question.focus()
        box, bar = question.bounding_box(), page.locator(".launch").bounding_box()
        assert box["y"] >= 0 and box["y"] + box["height"] <= bar["y"]
