"""`quorum predict` over recordings, texts, tables and versions, and the import of what it writes."""

import hashlib
import io
import itertools
import json
import subprocess
import urllib.error
import urllib.request

import pandas as pd
import pytest
import soundfile

from support.cuts import bursts
from support.lifecycle import quorum
from support.models import ModelServer, transcribe_tones
from support.predict import (
    MOODS,
    Predict,
    asked,
    chat_answer,
    counts,
    desk,
    import_file,
    import_predictions,
    judge_mood,
    prefilled_project,
    project_options,
)
from support.program import quorum_binary
from support.python_package import quorum_data
from support.server import PASSWORD, Client, Server, set_up_token
from support.site import Site

TONES = [f"tone{300 + 100 * index}" for index in range(6)]
ONE_TONE_A_CHUNK = {"min": 0.5, "max": 2.5, "pause": 0.2}
ONE_CHUNK = {"min": 12, "max": 30, "pause": 0.2}
TEXTS = ["Sun at last.", "More rain.", 'She said "007",\nin the rain', "Sun at last."]
names = (f"Predicted {number}" for number in itertools.count())


@pytest.fixture
def predict(tmp_path):
    with ModelServer(transcribe_tones) as server:
        yield Predict(server, tmp_path)


@pytest.fixture
def tones(tmp_path):
    path = tmp_path / "tones.wav"
    path.write_bytes(bursts(6, rate=44_100))
    return path


def project_of(site, recording, chunking, **settings) -> dict:
    project = prefilled_project(site, next(names), chunking=chunking, **settings)
    site.upload(project, "renamed.wav", recording.read_bytes())
    return project


def cut(recording, folder, seconds: float):
    command = [quorum_binary(), "chunk", recording, "--out", folder, "--min=0.5", f"--max={seconds}"]
    subprocess.run(command, check=True, capture_output=True)
    return folder


def mood_project(site) -> dict:
    return prefilled_project(site, next(names), kind="classification", labels=MOODS, guidelines="Weather counts.")


def drafts(site, project) -> list[str | None]:
    return [task.get("suggestion") for task in desk(site, project)]


def test_transcripts_reach_the_right_tasks_however_the_project_cut_the_recording(site_on_each_database, predict, tones):
    site = site_on_each_database
    done = predict.run(tones, "--all-chunks")
    assert done.returncode == 0 and "0 empty, 0 failed\nUsage in total: 1 request, 10.8 s of audio" in done.stdout
    assert len(predict.rows) == 1
    assert sorted(path.name for path in tones.parent.iterdir()) == [
        "predictions.jsonl", "predictions.jsonl.journal", "tones.wav"]

    finer = project_of(site, tones, ONE_TONE_A_CHUNK)
    assert import_predictions(site, finer, predict.out)["predictions"] == 6
    assert drafts(site, finer) == TONES
    assert desk(site, finer)[5]["suggestion_words"] == [{"start": 0, "end": 7, "confidence": 0.45}]
    assert import_predictions(site, finer, predict.out)["predictions_present"] == 6

    coarser = project_of(site, tones, ONE_CHUNK)
    predict.out.unlink()
    assert predict(cut(tones, tones.parent / "pairs", 4.5))["predicted"] == 3
    predict.out.write_text("".join(json.dumps(row) + "\n" for row in reversed(predict.rows)))
    assert import_predictions(site, coarser, predict.out)["left_out"] == []
    (task,) = desk(site, coarser)
    assert task["suggestion"] == " ".join(TONES)
    assert [task["suggestion"][word["start"] : word["end"]] for word in task["suggestion_words"]] == TONES


@pytest.mark.slow
def test_silence_completes_a_task_but_a_missing_answer_does_not(site, predict, tones):
    project = project_of(site, tones, ONE_CHUNK)
    predict.server.faults = [(200, {"text": ""}), (400, {"error": {"message": "Too loud."}})]
    chunks = cut(tones, tones.parent / "pairs", 4.5)
    summary = predict(chunks, "--window=0", status=1)
    assert counts(summary) == (1, 1, 1) and "Too loud." in summary["failures"][0]["message"]
    refusal = import_predictions(site, project, predict.out)["error"]["message"]
    assert "the rows cover only a part of the task's audio" in refusal

    assert counts(predict(chunks, "--window=0")) == (2, 1, 0)
    assert import_predictions(site, project, predict.out)["predictions"] == 1
    assert drafts(site, project) == [" ".join(TONES[2:])]


