"""What other tools' files and trainers' formats can hold comes in and goes out whole."""

import json
import tarfile

import pytest

from support.api_imports import send
from support.form_imports import EmptyForm, lines
from support.forms import FormTeam
from support.frozen_forms import Frozen
from support.pictures import encoded, scene

TEXT = "Ada founded Acme"
NAMES = [{"start": 0, "end": 3, "label": "person"}, {"start": 12, "end": 16, "label": "firm"}]
RELATIONS = [
    {"name": "names", "kind": "span", "labels": ["person", "firm"]},
    {"name": "links", "kind": "relations", "on": "names", "labels": ["founded"]}]
REPLY = {"name": "reply", "kind": "text"}
CALL = {"type": "function", "function": {"name": "weather", "arguments": {"city": "Oslo", "days": 2}}}


def from_label_studio(site, controls: str) -> tuple[FormTeam, list[str]]:
    file = site.lead.call("POST", "/api/v1/forms", {"source": f"<View>{controls}</View>"})
    return FormTeam(site, file["form"]["questions"], (), file["form"]["fields"], "1/1"), file["dropped"]


def add_export(team: FormTeam, data: dict, kind: str, value) -> dict:
    result = [{"from_name": "q", "to_name": "t", "type": kind, "value": value}]
    task = {"id": 1, "data": data, "annotations": [{"completed_by": 1, "result": result}]}
    return send(team.site, team.project, "export.json", json.dumps([task]).encode())


def rows_of(team: Frozen, format: str, out, *options) -> list[dict]:
    done = team.export(format, out, "--fail-on", "none", *options)
    assert done.returncode == 0, done.stderr
    return [json.loads(line) for file in sorted(out.glob("data/*.jsonl")) for line in file.read_text().splitlines()]


@pytest.mark.parametrize("name, record", [
    ("ann.jsonl", {
        "id": 1, "text": TEXT, "Comments": [], "relations": [{"id": 1, "from_id": 7, "to_id": 4, "type": "founded"}],
        "entities": [{"id": 4, "label": "firm", "start_offset": 12, "end_offset": 16},
                     {"id": 7, "label": "person", "start_offset": 0, "end_offset": 3}]}),
    ("prodigy.jsonl", {
        "text": TEXT, "answer": "accept", "_input_hash": 1, "_task_hash": 2, "_view_id": "relations", "spans": NAMES,
        "relations": [{"head": 0, "child": 2, "label": "founded", "head_span": NAMES[0], "child_span": NAMES[1]}]}),
])
def test_relations_come_from_doccano_and_prodigy(site, name, record):
    team = EmptyForm(site, RELATIONS, text="text")
    team.load(lines(record), name)
    assert team.answers() == [{"names": NAMES, "links": [{"from": 0, "to": 1, "label": "founded"}]}]


@pytest.mark.slow
@pytest.mark.parametrize("is_nested", [False, True])
def test_squad_is_imported(site, is_nested):
    team = EmptyForm(site, [{"name": "answer", "kind": "span", "labels": ["answer"]} | {"on": "context"}],
                     context="text", question="text")
    if is_nested:
        asked = [{"id": "a", "question": "Who?", "answers": [{"text": "Ada", "answer_start": 0}] * 2},
                 {"id": "b", "question": "When?", "answers": [], "is_impossible": True}]
        file = json.dumps(
            {"version": "v2.0", "data": [{"title": "Acme", "paragraphs": [{"context": TEXT, "qas": asked}]}]}
        )
    else:
        file = lines(
            {"id": "a", "context": TEXT, "question": "Who?", "answers": {"text": ["Ada"], "answer_start": [0]}},
            {"id": "b", "context": TEXT, "question": "When?", "answers": {"text": [], "answer_start": []}},
        )
    name = "squad.json" if is_nested else "squad.jsonl"
    team.load(file, name)
    team.load(file, name, "gold")
    assert [json.loads(task["consensus"]["label"])["answer"] for task in team.tasks()] == [
        [{"start": 0, "end": 3, "label": "answer"}], []]


NESTED = """<Text name="t" value="$text"/><Choices name="q" toName="t" choice="multiple" allowNested="true">
  <Choice value="Sport"><Choice value="Tennis"/></Choice><Choice value="Food"/></Choices>"""


@pytest.mark.slow
def test_nested_choices_are_paths(site):
    team, _ = from_label_studio(site, NESTED)
    add_export(team, {"text": TEXT}, "choices", {"choices": [["Sport", "Tennis"], ["Food"]]})
    assert [json.loads(vote) for vote in team.votes()[0]] == [{"q": ["Food", "Sport / Tennis"]}]


