"""An export of chats says what a trainer would get wrong from them. A model made up the chats."""

import json
import math
import re

import datasets
import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.exports import manifest_of
from support.gate import sentence
from support.graded_chats import CHAT, Graded, agent_run, rows_of, turn

PASSING = ["--keep", "verdict=pass", "--fail-on", "none"]
CHANGED = ["1e-12", "1.5e-10", "59.913868123456", "1.23456789012345e17", "25000000000000000000"]
REFUSED = ["12345678901234567890123", "-9223372036854775809"]
KEPT = ["0", "0.0", "0.3", "19.99", "59.9138681234", "1e-10", "1e-20", "1e300", "18446744073709551615", '"1e-12"']


def calling(number: str) -> list[dict]:
    call = {"id": "c", "type": "function", "function": {"name": "pay", "arguments": f'{{"sums":[{number}]}}'}}
    return [turn("user", f"Pay {number}."), turn("assistant", "") | {"tool_calls": [call]}]


def passing(site, chats) -> Graded:
    return Graded(site, [{"messages": chat, "verdict": "pass"} for chat in chats]).freeze()


def loaded_arguments(folder) -> dict:
    """The arguments as `datasets` loads them, by the number that the user asks for."""
    rows = datasets.load_dataset(str(folder), split="train", cache_dir=f"{folder}-cache")
    chats = [row["messages"] for row in rows]
    return {user["content"][4:-1]: reply["tool_calls"][0]["function"]["arguments"] for user, reply in chats}


def test_warning_counts_the_numbers_that_datasets_changes(site, tmp_path):
    result = passing(site, map(calling, CHANGED + KEPT)).export("chat", tmp_path / "out", *PASSING)
    loaded = {text: arguments["sums"][0] for text, arguments in loaded_arguments(tmp_path / "out").items()}
    changed = [
        text for text, value in loaded.items()
        if value != json.loads(text) and not math.isclose(value, json.loads(text), rel_tol=1e-15)]
    assert sorted(changed) == sorted(CHANGED)
    [warning] = manifest_of(tmp_path / "out")["warnings"]
    assert warning.startswith(f"In {len(CHANGED)} of the rows") and "string-arguments" in warning
    assert warning in result.stderr


@pytest.mark.slow
def test_string_arguments_keep_the_numbers_that_stop_the_load(site, tmp_path):
    project = passing(site, map(calling, REFUSED + CHANGED))
    assert "In 7 of the rows" in project.export("chat", tmp_path / "objects", *PASSING).stderr
    with pytest.raises(datasets.exceptions.DatasetGenerationError):
        loaded_arguments(tmp_path / "objects")
    assert "warning" not in project.export("chat", tmp_path / "texts", *PASSING, "--style", "string-arguments").stderr
    assert loaded_arguments(tmp_path / "texts") == {text: f'{{"sums":[{text}]}}' for text in REFUSED + CHANGED}


@pytest.mark.slow
def test_export_of_written_replies_warns_of_numbers_outside_its_files(site, tmp_path):
    row = {"messages": [*calling("1e-12"), turn("tool", "Done.")], "reply": "It is paid."}
    project = Graded(site, [row], CHAT, [{"name": "reply", "kind": "text"}]).freeze()
    result = project.export("chat", tmp_path / "out", "--fail-on", "none")
    assert "In 1 of the rows, a tool call has a number" in result.stderr
    assert "warnings" not in manifest_of(tmp_path / "out")


@pytest.mark.slow
def test_placeholders_and_empty_replies_are_counted(site, tmp_path):
    parts = [{"type": "image_url", "image_url": {"url": "cat.png"}}, {"type": "input_audio", "input_audio": {}}]
    question = {"type": "text", "text": "What is it?"}
    chats = [[turn("user", [question, part]), turn("assistant", "A cat.")] for part in parts]
    chats += [
        [turn("user", "Say nothing."), turn("assistant", " ")], calling("1"),
        [turn("user", "Is [image] a tag?\n[section]"), turn("assistant", ""), turn("assistant", "No.")]]
    passing(site, chats).rows("chat", tmp_path / "out", *PASSING)
    empty, placeholders = manifest_of(tmp_path / "out")["warnings"]
    assert empty.startswith("In 1 of the rows, the assistant's replies have no text")
    assert placeholders.startswith("In 2 of the rows, an image or another attachment")


@pytest.mark.slow
@pytest.mark.parametrize("fields", [CHAT, [*CHAT, {"name": "tools"}]])
def test_tools_keep_their_order_only_in_a_field(site, tmp_path, fields):
    tools = [{"name": "find", "parameters": {"zeta": {}, "alpha": {}}}]
    project = Graded(site, [{"messages": agent_run(1, "Sent."), "tools": tools, "verdict": "pass"}], fields).freeze()
    [row] = project.rows("chat", tmp_path / "out", *PASSING)
    assert row["tools"] == json.dumps(tools, sort_keys=fields == CHAT, separators=(",", ":"))


@pytest.fixture(scope="module")
def hard_prompts(site):
    """Easy prompts have one good reply. Hard ones have two bad replies, of which the judge passes one."""
    def row(prompt, reply: str, verdict: str) -> dict:
        return {"messages": [turn("user", sentence(prompt)), turn("assistant", reply)], "judge": verdict}

    rows = [row(("easy", n), "good", "pass") for n in range(200)]
    rows += [row(("hard", n), f"bad {verdict}", verdict) for n in range(50) for verdict in ("pass", "fail")]
    project = Graded(site, rows)
    project.call("lead", "PUT", f"{project.path}/sample", {"share": 0.3})
    while tasks := project.call("lead", "GET", f"{project.path}/sample")["sample"]["undecided"]:
        first = project.call("lead", "GET", f"{project.path}/task-search?limit=1&q=%23t0")["tasks"][0]["id"]
        answers = [{"task": task, "verdict": "pass" if task - first < 200 else "fail"} for task in tasks]
        project.import_rows(answers, "&as=annotations&author=ann")
    return project.freeze(judge="judge")


@pytest.mark.slow
def test_pairs_get_a_bound_and_no_estimate(hard_prompts, tmp_path):
    printed = hard_prompts.export("preference", tmp_path / "out", *PASSING).stdout
    pairs, judge = rows_of(tmp_path / "out"), manifest_of(tmp_path / "out")["judge"]
    assert {pair["chosen"][0]["content"] for pair in pairs} == {"bad pass"}
    assert judge["paired"] and "bad" not in judge and 0 < judge["max_bad"] <= judge["rows"] == len(pairs)
    for text in (printed, (tmp_path / "out/README.md").read_text()):
        assert f"at most {judge['max_bad']} of the {len(pairs)} replies" in text and "An estimated" not in text
        assert "errors gather in them" in text and "A rejected reply may be good" in text


@pytest.mark.slow
def test_command_prints_the_estimate_of_bad_chats(hard_prompts, tmp_path):
    printed = hard_prompts.export("chat", tmp_path / "out", *PASSING).stdout
    judge = manifest_of(tmp_path / "out")["judge"]
    assert re.search(f"An estimated {judge['bad']} of .* verdict=pass. .* at most {judge['max_bad']} are bad", printed)


def test_export_page_gives_pairs_no_estimate(site, hard_prompts, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{hard_prompts.path}/export?keep=verdict%3Dpass&judge=judge")
    remarks = page.locator("#card-remarks")
    expect(remarks).to_contain_text("About")
    page.get_by_role("radio", name="Preference tuning").check()
    expect(remarks).to_contain_text(re.compile(r"no more than \d+ of the replies.*no estimate for pairs"))
    expect(remarks).not_to_contain_text("About")
