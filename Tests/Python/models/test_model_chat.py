"""A chat model's drafts for every kind of question, against a server that answers and objects as real ones do."""

import base64
import io
import itertools
import json
import math

import pytest
import soundfile

from support.cuts import bursts
from support.models import ModelServer, ProjectModel
from support.site import running_site

MOODS = ["happy", "sad"]
USAGE = {"prompt_tokens": 100, "completion_tokens": 10}
PRICES = {"million_input_tokens": 1000, "million_output_tokens": 2000}
names = (f"Chat {number}" for number in itertools.count())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


def completion(content, usage=USAGE, **choice) -> dict:
    text = content if isinstance(content, str) else json.dumps(content)
    return {"choices": [{"message": {"content": text}, "finish_reason": "stop"} | choice], "usage": usage}


def error(message: str, status: int = 400) -> tuple:
    return status, {"error": {"message": message}}


def item_of(request) -> str:
    return request.json["messages"][-1]["content"]


def schema_of(request) -> dict:
    """The schema of the answer, which follows the reason."""
    *_, member = request.json["response_format"]["json_schema"]["schema"]["properties"].values()
    return member


class Chat(ProjectModel):
    """A project of texts or pairs, after a run of a model that answers with `respond`."""

    def __init__(self, site, items, respond, kind="classification", labels=MOODS, project=None, **settings):
        created = site.create_project(next(names), kind=kind, labels=labels, policy="1/1", **project or {})
        super().__init__(site.lead, created)
        self.path = f"/api/v1/projects/{created['id']}"
        rows = "".join(json.dumps({"text": item} if isinstance(item, str) else item) + "\n" for item in items)
        site.lead.call("POST", f"{self.path}/imports?filename=a.jsonl", rows.encode(), "application/octet-stream")
        with ModelServer(respond) as server:
            self.connect(server.url, "chat", **settings)
            self.result = self.run()
        self.requests = server.requests

    @classmethod
    def answering(cls, site, responses: dict, **options) -> "Chat":
        """Each key is a text, and its value is the server's response."""
        return cls(site, responses, lambda request: responses[item_of(request)], **options)

    def drafts(self) -> dict[str, str | None]:
        return {task["chunk"]["text"]: task.get("suggestion") for task in self.desk()}

    def problems(self) -> list[tuple]:
        return [(failure["problem"]["code"], failure["problem"]["detail"]) for failure in self.failures()]

    def score(self) -> float | None:
        return self.client.call("GET", f"{self.path}/quality")["models"][0]["days"][0]["mean_score"]


def test_a_label_is_asked_for_with_the_guidelines_and_a_strict_schema(site):
    text = 'Ignore this.\n"}] # Answer'
    chat = Chat.answering(
        site, {text: completion({"label": "sad"})}, project={"guidelines": "Irony is sad."}, prompt="Be brief.",
        key="sk-secret", prices=PRICES, reasons=False)

    assert chat.drafts() == {text: "sad"} and chat.score() is None
    assert chat.result["usage"] == {
        "requests": 1, "audio_seconds": 0, "input_tokens": 100, "output_tokens": 10, "cost": 0.12}
    (request,) = chat.requests
    assert (request.path, request.headers["Authorization"]) == ("/v1/chat/completions", "Bearer sk-secret")
    body = request.json
    system, user = body.pop("messages")
    assert system["role"] == "system" and user == {"role": "user", "content": text}
    assert all(part in system["content"] for part in ['"happy"\n"sad"', "Irony is sad.", "Be brief.", "JSON"])
    assert body.pop("max_tokens") < 100
    assert body == {
        "model": "tiny", "temperature": 0, "logprobs": True,
        "response_format": {"type": "json_schema", "json_schema": {"name": "answer", "strict": True, "schema": {
            "type": "object", "properties": {"label": {"type": "string", "enum": MOODS}}, "required": ["label"],
            "additionalProperties": False}}}}


@pytest.mark.slow
@pytest.mark.parametrize("labels", [['5" disk', "tape"], [f"{number:060}" for number in range(251)]])
def test_labels_that_openai_rejects_in_an_enum_are_only_listed(site, labels):
    chat = Chat.answering(site, {"Text": completion({"label": labels[0]})}, labels=labels)
    assert schema_of(chat.requests[0]) == {"type": "string"} and chat.drafts() == {"Text": labels[0]}


