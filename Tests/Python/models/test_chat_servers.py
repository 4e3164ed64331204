"""Chat servers as they are. Each imitation follows the server's source, or responses that its users have published."""

import json

import pytest

from support.models import ModelServer
from support.predict import Predict, asked, chat_answer, counts

SAD = {"label": "sad"}


def predicted(respond, folder, texts, *options, status=0, question=("--labels=happy,sad",), **environment):
    """Returns the summary, the texts with a prediction, and the requests."""
    (folder / "texts.jsonl").write_text("".join(json.dumps({"text": text}) + "\n" for text in texts))
    with ModelServer(respond) as server:
        predict = Predict(server, folder)
        options = [option.format(url=server.url) for option in options]
        summary = predict(folder / "texts.jsonl", *question, "--patience=0", *options, status=status, **environment)
    return summary, [row["text"] for row in predict.rows] if summary["predicted"] else [], server.requests


def limits(requests) -> list[int]:
    return [request.json["max_tokens"] for request in requests]


def prompt_tokens(request) -> int:
    return sum(len(message["content"].split()) for message in request.json["messages"])


def words(count: int, word: str = "rain") -> str:
    return " ".join([word] * count)


def ollama(context: int, keeps: int, fingerprint: str | None = "fp_ollama"):
    """Cuts a prompt that exceeds the context to `keeps` tokens (llm/llama_server.go). A word is a token."""

    def respond(request):
        tokens = prompt_tokens(request)
        usage = {"prompt_tokens": tokens if tokens < context else keeps, "completion_tokens": 7}
        return chat_answer(**SAD) | {"usage": usage, "system_fingerprint": fingerprint}

    return respond


@pytest.fixture(scope="module")
def instructions(tmp_path_factory) -> int:
    """The tokens that a prompt has besides its text."""
    _, _, requests = predicted(lambda _: chat_answer(**SAD), tmp_path_factory.mktemp("instructions"), ["rain"])
    return prompt_tokens(requests[0]) - 1


@pytest.mark.slow_variants
@pytest.mark.parametrize(("context", "keeps", "fingerprint"), [
    (4096, 4096, "fp_ollama"), (4096, 2050, "fp_ollama"), (3333, 3333, "fp_ollama"),
    (4096, 4096, None), (3333, 1669, None),
], ids=["whole context", "half of it", "odd context", "behind a gateway", "odd half behind a gateway"])
def test_only_an_answer_to_a_prompt_that_was_cut_off_fails(tmp_path, instructions, context, keeps, fingerprint):
    # One whole prompt is exactly as long as what is left of a cut one.
    whole = [words(count - instructions) for count in (100, min(keeps, context - 2), context - 1)]
    cut = [words(count - instructions) for count in (context + 1, 3 * context)]
    summary, texts, _ = predicted(ollama(context, keeps, fingerprint), tmp_path, whole + cut, status=1)
    assert texts == whole and counts(summary) == (3, 0, 2)
    assert "prompt_truncated" in str(summary) and "OLLAMA_CONTEXT_LENGTH" in str(summary)


@pytest.mark.slow
def test_a_length_of_prompt_is_checked_once_and_the_check_is_counted(tmp_path):
    summary, _, requests = predicted(ollama(4096, 4096), tmp_path, ["rain a", "rain b", "rain c"])
    assert counts(summary) == (3, 0, 0) and summary["usage"]["requests"] == len(requests) == 4
    assert limits(requests)[1] == 1


@pytest.mark.slow
def test_other_providers_are_not_asked_twice_without_a_sign(tmp_path):
    texts = [words(count) for count in (1, 700, 5200)] + [words(600, "雨")]
    _, answered, requests = predicted(ollama(100_000, 0, "fp_44709d6fcb"), tmp_path, texts)
    assert answered == texts and len(requests) == 4


def thinker(tokens_for, cut_off=None):
    """Needs `tokens_for(text)` tokens to get to its answer."""

    def respond(request):
        needed, limit = tokens_for(asked(request)), request.json["max_tokens"]
        usage = {"prompt_tokens": 100, "completion_tokens": min(needed, limit)}
        if needed <= limit:
            return chat_answer(**SAD) | {"usage": usage}
        return cut_off or {"choices": [{"message": {"content": ""}, "finish_reason": "length"}], "usage": usage}

    return respond


def failed_generation(output: str) -> tuple:
    message = "Failed to generate JSON. Please adjust your prompt. See 'failed_generation' for more details."
    return 400, {"error": {"message": message, "code": "json_validate_failed", "failed_generation": output}}


