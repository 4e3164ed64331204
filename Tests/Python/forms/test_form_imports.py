"""Tables and other tools' exports fill a form's fields and answer its questions."""

import json

import pytest

from support.chat_layouts import CHAT_LAYOUTS
from support.form_imports import EmptyForm, fields_of, lines
from support.forms import choice
from support.gate import sentence

CHAT = [{"role": "user", "content": "Hi"}, {"role": "assistant", "content": "Hello"}]
DEEP = "[" * 16 + "1" + "]" * 16
NAMES = {"name": "names", "kind": "span", "labels": ["person"], "on": "reply"}


def test_every_layout_of_a_chat_gives_the_same_turns(site):
    layouts = [layout("Hi", "Hello") for layout in CHAT_LAYOUTS.values()]
    form = EmptyForm(site, chat="chat")
    form.load(lines(*({"id": number, "chat": chat} for number, chat in enumerate(layouts))))
    assert form.fields() == [{"chat": CHAT}] * len(layouts)


@pytest.mark.slow
def test_tool_calls_and_fields_survive_deep_values(site):
    deep = json.loads(DEEP)
    replies = [
        {"role": "assistant", "content": None, "tool_calls": [{"function": {"name": "f", "arguments": DEEP}}]},
        {"role": "assistant", "content": [{"type": "tool_use", "name": "f", "input": deep}]},
        {"role": "model", "parts": [{"functionCall": {"name": "f", "args": deep}}]},
        {"from": "function_call", "value": json.dumps({"name": "f", "arguments": deep})},
    ]
    form = EmptyForm(site, chat="chat")
    form.load(lines({"chat": [CHAT[0], *replies], "trace": deep}))
    call = {"type": "function", "function": {"name": "f", "arguments": DEEP}}
    assert form.fields()[0]["chat"][1:] == [{"role": "assistant", "content": "", "tool_calls": [call]}] * 4


def test_texts_stay_as_written_and_every_field_identifies_an_item(site):
    form = EmptyForm(site, ask="text", model="text", data="text")
    table = 'Ask,model,data\nWhy?,1.50,"{""b"": 1, ""a"": 2}"\nWhy?,007,\n'
    assert [form.load(table, "rows.csv")["items"] for _ in range(2)] == [2, 0]
    assert form.fields() == [
        {"ask": "Why?", "model": "1.50", "data": '{"b": 1, "a": 2}'},
        {"ask": "Why?", "model": "007"},
    ]
    form.load("id,ask,model,data\n1,a,b,c\n", "rows.csv")
    with pytest.raises(AssertionError, match="different text"):
        form.load("id,ask,model,data\n1,a,b,d\n", "rows.csv")


@pytest.mark.slow
def test_what_cannot_fill_the_form_is_refused(site):
    form = EmptyForm(site, [{"name": "better", "kind": "pairwise"}], chat="chat", replies="text[]")
    for row, message in [
        ({"chat": CHAT}, "no such column"),
        ({"chat": CHAT, "replies": ["a", "b", "c"]}, "compares two"),
        ({"chat": CHAT, "replies": "a"}, "not a list"),
        ({"chat": CHAT * 501, "replies": ["a", "b"]}, "1002 turns"),
        ({"chat": json.dumps(CHAT)[:-9], "replies": ["a", "b"]}, "not a chat"),
    ]:
        with pytest.raises(AssertionError, match=message):
            form.load(lines(row))
    with pytest.raises(AssertionError, match="cannot fill"):
        form.load("A document.", "text.txt", to="sources")
    assert form.tasks() == []


def test_answers_come_from_a_column_per_question_or_one_object(site):
    form = EmptyForm(site, [choice("label"), {"name": "score", "kind": "rating", "each": "parts"}], parts="text[]")
    left_out = form.load(lines({"id": 1, "parts": ["a", "b"], "label": "no"}, {"id": 2, "parts": ["c"]}))["left_out"]
    assert "kept only as metadata" in left_out[0]
    form.load('id,annotator,label,score\n1,ann,Yes,"[4.0, 2]"\n', "votes.csv", "annotations")
    form.load(lines({"id": 1, "annotator": "bob", "answer": {"label": "no", "score": [1, 1]}}), subject="annotations")
    assert form.answers() == [{"label": "yes", "score": [4, 2]}, {"label": "no", "score": [1, 1]}]
    assert form.load(lines({"id": 2, "model": "m", "score": [3]}), subject="predictions")["predictions"] == 1
    assert form.load(lines({"id": 2, "label": "no"}), subject="gold")["gold"] == 1


