"""Made-up runs of an agent, as spans in OpenTelemetry's conventions and as the chats that they should become."""

import base64
import json

from google.protobuf import json_format
from opentelemetry.proto.common.v1.common_pb2 import AnyValue, ArrayValue, KeyValue, KeyValueList
from opentelemetry.proto.trace.v1.trace_pb2 import ResourceSpans, ScopeSpans, Span, TracesData

PARAMETERS = {"type": "object", "properties": {"town": {"type": "string"}}}
TOOLS = [{"type": "function", "name": "rain", "parameters": PARAMETERS}]


def said(role: str, text: str) -> dict:
    return {"role": role, "parts": [{"type": "text", "content": text}]}


def span(trace: int, start: int, operation: str = "chat", end: int | None = None, **values) -> dict:
    """`values` are attributes, named without `gen_ai.`."""
    names = {"input": "input.messages", "output": "output.messages", "tools": "tool.definitions"}
    attributes = {f"gen_ai.{names.get(name, name)}": value for name, value in values.items()}
    return {"trace": f"{trace:032x}", "start": start, "end": end or start + 1,
            "attributes": {"gen_ai.operation.name": operation} | attributes}


def run(trace: int) -> list[dict]:
    """An agent, its two model calls, and the two tools that run between them."""
    question, answer = said("user", f"Is it dry in town {trace}?"), said("assistant", f"Yes, for {trace} días.")
    calls = {"role": "assistant", "parts": [
        {"type": "tool_call", "id": f"c{day}", "name": "rain", "arguments": {"day": day}} for day in (1, 2)]}
    results = {"role": "tool", "parts": [
        {"type": "tool_call_response", "id": "c1", "response": "no rain"},
        {"type": "tool_call_response", "id": "c2", "response": {"mm": 0}}]}
    shared = {"system_instructions": [{"type": "text", "content": "Be brief."}], "tools": TOOLS}
    return [
        span(trace, 1, "invoke_agent", end=9, input=[question], output=[answer]),
        span(trace, 2, input=[question], output=[calls], **shared),
        span(trace, 4, "execute_tool"), span(trace, 5, "execute_tool"),
        span(trace, 7, input=[question, calls, results], output=[answer], **shared),
    ]


def chat(trace: int) -> list[dict]:
    calls = [
        {"id": f"c{day}", "type": "function", "function": {"name": "rain", "arguments": f'{{"day":{day}}}'}}
        for day in (1, 2)]
    return [
        {"role": "system", "content": "Be brief."},
        {"role": "user", "content": f"Is it dry in town {trace}?"},
        {"role": "assistant", "content": "", "tool_calls": calls},
        {"role": "tool", "tool_call_id": "c1", "content": "no rain"},
        {"role": "tool", "tool_call_id": "c2", "content": '{"mm":0}'},
        {"role": "assistant", "content": f"Yes, for {trace} días."},
    ]


def as_text(value) -> str:
    return value if isinstance(value, str) else json.dumps(value, separators=(",", ":"))


def otlp(spans: list[dict], is_structured: bool = False, is_plain_protobuf: bool = False) -> dict:
    """Encodes the spans with OpenTelemetry's own messages. OTLP has IDs in hexadecimal, and protobuf in Base64."""
    encoded = [
        Span(
            trace_id=bytes.fromhex(each["trace"]), span_id=number.to_bytes(8, "big"), name="span",
            start_time_unix_nano=(1_700_000_000 + each["start"]) * 10**9,
            end_time_unix_nano=(1_700_000_000 + each["end"]) * 10**9,
            attributes=_pairs({k: v if is_structured else as_text(v) for k, v in each["attributes"].items()}))
        for number, each in enumerate(spans, 1)]
    data = TracesData(resource_spans=[ResourceSpans(scope_spans=[ScopeSpans(spans=encoded)])])
    if is_plain_protobuf:
        return json_format.MessageToDict(data, preserving_proto_field_name=True)
    document = json_format.MessageToDict(data)
    for each in document["resourceSpans"][0]["scopeSpans"][0]["spans"]:
        each |= {name: base64.b64decode(each[name]).hex() for name in ("traceId", "spanId")}
    return document


def _pairs(members: dict) -> list[KeyValue]:
    return [KeyValue(key=key, value=_any_value(value)) for key, value in members.items()]


def _any_value(value) -> AnyValue:
    if isinstance(value, dict):
        return AnyValue(kvlist_value=KeyValueList(values=_pairs(value)))
    if isinstance(value, list):
        return AnyValue(array_value=ArrayValue(values=map(_any_value, value)))
    return AnyValue(int_value=value) if isinstance(value, int) else AnyValue(string_value=value)
