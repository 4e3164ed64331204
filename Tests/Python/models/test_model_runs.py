"""A connected model's runs, against a server that transcribes tones and fails in every way that real ones do."""

import io
import itertools
import json
import signal
import sqlite3
import time
from contextlib import closing, nullcontext
from datetime import datetime

import pytest
import requests
import soundfile

from support.cuts import bursts, current_tasks, move_end
from support.lifecycle import refusal
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.postgres import postgres_database
from support.server import PASSWORD, PATIENCE_SECONDS, Client, Server, set_up_token, wait_for
from support.site import Site, running_site

TONES = [f"tone{300 + 100 * index}" for index in range(6)]
ONE_TONE_A_CHUNK = {"min": 0.5, "max": 2.5, "pause": 0.2}
ONE_CHUNK_A_REQUEST = {"window": 0}
PRICED = {"prices": {"request": 0.1}, "limits": ONE_CHUNK_A_REQUEST}
names = (f"Tones {number}" for number in itertools.count())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def site_on_each_database(request, tmp_path_factory):
    with postgres_database() if request.param == "postgres" else nullcontext() as url:
        options = ["--private-models", *(["--database", url] if url else [])]
        with running_site(tmp_path_factory.mktemp("site") / "data", options) as running:
            yield running


@pytest.fixture
def server():
    with ModelServer(transcribe_tones) as running:
        yield running


def project_of_tones(site, count: int = 6) -> ProjectModel:
    project = site.create_project(next(names), policy="1/1", chunking=ONE_TONE_A_CHUNK)
    site.upload(project, "tones.wav", bursts(count, rate=44_100))
    return ProjectModel(site.lead, project)


def drafts(model: ProjectModel) -> list[str | None]:
    """Each task's suggestion, in time order."""
    return [task.get("suggestion") for task in sorted(model.desk(), key=lambda task: task["chunk"]["start"])]


def counts(run: dict) -> tuple:
    return run["state"], run["predicted"], run["failed"], run["usage"]["requests"]


def test_an_upload_gets_drafts_from_windows_of_its_recording(site_on_each_database, server):
    site = site_on_each_database
    model = ProjectModel(site.lead, site.create_project(next(names), policy="1/1", chunking=ONE_TONE_A_CHUNK))
    model.connect(server.url, prompt="Tones.", limits={"window": 6})
    site.lead.call(
        "POST", f"/api/v1/projects/{model.project['id']}/sources?filename=a.wav&language=de-CH",
        bursts(6, rate=44_100), "audio/wav")
    run = model.wait()

    assert counts(run) == ("done", 6, 0, 2) and run["automatic"] and run["tasks"] == 6
    assert run["usage"]["audio_seconds"] == pytest.approx(10.8)
    assert drafts(model) == TONES
    assert model.desk()[5]["suggestion_words"] == [{"start": 0, "end": 7, "confidence": 0.45}]
    request = server.requests[0]
    assert request.path == "/v1/audio/transcriptions"
    form = request.form
    assert soundfile.info(io.BytesIO(form.pop("file")[0])).samplerate == 16_000
    assert form == {
        "model": ["tiny"], "response_format": ["verbose_json"], "timestamp_granularities[]": ["word", "segment"],
        "language": ["de"], "prompt": ["Tones."]}

    # Erasure follows the new tables.
    source = site.lead.call("GET", f"/api/v1/projects/{model.project['id']}/sources")["sources"][0]
    erasure = {"source": source["id"], "confirm": True}
    site.lead.call("POST", f"/api/v1/projects/{model.project['id']}/erasures", erasure)
    assert counts(model.run()) == ("done", 0, 0, 0)


@pytest.mark.slow
def test_a_new_version_predicts_only_waiting_tasks_beside_the_old_predictions(site, server):
    model = project_of_tones(site)
    model.connect(server.url, version="1")
    assert counts(model.run(max_tasks=2)) == ("done", 2, 0, 1)
    assert counts(model.run()) == ("done", 4, 0, 1)
    assert counts(model.run()) == ("done", 0, 0, 0)
    site.answer("lead", model.project, TONES[0])

    model.connect(server.url, version="2")
    run = model.run()
    assert (run["model"], run["predicted"]) == ("tiny@2", 5)
    measured = site.lead.call("GET", f"/api/v1/projects/{model.project['id']}/quality")["models"]
    assert {entry["model"]: entry["predictions"] for entry in measured} == {"tiny@1": 6, "tiny@2": 5}


