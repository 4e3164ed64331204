"""`--embed`: servers, models in a child process, and the cache."""

import subprocess
import sys
import venv
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pandas
import pytest

from support.measure import measure, run
from support.models import ModelServer
from support.program import quorum_binary
from support.server import PATIENCE_SECONDS
from support.vectors import CHECK, PLANTED, ROWS, embeddings_response, pairs

MODEL = "sentence-transformers/all-MiniLM-L6-v2"
# Stands in for sentence-transformers, which takes many seconds to start.
RUNTIME = """
import os, time, numpy

class SentenceTransformer:
    def __init__(self, name, trust_remote_code):
        assert not trust_remote_code and os.environ["HF_HUB_DISABLE_TELEMETRY"] == "1"
        print("started", flush=True)
        if name == "unknown":
            raise OSError("no such repository")
        if name == "onnx":
            raise OSError("onnx does not appear to have a file named pytorch_model.bin or model.safetensors.")
        time.sleep(60 if name == "slow" else 0)
        self.name = name

    def encode(self, texts, **options):
        return os._exit(9) if self.name == "dying" else numpy.ones((len(texts), 4))
"""


@pytest.fixture(autouse=True)
def cache(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("QUORUM_PYTHON", sys.executable)
    return tmp_path / "cache/embeddings"


@pytest.fixture
def data(tmp_path):
    ROWS.to_csv(tmp_path / "data.csv", index=False)
    return tmp_path / "data.csv"


@pytest.fixture
def server():
    with ModelServer(embeddings_response) as server:
        yield server


@pytest.fixture
def served(data, server):
    return [data, *CHECK, "--embed", "tiny", "--embed-endpoint", server.url]


@pytest.fixture
def stand_in(tmp_path, monkeypatch):
    (tmp_path / "sentence_transformers.py").write_text(RUNTIME)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))


def add_rows(data, *texts):
    pandas.DataFrame({"text": texts, "split": "train"}).to_csv(data, mode="a", header=False, index=False)


def sent(server):
    """The texts of the last run, after the sentence that identifies the model."""
    texts = [text for request in server.requests[1:] for text in request.json["input"]]
    server.requests.clear()
    return sorted(texts)


def reading_only_the_start(request):
    texts = [text[:300] for text in request.json["input"]]
    return embeddings_response(SimpleNamespace(json={"input": texts}))


def test_a_model_without_pytorch_weights_is_named_as_such(data, stand_in):
    assert "no PyTorch weights" in run(data, *CHECK, "--embed", "onnx", expect=(2,)).stderr


@pytest.mark.slow
def test_long_instructions_hide_no_rewordings(data):
    ROWS.assign(text="Answer in one word. " * 20 + "Question: " + ROWS.text).to_csv(data, index=False)
    with ModelServer(reading_only_the_start) as server:
        (check,) = measure(data, *CHECK, "--embed", "tiny", "--embed-endpoint", server.url)["checks"]
    assert sent(server) == sorted(ROWS.text)
    assert (check["verdict"], len(check["examples"])) == ("warn", len(PLANTED))


@pytest.mark.slow
def test_texts_that_are_cut_off_before_they_differ_do_not_pass(data):
    passages = [f"{text} " * 4 for text in ROWS.text[[2, 5]]]
    questions = [passage + text for passage in passages for text in ROWS.text[4:7]]
    ROWS.drop([3, 30, 57]).to_csv(data, index=False)
    with ModelServer(reading_only_the_start) as server:
        options = [data, *CHECK, "--embed", "tiny", "--embed-endpoint", server.url]
        assert measure(*options)["checks"][0]["verdict"] == "pass"
        add_rows(data, *questions)
        (check,) = measure(*options)["checks"]
    assert check["verdict"] == "warn" and "cut off 6 texts" in check["summary"] and "longer texts" in check["advice"]


def test_each_text_is_sent_once_and_never_stored(served, server, data, cache, monkeypatch):
    monkeypatch.setenv("QUORUM_MODEL_KEY", "sesame")
    add_rows(data, ROWS.text[2], "", "  ")
    progress = run(*served, "--progress").stderr
    fractions = [float(line.split()[1]) for line in progress.splitlines()]
    assert "60 of 60 texts" in progress and fractions == sorted(fractions)
    assert server.requests[0].path == "/v1/embeddings" and "Bearer sesame" in server.requests[0].headers.values()
    assert sent(server) == sorted(ROWS.text)
    assert pairs(measure(*served)) == PLANTED and not server.requests
    add_rows(data, "one more")
    assert pairs(measure(*served)) == PLANTED and sent(server) == ["one more"]
    (file,) = cache.iterdir()
    assert not any(text.encode() in file.read_bytes() for text in [*ROWS.text, "sesame"])


