"""`quorum predict` pays for nothing twice, leaves other files alone, and refuses bad input before it sends anything."""

import json
import signal
import socket

import pytest

from support.cuts import bursts
from support.models import ModelServer
from support.predict import Predict, asked, counts, judge_mood

TEXTS = [f"Day {number}" for number in range(4)]
PRICED = "--price-per-request=0.1"


@pytest.fixture
def predict(tmp_path):
    with ModelServer(judge_mood) as server:
        yield Predict(server, tmp_path)


@pytest.fixture
def days(tmp_path) -> list:
    """The arguments for a table of four texts."""
    path = tmp_path / "days.csv"
    path.write_text("id,text\n" + "".join(f"{number},{text}\n" for number, text in enumerate(TEXTS)))
    return [path, "--labels=happy,sad"]


def sent(predict: Predict) -> list[str]:
    return [asked(request) for request in predict.server.requests]


@pytest.mark.parametrize("price", [[], [PRICED]], ids=["free", "priced"])
def test_after_a_kill_only_a_free_request_is_repeated(predict, days, price):
    predict.server.faults = [None, "slow"]
    with predict.start(*days, *price) as process:
        predict.server.wait(2)
        assert "another run is writing it" in predict(*days, status=2)["error"]["message"]
        process.kill()
    for path in (predict.out, predict.out.with_suffix(".jsonl.journal")):
        path.write_bytes(path.read_bytes() + b'{"half a li')

    summary = predict(*days, *price, status=1 if price else 0)
    if price:
        assert (counts(summary), summary["need_retry_failed"], sent(predict)) == ((3, 0, 1), 1, TEXTS)
        assert "1 of them may have been billed; --retry-failed" in predict.run(*days).stdout
        summary = predict(*days, *price, "--retry-failed")
        assert summary["usage"]["cost"] == 0.5
    assert counts(summary) == (4, 0, 0)
    assert sorted(sent(predict)) == sorted([*TEXTS, "Day 1"])
    assert sorted(row["text"] for row in predict.rows) == TEXTS


@pytest.mark.slow
def test_a_model_with_a_key_counts_as_paid_even_without_a_price(predict, days):
    predict.server.faults = ["half"]
    for _ in range(2):
        summary = predict(*days, status=1, QUORUM_MODEL_KEY="sk-mine", OPENAI_API_KEY="sk-other")
        assert (counts(summary), summary["need_retry_failed"], sent(predict)) == ((3, 0, 1), 1, TEXTS)
    assert predict.server.requests[0].headers["Authorization"] == "Bearer sk-mine"


@pytest.mark.slow
def test_ctrl_c_waits_for_the_response_on_its_way(predict, days):
    predict.server.faults = ["slow"]
    with predict.start(*days, PRICED, "--requests-per-minute=1") as process:
        predict.server.wait(1)
        process.send_signal(signal.SIGINT)
        predict.server.release()
        summary = json.loads(process.communicate()[0])
    assert (process.returncode, summary["predicted"], summary["stopped"]["code"]) == (130, 1, "cancelled")
    assert predict(*days, PRICED, "--concurrency=3")["reused"] == 1
    assert sorted(sent(predict)) == TEXTS


@pytest.mark.slow
def test_the_spending_limit_counts_earlier_runs(predict, days):
    for _ in range(2):
        summary = predict(*days, PRICED, "--spending-limit=0.3", status=1)
        assert (summary["predicted"], summary["stopped"]["code"]) == (3, "spending_limit")
    assert predict(*days, PRICED, "--spending-limit=0.4")["usage"]["cost"] == 0.4
    assert sent(predict) == TEXTS


@pytest.mark.slow
def test_a_busy_server_costs_nothing_and_a_longer_table_only_its_new_rows(predict, days):
    predict.server.faults = [None, (503, {})]
    summary = predict(*days, PRICED, "--patience=0", status=1)
    assert (counts(summary), summary["stopped"]["code"], summary["usage"]["cost"]) == ((1, 0, 0), "unavailable", 0.1)
    days[0].write_text(days[0].read_text() + "4,Day 4\n")
    assert predict(*days, PRICED)["usage"]["cost"] == 0.5
    days[0].write_text("id,text\n0,Another day\n")
    assert "line 1 has a different text for days.csv, item 0" in predict(*days, status=2)["error"]["message"]


def test_a_wrong_address_leaves_nothing_behind(predict, days, tmp_path):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        done = predict.run(*days, "--patience=1", f"--endpoint=http://127.0.0.1:{closed.getsockname()[1]}")
    assert done.returncode == 1 and "Trying again" in done.stderr
    assert "error: The model's server cannot be reached" in done.stderr
    assert list(tmp_path.iterdir()) == [days[0]]


def test_other_content_is_never_overwritten_or_mixed_in(predict, days):
    predict(*days, OPENAI_API_KEY="sk-other")
    assert "Authorization" not in predict.server.requests[0].headers
    written = predict.out.read_bytes()
    changes = {"--model=big": "model (tiny)", "--labels=a,b": "question", "--prompt=Hi": "prompt"}
    for option, difference in changes.items():
        assert f"written with a different {difference}" in predict(*days, option, status=2)["error"]["message"]
    assert predict.out.read_bytes() == written

    predict.out.write_text("My notes")
    assert "line 1 is not from the run" in predict(*days, status=2)["error"]["message"]
    journal = predict.out.with_suffix(".jsonl.journal")
    journal.unlink()
    assert predict(*days, status=2)["error"]["code"] == "output_exists"
    assert predict.out.read_text() == "My notes" and not journal.exists() and sent(predict) == TEXTS


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "Give either files, or a version"),
        (["missing.wav"], "missing.wav: there is no such file"),
        (["days.csv"], "for texts, give the question"),
        (["export"], "give its version"),
        (["talk.wav", "--kind=span", "--labels=a"], "needs texts"),
        (["talk.wav", "--api=chat"], "cannot answer a question of the kind transcription"),
        (["talk.wav", "--endpoint=localhost:8000"], "--endpoint must be an address"),
        (["talk.wav", "--out=talk.wav"], "ends in .jsonl"),
        (["talk.wav", "--out=nowhere/out.jsonl"], "check that its folder exists"),
        (["talk.wav", "--spending-limit=1"], "requires a price"),
        (["talk.wav", "--price-per-minute=nan"], "out of range"),
        (["talk.wav", "--key-variable=UNSET_KEY"], "that variable is not set"),
        (["days.csv", "--labels=one"], "needs at least 2"),
        (["days.csv", "--labels=a,b", "--text=body"], "the columns are: id, text"),
        (["days.csv", "clash.csv", "--labels=a,b"], 'clash.csv: row 2, id: item "3" came before with a different text'),
    ],
)
def test_bad_input_is_refused_before_anything_is_sent(predict, days, tmp_path, monkeypatch, arguments, message):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "talk.wav").write_bytes(bursts(1))
    (tmp_path / "clash.csv").write_text("id,text\n9,Fine\n3,Other\n")
    (tmp_path / "export").mkdir()
    for name in ("manifest.json", "lineage.jsonl"):
        (tmp_path / "export" / name).write_text("{}")
    done = predict.run(*arguments)
    assert done.returncode == 2 and message in done.stderr
    assert not predict.server.requests and not predict.out.exists()