@pytest.mark.slow
def test_a_task_that_is_settled_during_a_run_is_not_sent(site, server):
    model = project_of_tones(site, 3)
    model.connect(server.url, limits=ONE_CHUNK_A_REQUEST)
    server.faults = ["slow"]
    model.start()
    server.wait(1)
    for tone in TONES[:2]:
        site.answer("lead", model.project, tone)
    server.release()
    assert counts(model.wait()) == ("done", 2, 0, 2)


@pytest.mark.slow
def test_a_model_without_word_times_gets_one_chunk_at_a_time(site):
    def respond(request):
        if request.form["response_format"] != ["json"]:
            return 400, {"error": {"message": "response_format 'verbose_json' is not compatible with this model"}}
        text = transcribe_tones(request)["text"]
        return {"text": text, "logprobs": [{"token": text, "logprob": -0.693}], "usage": {"input_tokens": 20}}

    with ModelServer(respond) as server:
        model = project_of_tones(site)
        model.connect(server.url, prices={"million_input_tokens": 1000})
        run = model.run()
    assert counts(run) == ("done", 6, 0, 6) and run["usage"]["cost"] == 0.12
    assert len(server.requests) == 7
    assert drafts(model) == TONES and model.desk()[0]["suggestion_words"][0]["confidence"] == 0.5


@pytest.mark.slow
def test_music_is_not_mistaken_for_a_response_without_word_times(site, server):
    model = project_of_tones(site)
    model.connect(server.url, prices=PRICED["prices"], limits={"window": 4})
    server.faults = [None, (200, {"text": " ♪ ...", "words": [{"word": " ♪", "start": 0, "end": 3}]})]
    run = model.run()
    assert counts(run) == ("done", 4, 0, 4) and run["empty"] == 2


def test_tokens_that_the_server_does_not_report_count_towards_the_spending_limit(site, server):
    model = project_of_tones(site)
    model.connect(server.url, prices={"million_input_tokens": 1000}, limits={"window": 0, "spending": 0.2})
    run = model.run()
    assert run["problem"]["code"] == "spending_limit" and 0 < run["usage"]["cost"] <= 0.2


@pytest.mark.slow
def test_a_language_that_the_model_rejects_is_left_out_only_for_its_recordings(site):
    def respond(request):
        if request.form.get("language") == ["lb"]:
            return 400, {"error": {"message": "Unknown language."}}
        heard = transcribe_tones(request)
        return heard if request.form["response_format"] == ["verbose_json"] else {"text": heard["text"]}

    project = site.create_project(next(names), policy="1/1", chunking=ONE_TONE_A_CHUNK)
    sources = f"/api/v1/projects/{project['id']}/sources"
    for count, language in enumerate(("lb", "en"), 2):
        site.lead.call("POST", f"{sources}?filename={language}.wav&language={language}", bursts(count), "audio/wav")
        wait_for(lambda: all(each["state"] == "ready" for each in site.lead.call("GET", sources)["sources"]), "chunks")
    with ModelServer(respond) as server:
        model = ProjectModel(site.lead, project)
        model.connect(server.url)
        assert counts(model.run()) == ("done", 5, 0, 2)
    assert all("suggestion_words" in task for task in model.desk())
    assert [request.form.get("language") for request in server.requests] == [["lb"], None, ["en"]]


@pytest.mark.slow
def test_a_moved_cut_gets_new_drafts(site, server):
    model = project_of_tones(site, 2)
    model.connect(server.url)
    first = model.run()
    move_end(site.lead, current_tasks(site.lead, model.project)[0], 2000)
    assert counts(model.wait(lambda run: run["id"] > first["id"] and run["state"] == "done")) == ("done", 2, 0, 1)