@pytest.mark.slow
@pytest.mark.parametrize("status, message", [
    (400, "the input length exceeds the context length"),
    (500, "input (702 tokens) is too large to process. increase the physical batch size"),
], ids=["Ollama", "llama.cpp"])
def test_a_server_with_tight_limits(served, server, data, status, message):
    def respond(request):
        if len(request.json["input"]) > 10:
            return 413, {"message": "batch size 32 > maximum allowed batch size 10"}
        if max(map(len, request.json["input"])) > 500:
            return status, {"error": {"message": message}}
        return embeddings_response(request)

    server.respond, server.faults = respond, [None, (429, {})]
    add_rows(data, "語" * 9000)
    assert pairs(measure(*served)) == PLANTED
    assert max(sent(server), key=len) == "語" * 2666


@pytest.mark.slow
def test_a_killed_run_continues(served, server):
    server.faults = [None, None, "slow"]
    with subprocess.Popen([quorum_binary(), "measure", *served, "--progress"], stderr=subprocess.PIPE) as process:
        counts = (int(line.split()[-4]) for line in process.stderr if b"Embedding" in line)
        done = next(filter(None, counts))
        server.wait(3)
        process.kill()
    assert f"0 of {60 - done} texts" in run(*served, "--progress").stderr
    assert pairs(measure(*served)) == PLANTED


@pytest.mark.slow
def test_runs_share_the_cache_and_survive_its_damage(served, cache):
    with ThreadPoolExecutor() as pool:
        assert list(pool.map(lambda _: run(*served).stderr, range(4))) == [""] * 4
    assert pairs(measure(*served)) == PLANTED
    next(cache.iterdir()).write_text("damaged" * 100)
    assert run(*served).stderr.count("vectors are not cached") == 1
    assert pairs(measure(*served)) == PLANTED


@pytest.mark.slow
def test_another_model_behind_the_same_name_is_not_mixed_with_the_first(served, server, data):
    def respond(request):
        items = embeddings_response(request)["data"]
        return {"data": [item | {"embedding": item["embedding"][::-1]} for item in items]}

    run(*served)
    server.requests.clear()
    server.respond = respond
    add_rows(data, "one more")
    assert pairs(measure(*served)) == PLANTED and len(sent(server)) == 61


@pytest.mark.slow_variants
@pytest.mark.parametrize("response, message", [
    ((401, {}), "did not accept the key"),
    ((400, {"error": "this model cannot embed"}), "this model cannot embed"),
    ({"data": [{"index": 0, "embedding": [1, 2]}]}, "one vector for each text"),
    ({"data": [{"index": 0, "embedding": [1, float("nan")]}]}, "not a valid answer"),
])
def test_a_failing_server_ends_the_run(served, server, response, message):
    server.respond = lambda _: response
    assert message in run(*served, expect=(2,)).stderr


@pytest.mark.slow
def test_a_folder_runs_again_only_when_it_has_changed(data, stand_in, tmp_path):
    (weights := tmp_path / "model/pooling/weights").parent.mkdir(parents=True)
    for content in "ab":
        weights.write_text(content)
        assert ["started" in run(data, *CHECK, "--embed", tmp_path / "model").stderr for _ in range(2)] == [True, False]


def test_the_child_ends_with_its_parent(data, stand_in):
    with subprocess.Popen([quorum_binary(), "measure", data, "--embed", "slow"], stderr=subprocess.PIPE) as process:
        assert process.stderr.readline() == b"started\n"
        process.kill()
        # The pipe stays open for as long as the child lives.
        process.communicate(timeout=PATIENCE_SECONDS)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "model, message", [("unknown", "no such repository"), ("dying", "ended early"), ("./none", "neither a folder")])
def test_a_failing_model_ends_the_run(data, stand_in, model, message):
    assert message in run(data, "--embed", model, expect=(2,)).stderr


@pytest.mark.slow
def test_a_missing_runtime_is_not_taken_from_the_working_directory(data, tmp_path, monkeypatch):
    venv.create(tmp_path / "bare", symlinks=True)
    (tmp_path / "sentence_transformers.py").write_text(RUNTIME)
    monkeypatch.setenv("QUORUM_PYTHON", str(tmp_path / "bare/bin/python"))
    command = [quorum_binary(), "measure", data, "--embed", MODEL]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert "bare/bin/python -m pip install 'quorum-data[models]'" in result.stderr


@pytest.mark.slow
def test_a_real_model_finds_a_rewording(data):
    from huggingface_hub import hf_hub_download

    try:
        hf_hub_download(MODEL, "model.safetensors")
    except OSError as error:
        pytest.skip(f"{MODEL} cannot be downloaded from Hugging Face: {error}")
    rows = ROWS[:18].copy()
    rows.loc[0, "text"] = "Doctors advise kids to get plenty of sleep before a big exam."
    rows.loc[1, "text"] = "Physicians recommend that children sleep well ahead of an important test."
    rows.to_csv(data, index=False)
    assert pairs(measure(data, *CHECK, "--embed", MODEL)) == {frozenset(["Doctors", "Physici"])}