@pytest.mark.slow
def test_a_model_without_word_times_needs_the_projects_cuts(site, predict, tones):
    predict.server.respond = lambda request: {"text": transcribe_tones(request)["text"]}
    project = project_of(site, tones, ONE_TONE_A_CHUNK)
    predict(tones, "--window=0")
    assert "no word times; predict with --project" in json.dumps(import_predictions(site, project, predict.out))

    assert "different chunking" in predict(tones, *project_options(site, project), status=2)["error"]["message"]
    predict.out.unlink()
    predict(tones, "--window=0", *project_options(site, project))
    assert import_predictions(site, project, predict.out)["left_out"] == []
    assert drafts(site, project) == TONES


@pytest.mark.slow
def test_a_folder_of_recordings_and_chunks_survives_a_broken_file(predict, tones, tmp_path):
    folder = tmp_path / "talks"
    (folder / "deep").mkdir(parents=True)
    cut(tones, folder / "cut", 2.5)
    (folder / "broken.mp3").write_bytes(b"\0\1" * 500)
    (folder / "notes.txt").write_text("Not speech.")
    for name in ("deep/one.WAV", "same.wav"):
        (folder / name).write_bytes(bursts(1))
    summary = predict(folder, status=1)
    assert counts(summary) == (7, 0, 1) and summary["failures"][0]["first"] == "broken.mp3"
    assert [row["label"] for row in predict.rows] == [*TONES, TONES[0]]


@pytest.mark.slow
def test_other_tools_can_name_a_recording_and_list_whispers_words(site, tones, tmp_path):
    project = project_of(site, tones, ONE_TONE_A_CHUNK)
    words = [
        {"word": word, "start": start, "end": start + 0.4, "probability": 0.5}
        for word, start in [(" Grüße", 0.2), ("a", 0.7), (" a", 2.2), ("今日", 4), ("明日", 6)]]
    path = tmp_path / "whisper.jsonl"

    def imported(**changes) -> dict:
        row = {"source": "/talks/renamed.wav", "label": " Grüße, a! «a» 今日。明日。", "words": words}
        path.write_text(json.dumps(row | changes) + "\n")
        return import_predictions(site, project, path, "--model=whisper")

    assert '"Grüße" is not in the label' in imported(label="Hello")["error"]["message"]
    assert imported(words=[{"word": "a", "confidence": 7}])["error"]["field"] == "words"
    assert imported(start="soon")["error"]["field"] == "start"
    assert "upload it first" in imported(source="other.wav")["error"]["message"]
    assert imported()["predictions"] == 4
    tasks = desk(site, project)
    assert [task.get("suggestion") for task in tasks] == ["Grüße, a!", "«a»", "今日。", "明日。", None, None]
    assert tasks[1]["suggestion_words"] == [{"start": 1, "end": 2, "confidence": 0.5}]


@pytest.mark.slow
def test_words_can_come_with_a_task_number(site, tones, tmp_path):
    project = project_of(site, tones, ONE_CHUNK)
    (task,) = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
    row = {"task": task["id"], "label": "la la", "words": json.dumps([{"word": "la"}, {"word": "la", "confidence": 0}])}
    pd.DataFrame([row]).to_csv(tmp_path / "words.csv", index=False)
    import_predictions(site, project, tmp_path / "words.csv", "--model=m")
    assert desk(site, project)[0]["suggestion_words"] == [{"start": 3, "end": 5, "confidence": 0}]


@pytest.mark.slow
@pytest.mark.parametrize("words", ["[noise]", '["hello", "world"]', '[{"token": "Hello"}]'])
def test_words_of_another_kind_do_not_stop_a_prediction_for_a_task_number(site, tones, tmp_path, words):
    project = project_of(site, tones, ONE_CHUNK)
    (task,) = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
    pd.DataFrame([{"task": task["id"], "label": "Hello, world.", "words": words}]).to_csv(tmp_path / "a.csv")
    assert import_predictions(site, project, tmp_path / "a.csv", "--model=m")["predictions"] == 1
    assert drafts(site, project) == ["Hello, world."]


@pytest.mark.slow
@pytest.mark.parametrize(
    "own", [{}, {"id": "a", "start": "2024-05-01"}, {"start": 9, "end": 2}], ids=["text", "dates", "numbers"])
def test_items_keep_their_own_columns_about_a_source(site, tmp_path, own):
    origin = {"source": "crawl.warc", "source_sha256": "ab" * 32}
    path, project = tmp_path / "a.jsonl", mood_project(site)
    path.write_text(json.dumps({"text": "Sun.", "label": "happy"} | origin | own) + "\n")
    done = import_predictions(site, project, path, "--model=m")
    assert (done["items"], done["predictions"]) == (1, 1)
    (task,) = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
    assert task["chunk"]["metadata"] == origin | {name: value for name, value in own.items() if name != "id"}


