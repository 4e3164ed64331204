"""Traces, and tables whose input and output hold messages, become chats. The result says what was left out."""

import csv
import gzip
import io
import json
import random

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from support.agent_traces import PARAMETERS, TOOLS, as_text, chat, otlp, run, said, span
from support.form_imports import EmptyForm, lines
from support.predict import import_file
from support.run_size import quick_or_whole

SPANS = run(1) + run(2)
random.Random(1).shuffle(SPANS)
ASKED = {"role": "user", "content": "Is it far?"}
REPLY = {"role": "assistant", "content": "Two miles."}


def flat(each: dict, prefix: str = "") -> dict:
    values = {prefix + name: as_text(value) for name, value in each["attributes"].items()}
    return {"trace_id": each["trace"], "start_time": f"2026-03-01T12:00:{each['start']:02}Z"} | values


def as_csv(rows: list[dict]) -> str:
    text = io.StringIO()
    writer = csv.DictWriter(text, sorted({name for row in rows for name in row}))
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue()


def as_parquet(spans: list[dict]) -> bytes:
    attributes = [[(name, as_text(value)) for name, value in each["attributes"].items()] for each in spans]
    table = pa.table({
        "TraceId": [each["trace"] for each in spans],
        "Timestamp": pa.array([1_700_000_000 + each["start"] for each in spans], pa.timestamp("s")),
        "SpanAttributes": pa.array(attributes, pa.map_(pa.string(), pa.string()))})
    pq.write_table(table, content := io.BytesIO())
    return content.getvalue()


def as_console_output(each: dict) -> str:
    row = {"name": "span", "context": {"trace_id": "0x" + each["trace"]}, "start_time": flat(each)["start_time"]}
    return json.dumps(row | {"attributes": {k: as_text(v) for k, v in each["attributes"].items()}}, indent=4) + "\n"


FILES = {
    "document.json": json.dumps(otlp(SPANS), indent=2),
    "structured.json": json.dumps(otlp(SPANS, is_structured=True)),
    "lines.jsonl": lines(*(otlp([each]) for each in SPANS)),
    "protobuf.jsonl.gz": gzip.compress(lines(otlp(SPANS, is_structured=True, is_plain_protobuf=True)).encode()),
    "console.json": "".join(map(as_console_output, SPANS)),
    "flat.jsonl": lines(*map(flat, SPANS)),
    "flat.csv": as_csv([flat(each, "attributes.") for each in SPANS]),
    "flat.parquet": as_parquet(SPANS),
}


def chats_of(form: EmptyForm) -> list[list[dict]]:
    return [fields["dialog"] for fields in form.fields()]


@pytest.fixture
def form(site) -> EmptyForm:
    return EmptyForm(site, dialog="chat")


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", FILES)
def test_the_last_call_of_each_trace_is_its_chat(form, name):
    result = form.load(FILES[name], name)
    assert (result["format"], result["items"]) == ("traces", 2)
    assert sorted(chats_of(form), key=lambda turns: turns[1]["content"]) == [chat(1), chat(2)]
    [line] = result["left_out"]
    assert line.startswith("4 spans without messages left out")
    assert form.load(FILES["lines.jsonl"])["items_present"] == 2


@pytest.mark.slow
def test_tools_model_and_conversation_are_kept(form, tmp_path):
    spans = run(1) + run(2)
    for each in spans:
        each["attributes"] |= {"gen_ai.conversation.id": "talk-7", "gen_ai.request.model": "small"}
    form.load(lines(otlp(spans, is_structured=True)))
    tools = [{"type": "function", "function": {"name": "rain", "parameters": PARAMETERS}}]
    assert [task["chunk"]["metadata"] for task in form.tasks()] == [{"tools": tools, "request_model": "small"}] * 2
    answers = [{"id": f"{trace:032x}", "annotator": "ann", "good": "yes"} for trace in (1, 2)]
    form.load(lines(*answers), subject="annotations")
    [folder] = form.exported(tmp_path, "jsonl")
    rows = [json.loads(line) for path in folder.glob("**/train*.jsonl") for line in path.read_text().splitlines()]
    assert len(rows) == 2 and len({row["group"] for row in rows}) == 1


@pytest.mark.slow
def test_deeply_nested_tools_stay_whole(form):
    schema = {"type": "string", "enum": ["a"]}
    for _ in range(4):
        schema = {"type": "object", "properties": {"inner": schema}}
    tools = [{"type": "function", "function": {"name": "deep", "parameters": schema}}]
    form.load(lines({"input": {"messages": [ASKED], "tools": tools}, "output": REPLY}))
    assert json.loads(form.tasks()[0]["chunk"]["metadata"]["tools"]) == tools