@pytest.mark.slow_variants
@pytest.mark.parametrize("cut_off", [
    None, failed_generation("max completion tokens reached before generating a valid document"), failed_generation(""),
], ids=["finish_reason", "groq", "groq while thinking"])
def test_the_limit_of_tokens_starts_small_and_grows_for_a_model_that_thinks(tmp_path, cut_off):
    options = ["--price-output=1", "--no-reasons"]
    summary, _, requests = predicted(thinker(lambda _: 300, cut_off), tmp_path, "ABC", *options)
    first, raised, *later = limits(requests)
    assert counts(summary) == (3, 0, 0) and summary["usage"]["output_tokens"] == first + 900
    assert first < 100 and len(later) == 2 and all(300 < limit < raised for limit in later)
    assert all(request.json["response_format"]["type"] == "json_schema" for request in requests)


def test_an_answer_that_never_ends_fails_without_raising_the_limit_for_others(tmp_path):
    summary, texts, requests = predicted(thinker(lambda text: 10**6 if text == "A" else 9), tmp_path, "AB", status=1)
    assert texts == ["B"] and "incomplete_response" in str(summary)
    assert len(requests) == 4 and limits(requests)[-1] == limits(requests)[0]


def test_the_limit_does_not_grow_past_the_spending_limit(tmp_path):
    options = ["--price-output=1000000", "--spending-limit=500", "--no-reasons"]
    summary, _, requests = predicted(thinker(lambda _: 900), tmp_path, "A", *options, status=1)
    assert summary["stopped"]["code"] == "spending_limit" and len(requests) == 1


@pytest.mark.slow
def test_a_limit_that_is_set_is_sent_and_never_raised(tmp_path):
    model = thinker({"A": 15_000, "B": 25_000}.get)
    _, texts, requests = predicted(model, tmp_path, "AB", "--max-tokens=20000", status=1)
    assert texts == ["A"] and limits(requests) == [20_000, 20_000]


@pytest.mark.slow_variants
@pytest.mark.parametrize("status", [413, 429], ids=["groq", "openai"])
def test_a_request_over_the_tokens_per_minute_fails_only_its_item(tmp_path, status):
    def respond(request):
        if (requested := prompt_tokens(request) + request.json["max_tokens"]) <= 6000:
            return chat_answer(spans=[])
        message = f"Request too large for model on tokens per minute (TPM): Limit 6000, Requested {requested}."
        return status, {"error": {"message": message, "type": "tokens", "code": "rate_limit_exceeded"}}

    texts = [words(count) for count in (160, 7000, 2000, 20)]
    _, answered, requests = predicted(respond, tmp_path, texts, status=1, question=["--kind=span", "--labels=name"])
    assert answered == [texts[0], *texts[2:]] and limits(requests)[0] < 1000
    assert all({"temperature", "logprobs", "response_format"} <= set(request.json) for request in requests)


@pytest.mark.slow
def test_a_limit_that_the_account_cannot_have_is_not_asked_for_forever(tmp_path):
    def respond(request):
        if request.json["max_tokens"] > 3000:
            return 413, {"error": {"message": "Request too large for model"}}
        return thinker(lambda _: 5000)(request)

    summary, _, requests = predicted(respond, tmp_path, "A", status=1)
    assert "the server allows no more" in str(summary) and len(requests) == 4


@pytest.mark.slow
@pytest.mark.parametrize("error", [
    {"code": "credit_balance_exhausted"}, {"code": "project_spend_limit_exceeded"},
    {"code": "organization_usage_limit_exceeded"}, {"code": None, "type": "insufficient_quota"},
])
def test_an_exhausted_account_stops_the_run(tmp_path, error):
    summary, _, requests = predicted(lambda _: (429, {"error": error | {"message": "No."}}), tmp_path, "AB", status=1)
    assert summary["stopped"]["code"] == "out_of_credit" and len(requests) == 1


@pytest.mark.slow
@pytest.mark.parametrize(("odd", "response"), [("A", failed_generation("{oops")), ("B", (400, {"error": "No."}))])
def test_what_one_item_needs_is_not_remembered_for_the_others(tmp_path, odd, response):
    def respond(request):
        is_strict = request.json.get("response_format", {}).get("type") == "json_schema"
        return response if asked(request) == odd and is_strict else chat_answer(**SAD)

    _, texts, requests = predicted(respond, tmp_path, "ABC")
    assert texts == list("ABC") and requests[-1].body == requests[0].body.replace(b'"A"', b'"C"')


@pytest.mark.slow
@pytest.mark.parametrize(("path", "key", "header"), [
    ("/openai/deployments/tiny?api-version=2024-10-21", "0123abcd", "0123abcd"),
    ("/openai/deployments/tiny?api-version=2024-10-21", "eyJhbGciOiJSUzI1NiJ9.e30.c2ln", None),
    ("/openai/v1", "0123abcd", None),
], ids=["key", "entra token", "unversioned"])
def test_azure_gets_a_key_in_its_own_header(tmp_path, path, key, header):
    _, _, (request,) = predicted(
        lambda _: chat_answer(**SAD), tmp_path, "A", "--endpoint={url}" + path, QUORUM_MODEL_KEY=key)
    assert (request.headers.get("api-key"), request.headers["Authorization"]) == (header, f"Bearer {key}")