def test_a_value_that_cannot_be_read_is_reported_and_is_no_empty_answer(site):
    team, _ = from_label_studio(site, NESTED)
    report = add_export(team, {"text": TEXT}, "choices", {"choices": [{"name": "Food"}]})
    assert team.votes() == [[]] and "has a value that cannot be read (row 1)" in report["left_out"][-1]


def test_what_changes_in_a_configuration_is_named(site):
    team, dropped = from_label_studio(site, """<Text name="t" value="$text"/>
      <Choices name="q" toName="t"><Choice value="c1" html="&lt;b&gt;Polite&lt;/b&gt;"/><Choice value="c2"/></Choices>
      <TextArea name="answer" toName="t" maxSubmissions="3"/>""")
    assert team.project["form"]["questions"][0]["label_descriptions"] == {"c1": "Polite"}
    assert any('"answer"' in sentence for sentence in dropped)


@pytest.mark.slow
@pytest.mark.parametrize("tag, data, shown", [
    ('<Text name="t" value="$doc.body"/>', {"doc": {"body": TEXT}}, TEXT),
    ('<Paragraphs name="t" value="$talk" nameKey="who" textKey="said"/>', {"talk": [{"who": "user", "said": TEXT}]},
     [{"role": "user", "content": TEXT}]),
])
def test_a_project_takes_the_export_of_its_own_configuration(site, tag, data, shown):
    team, _ = from_label_studio(
        site, tag + '<Choices name="q" toName="t"><Choice value="a"/><Choice value="b"/></Choices>'
    )
    add_export(team, data, "choices", {"choices": ["a"]})
    [task] = team.tasks()
    assert list(task["chunk"]["fields"].values()) == [shown] and task["state"] == "settled"


def dialogue(role: str, content: str, *turns: tuple[str, str], **more) -> list[dict]:
    return [{role: who, content: said} | more for who, said in turns]


@pytest.mark.slow
@pytest.mark.parametrize("role, content", [("a", "b"), ("b", "a"), ("text", "speaker"), ("author", "line")])
def test_the_keys_of_a_configuration_say_who_speaks(site, role, content):
    team, _ = from_label_studio(site, f"""<Paragraphs name="t" value="$talk" nameKey="{role}" textKey="{content}"/>
      <Choices name="q" toName="t"><Choice value="a"/><Choice value="b"/></Choices>""")
    turns = [("Passenger", "Hi"), ("Second-line support", "你好")]
    add_export(team, {"talk": dialogue(role, content, *turns, start=0.5)}, "choices", {"choices": ["a"]})
    assert team.tasks()[0]["chunk"]["fields"]["talk"] == dialogue("role", "content", *turns)


@pytest.mark.slow
def test_without_such_keys_a_guess_is_shown_and_a_doubt_is_refused(site):
    form = EmptyForm(site, talk="chat")
    short, long = [("Passenger", "Hi"), ("Conductor", "Yes")], [("Passenger", "Hi"), ("Conductor", "How can I help?")]
    outcome = form.load(lines({"talk": dialogue("who", "said", *short)}, {"talk": dialogue("y", "x", *long)}))
    assert form.fields() == [{"talk": dialogue("role", "content", *turns)} for turns in (short, long)]
    assert 'took "y" as the speaker of a turn and "x" as its text' in "\n".join(outcome["notes"])

    doubtful = lines({"id": "doubtful", "talk": dialogue("y", "x", *short)})
    with pytest.raises(AssertionError, match="could be the speaker of its turns; rename them"):
        form.load(doubtful)
    form.load(lines({"id": "long name", "talk": dialogue("y", "x", ("Le Comte de Monte Cristo", "Oui."))}))
    assert form.fields()[2]["talk"][0]["content"] == "Oui."
    with pytest.raises(AssertionError, match="422 .*form.fields.0.role_key"):
        form.change_form(fields=[{"name": "talk", "type": "chat", "role_key": "y"}])
    form.change_form(fields=[{"name": "talk", "type": "chat", "role_key": "y", "content_key": "x"}])
    form.load(doubtful)
    assert form.fields()[3]["talk"] == dialogue("role", "content", *short)


def test_no_other_text_stands_in_for_the_one_that_the_form_names(site):
    form = EmptyForm(site, talk="chat")
    form.change_form(fields=[{"name": "talk", "type": "chat", "role_key": "author", "content_key": "translation"}])
    turns = [{"author": "Ada", "text": "Hallo", "translation": "Hello"}, {"author": "Bo", "text": "Nein"}]
    with pytest.raises(AssertionError, match="turns that each have .*translation"):
        form.load(lines({"talk": turns}))
    exported = dialogue("role", "content", ("user", "Hello"), ("assistant", "No"))
    form.load(lines({"talk": exported}))
    assert form.fields() == [{"talk": exported}]