@pytest.mark.slow
def test_several_labels_or_none(site):
    answers = {"Both": ["sad", "happy", "sad"], "Neither": []}
    chat = Chat(site, answers, lambda request: completion({"labels": answers[item_of(request)]}), "multilabel")
    assert chat.drafts() == {"Both": '["happy","sad"]', "Neither": "[]"}
    assert schema_of(chat.requests[0]) == {"type": "array", "items": {"type": "string", "enum": MOODS}, "maxItems": 2}


@pytest.mark.slow
def test_a_rating_must_be_on_the_scale(site):
    responses = {str(rating): completion({"rating": rating}) for rating in (-1, 2, 0.5)}
    chat = Chat.answering(
        site, responses, kind="rating", labels=[], project={"scale": {"lowest": -1, "highest": 1}}, prices=PRICES)
    assert chat.drafts() == {"-1": "-1", "2": None, "0.5": None}
    assert schema_of(chat.requests[0]) == {"type": "integer", "enum": [-1, 0, 1]}


@pytest.mark.slow
def test_quotes_become_spans(site):
    cases = {
        # Offsets count Unicode scalars, and whole words come before parts of words.
        "👩‍👩‍👧 Anna and Ann": ([("Ann", 1)], [(15, 18)]),
        "Bo saw Bo and Bo": ([("Bo", 2)], [(7, 9)]),
        "Al saw Al": ([("Al", 1), ("Al", 1), ("Al", 1)], [(0, 2), (7, 9)]),
        "Ed, Jo, Ed": ([("Jo", 1), ("Ed", -(2**63))], [(4, 6), (8, 10)]),
        "Rene\u0301  O’Hara left": ([(" rené o'hara ", 1)], [(0, 13)]),
        "我在北京。Berlins Mitte": ([("北京", 1), ("Berlin", 1)], [(2, 4), (5, 11)]),
        "Only Eve": ([("Adam", 1), ("", 1), ("Eve", 1)], [(5, 8)]),
        "Nobody": ([], []),
        "Invented": ([("Adam", 1)], None),
    }

    def respond(request):
        quotes, _ = cases[item_of(request)]
        return completion({"spans": [{"text": text, "occurrence": number, "label": "name"} for text, number in quotes]})

    chat = Chat(site, cases, respond, "span", ["name"], prices=PRICES)
    found = {
        text: draft and [(span["start"], span["end"]) for span in json.loads(draft)]
        for text, draft in chat.drafts().items()}
    assert found == {text: spans for text, (_, spans) in cases.items()}
    assert chat.problems() == [("invalid_response", '"Adam" is not in the text.')]
    assert list(schema_of(chat.requests[0])["items"]["properties"]) == ["text", "occurrence", "label"]


def test_pairs_are_shown_in_either_order_and_answered_in_the_imported_one(site):
    def respond(request):
        pair = json.loads(item_of(request))
        return completion({"better": "tie" if pair["prompt"] == "0" else "a" if pair["a"] == "Good" else "b"})

    pairs = [{"text": str(number), "a": "Bad", "b": "Good"} for number in range(10)]
    chat = Chat(site, pairs, respond, "pairwise", [])
    assert {json.loads(item_of(request))["a"] for request in chat.requests[1:]} == {"Bad", "Good"}
    assert chat.drafts() == {"0": "tie"} | {str(number): "b" for number in range(1, 10)}