@pytest.mark.slow
@pytest.mark.parametrize(("columns", "expected"), [
    ({}, ["happy", None]),
    ({"text": "Sun."}, ["happy", None]),
    ({"start": 0, "end": 15}, ["happy", None]),
    ({"text": "Sun. Then rain."}, [None, "happy"]),
], ids=["id alone", "its text", "the passage's bytes", "the passage's text"])
def test_an_id_names_its_item_although_the_items_source_is_uploaded_too(site, tmp_path, columns, expected):
    path, project = tmp_path / "a.jsonl", mood_project(site)
    path.write_text(json.dumps({"id": "a", "text": "Sun."}) + "\n")
    import_file(site, project, path)
    site.upload(project, "diary.txt", b"Sun. Then rain.")
    row = {"id": "a", "label": "happy", "source_sha256": hashlib.sha256(b"Sun. Then rain.").hexdigest()}
    path.write_text(json.dumps(row | columns) + "\n")
    import_predictions(site, project, path, "--model=m")
    assert drafts(site, project) == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "ids"), [("a.csv", None), ("a.parquet", [1, 2, 3, 4]), ("a.feather", ["007", "7", "x", "y"])])
def test_a_table_is_predicted_for_the_items_that_its_import_made(site, predict, tmp_path, name, ids):
    predict.server.respond = judge_mood
    table, frame = tmp_path / name, pd.DataFrame({"Review": TEXTS, "prediction": "old"} | ({"id": ids} if ids else {}))
    getattr(frame, f"to_{table.suffix[1:]}")(table)
    project = mood_project(site)
    items = import_file(site, project, table, "--ignore=prediction")["items"]
    summary = predict(table, *project_options(site, project), "--price-input=1000")
    assert counts(summary) == (items, 0, 0) and summary["usage"]["cost"] == pytest.approx(items * 0.1)
    assert "Weather counts." in predict.server.requests[0].json["messages"][0]["content"]
    done = import_predictions(site, project, predict.out)
    assert (done["items"], done["predictions"]) == (0, items)
    assert drafts(site, project) == ["happy", "sad", "sad", "happy"][:items]


@pytest.mark.slow
def test_uploaded_tables_and_texts_are_matched_by_their_passages(site, predict, tmp_path):
    predict.server.respond = judge_mood
    folder = tmp_path / "texts"
    folder.mkdir()
    pd.DataFrame({"text": [*TEXTS, "A long spell of rain. " * 30]}).to_csv(folder / "a.csv", index=False)
    (folder / "b.txt").write_text("The sun shines. " * 26 + "Then comes the rain.")
    project = mood_project(site)
    for path in sorted(folder.iterdir()):
        site.upload(project, path.name, path.read_bytes())
    predict(folder, "--labels=happy, sad")
    done = import_predictions(site, project, predict.out)
    assert done["items"] == 0 and "split its text differently" in done["left_out"][0]
    assert drafts(site, project) == ["happy", "sad", "sad", "happy", None, None, "happy", "sad"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "options", "answer", "draft"),
    [
        ({"kind": "multilabel", "labels": MOODS}, ["--kind=multilabel", "--labels=happy,sad"], {"labels": []}, []),
        ({"kind": "rating", "scale": {"lowest": -2, "highest": 2}}, ["--scale=-2-2"], {"rating": -1}, -1),
        ({"kind": "pairwise"}, ["--kind=pairwise"], {"better": "tie"}, "tie"),
        (
            {"kind": "span", "labels": ["day"]}, ["--kind=span", "--labels=day"],
            {"spans": [{"text": "Monday", "occurrence": 1, "label": "day"}]}, [{"start": 4, "end": 10, "label": "day"}],
        ),
    ],
    ids=["multilabel", "rating", "pairwise", "span"],
)
def test_every_kind_of_answer_imports(site, predict, tmp_path, question, options, answer, draft):
    predict.server.respond = lambda _: chat_answer(**answer)
    table = tmp_path / "items.jsonl"
    table.write_text(json.dumps({"a": "Yes", "b": "No"} if "better" in answer else {"text": " 🌧, Monday"}) + "\n")
    project = prefilled_project(site, next(names), **question)
    import_file(site, project, table)
    predict(table, *options)
    assert predict.rows[0]["label"] == draft
    done = import_predictions(site, project, predict.out)
    assert (done["items"], done["predictions"]) == (0, 1)


def freeze(site, project, answer: str) -> None:
    while site.answer("lead", project, answer):
        pass
    ratios = {"train": 1, "validation": 0, "test": 0}
    site.lead.call("POST", f"/api/v1/projects/{project['id']}/versions", {"ratios": ratios})