@pytest.mark.slow
def test_a_busy_server_is_waited_for_and_costs_nothing(site, server):
    model = project_of_tones(site, 2)
    model.connect(server.url, **PRICED)
    server.faults = [(429, {"error": {"message": "Slow down."}}, {"Retry-After": "2"}), None, (503, {})]
    model.start()
    waiting = model.wait(lambda run: run["problem"])
    assert waiting["state"] == "running" and waiting["retry_at"]
    assert waiting["problem"]["code"] == "rate_limited" and "(HTTP 429: Slow down.)" in waiting["problem"]["message"]
    run = model.wait()
    assert counts(run) == ("done", 2, 0, 2) and (run["usage"]["cost"], run["problem"]) == (0.2, None)
    assert server.requests[1].arrived - server.requests[0].arrived >= 2


@pytest.mark.slow
def test_a_late_response_does_not_hide_why_the_run_waits(site, server):
    model = project_of_tones(site, 2)
    model.connect(server.url, limits=ONE_CHUNK_A_REQUEST | {"concurrency": 2})
    server.faults = ["slow", (429, {}, {"Retry-After": "600"})]
    model.start()
    model.wait(lambda run: run["problem"])
    server.release()
    run = model.wait(lambda run: run["predicted"])
    assert run["problem"]["code"] == "rate_limited"
    metrics = requests.get(
        f"{site.base}/metrics", headers={"Authorization": f"Bearer {site.lead.token}"}, timeout=PATIENCE_SECONDS)
    assert 'quorum_model_runs{state="retrying"} 1\n' in metrics.text
    site.lead.call("DELETE", f"{model.root}/runs/{run['id']}")


@pytest.mark.slow
@pytest.mark.parametrize(("version", "predicted"), [("1", 4), ("2", 2)])
def test_an_automatic_run_takes_up_what_failed_ones_left_of_its_model(
    site_on_each_database, server, version, predicted,
):
    site = site_on_each_database
    model = ProjectModel(site.lead, site.create_project(next(names), policy="1/1", chunking=ONE_TONE_A_CHUNK))
    model.connect(server.url, version="1")
    server.faults = [(402, {})]
    site.upload(model.project, "first.wav", bursts(2, rate=44_100))
    assert counts(model.wait()) == ("failed", 0, 0, 0)
    model.connect(server.url, version=version)
    site.upload(model.project, "second.wav", bursts(2, rate=48_000))
    assert counts(model.wait())[:3] == ("done", predicted, 0)


@pytest.mark.slow
def test_a_server_that_goes_away_is_waited_for(site):
    with ModelServer(transcribe_tones) as gone:
        model = project_of_tones(site, 2)
        model.connect(gone.url, **PRICED)
    model.start()
    assert model.wait(lambda run: run["problem"])["problem"]["code"] == "unreachable"
    with ModelServer(transcribe_tones, gone.port):
        assert counts(model.wait()) == ("done", 2, 0, 2)


@pytest.mark.slow
def test_a_lost_response_with_a_price_is_asked_for_again_only_on_request(site, server):
    model = project_of_tones(site)
    model.connect(server.url, prices=PRICED["prices"], limits=ONE_CHUNK_A_REQUEST)
    server.faults = ["nonsense", "half", "hang up", (200, {"transcript": "hello"})]
    run = model.run()
    assert counts(run) == ("done", 2, 4, 6) and run["usage"]["cost"] == 0.6
    assert [failure["problem"]["code"] for failure in model.failures()] == [
        "invalid_response", "interrupted", "interrupted", "invalid_response"]
    assert counts(model.run()) == ("done", 0, 0, 0)

    assert counts(model.run(retry_failed=True)) == ("done", 4, 0, 4)
    assert drafts(model) == TONES and model.failures() == []


def test_a_response_that_takes_too_long_is_lost_too(site, server):
    """No other request has to beat the short timeout."""
    model = project_of_tones(site, 1)
    model.connect(server.url, prices=PRICED["prices"], limits=ONE_CHUNK_A_REQUEST | {"timeout": 2})
    server.faults = ["slow"]
    run = model.run()
    assert counts(run) == ("done", 0, 1, 1) and run["usage"]["cost"] == 0.1
    assert [failure["problem"]["code"] for failure in model.failures()] == ["timeout"]
    assert counts(model.run()) == ("done", 0, 0, 0)

    model.connect(server.url, **PRICED)
    assert counts(model.run(retry_failed=True)) == ("done", 1, 0, 1)


