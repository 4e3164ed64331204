"""Exports and the gate agree on which fields of a form are replies."""

import json

import pytest

from support.frozen_forms import Frozen, alarms
from support.gate import sentence

BEST = {"name": "best", "kind": "text"}


def rating(field: str) -> dict:
    return {"name": f"{field}_stars", "kind": "rating", "about": field}


def frozen(site, fields: list[str], questions: list[dict], prompt=lambda row: row) -> Frozen:
    rows = [
        {name: sentence((name, row if index else prompt(row))) for index, name in enumerate(fields)}
        for row in range(6)]

    def answer(row: int, _) -> dict:
        values = {"rating": 3, "text": sentence(("written", row)), "pairwise": "a"}
        return {question["name"]: values[question["kind"]] for question in questions}

    return Frozen(site, questions, rows, answer)


def first_row(version: Frozen, format: str, question: str, out) -> tuple[dict, str]:
    done = version.export(format, out, "--question", question)
    assert done.returncode == 0, done.stderr
    return json.loads((out / "data/train.jsonl").read_text().splitlines()[0]), done.stdout + done.stderr


@pytest.mark.slow_variants
@pytest.mark.parametrize(("fields", "questions", "shown"), [
    (["prompt", "reply_a", "reply_b"], [rating("reply_a"), rating("reply_b"), BEST], ["prompt"]),
    (["task", "left", "right"], [rating("task"), rating("left"), rating("right"), BEST], ["task"]),
    (["question", "context", "draft"], [rating("context"), rating("draft"), BEST], ["question", "context"]),
    (["prompt", "output_format", "draft"], [rating("draft"), BEST], ["prompt", "output_format"]),
    (["prompt", "left", "right"], [rating("left"), rating("right"), BEST | {"about": "left"}], ["prompt", "left"]),
    (["prompt", "reply"], [rating("reply"), BEST | {"name": "critique"}], ["prompt", "reply"]),
], ids=["rated", "rated prompt", "rated context", "format", "about a reply", "critique"])
def test_the_prompt_of_a_written_reply_has_no_other_replies(site, tmp_path, fields, questions, shown):
    row, printed = first_row(frozen(site, fields, questions), "chat", questions[-1]["name"], tmp_path / "out")

    assert [name for name in fields if sentence((name, 0)) in row["messages"][0]["content"]] == shown
    assert "leaves out" not in printed


@pytest.mark.slow
def test_a_field_that_is_only_named_like_a_reply_is_left_out_with_a_warning(site, tmp_path):
    row, printed = first_row(frozen(site, ["prompt", "old_answer"], [BEST]), "chat", "best", tmp_path / "out")

    assert row["messages"][0]["content"] == sentence(("prompt", 0)) and "hold replies: old_answer" in printed


@pytest.mark.slow
def test_the_prompt_of_a_preference_has_no_rated_reply(site, tmp_path):
    questions = [rating("third"), {"name": "better", "kind": "pairwise", "options": ["one", "two"]}]
    version = frozen(site, ["prompt", "one", "two", "third"], questions)
    row, _ = first_row(version, "preference", "better", tmp_path / "out")

    assert row["prompt"] == sentence(("prompt", 0))


@pytest.mark.slow
def test_the_gate_finds_a_prompt_that_recurs_with_other_rated_replies(site):
    version = frozen(site, ["task", "left", "right"], [rating("left"), rating("right")], lambda row: row % 5)

    assert alarms(*version.where)["leakage.exact_overlap"] == "fail"
