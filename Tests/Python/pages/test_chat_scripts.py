"""The scripts that pair an agent's calls with their results and sum them up, without a page."""

import json
import random

import pytest

from support.agent_runs import calling, result, said
from support.page_scripts import call_script

# Rebuilds a value from its parts, with objects as lists of pairs and everything else as its source.
TAKE_APART = """(json, text) => {
  const apart = (source) => json.isContainer(source)
    ? [source[0], json.membersOf(source).map(({ key, source }) => [key && JSON.parse(key), apart(source)])]
    : source[0] === '"' ? JSON.parse(json.readable(source)) : { source };
  const source = json.jsonSource(text);
  return source && apart(source);
}"""
PAIR = """(chat, turns) => chat.resultsOf(turns, chat.callsOf(turns))
  .map((result) => result && turns[result.turn].content + (result.isLate ? " late" : ""))"""
SHOW_IN_TURN = """({ withPrompt }, tasks) => {
  let seen = [], repeats;
  return tasks.map(([task, prompt]) => ({ seen, repeats } = withPrompt(seen, task, prompt)).repeats);
}"""
SCALARS = ["12345678901234567890", "1.0", "-0", "1e400", "null", "true", '""', r'"\\"', r'"\",:]}"', r'"\u0644 {["']


def random_json(chance: random.Random, depth: int) -> str:
    def padded(text: str) -> str:
        return chance.choice(["", " ", "\n\t"]) + text + chance.choice(["", " "])

    items = [random_json(chance, depth - 1) for _ in range(chance.randrange(4) if depth else 0)]
    members = [padded(chance.choice(['"2"', '"1"', '"a:b"', '""', '"__proto__"'])) + ":" + item for item in items]
    containers = [f"[{padded(','.join(items))}]", f"{{{padded(','.join(members))}}}"]
    return padded(chance.choice([chance.choice(SCALARS), *containers]))


def taken_apart(text: str):
    """What Python's parser finds, if it keeps repeated keys and the digits of numbers."""

    def convert(value):
        if isinstance(value, tuple):
            return ["{", [[key, convert(item)] for key, item in value]]
        if isinstance(value, list):
            return ["[", [[None, convert(item)] for item in value]]
        return value if isinstance(value, str | dict) else {"source": json.dumps(value)}

    def number(source: str) -> dict:
        return {"source": source}

    return convert(json.loads(text, object_pairs_hook=tuple, parse_int=number, parse_float=number))


def test_json_keeps_its_numbers_repeated_keys_and_order():
    texts = [random_json(random.Random(seed), 4) for seed in range(300)]
    assert call_script("fields/chats/json-source.js", TAKE_APART, texts) == [taken_apart(text) for text in texts]


def test_broken_json_is_plain_text():
    texts = ["", "{'a': 1}", '{"a": 1', '{"a": 1}\n{"a": 2}', "print(1)"]
    assert call_script("fields/chats/json-source.js", TAKE_APART, texts) == [None] * 5


def test_escaped_letters_are_shown_but_direction_overrides_are_not_obeyed():
    sources = [r'"\u0646\u0639\u0645"', '"a\u202eb"']
    assert call_script("fields/chats/json-source.js", "(json, text) => json.readable(text)", sources) == [
        '"نعم"', r'"a\u202eb"']


def calls(*ids: str | None) -> dict:
    return calling(*((id, f"tool{index}", "{}") for index, id in enumerate(ids)))


PAIRINGS = {
    "by ID": ([calls("a", "b"), result("b", "B"), result("a", "A")], ["A", "B"]),
    "by order": ([calls(None, None), result(None, "A"), result(None, "B")], ["A", "B"]),
    "by order, over two turns": ([calls(None), calls(None), result("x", "A"), result("y", "B")], ["A", "B"]),
    "by the tool's name": ([calls(None, None), result(None, "B", name="tool1")], [None, "B"]),
    "IDs come first": ([calls("a", "b"), result(None, "B"), result("a", "A")], ["A", "B"]),
    "an ID that is used again": ([calls("a"), said("user", "Go on."), calls("a"), result("a", "B")], [None, "B"]),
    "one ID twice in a turn": ([calls("a", "a"), result("a", "A"), result("a", "B")], ["A", "B"]),
    "another ID": ([calls("a"), result("z", "Z")], [None]),
    "a result before its call": ([result("a", "A"), calls("a")], [None]),
    "a second result": ([calls("a"), result("a", "A"), result("a", "again")], ["A"]),
    "a late result": ([calls("a"), said("assistant", "Done."), result("a", "A")], ["A late"]),
    "a late result without an ID": ([calls(None), said("user", "Well?"), result(None, "A")], [None]),
}


def test_results_are_paired_with_their_calls():
    found = call_script("fields/chats/calls.js", PAIR, [turns for turns, _ in PAIRINGS.values()])
    assert dict(zip(PAIRINGS, found, strict=True)) == {name: results for name, (_, results) in PAIRINGS.items()}


@pytest.mark.slow
@pytest.mark.parametrize("is_error, summaries", [
    (False, {
        '{"a": 1, "a": 2}': "Returned 2 fields", "[[1, 2]]": "Returned 1 item", "[]": "Returned 0 items",
        " ": "Empty", "255.0": "255.0",
        "12345678901234567890": "12345678901234567890", '"ok"': "ok", "é" * 3000: "6.0 kB",
        '{"error": null}': "Returned 1 field", '{"error": 0.02}': "Returned 1 field",
        '{"code": 404}': "Returned 1 field", "Error rate 2": "Error rate 2"}),
    (True, {
        "Error: no seats": "Error", "KeyError: 'a'": "Error", "Error 409 Conflict": "Error 409",
        "Traceback (most recent call last):\n": "Error", '{"error": "gone", "status": 410}': "Error 410",
        '{"error": {"code": 503}}': "Error 503", '{"isError": true}': "Error", '{"status": "error"}': "Error"}),
])
def test_a_result_is_an_error_only_if_it_says_so(is_error, summaries):
    found = call_script("fields/chats/call-summary.js", "(call, text) => call.resultSummary(text)", list(summaries))
    assert found == [{"text": text, "isError": is_error} for text in summaries.values()]


def test_arguments_are_summed_up_as_written():
    inputs = ['{"id": 12345678901234567890, "id": "", "with": ["a", 1.50]}', "ls -l", "{}"]
    pairs = "(call, text) => call.argumentSummary(text).map(Object.values)"
    assert call_script("fields/chats/call-summary.js", pairs, inputs) == [
        [["id", "12345678901234567890"], ["id", '""'], ["with", "a, 1.50"]], [["", "ls -l"]], []]


def test_a_prompt_is_compared_only_with_other_tasks():
    prompt = "Be brief. " * 500
    other = prompt + "!"
    shown = [(1, prompt), (1, prompt), (2, prompt), (3, prompt), (4, other), (4, other), (5, ""), (1, prompt)]
    assert call_script("fields/chats/system-prompt.js", SHOW_IN_TURN, [shown]) == [[None, None, 1, 2, 0, 0, 0, 0]]