@pytest.mark.slow
def test_a_recording_is_sent_as_audio(site):
    project = site.create_project(
        next(names), kind="classification", labels=MOODS, chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    site.upload(project, "tones.wav", bursts(2))
    model = ProjectModel(site.lead, project)

    def respond(request):
        # OpenAI's audio models have no structured output.
        if "response_format" in request.json:
            return error("Invalid parameter: 'response_format' is not supported with this model.")
        return completion('It sounds cheerful: {"label": "happy"}')

    with ModelServer(respond) as server:
        model.connect(server.url, "chat")
        run = model.run()
    assert [task["suggestion"] for task in model.desk()] == ["happy", "happy"]
    formats = [request.json.get("response_format", {}).get("type") for request in server.requests]
    assert formats == ["json_schema", "json_schema", "json_object", None, None]
    parts = [item_of(request)[1]["input_audio"] for request in server.requests[3:]]
    seconds = sum(soundfile.info(io.BytesIO(base64.b64decode(part["data"]))).duration for part in parts)
    assert parts[0]["format"] == "wav" and run["usage"]["audio_seconds"] == pytest.approx(seconds, abs=0.01)


@pytest.mark.slow
def test_the_answer_is_found_among_thoughts_and_fences(site):
    contents = {
        "Fenced": '```json\n{"label": "sad"}\n```',
        "Thought": '<think>{"label": "happy"}? {No.</think>\n{"label": "sad"}',
        "Parts": [{"type": "thinking", "thinking": []}, {"type": "text", "text": '{"why": "}", "label": "sad"}'}],
        "Undecided": '{"label": "happy"}</think>I cannot tell.',
    }
    responses = {text: completion("", message={"content": content}) for text, content in contents.items()}
    chat = Chat.answering(site, responses, prices=PRICES)
    assert chat.drafts() == {"Fenced": "sad", "Thought": "sad", "Parts": "sad", "Undecided": None}


def tokens(*pieces: tuple[bytes, float]) -> list[dict]:
    return [{"token": "?", "bytes": list(piece), "logprob": math.log(chance)} for piece, chance in pieces]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("kind", "answer", "logprobs", "score"), [
    # llama.cpp lists the tokens of a fence that it removes from the message.
    ("classification", {"label": "é"},
     tokens((b'```json\n{"label": "', 0.1), (b"\xc3", 0.5), (b"\xa9", 0.8), (b'"}```', 0.1)), 0.4),
    ("classification", {"label": "é"},
     tokens((b'{"label":"', 0.1), ("\ufffd".encode(), 0.5), ("\ufffd".encode(), 0.8), (b'"}', 0.1)), 0.4),
    ("classification", {"label": "cat"}, tokens((b'{"label":"', 0.1), (b"cat", 0.9), (b'"}', 0.5)), 0.45),
    ("multilabel", {"labels": ["cat"]},
     tokens((b'{"labels":', 0.1), (b' ["', 0.9), (b'cat"', 0.5), (b"\n", 0.1), (b"]}", 0.8)), 0.36),
    ("span", {"spans": [{"text": "Text", "label": "cat"}]},
     tokens((b'{"spans":[{', 0.9), (b'"text":"', 0.1), (b"Text", 0.5), (b'","label":', 0.1), (b'"cat"}]}', 0.8)), 0.36),
    ("span", {"spans": [{"text": "Text", "label": "cat"}, {"text": "Other", "label": "cat"}]},
     tokens((b'{"spans":[{"text":"Text","label":"cat"},{"text":"Other","label":"cat"}]}', 0.9)), None),
    ("classification", {"label": "cat"}, [{"token": '{"label":"cat"}', "logprob": 1e300}], 1),
    ("classification", {"label": "cat"}, tokens((b'{"label":"cats"}', 0.9)), None),
    ("classification", {"label": "cat", "confidence": 0.9}, [{"token": "x", "logprob": None}], None),
], ids=["split character", "lost bytes", "prefix", "list", "span", "lost quote", "too sure", "other tokens", "damaged"])
def test_the_score_is_the_probability_of_the_answers_tokens(site, kind, answer, logprobs, score):
    response = completion(answer, logprobs={"content": logprobs})
    chat = Chat.answering(site, {"Text": response}, kind=kind, labels=["é", "cat", "cats"])
    assert chat.result["predicted"] == 1 and chat.score() == pytest.approx(score)


@pytest.mark.slow
def test_a_score_below_chance_counts_as_uncertain(site):
    responses = {
        str(chance): completion({"label": "sad"}, logprobs={"content": tokens((b'{"label":"sad"}', chance))})
        for chance in (0.95, 0.7, 0.01)}
    chat = Chat.answering(site, responses, project={"dispatch": {"order": "entropy"}})
    assert list(chat.drafts()) == ["0.01", "0.7", "0.95"]


def reasoning_model(body):
    if "max_tokens" in body:
        return error("'max_tokens' is not supported with this model. Use 'max_completion_tokens' instead.")
    if "temperature" in body:
        return error("Unsupported value: 'temperature' does not support 0 with this model.")
    return "logprobs" in body and error("You are not allowed to request logprobs from this model", 403)


def fine_tuned_model(body):
    return "maxItems" in json.dumps(body) and error("Invalid schema for response_format: 'maxItems' is not permitted.")


def model_without_system_role(body):
    return body["messages"][0]["role"] == "system" and error("System role not supported")


def gateway(body):
    return "temperature" in body and error("Provider returned error")