@pytest.mark.slow
def test_columns_of_other_names_are_chosen(site, tmp_path):
    form, table = EmptyForm(site, premise="text", hypothesis="text"), tmp_path / "rows.jsonl"
    table.write_text(lines({"s1": "a", "s2": "b", "label": "no", "annotator": "ann"}))
    chosen = ["--column=premise=s1", "--column=hypothesis=s2"]
    for options, message in [
        (chosen[:1], "--column hypothesis=COLUMN"),
        (["--column=premise"], "write NAME=COLUMN"),
        (["--column=s1=premise"], "one of premise, hypothesis, good"),
        ([*chosen, "--column=good=verdict"], "verdict: there is no such column"),
    ]:
        with pytest.raises(AssertionError, match=message):
            form.run("import", table, *options)
    form.run("import", table, *chosen, "--column=good=label", "--as=annotations")
    assert (form.fields(), form.answers()) == ([{"premise": "a", "hypothesis": "b"}], [{"good": "no"}])


@pytest.mark.slow
def test_a_single_default_group_is_reported(site, tmp_path):
    form, table = EmptyForm(site, ask="text", post="text"), tmp_path / "rows.jsonl"
    table.write_text(lines(*({"ask": "Is it kind?", "post": n} for n in range(10))))
    assert "form one group" in form.run("import", table, "--dry-run")
    assert "form one group" not in form.run("import", table, "--group=post")


@pytest.mark.slow
def test_label_studio_answers_by_control_region_and_turn(site):
    def region(control, kind, identity, value, **place):
        return {"id": identity, "from_name": control, "type": kind, "value": {kind: value} | place}

    questions = [
        NAMES,
        choice("known", each="names"),
        {"name": "tone", "kind": "rating", "each": "chat", "role": "assistant"},
    ]
    form = EmptyForm(site, questions, text="text", reply="text", chat="chat")
    result = [
        region("chat", "chatmessage", "m", CHAT[1]),
        region("tone", "rating", "m", 4),
        region("other", "rating", "o", 1),
    ]
    for name, start, known in [("Bo", 8, "no"), ("Ada", 0, "yes")]:
        place = {"start": start, "end": start + len(name), "text": name}
        result += [
            region("names", "labels", name, ["person"], **place),
            region("known", "choices", name, [known], **place),
        ]
    data = {"text": "Who?", "reply": "Ada met Bo", "chat": CHAT[:1]}
    done = form.load(
        json.dumps([{"id": 1, "data": data, "annotations": [{"completed_by": 1, "result": result}]}]), "a.json"
    )
    assert any(line.startswith('"other" left out: the form has no question of this name') for line in done["left_out"])
    [answer] = form.answers()
    assert ([span["start"] for span in answer["names"]], answer["known"], answer["tone"]) == (
        [0, 8],
        ["yes", "no"],
        [4],
    )
    assert form.fields()[0]["chat"] == CHAT


@pytest.mark.slow
def test_argilla_responses_and_suggestions_become_whole_answers(site):
    form = EmptyForm(site, [choice("good"), NAMES], text="text", reply="text")
    answer = {"good": "yes", "names": [{"start": 8, "end": 10, "label": "person"}]}
    done = form.load(
        lines(
            {
                "id": "a",
                "fields": {"text": "Who?", "reply": "Ada met Bo"},
                "responses": {name: [{"value": value, "user_id": "u"}] for name, value in answer.items()},
                "suggestions": {name: {"value": value, "agent": "m"} for name, value in answer.items()},
            }
        )
    )
    assert (form.answers(), done["predictions"]) == ([answer], 1)


@pytest.mark.slow
def test_the_preview_proposes_fields(site):
    form = EmptyForm(site, text="text")
    row = {
        "id": 7,
        "conversations": [{"from": "human", "value": "Hi"}, {"from": "gpt", "value": "Hello"}],
        "my_tag": "x",
    }
    proposed = form.load(lines(row), to="import-previews")["form"]
    first = {"id": "7", "conversations": CHAT, "my_tag": "x"}
    assert proposed == {"fields": fields_of(conversations="chat"), "first": first, "needed": True}
    assert not form.load(lines({"text": "It is a fine day.", "label": "a"}), to="import-previews")["form"]["needed"]


@pytest.mark.slow
@pytest.mark.parametrize("names", [("title", "description"), ("description", "title")])
def test_the_proposed_texts_keep_the_order_of_the_file(site, names):
    sentences = {"title": 1, "description": 5}
    rows = [
        {name: ". ".join(sentence((name, row, part)) for part in range(sentences[name])) for name in names}
        for row in range(30)
    ]
    proposed = EmptyForm(site, text="text").load(lines(*rows), to="import-previews")["form"]
    assert tuple(field["name"] for field in proposed["fields"]) == names


@pytest.mark.slow
def test_an_edit_must_fit_the_tasks(site_on_each_database):
    form = EmptyForm(site_on_each_database, text="text")
    form.load(lines({"text": "a", "note": "b", "parts": ["c"], "photo": "d.png"}))
    for types in [{"note": "text"}, {"text": "text", "photo": "image"}, {"text": "text", "parts": "text"}]:
        with pytest.raises(AssertionError, match="do not fit"):
            form.edit(**types)
    with pytest.raises(AssertionError, match="compares two"):
        form.edit([{"name": "better", "kind": "pairwise"}], text="text", parts="text[]")
    form.edit(text="markdown", note="text")
    assert form.fields() == [{"text": "a", "note": "b"}]