def test_a_chat_keeps_weights_and_tool_calls(site, tmp_path):
    turns = [
        {"role": "user", "content": "Weather?"}, {"role": "assistant", "content": "Go away.", "weight": 0},
        {"role": "user", "content": "Please?"}, {"role": "assistant", "content": "", "tool_calls": [CALL]},
        {"role": "tool", "content": "Rain"}]
    team = Frozen(
        site, [REPLY], [{"messages": turns}], lambda *_: {"reply": "Wet."}, [{"name": "messages", "type": "chat"}]
    )
    [row] = rows_of(team, "chat", tmp_path / "objects")
    assert row["messages"] == [*turns, {"role": "assistant", "content": "Wet."}]
    [row] = rows_of(team, "chat", tmp_path / "strings", "--style", "string-arguments")
    assert json.loads(row["messages"][3]["tool_calls"][0]["function"]["arguments"]) == CALL["function"]["arguments"]


@pytest.mark.slow
def test_plain_pairs_are_strings_or_messages(site, tmp_path):
    questions = [{"name": "better", "kind": "pairwise"}, {"name": "why", "kind": "text", "match": "none"}]
    team = Frozen(
        site, questions, [{"prompt": "2+2?", "one": "4", "two": "5"}], lambda *_: {"better": "a", "why": "Sum"}
    )
    [row] = rows_of(team, "preference", tmp_path / "strings")
    assert (row["prompt"], row["chosen"], row["why"]) == ("2+2?", "4", ["Sum"])
    [row] = rows_of(team, "preference", tmp_path / "messages", "--style", "messages")
    assert row["prompt"] + row["chosen"] == [{"role": "user", "content": "2+2?"}, {"role": "assistant", "content": "4"}]


def test_chats_without_a_shared_prompt_are_skipped_and_counted(site, tmp_path):
    def chat(*texts):
        return [{"role": role, "content": text} for role, text in zip(("user", "assistant"), texts, strict=True)]

    rows = [{"one": chat("Hi", "Yes?"), "two": chat(opening, "No")} for opening in ("Hi", "Hello")]
    fields = [{"name": name, "type": "chat"} for name in rows[0]]
    team = Frozen(site, [{"name": "better", "kind": "pairwise"}], rows, lambda *_: {"better": "a"}, fields)
    assert [row["prompt"] for row in rows_of(team, "preference", tmp_path / "out")] == [chat("Hi", "")[:1]]
    assert "no prompt" in (tmp_path / "out/manifest.json").read_text()
    assert len(rows_of(team, "preference", tmp_path / "all", "--style", "empty-prompts")) == 2


@pytest.mark.slow
def test_several_spans_are_no_alternatives_for_squad(site, tmp_path):
    rows = [{"context": f"{TEXT} in {year}", "question": "Who?"} for year in (1990, 1991)]
    question = RELATIONS[0] | {"on": "context"}
    team = Frozen(site, [question], rows, lambda row, _: {"names": NAMES[: row + 1]})
    assert [row["answers"]["text"] for row in rows_of(team, "squad", tmp_path / "out")] == [["Ada"]]
    assert len(rows_of(team, "squad", tmp_path / "all", "--style", "alternative-answers")) == 2


@pytest.mark.slow
def test_pictures_reach_webdataset_and_chat(site, tmp_path):
    picture = encoded(scene(1))
    fields = [{"name": "image", "type": "image"}]
    team = Frozen(
        site, [REPLY], [{"image": "1.png"}], lambda *_: {"reply": "A boat."}, fields, files={"1.png": picture}
    )
    team.export("webdataset", tmp_path / "shards", "--fail-on", "none").check_returncode()
    with tarfile.open(next((tmp_path / "shards").rglob("*.tar"))) as shard:
        assert [shard.extractfile(each).read() for each in shard if each.name.endswith(".image.png")] == [picture]
    [row] = rows_of(team, "chat", tmp_path / "chat")
    assert [(tmp_path / "chat" / path).read_bytes() for path in row["images"]] == [picture]


@pytest.mark.slow
def test_doccanos_comments_are_taken_or_reported(site):
    record = lines({"id": 1, "text": TEXT, "label": ["yes"], "Comments": ["Unsure"]})
    questions = [{"name": "label", "kind": "classification", "labels": ["yes", "no"]}]
    assert '"comments" left out' in EmptyForm(site, questions, text="text").load(record, "ann.jsonl")["left_out"][0]
    team = EmptyForm(site, [*questions, {"name": "comments", "kind": "text", "match": "none"}], text="text")
    team.load(record, "ann.jsonl")
    assert team.answers() == [{"label": "yes", "comments": "Unsure"}]
