"""Conditions on a question about each tool call, and the layouts of exported chats. A model made up the chats."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.desk import Team
from support.exports import LabeledProject, manifest_of
from support.forms import FormTeam, choice
from support.gate import sentence
from support.graded_chats import ONLY_TRAIN, VERDICT, Graded, agent_run, rows_of, turn

CALL = choice("call", title="Is this call right?", labels=["right", "wrong"], each="messages", calls=True)
RIGHT = ["--keep", "call=right", "--fail-on", "none"]


def without_calls(number: int, reply: str) -> list[dict]:
    return [turn("user", sentence(number)), turn("assistant", reply)]


def agents(site) -> Graded:
    """The last reply of each chat says what the chat is a case of."""
    return Graded(site, [
        {"messages": agent_run(0, "right"), "verdict": "pass", "call": ["right"]},
        {"messages": agent_run(1, "wrong"), "verdict": "pass", "call": ["wrong"]},
        {"messages": agent_run(2, "left blank"), "verdict": "pass"},
        {"messages": without_calls(3, "no calls"), "verdict": "pass"},
        {"messages": agent_run(4, "judged right"), "judge": "pass", "call": ["right"]},
        {"messages": agent_run(5, "calls not judged"), "judge": "pass"},
        {"messages": without_calls(6, "judged, no calls"), "judge": "pass"},
    ], questions=[CALL | {"optional": True}, VERDICT])


def test_chat_without_calls_meets_the_condition_and_unanswered_calls_do_not(site, tmp_path):
    project = agents(site)
    draft = {"ratios": ONLY_TRAIN, "judge": "judge", "keep": ["call=right"]}
    kept = project.call("lead", "POST", f"{project.path}/version-preview", draft)["kept"]
    assert (kept["by_people"], kept["by_judge"], kept["left_out"]) == (2, 2, 3)

    rows = project.freeze(judge="judge").rows("chat", tmp_path / "out", *RIGHT)
    assert {row["messages"][-1]["content"] for row in rows} == {"right", "no calls", "judged right", "judged, no calls"}
    judge = manifest_of(tmp_path / "out")["judge"]
    assert (judge["rows"], judge["left_out"]) == (2, 1)


@pytest.mark.slow
def test_sampled_chats_without_calls_count_as_good_rows_of_the_judge(site):
    rows = [{"messages": without_calls(n, "Done."), "judge": "pass"} for n in range(120)]
    project = Graded(site, rows, questions=[CALL, VERDICT])
    project.call("lead", "PUT", f"{project.path}/sample", {"share": 0.5, "unit": "task"})
    while undecided := project.call("lead", "GET", f"{project.path}/sample")["sample"]["undecided"]:
        project.import_rows([{"task": task, "verdict": "pass"} for task in undecided], "&as=annotations&author=ann")
    draft = {"judge": "judge", "keep": ["call=right"]}
    kept = project.call("lead", "POST", f"{project.path}/version-preview", draft)["kept"]
    assert kept["by_judge"] > 30 and kept["left_out"] == 0
    assert kept["bad"] <= 1 and kept["max_bad"] < 10


def test_text_without_spans_meets_a_condition_on_each_span(site):
    spans = {"name": "names", "kind": "span", "labels": ["person"]}
    project = FormTeam(site, [spans, choice("famous", each="names")], policy="1/1")
    project.vote({"names": []})
    preview = project.call("lead", "POST", f"{project.path}/version-preview", {"keep": ["famous=yes"]})
    assert preview["kept"]["examples"] == 1


@pytest.mark.slow
def test_page_words_the_condition_and_forgets_it_without_an_export(site, new_page):
    project = agents(site)
    page = new_page(site.base)
    log_in(page, "lead", f"{project.path}/export")
    page.get_by_label("Question of condition 1").select_option("call")
    expect(page.locator("#conditions")).to_contain_text("for every call, if there are any")
    expect(page.locator("#headline")).to_contain_text("2 of 7 chats are ready")
    page.reload()
    expect(page.get_by_label("Question of condition 1")).to_have_value("verdict")


@pytest.mark.slow
def test_string_arguments_give_calls_and_their_results_ids(site, tmp_path):
    def call(tool: str, **more) -> dict:
        return {"type": "function", "function": {"name": tool, "arguments": {"order": 1}}} | more

    chat = [
        turn("user", "Where is my order, and what did it cost?"),
        turn("assistant", "") | {"tool_calls": [call("track"), call("price"), call("stock", id="call_2")]},
        turn("tool", "9 euros") | {"name": "price"},
        turn("tool", "3 left") | {"tool_call_id": "call_2"},
        turn("tool", "In Oslo"),
        turn("assistant", "") | {"tool_calls": [call("track")]},
        turn("tool", "Still in Oslo"),
        turn("assistant", "It is in Oslo, and cost 9 euros."),
    ]
    project = Graded(site, [{"messages": chat, "verdict": "pass"}]).freeze()
    options = ["--keep", "verdict=pass", "--fail-on", "none"]
    [row] = project.rows("chat", tmp_path / "openai", *options, "--style", "string-arguments")
    calls = [each for message in row["messages"] for each in message["tool_calls"] or []]
    assert [each["id"] for each in calls] == ["call_1", "call_3", "call_2", "call_4"]
    assert all(json.loads(each["function"]["arguments"]) == {"order": 1} for each in calls)
    results = [message["tool_call_id"] for message in row["messages"] if message["role"] == "tool"]
    assert results == ["call_3", "call_2", "call_1", "call_4"]
    assert "call_1" not in json.dumps(project.rows("chat", tmp_path / "plain", *options))


LANGCHAIN_FORMS = {
    "model_dump": lambda kind, name, fields: fields | {"type": kind},
    "messages_to_dict": lambda kind, name, fields: {"type": kind, "data": fields | {"type": kind}},
    "dumpd": lambda kind, name, fields: {
        "lc": 1, "type": "constructor", "id": ["langchain", "schema", "messages", name], "kwargs": fields},
}


@pytest.mark.parametrize("form", LANGCHAIN_FORMS)
def test_langchain_messages_in_a_comparison_are_exported_as_chats(site, tmp_path, form):
    def messages(reply: str) -> str:
        turns = [
            ("system", "SystemMessage", "Be brief."), ("human", "HumanMessage", "Sky?"), ("ai", "AIMessage", reply)]
        return json.dumps([
            LANGCHAIN_FORMS[form](kind, name, {"content": text, "additional_kwargs": {}, "name": None})
            for kind, name, text in turns])

    project = Team(site, ["ann"], 0, kind="pairwise", labels=[])
    row = {"text": "Sky?", "a": messages("Blue"), "b": messages("Red")}
    project.import_table(json.dumps(row) + "\n", "filename=pairs.jsonl")
    project.answer("ann", "a")
    project.call("lead", "POST", f"{project.path}/versions", {"ratios": ONLY_TRAIN})
    done = LabeledProject(site.data, str(project.id), "").export(
        "preference", tmp_path / "out", "--fail-on", "none", *site.options)
    assert done.returncode == 0, done.stderr
    [pair] = rows_of(tmp_path / "out")
    assert pair["prompt"] == [{"role": "system", "content": "Be brief."}, {"role": "user", "content": "Sky?"}]
    assert sorted([pair["chosen"], pair["rejected"]], key=str) == [
        [{"role": "assistant", "content": reply}] for reply in ("Blue", "Red")]
