"""What an import and `quorum predict` say about tables of chats. A model made up the chats."""

import json

import pytest

from support.form_imports import EmptyForm, lines
from support.forms import choice
from support.graded_chats import turn
from support.lifecycle import quorum
from support.models import ModelServer
from support.predict import chat_answer

CHAT = [turn("user", "Book a flight."), turn("assistant", "I cannot book flights.")]


def with_tool(name: str) -> dict:
    return {"messages": CHAT, "tools": [{"name": name, "parameters": {"zeta": {}, "alpha": {}}}]}


def approve(request) -> dict:
    def fill(schema: dict):
        return {name: fill(each) for name, each in schema["properties"].items()} if "properties" in schema else "yes"

    return chat_answer(**fill(request.json["response_format"]["json_schema"]["schema"]))


def imported(form: EmptyForm, path, rows, *options: str) -> str:
    path.write_text(lines(*rows))
    return form.run("import", path, *options)


def test_rows_that_differ_only_in_tools_are_reported_and_a_field_keeps_them(site, tmp_path):
    form, path = EmptyForm(site, messages="chat"), tmp_path / "chats.jsonl"
    first = with_tool("get_weather")
    same = first | {"tools": json.dumps(first["tools"], sort_keys=True)}
    rows = [first, first | {"run": 2}, with_tool("book_flight")]
    for options in (["--dry-run"], [], []):
        assert "(rows: 1, the first is row 3)" in imported(form, path, rows, *options)
    assert "tools" not in imported(form, tmp_path / "same.jsonl", [same])
    answers = [{"messages": CHAT, "good": "yes", "annotator": "ann"}]
    assert "tools" not in imported(form, tmp_path / "answers.jsonl", answers, "--as", "annotations", "--dry-run")

    assert "1 item added" in imported(form, tmp_path / "named.jsonl", [rows[2] | {"id": "second"}])

    form = EmptyForm(site, messages="chat", tools="text")
    assert "2 items added, 1 already present" in imported(form, path, rows)
    assert [json.loads(fields["tools"])[0]["name"] for fields in form.fields()] == ["get_weather", "book_flight"]


@pytest.mark.slow
def test_other_tools_are_found_in_a_later_batch(site, tmp_path):
    between = [{"messages": [turn("user", f"Question {n}")]} for n in range(6000)]
    rows = [with_tool("a"), *between, with_tool("a"), with_tool("b")]
    printed = imported(EmptyForm(site, messages="chat"), tmp_path / "chats.jsonl", rows, "--dry-run")
    assert "(rows: 1, the first is row 6003)" in printed


@pytest.mark.slow
@pytest.mark.parametrize("labels, is_reported", [(["pass", "fail"], False), (["sports", "travel"], True)])
def test_topics_count_as_answers_only_if_they_are_labels(site, tmp_path, labels, is_reported):
    form = EmptyForm(site, [choice("kind", labels=labels)], messages="chat")
    printed = imported(form, tmp_path / "chats.jsonl", [{"messages": CHAT, "topic": "travel"}])
    assert ('"topic" left out' in printed) == is_reported


@pytest.mark.slow
def test_predictions_for_rows_without_ids_need_the_project(site, tmp_path):
    form, path = EmptyForm(site, messages="chat"), tmp_path / "chats.jsonl"
    imported(form, path, [with_tool("book_flight")])
    project = ["--data", site.data, "--project", form.id, *site.options]
    with ModelServer(approve) as model:
        predict = ["predict", path, "--endpoint", model.url, "--model", "judge", "--out"]
        alone = quorum(*predict, tmp_path / "alone.jsonl", "--labels", "yes,no")
        fitting = quorum(*predict, tmp_path / "fitting.jsonl", *project)
    assert fitting.returncode == 0, fitting.stdout + fitting.stderr
    assert "does not see the tools" in alone.stdout + alone.stderr
    refused = quorum("import", tmp_path / "alone.jsonl", "--as", "predictions", *project)
    assert "predict again with --data and --project" in refused.stderr
    assert "1 prediction added" in form.run("import", tmp_path / "fitting.jsonl", "--as", "predictions")