@pytest.mark.slow
def test_a_model_with_a_key_counts_as_paid_even_without_a_price(site, server):
    model = project_of_tones(site, 3)
    model.connect(server.url, key="sk-secret")
    server.faults = ["half"]
    assert counts(model.run()) == ("done", 2, 1, 3) and len(server.requests) == 3


@pytest.mark.slow
def test_a_free_model_is_asked_again(site, server):
    model = project_of_tones(site)
    model.connect(server.url)
    server.faults = ["half", "nonsense", (500, {})]
    assert counts(model.run())[:3] == ("done", 6, 0)
    assert drafts(model) == TONES


@pytest.mark.slow
def test_a_rejected_chunk_does_not_hold_up_the_others(site):
    def respond(request):
        heard = transcribe_tones(request)
        return (400, {"detail": "Not this tone."}) if "tone500" in heard["text"] else heard

    with ModelServer(respond) as server:
        model = project_of_tones(site)
        model.connect(server.url)
        assert counts(model.run())[:3] == ("done", 5, 1)
    assert drafts(model) == [*TONES[:2], None, *TONES[3:]]
    assert model.failures()[0]["problem"]["detail"] == "Not this tone."


@pytest.mark.slow
def test_a_model_that_only_talks_nonsense_is_stopped(site, server):
    model = project_of_tones(site, 14)
    model.connect(server.url, **PRICED)
    server.faults = ["nonsense"] * 14
    run = model.run()
    assert counts(run) == ("failed", 0, 10, 10) and run["problem"]["code"] == "invalid_response"


@pytest.mark.slow
@pytest.mark.parametrize(("fault", "code"), [
    ((401, {"error": {"message": "Incorrect API key: sk-secret"}}), "unauthorized"),
    ((429, {"error": {"code": "insufficient_quota"}}), "out_of_credit"),
    ((307, {}, {"Location": "/elsewhere"}), "not_found"),
])
def test_a_run_stops_at_a_fault_that_waiting_does_not_cure(site, server, fault, code):
    model = project_of_tones(site, 2)
    model.connect(server.url, key="sk-secret", **PRICED)
    server.faults = [fault]
    run = model.run()
    assert counts(run) == ("failed", 0, 0, 0) and run["problem"]["code"] == code and len(server.requests) == 1
    assert "sk-secret" not in str(run)
    assert counts(model.run()) == ("done", 2, 0, 2)


def test_the_limits_of_spending_and_rate_hold(site, server):
    model = project_of_tones(site)
    limits = {"window": 0, "concurrency": 4, "spending": 0.3}
    model.connect(server.url, prices={"request": 0.1}, limits=limits)
    run = model.run()
    assert counts(run) == ("failed", 3, 0, 3) and run["problem"]["code"] == "spending_limit"
    assert counts(model.run()) == ("failed", 0, 0, 0)

    limits |= {"spending": 1, "requests_per_minute": 60}
    status = model.connect(server.url, prices={"request": 0.1}, limits=limits)
    assert (status["usage"]["cost"], status["predictions"]) == (0.3, 3)
    run = model.run()
    assert counts(run) == ("done", 3, 0, 3)
    assert (datetime.fromisoformat(run["finished_at"]) - datetime.fromisoformat(run["created_at"])).seconds >= 2


@pytest.mark.slow
def test_cancelling_keeps_the_response_that_is_on_its_way(site, server):
    model = project_of_tones(site)
    model.connect(server.url, **PRICED)
    server.faults = ["slow"]
    run = model.start()
    with refusal(409, "already running"):
        model.start()
    server.wait(1)
    assert site.lead.call("DELETE", f"{model.root}/runs/{run['id']}")["state"] == "cancelled"
    server.release()
    assert counts(model.wait(lambda run: run["predicted"])) == ("cancelled", 1, 0, 1)
    assert counts(model.run()) == ("done", 5, 0, 5) and len(server.requests) == 6


@pytest.mark.slow
def test_corrected_settings_reach_a_waiting_run(site, server):
    with ModelServer(transcribe_tones) as gone:
        model = project_of_tones(site, 2)
        model.connect(gone.url)
    run = model.start()
    model.wait(lambda run: run["problem"])
    model.connect(server.url)
    finished = model.wait()
    assert (finished["id"], *counts(finished)) == (run["id"], "done", 2, 0, 1)