@pytest.mark.slow
def test_a_version_in_remote_storage_is_sent_in_windows(storage, predict, tones, tmp_path):
    data = tmp_path / "data"
    with Server(data, ["--media", "s3://quorum"], storage.environment) as visitor:
        account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
        site = Site(visitor, Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"]), data)
        project = project_of(site, tones, ONE_TONE_A_CHUNK)
        freeze(site, project, TONES[0])
        version = [*project_options(site, project), "--version=v1"]
        assert counts(predict(*version, "--split=test", **storage.environment)) == (0, 0, 0)
        summary = predict(*version, "--model-version=2", **storage.environment)
        assert (summary["model"], summary["usage"]["requests"]) == ("tiny@2", 1)
        assert [row["label"] for row in predict.rows] == TONES
        assert import_predictions(site, project, predict.out)["predictions"] == 6
        assert "tiny@2: WER 83.3 %" in quorum("evaluate", *version, predict.out).stdout


@pytest.mark.slow
def test_a_version_of_imported_items_measures_the_model(site, predict, tmp_path):
    predict.server.respond = judge_mood
    pd.DataFrame({"id": range(4), "text": TEXTS}).to_csv(tmp_path / "a.csv", index=False)
    project = mood_project(site)
    import_file(site, project, tmp_path / "a.csv")
    freeze(site, project, "sad")
    assert counts(predict(*project_options(site, project), "--version=v1")) == (4, 0, 0)
    assert sorted(map(asked, predict.server.requests)) == sorted(TEXTS)
    assert import_predictions(site, project, predict.out)["predictions"] == 4
    (model,) = site.lead.call("GET", f"/api/v1/projects/{project['id']}/quality")["models"]
    assert (model["model"], model["labels"]["share"]["value"]) == ("tiny", 0.5)
    version = [*project_options(site, project), "--version=v1"]
    quorum("export", *version, "--format=parquet", "--out", tmp_path / "export")
    for data in (version, [tmp_path / "export"]):
        assert "tiny: accuracy 50.0 %" in quorum("evaluate", *data, predict.out).stdout


def test_a_task_that_was_flagged_as_private_after_freezing_is_not_sent(site, predict, tmp_path):
    predict.server.respond = judge_mood
    pd.DataFrame({"id": range(4), "text": TEXTS}).to_csv(tmp_path / "a.csv", index=False)
    project = mood_project(site)
    import_file(site, project, tmp_path / "a.csv")
    freeze(site, project, "sad")
    first, *_ = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]
    site.lead.call("POST", f"/api/v1/tasks/{first['id']}/flags", {"reason": "private"})
    predict(*project_options(site, project), "--version=v1")
    assert sorted(map(asked, predict.server.requests)) == sorted(TEXTS[1:])


@pytest.mark.slow
def test_a_label_studio_backend_downloads_the_audio_from_the_command(predict, tones):
    refusals = []

    def respond(request):
        if request.path == "/setup":
            return {"model_version": "3"}
        results = []
        for task in request.json["tasks"]:
            url = task["data"]["audio"]
            assert url.endswith(f"/{task['id']}.flac")
            with urllib.request.urlopen(url) as response:
                seconds = soundfile.info(io.BytesIO(response.read())).duration
            try:
                urllib.request.urlopen(url.replace(url.split("/")[3], "guess"))
            except urllib.error.HTTPError as error:
                refusals.append(error.code)
            results.append({"result": [{"type": "textarea", "value": {"text": [f"{seconds:.2f}"]}}]})
        return {"results": results}

    predict.server.respond = respond
    assert predict(tones, "--api=label-studio", "--all-chunks")["model"] == "tiny@3"
    assert [row["label"] for row in predict.rows] == [f"{row['end'] - row['start']:.2f}" for row in predict.rows]
    assert refusals == [404] * len(predict.rows)


@pytest.mark.slow
def test_python_predicts_a_frame(predict):
    refusal = (400, {"error": {"message": "Too wet."}})
    predict.server.respond = lambda request: refusal if asked(request) == TEXTS[1] else judge_mood(request)
    frame = pd.DataFrame({"id": ["a", "b", "c"], "text": TEXTS[:3]})
    options = {"endpoint": predict.server.url, "model": "tiny", "out": predict.out, "labels": MOODS}
    with pytest.warns(quorum_data.QuorumWarning, match="Too wet"):
        assert list(quorum_data.predict(frame, **options)["id"]) == ["a", "c"]
    predict.server.respond = judge_mood
    rows = quorum_data.predict(frame, **options)
    assert dict(zip(rows["id"], rows["label"], strict=True)) == {"a": "happy", "b": "sad", "c": "sad"}

    predict.server.faults = [(401, {})]
    with pytest.raises(quorum_data.CommandError, match="did not accept the key"):
        quorum_data.predict([{"text": "New."}], **options)
