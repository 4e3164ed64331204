"""Transcription servers as they are. Each imitation follows the server's source or its makers' client."""

import pytest

from support.cuts import bursts
from support.models import ModelServer, tones_in, transcribe_tones
from support.predict import Predict
from support.program import quorum_binary
from support.publish import run

TONES = ["tone300", "tone400", "tone500"]


@pytest.fixture(scope="module")
def chunks(tmp_path_factory):
    """Three chunks with a tone in each."""
    folder = tmp_path_factory.mktemp("tones")
    (folder / "tones.wav").write_bytes(bursts(3))
    lengths = ["--min=0.5", "--max=2.5", "--pause=0.2"]
    run(quorum_binary(), "chunk", folder / "tones.wav", "--out", folder / "chunks", *lengths)
    return folder / "chunks"


def transcribed(respond, chunks, folder, *options: str) -> tuple[list[dict], list]:
    with ModelServer(respond) as server:
        predict = Predict(server, folder)
        predict(chunks, *(option.format(url=server.url) for option in options))
    return predict.rows, server.requests


def labels(rows: list[dict]) -> list[str]:
    return [row["label"] for row in rows]


def is_verbose(request) -> bool:
    return request.form["response_format"] == ["verbose_json"]


@pytest.mark.parametrize("price", [[], ["--price-per-minute=1"]], ids=["free", "paid"])
@pytest.mark.parametrize("closed", [[], [{"text": " tone", "end": 1, "avg_logprob": -0.1}]], ids=["all", "the end"])
def test_speech_that_vllm_leaves_out_of_verbose_json_is_not_lost(chunks, tmp_path, closed, price):
    def respond(request):
        if not is_verbose(request):
            return {"text": transcribe_tones(request)["text"]}
        return {"text": "".join(segment["text"] for segment in closed), "segments": closed, "words": None}

    rows, requests = transcribed(respond, chunks, tmp_path, *price)
    assert labels(rows) == TONES
    assert not closed or sum(map(is_verbose, requests)) == 1


@pytest.mark.slow
def test_silence_at_the_start_does_not_cost_the_word_times(chunks, tmp_path):
    def respond(request):
        words = [word for word in tones_in(request) if word["word"] != " tone300"]
        text = "".join(word["word"] for word in words)
        return {"text": text, "words": words, "segments": []} if is_verbose(request) else {"text": text}

    rows, _ = transcribed(respond, chunks, tmp_path, "--window=0")
    assert labels(rows)[1:] == TONES[1:] and not rows[0]["label"] and all("time" in row["words"][0] for row in rows[1:])


def whisper_cpp(lines: list[str], default_language: str = "english"):
    """examples/server/server.cpp, which lists tokens as words and writes each segment on a line."""

    def respond(request):
        headers = {"Server": "whisper.cpp"}
        if request.path != "/inference":
            return 404, f"File Not Found ({request.path})", headers
        segments = [{"text": line, "words": [{"word": line, "start": 0.2, "end": 0.4}]} for line in lines]
        language = "french" if "language" in request.form else default_language
        text = "".join(line + "\n" for line in lines)
        return 200, {"text": text, "segments": segments, "language": language}, headers

    return respond


@pytest.mark.slow
@pytest.mark.parametrize(("lines", "label"), [
    ([" this A", "sterisk server", " is down"], "this Asterisk server is down"),
    (["我在北", "京"], "我在北京"),
    (["Trimmed by", "another server"], "Trimmed by another server"),
    ([" [BLANK_AUDIO]"], ""),
])
def test_a_line_break_of_whisper_cpp_does_not_break_a_word(chunks, tmp_path, lines, label):
    rows, _ = transcribed(whisper_cpp(lines), chunks, tmp_path, "--window=0", "--language=fr")
    assert [row["label"] or "" for row in rows] == [label] * 3


@pytest.mark.slow
@pytest.mark.parametrize("path", ["", "/v1", "/inference"])
def test_whisper_cpp_is_found_at_its_own_path_and_asked_to_detect_the_language(chunks, tmp_path, path):
    _, requests = transcribed(whisper_cpp([" Oui"]), chunks, tmp_path, "--endpoint={url}" + path)
    assert [request.path for request in requests[1:]] == ["/inference"] * 2
    assert requests[-1].form["language"] == ["auto"]


@pytest.mark.slow
def test_the_language_that_whisper_cpp_was_started_with_stands(chunks, tmp_path):
    _, requests = transcribed(whisper_cpp([" Ja"], "german"), chunks, tmp_path, "--window=0")
    assert not any("language" in request.form for request in requests)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "billed"), [("gpt-transcribe", 3), ("my-deployment", 4)])
def test_gpt_transcribe_gets_the_language_in_the_field_that_it_reads(chunks, tmp_path, name, billed):
    def respond(request):
        assert not {"language", "languages[]"} <= set(request.form)
        if is_verbose(request):
            return 400, {"error": {"message": "response_format 'verbose_json' is not compatible with this model."}}
        (code,) = request.form.get("languages[]", ["da"])
        return {"text": code, "languages": [{"code": code}], "logprobs": [{"token": code, "logprob": 0}]}

    options = [f"--model={name}", "--language=nb-NO", "--price-per-minute=1"]
    rows, requests = transcribed(respond, chunks, tmp_path, *options)
    assert [(row["label"], row["score"]) for row in rows] == [("no", 1)] * 3 and len(requests) == billed + 1


@pytest.mark.slow
def test_a_server_with_only_plain_text_still_gets_the_language(chunks, tmp_path):
    def respond(request):
        if is_verbose(request) or "include[]" in request.form:
            return 422, {"detail": "Unknown field."}
        return {"text": request.form.get("language", ["none"])[0]}

    assert labels(transcribed(respond, chunks, tmp_path, "--language=de")[0]) == ["de"] * 3