@pytest.mark.slow
def test_new_settings_wait_for_a_slow_response_that_is_paid_for(site_on_each_database):
    def respond(request):
        if request is server.requests[0]:
            time.sleep(13)  # Longer than a cancelled request is given.
        return transcribe_tones(request)

    with ModelServer(respond) as server:
        model = project_of_tones(site_on_each_database, 3)
        limits = ONE_CHUNK_A_REQUEST | {"concurrency": 2, "requests_per_minute": 60}
        model.connect(server.url, prices=PRICED["prices"], limits=limits)
        model.start()
        server.wait(1)
        model.connect(server.url, **PRICED)
        server.wait(3)
        assert counts(model.wait()) == ("done", 3, 0, 3)


@pytest.mark.slow
def test_a_run_goes_on_with_the_labels_that_were_changed_during_it(site):
    def respond(request):
        *_, (name, member) = request.json["response_format"]["json_schema"]["schema"]["properties"].items()
        content = json.dumps({name: member["enum"][0]})
        return {"choices": [{"message": {"content": content}, "finish_reason": "stop"}]}

    project = site.create_project(next(names), kind="classification", labels=["happy", "sad", "calm"], policy="1/1")
    model, path = ProjectModel(site.lead, project), f"/api/v1/projects/{project['id']}"
    site.lead.call("POST", f"{path}/imports?filename=a.csv", b"text\none\ntwo\nthree\n", "application/octet-stream")
    with ModelServer(respond) as server:
        model.connect(server.url, "chat", prices=PRICED["prices"])
        server.faults = ["slow"]
        model.start()
        server.wait(1)
        site.lead.call("POST", f"{path}/label-changes", {"action": "retire", "labels": ["happy"], "confirm": True})
        server.release()
        assert counts(model.wait()) == ("done", 3, 0, 3)
    assert [b"happy" in request.body for request in server.requests] == [True, False, False]


@pytest.mark.parametrize(("key", "expected"), [("sk-secret", ("done", 3, 1, 4)), (None, ("done", 4, 0, 5))])
def test_a_killed_run_resumes_without_paying_twice(tmp_path, database, server, key, expected):
    data = tmp_path / "data"
    quorum = Server(data, ["--private-models", "--job-lease", "4", *database])
    with quorum as visitor:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        site = Site(visitor, Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"]))
        model = project_of_tones(site, 4)
        model.connect(server.url, key=key, limits=ONE_CHUNK_A_REQUEST)
        server.faults = [None, "slow"]
        model.start()
        server.wait(2)
        quorum.process.send_signal(signal.SIGKILL)
    with quorum:
        server.wait(expected[3])
        assert counts(model.wait()) == expected
    assert len(server.requests) == expected[3]
    assert server.requests[-1].headers.get("Authorization") == (key and f"Bearer {key}")


@pytest.mark.slow
def test_a_response_is_kept_until_the_database_can_store_it(tmp_path, server):
    data = tmp_path / "data"
    with running_site(data, ["--private-models"]) as site, closing(sqlite3.connect(data / "quorum.sqlite")) as database:
        model = project_of_tones(site, 2)
        model.connect(server.url, **PRICED)
        server.faults = ["slow"]
        model.start()
        server.wait(1)
        database.execute("BEGIN IMMEDIATE")
        server.release()
        time.sleep(12)  # Longer than a write waits for the lock.
        database.rollback()
        run = model.wait()
    assert counts(run) == ("done", 2, 0, 2) and run["usage"]["cost"] == 0.2


@pytest.mark.slow
def test_an_archived_project_sends_nothing_until_it_is_active_again(site, server):
    model = project_of_tones(site, 3)
    model.connect(server.url, **PRICED)
    server.faults = ["slow"]
    model.start()
    server.wait(1)
    archive = f"/api/v1/projects/{model.project['id']}/archival"
    site.lead.call("PUT", archive, {"archived": True})
    server.release()
    assert counts(model.wait(lambda run: run["predicted"])) == ("running", 1, 0, 1)
    site.lead.call("PUT", archive, {"archived": False})
    assert counts(model.wait()) == ("done", 3, 0, 3)