@pytest.mark.slow
def test_spans_of_a_trace_meet_across_batches(form):
    first, last = run(1)[1], run(1)[4]
    filler = [otlp([span(9, 1, "execute_tool", **{"tool.call.result": "x" * 300_000})]) for _ in range(8)]
    form.load(lines(otlp([last]), *filler, otlp([first])))
    assert chats_of(form) == [chat(1)]


@pytest.mark.slow
def test_the_result_names_each_kind_of_omission(form, tmp_path):
    hello, picture = said("user", "Hello"), {"type": "blob", "modality": "image", "content": "aGVsbG8="}
    spans = [
        span(1, 1), span(1, 2, "execute_tool"),
        span(2, 1, input=[said("user", "Plan this.")], output=[said("assistant", "A plan.")]),
        span(2, 3, input=[{"role": "user", "parts": [*hello["parts"], picture]}],
             output=[said("assistant", "One"), said("assistant", "Two")]),
        span(3, 1, input=[hello]), span(3, 3, input=as_text([hello, hello])[:-20]),
        span(4, 1, input={"args": [1]}), span(5, 1, output=[said("assistant", "Alone")]),
    ]
    (tmp_path / "spans.jsonl").write_text(lines(otlp(spans)))
    printed = form.run("import", tmp_path / "spans.jsonl", "--dry-run")
    left_out = form.load(lines(otlp(spans)))["left_out"]
    expected = [("1 trace left out", 1), ("1 chat left out: the JSON", 3), ("1 earlier call left out", 2),
                ("1 alternative choice left out", 2), ("1 part without text left out", 2),
                ("1 input kept as one text", 4), ("1 chat with only a reply", 5), ("1 chat without a last reply", 4)]
    for line, (start, trace) in zip(left_out, expected, strict=True):
        assert line.startswith(start) and line.endswith(f"(in trace {trace:032x})") and line in printed
    assert [[turn["content"] for turn in turns] for turns in chats_of(form)] == [
        ["Hello\n[image]", "One"], ['{"args":[1]}'], ["Alone"]]


@pytest.mark.slow
def test_an_agents_span_supplies_the_history_or_the_reply_that_a_call_lacks(form):
    question, calls, results = run(1)[4]["attributes"]["gen_ai.input.messages"]
    [answer] = run(1)[4]["attributes"]["gen_ai.output.messages"]
    spans = [
        span(1, 1, "invoke_agent", end=9, input=[question], output=[calls, results, answer]),
        span(1, 2, input=[question], output=[calls]), span(1, 5, input=[results], output=[answer]),
        span(2, 1, "invoke_agent", end=9, input=[ASKED], output=[REPLY]), span(2, 2, input=[ASKED])]
    assert form.load(lines(otlp(spans)))["left_out"] == []
    assert chats_of(form) == [chat(1)[1:], [ASKED, REPLY]]


@pytest.mark.slow
def test_tools_and_instructions_on_another_span_are_reported(form):
    spans = [
        span(1, 1, "invoke_agent", end=9, input=[ASKED], output=[REPLY]), span(1, 2, input=[ASKED], tools=TOOLS),
        span(2, 1, "invoke_agent", end=9, system_instructions="Be brief."), span(2, 2, input=[ASKED], output=[REPLY]),
        *run(3)]
    [line] = [line for line in form.load(lines(otlp(spans)))["left_out"] if "another span" in line]
    assert line.startswith("2 chats without the system instructions") and line.endswith(f"trace {1:032x})")


@pytest.mark.slow
def test_messages_in_events_and_log_records_are_read(form):
    [record] = otlp(run(1)[4:], is_structured=True)["resourceSpans"][0]["scopeSpans"][0]["spans"]
    form.load(lines({"resourceLogs": [{"scopeLogs": [{"logRecords": [record]}]}]}))
    with_event = otlp(run(2)[4:], is_structured=True)
    [record] = with_event["resourceSpans"][0]["scopeSpans"][0]["spans"]
    record["events"] = [{"name": "gen_ai.client.inference.operation.details", "attributes": record.pop("attributes")}]
    form.load(lines(with_event))
    assert chats_of(form) == [chat(1), chat(2)]