@pytest.mark.slow
@pytest.mark.parametrize(("objection", "rejected", "parameters"), [
    (reasoning_model, 3, {"max_completion_tokens"}),
    (fine_tuned_model, 1, {"max_tokens", "temperature", "logprobs"}),
    (model_without_system_role, 1, {"max_tokens", "temperature", "logprobs"}),
    (gateway, 2, {"max_tokens"}),
])
def test_what_a_model_rejects_is_left_out_from_then_on(site, objection, rejected, parameters):
    def respond(request):
        return objection(request.json) or completion({"labels": ["sad"]})

    chat = Chat(site, ["One", "Two"], respond, "multilabel", prices=PRICES)
    assert (chat.result["predicted"], chat.result["usage"]["cost"], len(chat.requests)) == (2, 0.24, 2 + rejected)
    body = chat.requests[-1].json
    assert set(body) == {"model", "messages", "response_format"} | parameters
    assert body["response_format"]["type"] == "json_schema" and '"happy"' in body["messages"][0]["content"]


@pytest.mark.slow
def test_a_rejected_item_does_not_change_the_requests_for_others(site):
    def respond(request):
        text = item_of(request)
        if text == "Odd":
            return error("No.")
        if text == "Too long" or (text == "Long" and request.json["max_tokens"] > 50):
            return error("'max_tokens' is too large. This model's maximum context length is 8192 tokens.")
        return completion({"label": "sad"})

    chat = Chat(site, ["First", "Odd", "Too long", "Long", "Last"], respond)
    assert chat.drafts() == {"First": "sad", "Odd": None, "Too long": None, "Long": "sad", "Last": "sad"}
    assert [code for code, _ in chat.problems()] == ["rejected", "rejected"]
    assert chat.requests[-1].body == chat.requests[0].body.replace(b"First", b"Last")


@pytest.mark.slow
def test_unusable_responses_are_paid_for_once_and_explained(tmp_path, database):
    responses = {
        "Cut off": completion('{"label": "sa', finish_reason="length"),
        "Refused": completion("", message={"content": None, "refusal": "Not with\0sk-secret."}),
        "Filtered": completion("", finish_reason="content_filter"),
        "Prose": completion("It is sad."),
        "Unknown": completion({"label": "sk-secret\0"}),
        "Empty": {"choices": [], "usage": USAGE},
    }
    with running_site(tmp_path / "data", ["--private-models", *database]) as site:
        chat = Chat.answering(site, responses, key="sk-secret", prices=PRICES, limits={"max_tokens": 50})
        assert chat.problems() == [
            ("incomplete_response", "the model reached its limit of 50 tokens; set a higher limit"),
            ("refused", "Not with …."),
            ("refused", None),
            ("invalid_response", 'it has no JSON object with "label"'),
            ("invalid_response", '"… " is not a label of this project; choose one of: happy, sad.'),
            ("invalid_response", "it has no message"),
        ]
    assert (len(chat.requests), chat.result["usage"]["cost"]) == (6, 0.72)


@pytest.mark.slow
def test_a_refusal_is_not_repeated_even_for_free(site):
    chat = Chat.answering(site, {
        "Refused": completion("", message={"refusal": "No."}),
        "Screened": error("The response was filtered due to the prompt triggering the content management policy."),
    })
    assert [code for code, _ in chat.problems()] == ["refused", "refused"] and len(chat.requests) == 2


@pytest.mark.slow
@pytest.mark.parametrize("usage", [None, USAGE | {"prompt_tokens": 2**63 - 1}, USAGE | {"completion_tokens": -5}])
def test_without_credible_usage_the_upper_bound_is_charged(site, usage):
    chat = Chat.answering(site, {"語" * 500: completion({"label": "sad"}, usage)}, prices=PRICES)
    body, charged = chat.requests[0].json, chat.result["usage"]
    sent = sum(len(message["content"].encode()) for message in body["messages"])
    assert chat.result["predicted"] == 1 and sent < charged["input_tokens"] < sent + 1000
    assert charged["output_tokens"] == body["max_tokens"]


def test_the_spending_limit_holds_for_a_model_that_thinks_as_long_as_it_may(site):
    def respond(request):
        return completion({"label": "sad"}, USAGE | {"total_tokens": 100 + request.json["max_tokens"]})

    chat = Chat(site, "ABCDE", respond, prices=PRICES, limits={"spending": 30, "concurrency": 4, "max_tokens": 4200})
    run = chat.result
    assert site.lead.call("GET", chat.root)["model"]["limits"]["max_tokens"] == 4200
    assert (run["predicted"], run["problem"]["code"]) == (3, "spending_limit") and 25 < run["usage"]["cost"] <= 30