@pytest.mark.slow
def test_input_and_output_in_every_layout_give_the_same_chat(form):
    inputs = [[ASKED], json.dumps([ASKED]), {"model": "m", "messages": [ASKED]}, str([ASKED]), [[ASKED]],
              [{"type": "human", "content": "Is it far?"}]]
    outputs = [
        "Two miles.", REPLY, [REPLY], json.dumps(REPLY), {"choices": [{"index": 0, "message": REPLY}]},
        {"messages": [ASKED, REPLY]}, [{"type": "text", "text": "Two miles."}], {"choices": [{"text": "Two miles."}]},
        {"candidates": [{"content": {"role": "model", "parts": [{"text": "Two miles."}]}}]},
        {"output": [{"role": "assistant", "content": [{"type": "output_text", "text": "Two miles."}]}]}]
    pairs = [(each, REPLY) for each in [*inputs, "Is it far?"]] + [([ASKED], each) for each in outputs]
    result = form.load(lines(*({"id": n, "input": i, "output": o, "team": "a"} for n, (i, o) in enumerate(pairs))))
    assert (result["format"], result["left_out"]) == ("input-output", [])
    assert chats_of(form) == [[ASKED, REPLY]] * len(pairs)
    assert form.tasks()[0]["chunk"]["metadata"] == {"team": "a"}


@pytest.mark.slow
def test_a_reply_in_json_stays_as_it_is_written(form):
    replies = ['{"text": "Hi", "mood": "glad"}', '{"from": "Ann", "message": "Hi"}', '[{"a": 1}]', "[1, 2]", '"Hi"']
    form.load(as_csv([{"input": json.dumps([ASKED]), "output": reply} for reply in replies]), "rows.csv")
    assert [turns[-1] for turns in chats_of(form)] == [{"role": "assistant", "content": reply} for reply in replies]


@pytest.mark.slow
def test_rows_keep_their_numbers_and_their_answers(form):
    rows = [{"input": [ASKED], "output": "Far.", "good": "yes"}, {"input": None, "output": None, "good": "no"}]
    [line] = form.load(lines(*rows), subject="gold")["left_out"]
    assert line == "1 row left out: no input and no output (in row 2)"
    with pytest.raises(AssertionError, match="row 3"):
        form.load(lines(*rows, {"input": [ASKED], "output": "Near.", "good": "maybe"}), subject="gold")


@pytest.mark.slow
def test_a_form_that_shows_input_and_output_reads_the_plain_table(site):
    form = EmptyForm(site, input="chat", output="text")
    assert form.load(lines({"input": [ASKED], "output": "Two miles."}))["format"] == "jsonl"
    assert form.fields() == [{"input": [ASKED], "output": "Two miles."}]


@pytest.mark.slow
def test_what_cannot_be_imported_says_what_to_do(site, form):
    with pytest.raises(AssertionError, match="no field of the type chat"):
        EmptyForm(site, prompt="text").load(FILES["lines.jsonl"])
    with pytest.raises(AssertionError, match=r"no rows to import.*capture of message content"):
        form.load(lines(otlp([span(1, 1)])))
    with pytest.raises(AssertionError, match=f"trace {7:032x}: it has 1001 turns"):
        form.load(lines(otlp([*run(1), span(7, 1, input=[said("user", "Hi")] * 1001)])))
    assert form.tasks() == []


def reshaped(value, rng: random.Random):
    """Replaces a few values anywhere in a document with ones of another type."""
    if rng.random() < 0.02:
        wrapped = [[value], {"value": value}, as_text(value)]
        return rng.choice([None, 1e308, -1, "", "[{", "\0", "\ud800", [], {}, *wrapped])
    if isinstance(value, dict):
        return {name: reshaped(member, rng) for name, member in value.items()}
    return [reshaped(element, rng) for element in value] if isinstance(value, list) else value


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(quick_or_whole(1, 40)))
def test_mutated_traces_are_imported_or_refused(site, form, tmp_path, seed):
    rng = random.Random(seed)
    odd = [b"1e999", b"null", b'"', b"\\", b"[", b"{", b"}", b"\0", b"\xff", b"\n", b"[" * 300]
    files = []
    for name, content in FILES.items():
        data = bytearray(content.encode() if isinstance(content, str) else content)
        for _ in range(rng.randint(1, 3)):
            at = rng.randrange(len(data))
            data[at : at + rng.choice([0, 1, 1, 9])] = rng.choice(odd)
        files.append((name, data))
    exchanges = [{"input": {"messages": chat(1), "tools": [PARAMETERS]}, "output": {"choices": [{"message": REPLY}]}}]
    for rows in [[otlp(SPANS, is_structured=True)], [otlp(reshaped_attributes(rng))], SPANS, exchanges * 4]:
        files.append(("reshaped.jsonl", lines(*(reshaped(row, rng) for row in rows)).encode()))
    for name, data in files:
        (tmp_path / name).write_bytes(data)
        result = import_file(site, {"id": form.id, "name": str(form.id)}, tmp_path / name, "--dry-run")
        assert result["error"]["message"] if "error" in result else result["records"] > 0, (name, bytes(data))


def reshaped_attributes(rng: random.Random) -> list[dict]:
    """Valid spans whose messages have odd values."""
    return [
        each | {"attributes": {name: json.dumps(reshaped(value, rng)) for name, value in each["attributes"].items()}}
        for each in SPANS]
